"""Compares service items and imported lists with the city's directory."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from chassis.domain.department_codes import department_of, name_of, without_regions
from onehall.contracts.city import Department, Directory, Text
from onehall.contracts.fuzzy_lookup import Spellings, spellings_of
from onehall.contracts.region_code import RegionCode
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.validation import error_messages


class Departments:
    """Finds the department of the directory that an official name means, such as 民政局 for 西湖区民政局."""

    def __init__(self, directory: Directory) -> None:
        self.spellings = Spellings(directory["departments"])
        self._departments = {each["code"]: each for each in directory["departments"]}
        self._offices = {
            name: each["department"] for each in directory["offices"] for name in each.get("name", {}).values()
        }
        at_work = {each["department"] for each in directory["offices"]}
        self._entered = Spellings(each for each in directory["departments"] if not _is_left_over(each, at_work))
        self._found: dict[str, Department | None] = {}

    def find(self, official: str) -> Department | None:
        if official not in self._found:
            self._found[official] = self._find(official)
        return self._found[official]

    def code_and_name(self, official: str) -> tuple[str, Text]:
        """Return the directory's code and name for a department, or those that its name alone gives."""
        found, (code, name) = self.find(official), department_of(official)
        if found is None or (found["code"], found["name"]["zh-Hans"]) == (code, name["zh-Hans"]):
            return code, name
        return found["code"], found["name"]

    def _find(self, official: str) -> Department | None:
        if official in self._offices:
            return self._departments.get(self._offices[official])
        entered = next(filter(None, map(self._entered.find, without_regions(official))), None)
        usual = department_of(official)[0]
        if found := entered or self.spellings.find(official) or self._departments.get(usual):
            return found
        alike = [
            each
            for each in self._departments.values()
            for name in spellings_of(each)[1:]
            if not name.isascii() and (department_of(name)[0] == usual or _is_with_region(name, official))
        ]
        return alike[0] if len({each["code"] for each in alike}) == 1 else None


def _is_left_over(department: Department, at_work: Collection[str]) -> bool:
    """Return whether a department is closed, or only in the directory because an earlier import has made it."""
    is_bare = department["code"] not in at_work and not department.get("aliases")
    name = department["name"]["zh-Hans"]
    return bool(department.get("closed")) or (
        is_bare and department_of(name)[0] == department["code"] and not name_of(department["code"])
    )


def _is_with_region(name: str, shorter: str) -> bool:
    return name.endswith(shorter) and any(len(rest) <= len(shorter) < len(name) for rest in without_regions(name))


def warnings_of(descriptions: Iterable[Mapping[str, Any]], directory: Directory) -> Iterator[ItemError]:
    """Yield each department and region of these valid items that the directory lacks or has closed."""
    departments, regions = Spellings(directory["departments"]), Spellings(directory["regions"])
    for item in descriptions:
        named = [(f"$.{name}", item[name]) for name in ("department", "authority") if name in item]
        for index, step in enumerate(item.get("steps", ())):
            named += [
                (f"$.steps[{index}]", code) for code in (step.get("department"), *step.get("delegates", ())) if code
            ]
        for json_path, code in named:
            yield from _warnings(item["code"], json_path, code, departments)
        # townships and villages belong to their county
        written = RegionCode(item["region"])
        region = next(filter(regions.find, (written.written, written.short)), written.county)
        yield from _warnings(item["code"], "$.region", region, regions)


def _warnings(item: str, json_path: str, code: str, entries: Spellings[Any]) -> Iterator[ItemError]:
    found = entries.find(code)
    if found is not None and found["code"] == code:
        if found.get("closed") and "successor" not in found:
            yield error_messages.item_error(item, json_path, "directory-closed", entry=code)
    elif near := found or entries.nearest(code):
        yield error_messages.item_error(
            item, json_path, "directory-near", entry=code, near=near["code"], name=near["name"]
        )
    else:
        yield error_messages.item_error(item, json_path, "directory-unknown", entry=code)
