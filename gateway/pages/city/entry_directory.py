"""The directory as the pages for single entries need it: entries by code, their names, and codes for new ones."""

from __future__ import annotations

import re
from itertools import count
from typing import Final

from chassis.domain import service_referrals
from chassis.domain.opening_hours import format_hours
from chassis.domain.working_days import day_of
from chassis.util import clock
from gateway.i18n import Catalogue
from gateway.pages.city.entry_fields import Entry, Field, shipped_of
from onehall.contracts import typed
from onehall.contracts.city import KINDS, CitySource, Kind, office_code

_MAX_DERIVED_CODE: Final = 48
_COUNTY_DIGITS: Final = 6


class EditedDirectory:
    """Shipped referrals are entries, too. Until a city changes one, it has only a code."""

    def __init__(self, source: CitySource, translate: Catalogue) -> None:
        self.revision = source["revision"]
        self.is_read_only = source["source"] == "file"
        self.source = source["directory"]
        self._translate = translate
        self.entries: dict[Kind, dict[str, Entry]] = {
            kind: {each["code"]: dict(each) for each in source["directory"][kind]} for kind in KINDS
        }
        for code in service_referrals.shipped():
            self.entries["referrals"].setdefault(code, {"code": code})

    def name_of(self, kind: Kind, code: str) -> str:
        entry = self.entries[kind].get(code, {})
        if name := entry.get("name") or shipped_of(kind, entry).get("name"):
            return self._translate.pick(name)
        if kind == "offices" and entry:
            return f"{self.name_of('regions', entry['region'])} {self.name_of('departments', entry['department'])}"
        return code

    def details_of(self, kind: Kind, entry: Entry) -> list[str]:
        """Return what a list says about an entry besides its name."""
        shown, pick = shipped_of(kind, entry) | entry, self._translate.pick
        details = (
            self.name_of("regions", shown["region"]) if "region" in shown and "name" in shown else "",
            *shown.get("aliases", ()),
            self.describe_successor(shown),
            pick(shown.get("office")),
            pick(shown.get("address")),
            shown.get("phone", ""),
            self.hours_of(shown) or pick(shown.get("hours")),
            shown["code"] if kind in ("regions", "departments") else "",
        )
        return list(filter(None, details))

    def describe_successor(self, entry: Entry) -> str:
        if "successor" not in entry:
            return ""
        return self._translate("entries.succeeded-by", name=self.name_of("departments", entry["successor"]))

    def list_successors(self, entry: Entry) -> list[tuple[str, str]]:
        """Return the departments that can take over from a department or an office."""
        chosen = [entry["successor"]] if "successor" in entry else []
        choices = self.choices_of("departments", Field("successor", "one", "departments"), chosen)
        return [choice for choice in choices if choice[0] != entry.get("department", entry["code"])]

    def hours_of(self, entry: Entry) -> str:
        opening = entry.get("opening")
        return format_hours(opening, self._translate.language, closed_from=day_of(clock.now())) if opening else ""

    def is_in_closed(self, entry: Entry) -> bool:
        """Whether an entry is closed because its region or its department is."""
        region = self.entries["regions"].get(entry.get("region", ""), {})
        department = self.entries["departments"].get(entry.get("department", ""), {})
        return bool(region.get("closed") or department.get("closed"))

    def choices_of(self, kind: Kind, field: Field, chosen: list[str]) -> list[tuple[str, str]]:
        """Return the open entries that a field can refer to, and those that are chosen already."""
        codes = [code for code, each in self.entries[field.of].items() if not each.get("closed")]
        if (kind, field.of) == ("offices", "regions"):
            codes = [code for code in codes if len(code) == _COUNTY_DIGITS]
        return [(code, self.name_of(field.of, code)) for code in dict.fromkeys([*codes, *chosen])]

    def code_for(self, kind: Kind, entry: Entry) -> str:
        """Return the code of a new entry. It is that of an existing one only if this is the same again."""
        if kind == "offices":
            return office_code(entry.get("department", ""), entry.get("region", ""))
        if "code" in entry or kind == "regions":
            return typed.compact(entry.get("code", ""))
        name = entry.get("name", {}).get("zh-Hans", "")
        stem = _derived_code(kind, name[: typed.LONGEST])
        for code in (f"{stem}-{number}" if number > 1 else stem for number in count(1)):
            other = self.entries[kind].get(code, {})
            is_same = other.get("name", {}).get("zh-Hans") == name and not other.get("closed")
            if is_same or not any(code in each for each in self.entries.values()):
                break
        return code


def _derived_code(kind: Kind, name: str) -> str:
    # the tables of pinyin cost memory, and only operators need them
    from chassis.domain.department_codes import department_of
    from chassis.util.chinese_scripts import to_pinyin

    if kind == "departments":
        # as in imported lists of services, so that their items find the department
        return department_of(name)[0]
    spoken = "-".join(re.findall("[a-z0-9]+", " ".join(to_pinyin(name)).casefold()))[:_MAX_DERIVED_CODE].strip("-")
    return spoken if len(spoken) > 2 else kind.removesuffix("s")
