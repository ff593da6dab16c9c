"""Delivery tracking: shows the status of each message to citizens, to staff who may see the case, and to operators, who
can retry failed ones."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from typing import Any
from uuid import UUID

from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.domain.case_trace import require_operator
from chassis.domain.inbox_progress import load_progress
from chassis.domain.responses.case_trace import CaseMessages, TracedMessage
from chassis.domain.responses.cases import CaseView
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.notify.deliveries import has_left_digest
from services.notify.domain import EXTRA_CHANNELS, MAIL
from services.notify.kinds.table import kind_of
from services.notify.kinds.topics import DIGEST
from services.notify.preferences.store import LISTED_WORK
from services.notify.rendering import CODE, NOTICE, RECOVERY, REQUEST, TAKEN
from services.notify.sender.rejected_templates import list_refused

MAX_ROWS = 500
"""How many messages a list has at most. There are a few dozen about a case. An operator who lists failed messages sees
the newest ones."""

REASONS = {
    "NoAddress": "no-address",
    "NotWanted": "expired",
    "MailRefused": "refused",
    "SmsRefused": "refused",
    "MailDeferred": "deferred",
    "SmsDeferred": "deferred",
    "ConnectionEnded": "interrupted",
    "SmsUnavailable": "away",
    "unanswered": "interrupted",
}
"""Maps the first word of a saved error to the reason that is shown. Some of the words occur only in stored rows."""

_SHOWN_REASONS = (
    *("no-address", "expired", "refused", "deferred", "interrupted", "away", "undelivered"),
    *("quiet", "night", "digest"),
)
_WAITS_FOR_PEOPLE = ("printing", "printed")
"""Reasons that mean that a letter waits for an officer. They are shown as they are, like those in `_SHOWN_REASONS`. Any
other reason is shown as `fault`, and its cause is in the log."""

_EVENTS = {
    CODE: "code.issued",
    NOTICE: "account.security-changed",
    RECOVERY: "account.security-changed",
    TAKEN: "code.issued",
    REQUEST: "code.issued",
}
"""The event type that is shown for messages that no event has caused, such as one-time codes."""

_FAILED = """
    status = 'failed' AND listed_in IS NULL
    -- messages that nobody needed any more, or to people without such an address, are no failures
    AND (last_error NOT IN ('expired', 'NotWanted', 'no-address', 'NoAddress')
        -- but an operator waits for a test message
        OR channel LIKE 'test-%')
    -- a refused text is listed once by itself, and its news was sent on another channel
    AND last_error NOT LIKE 'text %'
"""
_NOT_NOTIFIED = f"""
    NOT EXISTS (
        SELECT FROM deliveries AS other
        WHERE other.event_id = deliveries.event_id AND other.recipient = deliveries.recipient
            AND other.status <> 'failed' AND other.channel <> ALL (CAST(:extra AS text[]))
    )
    -- what goes on another channel is not the digest, but the news in it
    AND (deliveries.event <> '{DIGEST}' OR EXISTS (
        SELECT FROM deliveries AS listed
        WHERE listed.listed_in = deliveries.event_id AND NOT {has_left_digest("listed")}
    ))
