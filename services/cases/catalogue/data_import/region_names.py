"""Finds regions by their names: in the city's directory, or else in the national table."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from chassis.domain import national_regions
from chassis.formats.spreadsheets.cells import word
from onehall.contracts.city import Region
from onehall.contracts.region_code import RegionCode


class RegionNames:
    def __init__(self, regions: Iterable[Region]) -> None:
        self._own = {each["code"]: word(each["name"]["zh-Hans"]) for each in regions if not each.get("closed")}
        self._found: dict[tuple[str, str], list[str]] = {}

    def find(self, name: str, parents: str) -> list[str]:
        """Return the codes of all regions that a name may mean. It may begin with larger regions: 长春市朝阳区."""
        if (name, parents) not in self._found:
            path = re.sub("(?<=[省市区县州])[省市区县州]?本级$|[-/>,]", "", word(name))
            self._found[name, parents] = (
                _matches(self._own, path, word(parents))
                or _matches(national_regions.current_names(), path, word(parents))
                or _matches({row.code: row.name for row in _obsolete_rows(path)}, path, word(parents))
            )
        return self._found[name, parents]


def _obsolete_rows(path: str) -> list[national_regions.Row]:
    return [row for row in national_regions.list_rows() if row.ended and path.endswith(row.name)]


def _matches(names: Mapping[str, str], path: str, parents: str) -> list[str]:
    found = []
    for code, name in names.items():
        if path.endswith(name) or (len(path) > 1 and path == name[:-1]):
            known = national_regions.current_names() | dict(names)
            above = [*filter(None, (RegionCode(parent).find_in(known) for parent in RegionCode(code).parents)), name]
            rest = re.sub("|".join(map(re.escape, above)), "", path) if path.endswith(name) else ""
            if not rest and (not parents or any(each[:2] in parents for each in above) or code.endswith("0000")):
                found.append(code)
    return found
