"""Finds regions, departments and halls by the names that offices write, and makes the codes of new ones."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable
from typing import Any, Final

from chassis.domain import department_codes, national_regions
from chassis.formats.spreadsheets.cells import plain_code, word
from onehall.contracts.fuzzy_lookup import Spellings, spellings_of
from onehall.contracts.region_code import RegionCode

Entry = dict[str, Any]
"""An entry of any kind. The columns of a sheet name its fields."""

_LEVEL_END: Final = re.compile("(?<=..[省市区县州盟])(?=..)")
# 市场监督管理局, 市政工程局 and 区域合作局 begin with no place
_LEVEL: Final = re.compile("^(?:县|区(?!域)|市(?![场容域]|政(?![府务])|民(?![政族宗])))(?=..)")
_WITH_CODE: Final = re.compile(r".*\(([^()]+)\)")
_MIN_DEPARTMENT: Final = 3


def name_of(entry: Entry) -> str:
    return str(entry.get("name", {}).get("zh-Hans", entry["code"]))


def endings(region: str) -> list[str]:
    """Return the name of a region, and its shorter forms: 四川省成都市锦江区, 成都市锦江区, 锦江区."""
    return [region, *(region[found.start() :] for found in _LEVEL_END.finditer(region))]


class Index:
    """The entries of one kind by their codes and spellings. It grows while a workbook is read."""

    def __init__(self, entries: Iterable[Any]) -> None:
        self.entries: dict[str, Entry] = {}
        self._codes: dict[str, dict[str, None]] = {}
        self._near: Spellings[Entry] | None = None
        for entry in entries:
            self.add(entry)

    def add(self, entry: Entry, *spellings: str) -> None:
        self.entries[entry["code"]], self._near = entry, None
        for spelling in filter(None, map(word, (*spellings_of(entry), *spellings))):
            self._codes.setdefault(spelling, {})[entry["code"]] = None

    def exactly(self, typed: str) -> list[Entry]:
        """Return the entries that are spelled so. Open ones come before closed ones."""
        if typed in self.entries:
            return [self.entries[typed]]
        found = [self.entries[code] for code in self._codes.get(word(typed), ())]
        # a former name counts only if it is nobody's present one
        found = [each for each in found if word(name_of(each)) == word(typed)] or found
        return [each for each in found if not each.get("closed")] or found

    def find(self, typed: str) -> list[Entry]:
        with_code = _WITH_CODE.fullmatch(word(typed))
        return self.exactly(typed) or self.exactly(with_code[1] if with_code else plain_code(typed))

    def nearest(self, typed: str) -> Entry | None:
        self._near = self._near or Spellings(self.entries.values())
        return self._near.nearest(typed)

    def label(self, code: str) -> str:
        """Return how a cell names an entry: by its name, with its code if that is not enough."""
        if code not in self.entries:
            return code
        name = name_of(self.entries[code])
        return name if [each["code"] for each in self.exactly(name)] == [code] else f"{name}（{code}）"


class Names:
    """The indexes of a directory."""

    def __init__(self, directory: Any) -> None:
        self.of = {kind: Index(directory[kind]) for kind in ("regions", "departments", "offices", "halls")}
        self.of["regions"] = Index(())
        for region in directory["regions"]:
            self.add_region(region)

    def add_region(self, region: Entry, *spellings: str) -> None:
        self.of["regions"].add(region, *endings(name_of(region)), *spellings)

    def find(self, kind: str, typed: str) -> list[Entry]:
        """Return the entries that a cell may mean. It may have the name of a region in front."""
        index = self.of[kind]
        if found := index.find(typed):
            return found
        if kind == "regions":
            return next(filter(None, map(index.find, (short_region_code(typed), *endings(typed)))), [])
        region, rest = self.without_region(typed)
        if kind == "halls":
            return [each for each in index.find(rest) if each["region"] == region]
        return index.find(rest) or index.exactly(known_department(typed) or "")

    def without_region(self, typed: str) -> tuple[str | None, str]:
        """Split a name such as 锦江区民政局 into the code of a region of the directory, if it has one, and the rest."""
        for end in range(min(len(typed) - _MIN_DEPARTMENT, 30), 1, -1):
            for spelling in endings(typed[:end]):
                if not spelling.isascii() and (found := self.of["regions"].exactly(spelling)):
                    return found[0]["code"], typed[end:]
        return None, _LEVEL.sub("", typed)


def known_department(typed: str) -> str | None:
    code, _ = department_codes.department_of(word(typed))
    return code if department_codes.name_of(code) else None


def new_department(name: str) -> Entry:
    """Return a department with the code that official lists of services give it, too."""
    code, _ = department_codes.department_of(word(name))
    known = department_codes.name_of(code) or {}
    # a city's name that is not in the directory may still stand in front
    is_usual = name.endswith(known.get("zh-Hans", "\0"))
    return {"code": code, "name": known if is_usual else {"zh-Hans": name}}


def hall_code(name: str, region: str) -> str:
    return f"hall-{region}-{hashlib.sha256(word(name).encode()).hexdigest()[:6]}"


def short_region_code(typed: str) -> str:
    """Return a code without the zeros with which statistical lists fill it up to nine or twelve digits."""
    return RegionCode(plain_code(typed)).short


def listed_codes(name: str) -> list[str]:
    """Return the codes of the regions that have this name in the national list (GB/T 2260)."""
    return national_regions.find_codes(word(name))
