"""The city's directory and site settings, as this process knows them.

`cases` stores them. A background task polls it, so a page reads them from memory and makes no call for them. They are
a global of the process, because names are needed wherever a text is translated, also outside of requests.
"""

from __future__ import annotations

import asyncio
import itertools
import logging
from functools import cached_property
from typing import TYPE_CHECKING, Final

from chassis.domain import national_regions, shared_option_lists
from chassis.util.poll_intervals import scaled
from onehall.contracts.city import City, Department, Hall, Office, Region, Text, empty_directory, office_code, serves
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.region_code import RegionCode, are_different_townships
from onehall.contracts.regions import is_within, significant

if TYPE_CHECKING:
    from gateway.rpc.calls import Calls

log = logging.getLogger(__name__)

POLL_SECONDS: Final = 3.0
RETRY_SECONDS: Final = 0.2
"""The pause while a process that has just started waits for `cases`. Until then, its pages lack names."""
START_SECONDS: Final = 5.0
"""How long a process waits for the city before it starts without it."""

UNKNOWN: Final[City] = {
    "tag": "",
    "source": "database",
    "is_declared": False,
    "directory": empty_directory(),
    "site": {},
}
"""The city until `cases` has responded."""


class CurrentCity:
    """A city with its entries by their codes. Closed entries keep their names, but are not offered in lists."""

    def __init__(self, city: City) -> None:
        self.city = city
        self.site = city["site"]
        self.has_records = city.get("has_records", False)
        self.directory = city["directory"]
        self._regions = {each["code"]: each for each in self.directory["regions"]}
        self._departments = {each["code"]: each for each in self.directory["departments"]}
        self._offices = {each["code"]: each for each in self.directory["offices"]}
        self._halls = {each["code"]: each for each in self.directory["halls"]}
        self.open_regions = [each for each in self.directory["regions"] if not each.get("closed")]
        self._office_areas = {
            (each["department"], each["region"][:digits])
            for each in self.directory["offices"]
            for digits in (2, 4, 6)
            if not each.get("closed")
        }
        self.open_departments = [each for each in self.directory["departments"] if not each.get("closed")]
        self.open_offices = [each for each in self.directory["offices"] if not each.get("closed")]
        self.open_halls = [each for each in self.directory["halls"] if not each.get("closed")]

    @property
    def is_known(self) -> bool:
        """Whether `cases` has responded since this process started."""
        return self.city is not UNKNOWN

    def region(self, code: str | None) -> Region | None:
        return RegionCode(code or "").find_in(self._regions)

    def department(self, code: str | None) -> Department | None:
        return self._departments.get(code or "")

    def office(self, department: str, region: str) -> Office | None:
        return self._offices.get(office_code(department, region))

    def has_office_within(self, department: str, area: str) -> bool:
        """Whether a department has an open office in this area or a part of it. A township counts as its county."""
        return (department, significant(area)) in self._office_areas

    @property
    def has_lines(self) -> bool:
        return any(hall.get("lines") for hall in self.open_halls)

    def can_book(self, item: str, department: str, region: str) -> bool:
        """Whether to offer booking for an item. `cases` decides where and when."""
        return any(
            line["bookable"] and serves(line, item, department)
            for hall in self.open_halls
            for line in hall.get("lines", ())
            if (not region or is_within(region, hall["region"]))
            and not are_different_townships(RegionCode(region).township, RegionCode(hall["region"]).township)
            and department in (hall.get("departments") or [department])
        )

    def hall(self, code: str | None) -> Hall | None:
        return self._halls.get(code or "")

    def region_name(self, code: str | None) -> Text | None:
        if found := self.region(code):
            return found["name"]
        return self.unlisted_cities.get(code) if code and code.endswith("00") else None

    @cached_property
    def unlisted_cities(self) -> dict[str, Text]:
        """The cities in which the regions lie, if the directory has only their districts."""
        names = national_regions.name_unlisted_cities(self._regions)
        return {code: {"zh-Hans": name} for code, name in names.items()}

    def department_name(self, code: str | None) -> Text | None:
        """Until a city has saved its directory, this lacks the departments that only staff or old cases use. Common
        ones then have their usual name."""
        if found := self.department(code):
            return found["name"]
        from chassis.domain import department_codes  # slow to load, and seldom needed

        return department_codes.name_of(code) if code else None

    def hall_name(self, code: str | None) -> Text | None:
        return found["name"] if (found := self.hall(code)) else None


_current = CurrentCity(UNKNOWN)
_requests = itertools.count(1)
_last_answered = 0


def current() -> CurrentCity:
    return _current


def use(city: City) -> None:
    """Make `city` the current one."""
    global _current
    _current = CurrentCity(city)
    shared_option_lists.use(city.get("lists", {}))
    shared_option_lists.use_regions(city["directory"]["regions"])


async def refresh(rpc: Calls) -> None:
    """Ask `cases` for the city now, so that the page after a save shows it. If that fails, the last city stays."""
    # without a tag, because a replica that still has the same city would not look for a newer one
    await _fetch(rpc, None)


async def load(rpc: Calls) -> None:
    """Ask for the city when the process starts. Pages that need no `cases` work without it, so the wait is limited."""
    try:
        async with asyncio.timeout(START_SECONDS):
            await _fetch(rpc, None)
    except TimeoutError:
        log.debug("`cases` has not responded yet, so the process starts without the directory")


async def follow(rpc: Calls) -> None:
    """Poll `cases` until this task is cancelled."""
    last: Exception | None = None
    while True:
        error = await _fetch(rpc, _current.city["tag"] or None)
        if error is not None and last is None:
            # only once: `cases` is down, and the next attempts say the same
            log.info("the directory cannot be refreshed (%s), so the last one stays in use", type(error).__name__)
        last = error
        is_waiting = isinstance(error, ServiceUnavailable) and not _current.is_known
        await asyncio.sleep(RETRY_SECONDS if is_waiting else scaled(POLL_SECONDS))


async def _fetch(rpc: Calls, known_tag: str | None) -> Exception | None:
    # imported here, because commands read the city without RPC, and would wait for the client
    from gateway.rpc.methods import cases

    global _last_answered
    request = next(_requests)
    try:
        city = await rpc.call(cases.get_city, known_tag)
        # the response to a poll may arrive after that to a later refresh
        if city is not None and request > _last_answered:
            use(city)
        _last_answered = max(_last_answered, request)
    except Exception as error:  # no error may end the polling, or fail a save that has succeeded
        return error
    return None
