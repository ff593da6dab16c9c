"""Writes many cases at once, without the workflow and without events: for imports and departments' own systems."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from sqlalchemy import insert, text

from chassis.db.database import Session
from chassis.domain.department_filter import in_department
from chassis.domain.region_filter import in_area
from services.cases.core.forms import store as form_store
from services.cases.core.store import case_history, cases
from services.cases.core.texts import loader as text_loader
from services.cases.core.texts import store as text_store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OPEN

Rows = Sequence[Mapping[str, Any]]

_OPEN: Final = ", ".join(f"'{status}'" for status in OPEN)
_NOTE_IDS: Final = text("SELECT nextval('case_notes_id_seq') FROM generate_series(1, :count)")
# without words: the service makes the index of notes, which takes longer than saving them
_ADD_NOTE: Final = text(
    "INSERT INTO case_notes (id, number, at, author, role, department, text) OVERRIDING SYSTEM VALUE"
    " VALUES (:id, :number, :at, :author, :role, :department, :text)"
)
# the sequence differs if somebody has acted on the case since
_ASSIGN: Final = text("UPDATE cases SET assignee = :assignee WHERE number = :number AND sequence = :sequence")
# whoever has locked such a case is just working on it; it then comes back to the system, where officers see it
_FORGET: Final = text(
    "UPDATE cases SET system = NULL WHERE number IN ("  # noqa: S608
    f"SELECT number FROM cases WHERE system = :system AND handler IS NOT NULL AND status IN ({_OPEN})"
    f" AND {in_department()} AND assignee IS DISTINCT FROM system AND {in_area()} FOR UPDATE SKIP LOCKED)"
)


def add_cases(tx: Transaction, rows: Rows, history: Rows) -> None:
    forms = {}
    stored = []
    for row in rows:
        columns = dict(row)
        form = columns.pop("form")
        forms[row["number"]] = form_store.Plain(json.dumps(form, ensure_ascii=False))
        stored.append(columns | {"held_licence": form_store.find_licence(form)})
    form_store.save(tx.session, tx.ciphers.forms, forms, is_new=True)
    tx.session.execute(insert(cases), stored)
    tx.session.execute(insert(case_history), text_store.save_entry_texts(tx, history))


def add_notes(tx: Transaction, notes: Rows) -> None:
    if not notes:
        return
    ids = tx.session.execute(_NOTE_IDS, {"count": len(notes)}).scalars()
    rows = [{**note, "id": note_id} for note, note_id in zip(notes, ids, strict=True)]
    texts = [text_store.Plain(text_loader.NOTE.key_of(row["id"]), row["number"], row["text"]) for row in rows]
    text_store.save(tx.session, tx.ciphers.texts, texts)
    tx.session.execute(_ADD_NOTE, [row | {"text": text_loader.MARKER} for row in rows])


def save_assignees(session: Session, assigned: Collection[Case]) -> None:
    """Save the assignees of those cases on which nobody has acted since they were loaded."""
    in_lock_order = sorted(assigned, key=lambda case: case.number)
    rows = [{"number": case.number, "sequence": case.sequence, "assignee": case.assignee} for case in in_lock_order]
    if rows:
        session.execute(_ASSIGN, rows)


def forget_system(session: Session, who: Mapping[str, Any], system: str) -> None:
    """Make sure that cases that are with another department now do not return to the system. `who` has the
    `department` and the `area`."""
    session.execute(_FORGET, {**who, "system": system})
