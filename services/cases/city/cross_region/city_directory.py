"""The city's directory as this service uses it: which department works where, how to reach it, and the names of
regions."""

from __future__ import annotations

import re
from functools import cache, cached_property
from typing import Final

from stdnum import numdb

from chassis.domain import places
from chassis.domain.places import UNKNOWN, Contact, Hall
from chassis.util.chinese_scripts import to_traditional
from onehall.contracts.regions import significant

_YEAR_RANGE: Final = re.compile(r"^\[[0-9]*-([0-9]*)\]")


class Places(places.Places):
    def halls_in(self, region: str) -> list[Hall]:
        """Return the open halls of exactly this region."""
        return [hall for hall in self._halls_by_area.get(significant(region), ()) if not hall.is_closed]

    def halls_for(self, region: str) -> list[Hall]:
        """Return the halls whose officers handle cases of this region, the nearest first, also closed ones. Return all
        halls if `region` is empty."""
        if not region:
            return sorted(self.halls.values(), key=lambda hall: -len(significant(hall.region)))
        areas = dict.fromkeys(region[:digits] for digits in (6, 4, 2))
        return [hall for area in areas for hall in self._halls_by_area.get(area, ())]

    @cached_property
    def _halls_by_area(self) -> dict[str, list[Hall]]:
        found: dict[str, list[Hall]] = {}
        for hall in self.halls.values():
            found.setdefault(significant(hall.region), []).append(hall)
        return found

    def office_of(self, department: str, region: str) -> Contact:
        """Return how to reach a department in a region. Regions below the county level use the office of their
        county."""
        office = self.office(department, region[:6])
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
        return self.names.get(region) or self.names.get(region[:6]) or listed_name(region[:6])


EVERYWHERE_ONE_REGION: Final = Places()
"""Places without halls and offices: every region counts as the same one, and no case can be transferred."""


def _current_name(names: str) -> str:
    """Return the current name from text such as `[1983-1999]郊区,[2000-]赛罕区`.

    If the place no longer exists, return its last name.
    """
    each = names.split(",")
    present = next((name for name in each if not ((since := _YEAR_RANGE.match(name)) and since[1])), each[-1])
    return _YEAR_RANGE.sub("", present)


@cache
def listed_name(region: str) -> dict[str, str]:
    """Return the name of a region in the national list, else its code."""
    found = [str(part.get("province") or part.get("county")) for _, part in numdb.get("cn/loc").info(region) if part]
    name = "".join(dict.fromkeys(map(_current_name, found))) or region
    return {"zh-Hans": name, "zh-Hant": to_traditional(name)}
