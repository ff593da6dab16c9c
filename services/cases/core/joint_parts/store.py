"""The tables of joint cases. They keep the form of a part until the part begins; then the form is stored with its
case."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, fields
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core.authorization_sql import Scope, joint_in_scope
from services.cases.core.case_columns import FIELDS, select_case
from services.cases.core.forms import loader as form_loader
from services.cases.core.forms import store as form_store
from services.cases.core.forms.store import Plain, part_key
from services.cases.core.joint_parts.domain import JointCase, Part
from services.cases.core.texts import entries as entry_texts
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


class PendingPart(NamedTuple):
    """A part of a joint case without a case of its own: it is about to be filed, or waits for other parts."""

    item: str
    item_version: int
    needs: Sequence[str]
    form: str
    documents: Mapping[str, str] = {}
    seen: Sequence[str] = ()
    """Documents whose originals the clerk at the counter has seen."""


_JOINT = [field.name for field in fields(JointCase)]
_JOINT_COLUMNS = ", ".join(_JOINT)

_INSERT = text(
    f"""
    INSERT INTO joint_cases ({_JOINT_COLUMNS}, idempotency_key)
    VALUES (
        next_case_number(:day), {", ".join(f":{name}" for name in _JOINT if name != "number")}, :idempotency_key
    )
    ON CONFLICT (applicant, idempotency_key) DO NOTHING
    RETURNING number
    """  # noqa: S608
)
_INSERT_PARTS = text(
    """
    INSERT INTO joint_parts (joint, position, item, item_version, needs, seen, documents)
    VALUES (:joint, :position, :item, :item_version, :needs, :seen, CAST(:documents AS jsonb))
    """
)
_LOAD = text(f"SELECT {_JOINT_COLUMNS} FROM joint_cases WHERE number = :number")  # noqa: S608
# this lock does not block new rows that only refer to the joint case, such as files
_LOCK = text(f"{_LOAD.text} FOR NO KEY UPDATE")
_LOCK_OF = text(
    "SELECT FROM joint_cases WHERE number = (SELECT joint FROM cases WHERE number = :number) FOR NO KEY UPDATE"
)
_LOCK_OF_SKIP_LOCKED = text(f"{_LOCK_OF.text} SKIP LOCKED")
_FILED = text(
    f"SELECT {_JOINT_COLUMNS}, {form_loader.select_encrypted('request', 'joint_cases.number')}"  # noqa: S608
    " FROM joint_cases WHERE applicant = :applicant AND idempotency_key = :key"
)
_LIST = text(
    f"SELECT {_JOINT_COLUMNS} FROM joint_cases WHERE {joint_in_scope()}"  # noqa: S608
    " AND (CAST(:before AS text) IS NULL OR number < :before)"
    " ORDER BY number DESC LIMIT :limit"
)
_PARTS = text(
    f"""
    SELECT p.joint, p.item, p.item_version, p.needs, p.withdrawn_at, p.documents, {select_case("c", "case_")}
    FROM joint_parts p LEFT JOIN cases c ON c.number = p.number
    WHERE p.joint = ANY(:numbers) ORDER BY p.joint, p.position
    """  # noqa: S608
)
_LOAD_HELD = text(
    f"SELECT {form_loader.of_part('p')} AS form, seen FROM joint_parts p WHERE joint = :joint AND item = :item"  # noqa: S608
)
_SEEN = text("SELECT documents, unnest(seen) FROM joint_parts WHERE joint = :joint")
_FORMS = text(
    f"SELECT p.item, coalesce({form_loader.of_case('c')}, {form_loader.of_part('p')}) AS form"  # noqa: S608
    " FROM joint_parts p LEFT JOIN cases c ON c.number = p.number WHERE p.joint = :joint AND p.withdrawn_at IS NULL"
)
_ENTRY = "at, event, channel, actor, note, details, hall"
_HISTORY = text(
    f"""
    SELECT h.number, h.sequence, {", ".join(f"h.{name}" for name in _ENTRY.split(", "))}, p.item, p.position,
        NULL AS part_entry, {entry_texts.select("h")} AS texts
    FROM joint_parts p JOIN case_history h ON h.number = p.number WHERE p.joint = :joint
    UNION ALL
    SELECT NULL, NULL, b.at, b.event, b.channel, b.actor, NULL, NULL, b.hall, p.item, p.position, b.id, NULL
    FROM joint_parts p JOIN joint_part_history b ON (b.joint, b.item) = (p.joint, p.item) WHERE p.joint = :joint
    ORDER BY at, position, sequence NULLS FIRST, part_entry
    """  # noqa: S608
)
_BEFORE = text(
    "SELECT NULL AS number, NULL AS sequence, at, event, channel, actor, NULL AS note, NULL AS details, hall"
    " FROM joint_part_history WHERE joint = :joint AND item = :item ORDER BY id"
)
_ADD_ENTRY = text(
    """
    INSERT INTO joint_part_history (joint, item, at, event, channel, actor, actor_subject, hall)
    VALUES (:joint, :item, :at, :event, :channel, :actor, :actor_subject, :hall) RETURNING id
    """
)
_HELD = text(
    f"""
    SELECT p.joint, p.item, p.item_version, {form_loader.of_part("p")} AS form,
        ARRAY(SELECT document FROM joint_declarations d WHERE d.joint = j.number ORDER BY document) AS declared
    FROM joint_cases j JOIN joint_parts p ON p.joint = j.number
    WHERE j.applicant = :applicant AND p.number IS NULL AND p.withdrawn_at IS NULL
    ORDER BY j.number DESC, p.position LIMIT :limit
    """  # noqa: S608
)
_BEGIN = text("UPDATE joint_parts SET number = :number WHERE joint = :joint AND item = :item")
_WITHDRAW = text("UPDATE joint_parts SET withdrawn_at = :at WHERE joint = :joint AND item = :item")
_FIRST_PARTS = text(
    "SELECT joint, min(number) AS number FROM joint_parts WHERE joint = ANY(:numbers) AND number IS NOT NULL"
    " GROUP BY joint"
)
_NAMES = text("SELECT number, item FROM joint_cases WHERE number = ANY(:numbers)")


def insert(
    tx: Transaction, joint: JointCase, parts: Sequence[PendingPart], *, key: str | None, digest: bytes, day: date
) -> str | None:
    """Insert the joint case. Return its number, or None if the applicant has used the idempotency key before."""
    values = asdict(joint) | {"idempotency_key": key, "day": day}
    number: str | None = tx.session.execute(_INSERT, values).scalar_one_or_none()
    if number is not None:
        rows = [
            part._asdict()
            | {"joint": number, "position": position, "needs": list(part.needs), "seen": list(part.seen)}
            | {"documents": json.dumps(part.documents)}
            for position, part in enumerate(parts)
        ]
        tx.session.execute(_INSERT_PARTS, rows)
        forms = {part_key(number, part.item): Plain(part.form) for part in parts}
        form_store.save(tx.session, tx.ciphers.forms, {number: Plain(None, digest), **forms}, is_new=True)
    return number


def load(session: Session, number: str) -> JointCase | None:
    row = session.execute(_LOAD, {"number": number}).one_or_none()
    return None if row is None else JointCase(*row)


def lock(session: Session, number: str) -> JointCase | None:
    """Lock the joint case for this transaction. To change a part, lock the joint case first and then the part."""
    row = session.execute(_LOCK, {"number": number}).one_or_none()
    return None if row is None else JointCase(*row)


def lock_of(session: Session, number: str) -> None:
    """Lock the joint case that this case belongs to, if there is one."""
    session.execute(_LOCK_OF, {"number": number})


def try_lock_of(session: Session, number: str) -> bool:
    """Lock the joint case of this part. Return False without waiting if somebody else holds the lock."""
    return session.execute(_LOCK_OF_SKIP_LOCKED, {"number": number}).one_or_none() is not None


def lock_key(session: Session, number: str) -> None:
    """Take the weakest row lock on a joint case."""
    session.execute(text("SELECT FROM joint_cases WHERE number = :number FOR KEY SHARE"), {"number": number})


def load_filed(tx: Transaction, applicant: str, key: str | None) -> tuple[JointCase, bytes] | None:
    """Return the joint case that was filed with this key, and the digest of that request."""
    row = tx.session.execute(_FILED, {"applicant": applicant, "key": key}).one_or_none()
    if row is None:
        return None
    *columns, encrypted = row
    return JointCase(*columns), form_loader.read_request(tx.ciphers.forms, encrypted)


def list_of(session: Session, scope: Scope, before: str | None, limit: int) -> list[JointCase]:
    """List the applicant's joint cases, the newest first."""
    values = scope.values | {"before": before, "limit": limit}
    return [JointCase(*row) for row in session.execute(_LIST, values)]


