"""The worklist: a department's open cases, first those that the officer can work on now, and of these the most urgent.
Officers start their work from this list."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cache
from typing import Any, Final

from chassis.db.prepared_statements import CombinedQuery, Prepared
from chassis.domain.department_filter import Competence, in_inherited
from chassis.domain.responses.worklist import DoneRows, Worklist, WorkRow, WorkRows
from chassis.domain.working_days import count_days, day_of
from chassis.util.pagination import cursor_after, decode, require_limit
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.casework.consultations import queries as consultations
from services.cases.casework.consultations.store import FOR_ME
from services.cases.casework.erasure import queries as erasures
from services.cases.casework.erasure.store import HAS_REQUEST
from services.cases.city.cross_region.offices import describe_offices
from services.cases.core.authorization_sql import NOT_IN_CONFLICTS, WITH_CONFLICTS, conflict_values
from services.cases.core.handling import assignable_officers, staff_departure
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.signing.open_proposals import RETURNED, WAS_NAMED, OpenProposal
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.applicant_identity import applicant_label
from services.cases.documents.declarations.queries import list_to_check
from services.cases.documents.requirements.loaders import build_for_cases
from services.cases.documents.requirements.store import RECORDS
from services.cases.documents.results.licences import renewal_views
from services.cases.lists import officers, received_corrections, store, to_confirm
from services.cases.lists.done_today import list_done
from services.cases.lists.filters import FILED, LIMIT, SORTS, TURN, Filters
from services.cases.lists.queries import is_date_and_number
from services.cases.lists.store import TO_PREPARE, Scope
from services.cases.rules import validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import call_tasks, states, undelivered_request_hold
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import OVERDUE, stage_of
from services.cases.rules.workflow.states import SUPERVISOR

ALL, MINE, FREE, ESCALATED = "all", "mine", "unassigned", "escalated"
PASSED, WAITING, TO_CHECK, TO_CONFIRM, OPINIONS = "overdue", "waiting", "to-check", "to-confirm", "opinions"
DONE, TO_CALL = "done", "to-call"
TO_ERASE: Final = "to-erase"
NOT_OPEN: Final = (TO_PREPARE, TO_CHECK, TO_CONFIRM, TO_ERASE, OPINIONS, DONE)
"""The filters that list more than open cases of the department. Nobody can be assigned to these."""
FILTERS: Final = (ALL, MINE, FREE, PASSED, WAITING, TO_CALL, ESCALATED, *NOT_OPEN)
MAX_COUNTED: Final = 100
_LATE: Final = (PASSED, ESCALATED)
"""Here supervisors also see their cases that another department handles: only they can extend or recall them."""

_OPEN: Final = ", ".join(f"'{status}'" for status in states.OPEN)
_AWAITING: Final = ", ".join(f"'{status}'" for status in states.AWAITING)
_VISIBLE: Final = f"{in_area()} AND {NOT_IN_CONFLICTS}"
_COUNTED: Final = {
    MINE: "assignee = :me",
    FREE: "assignee IS NULL",
    # `due_on` limits the search to the beginning of the index, where the overdue cases are
    PASSED: f"due_on <= :today AND due_stage >= {OVERDUE} AND clock_from IS NOT NULL",
    WAITING: f"(status IN ({_AWAITING}) OR {states.AWAITS_APPLICANT})",
    TO_CALL: store.NEEDS_CALL,
    TO_PREPARE: store.MAY_NEED_PAPER,
    ESCALATED: "due_on <= :today AND due_stage >= :escalated AND clock_from IS NOT NULL",
}


def _count_of(name: str, condition: str, inherits: bool, is_supervisor: bool) -> str:
    """Return the SQL statement that counts the cases for one filter of the worklist.

    It reads the indexes of open cases, and stops at `MAX_COUNTED`.
    """
    if name not in (TO_CALL, TO_PREPARE):
        condition = f"status IN ({_OPEN}) AND {condition}"
    is_competent = _is_own("department", inherits)
    is_handler = _is_own("handler", inherits)
    parts = [f"{is_competent} AND handler IS NULL", is_handler]
    if is_supervisor and name in _LATE:
        parts.append(f"{is_competent} AND handler IS NOT NULL AND NOT ({is_handler})")
    found = " UNION ALL ".join(
        f"(SELECT FROM cases WHERE {whose} AND {condition} AND {_VISIBLE} LIMIT :most)" for whose in parts
    )
    return f"SELECT '{name}' AS name, least(count(*), :most) AS count FROM ({found}) AS found"  # noqa: S608


def _count_requests(name: str, table: str, is_open: str, inherits: bool) -> str:
    item = f"(SELECT item FROM cases WHERE number = {table}.number)"  # noqa: S608 - the words are our own
    return (
        f"SELECT '{name}', count(*) FROM (SELECT FROM {table}"  # noqa: S608
        f" WHERE {_is_own('department', inherits, item)} AND {is_open} AND {_VISIBLE} LIMIT :most) AS found"
    )


def _count_erasures(inherits: bool) -> str:
    return (
        f"SELECT '{TO_ERASE}', count(*) FROM (SELECT FROM cases"  # noqa: S608 - of constants
        f" WHERE {HAS_REQUEST} AND {_is_own('department', inherits)} AND {_VISIBLE} LIMIT :most) AS found"
    )


def _is_own(column: str, inherits: bool, item: str = "item") -> str:
    return in_inherited(column, item=item) if inherits else f"{column} = :department"


_OPINIONS = f"SELECT '{OPINIONS}', count(*) FROM (SELECT FROM opinions AS opinion WHERE {FOR_ME} LIMIT :most) AS found"  # noqa: S608
_DONE_TODAY = (
    f"SELECT '{DONE}', count(*) FROM (SELECT DISTINCT number, at FROM case_history"  # noqa: S608 - the words are our own
    f" WHERE actor_subject = :me AND {officers.IS_DONE} LIMIT :most) AS found"
)
_NAMED: Final = Prepared("was_named", f"SELECT true AS was_named WHERE {WAS_NAMED}")


@cache
def _page_extras(*, is_supervisor: bool, inherits: bool) -> CombinedQuery:
    """Return the query for what a page shows beside its list: how many cases are in the others, the colleagues, who the
    applicants of the listed cases are, and which documents they have provided."""
    counts = [
        *(_count_of(name, condition, inherits, is_supervisor) for name, condition in _COUNTED.items()),
        _count_requests(TO_CHECK, "declaration_checks", "outcome IS NULL", inherits),
        _count_requests(TO_CONFIRM, "second_officer_requests", "ended_at IS NULL", inherits),
        _count_erasures(inherits),
        _OPINIONS,
        _DONE_TODAY,
    ]
    name = "beside_supervisors_worklist" if is_supervisor else "beside_worklist"
    return CombinedQuery(
        f"{name}_inherited" if inherits else name,
        counts=Prepared("worklist_counts", WITH_CONFLICTS + " UNION ALL ".join(counts)),
        officers=officers.WITH_STATISTICS if is_supervisor else officers.LIST,
        papers=RECORDS,
        applicants=applicant_label.SOURCES,
        corrected=received_corrections.UNREAD,
        returned=RETURNED,
        named=_NAMED,
    )


def list_work(
    tx: Transaction,
    shown: str | None,
    cursor: str | None,
    limit: int | None,
    name: str | None,
    assigned: str | None = None,
    username: str | None = None,
    sort: str | None = None,
) -> Worklist:
    """List the open cases that the actor's department handles, first those that the actor can work on now
    (`worklist_order`).

    `shown` is one of `FILTERS`:
    - `WAITING` has cases that wait for the applicant, and `ESCALATED` those that were escalated to the supervisors.
      `TO_CALL` has those whose applicant a message has not reached, also closed ones (`casework.applicant_contact`).
      These are in the order of their deadlines.
    - `TO_PREPARE` has papers that must be sent or announced, and automatic approvals that may have one, the newest
      first.
    - `TO_ERASE` has the cases in which an erasure waits (`services.cases.casework.erasure`).
    - `TO_CHECK` has approved cases with unchecked declarations (`services.cases.documents.declarations`).
    - `TO_CONFIRM` has those that wait for the actor's review or signature, or for a second officer (`to_confirm`).
    - `OPINIONS` has the cases on which the actor is asked for an opinion (`services.cases.casework.consultations`).
    - `DONE` is what the actor has done today (`done_today`).

    `assigned` is the account of an officer, and limits the list to their cases, or to what they have done. If `sort` is
    `FILED`, open cases are listed with the newest first.

    Raise `NotPermitted` for anybody but officers, and `InvalidInput` for an unknown filter.
    """
    require_officer(tx.actor)
    _require_filter(shown)
    assignable_officers.remember(tx)
    assignable_officers.save_name(tx, name, username)
    staff_departure.release_own_cases(tx)
    if shown not in NOT_OPEN:
        return _list_open(tx, _filters_for(tx, shown or ALL, assigned, sort), cursor, limit)
    if shown == TO_PREPARE:
        unannounced = Filters(handler=tx.actor.department, status=(TO_PREPARE,), today=day_of(tx.now))
        return _list_open(tx, unannounced, cursor, limit)
    if shown == TO_CONFIRM:
        return _list_to_confirm(tx, cursor, limit)
    if shown == TO_CHECK:
        return _with_applicants(tx, list_to_check(tx, cursor, limit))
    if shown == TO_ERASE:
        return _with_applicants(tx, erasures.list_waiting(tx, cursor, limit))
    if shown == OPINIONS:
        return _without_applicants(tx, consultations.list_waiting(tx, cursor, limit))
    return _without_applicants(tx, list_done(tx, assigned, cursor, limit))


def _with_applicants(tx: Transaction, listed: WorkRows) -> Worklist:
    found = _label_rows(tx, listed["items"])
    return _worklist_view(tx, listed, found, _list_proposals(tx, found))


def _without_applicants(tx: Transaction, listed: WorkRows | DoneRows) -> Worklist:
    found = _load_extras(tx, (), [])
    return _worklist_view(tx, listed, found, _list_proposals(tx, found))


def _list_to_confirm(tx: Transaction, cursor: str | None, limit: int | None) -> Worklist:
    days_until = _make_day_counter(tx)

    def view(case: Case) -> WorkRow:
        return {**case_view(tx, case), "working_days_left": _days_left(case, days_until)}

    waiting = to_confirm.list_proposals(tx)
    listed = to_confirm.list_page(tx, waiting, cursor, limit, view)
    return _worklist_view(tx, listed, _label_rows(tx, listed["items"]), waiting)


def _label_rows(tx: Transaction, rows: Sequence[WorkRow]) -> Mapping[str, list[dict[str, Any]]]:
    """Add the applicants to the rows, and return the extras that were loaded with them."""
    found = _load_extras(tx, (), [row["number"] for row in rows])
    labels = applicant_label.list_labels(tx, found["applicants"])
    for row in rows:
        row["applicant_label"] = labels.get(row["number"])
    return found


def _list_proposals(tx: Transaction, found: Mapping[str, list[dict[str, Any]]]) -> list[OpenProposal]:
    """Only people whom a rule has named need a further statement."""
    return to_confirm.list_proposals(tx) if found["named"] else []


def _load_extras(tx: Transaction, listed: Sequence[Case], labelled: list[str]) -> Mapping[str, list[dict[str, Any]]]:
    statement = _page_extras(is_supervisor=tx.actor.has_role(SUPERVISOR), inherits=bool(Competence.of(tx.actor).rules))
    limits = {"today": day_of(tx.now), "most": MAX_COUNTED, "escalated": stage_of(SUPERVISOR, tx.rules)}
    me = conflict_values(tx.actor)
    numbers = [case.number for case in listed]
    values = {**me, **limits, **officers.values_of(tx), "numbers": numbers, "labelled": labelled}
    return statement.execute(tx.session, values)


def _worklist_view(
    tx: Transaction,
    listed: WorkRows | DoneRows,
    found: Mapping[str, list[dict[str, Any]]],
    waiting: Sequence[OpenProposal],
) -> Worklist:
    counts = {row["name"]: row["count"] for row in found["counts"]}
    if not tx.actor.has_role(SUPERVISOR):
        del counts[ESCALATED]
    counts[TO_CONFIRM] = min(counts[TO_CONFIRM] + len(waiting), MAX_COUNTED)
    view = Worklist(
        items=listed["items"], next=listed["next"], counts=counts, colleagues=officers.views(found["officers"])
    )
    if waiting:
        view["proposals"] = dict(Counter(row.proposal.waits_for for row in waiting))
    return view


def list_numbers(tx: Transaction, among: Mapping[str, Any], limit: int) -> tuple[list[str], str | None]:
    """Return the numbers of the open cases that a worklist shows, at most `limit`, and the cursor for the next request.

    `among` has `shown`, `assigned`, `sort` and `cursor` as in `list_work`.
    """
    shown, assigned = among.get("shown"), among.get("assigned")
    _require_filter(shown)
    if shown in NOT_OPEN:
        raise InvalidInput(
            [validation.field_error("/shown", "enum", [each for each in FILTERS if each not in NOT_OPEN])]
        )
    # only the department that handles a case can assign it
    list_filters = replace(_filters_for(tx, shown or ALL, assigned, among.get("sort")), with_delegated=False)
    after = _position(list_filters, among.get("cursor"))
    keys = store.list_keys(tx.session, _scope(tx), list_filters, None, after, limit + 1, skip=0)
    return [key.rpartition(" ")[2] for key in keys[:limit]], cursor_after(keys, limit, str)


def _position(list_filters: Filters, cursor: str | None) -> str | None:
    return decode(cursor, is_case_number if list_filters.sort == FILED else is_date_and_number)


def _require_filter(shown: object) -> None:
    if shown is not None and shown not in FILTERS:
        raise InvalidInput([validation.field_error("/shown", "enum", list(FILTERS))])


def _list_open(tx: Transaction, list_filters: Filters, cursor: str | None, limit: int | None) -> Worklist:
    size, after = require_limit(limit), _position(list_filters, cursor)
    rows = store.list_cases(tx.session, _scope(tx), list_filters, None, after, size + 1)
    names = assignable_officers.names_of(tx, (case.assignee for case in rows))
    found = _load_extras(tx, rows[:size], [case.number for case in rows[:size]])
    labels = applicant_label.list_labels(tx, found["applicants"])
    checklists = build_for_cases(tx, rows[:size], found["papers"])
    licence_ends = renewal_views.list_urgent(tx, rows[:size])
    corrected = {row["number"] for row in found["corrected"]}
    returned = {row["number"] for row in found["returned"]}
    days_until = _make_day_counter(tx)
    waiting = _list_proposals(tx, found)
    proposals = {case.number: proposal for proposal, case in waiting}

    def view(case: Case) -> WorkRow:
        row: WorkRow = {
            **case_view(tx, case),
            **assignable_officers.assigned_view(case, tx.actor, names),
            "applicant_label": labels.get(case.number),
            "lacking": len(checklists[case.number].lacking),
            "working_days_left": _days_left(case, days_until),
        }
        if undelivered_request_hold.is_held(case) or call_tasks.find_open(case):
            row["needs_call"] = True
        if case.number in corrected and case.status in states.OPEN:
            row["has_new_correction"] = True
        if case.number in licence_ends:
            row["licence_ends_on"] = licence_ends[case.number]
        if case.handler and not tx.actor.works_for(case.handler, case.region, case.item):
            row["helping_office"] = describe_offices(
                tx.places, tx.catalogue, tx.item(case.item, case.item_version), case
            )["helping"]
        if case.referral_reasons:
            row["referral_reasons"] = case.referral_reasons.split()
        if case.is_proposed:
            row["is_proposed"] = True
        if case.number in returned and case.status == states.ACCEPTED:
            row["has_returned_proposal"] = True
        if case.number in proposals:
            row["proposal"] = to_confirm.describe_proposal(proposals[case.number], names)
        return row

    following = cursor_after(rows, size, lambda case: store.key_of(list_filters, case, tx.actor.hand))
    return _worklist_view(tx, WorkRows(items=[view(case) for case in rows[:size]], next=following), found, waiting)


def _make_day_counter(tx: Transaction) -> Callable[[str, date], int]:
    today = day_of(tx.now)
    # many cases of a list end on the same day
    return cache(lambda region, day: count_days(tx.calendars.of(region), today, day))


def _days_left(case: Case, days_until: Callable[[str, date], int]) -> int | None:
    """Return the working days that are left until the deadline, negative after it, or None if the case has no deadline.
    `days_until` counts those until a day in a region."""
    if case.due_on is None or case.clock_from is None:
        return case.promised_left
    return days_until(case.region, case.due_on)


def _scope(tx: Transaction) -> Scope:
    return Scope({"department": tx.actor.department or ""}, tx.actor, area_of(tx.actor))


def _filters_for(tx: Transaction, shown: str, assigned: str | None, sort: str | None) -> Filters:
    """Return the filter for cases that the department handles now: its own that it has not passed on, and those passed
    to it."""
    if sort is not None and sort not in SORTS:
        raise InvalidInput([validation.field_error("/sort", "enum", list(SORTS))])
    assigned_to = {MINE: "me", FREE: "nobody"}
    stages = {PASSED: OVERDUE, ESCALATED: stage_of(SUPERVISOR, tx.rules)}
    by_urgency = Filters(
        handler=tx.actor.department,
        assigned=assigned_to.get(shown),
        assignee=assigned,
        status=(*states.AWAITING, store.IN_APPLICANTS_STEP) if shown == WAITING else (),
        stage=stages.get(shown),
        with_delegated=shown in _LATE and tx.actor.has_role(SUPERVISOR),
        needs_call=shown == TO_CALL,
        # cases of the same kind, whoever has them
        sort=LIMIT if shown in (*stages, WAITING, TO_CALL) else TURN,
        today=day_of(tx.now),
    )
    if sort == FILED and shown == TO_CALL:
        return replace(by_urgency, sort=FILED)
    # only the other orders leave out closed cases by themselves
    return replace(by_urgency, sort=FILED, status=by_urgency.status or ("open",)) if sort == FILED else by_urgency


def require_officer(actor: Actor) -> None:
    """Raise `NotPermitted` unless the actor is an officer of a department in their own name. Nobody else has a
    worklist."""
    if not actor.has_role(states.OFFICER) or not actor.department or actor.act is not None:
        raise NotPermitted("list_work")
