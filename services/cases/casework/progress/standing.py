"""The current status of cases, which `notify` reads when it sends a message about one."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from chassis.domain.case_outcome import RESULT_ENDS
from chassis.domain.responses import LanguageText
from chassis.domain.responses.progress import CaseStanding, Standing
from chassis.domain.working_days import count_days, day_of
from onehall.contracts.collection import list_ways
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.cases.casework.progress import store
from services.cases.casework.progress.codes import Access, ProgressKeys
from services.cases.casework.progress.external_standing import list_external_standing
from services.cases.casework.progress.views import missing_names
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region.offices import describe_offices
from services.cases.city.cross_region.result_paper import describe_paper
from services.cases.core import contact_details
from services.cases.core import store as case_store
from services.cases.core.beneficiary_name import list_masked_names
from services.cases.core.joint_parts import store as joint_cases
from services.cases.core.remedies import load_remedies
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import step_conditions
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import OVERDUE, answer_day
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.states import CLOSED, SUSPENDED

MAX_CASES: Final = 500


@dataclass(slots=True)
class _Selection:
    """The numbers of the cases for which more has to be loaded, and the officers who have the late ones."""

    awaiting: list[str] = field(default_factory=list)
    suspended: list[str] = field(default_factory=list)
    conditional: list[str] = field(default_factory=list)
    late_assignees: set[str] = field(default_factory=set)

    @classmethod
    def of(cls, tx: Transaction, cases: Sequence[Case]) -> _Selection:
        chosen = cls()
        for case in cases:
            if case.answer_by:
                chosen.awaiting.append(case.number)
            if case.status == SUSPENDED:
                chosen.suspended.append(case.number)
            if tx.item(case.item, case.item_version).procedure.has_conditions:
                chosen.conditional.append(case.number)
            if case.assignee and _is_late(case):
                chosen.late_assignees.add(case.assignee)
        return chosen


def list_for_messages(tx: Transaction, keys: ProgressKeys, numbers: Sequence[str]) -> dict[str, Standing]:
    """Return `list_standing` with codes. A joint case has the facts of its first part, and an external case
    only its status."""
    found: dict[str, Standing] = {**with_codes(tx, keys, list_standing(tx, numbers))}
    unknown = [number for number in numbers if number not in found and is_case_number(number)]
    if first_parts := joint_cases.map_first_parts(tx.session, unknown):
        of_parts = with_codes(tx, keys, list_standing(tx, list(first_parts.values())))
        for joint, number in first_parts.items():
            found[joint] = of_parts[number]
    if others := [number for number in unknown if number not in found]:
        found |= list_external_standing(tx, others)
    return found


def list_standing(tx: Transaction, numbers: Sequence[str]) -> dict[str, CaseStanding]:
    """Map case numbers to their current status: the facts that messages about the cases need. Unknown numbers are left
    out.

    Raise `NotPermitted` for everybody but the platform's own process that sends messages.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("list_standing")
    if len(numbers) > MAX_CASES:
        raise InvalidInput([Fault(pointer="/numbers", rule="maxItems", value=MAX_CASES)])
    known = case_store.load_cases(tx.session, [number for number in numbers if is_case_number(number)])
    cases = list(known.values())
    chosen = _Selection.of(tx, cases)
    correction_requests = store.list_requests(tx.session, chosen.awaiting)
    appointments = store.list_appointments(tx, chosen.suspended)
    officers = store.list_officers(tx.session, chosen.late_assignees)
    named = list_masked_names(tx, cases)
    helpers = store.list_helpers(tx.session, list(known))
    own = contact_details.load(tx, cases)
    remedies = load_remedies(tx.session, cases)
    forms = case_store.load_readable_forms(tx, chosen.conditional)
    found = {}
    for case in cases:
        item = tx.item(case.item, case.item_version)
        calendar = tx.calendars.of(case.region)
        current = case.handed_over(tx.catalogue.handovers.successors)
        offices = describe_offices(tx.places, tx.catalogue, item, current)
        standing = CaseStanding(
            status=case.status,
            decision=case.decision,
            answer_by=iso(case.answer_by),
            due_on=iso(answer_day(case, calendar, tx.now)),
            missing=missing_names(case, item.description, correction_requests.get(case.number, [])),
            delivery=_list_deliveries(tx, case, item),
            result_paper=describe_paper(tx.places, tx.catalogue, item, case, tx.now),
            valid_until=iso(case.valid_until),
            department=current.department,
            department_name=offices["competent"]["name"],
            office=(offices["helping"] or offices["competent"])["name"],
            assignee=current.officer,
            handled_by=current.handled_by,
            appointment=appointments.get(case.number),
            step=item.awaited_name(case.step, case.status),
            later_step=_name_later_step(case, item, forms.get(case.number, {})),
            named=named.get(case.number),
            helpers=helpers.get(case.number, {}),
            phone=own[case.number].mobile,
            has_postal_address=bool(own[case.number].postal),
            halls={hall.code: hall.name for hall in tx.places.halls_for(case.region)},
        )
        if case.collection:
            standing["collection"] = case.collection
        if case.number in remedies:
            standing["remedy"] = remedies[case.number]
        if _is_late(case):
            _add_lateness(tx, standing, case, officers)
        found[case.number] = standing
    return found


def _is_late(case: Case) -> bool:
    return case.clock_from is not None and case.due_stage >= OVERDUE


def _add_lateness(tx: Transaction, standing: CaseStanding, case: Case, officers: Mapping[str, str]) -> None:
    standing["late_days"] = 0
    if case.due_on:
        standing["late_days"] = count_days(tx.calendars.of(case.region), case.due_on, day_of(tx.now))
    standing["officer"] = None
    if case.assignee:
        standing["officer"] = officers.get(case.assignee, "")


def _list_deliveries(tx: Transaction, case: Case, item: ServiceItem) -> list[str]:
    """Nobody is asked to collect a result that has ended."""
    if case.decision != "approved" or find_outcome(case, tx.now) in RESULT_ENDS:
        return []
    return list(list_ways(case.collection, item.procedure.delivery))


def _name_later_step(case: Case, item: ServiceItem, answers: Mapping[str, Any]) -> LanguageText:
    later = step_conditions.resolve(item.procedure, item.form, answers).awaited_later(case.step, case.status)
    if later is None:
        return {}
    return item.step_name(later.code)


def with_codes(tx: Transaction, keys: ProgressKeys, statuses: dict[str, CaseStanding]) -> dict[str, CaseStanding]:
    """Add the links and codes by which an email shows the progress, and lets people rate a closed case, without signing
    in."""
    access = store.list_access(tx.session, list(statuses))
    for number, case in statuses.items():
        found = access.get(number, Access())
        link = code = None
        if found.is_open:
            link = keys.link_to(number, found.renewals, tx.now)
            if case["status"] == CLOSED:
                code = keys.code_of(number, found.renewals)
        case["progress_link"] = link
        if case["status"] == CLOSED:
            case["progress_code"] = code
    return statuses
