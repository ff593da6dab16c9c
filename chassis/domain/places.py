"""The halls, the competent offices and the names of regions of the directory in force, indexed for the services."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import Any, Final, Self

from chassis.domain.opening_hours import format_hours
from chassis.util import clock
from onehall.contracts import city
from onehall.contracts.region_code import RegionCode
from onehall.contracts.successors import NO_SUCCESSORS, Successors


@dataclass(frozen=True, slots=True)
class Contact:
    """How people can reach a hall or a department. A field that the directory does not have is None."""

    address: dict[str, str] | None = None
    phone: str | None = None
    hours: dict[str, str] | None = None


UNKNOWN: Final = Contact()
_SEPARATORS: Final = {"zh-Hans": "；", "zh-Hant": "；", "en": "; "}


def contact_of(entry: Mapping[str, Any]) -> Contact:
    """Return the contact of an entry whose texts have all languages. Its `hours` are the opening hours in words, with
    the closed days that are still to come, and then the free text."""
    hours = entry.get("hours")
    if "opening" in entry:
        today, notes = clock.now().date(), hours or {}
        hours = {}
        for language, separator in _SEPARATORS.items():
            parts = format_hours(entry["opening"], language, closed_from=today), notes.get(language)
            hours[language] = separator.join(filter(None, parts))
    return Contact(entry.get("address"), entry.get("phone"), hours)


@dataclass(frozen=True, slots=True)
class Hall:
    """`region` is a county or a larger region. A closed hall is offered to nobody, but its staff keep their cases.
    Without `departments`, all of its region sit there."""

    code: str
    region: str
    name: dict[str, str]
    contact: Contact = UNKNOWN
    departments: tuple[str, ...] = ()
    is_closed: bool = False
    lines: dict[str, city.Line] = field(default_factory=dict)
    machine_calls: bool = False
    township: str | None = None

    def hosts(self, department: str) -> bool:
        return not self.is_closed and (not self.departments or department in self.departments)

    def is_closed_on(self, day: date) -> bool:
        """Whether this is a closed day of all lines. A weekend or a holiday is none."""
        closures = [line["opening"].get("closed", ()) for line in self.lines.values()]
        iso_day = day.isoformat()
        return bool(closures) and all(any(first <= iso_day <= last for first, last in days) for days in closures)


@dataclass(frozen=True, slots=True)
class Reviewer:
    """The authority that reviews an office's decisions (行政复议机关), and where people apply to it."""

    name: dict[str, str]
    address: dict[str, str] | None
    url: str | None


@dataclass(frozen=True, slots=True)
class Office:
    """A department with an office that is competent in a region.

    Results bear its full `name`. `code` is its code in official lists, and `seal` is the name that the seal service has
    for its electronic seal.
    """

    department: str
    region: str
    contact: Contact = field(default=UNKNOWN, compare=False)
    name: dict[str, str] | None = field(default=None, compare=False)
    code: str | None = field(default=None, compare=False)
    seal: str | None = field(default=None, compare=False)
    reviewer: Reviewer | None = field(default=None, compare=False)


@dataclass(frozen=True)
class Places:
    """The halls, offices and names of regions of a city. `offices` are the open ones whose staff work on cases here.
    `issuers` are all authorities in whose name results are issued, by their code and region. `names` has the names of
    regions, and `departments` those of departments."""

    halls: dict[str, Hall] = field(default_factory=dict)
    offices: tuple[Office, ...] = ()
    names: dict[str, dict[str, str]] = field(default_factory=dict)
    issuers: dict[tuple[str, str], Office] = field(default_factory=dict)
    departments: dict[str, dict[str, str]] = field(default_factory=dict)
    successors: Successors = NO_SUCCESSORS

    @classmethod
    def of(cls, directory: city.Directory, successors: Successors = NO_SUCCESSORS) -> Self:
        """Index a directory whose texts have all languages, such as that of a `City`."""
        offices = [(each, _office(each)) for each in directory["offices"]]
        return cls(
            {each["code"]: _hall(each) for each in directory["halls"]},
            tuple(office for each, office in offices if not (each.get("only_issues") or each.get("closed"))),
            {each["code"]: each["name"] for each in directory["regions"]},
            {(office.department, office.region): office for _, office in offices},
            {each["code"]: each["name"] for each in directory["departments"]},
            successors,
        )

    def region_of(self, hall: str | None) -> str | None:
        """Return the region of a hall, or None if the hall is unknown."""
        known = self.halls.get(hall or "")
        return known.region if known else None

    def township_of(self, hall: str | None) -> str | None:
        known = self.halls.get(hall or "")
        return known.township if known else None

    def regions_of(self, department: str) -> list[str]:
        """Return the regions in which a department has an office, in the order of the directory."""
        return list(self._offices.get(department, ()))

    def office(self, department: str, region: str) -> Office | None:
        return self._offices.get(department, {}).get(region)

    def find_reviewer(self, authority: str, region: str) -> Reviewer | None:
        # a township has no offices of its own
        office = self.issuers.get((authority, region[:6]))
        return office.reviewer if office else None

    @cached_property
    def has_halls_in_several_regions(self) -> bool:
        return len({hall.region for hall in self.halls.values()}) > 1

    @cached_property
    def _offices(self) -> dict[str, dict[str, Office]]:
        found: dict[str, dict[str, Office]] = {}
        for office in self.offices:
            found.setdefault(office.department, {}).setdefault(office.region, office)
        return found


def _hall(entry: city.Hall) -> Hall:
    region = RegionCode(entry["region"])
    departments = tuple(entry.get("departments", ()))
    lines = {line["letter"]: line.copy() for line in entry.get("lines", ())}
    opening = entry.get("opening") or city.OpeningHours(periods=[])
    for line in lines.values():
        own = line.setdefault("opening", opening)
        if own is not opening and "closed" in opening:
            line["opening"] = {"periods": own["periods"], "closed": [*own.get("closed", ()), *opening["closed"]]}
    return Hall(
        entry["code"],
        region.county,
        entry["name"],
        contact_of(entry),
        departments,
        entry.get("closed", False),
        lines,
        entry.get("machine_calls", False),
        region.township,
    )


def _office(entry: city.Office) -> Office:
    name, code, seal = entry.get("name"), entry.get("credit_code"), entry.get("seal")
    reviewer = None
    if "reviewer" in entry:
        reviewer = Reviewer(entry["reviewer"], entry.get("reviewer_address"), entry.get("reviewer_url"))
    return Office(entry["department"], entry["region"], contact_of(entry), name, code, seal, reviewer)
