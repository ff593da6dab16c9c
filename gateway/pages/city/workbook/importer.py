"""Reviews a workbook without changing anything, and saves what was reviewed."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Final, Protocol

from chassis.domain.responses.staff_import import StaffDifference, StaffImportResult, StaffRow
from chassis.formats.spreadsheets.review import Choices
from gateway.pages.city.workbook import sandbox_tasks
from gateway.pages.city.workbook.import_plan import Message, Plan, cell_of, is_undecided, message
from onehall.contracts.city import (
    ChangeResult,
    CitySource,
    Directory,
    DirectoryChange,
    EntryError,
    InUse,
    empty_directory,
)
from onehall.contracts.errors import ServiceUnavailable

DIRECTORY_RULE: Final = "directory:"
"""The beginning of a rule of `cases`, which has its own messages."""
_RETRIES: Final = 3
_KINDS: Final = {"department": "departments", "hall": "halls"}


class Platform(Protocol):
    """The services: a page reaches them by RPC, and the command line through their databases."""

    async def get_city_source(self) -> CitySource: ...

    async def get_in_use(self) -> InUse: ...

    async def change_directory(
        self, change: DirectoryChange, revision: int, in_use: InUse, dry_run: bool
    ) -> ChangeResult: ...

    async def import_staff(self, rows: list[StaffRow], dry_run: bool, disable_missing: bool) -> StaffImportResult: ...


@dataclass(frozen=True)
class Review:
    """A plan with the errors and notices of the services, and what it does to the staff."""

    plan: Plan
    revision: int
    in_use: InUse
    disables_missing: bool
    staff: list[StaffDifference]
    preview: ChangeResult | None = None
    directory: Directory = field(default_factory=empty_directory)
    choices: Choices | None = None

    @property
    def has_changes(self) -> bool:
        return bool(self.plan["differences"] or self.staff)

    @property
    def digest(self) -> str:
        """Another review of the same workbook has the same digest only if it shows the same differences."""
        return hashlib.sha256(json.dumps([self.plan["differences"], self.staff], sort_keys=True).encode()).hexdigest()


class Refused(Exception):
    """A service has refused to save what it had accepted in the review, because somebody has changed something."""


async def review(
    content: bytes,
    platform: Platform,
    choices: Choices | None = None,
    *,
    disable_missing: bool = False,
    skips_marked: bool = False,
) -> Review:
    """`choices` are those of the page. The command has None."""
    source, in_use = await platform.get_city_source(), await platform.get_in_use()
    plan = await sandbox_tasks.plan_of(content, source, in_use, choices, skips_marked=skips_marked)
    if disable_missing and not is_undecided(plan):
        plan["errors"] += _list_hidden_staff(plan)
    checked = await platform.import_staff(plan["staff"], True, disable_missing) if plan["staff"] else None
    if checked and checked["post_changes"] and source["source"] == "database":
        in_use = {**in_use, "post_changes": checked["post_changes"]}
    result = None
    if plan["differences"] or "post_changes" in in_use:
        result = await platform.change_directory({"put": plan["put"]}, source["revision"], in_use, True)
        _add_errors(plan, (_directory_error(plan, each) for each in result["errors"]))
    staff: list[StaffDifference] = []
    if checked:
        staff = checked["differences"]
        _add_errors(plan, _staff_errors(plan, checked))
        plan["notices"] += [_about_staff(plan, each) for each in checked["notes"]]
        if checked["missing"] and not disable_missing:
            plan["notices"].append(message("missing-staff", count=checked["missing"]))
    elif disable_missing and not plan["errors"]:
        plan["errors"].append(message("nobody-listed"))
    return Review(plan, source["revision"], in_use, disable_missing, staff, result, source["directory"], choices)


async def save(reviewed: Review, platform: Platform) -> None:
    """Save the directory, and then the staff, whose departments and halls it has.

    Raise `Refused` or `TextChanged`. After these, and after an interruption, another review shows what is left.
    """
    plan = reviewed.plan
    if plan["errors"]:
        raise Refused
    if plan["differences"]:
        result = await platform.change_directory({"put": plan["put"]}, reviewed.revision, reviewed.in_use, False)
        if result["errors"]:
            raise Refused
    remaining = len(reviewed.staff)
    while remaining:
        saved = await _save_next_staff(reviewed, platform)
        if saved["errors"] or saved["remaining"] >= remaining:
            raise Refused
        remaining = saved["remaining"]


async def _save_next_staff(reviewed: Review, platform: Platform) -> StaffImportResult:
    """On a busy machine a call may time out and still save its batch. A retry is safe: it waits for that call's lock,
    and saves only what still differs."""
    for _ in range(_RETRIES):
        with suppress(ServiceUnavailable):
            return await platform.import_staff(reviewed.plan["staff"], False, reviewed.disables_missing)
    return await platform.import_staff(reviewed.plan["staff"], False, reviewed.disables_missing)


def _list_hidden_staff(plan: Plan) -> Iterator[Message]:
    """Somebody whom a filter hides is not missing."""
    for sheet in plan["reviews"]:
        is_staff = any(column["key"] == "roles" for column in sheet["columns"])
        if is_staff and any(group["reason"] == "hidden" for group in sheet["left_out"]):
            yield message("hidden-staff", sheet["sheet"])


def _add_errors(plan: Plan, errors: Iterator[Message]) -> None:
    """A cell that could not be read has its error already, and the service would only miss its value."""
    refused = {(each["sheet"], each["cell"]) for each in plan["errors"]}
    plan["errors"] += [each for each in errors if not each["cell"] or (each["sheet"], each["cell"]) not in refused]


def _directory_error(plan: Plan, error: EntryError) -> Message:
    origin, values = plan["origins"].get(f"{error['kind']}/{error['code']}"), dict(error["values"])
    if origin is None:
        return message(
            DIRECTORY_RULE + error["rule"] if error["rule"] != "too-many" else f"too-many-{error['kind']}", **values
        )
    if other := plan["origins"].get(f"{error['kind']}/{values.get('other')}"):
        values["other"] = cell_of(plan, other, error["field"])
    elif "other" in values:
        values["other"] = plan["names"].get(f"{error['kind']}/{values['other']}", values["other"])
    return message(DIRECTORY_RULE + error["rule"], origin["sheet"], cell_of(plan, origin, error["field"]), **values)


def _staff_errors(plan: Plan, checked: StaffImportResult) -> Iterator[Message]:
    yield from (_about_staff(plan, each) for each in checked["errors"])
    unavailable = set(plan["unavailable"])
    for difference in checked["differences"] if unavailable else ():
        index = difference["row"]
        for key, kind in _KINDS.items() if index is not None else ():
            is_new = difference["change"] == "added" or key in difference["fields"]
            if is_new and f"{kind}/{plan['staff'][index or 0].get(key)}" in unavailable:
                yield _about_staff(plan, {"row": index, "field": key, "rule": "unavailable"})


def _about_staff(plan: Plan, found: Any) -> Message:
    """Return an error or a note of `identity` with the cell that it is about."""
    origin, values = plan["staff_origins"][found["row"]], dict(found.get("values", {}))
    if "row" in values:
        other = plan["staff_origins"][int(values.pop("row"))]
        sheet = "" if other["sheet"] == origin["sheet"] else f"{other['sheet']}!"
        values["other"] = sheet + cell_of(plan, other, found["field"])
    rule = f"{found['rule']}-{found['field']}" if found["rule"] in ("format", "required") else found["rule"]
    return message(f"staff-{rule}".replace("_", "-"), origin["sheet"], cell_of(plan, origin, found["field"]), **values)
