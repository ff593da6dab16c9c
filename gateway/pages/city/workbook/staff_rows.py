"""Turns the rows of staff into what `identity` imports: roles, departments, halls and regions as codes."""

from __future__ import annotations

from typing import Any, Final

from chassis.domain import national_regions
from chassis.formats.spreadsheets.cells import word
from gateway.pages.city.workbook import cell_values
from gateway.pages.city.workbook.import_plan import Plan
from gateway.pages.city.workbook.layout import ROLES
from gateway.pages.city.workbook.name_lookup import Names, name_of
from gateway.pages.city.workbook.reader import Row
from onehall.contracts.city import InUse

_ROLE_OF: Final = {spelling: role for role, words in ROLES.items() for spelling in (role, *words)}
_KINDS: Final = {"department": "departments", "hall": "halls"}


def add(plan: Plan, rows: list[Row], names: Names, in_use: InUse) -> None:
    used = {"departments": set(in_use["departments"]), "halls": set(in_use["halls"])}
    for kind, codes in used.items():
        entries = names.of[kind].entries
        plan["names"] |= {f"{kind}/{code}": name_of(entry) for code, entry in entries.items()}
        closed = [code for code, entry in entries.items() if entry.get("closed")]
        plan["unavailable"] += [f"{kind}/{code}" for code in (*closed, *sorted(codes - entries.keys()))]
    regions = {code: name_of(entry) for code, entry in names.of["regions"].entries.items()}
    cities = national_regions.name_unlisted_cities(regions) if any(row["region"] for row in rows) else {}
    plan["names"] |= {f"regions/{code}": name for code, name in (regions | cities).items()}
    for row in rows:
        person: Any = {"row": len(plan["staff"]), "name": cell_values.plain_name(row["name"]), "roles": _roles(row)}
        texts = {key: cell_values.code_in(row, key) for key in ("username", "staff_number", "phone") if row[key]}
        texts["email"] = "" if cell_values.is_nothing(row["email"]) else row["email"].removeprefix("mailto:")
        for key, kind in _KINDS.items():
            typed = row[key]
            if typed and not cell_values.is_nothing(typed):
                texts[key] = typed if typed in used[kind] else cell_values.resolve(row, key, kind, typed, names) or ""
        texts["region"] = _region(row, names, cities)
        if absent := [key for key in (*_KINDS, "region") if key not in plan["columns"][row.origin["sheet"]]]:
            person["keeps"] = absent
        plan["staff"].append(person | {key: text for key, text in texts.items() if text})
        plan["staff_origins"].append(row.origin)


def _region(row: Row, names: Names, cities: dict[str, str]) -> str:
    """`cities` are those of which the directory has only the districts."""
    typed = row["region"]
    if not typed or cell_values.is_nothing(typed):
        return ""
    city = next((code for code, name in cities.items() if typed in (code, name)), None)
    return city or cell_values.resolve(row, "region", "regions", typed, names) or ""


def _roles(row: Row) -> list[str]:
    typed = row["roles"].replace("兼", "、").replace("和", "、")
    words = (
        [typed] if word(typed) in _ROLE_OF else [each for part in cell_values.parts_of(typed) for each in part.split()]
    )
    for each in words:
        if word(each) not in _ROLE_OF:
            row.refuse("roles", "unknown-role", typed=each)
    # a row without a role is refused already. With this one, `identity` checks its other cells
    return list(dict.fromkeys(_ROLE_OF[word(each)] for each in words if word(each) in _ROLE_OF)) or ["clerk"]