"""  # noqa: S608 - no value is in it

# a message in the inbox counts as sent when it is written
_FIND = text(
    f"""
    SELECT CAST(id AS text) AS id, CAST(event_id AS text) AS event_id, event, recipient, number,
        'inbox' AS channel, 'sent' AS status, 1 AS attempts,
        at AS created_at, at AS sent_at, CAST(NULL AS timestamptz) AS next_attempt_at, CAST(NULL AS text) AS last_error,
        text_version
    FROM messages
    WHERE (:id IS NULL OR id = CAST(:id AS uuid)) AND (:number IS NULL OR number = :number)
        AND (:recipient IS NULL OR recipient = :recipient) AND NOT :failed
    UNION ALL
    SELECT CAST(id AS text), CAST(event_id AS text), event, recipient, number, channel, status, attempts,
        created_at, sent_at, next_attempt_at, last_error, text_version
    FROM deliveries
    WHERE (:id IS NULL OR id = CAST(:id AS uuid)) AND (:number IS NULL OR number = :number)
        AND (:recipient IS NULL OR recipient = :recipient)
        AND (NOT :failed OR {_FAILED})
        AND (NOT :untold OR {_NOT_NOTIFIED})
        AND NOT (channel LIKE 'test-%' AND :number IS NOT NULL)
        -- most people have neither a browser nor a chat that takes notices: the first attempt removes such a row
        AND NOT (
            channel = ANY (CAST(:extra AS text[])) AND status = 'pending'
            AND COALESCE(last_error, 'quiet') IN ('quiet', 'night')
        )
    ORDER BY created_at DESC, id LIMIT :most
    """  # noqa: S608 - no value is in it
)
# after the last attempt, `next_attempt_at` says when it was made. In the first minutes every failure counts, so that
# operators hear of a provider that refuses everything, although people are notified on another channel
_COUNT_FAILED = text(
    f"""
    SELECT count(*) FROM deliveries
    WHERE next_attempt_at > now() - interval '1 hour' AND {_FAILED}
        AND (next_attempt_at > now() - interval '10 minutes' OR {_NOT_NOTIFIED})
    """  # noqa: S608 - no value is in it
)
# messages that a digest lists are sent again with the digest
_RETRY = text(
    """
    UPDATE deliveries SET status = 'pending', attempts = 0, next_attempt_at = now(), last_error = NULL
    WHERE status = 'failed' AND id = ANY(CAST(:ids AS uuid[])) AND listed_in IS NULL
    """
)

_PRUNE = text(
    """
    DELETE FROM deliveries WHERE id IN (
        SELECT id FROM deliveries WHERE status <> 'pending' AND created_at < now() - make_interval(days => :days)
        ORDER BY created_at LIMIT :batch
    )
    """
)
_PRUNE_BATCH = 5_000


@dataclass(frozen=True, slots=True)
class Filters:
    """The filters of a search for messages. A field that is None sets no condition.

    `untold` leaves out messages whose recipient was notified of the same on another channel, or will be.
    """

    number: str | None = None
    recipient: str | None = None
    failed: bool = False
    id: str | None = None
    untold: bool = False


def list_of_case(session: Session, actor: Actor, number: str, case: CaseView | None) -> dict[str, Any]:
    """List the messages about a case, the newest first.

    `case` is the case as the service `cases` has just shown it to this actor. For operators it is None, because they
    may not see cases. Applicants see only what was sent to themselves, even if they are staff. Somebody who acts for a
    citizen does not see messages about ratings, because opinions are personal.
    """
    if not actor.has_role("operator") and (case is None or case.get("number") != number):
        raise NotPermitted("list_deliveries")
    is_at_work = actor.works_on_cases and case is not None and case.get("applicant") != actor.subject
    recipient = None if is_at_work or actor.has_role("operator") else actor.subject
    sent = find(session, Filters(number, recipient))
    if actor.is_for_another:
        sent = [row for row in sent if not kind_of(row.event).is_about_rating]
    return {"items": [_view(row) for row in sent]}


def get_case_messages(session: Session, actor: Actor, number: str) -> CaseMessages:
    """Tell an operator how far the events of a case are handled, and what became of its messages.

    Messages about ratings are left out: a reminder that was not sent could show that somebody has rated anonymously.
    """
    require_operator(actor)
    progress = load_progress(session, number)
    messages = load_case_messages(session, number)
    return {
        "progress": progress,
        "messages": [message for message in messages if not kind_of(message["event"]).is_about_rating],
        "is_complete": len(messages) < MAX_ROWS,
    }


def load_case_messages(session: Session, number: str) -> list[TracedMessage]:
    """Return the newest `MAX_ROWS` messages about a case without their recipients, the oldest of them first."""
    return [
        {
            "id": row.id,
            "event_id": row.event_id,
            "event": row.event,
            "channel": row.channel,
            "status": row.status,
            "reason": reason_of(row.last_error),
            "attempts": row.attempts,
            "at": time_view(row.created_at),
            "sent_at": time_view(row.sent_at),
        }
        for row in reversed(find(session, Filters(number)))
    ]


def list_failed(session: Session, actor: Actor) -> dict[str, Any]:
    """List for operators the messages that have failed for good and reached nobody on another channel, the newest
    first, and the texts that a provider refuses."""
    _require_operator(actor)
    return {
        "items": [_view(row) | {"number": row.number} for row in find(session, Filters(failed=True, untold=True))],
        "texts": [
            {
                "provider": row.provider,
                "text": row.text,
                "event": _EVENTS.get(row.about, row.about),
                "reason": row.reason,
                "at": time_view(row.refused_at),
            }
            for row in list_refused(session)
        ],
    }


def retry_failed(session: Session, actor: Actor, ids: Sequence[str]) -> int:
    """Retry failed messages. Return how many there are. Only operators can ask for this. Raise `NotPermitted` for
    everybody else."""
    _require_operator(actor)
    return retry(session, [each for each in ids[:MAX_ROWS] if _is_uuid(each)])


def _require_operator(actor: Actor) -> None:
    if not actor.has_role("operator"):
        raise NotPermitted("list_deliveries")


def _is_uuid(text: object) -> bool:
    try:
        return bool(UUID(str(text)))
    except ValueError:
        return False


def find(session: Session, filters: Filters) -> Sequence[Any]:
    return session.execute(_FIND, asdict(filters) | {"most": MAX_ROWS, "extra": list(EXTRA_CHANNELS)}).all()


def count_failed(session: Session) -> int:
    """Return how many messages have failed for good in the last hour and have still not reached their recipients."""
    return int(session.execute(_COUNT_FAILED, {"extra": list(EXTRA_CHANNELS)}).scalar_one())


def retry(session: Session, ids: Sequence[str]) -> int:
    """Retry the messages with these ids if they have failed. Return how many there are."""
    return int(session.execute(_RETRY, {"ids": list(ids)}).rowcount)


def prune(database: Database, days: int) -> None:
    """Delete deliveries that are finished and older than `days` days. The messages in people's inboxes stay."""
    deleted = _PRUNE_BATCH
    while deleted == _PRUNE_BATCH:
        with database.transaction() as session:
            deleted = session.execute(_PRUNE, {"days": days, "batch": _PRUNE_BATCH}).rowcount


def reason_of(error: str | None) -> str | None:
    """Return why the last attempt to send a message failed, with the server's response if there is one: `refused
    550`."""
    if error is None:
        return None
    word, _, response = error.partition(" ")
    word = REASONS.get(word, word)
    return f"{word if word in (*_SHOWN_REASONS, *_WAITS_FOR_PEOPLE) else 'fault'} {response}".strip()


def _view(row: Any) -> dict[str, Any]:
    return {
        "id": row.id,
        "at": time_view(row.created_at),
        "event": row.event,
        "event_id": row.event_id,
        # shown as mail, because most people get this digest by mail
        "channel": MAIL if row.channel == LISTED_WORK else row.channel.removeprefix("listed-"),
        "status": "waiting" if row.status in ("pending", "printed") else row.status,
        "reason": reason_of(row.last_error),
        "text_version": row.text_version,
        "attempts": row.attempts,
        "sent_at": time_view(row.sent_at),
        "next_try": time_view(row.next_attempt_at)
        if row.status == "pending" and row.last_error != "printing"
        else None,
    }
