"""Parses the filters of a list. Every value is validated, and none becomes part of an SQL text."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from contracts import typed
from contracts.actors import CHANNELS
from contracts.errors import Fault, InvalidInput
from services.cases.reports.findings.domain import MOST_OF_KEY, Key, read_key
from services.cases.validation import FIRST_YEAR, LAST_YEAR, fault, require_text
from services.cases.workflow.states import OPEN, STATUSES

FILED, LIMIT, TURN = "filed", "limit", "turn"
SORTS: Final = (FILED, LIMIT)
"""The orders that everybody can ask for. Only worklists have the order `TURN` (`lists.turns`)."""
STATES: Final = (*STATUSES, "approved", "refused", "open", "ended")
DUE: Final = ("none", "stopped", "running", "due_soon", "overdue", "escalated")
ASSIGNED: Final = ("me", "nobody", "colleague")
OPEN_STATES: Final = (*OPEN, "open")

_MOST_ASKED: Final = 100
_MOST_VALUES: Final = 20
"""The largest number of values for one filter."""
_MOST_OF_CODE: Final = 64


@dataclass(frozen=True, slots=True)
class Wanted:
    """The filters of a list. `None` and `()` match everything; a case must match one of several values.

    `since` and `until` are dates of filing, both included. `status` is a status, a decision, `open` or `ended`.
    `region` includes all places in it. `handler` is the department that handles the case now, and `assigned` says who
    works on it. `sort` is `filed` (the newest first) or `limit` (open cases, the most urgent first).
    """

    q: str | None = None
    status: tuple[str, ...] = ()
    item: tuple[str, ...] = ()
    department: tuple[str, ...] = ()
    region: str | None = None
    channel: str | None = None
    handler: str | None = None
    assigned: str | None = None
    due: str | None = None
    since: date | None = None
    until: date | None = None
    sort: str = FILED
    written: str | None = None
    """The whole search text; `q` may have only the case number from it. Another system's number can contain what looks
    like one of ours: `GA-20261224-0001234567`."""
    reference: str | None = None
    """The number that a department's system or a partner has for the case."""
    found: Key | None = None
    """Only the cases of this finding (`services.cases.reports.findings`). Only those who see a department's cases use
    it."""
    stage: int | None = None
    """Only cases whose clock runs, and whose deadline has reached this stage (`work.clock`). Only worklists use this
    filter."""
    assignee: str | None = None
    """The account of the officer who has the case. Only worklists use this filter."""
    is_held: bool = False
    """Only cases whose applicant a request has not reached (`work.reach`). Only worklists use this filter."""
    today: date | None = None
    """The day for which a worklist is made. Other lists have none."""


def read(asked: object) -> Wanted:
    """Read filters by their names in the API's query (`from`, not `since`). Raise `InvalidInput` with every error."""
    if asked is None:
        return Wanted()
    if not isinstance(asked, Mapping):
        raise InvalidInput([fault("/filter", "type", "object")])
    faults: list[Fault] = [fault(f"/{name}", "additionalProperties", False) for name in asked if name not in _READERS]
    values: dict[str, Any] = {}
    for name, reader in _READERS.items():
        try:
            values["since" if name == "from" else name] = reader(asked.get(name), f"/{name}")
        except InvalidInput as error:
            faults += error.faults
    if not faults:
        faults = list(_contradictions(values))
    if faults:
        raise InvalidInput(faults[:20])
    values["sort"] = values["sort"] or FILED
    values["written"] = str(asked["q"])[:_MOST_ASKED] if values["q"] else None
    return Wanted(**values)


def _contradictions(values: Mapping[str, Any]) -> list[Fault]:
    if values["since"] and values["until"] and values["since"] > values["until"]:
        return [fault("/until", "minimum", values["since"].isoformat())]
    if values["sort"] == LIMIT and not set(OPEN_STATES).issuperset(values["status"]):
        # cases that have ended have no deadline to sort by
        return [fault("/sort", "openOnly", True)]
    return []


def _text(most: int) -> Callable[[object, str], str | None]:
    return lambda value, pointer: require_text(value, pointer, most)


def _search(value: object, pointer: str) -> str | None:
    """Return the search words. If they contain a case number, return only the number."""
    number = typed.case_number(value, pointer) if isinstance(value, str) else value
    return require_text(number, pointer, _MOST_ASKED)


def _finding(value: object, pointer: str) -> Key | None:
    said = require_text(value, pointer, MOST_OF_KEY)
    key = read_key(said) if said else None
    if said and key is None:
        raise InvalidInput([fault(pointer, "format", "found")])
    return key


def _one_of(choices: tuple[str, ...]) -> Callable[[object, str], str | None]:
    def choice(value: object, pointer: str) -> str | None:
        if value in (None, ""):
            return None
        if value not in choices:
            raise InvalidInput([fault(pointer, "enum", list(choices))])
        return str(value)

    return choice


def _any_of(reader: Callable[[object, str], str | None]) -> Callable[[object, str], tuple[str, ...]]:
    def choices(value: object, pointer: str) -> tuple[str, ...]:
        given = value if isinstance(value, list | tuple) else (value,)
        if len(given) > _MOST_VALUES:
            raise InvalidInput([fault(pointer, "maxItems", _MOST_VALUES)])
        return tuple(filter(None, (reader(each, pointer) for each in given)))

    return choices


def _day(value: object, pointer: str) -> date | None:
    if value in (None, ""):
        return None
    said = typed.day(str(value))
    if said is None:
        raise InvalidInput([fault(pointer, "format", "date")])
    day = date.fromisoformat(said)
    if not FIRST_YEAR <= day.year <= LAST_YEAR:
        raise InvalidInput([fault(pointer, "format", "date")])
    return day


_READERS: Final[Mapping[str, Callable[[object, str], Any]]] = {
    "q": _search,
    "status": _any_of(_one_of(STATES)),
    "item": _any_of(_text(_MOST_OF_CODE)),
    "department": _any_of(_text(_MOST_OF_CODE)),
    "region": _text(_MOST_OF_CODE),
    "channel": _one_of(CHANNELS),
    "handler": _text(_MOST_OF_CODE),
    "assigned": _one_of(ASSIGNED),
    "due": _one_of(DUE),
    "from": _day,
    "until": _day,
    "sort": _one_of(SORTS),
    "reference": _text(_MOST_ASKED),
    "found": _finding,
}
