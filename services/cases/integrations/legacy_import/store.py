"""Saves imported cases in bulk. The number of statements does not grow with the number of cases."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from typing import Any, Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.actors import SYSTEM_SUBJECT
from services.cases.core import bulk_store
from services.cases.core.case_columns import STORED
from services.cases.core.transaction import Transaction
from services.cases.integrations.legacy_import.conversion import ImportedCase
from services.cases.rules.workflow.states import CITIZEN, OFFICER

_ADVISORY_LOCK: Final = text("SELECT pg_advisory_xact_lock(hashtextextended('taking over', 0))")
_NUMBERS: Final = text(
    "SELECT next_case_number(day) FROM unnest(CAST(:days AS date[])) WITH ORDINALITY AS filed (day, place)"
    " ORDER BY place"
)
_KNOWN: Final = text(
    "SELECT number, item, submitted_at, applicant FROM cases WHERE number = ANY (CAST(:numbers AS text[]))"
)


class Known(NamedTuple):
    """What identifies a case that is here already."""

    number: str
    item: str
    submitted_at: datetime
    applicant: str


def lock_import(session: Session) -> None:
    """Take an advisory lock, so that only one transaction at a time imports cases."""
    session.execute(_ADVISORY_LOCK)


def next_numbers(session: Session, days: Sequence[date]) -> list[str]:
    """Return new case numbers for cases that were filed on these days."""
    return list(session.execute(_NUMBERS, {"days": list(days)}).scalars())


def load_known(session: Session, numbers: Collection[str]) -> dict[str, Known]:
    return {row.number: Known(*row) for row in session.execute(_KNOWN, {"numbers": list(numbers)})}


def insert_all(tx: Transaction, imported: Sequence[ImportedCase]) -> None:
    """Save cases that have their numbers and applicants, with their history and notes."""
    history = [entry for case in imported for entry in _history(case)]
    bulk_store.add_cases(tx, [_row(case) for case in imported], history)
    add_notes(tx, imported)


def add_notes(tx: Transaction, imported: Sequence[ImportedCase]) -> None:
    bulk_store.add_notes(tx, [note for case in imported for note in _notes(case)])


def _row(imported: ImportedCase) -> dict[str, Any]:
    values = {name: getattr(imported.case, name) for name in STORED}
    return values | {"form": dict(imported.form), "idempotency_key": None}


def _history(imported: ImportedCase) -> list[Mapping[str, Any]]:
    case, first = imported.case, 2 - len(imported.history)
    return [
        {
            "number": case.number,
            "sequence": sequence,
            "at": entry.at,
            "event": entry.event,
            "channel": case.channel if entry.actor == CITIZEN else "web",
            "actor": entry.actor,
            "actor_subject": case.applicant if entry.actor == CITIZEN else SYSTEM_SUBJECT,
            "note": entry.note,
            "details": dict(entry.details) if entry.details else None,
            "hall": None,
        }
        for sequence, entry in enumerate(imported.history, first)
    ]


def _notes(imported: ImportedCase) -> list[Mapping[str, Any]]:
    case = imported.case
    common = {"number": case.number, "author": SYSTEM_SUBJECT, "role": OFFICER, "department": case.department}
    return [common | {"at": note.at, "text": note.text} for note in imported.notes]
