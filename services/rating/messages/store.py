"""The tables for messages to departments: the data that only messages have, and the texts of published ones. Other data
is in the tables that they share with rectifications."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, fields
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.department_filter import Competence, in_department
from chassis.domain.search_filter import encode_search, matches_search
from chassis.domain.text_placeholders import UNREADABLE
from services.rating.feedback_tickets.domain import Ticket
from services.rating.messages.domain import Message
from services.rating.texts import tables
from services.rating.township_filter import in_township
from services.rating.transaction import Transaction

_TEXTS: Final = tables.MESSAGES.columns
_STATE: Final = tuple(field.name for field in fields(Message) if field.name not in _TEXTS)
_COLUMNS: Final = (*_STATE, *(f"encrypted_{name}" for name in _TEXTS))
_LISTED: Final = ", ".join(_COLUMNS)

_ADVISORY_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended(:key, 0))")
# a row lock is written to the WAL, so the repeat's commit waits until the synchronous standby has the message
_REPEATED = text("SELECT id, encrypted_request FROM messages WHERE request_key = :key FOR KEY SHARE")
_ADD = text(
    f"INSERT INTO messages ({_LISTED}, request_key)"  # noqa: S608
    f" VALUES ({', '.join(f':{name}' for name in _COLUMNS)}, :request_key)"
)
_SAVE = text(
    f"UPDATE messages SET {', '.join(f'{name} = :{name}' for name in _STATE if name != 'id')} WHERE id = :id"  # noqa: S608
)
_SAVE_COMPETENT = text("UPDATE messages SET encrypted_competent = :encrypted_competent WHERE id = :id")
_GET = text(f"SELECT {_LISTED} FROM messages WHERE id = :id")  # noqa: S608
_GET_ALL = text(f"SELECT {_LISTED} FROM messages WHERE id = ANY (:ids)")  # noqa: S608
_STATUSES = text("SELECT id, status, department, region FROM matters WHERE kind = 'message' AND id = ANY (:ids)")
_CHANGE_WRITER = text("UPDATE matters SET asker = :account WHERE asker = :former AND kind = 'message'")
_MERGED = text("SELECT id FROM messages WHERE merged_into = :id ORDER BY id")
_MERGED_LIMITS = text("SELECT own_due_on FROM messages WHERE merged_into = :id AND own_due_on IS NOT NULL")
_WITH_BEGINNING = text(
    f"""
    SELECT {_LISTED}, matter, sequence, encrypted_text
    FROM messages JOIN matter_entries entries ON entries.matter = messages.id AND entries.sequence = 1
    WHERE messages.id = ANY (:ids)
    """  # noqa: S608
)
_ANSWERS = text(
    """
    SELECT DISTINCT ON (entry.matter) entry.matter, entry.sequence, entry.department, entry.encrypted_text
    FROM matter_entries AS entry JOIN matters ON matters.id = entry.matter
    WHERE entry.matter = ANY (:ids) AND matters.asker = :asker AND matters.kind = 'message'
        AND entry.action IN ('answer', 'correct')
        AND (:with_restricted OR NOT (SELECT is_restricted FROM messages WHERE messages.id = entry.matter))
    ORDER BY entry.matter, entry.sequence DESC
    """
)
# an inherited message counts for whoever has answered it
_OUTCOMES = text(
    f"""
    SELECT outcome, count(*) FROM matters
    WHERE kind = 'message' AND department = ANY (:department_codes) AND {in_township()} AND closed_at >= :since
        AND :department = coalesce((
            SELECT department FROM matter_entries WHERE matter = id AND action IN ('answer', 'refer')
            ORDER BY sequence DESC LIMIT 1
        ), department)
    GROUP BY outcome
    """  # noqa: S608 - the condition is our own
)

_PUBLISH = text(
    """
    INSERT INTO published_messages (id, kind, department, received_on, answered_on, entries, words, published_at)
    VALUES (:id, :kind, :department, :received_on, :answered_on, CAST(:entries AS jsonb), :words, :published_at)
    ON CONFLICT (id) DO UPDATE SET department = excluded.department, answered_on = excluded.answered_on,
        entries = excluded.entries, words = excluded.words, published_at = excluded.published_at
    """
)
_UNPUBLISH = text("DELETE FROM published_messages WHERE id = :id")
_SHOWN = "SELECT id, kind, department, received_on, answered_on, entries, published_at FROM published_messages"
_GET_PUBLISHED = text(f"{_SHOWN} WHERE id = :id")
_REGION: Final = "(SELECT region FROM matters WHERE matters.id = published_messages.id)"
_LIST_PUBLISHED = text(
    f"""
    {_SHOWN} WHERE (CAST(:kind AS text) IS NULL OR kind = :kind)
        AND (:department = '' OR {in_department(region=_REGION, item="NULL")})
        AND {matches_search("words")}
        AND (CAST(:at AS timestamptz) IS NULL OR (published_at, id) < (:at, :after))
    ORDER BY published_at DESC, id DESC LIMIT :limit
    """
)


def lock_key(session: Session, key: str) -> None:
    """Take an advisory lock on a key until the transaction ends, so that transactions with the same key run one after
    the other."""
    session.execute(_ADVISORY_LOCK, {"key": key})


def find_repeated(tx: Transaction, key: str) -> tuple[str, str] | None:
    """Find out whether a message was saved before with this idempotency key. Return its id and the digest of that
    request, or None.

    The key is locked first, so that the second of two equal requests finds the message of the first.
    """
    lock_key(tx.session, key)
    row = tx.session.execute(_REPEATED, {"key": key}).one_or_none()
    return None if row is None else (row.id, tx.texts.read(tables.MESSAGES, row, "request"))


def add(tx: Transaction, message: Message, key: str | None, request: str) -> None:
    values = asdict(message) | {"request_key": key, "request": request}
    tx.session.execute(_ADD, tx.texts.encode(tables.MESSAGES, values))


def save(session: Session, message: Message) -> None:
    """Save a message without its texts, so that one which is unreadable now is not overwritten."""
    session.execute(_SAVE, {name: getattr(message, name) for name in _STATE})


def save_competent(tx: Transaction, message_id: str, competent: str | None) -> None:
    tx.session.execute(_SAVE_COMPETENT, tx.texts.encode(tables.MESSAGES, {"id": message_id, "competent": competent}))


def load(tx: Transaction, message_id: str) -> Message:
    return _read(tx, tx.session.execute(_GET, {"id": message_id}).one())


def load_all(tx: Transaction, ids: Sequence[str]) -> dict[str, Message]:
    rows = tx.session.execute(_GET_ALL, {"ids": list(ids)}) if ids else ()
    return {row.id: _read(tx, row) for row in rows}


def _read(tx: Transaction, row: Row[Any]) -> Message:
    latitude = tx.texts.read(tables.MESSAGES, row, "latitude")
    longitude = tx.texts.read(tables.MESSAGES, row, "longitude")
    address = tx.texts.read(tables.MESSAGES, row, "address")
    if UNREADABLE in (latitude, longitude):
        latitude = longitude = None
        address = address or UNREADABLE
    competent = tx.texts.read(tables.MESSAGES, row, "competent")
    state = {name: getattr(row, name) for name in _STATE}
    return Message(**state, latitude=latitude, longitude=longitude, address=address, competent=competent)


def list_statuses(session: Session, ids: Sequence[str]) -> Sequence[Any]:
    """Return the `id`, `status` and `department` of messages. Unknown ids are left out."""
    return session.execute(_STATUSES, {"ids": list(ids)}).all()


def list_merged(session: Session, message_id: str) -> list[str]:
    """List the ids of the messages that were merged into this one and wait for its answer."""
    return list(session.execute(_MERGED, {"id": message_id}).scalars())


def list_merged_limits(session: Session, message_id: str) -> list[date]:
    """List the own last days of the messages that wait for the answer to this one."""
    return list(session.execute(_MERGED_LIMITS, {"id": message_id}).scalars())


def load_with_beginnings(tx: Transaction, ids: Sequence[str], length: int | None) -> dict[str, tuple[Message, str]]:
    """Return messages by their ids, each with the first characters of its text, or all if `length` is None."""
    rows = tx.session.execute(_WITH_BEGINNING, {"ids": list(ids)}) if ids else ()
    return {row.id: (_read(tx, row), tx.texts.read(tables.ENTRIES, row, "text")[:length]) for row in rows}


def change_writer(session: Session, previous: str, account: str) -> None:
    session.execute(_CHANGE_WRITER, {"former": previous, "account": account})


def list_answers(
    tx: Transaction, asker: str, ids: Sequence[str], *, with_restricted: bool
) -> dict[str, dict[str, str]]:
    """List the department's last answer to each of these messages. Messages that the account `asker` has not written
    are left out."""
    values = {"asker": asker, "ids": list(ids), "with_restricted": with_restricted}
    rows = tx.session.execute(_ANSWERS, values) if ids else ()
    return {
        row.matter: {"department": row.department, "text": tx.texts.read(tables.ENTRIES, row, "text")} for row in rows
    }


def count_outcomes(session: Session, competence: Competence, area: str | None, since: datetime) -> dict[str, int]:
    found = session.execute(_OUTCOMES, competence.values() | {"area": area, "since": since})
    return {row[0]: row[1] for row in found}


def publish(
    session: Session, ticket: Ticket, entries: Collection[Mapping[str, Any]], days: tuple[date, date], now: datetime
) -> None:
    """Publish the texts of a message, with the days on which it was received and answered."""
    values = {
        "id": ticket.id,
        "kind": ticket.topic,
        "department": ticket.department,
        "received_on": days[0],
        "answered_on": days[1],
        "entries": json.dumps(list(entries)),
        "words": "\n".join(entry["text"] for entry in entries).casefold(),
        "published_at": now,
    }
    session.execute(_PUBLISH, values)


def unpublish(session: Session, message_id: str) -> None:
    session.execute(_UNPUBLISH, {"id": message_id})


def load_published(session: Session, message_id: str) -> Any:
    return session.execute(_GET_PUBLISHED, {"id": message_id}).one_or_none()


def list_published(
    session: Session,
    query: str | None,
    kind: str | None,
    competence: Competence,
    after: tuple[datetime, str] | None,
    limit: int,
) -> list[Any]:
    """List the messages that were published, the newest first. Each one matches the `query`. A
    `competence` for the empty department stands for all."""
    at, last = after or (None, None)
    values = {"search": encode_search(query), "kind": kind, "at": at, "after": last, "limit": limit}
    return list(session.execute(_LIST_PUBLISHED, values | competence.values()))
