"""The tables of tickets (`matters`) and of their histories, and the SQL statements that load and save them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass, fields
from datetime import date
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.department_filter import Competence, in_department
from services.rating.feedback_tickets.domain import Entry, Ticket
from services.rating.texts import tables
from services.rating.township_filter import in_township
from services.rating.transaction import Transaction

_COLUMNS: Final = tuple(field.name for field in fields(Ticket))
# in quotation marks, because "window" is a keyword of SQL
_LISTED: Final = ", ".join(f'"{name}"' for name in _COLUMNS)
# Python has no infinite date, so tickets without a time limit are sorted by this one, which puts them last
NEVER: Final = date.max

_ADD = text(f"INSERT INTO matters ({_LISTED}) VALUES ({', '.join(f':{name}' for name in _COLUMNS)})")  # noqa: S608
_SET = ", ".join(f'"{name}" = :{name}' for name in _COLUMNS if name != "id")
_SAVE = text(f"UPDATE matters SET {_SET} WHERE id = :id")  # noqa: S608
_GET = f"SELECT {_LISTED} FROM matters WHERE id = :id"  # noqa: S608
_LOAD, _LOCK = text(_GET), text(f"{_GET} FOR UPDATE")
_LOAD_ALL = text(f"SELECT {_LISTED} FROM matters WHERE id = ANY (:ids)")  # noqa: S608
_ADD_ENTRY = text(
    "INSERT INTO matter_entries (matter, sequence, at, action, role, department, actor, encrypted_text)"
    " VALUES (:matter, :sequence, :at, :action, :role, :department, :actor, :encrypted_text)"
)
_ENTRIES = text(
    "SELECT matter, sequence, at, action, role, department, actor, encrypted_text FROM matter_entries"
    " WHERE matter = ANY (:ids) ORDER BY matter, sequence"
)


@dataclass(frozen=True, slots=True)
class Work:
    """The filters for a list of open work: citizens' messages, or rectifications after bad ratings.

    These are the department, the area (`region_filter.township_or_area`), and the officer to whom the work is assigned
    (`handler`), if only theirs is requested. `represents` are the accounts with which the reader has a conflict of
    interest. `includes_reviews` adds the work of other departments that this one has to review.
    """

    kind: str
    competence: Competence
    area: str | None = None
    handler: str | None = None
    represents: tuple[str, ...] = ()
    includes_reviews: bool = False


# as in `domain.parties_of`, an anonymous ticket causes no conflict
_HAS_NO_CONFLICT: Final = "(is_anonymous OR asker IS NULL OR asker <> ALL (CAST(:represents AS text[])))"


def _open_of(whose: str) -> str:
    return f"""
        SELECT {_LISTED} FROM matters
        WHERE kind = :kind AND {whose} AND closed_at IS NULL AND {in_township()} AND {_HAS_NO_CONFLICT}
            AND (CAST(:handler AS text) IS NULL OR handler = :handler)
            AND (coalesce(due_on, 'infinity'), id) > (CAST(:due_on AS date), :after)
        ORDER BY coalesce(due_on, 'infinity'), id LIMIT :limit
    """  # noqa: S608 - the names are our own


def select_of_department(condition: str) -> str:
    """Return a query for the tickets that an officer may open and that meet the SQL `condition`."""
    competent = f"{in_department()} AND {in_township()} AND {_HAS_NO_CONFLICT}"
    return f"SELECT {_LISTED} FROM matters WHERE {competent} AND {condition}"  # noqa: S608 - the names are our own


_IS_TO_REVIEW: Final = in_department("reviewer", item="NULL")
_IS_OWN_WORK: Final = f"({in_department()} OR :includes_reviews AND {_IS_TO_REVIEW})"
_OPEN = text(_open_of(_IS_OWN_WORK))
_TO_REVIEW = text(_open_of(_IS_TO_REVIEW))
_ALL_OPEN = text(f"SELECT {_LISTED} FROM matters WHERE closed_at IS NULL")  # noqa: S608
_UNDER_REVIEW = text(
    f"SELECT {_LISTED} FROM matters WHERE kind = :kind AND closed_at IS NULL AND reviewer IS NOT NULL ORDER BY id"  # noqa: S608
)
_OPEN_OF_DEPARTMENTS = text(
    f"SELECT {_LISTED} FROM matters"  # noqa: S608
    " WHERE kind = :kind AND closed_at IS NULL AND (department = ANY (:departments) OR counted_for <> department)"
    " ORDER BY id"
)
_COUNT_OPEN = text(
    f"""
    SELECT kind, (
        SELECT count(*) FROM (
            SELECT FROM matters WHERE matters.kind = kinds.kind AND {_IS_OWN_WORK} AND closed_at IS NULL
                AND {in_township()} AND {_HAS_NO_CONFLICT} LIMIT :most
        ) AS found
    ) AS count FROM unnest(CAST(:kinds AS text[])) AS kinds (kind)
    """  # noqa: S608 - the condition is our own
)
_OF_ASKER = text(
    f"""
    SELECT {_LISTED} FROM matters WHERE asker = :asker AND kind = :kind AND NOT is_anonymous
        AND (CAST(:before AS timestamptz) IS NULL OR (created_at, id) < (:before, :after))
    ORDER BY created_at DESC, id DESC LIMIT :limit
    """  # noqa: S608 - the names are our own
)


def add(session: Session, ticket: Ticket) -> None:
    session.execute(_ADD, asdict(ticket))


def save(session: Session, ticket: Ticket) -> None:
    session.execute(_SAVE, asdict(ticket))


def load(session: Session, ticket_id: str) -> Ticket | None:
    return _one(session, _LOAD, ticket_id)


def load_all(session: Session, ids: Sequence[str]) -> list[Ticket]:
    return [Ticket(*row) for row in session.execute(_LOAD_ALL, {"ids": list(ids)})]


def lock(session: Session, ticket_id: str) -> Ticket | None:
    return _one(session, _LOCK, ticket_id)


def add_entry(tx: Transaction, ticket_id: str, entry: Entry) -> None:
    tx.session.execute(_ADD_ENTRY, tx.texts.encode(tables.ENTRIES, asdict(entry) | {"matter": ticket_id}))


def list_entries(tx: Transaction, ticket_id: str) -> list[Entry]:
    return load_histories(tx, [ticket_id])[ticket_id]


def load_histories(tx: Transaction, ids: Sequence[str]) -> dict[str, list[Entry]]:
    histories: dict[str, list[Entry]] = {ticket_id: [] for ticket_id in ids}
    rows = tx.session.execute(_ENTRIES, {"ids": list(ids)}) if ids else ()
    for row in rows:
        written = tx.texts.read(tables.ENTRIES, row, "text")
        entry = Entry(row.sequence, row.at, row.action, row.role, row.department, row.actor, written)
        histories[row.matter].append(entry)
    return histories


def list_open(session: Session, work: Work, after: tuple[date, str], limit: int) -> list[Ticket]:
    """List the open work of a department, the most urgent first: citizens' messages, or rectifications after bad
    ratings."""
    return _page(session, _OPEN, work, after, limit)


def count_open(
    session: Session,
    kinds: Sequence[str],
    competence: Competence,
    area: str | None,
    represents: Sequence[str],
    max_count: int,
    *,
    includes_reviews: bool,
) -> dict[str, int]:
    """Return how much open work a department has, by kind: citizens' messages, and rectifications after bad ratings.
    Counting stops at `max_count`."""
    values = competence.values() | {"kinds": list(kinds), "area": area, "most": max_count}
    values["represents"] = list(represents)
    values["includes_reviews"] = includes_reviews
    return {kind: int(count) for kind, count in session.execute(_COUNT_OPEN, values)}


def list_to_review(session: Session, work: Work, after: tuple[date, str], limit: int) -> list[Ticket]:
    """List the open rectifications that this department reviews. Other departments carry them out, after bad
    ratings."""
    return _page(session, _TO_REVIEW, work, after, limit)


def list_all_open(session: Session) -> list[Ticket]:
    return [Ticket(*row) for row in session.execute(_ALL_OPEN)]


def list_under_review(session: Session, kind: str) -> list[Ticket]:
    return [Ticket(*row) for row in session.execute(_UNDER_REVIEW, {"kind": kind})]


def list_handed_over(session: Session, kind: str, departments: list[str]) -> list[Ticket]:
    """List the open tickets that are stored under these departments, and those that count for a successor."""
    return [Ticket(*row) for row in session.execute(_OPEN_OF_DEPARTMENTS, {"kind": kind, "departments": departments})]


def list_of_asker(session: Session, kind: str, asker: str, after: tuple[Any, str] | None, limit: int) -> list[Ticket]:
    """List the messages that a person has written under their name, or the rectifications that followed their bad
    ratings. `kind` says which of the two. The newest come first."""
    before, last = after or (None, "")
    values = {"kind": kind, "asker": asker, "before": before, "after": last, "limit": limit}
    return [Ticket(*row) for row in session.execute(_OF_ASKER, values)]


def _one(session: Session, statement: Any, ticket_id: str) -> Ticket | None:
    row = session.execute(statement, {"id": ticket_id}).one_or_none()
    return None if row is None else Ticket(*row)


def _page(session: Session, statement: Any, work: Work, after: tuple[date, str], limit: int) -> list[Ticket]:
    due_on, last = after
    # infinity sorts after every date, and psycopg2 has no value for it
    position = {"due_on": "infinity" if due_on == NEVER else due_on.isoformat(), "after": last}
    values = asdict(work) | work.competence.values() | position | {"limit": limit, "represents": list(work.represents)}
    return [Ticket(*row) for row in session.execute(statement, values)]
