"""The SQL statements of lists, with keyset pagination.

Each one reads an index in the order of the list, from the end of the last page. So a page takes the same time among ten
cases and ten million. The text of the statements is fixed; user input is only passed as parameters.

With an index for each combination of filters, every filing and every action would become slower. Instead the indexes of
departments, items, regions and open cases are covering indexes, with all columns that staff filter by. The worst filter
is one that matches few cases. For a department that has a hundred thousand of a million cases, such a filter takes 25
ms with a covering index, and 500 ms without. In return, they take more than twice the space. A new filter
for staff must be added to them.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from hashlib import sha256
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import Competence, department_values, find_competence, in_department, passes_rules
from onehall.contracts.actors import Actor
from onehall.contracts.collection import TO_DISPATCH, UNANNOUNCED
from onehall.contracts.regions import significant
from services.cases.core import authorization_sql, clerk_reach
from services.cases.core.authorization_sql import NOT_IN_CONFLICTS, WITH_CONFLICTS, conflict_values
from services.cases.core.beneficiary_name import name_source
from services.cases.core.case_columns import select_listed_case
from services.cases.core.region_filter import in_area
from services.cases.core.texts import note_index
from services.cases.core.transaction import Transaction
from services.cases.lists import worklist_order
from services.cases.lists.filters import FILED, TURN, Filters
from services.cases.reports.findings import list_filter
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import DUE_SOON, OVERDUE
from services.cases.rules.workflow.roles import is_staff
from services.cases.rules.workflow.states import AWAITS_APPLICANT, ENDED, OPEN, RESULT_UNDER_WAY

MAX_NOTES: Final = 200
_COLUMNS: Final = select_listed_case()
_NAMED_COLUMNS: Final = f"{_COLUMNS}, {name_source()} AS named"


def _listed(words: Sequence[str]) -> str:
    return ", ".join(f"'{word}'" for word in words)


_OPEN: Final = f"status IN ({_listed(OPEN)})"
NEEDS_CALL: Final = f"""(
    reach IN ('unreached', 'unnamed') AND answer_by IS NOT NULL AND {_OPEN}
    OR call_task = 'open' AND (
        question = 'asked' AND {_OPEN} OR {AWAITS_APPLICANT}
        OR status = 'not_accepted' OR decision IS NOT NULL AND delivered_by IS NULL
    )
)"""
"""The SQL condition for `undelivered_request_hold.is_held` or `call_tasks.find_open`. Its halves begin with the
conditions of the indexes `cases_unreached` and `cases_to_call`."""
IN_APPLICANTS_STEP: Final = "in-applicants-step"
"""A state by which only worklists filter."""
TO_PREPARE: Final = "to-prepare"
"""Another such state: a paper has to be sent or announced, or an automatic approval may have one."""
# Where there is no paper, staff do nothing, so only time ends this. It also limits what is read of `cases_automatic`.
_UNSEEN_PAPER: Final = f"""
    is_automatic AND number >= to_char(CAST(:today AS date) - 30, 'YYYYMMDD')
    AND collection = '{UNANNOUNCED}' AND delivered_by IS NULL AND reopened_at IS NULL
"""
# this is the condition of the index `cases_to_dispatch`
_UNSENT_PAPER: Final = f"""
    collection IN ({_listed(TO_DISPATCH)}) AND delivered_by IS NULL AND papers IS DISTINCT FROM '{RESULT_UNDER_WAY}'
