"""Stores which code of a case is valid. A case without a row has its first code."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from sqlalchemy import (
    Boolean,
    Column,
    ColumnElement,
    ForeignKey,
    Integer,
    Table,
    Text,
    func,
    literal,
    literal_column,
    select,
    text,
)
from sqlalchemy.dialects.postgresql import insert

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.text_placeholders import drop_placeholder
from onehall.contracts.actors import COMPANY_PREFIX
from services.cases.casework.progress.codes import Access
from services.cases.core.handling.staff_names import DISAMBIGUATED_NAME
from services.cases.core.store import CASE_COLUMNS, case_history, cases, metadata
from services.cases.core.texts import entries as entry_texts
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.store import document_in, is_unsent
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import REQUESTS

progress_access = Table(
    "progress_access",
    metadata,
    Column("number", Text, ForeignKey("cases.number"), primary_key=True),
    Column("renewals", Integer, nullable=False),
    Column("is_open", Boolean, nullable=False),
)

_ACCESS = (func.coalesce(progress_access.c.renewals, 0), func.coalesce(progress_access.c.is_open, literal(True)))
_JOINED = cases.outerjoin(progress_access)
# a company's case has no code and no link, because they would still work for somebody who has left the company
_ACCESS_OF = (
    f"coalesce(renewals, 0) AS renewals, coalesce(is_open, true) AND NOT starts_with(applicant, '{COMPANY_PREFIX}')"
    " AS is_open FROM cases LEFT JOIN progress_access USING (number)"
)
_LOAD_ACCESS = Prepared("progress_access_of_case", f"SELECT {_ACCESS_OF} WHERE number = :number")
_LIST_ACCESS = Prepared("progress_access_of_cases", f"SELECT number, {_ACCESS_OF} WHERE number = ANY (:numbers)")
_SUSPENDED = text(
    f"SELECT DISTINCT ON (number) number, details, {entry_texts.select()} AS texts FROM case_history"  # noqa: S608
    " WHERE number = ANY (:numbers) AND event = 'case.suspended' ORDER BY number, sequence DESC"
)
_HELPERS = Prepared(
    "helpers_of_cases",
    "SELECT number, event, min(actor_subject) AS helper FROM case_history WHERE number = ANY (:numbers)"
    " GROUP BY number, event"
    " HAVING bool_and(actor = 'agent') AND min(actor_subject) = max(actor_subject)",
)


_UNSENT: ColumnElement[Any] = literal_column(
    f"ARRAY(SELECT {document_in('file', 'file.number')} FROM attachments AS file"  # noqa: S608
    " WHERE file.number = case_history.number"
    f" AND file.status IN ('received', 'clean') AND {is_unsent('file')} ORDER BY file.created_at, file.id)"
).label("unsent")


def find(session: Session, numbers: Sequence[str]) -> list[tuple[Case, Access]]:
    """Return the cases with these numbers that exist, each with the state of its code.

    The query also runs without any number, so that the time does not show whether there was one.
    """
    statement = select(*CASE_COLUMNS, *_ACCESS).select_from(_JOINED).where(cases.c.number.in_(numbers))
    return [(Case.of_row(row[:-2]), Access(*row[-2:])) for row in session.execute(statement)]


def list_officers(session: Session, subjects: Collection[str]) -> dict[str, str]:
    """Map accounts of officers to the names that their colleagues see, if these are known."""
    if not subjects:
        return {}
    query = text(
        f"SELECT subject, {DISAMBIGUATED_NAME} AS name FROM case_staff AS staff"  # noqa: S608 - the text is our own
        " WHERE subject = ANY (:subjects) AND name IS NOT NULL"
    )
    return {row.subject: row.name for row in session.execute(query, {"subjects": sorted(subjects)})}


def list_requests(session: Session, numbers: Collection[str]) -> dict[str, list[Any]]:
    """Map case numbers to the entries of their history in which staff asked the applicant for something, in order.

    Each has the documents in `unsent` that the applicant has uploaded for an answer and not submitted yet. Lists show
    no typed texts, so these are not decrypted.
    """
    if not numbers:
        return {}
    entry = case_history.c
    query = select(case_history, _UNSENT).where(entry.number.in_(numbers), entry.event.in_(REQUESTS))
    found: dict[str, list[Any]] = {}
    for row in session.execute(query.order_by(entry.number, entry.sequence)):
        found.setdefault(row.number, []).append(row)
    return found


def list_appointments(tx: Transaction, numbers: Collection[str]) -> dict[str, dict[str, str]]:
    """Map the numbers of suspended cases to the appointment that the applicant has. If it was cancelled, there is only
    the day that it had (`on`)."""
    rows = tx.session.execute(_SUSPENDED, {"numbers": list(numbers)}) if numbers else ()
    appointments = {}
    for row in rows:
        details = entry_texts.restore(tx.ciphers.texts, None, row.details, row.texts).details or {}
        if appointment := details.get("appointment"):
            appointments[row.number] = {name: value for name, value in appointment.items() if drop_placeholder(value)}
        elif details.get("called_off"):
            appointments[row.number] = {"on": details["called_off"]}
    return appointments


def list_helpers(session: Session, numbers: Collection[str]) -> dict[str, dict[str, str]]:
    """Return `{number: {event: account}}`: who has acted for the applicant in each case.

    An event is left out if somebody else, such as the applicant, has caused the same event. A message could then name
    the wrong person.
    """
    rows = _HELPERS.execute(session, {"numbers": list(numbers)}) if numbers else ()
    found: dict[str, dict[str, str]] = {}
    for row in rows:
        found.setdefault(row.number, {})[row.event] = row.helper
    return found


def load_access(session: Session, number: str) -> Access:
    row = _LOAD_ACCESS.execute(session, {"number": number}).one_or_none()
    return Access() if row is None else Access(row.renewals, row.is_open)


def list_access(session: Session, numbers: Collection[str]) -> dict[str, Access]:
    """Map case numbers to the state of their code, for cases that no longer have their first one."""
    rows = _LIST_ACCESS.execute(session, {"numbers": list(numbers)}) if numbers else ()
    return {row.number: Access(row.renewals, row.is_open) for row in rows}


def renew(session: Session, number: str) -> Access:
    values = {"renewals": progress_access.c.renewals + 1, "is_open": True}
    return _save(session, number, Access(1, is_open=True), values)


def close(session: Session, number: str) -> None:
    """Withdraw the progress code of a case. It stays invalid after the applicant gets a new one."""
    _save(session, number, Access(0, is_open=False), {"is_open": False})


def _save(session: Session, number: str, first: Access, changed: dict[str, Any]) -> Access:
    values = {"number": number, "renewals": first.renewals, "is_open": first.is_open}
    statement = insert(progress_access).values(values).on_conflict_do_update(index_elements=["number"], set_=changed)
    row = session.execute(statement.returning(progress_access.c.renewals, progress_access.c.is_open)).one()
    return Access(*row)
