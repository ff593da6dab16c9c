"""What a workbook asks for, compared with the directory. The sandbox returns it as JSON."""

from __future__ import annotations

from typing import Final, NotRequired, TypedDict

from chassis.domain.responses.staff_import import StaffRow
from chassis.formats.spreadsheets.review import Review
from onehall.contracts.city import Directory, empty_directory

_MAX_QUOTED: Final = 80


class Message(TypedDict):
    """An error or a notice. `rule` names its text, and `values` fill it in. `cell` is a cell, a row or a column."""

    sheet: str
    cell: str
    rule: str
    values: dict[str, str]


class Difference(TypedDict):
    """An entry or a person that is `added`, `changed` or `disabled`, with the old and the new value of each field."""

    kind: str
    change: str
    name: str
    fields: list[tuple[str, str, str]]


class Origin(TypedDict):
    """The row from which an entry or a person comes. `columns` names the column of a field, if it has another key."""

    sheet: str
    row: int
    columns: NotRequired[dict[str, str]]


class Plan(TypedDict):
    """`put` has the entries that differ, and `origins` their rows by `kind/code`. The `row` of one of the `staff` is
    its index in `staff_origins`, because there may be several sheets. `columns` has each sheet's letters by key.

    `names` has the name of each `kind/code` after the import. Staff may stay at those in `unavailable`, which are
    closed or not in the directory, but nobody may move there.
    """

    put: Directory
    origins: dict[str, Origin]
    staff: list[StaffRow]
    staff_origins: list[Origin]
    columns: dict[str, dict[str, str]]
    names: dict[str, str]
    unavailable: list[str]
    differences: list[Difference]
    errors: list[Message]
    notices: list[Message]
    reviews: list[Review]


def empty_plan() -> Plan:
    return Plan(
        put=empty_directory(),
        origins={},
        staff=[],
        staff_origins=[],
        columns={},
        names={},
        unavailable=[],
        differences=[],
        errors=[],
        notices=[],
        reviews=[],
    )


def is_undecided(plan: Plan) -> bool:
    return any(error["rule"] == "undecided" for error in plan["errors"])


def message(rule: str, sheet: str = "", cell: str = "", **values: object) -> Message:
    return Message(sheet=sheet, cell=cell, rule=rule, values={name: _short(str(each)) for name, each in values.items()})


def cell_of(plan: Plan, origin: Origin, key: str) -> str:
    """Return the name of a cell, such as `C4`. If the sheet has no such column, it is the cell with the row's name."""
    letters = plan["columns"][origin["sheet"]]
    return f"{letters.get(origin.get('columns', {}).get(key, key), letters['name'])}{origin['row']}"


def _short(text: str) -> str:
    return text if len(text) <= _MAX_QUOTED else f"{text[:_MAX_QUOTED]}…"
