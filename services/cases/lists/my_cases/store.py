"""The SQL statements of the overview. Each page needs only one, which has a part for each kind of thing.

Each part reads an index of the person's rows, so it stays fast however many rows the table has.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, fields
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.authorization_sql import SCOPES, Scope, in_scope, in_scopes, scopes_values
from services.cases.core.beneficiary_name import name_source, read_name
from services.cases.core.case_columns import FIELDS, select_case, select_listed_case
from services.cases.core.external_cases.store import select_listed
from services.cases.core.offers.store import RUNNING_LIST, select_waiting
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements.store import select_records
from services.cases.filing.drafts.store import FILED_AS
from services.cases.lists.my_cases.domain import LastApplication
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import AWAITING, OPEN, SUBMITTED
from services.cases.rules.workflow.tasks import HAS_TASKS

Row = Mapping[str, Any]

_COLUMNS: Final = select_listed_case()
_NAMED: Final = f"{name_source()} AS named"
"""Whom a case is about. Every list of the overview has it."""


def _listed(words: Sequence[str]) -> str:
    return ", ".join(f"'{word}'" for word in words)


_IS_OPEN: Final = f"status IN ({_listed(OPEN)})"
_MINE: Final = in_scope()
_AWAITED: Final = f"""
    SELECT {_COLUMNS}, {_NAMED} FROM cases WHERE {_MINE} AND {_IS_OPEN} AND {HAS_TASKS}
    ORDER BY answer_by, number LIMIT :max_waiting
"""  # noqa: S608
_FROM_UNDER_WAY: Final = f"""
    FROM cases WHERE {_MINE} AND {_IS_OPEN} AND NOT {HAS_TASKS} ORDER BY due_on, number DESC LIMIT :max_under_way
"""
_UNDER_WAY: Final = f"SELECT {_COLUMNS}, {_NAMED} {_FROM_UNDER_WAY}"
_DOCUMENT_RECORDS: Final = select_records(
    f"ARRAY(SELECT number FROM (SELECT number, status {_FROM_UNDER_WAY}) AS shown WHERE status = '{SUBMITTED}')"  # noqa: S608
)
# the planner expects a few cases for each applicant, and would read whole rows of thousands to sort them
_DONE: Final = f"""
    SELECT c.*, r.form AS result_form
    FROM (
        SELECT ended.* FROM (
            SELECT number FROM cases WHERE applicant = :applicant
                AND number NOT IN (SELECT number FROM cases WHERE applicant = :applicant AND {_IS_OPEN})
            ORDER BY number DESC
        ) AS own, LATERAL (
            SELECT {_COLUMNS}, {_NAMED} FROM cases WHERE number = own.number AND {_MINE} OFFSET 0
        ) AS ended
        ORDER BY own.number DESC LIMIT :max_done
    ) AS c
    LEFT JOIN results r ON r.number = c.number AND r.status = 'valid'
    ORDER BY c.number DESC
"""  # noqa: S608
_APPROVED: Final = "r.holder = :applicant AND r.status = 'valid' AND r.decision = 'approved'"
_IN_FORCE: Final = f"{_APPROVED} AND coalesce(r.valid_until >= :today, true)"
_UNDELIVERED: Final = f"""
    SELECT number, item, item_version, applicant, form, for_whom, collection FROM cases
    WHERE status = 'closed' AND delivered_by IS NULL AND {_MINE}
        AND (collection IS NULL OR collection <> ALL (CAST(:skipped_collections AS text[])))
"""  # noqa: S608
# older results that became ready only lately are searched for only if the newer ones leave room; without its own limit,
# the first part would sort all of the holder's results
_READY: Final = f"""
    SELECT c.number, c.item, c.item_version, {name_source("c")} AS named, c.issued_on, c.collection FROM ((
        SELECT c.*, r.issued_on FROM results r, LATERAL ({_UNDELIVERED} AND number = r.number OFFSET 0) AS c
        WHERE {_IN_FORCE} AND r.issued_at > :since
        ORDER BY r.issued_at DESC, r.id LIMIT CAST(:ready_offset AS integer) + :max_ready
    ) UNION ALL (
        SELECT c.*, r.issued_on FROM ({_UNDELIVERED} AND collection = 'ready' AND updated_at > :since) AS c
        JOIN results r ON r.number = c.number WHERE {_IN_FORCE} AND r.issued_at <= :since
        ORDER BY r.issued_at DESC, r.id
    ) LIMIT :max_ready OFFSET :ready_offset) AS c
