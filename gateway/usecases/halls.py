"""What the pages and the API say about a hall: whether it is open, who sits there, and where it is on a map."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final
from urllib.parse import urlencode

from chassis.domain.calendar_days import ListedCalendar
from chassis.domain.opening_hours import Status, status_at
from chassis.util import clock
from gateway import city
from gateway.rpc.calls import Calls
from gateway.rpc.methods import cases
from onehall.contracts.city import Department, Hall
from onehall.contracts.errors import NotFound, ServiceUnavailable

MAP_SEARCH: Final = "https://uri.amap.com/search"
"""Amap's link for a search. It needs no key, and opens the app on a phone that has it."""


class HallCalendars:
    """The calendars of some halls. They differ only between the mainland, Hong Kong, Macao and Taiwan, so they are
    asked for by province."""

    def __init__(self, by_province: dict[str, ListedCalendar]) -> None:
        self._by_province = by_province
        self.now = clock.now()

    def of(self, hall: Hall) -> ListedCalendar | None:
        """Return the hall's calendar, or None if nobody can say when it is open."""
        return self._by_province.get(hall["region"][:2]) if "opening" in hall and not hall.get("closed") else None

    def status_of(self, hall: Hall) -> Status | None:
        calendar = self.of(hall)
        return status_at(hall["opening"], calendar, self.now) if calendar else None


async def calendars_of(rpc: Calls, halls: Iterable[Hall]) -> HallCalendars:
    """Ask for the calendars with one call. Without `cases`, people still get addresses and the usual hours."""
    provinces = sorted({hall["region"][:2] for hall in halls if "opening" in hall})
    try:
        days = await rpc.call(cases.get_calendars, provinces) if provinces else {}
    except ServiceUnavailable:
        days = {}
    return HallCalendars({province: ListedCalendar(each) for province, each in days.items()})


def find_hall(code: str) -> Hall:
    hall = city.current().hall(code)
    if hall is None:
        raise NotFound("hall", code) if city.current().is_known else ServiceUnavailable("cases")
    return hall


def sits_at(hall: Hall, department: str) -> bool:
    if hall.get("departments"):
        return department in hall["departments"]
    return city.current().has_office_within(department, hall["region"])


def departments_at(hall: Hall) -> list[Department]:
    return [each for each in city.current().open_departments if sits_at(hall, each["code"])]


def map_url_of(hall: Hall) -> str | None:
    if hall.get("map_url") or not hall.get("address"):
        return hall.get("map_url")
    address = hall["address"]["zh-Hans"]
    region = (city.current().region_name(hall["region"]) or {}).get("zh-Hans", "")
    # every town has a 人民路1号
    keyword = address if region[-3:] in address else region + address
    # `callnative` opens the map's app on a phone that has it
    return f"{MAP_SEARCH}?{urlencode({'callnative': 1, 'keyword': keyword})}"
