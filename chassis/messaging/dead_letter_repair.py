"""Lets operators list the dead letters of a queue, and send them again, without an account at the broker.

The service that publishes the queue's events saves the request. Its relay carries it out
(`chassis.relay.dead_letter_requests`), at once or when it and the broker work again.

The list has the error of the second-to-last attempt, because after the last attempt the broker moves the event
unchanged. To record the last error, the service would have to publish the dead letter itself, and hold the event
whenever `<queue>.dead` is missing.
"""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import text

from chassis.db import change_log
from chassis.db.database import Session
from chassis.messaging import queue_repair_requests, replays, subscriptions
from chassis.messaging.dead_letter_responses import ListedDeadLetter, Listing, QueueDeadLetters, Redrive
from onehall.contracts import topology
from onehall.contracts.dead_letters import RETRY
from onehall.contracts.errors import NotFound

_MAX_ID_LENGTH = 64

_REQUEST_LISTING = text(
    "INSERT INTO dead_letter_listings AS listing (queue, requested_at) VALUES (:queue, now())"
    " ON CONFLICT (queue) DO UPDATE SET requested_at = coalesce(listing.requested_at, now())"
)
_LISTING = text("SELECT requested_at, listed_at, total, letters FROM dead_letter_listings WHERE queue = :queue")
_LETTERS = text("SELECT letters FROM dead_letter_listings WHERE queue = :queue")
_RECENT_REDRIVES = text(
    "SELECT requested_at, finished_at, done FROM queue_requests WHERE queue = :queue AND action = 'retry'"
    " AND (finished_at IS NULL OR finished_at > now() - interval '1 hour') ORDER BY requested_at DESC, id LIMIT 3"
)
_IS_REQUESTED = text(
    "SELECT EXISTS (SELECT FROM queue_requests WHERE queue = :queue AND action = 'retry' AND finished_at IS NULL"
    " AND (events IS NULL OR events @> CAST(:events AS text[])))"
)


def require_queue(session: Session, service: str, name: str) -> topology.Queue:
    """Return the queue with this name, if the relay of `service` looks after it. Otherwise raise `NotFound`."""
    queues = [*topology.service_queues(service), *topology.queues_from_outside(service)]
    if service == topology.SUBSCRIBABLE and name.startswith(topology.SUBSCRIPTION_PREFIX):
        queues = subscriptions.queues(session)
    for queue in queues:
        if queue.name == name:
            return queue
    raise NotFound("queue", name)


def load(session: Session, queue: topology.Queue) -> QueueDeadLetters:
    """Return what is stored about the queue's dead letters. This reads none at the broker."""
    # first, so that the listing is not older than a redrive that is reported as finished
    redrives = [
        Redrive(requested_at=row.requested_at.isoformat(), finished_at=_format_time(row.finished_at), done=row.done)
        for row in session.execute(_RECENT_REDRIVES, {"queue": queue.name})
    ]
    found = QueueDeadLetters(listing=None, listing_requested_at=None, redrives=redrives)
    if stored := session.execute(_LISTING, {"queue": queue.name}).one_or_none():
        found["listing_requested_at"] = _format_time(stored.requested_at)
        if stored.listed_at is not None:
            listed_at = stored.listed_at.isoformat()
            found["listing"] = Listing(listed_at=listed_at, total=stored.total, letters=stored.letters)
    return found


def request_listing(session: Session, queue: topology.Queue) -> None:
    session.execute(_REQUEST_LISTING, {"queue": queue.name})
    replays.wake(session)


def request_redrive(session: Session, queue: topology.Queue, event: str | None, operator: str) -> None:
    """Ask for the dead letter with the id `event` to be sent again, or all if it is None. Do nothing if an open request
    covers it."""
    events = None if event is None else _choose_events(session, queue, event)
    if session.execute(_IS_REQUESTED, {"queue": queue.name, "events": events}).scalar_one():
        return
    queue_repair_requests.settle(session, queue, RETRY, events)
    chosen = "all dead letters" if event is None else f"dead letter {event}"
    change_log.record(session, "queue", queue.name, f"redrive of {chosen} requested", operator)


def _choose_events(session: Session, queue: topology.Queue, event: str) -> list[str]:
    """Return the ids to be sent for `event`. A department's subscriber has no inbox that restores the order, so it also
    gets the listed dead letters that come earlier in the same case."""
    if not (0 < len(event) <= _MAX_ID_LENGTH and event.isascii() and event.isprintable()):
        raise NotFound("dead letter")
    if not queue.is_subscription:
        return [event]
    letters: list[ListedDeadLetter] = session.execute(_LETTERS, {"queue": queue.name}).scalar() or []
    chosen = next((letter for letter in letters if letter["id"] == event), None)
    if chosen is None:
        return [event]
    return [*(letter["id"] for letter in letters if _precedes(letter, chosen)), event]


def _precedes(letter: ListedDeadLetter, other: ListedDeadLetter) -> bool:
    if letter["sequence"] is None or other["sequence"] is None:
        return False
    return letter["case"] == other["case"] and letter["sequence"] < other["sequence"]


def _format_time(time: datetime | None) -> str | None:
    return time.isoformat() if time else None