"""  # noqa: S608
# a certificate whose holder has applied again needs no reminder
_ENDING: Final = f"""
    WITH applied AS (
        SELECT item, held_licence AS licence FROM cases WHERE applicant = :applicant AND {_IS_OPEN}
    )
    SELECT number, serial, item, item_version, issued_on, valid_until, paper, department, region,
        (SELECT {name_source()} FROM cases WHERE cases.number = r.number) AS named
    FROM results r
    WHERE holder = :applicant AND status = 'valid' AND form = 'certificate' AND valid_until BETWEEN :today AND :until
        AND item NOT IN (SELECT item FROM applied WHERE licence IS NULL)
        AND number || '-' || serial NOT IN (SELECT licence FROM applied WHERE licence IS NOT NULL)
    ORDER BY valid_until, number LIMIT :max_waiting
"""  # noqa: S608
_UNSEEN: Final = f"""
    SELECT c.number, c.item, {name_source("c")} AS named
    FROM evidence e JOIN cases c ON c.number = e.number
    WHERE e.applicant = :applicant AND e.status = 'provided' AND c.{_IS_OPEN} AND {in_scope("c")}
    GROUP BY c.number ORDER BY c.number LIMIT :max_waiting
"""  # noqa: S608
_BEGUN: Final = f"""
    SELECT id, item, channel, updated_at, expires_at, encode(content, 'hex') AS content, {FILED_AS}
    FROM drafts
    WHERE applicant = :applicant AND expires_at > :now
    ORDER BY updated_at DESC, id LIMIT :max_drafts
"""  # noqa: S608
_TAKEN: Final = f"""
    SELECT item, max(submitted_at) AS filed_at, (
        SELECT issued_on FROM results r WHERE {_APPROVED} AND r.item = c.item ORDER BY issued_at DESC, id LIMIT 1
    ) AS granted_on
    FROM cases c
    WHERE applicant = :applicant AND item = ANY (CAST(:offered AS text[])) AND ({_IS_OPEN} OR decision = 'approved')
    GROUP BY item
"""  # noqa: S608
_BOOKED: Final = "SELECT id FROM tickets WHERE account = ANY (CAST(:holders AS text[])) AND day = :today"
_SWITCHED_OFF: Final = "SELECT item FROM declined_offers WHERE subject = :applicant"


def _combine(name: str, **parts: str) -> Prepared:
    """Return one SQL statement that runs several queries (`parts`).

    Its result is a single row, which has the rows of each query as JSON.
    """
    rows = [f"to_json(ARRAY(SELECT each FROM ({part}) AS each)) AS {each}" for each, part in parts.items()]  # noqa: S608
    return Prepared(name, "SELECT " + ", ".join(rows))


_WAITING: Final = {
    "awaited": _AWAITED,
    "ready": _READY,
    "begun": _BEGUN,
    "unseen": _UNSEEN,
    "ending": _ENDING,
    "listed": select_waiting(":applicant"),
}
_OVERVIEW: Final = _combine(
    "overview",
    **_WAITING,
    under_way=_UNDER_WAY,
    records=_DOCUMENT_RECORDS,
    taken=_TAKEN,
    declined=_SWITCHED_OFF,
    running=RUNNING_LIST,
    booked=_BOOKED,
    # the index `external_cases_awaited` has the same condition
    external=select_listed(":max_under_way", f"status IN ({_listed(AWAITING)})"),
)
_BY_STATE: Final = _combine(
    "by_state",
    **_WAITING,
    under_way=_UNDER_WAY,
    records=_DOCUMENT_RECORDS,
    done=_DONE,
    external=select_listed(":max_external"),
)
_AT_COUNTER: Final = _combine(
    "at_counter", **_WAITING, under_way=_UNDER_WAY, external=select_listed(":max_under_way", _IS_OPEN)
)

_HAS_UNSEEN: Final = (
    "c.number = ANY (ARRAY(SELECT number FROM evidence WHERE applicant = ANY (:companies) AND status = 'provided'))"
)
# the planner cannot count the scopes, so the list of companies leads it to the index of applicants
_OF_COMPANIES: Final = f"""
    {SCOPES} JOIN cases c ON {in_scopes("c")}
    WHERE c.applicant = ANY (:companies) AND {_IS_OPEN} AND ({HAS_TASKS} OR {_HAS_UNSEEN})
