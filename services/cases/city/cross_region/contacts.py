"""Contact details: whom people can call and where they can go: the department of an item or a case, and the halls of
its region."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.places import UNKNOWN, Contact, Hall
from chassis.domain.responses.items import Contacts, ContactView, HallContact
from onehall.contracts.region_code import RegionCode
from onehall.contracts.regions import is_within
from onehall.contracts.telephones import telephone
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region.city_directory import Places
from services.cases.rules.workflow.case import Case

_MAX_HALLS: Final = 5
_PHONE_SEPARATOR: Final = re.compile("[、；;，,/]")


def contacts_of(places: Places, department: str, region: str) -> Contacts:
    """Return `office` (address, phone and hours of the department in this region) and `halls`, the nearest first.

    If the department has no phone number of its own, `office` has the number of the nearest hall. Values that the
    directory does not have are None.
    """
    halls = [hall for hall in places.halls_for(region) if hall.hosts(department)]
    if not RegionCode(region).township:
        # pages name only the first few, which would send the whole county to some township
        halls = [hall for hall in halls if not hall.township] or halls
    office = places.office_of(department, region)
    hall = halls[0].contact if halls else UNKNOWN
    phone_contact = office if office.phone else hall
    contact = Contact(office.address or hall.address, phone_contact.phone, phone_contact.hours)
    return {"office": _contact_view(contact), "halls": [_hall_view(each) for each in halls[:_MAX_HALLS]]}


def contacts_of_case(places: Places, case: Case, item: ServiceItem | None = None) -> Contacts:
    """Return the contacts of a case, as `contacts_of` does. `halls` are where the applicant collects the result.

    If a hall took the case for another region, the result is collected at that hall, because the paper documents go
    back there, unless it has closed since. If the directory has no phone number, the item's guide supplies it,
    unless a transfer has taken the case from the office that the guide describes.
    """
    found = contacts_of(places, case.handed_over(places.successors).department, case.region)
    if item and is_with_items_office(places, case, item) and not found["office"]["phone"]:
        found["office"]["phone"] = _find_guide_phone(item.description.get("guide", {}))
    filed = places.halls.get(case.filed_hall or "")
    if filed and not filed.is_closed:
        found["halls"] = [_hall_view(filed)]
    return found


def is_with_items_office(places: Places, case: Case, item: ServiceItem) -> bool:
    own = places.successors.current(item.department, item.region, item.code)
    return (case.handed_over(places.successors).department, case.region) == (own, item.region)


def is_collected_elsewhere(places: Places, case: Case) -> bool:
    """Return whether a paper has to travel to the hall of another region, at which the case was filed."""
    filed = places.halls.get(case.filed_hall or "")
    return filed is not None and not filed.is_closed and not is_within(filed.region, case.region)


def _find_guide_phone(guide: Mapping[str, Any]) -> str | None:
    """Return the first number that can be dialled. A guide has free text, often with several numbers."""
    for text in _PHONE_SEPARATOR.split(guide.get("phone", {}).get("zh-Hans", "")):
        if number := telephone(text):
            return str(number)
    return None


def _hall_view(hall: Hall) -> HallContact:
    return {"code": hall.code, "name": hall.name, **_contact_view(hall.contact)}


def _contact_view(contact: Contact) -> ContactView:
    return {"address": contact.address, "phone": contact.phone, "hours": contact.hours}