"""
# this is the condition of the index `cases_to_announce`
_UNANNOUNCED_PAPER: Final = f"has_paper AND collection = '{UNANNOUNCED}' AND delivered_by IS NULL"
MAY_NEED_PAPER: Final = f"""(
    ({_UNSEEN_PAPER} OR {_UNSENT_PAPER} OR {_UNANNOUNCED_PAPER}) AND decision = 'approved'
    AND EXISTS (SELECT FROM results WHERE results.number = cases.number AND results.status = 'valid' OFFSET 0)
)"""
_STATES: Final = {
    TO_PREPARE: MAY_NEED_PAPER,
    IN_APPLICANTS_STEP: AWAITS_APPLICANT,
    "open": _OPEN,
    "automatic": "is_automatic",
    "ended": f"status IN ({_listed(ENDED)})",
    "approved": "status = 'closed' AND decision = 'approved'",
    "refused": "status = 'closed' AND decision = 'refused'",
}
# the same states as in `deadlines.due_state`
_DUE: Final = {
    "none": "due_on IS NULL",
    "stopped": f"due_on IS NOT NULL AND clock_from IS NULL AND due_stage < {OVERDUE}",
    "running": f"due_on IS NOT NULL AND clock_from IS NOT NULL AND due_stage < {DUE_SOON}",
    "due_soon": f"due_on IS NOT NULL AND clock_from IS NOT NULL AND due_stage = {DUE_SOON}",
    "overdue": f"due_on IS NOT NULL AND due_stage = {OVERDUE}",
    "escalated": f"due_on IS NOT NULL AND due_stage > {OVERDUE}",
}
_ASSIGNED: Final = {
    "me": "assignee = :me",
    "nobody": "assignee IS NULL",
    "colleague": "assignee IS NOT NULL AND assignee <> :me",
}
_SEVERAL: Final = ("item", "department")
"""The filters that may have several values and whose columns come first in the indexes.

