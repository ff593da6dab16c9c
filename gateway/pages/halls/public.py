"""`/halls`: the list of the open halls, and the page of each hall."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any, Final

from starlette.responses import Response

from chassis.domain.opening_hours import format_clauses
from chassis.domain.places import Places
from chassis.domain.responses.hall_board import HallWaits
from chassis.domain.working_days import day_of
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.halls.hours_text import days_text, status_text
from gateway.rpc.methods import cases
from gateway.usecases.halls import calendars_of, departments_at, find_hall, map_url_of, sits_at
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import SearchText, matches
from onehall.contracts.city import Hall, empty_directory
from onehall.contracts.errors import ServiceUnavailable

router = Router(prefix="/halls")

DAYS_SHOWN: Final = 21
SHORT_LIST: Final = 8
"""A list with more halls than this can be searched, and begins with links to its districts."""


@router.get("")
async def list_halls(page: ThisPage, q: SearchText = "", item: SearchText = "") -> Response:
    """List all open halls, or those in which the department of an `item` sits, if there are any."""
    department = (await page.items.get(item))["department"] if item else ""
    known = city.current()
    of_department = [hall for hall in known.open_halls if sits_at(hall, department)]
    halls = [hall for hall in of_department or known.open_halls if matches(q, *_texts_of(hall))]
    calendars = await calendars_of(page.rpc, halls)
    districts: dict[str, list[Any]] = {each["code"]: [] for each in known.directory["regions"]}
    for hall in halls:
        status = status_text(calendars.status_of(hall), calendars.now, page.translate)
        districts.setdefault(hall["region"], []).append((hall, status, _usual_hours(hall, page, day_of(calendars.now))))
    return page.render(
        "halls/list.html",
        districts={region: rows for region, rows in districts.items() if rows},
        q=q,
        item=item,
        department=department if of_department else "",
        is_long=len(halls) > SHORT_LIST,
    )


def _usual_hours(hall: Hall, page: Page, today: date) -> list[str]:
    return format_clauses(hall["opening"], page.translate.language, closed_from=today) if "opening" in hall else []


def _texts_of(hall: Hall) -> list[str]:
    texts = (hall["name"], hall.get("address"), city.current().region_name(hall["region"]))
    return [each for text in texts if text for each in text.values()]


@router.get("/{hall}")
async def show_hall(page: ThisPage, hall: str) -> Response:
    found, translate = find_hall(hall), page.translate
    if found.get("closed"):
        return page.render("halls/closed.html", hall=found)
    waits = await _waits(page, hall) if found.get("lines") else None
    if waits and "opening" in found:
        # a day that a clerk has closed may be missing from the directory
        closed = list(found["opening"].get("closed", []))
        closed += [[day, day] for day in waits["closed_days"] if not any(start <= day <= end for start, end in closed)]
        found = found.copy()
        found["opening"] = {"periods": found["opening"]["periods"], "closed": sorted(closed)}
    calendars = await calendars_of(page.rpc, [found])
    calendar, today = calendars.of(found), day_of(calendars.now)
    last = today + timedelta(days=DAYS_SHOWN - 1)
    return page.render(
        "halls/hall.html",
        hall=found,
        now=status_text(calendars.status_of(found), calendars.now, translate),
        days=days_text(found["opening"], calendar, today, DAYS_SHOWN, translate) if calendar else [],
        unknown_year=calendar and next((day.year for day in (today, last) if not calendar.knows(day.year)), None),
        usual=_usual_hours(found, page, today),
        waits=waits,
        closed_days=_closed_days(found, page, today),
        map_url=map_url_of(found),
        departments=[
            (each, city.current().office(each["code"], found["region"][:6])) for each in departments_at(found)
        ],
    )


def _closed_days(hall: Hall, page: Page, today: date) -> list[str]:
    """A hall without hours of its own is closed on the days on which all its lines are."""
    if "opening" in hall:
        return []
    indexed = Places.of({**empty_directory(), "halls": [hall]}).halls[hall["code"]]
    days = (today + timedelta(days=ahead) for ahead in range(DAYS_SHOWN))
    return [page.translate.short_day(day) for day in days if indexed.is_closed_on(day)]


async def _waits(page: Page, hall: str) -> HallWaits | None:
    cache = page.state.hall_waits
    try:
        return await cache.get(hall, lambda: page.rpc.call(cases.get_hall_waits, hall))
    except ServiceUnavailable:
        # the address and the hours are still of use
        return None
