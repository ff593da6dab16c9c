"""The tenant's directory of regions, offices and halls (its places file) as this service uses them: which department
works where, how to reach it, and the names of regions."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path
from typing import Final

from stdnum import numdb

from chassis.domain import places
from chassis.domain.places import UNKNOWN, Contact, Hall, Office
from chassis.util.chinese_scripts import to_traditional
from contracts.regions import is_within, significant

_YEAR_RANGE: Final = re.compile(r"^\[[0-9]*-([0-9]*)\]")


class Places(places.Places):
    def halls_in(self, region: str) -> list[Hall]:
        return [hall for hall in self.halls.values() if hall.region == region[:6]]

    def halls_for(self, region: str) -> list[Hall]:
        """Return the halls whose officers handle cases of this region, the nearest first. Return all halls if
        `region` is empty."""
        known = [hall for hall in self.halls.values() if not region or is_within(region, hall.region)]
        return sorted(known, key=lambda hall: -len(significant(hall.region)))

    def office_of(self, department: str, region: str) -> Contact:
        """Return how to reach a department in a region. Regions below the county level use the office of their
        county."""
        key = Office(department, region[:6])
        return next((office.contact for office in self.offices if office == key), UNKNOWN)

    def of_department(self, department: str) -> tuple[list[str], list[Hall]]:
        """Return the regions in which a department works, and the halls of these regions.

        A department without an office in the list may work everywhere.
        """
        regions = self.regions_of(department) or list(dict.fromkeys(hall.region for hall in self.halls.values()))
        return regions, [hall for hall in self.halls.values() if hall.region in regions]

    def halls_without(self, region: str) -> list[str]:
        """Return the codes of the halls whose officers do not see cases of this region."""
        return [hall.code for hall in self.halls.values() if not is_within(region, hall.region)]

    def name_of(self, region: str) -> dict[str, str]:
        """Return the tenant's name for the region, else the one in the national list, else the code."""
        return self.names.get(region[:6]) or _listed(region[:6])


EVERYWHERE_ONE_REGION: Final = Places()
"""Places without halls and offices: every region counts as the same one, and no case can be transferred."""


@cache
def read(file: Path | None = None) -> Places:
    """Read the shipped places, or a tenant's own file. Raise `InvalidPlacesFile`."""
    found = places.read(file)
    return Places(found.halls, found.offices, found.names, found.issuers)


def _current_name(names: str) -> str:
    """Return the current name from text such as `[1983-1999]郊区,[2000-]赛罕区`.

    If the place no longer exists, return its last name.
    """
    each = names.split(",")
    present = next((name for name in each if not ((since := _YEAR_RANGE.match(name)) and since[1])), each[-1])
    return _YEAR_RANGE.sub("", present)


@cache
def _listed(region: str) -> dict[str, str]:
    found = [str(part.get("province") or part.get("county")) for _, part in numdb.get("cn/loc").info(region) if part]
    name = "".join(dict.fromkeys(map(_current_name, found))) or region
    return {"zh-Hans": name, "zh-Hant": to_traditional(name)}
