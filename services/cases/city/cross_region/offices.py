"""Who has a case, and who had it at each entry of its history. Pages, messages and the case file show this answer."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache, partial
from typing import Any, Final

from chassis.domain import department_codes, issuer_names
from chassis.domain.responses.offices import CaseOffices, Office
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.events import CaseDelegated, CaseHandedBack, CaseTransferred
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.issuing_authority import issuer_of, name_on_results
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OFFICER

_HANDOVERS: Final = (CaseTransferred.type, CaseDelegated.type, CaseHandedBack.type)


@dataclass(frozen=True, slots=True)
class EntryOffices:
    office: Office
    """The office that has made the entry, or that has the case after a handover."""
    giver: Office | None = None


def describe_offices(places: Places, catalogue: Catalogue, item: ServiceItem, case: Case) -> CaseOffices:
    case = case.handed_over(places.successors)
    describe = partial(_describe_office, places, catalogue, item, case.region)
    helping = describe(case.handler) if case.handler else None
    return CaseOffices(competent=describe(case.department), helping=helping)


def list_other_offices(places: Places, catalogue: Catalogue, item: ServiceItem, case: Case) -> list[Office]:
    """Return the offices that a wrongly filed case may be transferred to."""
    case = case.handed_over(places.successors)
    offices = []
    for office in places.offices:
        is_own = (office.department, office.region) == (case.department, case.region)
        has_work = places.successors.current(office.department, office.region, case.item) == office.department
        if has_work and not is_own:
            offices.append(_describe_office(places, catalogue, item, office.region, office.department))
    return offices


def list_entry_offices(
    places: Places, catalogue: Catalogue, item: ServiceItem, case: Case, history: Sequence[Any]
) -> dict[int, EntryOffices]:
    """Return the offices of each entry for which they are certain, by its sequence. `history` is whole, and has the
    oldest entry first.

    An entry records the responsible department, and not the officer's own. They can differ if departments share the
    work, and for the answer to a rating. An entry without `responsible` says neither.
    """
    describe = cache(partial(_describe_office, places, catalogue, item))
    is_shared = any(step.department for step in item.procedure.steps.values())
    region = _find_first_region(case, history)
    offices = {}
    for entry in history:
        details = entry.details or {}
        if entry.event in _HANDOVERS and "giver" in details and "taker" in details:
            giver = describe(region, details["giver"])
            region = details.get("region", region)
            offices[entry.sequence] = EntryOffices(describe(region, details["taker"]), giver)
        elif entry.responsible and entry.actor == OFFICER and not is_shared and not tells_opinion(entry.event):
            offices[entry.sequence] = EntryOffices(describe(region, entry.responsible))
        is_shared = is_shared or entry.event == CaseDelegated.type
    return offices


def _find_first_region(case: Case, history: Sequence[Any]) -> str:
    for entry in history:
        if entry.event == CaseTransferred.type:
            return str((entry.details or {}).get("giver_region", case.region))
    return case.region


def _describe_office(places: Places, catalogue: Catalogue, item: ServiceItem, region: str, department: str) -> Office:
    name = name_on_results(places, catalogue, item, region, department) or {"zh-Hans": department}
    authority = issuer_of(places, catalogue, item, region, department).authority
    listed = places.issuers.get((authority, region[:6]))
    if region != item.region and not (listed and listed.name) and authority not in places.departments:
        # the item's own name for the department may name the item's district
        name = issuer_names.with_region(department_codes.name_of(authority) or name, places.name_of(region[:6]))
    return Office(department=department, region=region, name=name)
