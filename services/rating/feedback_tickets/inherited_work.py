"""Notifies an office of the messages and bad ratings that it gets without any action on them: from a closed or reopened
department, with a service that has moved, or from an officer who has left.

One notice stands for all tickets of a kind. It names none, so it says nothing about an anonymous author.
"""

from __future__ import annotations

import uuid
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Final, NamedTuple

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain import city_replica
from chassis.messaging import outbox
from onehall.contracts.events import MessageWaiting, RectificationWaiting
from onehall.contracts.events.rectifications import TO_REVIEW, TO_TAKE_OVER
from onehall.contracts.successors import Successors
from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.domain import ASKED, MESSAGE, UNANSWERED, Ticket
from services.rating.townships import find_township
from services.rating.transaction import Transaction

COMPARE: Final = "compare-handovers"
ANNOUNCE: Final = "announce-inherited-tickets"
_TO_ANSWER: Final = "to-answer"
_DELAY: Final = timedelta(seconds=10)
"""One notice covers all tickets that arrive in this time. By then, every replica lists them under their new office."""


class _Turn(NamedTuple):
    """The office that has to act on a ticket, and what it has to do."""

    task: str
    region: str
    department: str


def schedule_comparison(session: Session, now: datetime) -> None:
    """Remember today's handovers, before a part of the city's next edition is saved."""
    city = city_replica.load(session)
    if city.places is not None:
        job_scheduler.at(session, now, COMPARE, str(city.edition), {"before": city.places.successors.handovers})


def notify_successors(tx: Transaction, due: Due) -> None:
    """Schedule a notice for each office that has got tickets since the handovers were those of `due`."""
    before = Successors(due.data["before"])
    # the copy in this process' memory may be older
    places = city_replica.load(tx.session).places
    if places is None or places.successors == before:
        return
    turns = set()
    for ticket in store.list_all_open(tx.session):
        turn = _find_turn(ticket, places.successors)
        if turn and turn != _find_turn(ticket, before):
            turns.add(turn)
    _schedule_notices(tx, turns)


def notify_colleagues(tx: Transaction, released: Iterable[Ticket]) -> None:
    turns = set()
    for ticket in released:
        turn = _find_turn(ticket, tx.places.successors)
        # a review was never the task of the officer who has left
        if turn and turn.task != TO_REVIEW:
            turns.add(turn)
    _schedule_notices(tx, turns)


def notify_new_reviewer(tx: Transaction, ticket: Ticket) -> None:
    if turn := _find_turn(ticket, tx.places.successors):
        _schedule_notices(tx, {turn})


def announce(tx: Transaction, due: Due) -> None:
    turn = _Turn(*due.key.split(" ", 2))
    notice = str(uuid.uuid4())
    event: MessageWaiting | RectificationWaiting
    if turn.task == _TO_ANSWER:
        event = MessageWaiting(notice=notice, message="-", department=turn.department, region=turn.region)
    else:
        event = RectificationWaiting(notice, turn.task, turn.department, turn.region)
    outbox.add(tx.session, event, sequence=1, actor=tx.actor)


def _find_turn(ticket: Ticket, successors: Successors) -> _Turn | None:
    """Return None if the ticket waits for no staff."""
    department = ticket.find_responsible(successors)
    if not department or ticket.status == ASKED:
        return None
    if ticket.kind == MESSAGE:
        if ticket.status != UNANSWERED:
            return None
        return _Turn(_TO_ANSWER, find_township(ticket.region, ticket.township) or ticket.region or "-", department)
    if ticket.reviewer is None:
        return _Turn(TO_TAKE_OVER, ticket.region, department)
    reviewer = successors.current(ticket.reviewer, ticket.region)
    if reviewer == department:
        # `review_reassignment` passes it on
        return None
    return _Turn(TO_REVIEW, ticket.region, reviewer)


def _schedule_notices(tx: Transaction, turns: set[_Turn]) -> None:
    if turns:
        job_scheduler.add_missing(tx.session, tx.now + _DELAY, ANNOUNCE, [" ".join(turn) for turn in turns])
