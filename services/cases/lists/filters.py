"""Parses the filters of a list. Every value is validated, and none becomes part of an SQL text."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.actors import CHANNELS
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.reports.findings.domain import MAX_KEY_LENGTH, Key, read_key
from services.cases.rules.validation import FIRST_YEAR, LAST_YEAR, field_error, require_text
from services.cases.rules.workflow.states import OPEN, STATUSES

FILED, LIMIT, TURN = "filed", "limit", "turn"
SORTS: Final = (FILED, LIMIT)
"""The orders that everybody can ask for. Only worklists have the order `TURN` (`worklist_order`)."""
STATES: Final = (*STATUSES, "approved", "refused", "open", "ended", "automatic")
DUE: Final = ("none", "stopped", "running", "due_soon", "overdue", "escalated")
ASSIGNED: Final = ("me", "nobody", "colleague")
OPEN_STATES: Final = (*OPEN, "open")

_MAX_QUERY_LENGTH: Final = 100
_MAX_VALUES: Final = 20
"""The largest number of values for one filter."""
_MAX_CODE_LENGTH: Final = 64


@dataclass(frozen=True, slots=True)
class Filters:
    """The filters of a list. `None` and `()` match everything; a case must match one of several values.

    `since` and `until` are dates of filing, both included. `status` is a status, a decision, `open`, `ended` or
    `automatic`.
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
    """Only cases whose clock runs, and whose deadline has reached this stage (`workflow.deadlines`). Only worklists use
    this filter."""
    with_delegated: bool = False
    """With `handler`: also its own cases that another department handles now. Only worklists use this."""
    assignee: str | None = None
    """The account of the officer who has the case. Only worklists use this filter."""
    needs_call: bool = False
    """Only cases whose applicant staff have to phone, also after the decision has ended them. Only worklists use this
    filter."""
    today: date | None = None
    """The day for which a worklist is made. Other lists have none."""


def read(params: object) -> Filters:
    """Read filters by their names in the API's query (`from`, not `since`). Raise `InvalidInput` with every error."""
    if params is None:
        return Filters()
    if not isinstance(params, Mapping):
        raise InvalidInput([field_error("/filter", "type", "object")])
    errors: list[Fault] = [
        field_error(f"/{name}", "additionalProperties", False) for name in params if name not in _READERS
    ]
    values: dict[str, Any] = {}
    for name, reader in _READERS.items():
        try:
            values["since" if name == "from" else name] = reader(params.get(name), f"/{name}")
        except InvalidInput as error:
            errors += error.faults
    if not errors:
        errors = list(_contradictions(values))
    if errors:
        raise InvalidInput(errors[:20])
    values["sort"] = values["sort"] or FILED
    values["written"] = str(params["q"])[:_MAX_QUERY_LENGTH] if values["q"] else None
    return Filters(**values)


def _contradictions(values: Mapping[str, Any]) -> list[Fault]:
    if values["since"] and values["until"] and values["since"] > values["until"]:
        return [field_error("/until", "minimum", values["since"].isoformat())]
    if values["sort"] == LIMIT and not set(OPEN_STATES).issuperset(values["status"]):
        # cases that have ended have no deadline to sort by
        return [field_error("/sort", "openOnly", True)]
    return []


def _text(max_length: int) -> Callable[[object, str], str | None]:
    return lambda value, pointer: require_text(value, pointer, max_length)


def _search(value: object, pointer: str) -> str | None:
    """Return the search words. If they contain a case number, return only the number."""
    number = typed.case_number(value, pointer) if isinstance(value, str) else value
    return require_text(number, pointer, _MAX_QUERY_LENGTH)


def _finding(value: object, pointer: str) -> Key | None:
    text = require_text(value, pointer, MAX_KEY_LENGTH)
    key = read_key(text) if text else None
    if text and key is None:
        raise InvalidInput([field_error(pointer, "format", "found")])
    return key


def _one_of(choices: tuple[str, ...]) -> Callable[[object, str], str | None]:
    def choice(value: object, pointer: str) -> str | None:
        if value in (None, ""):
            return None
        if value not in choices:
            raise InvalidInput([field_error(pointer, "enum", list(choices))])
        return str(value)

    return choice


def _any_of(reader: Callable[[object, str], str | None]) -> Callable[[object, str], tuple[str, ...]]:
    def choices(value: object, pointer: str) -> tuple[str, ...]:
        given = value if isinstance(value, list | tuple) else (value,)
        if len(given) > _MAX_VALUES:
            raise InvalidInput([field_error(pointer, "maxItems", _MAX_VALUES)])
        return tuple(filter(None, (reader(each, pointer) for each in given)))

    return choices


def parse_day(value: object, pointer: str) -> date | None:
    if value in (None, ""):
        return None
    text = typed.day(str(value))
    if text is None:
        raise InvalidInput([field_error(pointer, "format", "date")])
    day = date.fromisoformat(text)
    if not FIRST_YEAR <= day.year <= LAST_YEAR:
        raise InvalidInput([field_error(pointer, "format", "date")])
    return day


_READERS: Final[Mapping[str, Callable[[object, str], Any]]] = {
    "q": _search,
    "status": _any_of(_one_of(STATES)),
    "item": _any_of(_text(_MAX_CODE_LENGTH)),
    "department": _any_of(_text(_MAX_CODE_LENGTH)),
    "region": _text(_MAX_CODE_LENGTH),
    "channel": _one_of(CHANNELS),
    "handler": _text(_MAX_CODE_LENGTH),
    "assigned": _one_of(ASSIGNED),
    "due": _one_of(DUE),
    "from": parse_day,
    "until": parse_day,
    "sort": _one_of(SORTS),
    "reference": _text(_MAX_QUERY_LENGTH),
    "found": _finding,
}