Each of the values is looked up separately in the index.
"""
_FILED_ORDER: Final = "number DESC"
_DEADLINE_ORDER: Final = "due_on, number"
# cases without a date come last, as PostgreSQL sorts nulls
_AFTER_CURSOR: Final = {
    "": "",
    "filed": "number < :after",
    "dated": "((due_on, number) > (:after_day, :after) OR due_on IS NULL)",
    "undated": "due_on IS NULL AND number > :after",
}


@dataclass(frozen=True, slots=True)
class Scope:
    """The cases that the reader may see, as column values that they must have. Their mandate and their
    conflicts of interest limit these further.

    `area` limits them to a region (`region_filter.area_of`), and `is_of_hall` to a clerk's reach (`clerk_reach`).
    """

    columns: Mapping[str, str]
    reader: Actor
    area: str | None = None
    is_of_hall: bool = False

    @property
    def department(self) -> str | None:
        return self.columns.get("department")


@dataclass(frozen=True, slots=True)
class SearchMatches:
    """The result of a search by words: items by name, and cases by their number or by a note.

    `prefix` is the beginning of a case number, if that was searched.
    """

    items: tuple[str, ...] = ()
    numbers: tuple[str, ...] = ()
    prefix: str = ""


# the end of the range has digits only, because other characters sort differently in some collations
_LONGEST_NUMBER: Final = 20


def list_cases(
    session: Session, scope: Scope, filters: Filters, found: SearchMatches | None, after: str | None, limit: int
) -> list[Case]:
    """Return one page of cases.

    `after` is the position (`key_of`) of the last case on the previous page.
    """
    return [Case.of_row(row) for row in _read_page(session, _COLUMNS, scope, filters, found, after, limit)]


def list_named_cases(
    session: Session, scope: Scope, filters: Filters, found: SearchMatches | None, after: str | None, limit: int
) -> list[tuple[Case, Sequence[Any]]]:
    """Return the same page, each case with what `beneficiary_name.read_name` needs."""
    rows = _read_page(session, _NAMED_COLUMNS, scope, filters, found, after, limit)
    return [(Case.of_row(row[:-1]), row[-1]) for row in rows]


def _read_page(
    session: Session,
    columns: str,
    scope: Scope,
    filters: Filters,
    found: SearchMatches | None,
    after: str | None,
    limit: int,
) -> Sequence[Row[*tuple[Any, ...]]]:
    keys, values = _keys(scope, filters, found, after, limit)
    if not keys:
        return []
    values |= _bind_hall(session, scope)
    statement = f"SELECT {columns} FROM cases WHERE number IN (SELECT number FROM ({keys}) AS keys)"  # noqa: S608
    statement += f" ORDER BY {f'{worklist_order.OF_CASE}, ' if filters.sort == TURN else ''}{_order(filters)}"
    plain = Filters(handler=filters.handler, assigned=filters.assigned, sort=filters.sort, today=filters.today)
    if found is not None or filters != plain:
        return session.execute(text(statement), values).all()
    # lists without filters are opened all day, so PostgreSQL plans these statements only once for each connection
    return _prepared(statement).execute(session, values).all()


@lru_cache(maxsize=100)
def _prepared(statement: str) -> Prepared:
    return Prepared(f"cases_{sha256(statement.encode()).hexdigest()[:16]}", statement)


def list_keys(
    session: Session,
    scope: Scope,
    filters: Filters,
    found: SearchMatches | None,
    after: str | None,
    limit: int,
    skip: int,
) -> list[str]:
    """Return the positions (`key_of`) of one page of cases.

    `after` is the position of the last case on the previous page. The first `skip` cases after it are left out. They
    are counted in the index, not read.
    """
    keys, values = _keys(scope, filters, found, after, limit, skip)
    rows = session.execute(text(keys), values | _bind_hall(session, scope)) if keys else ()
    return [_key(filters, *row) for row in rows]


def count_keys(
    session: Session, scope: Scope, filters: Filters, found: SearchMatches | None, after: str | None, limit: int
) -> int:
    keys, values = _keys(scope, filters, found, after, limit)
    if not keys:
        return 0
    count = text(f"SELECT count(*) FROM ({keys}) AS listed")  # noqa: S608
    return int(session.execute(count, values | _bind_hall(session, scope)).scalar_one())


def _bind_hall(session: Session, scope: Scope) -> dict[str, Any]:
    if not scope.is_of_hall:
        return {}
    return {"clerk_hall": scope.reader.hall, "hall_regions": clerk_reach.list_regions(session, scope.reader)}


def _keys(
    scope: Scope, filters: Filters, found: SearchMatches | None, after: str | None, limit: int, skip: int = 0
) -> tuple[str, dict[str, Any]]:
    """Return the SQL statement that finds the `number`, `due_on` and `turn` of the cases in a list, and its values.

    The statement is "" if nothing can match. The index of a department's cases has all columns of the filters. So the
    filters are checked in the index, and only the cases that are shown are read from the table.
    """
    conditions, values = _conditions(scope, filters, after)
    order = _order(filters)
    several = {name: name for name in _SEVERAL if len(getattr(filters, name)) > 1}
    inherited = _find_inherited(scope, filters)
    for name, competence in inherited.items():
        values |= competence.values(name)
    if "department" in inherited:
        several["department"] = "department_codes"
        conditions += ["department = each_department.code", passes_rules("department")]
    elif filters.department:
        conditions.append(_equality("department", filters.department))
    parts = [
        _part(turn, [*conditions, *after_cursor, *whose, *more, *reach], order, several | by_code | by_item | by_region)
        for turn, after_cursor in _groups(filters, after)
        for whose, by_code in _scope_conditions(scope, filters, inherited)
        for more, by_item in _search_conditions(found)
        for reach, by_region in _hall_conditions(scope, filters, is_by_item=bool(by_item))
    ]
    if not parts:
        return "", {}
    # UNION removes duplicates: a case may match by its item and by its number
    whole = f"({WITH_CONFLICTS if is_staff(scope.reader) else ''}{' UNION '.join(parts)}) AS whole"
    values |= {"limit": limit, "part_limit": limit + skip, "skip": skip}
    if found is not None:
        values |= {"items": list(found.items), "numbers": list(found.numbers)}
        values |= {"prefix": found.prefix, "prefix_end": found.prefix + "9" * _LONGEST_NUMBER}
    order = f"turn, {order}" if filters.sort == TURN else order
    return f"SELECT number, due_on, turn FROM {whole} ORDER BY {order} LIMIT :limit OFFSET :skip", values  # noqa: S608


def _order(filters: Filters) -> str:
    """Return the SQL order of a list. For a worklist, this is the order within each of its groups."""
    return _FILED_ORDER if filters.sort == FILED else _DEADLINE_ORDER


def _groups(filters: Filters, after: str | None) -> list[tuple[int, list[str]]]:
    """Return the groups of the list, each with the SQL conditions for those of its cases that come after this position.
    Only worklists have several groups."""
    after_cursor = [condition for condition in (_AFTER_CURSOR[_kind_of_position(filters, after)],) if condition]
    if filters.sort != TURN:
        return [(0, after_cursor)]
    first = worklist_order.read(after).turn
    # none of these cases is a colleague's
    left_out = worklist_order.COLLEAGUES if filters.assigned in ("me", "nobody") else None
    return [
        (turn, [condition, *(after_cursor if turn == first else ())])
        for turn, condition in worklist_order.CONDITIONS
        if turn >= first and turn != left_out
    ]


def _part(turn: int, conditions: Sequence[str], order: str, several: Mapping[str, str]) -> str:
    """Return one part of the UNION: the SELECT for the cases that meet these conditions.

    `several` maps each column with several values to the parameter with the list of these values.
    """
    where = " AND ".join(conditions) or "true"
    one = f"SELECT number, due_on, {turn} AS turn FROM cases WHERE {where} ORDER BY {order} LIMIT :part_limit"  # noqa: S608
    if not several:
        return f"({one})"
    # each value is looked up separately in the index, however many there are
    each = " CROSS JOIN ".join(
        f"unnest(CAST(:{values} AS text[])) AS each_{name} (code)" for name, values in several.items()
    )
    return f"(SELECT theirs.* FROM {each} CROSS JOIN LATERAL ({one}) AS theirs)"  # noqa: S608


def _search_conditions(found: SearchMatches | None) -> list[tuple[list[str], dict[str, str]]]:
    """Return the SQL conditions for each way in which a case can match the search words.

    The ways are its item, its number, and the beginning of its number. Without search words, the only way has no
    condition.
    """
    if found is None:
        return [([], {})]
    alternatives: list[tuple[list[str], dict[str, str]]] = []
    if found.items:
        alternatives.append((["item = each_sought.code"], {"sought": "items"}))
    if found.numbers:
        alternatives.append((["number = ANY (CAST(:numbers AS text[]))"], {}))
    if found.prefix:
        alternatives.append((["number >= :prefix AND number < :prefix_end"], {}))
    return alternatives


def _hall_conditions(scope: Scope, filters: Filters, *, is_by_item: bool) -> list[tuple[list[str], dict[str, str]]]:
    """Return the SQL conditions for each way in which a case can be in a clerk's reach.

    Each region is looked up separately, so that a small hall's list does not read past the cases of all others. But if
    the list names items or departments, their index has the region, and would be read again for each one.
    """
    if not scope.is_of_hall:
        return [([], {})]
    filed_here: tuple[list[str], dict[str, str]] = ([clerk_reach.FILED_AT_HALL], {})
    if is_by_item or filters.item or filters.department or filters.handler:
        return [(["region = ANY (CAST(:hall_regions AS text[]))"], {}), filed_here]
    return [(["region = each_region.code"], {"region": "hall_regions"}), filed_here]


def _find_inherited(scope: Scope, filters: Filters) -> dict[str, Competence]:
    """Return the competence for each parameter that names departments, if a handover concerns them."""
    named: dict[str, list[str | None]] = {
        "own_department": [scope.department],
        "handler": [filters.handler],
        "department": [*filters.department],
    }
    found = {
        name: find_competence(scope.reader.successors, tuple(filter(None, codes))) for name, codes in named.items()
    }
    return {name: competence for name, competence in found.items() if competence.rules}


def _scope_conditions(
    scope: Scope, filters: Filters, inherited: Collection[str]
) -> list[tuple[list[str], dict[str, str]]]:
    """Return the SQL conditions that select the cases which the reader may see, as one list for each part of the UNION.

    With the filter `handler`, they select the cases that this department handles now: its own cases that it has not
    passed on, and cases that were passed to it.
    """

    def part(parameters: Mapping[str, str], *more: str) -> tuple[list[str], dict[str, str]]:
        conditions = []
        several = {}
        for column, name in parameters.items():
            if name in inherited:
                conditions += [f"{column} = each_{name}.code", passes_rules(column, name=name)]
                several[name] = f"{name}_codes"
            else:
                conditions.append(f"{column} = :{name}")
        return [*conditions, *more], several

    own = {column: f"own_{column}" for column in scope.columns}
    if filters.handler is None:
        return [part(own)]
    if scope.department not in (None, filters.handler):
        return [part(own | {"handler": "handler"})]
    own.pop("department", None)
    parts = [part(own | {"department": "handler"}, "handler IS NULL"), part(own | {"handler": "handler"})]
    if filters.with_delegated:
        parts.append(part(own | {"department": "handler"}, "handler IS NOT NULL"))
    return parts


def _conditions(scope: Scope, filters: Filters, after: str | None) -> tuple[list[str], dict[str, Any]]:
    clauses = _choices(filters)
    clauses["item"] = _equality("item", filters.item) if filters.item else ""
    clauses["channel"] = "channel = :channel" if filters.channel else ""
    clauses["area"] = in_area() if scope.area else ""
    clauses["covered"] = authorization_sql.in_scope() if scope.reader.mandate else ""
    clauses["conflicts"] = NOT_IN_CONFLICTS if is_staff(scope.reader) else ""
    clauses["found"] = list_filter.condition(scope.department) if filters.found else ""
    clauses["region"] = "starts_with(region, :region)" if filters.region else ""
    values: dict[str, Any] = {f"own_{name}": value for name, value in scope.columns.items()}
    values |= {name: _one_or_list(getattr(filters, name)) for name in _SEVERAL}
    values |= {f"status_{index}": status for index, status in enumerate(filters.status)}
    values |= {"channel": filters.channel, "handler": filters.handler, "stage": filters.stage}
    values |= {"assignee": filters.assignee, "today": filters.today}
    day, number = _parse_position(filters, after)
    values |= {"after": number, "after_day": day, "area": scope.area}
    values |= authorization_sql.Scope.of(scope.reader).values | conflict_values(scope.reader)
    values |= list_filter.values_of(filters.found) if filters.found else {}
    values["region"] = significant(filters.region) if filters.region else None
    # a case number begins with the date of its filing
    values |= {"since": _as_number(filters.since), "until": _as_number(filters.until, timedelta(days=1))}
    return [condition for condition in clauses.values() if condition], values


def _equality(name: str, values: Sequence[str]) -> str:
    return f"{name} = each_{name}.code" if len(values) > 1 else f"{name} = :{name}"


def _one_or_list(values: tuple[str, ...]) -> str | list[str] | None:
    return list(values) if len(values) > 1 else next(iter(values), None)


def _choices(filters: Filters) -> dict[str, str]:
    states = [_STATES.get(status, f"status = :status_{index}") for index, status in enumerate(filters.status)]
    return {
        "status": f"({' OR '.join(states)})" if states else "",
        "open": "" if filters.sort == FILED or filters.needs_call else _OPEN,
        "due": _DUE[filters.due] if filters.due else "",
        "assigned": _ASSIGNED[filters.assigned] if filters.assigned else "",
        "assignee": "assignee = :assignee" if filters.assignee else "",
        "stage": "due_stage >= :stage AND clock_from IS NOT NULL" if filters.stage is not None else "",
        "call": NEEDS_CALL if filters.needs_call else "",
        "since": "number >= :since" if filters.since else "",
        "until": "number < :until" if filters.until else "",
    }


def _kind_of_position(filters: Filters, after: str | None) -> str:
    if after is None:
        return ""
    if filters.sort == FILED:
        return "filed"
    return "dated" if _parse_position(filters, after)[0] else "undated"


def _parse_position(filters: Filters, after: str | None) -> tuple[str | None, str]:
    if after is None or filters.sort == FILED:
        return None, after or ""
    if filters.sort == TURN:
        position = worklist_order.read(after)
        return position.due_on.isoformat() if position.due_on else None, position.number
    day, _, number = after.partition(" ")
    return day or None, number


def _as_number(day: date | None, more: timedelta = timedelta()) -> str | None:
    return (day + more).strftime("%Y%m%d") if day else None


def key_of(filters: Filters, case: Case, me: str = "") -> str:
    """Return the position of a case in the list, for a cursor. `me` is the reader of a worklist."""
    turn = worklist_order.group_of(case, me, filters.today) if filters.today else 0
    return _key(filters, case.number, case.due_on, turn)


def _key(filters: Filters, number: str, due_on: date | None, turn: int) -> str:
    if filters.sort == FILED:
        return number
    if filters.sort == TURN:
        return str(worklist_order.Position(turn, due_on, number))
    return f"{due_on.isoformat() if due_on else ''} {number}"


_NOTED: Final = text(
    f"""
    SELECT DISTINCT n.number FROM case_notes n JOIN cases c ON c.number = n.number
    WHERE {note_index.has_words("n")}
    AND (CAST(:department AS text) IS NULL OR {in_department("c.department")} OR {in_department("c.handler")})
    AND {clerk_reach.IN_REACH}
    ORDER BY n.number DESC LIMIT :most
    """  # noqa: S608
)


def find_noted(tx: Transaction, words: Sequence[str], scope: Scope) -> tuple[str, ...]:
    """Return the newest cases with a note that has all the words."""
    values = department_values(scope.reader) | {"department": scope.department, "most": MAX_NOTES}
    values |= clerk_reach.bind_reach(scope.reader)
    return tuple(tx.session.execute(_NOTED, values | note_index.bind_words(tx.ciphers, words)).scalars())