def load_parts(session: Session, number: str) -> list[Part]:
    return parts_of(session, [number]).get(number, [])


def parts_of(session: Session, numbers: Sequence[str]) -> dict[str, list[Part]]:
    """Map each joint case to its parts with their current cases."""
    found: dict[str, list[Part]] = {}
    for row in session.execute(_PARTS, {"numbers": list(numbers)}):
        columns = row._mapping
        case = Case.of_row(columns[f"case_{name}"] for name in FIELDS) if row.case_number is not None else None
        part = Part(row.item, row.item_version, tuple(row.needs), row.withdrawn_at, case, row.documents)
        found.setdefault(row.joint, []).append(part)
    return found


def list_held(session: Session, applicant: str, limit: int) -> list[Row[Any]]:
    """List the parts of the applicant's joint cases that have not begun.

    Each row has `joint`, `item`, the stored `form` and what was `declared` for the joint case.
    """
    return list(session.execute(_HELD, {"applicant": applicant, "limit": limit}))


def load_held(tx: Transaction, joint: str, item: str) -> tuple[dict[str, Any], tuple[str, ...]]:
    """Return the form of a part that has not begun, and the documents whose originals a clerk has seen at the
    filing."""
    row = tx.session.execute(_LOAD_HELD, {"joint": joint, "item": item}).one()
    return form_loader.read(tx.ciphers.forms, row.form), tuple(sorted(set(row.seen)))


