"""Describes where the paper of an approved case is, with the place at which it is collected."""

from __future__ import annotations

from datetime import datetime

from chassis.domain.case_outcome import GRANTED
from chassis.domain.responses.result_paper import READY, TO_SEND, UNDER_WAY, CollectionPlace, ResultPaper
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.contacts import contacts_of_case
from services.cases.city.cross_region.offices import describe_offices
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.result_paper import locate_paper


def describe_paper(
    places: Places, catalogue: Catalogue, item: ServiceItem, case: Case, now: datetime
) -> ResultPaper | None:
    state = locate_paper(case, item.procedure)
    if state is None or find_outcome(case, now) not in GRANTED:
        return None
    if state not in (TO_SEND, UNDER_WAY, READY):
        return ResultPaper(state=state, place=None)
    return ResultPaper(state=state, place=find_place(places, catalogue, item, case))


def find_place(places: Places, catalogue: Catalogue, item: ServiceItem, case: Case) -> CollectionPlace:
    contacts = contacts_of_case(places, case, item)
    office = contacts["office"]
    if not contacts["halls"]:
        name = describe_offices(places, catalogue, item, case)["competent"]["name"]
        return CollectionPlace(
            hall=None, name=name, address=office["address"], hours=office["hours"], phone=office["phone"]
        )
    hall = contacts["halls"][0]
    return CollectionPlace(
        hall=hall["code"],
        name=hall["name"],
        address=hall["address"],
        hours=hall["hours"],
        phone=hall["phone"] or office["phone"],
    )
