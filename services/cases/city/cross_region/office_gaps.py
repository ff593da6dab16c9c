"""Finds what an office lacks before a page may open its services: the full name that its documents bear, and the
authority that reviews its refusals (行政复议法, article 20).

Commands only warn, because scripts rely on their exit codes.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from chassis.config.demo_mode import is_demo
from chassis.domain import department_codes
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.in_memory import LANGUAGES, ServiceItem
from services.cases.catalogue.validation.error_messages import item_error, pick
from services.cases.city.cross_region.city_directory import Places


@dataclass(frozen=True, slots=True)
class OfficeGap:
    authority: str
    region: str
    is_listed: bool
    """Whether the directory has the office at all."""
    lacks_name: bool
    lacks_reviewer: bool


def find_gap(places: Places, item: ServiceItem) -> OfficeGap | None:
    """A bundle decides nothing itself, and the demo has services of more offices than its directory lists."""
    if item.is_joint or is_demo():
        return None
    # a township has no offices of its own
    county = item.region[:6]
    office = places.issuers.get((item.authority, county))
    if office is None:
        return OfficeGap(item.authority, county, is_listed=False, lacks_name=True, lacks_reviewer=True)
    if office.name and office.reviewer:
        return None
    return OfficeGap(
        item.authority, county, is_listed=True, lacks_name=not office.name, lacks_reviewer=not office.reviewer
    )


def list_errors(places: Places, items: Iterable[ServiceItem]) -> list[ItemError]:
    """Return an error for each open one of these items whose office lacks something."""
    errors = []
    for item in items:
        gap = find_gap(places, item)
        if gap and item.is_online:
            errors.append(item_error(item.code, "", "office-incomplete", office=_name_office(places, gap)))
    return errors


def _name_office(places: Places, gap: OfficeGap) -> dict[str, str]:
    department = places.departments.get(gap.authority) or department_codes.name_of(gap.authority) or gap.authority
    region = places.name_of(gap.region)
    return {language: f"{pick(department, language)} · {pick(region, language)}" for language in LANGUAGES}