def list_seen(session: Session, joint: str) -> set[str]:
    """Return the documents whose originals a clerk has seen at the filing, for all parts."""
    return {joint_code(*row) for row in session.execute(_SEEN, {"joint": joint})}


def load_forms(tx: Transaction, joint: str) -> dict[str, dict[str, Any]]:
    """Map each item to its current form. Parts that were withdrawn before they began are left out. So are those
    with an unreadable form, which cannot be decided, and must not stop the other parts."""
    forms = {}
    for row in tx.session.execute(_FORMS, {"joint": joint}):
        if (form := form_loader.read_or_none(tx.ciphers.forms, row.form)) is not None:
            forms[row.item] = form
    return forms


class PartEntry(NamedTuple):
    number: str | None
    sequence: int | None
    at: datetime
    event: str
    channel: str
    actor: str
    note: str | None
    details: dict[str, Any] | None
    hall: str | None
    item: str
    position: int
    part_entry: int | None


def load_history(tx: Transaction, joint: str) -> list[PartEntry]:
    """Return the history of all parts in order of time, each entry with its `item`.

    Entries from before the part began have no `number`.
    """
    rows = tx.session.execute(_HISTORY, {"joint": joint})
    return [PartEntry(**entry_texts.restore_row(tx.ciphers.texts, row._asdict())) for row in rows]


def load_before(session: Session, joint: str, item: str) -> list[Row[Any]]:
    """Return the history of a part from the time before it had a case."""
    return list(session.execute(_BEFORE, {"joint": joint, "item": item}))


def add_entry(session: Session, joint: str, item: str, event: str, actor: Actor, at: datetime) -> int:
    """Enter who did what to a waiting part, which has no other history yet. Return the entry's id."""
    who = {"channel": actor.channel, "actor": actor.role, "actor_subject": actor.hand, "hall": actor.counter}
    return int(session.execute(_ADD_ENTRY, {"joint": joint, "item": item, "at": at, "event": event} | who).scalar_one())


def begin(session: Session, joint: str, item: str, number: str) -> None:
    session.execute(_BEGIN, {"joint": joint, "item": item, "number": number})
    form_store.delete(session, part_key(joint, item))


def withdraw(session: Session, joint: str, item: str, at: datetime) -> None:
    session.execute(_WITHDRAW, {"joint": joint, "item": item, "at": at})
    form_store.delete(session, part_key(joint, item))


def save_form(tx: Transaction, joint: str, item: str, form: dict[str, Any]) -> None:
    plain = json.dumps(form, ensure_ascii=False)
    form_store.save(tx.session, tx.ciphers.forms, {part_key(joint, item): Plain(plain)})


def items_of(session: Session, numbers: Sequence[str]) -> dict[str, str]:
    """Map the number of each joint case to the code of its item, with one query for all."""
    if not numbers:
        return {}
    return {row.number: row.item for row in session.execute(_NAMES, {"numbers": list(numbers)})}


def map_first_parts(session: Session, numbers: Sequence[str]) -> dict[str, str]:
    """Map the numbers of joint cases to their first case, whose office and addresses serve messages about the whole."""
    if not numbers:
        return {}
    return {row.joint: row.number for row in session.execute(_FIRST_PARTS, {"numbers": list(numbers)})}
