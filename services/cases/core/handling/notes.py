"""Internal notes from staff for staff. They are not in the history, in events, or in anything a citizen gets."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.casework import CaseNote
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.core import store
from services.cases.core.handling.idempotency import is_repeated
from services.cases.core.handling.staff_names import DISAMBIGUATED_NAME
from services.cases.core.texts import loader as text_loader
from services.cases.core.texts import note_index
from services.cases.core.texts import store as text_store
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

MAX_NOTES: Final = 100
"""The largest number of notes on one case. Longer discussions need a meeting."""

_ADD = text(
    "INSERT INTO case_notes (number, at, author, role, department, text, words, hashed_with)"
    " SELECT :number, :at, :author, :role, :department, :text, CAST(:words AS text[]), :hashed_with"
    " WHERE (SELECT count(*) FROM case_notes WHERE number = :number) < :most RETURNING id"
)
_UNREAD = text(
    f"SELECT author, {text_loader.NOTE.select()} AS stored FROM case_notes"  # noqa: S608
    " WHERE number = :number ORDER BY id OFFSET :read"
)
_OF_CASE = Prepared(
    "notes_of_case",
    f"SELECT at, author, role, note.department, {text_loader.NOTE.select('note')} AS stored,"  # noqa: S608
    f" {DISAMBIGUATED_NAME} AS name FROM case_notes AS note"
    " LEFT JOIN case_staff AS staff ON staff.subject = author AND staff.department = :department"
    " WHERE number = :number ORDER BY id",
)


def add_note(
    tx: Transaction, number: str, words: object, read: int | None = None, *, idempotency_key: str | None = None
) -> None:
    """Add a note, as `save_note` does, unless it was sent again with the same idempotency key."""
    if not is_repeated(tx, idempotency_key, "note", number, words):
        save_note(tx, number, words, read)


def save_note(tx: Transaction, number: str, words: object, read: int | None = None) -> Case:
    """Add a note, and return the case. Raise `NotFound` or `NotPermitted` if the actor is not staff of the case.

    `read` is the number of notes that the actor has read. If they have added the same note since, they have pressed a
    button twice, and nothing changes.

    Raise `InvalidInput` if the text is empty or too long, or if the case has too many notes.
    """
    case = store.lock_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", number)
    roles.require_visible(tx.actor, case)
    role = next((part for part in roles.roles_of(tx.actor, case) if part in states.STAFF), None)
    if role is None:
        raise NotPermitted("add_note")
    note_text = validation.require_text(words, "/text", validation.MAX_NOTE)
    if note_text is None:
        raise InvalidInput([validation.field_error("/text", "required", True)])
    if read is not None and _is_duplicate(tx, number, note_text, read):
        return case
    values = {
        "number": number,
        "at": tx.now,
        "author": tx.actor.hand,
        "role": role,
        "department": tx.actor.department,
        "text": text_loader.MARKER,
        "most": MAX_NOTES,
        **note_index.index_text(tx.ciphers, note_text),
    }
    note_id = tx.session.execute(_ADD, values).scalar_one_or_none()
    if note_id is None:
        raise InvalidInput([validation.field_error("/text", "maxItems", MAX_NOTES)])
    text_store.save_text(tx, text_loader.NOTE.key_of(note_id), number, note_text)
    return case


def _is_duplicate(tx: Transaction, number: str, note_text: str, read: int) -> bool:
    unread = tx.session.execute(_UNREAD, {"number": number, "read": read})
    own = [note.stored for note in unread if note.author == tx.actor.hand]
    return any(text_loader.read(tx.ciphers.texts, stored) == note_text for stored in own)


def may_read(actor: Actor, case: Case) -> bool:
    """Return whether the actor may read the notes of a case. Its staff may, and the department's own system that has
    the case. Applicants, their agents and other API clients may not."""
    parts = roles.roles_of(actor, case)
    is_with_actor = states.PROGRAM in parts and actor.is_case_system and case.assignee == actor.assignee
    return is_with_actor or not set(parts).isdisjoint(states.STAFF)


def notes_for(tx: Transaction, case: Case) -> list[CaseNote]:
    """Return the notes of a case, the oldest first, or none if the reader may not see them.

    `name` is the name of the note's author. It is only given for colleagues in the reader's own department.
    """
    if not may_read(tx.actor, case):
        return []
    return [
        {
            "at": time_view(row.at),
            "role": row.role,
            "department": row.department,
            "is_mine": tx.actor.hand in (row.author, roles.system_of(row.author)),
            "name": row.name,
            "text": text_loader.read(tx.ciphers.texts, row.stored),
        }
        for row in _OF_CASE.execute(tx.session, {"number": case.number, "department": tx.actor.department})
    ]
