"""Enters a clerk's closure in the directory, where an operator would, so that everything that shows hours shows it."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace
from datetime import date, timedelta

from chassis.db import change_log
from chassis.db.database import Session
from chassis.domain import opening_hours
from onehall.contracts.city import Hall, Line, OpeningHours
from onehall.contracts.errors import ActionNotAllowed
from services.cases.catalogue import store as catalogue_store
from services.cases.city import store


def set_closed(session: Session, code: str, day: date, today: date, author: str, *, is_closed: bool) -> None:
    catalogue_store.lock(session)
    version = store.load_newest(session)
    directory = deepcopy(version.directory)
    for hall in directory["halls"] if directory else ():
        if hall["code"] == code:
            for opening in _list_openings(hall, day):
                _edit(opening, day, today, is_closed=is_closed)
    if directory != version.directory:
        store.add(session, replace(version, revision=version.revision + 1, directory=directory), author)
        catalogue_store.increment_revision(session)
        change_log.record(session, "hall", code, f"{'closed' if is_closed else 'reopened'} on {day}", author)


def _list_openings(hall: Hall, day: date) -> list[OpeningHours]:
    """Return the hours that hold the closure: the hall's, unless it has none or each line is closed by itself."""
    lines = hall.get("lines", [])
    owners: list[Hall | Line] = [hall]
    if "opening" not in hall or all("opening" in line and _is_closed(line["opening"], day) for line in lines):
        owners += lines
    return [owner["opening"] for owner in owners if "opening" in owner]


def _is_closed(opening: OpeningHours, day: date) -> bool:
    return any(first <= day.isoformat() <= last for first, last in opening.get("closed", ()))


def _edit(opening: OpeningHours, day: date, today: date, *, is_closed: bool) -> None:
    if _is_closed(opening, day) == is_closed:
        return
    ranges = []
    for first, last in opening.pop("closed", []):
        ranges.append([first, min(last, (day - timedelta(days=1)).isoformat())])
        ranges.append([max(first, (day + timedelta(days=1)).isoformat()), last])
    if is_closed:
        ranges.append([day.isoformat(), day.isoformat()])
    # past closures would use up the limit of ranges
    if coming := sorted([first, last] for first, last in ranges if max(first, today.isoformat()) <= last):
        opening["closed"] = coming
    if not opening_hours.is_valid(opening):
        raise ActionNotAllowed("close_hall_day", "too-many")
