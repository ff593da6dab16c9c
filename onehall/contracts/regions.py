"""Compares regions (GB/T 2260): whether one lies in another, and which staff are competent there."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.region_code import are_different_townships

_COUNTY: Final = 6


def is_competent(
    actor: Actor, department: str | None, region: str, item: str | None = None, township: str | None = None
) -> bool:
    """Whether the actor may work for this `department` in this `region`. Work that belongs to a service names its
    `item`, because the service may have moved. Work that follows from a case names the case's `township`.

    Staff at a hall are competent in the hall's region. Clients, and officers without a hall, are competent everywhere.
    Work without a region belongs to the whole department. `chassis.domain.region_filter` has the same rule in SQL.
    """
    if department is None or not actor.works_for(department, region, item):
        return False
    if is_of_other_township(actor, township):
        return False
    return not region or actor.region is None or is_within(region, actor.region)


def is_of_other_township(actor: Actor, township: str | None) -> bool:
    """A township's officers have its work and that of the county, but not that of their neighbours. Cases of release
    0.5 and older have no `township`."""
    return are_different_townships(actor.township, township)


def is_served_at_hall(clerk: Actor, region: str) -> bool:
    """Whether the clerk's hall serves the cases that `region` decides, for all departments: those of its own region,
    and those of the city and the province above it, which it accepts and hands over.

    A hall that is not in the directory serves none. A clerk needs no hall while all halls are in one region.
    """
    if clerk.region is None:
        return clerk.hall is None and not clerk.lacks_hall
    return is_within(region, clerk.region) or region[:_COUNTY] in list_enclosing(clerk.region)


def list_enclosing(region: str) -> list[str]:
    """Return the codes of the province and the city in which a region lies."""
    return [region[:digits].ljust(_COUNTY, "0") for digits in (2, 4)]


def area_of(actor: Actor) -> str | None:
    """Return the area in which the actor is competent, as the digits with which the codes of its regions begin. Return
    None if they are competent everywhere."""
    return significant(actor.region) if actor.region else None


def is_within(region: str, area: str) -> bool:
    """Whether a region lies in a larger area, such as a province or a city. Townships and villages count as a part of
    their county."""
    return region[:_COUNTY].startswith(significant(area))


def significant(area: str) -> str:
    """Return the significant digits of an area's code: `51` for Sichuan, `5116` for a city, `511602` for a county."""
    county = area[:_COUNTY]
    while len(county) > 2 and county.endswith("00"):
        county = county[:-2]
    return county


def nearest(regions: Iterable[str], district: str) -> str | None:
    """Return the smallest of these regions that contains a district, or None. A township contains only itself and its
    villages."""
    containing = (region for region in regions if district.startswith(code_prefix(region)))
    return max(containing, key=lambda region: (region == district, len(code_prefix(region))), default=None)


def code_prefix(region: str) -> str:
    """Return the digits with which the codes of a region and of all its parts begin. Figures are filtered by them.
    Unlike `significant`, it keeps a township apart from its county."""
    return region.removesuffix("000") if region[_COUNTY:].strip("0") else significant(region)
