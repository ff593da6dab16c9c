"""The city's directory as this service uses it: which department works where, how to reach it, and the names of
regions."""

from __future__ import annotations

from functools import cache, cached_property
from typing import Final

from chassis.domain import national_regions, places
from chassis.domain.places import UNKNOWN, Contact, Hall
from chassis.util.chinese_scripts import to_traditional
from onehall.contracts.region_code import RegionCode, are_different_townships
from onehall.contracts.regions import significant


class Places(places.Places):
    def halls_in(self, region: str) -> list[Hall]:
        """Return the open ones of `halls_for`, without those of a larger region than this one or its county."""
        county = RegionCode(region).county
        return [hall for hall in self.halls_for(region) if hall.region == county and not hall.is_closed]

    def halls_for(self, region: str) -> list[Hall]:
        """Return the halls whose officers handle cases of this region, the nearest first, also closed ones. Return all
        halls if `region` is empty."""
        if not region:
            return sorted(self.halls.values(), key=lambda hall: -len(significant(hall.region)))
        areas = dict.fromkeys(region[:digits] for digits in (6, 4, 2))
        township = RegionCode(region).township
        halls = [hall for area in areas for hall in self._halls_by_area.get(area, ())]
        halls = [hall for hall in halls if not are_different_townships(hall.township, township)]
        return sorted(halls, key=lambda hall: (-len(significant(hall.region)), hall.township != township))

    @cached_property
    def _halls_by_area(self) -> dict[str, list[Hall]]:
        found: dict[str, list[Hall]] = {}
        for hall in self.halls.values():
            found.setdefault(significant(hall.region), []).append(hall)
        return found

    def office_of(self, department: str, region: str) -> Contact:
        """Return how to reach a department in a region. Regions below the county level use the office of their
        county."""
        office = self.office(department, RegionCode(region).county)
        return office.contact if office else UNKNOWN

    def of_department(self, department: str) -> tuple[list[str], list[Hall]]:
        """Return the regions in which a department works, and the halls of these regions in which it sits.

        A department without an office in the list may work everywhere.
        """
        halls = [hall for hall in self.halls.values() if hall.hosts(department)]
        regions = dict.fromkeys(self.regions_of(department) or (hall.region for hall in halls))
        return list(regions), [hall for hall in halls if hall.region in regions]

    def name_of(self, region: str) -> dict[str, str]:
        """Return the city's name for the region, else the one in the national list, else the code."""
        code = RegionCode(region)
        return code.find_in(self.names) or self.names.get(code.county) or listed_name(code.county)


EVERYWHERE_ONE_REGION: Final = Places()
"""Places without halls and offices: every region counts as the same one, and no case can be transferred."""


@cache
def listed_name(region: str) -> dict[str, str]:
    """Return the name of a region in the national list, else its code."""
    names = national_regions.latest_names()
    code = RegionCode(region).county
    name = "".join(dict.fromkeys(names.get(part, "") for part in (f"{code[:2]}0000", code))) or region
    return {"zh-Hans": name, "zh-Hant": to_traditional(name)}