"""
_COMPANY_TASKS: Final = _combine(
    "company_tasks",
    awaited=f"""
        SELECT {select_case("c")}, NULL AS named, {_HAS_UNSEEN} AS has_unseen FROM {_OF_COMPANIES}
        ORDER BY c.answer_by, c.number LIMIT :limit
    """,  # noqa: S608
    listed=select_waiting("ANY (:companies)"),
    counts=f"SELECT c.applicant, count(*) AS cases FROM {_OF_COMPANIES} GROUP BY c.applicant",  # noqa: S608
)

_DECLINED: Final = text("SELECT item FROM declined_offers WHERE subject = :subject ORDER BY declined_at DESC, item")
_DECLINE: Final = text(
    "INSERT INTO declined_offers (subject, item, declined_at) VALUES (:subject, :item, :now) ON CONFLICT DO NOTHING"
)
_UNDO_DECLINE: Final = text("DELETE FROM declined_offers WHERE subject = :subject AND item = :item")
_FORGET: Final = text("DELETE FROM declined_offers WHERE subject = :subject")


@dataclass(frozen=True, slots=True)
class Limits:
    """Limits what the overview reads: how many rows of each kind, and from which time. The names of the fields are
    those of the SQL parameters."""

    now: datetime
    since: datetime
    """Results that were issued before this time are not shown as waiting."""
    today: date
    until: date
    """Certificates that expire later than this are not read."""
    max_waiting: int
    max_drafts: int
    max_under_way: int
    max_ready: int
    ready_offset: int
    skipped_collections: list[str]
    """Results in these states are not read, so that they leave the room to those that can be collected."""


def read_overview(
    tx: Transaction, whose: Scope, limits: Limits, offered: Collection[str], principals: Collection[str] = ()
) -> Row:
    """Return what the home page needs: a map from each part's name to its rows.

    Cases have the name of the person whom they are about (`named`). Of the `external` cases, it has only those
    whose site waits for the person.
    `offered` are the items for which the home page must know whether the person has applied.
    """
    return _read(_OVERVIEW, tx, whose, limits, offered=list(offered), holders=[whose.applicant, *principals])


def read_by_state(tx: Transaction, whose: Scope, limits: Limits, max_done: int, max_external: int) -> Row:
    """Return what "my cases" needs. The rows in `done` have the form and the last day of their valid result."""
    return _read(_BY_STATE, tx, whose, limits, max_done=max_done, max_external=max_external)


def read_at_counter(tx: Transaction, whose: Scope, limits: Limits) -> Row:
    """Return what the first page of a visit needs. Of the `external` cases, it has only the open ones."""
    return _read(_AT_COUNTER, tx, whose, limits)


def read_company_tasks(session: Session, scopes: Sequence[Scope], limit: int, today: date) -> Row:
    """Return the most urgent cases in which an office waits for one of these companies (`awaited`), and how many such
    cases each has (`counts`)."""
    values = {**scopes_values(scopes), "companies": [scope.applicant for scope in scopes], "limit": limit}
    return dict(_COMPANY_TASKS.execute(session, values | {"today": today}).one()._mapping)


def _read(statement: Prepared, tx: Transaction, whose: Scope, limits: Limits, **more: Any) -> Row:
    values = whose.values | {field.name: getattr(limits, field.name) for field in fields(Limits)}
    parts = dict(statement.execute(tx.session, values | more).one()._mapping)
    for rows in parts.values():
        for row in rows:
            if "named" in row:
                row["named"] = read_name(tx, row["named"])
    return parts


_PARSED: Final[Mapping[str, Callable[[str], Any]]] = {
    field.name: datetime.fromisoformat if str(field.type).startswith("datetime") else date.fromisoformat
    for field in fields(Case)
    if str(field.type).startswith("date")
}
"""The functions that read dates and times of a case, which JSON has as text."""


def case_of(row: Row) -> Case:
    values = {name: row[name] for name in FIELDS}
    for name, parse in _PARSED.items():
        if row[name]:
            values[name] = parse(row[name])
    return Case.of_row(values.values())


def taken_of(found: Row) -> dict[str, LastApplication]:
    return {
        row["item"]: LastApplication(
            datetime.fromisoformat(row["filed_at"]),
            date.fromisoformat(row["granted_on"]) if row["granted_on"] else None,
        )
        for row in found["taken"]
    }


def list_declined(session: Session, subject: str) -> list[str]:
    """List the items that the person does not want to be offered, the last refused first."""
    return list(session.execute(_DECLINED, {"subject": subject}).scalars())


def decline(session: Session, subject: str, item: str, now: datetime) -> None:
    session.execute(_DECLINE, {"subject": subject, "item": item, "now": now})


def undo_decline(session: Session, subject: str, item: str) -> None:
    """Let the item be offered again."""
    session.execute(_UNDO_DECLINE, {"subject": subject, "item": item})


def forget(session: Session, subject: str) -> None:
    session.execute(_FORGET, {"subject": subject})
