"""Puts the review of a workbook into the operator's language, for the page and for the command line."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain import directory_errors, issuer_names
from chassis.domain.responses.staff_import import MAX_ROWS, StaffDifference
from gateway.i18n import Catalogue
from gateway.pages.city.workbook import layout
from gateway.pages.city.workbook.import_plan import Difference, Message, Plan
from gateway.pages.city.workbook.importer import DIRECTORY_RULE, Review
from gateway.web.impact_report import describe_impact
from onehall.contracts.city import Directory

MAX_LISTED: Final = 100
"""How many entries or people of one kind of change are listed. All who would be disabled are."""
LIMITS: Final = {
    "regions": f"{layout.MAX_REGIONS:,}",
    "offices": f"{layout.MAX_OFFICES:,}",
    "halls": f"{layout.MAX_HALLS:,}",
    "staff": f"{MAX_ROWS:,}",
    "megabytes": str(layout.MAX_BYTES // 2**20),
}
_KINDS: Final = ("regions", "departments", "offices", "halls", "staff")
_CHANGES: Final = ("disabled", "changed", "added")
_CELL: Final = re.compile("([A-Z]*)([0-9]*)")
_STAFF_FIELDS: Final = ("username", "roles", "department", "hall", "region")


@dataclass(frozen=True, slots=True)
class Finding:
    """A message with all the cells of a sheet for which it holds."""

    where: str
    text: str


@dataclass(frozen=True, slots=True)
class Group:
    """The differences of one kind. Each listed one is a name, and the label, old and new value of its fields."""

    title: str
    change: str
    listed: list[tuple[str, list[tuple[str, str, str]]]]
    unlisted: int


@dataclass(frozen=True, slots=True)
class Report:
    """`invitations` has a sentence for each way in which people are invited."""

    errors: list[Finding]
    notices: list[Finding]
    groups: list[Group]
    invitations: list[str]


def report_of(review: Review, translate: Catalogue, most: int | None = MAX_LISTED) -> Report:
    plan, groups = review.plan, []
    for kind in _KINDS:
        for change in _CHANGES:
            of_kind: list[Any] = review.staff if kind == "staff" else plan["differences"]
            found = [each for each in of_kind if (each.get("kind", "staff"), each["change"]) == (kind, change)]
            shown = found if change == "disabled" else found[:most]
            listed = [
                _listed(_of_person(each, plan, translate) if kind == "staff" else each, translate) for each in shown
            ]
            if found:
                title = translate(
                    f"workbook.change-{change}", kind=translate(f"workbook.kind-{kind}"), count=f"{len(found):,}"
                )
                groups.append(Group(title, change, listed, len(found) - len(listed)))
    ways = Counter(each["invitation"] for each in review.staff if each["invitation"])
    invitations = [translate(f"workbook.invited-{way}", count=f"{count:,}") for way, count in ways.items()]
    errors, notices = _findings(plan, plan["errors"], translate), _findings(plan, plan["notices"], translate)
    if review.preview:
        impact = describe_impact(review.preview, translate, review.directory, plan["put"])
        notices = [*(Finding(name, text) for name, text in impact), *notices]
    issuers = _derive_issuers(review.directory, plan["put"]) - _derive_issuers(review.directory)
    if issuers and not errors:
        text = translate("workbook.issuers-derived", names="、".join(sorted(issuers)))
        notices.append(Finding(translate("workbook.issuers"), text))
    return Report(errors, notices, groups, invitations)


def _derive_issuers(*directories: Directory) -> set[str]:
    """Return the names that are made up for open offices without a full name. The entries of a later directory win."""
    regions = {entry["code"]: entry["name"] for directory in directories for entry in directory["regions"]}
    departments = {entry["code"]: entry["name"] for directory in directories for entry in directory["departments"]}
    offices = {entry["code"]: entry for directory in directories for entry in directory["offices"]}
    names = set()
    for office in offices.values():
        department = departments.get(office["department"])
        region = regions.get(office["region"])
        if department and region and not office.get("name") and not office.get("closed"):
            derived = issuer_names.with_region(department, region)
            if derived != department:
                names.add(derived["zh-Hans"])
    return names


def _listed(difference: Difference, translate: Catalogue) -> tuple[str, list[tuple[str, str, str]]]:
    empty = translate("workbook.empty") if difference["change"] == "changed" else ""
    fields = [
        (translate(f"workbook.field-{key}"), old or empty, new or empty) for key, old, new in difference["fields"]
    ]
    return difference["name"], fields


def _of_person(difference: StaffDifference, plan: Plan, translate: Catalogue) -> Difference:
    before: Any = difference.get("before", {})
    row: Any = before if difference["row"] is None else plan["staff"][difference["row"]]

    def shown(key: str, value: Any) -> str:
        if key == "roles":
            roles = value.split(",") if isinstance(value, str) else value
            return (", " if translate.language == "en" else "、").join(translate.word("actor", each) for each in roles)
        return str(plan["names"].get(f"{key}s/{value}", value))

    if difference["change"] == "changed":
        # operators do not get to read the phone numbers and email addresses that accounts have
        old = {key: shown(key, before[key]) if key in before else "…" for key in difference["fields"]}
        fields = [(key, old[key], shown(key, row.get(key, ""))) for key in difference["fields"]]
        name = f"{difference['name']} ({difference['username']})"
        return Difference(kind="staff", change="changed", name=name, fields=list(fields))
    row = {**row, "username": difference["username"]}
    listed = [(key, "", shown(key, row[key])) for key in _STAFF_FIELDS if row.get(key)]
    return Difference(kind="staff", change=difference["change"], name=difference["name"], fields=listed)


def _findings(plan: Plan, messages: Iterable[Message], translate: Catalogue) -> list[Finding]:
    """Return the messages in the order of their cells. The same mistake in a thousand rows is one finding."""
    sheets = {name: index for index, name in enumerate(plan["columns"])}
    cells: dict[tuple[str, str, str], dict[int, None]] = {}
    for each in sorted(messages, key=lambda each: (sheets.get(each["sheet"], len(sheets)), *_parts(each["cell"]))):
        row, column = _parts(each["cell"])
        cells.setdefault((each["sheet"], column, _text(each, translate)), {})[row] = None
    return [
        Finding(_where(sheet, column, list(rows), translate), text) for (sheet, column, text), rows in cells.items()
    ]


def _parts(cell: str) -> tuple[int, str]:
    found = _CELL.fullmatch(cell)
    return (int(found[2] or 0), found[1]) if found else (0, "")


def _where(sheet: str, column: str, rows: list[int], translate: Catalogue) -> str:
    if rows == [0]:
        return translate("workbook.in-column", sheet=sheet, column=column) if column else sheet
    listed = ", ".join(":".join(f"{column}{row}" for row in dict.fromkeys(run)) for run in _runs(rows))
    return f"{sheet}!{listed}" if column else translate("workbook.in-rows", sheet=sheet, rows=listed.replace(":", "–"))


def _runs(rows: list[int]) -> Iterator[tuple[int, int]]:
    """Yield the first and the last of each run of consecutive rows."""
    known = set(rows)
    yield from zip(
        (row for row in rows if row - 1 not in known), (row for row in rows if row + 1 not in known), strict=True
    )


def _text(found: Message, translate: Catalogue) -> str:
    rule = found["rule"]
    if rule.startswith(DIRECTORY_RULE):
        return directory_errors.message_of(rule.removeprefix(DIRECTORY_RULE), found["values"], translate.language)
    if rule == "free-text":
        reason = translate(f"entries.unread-{found['values']['problem']}", text=found["values"]["unread"])
        return translate("workbook.rule-free-text", reason=reason)
    key = f"workbook.rule-{rule}"
    # a newer service may know more rules
    return translate(key if key in translate else "workbook.rule-invalid", **(LIMITS | found["values"]))
