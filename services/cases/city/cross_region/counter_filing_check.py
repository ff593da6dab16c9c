"""Checks whether an item may be filed at this counter. If not, the error says where it may be filed."""

from __future__ import annotations

from onehall.contracts.errors import Fault, InvalidInput, NotFiledHere
from onehall.contracts.regions import is_within
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region import domain
from services.cases.city.cross_region.city_directory import Places
from services.cases.rules.workflow.case import Case


def require_office(case: Case, places: Places) -> None:
    """Raise `InvalidInput` unless the department of the case has an office in the region of the case."""
    has_moved_away = case.handed_over(places.successors).department != case.department
    if has_moved_away or places.office(case.department, case.region) is None:
        known = [f"{each.department} {each.region}" for each in places.offices]
        raise InvalidInput([Fault(pointer="/to", rule="enum", value=known)])


def is_foreign(item: ServiceItem, hall: str | None, places: Places) -> bool:
    """Return whether a case that is filed at this hall's counter is decided in another region.

    Raise `NotFiledHere`, which says where to go, if the item cannot be filed from here.
    """
    region = places.region_of(hall)
    if region is None or is_within(region, item.region):
        return False
    if not domain.is_open_to(region, item.region, item.description.get("cross_region", {})):
        raise NotFiledHere(
            item.code,
            item.department,
            item.region,
            places.name_of(item.region),
            [hall.name for hall in places.halls_in(item.region)],
        )
    return True
