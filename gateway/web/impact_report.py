"""Puts into words what depends on the entries that a change closes or reopens, for the workbook, the pages and
the commands."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any, Final

from chassis.domain import national_regions
from gateway.i18n import Catalogue
from onehall.contracts.city import ChangeResult, Directory, Text, Unstaffed, Usage

_COUNTED: Final = ("services", "cases", "staff", "clients", "bookings")
_MAX_TIMES: Final = 12


def list_counts(usage: Mapping[str, Any], translate: Catalogue) -> list[tuple[str, str]]:
    """Return the label and the number of each kind of thing that is known to depend on an entry."""
    return [(translate(f"usage.count-{name}"), f"{usage[name]:,}") for name in _COUNTED if usage[name]]


def describe_impact(result: ChangeResult, translate: Catalogue, *directories: Directory) -> list[tuple[str, str]]:
    """Return each entry's name with what follows for it. The `directories` have the names."""
    names = _Names(translate, directories)
    found = []
    for reported in result.get("usage", ()):
        usage = _in_one_language(reported)
        if sentences := _describe_usage(usage, translate):
            found.append((names.name_entry(usage), (" " if translate.language == "en" else "").join(sentences)))
    for reported in result.get("returning", ()):
        usage = _in_one_language(reported)
        counts = {"services": f"{usage['services']:,}", "cases": f"{usage['cases']:,}"}
        text = translate("usage.returning", successor=translate.pick(usage["successor_name"] or {}), **counts)
        found.append((names.name_entry(usage), text))
    found += describe_unstaffed(result.get("unstaffed", ()), translate, *directories)
    return found + describe_bookings(result, translate)


def describe_unstaffed(
    offices: Iterable[Unstaffed], translate: Catalogue, *directories: Directory
) -> list[tuple[str, str]]:
    names = _Names(translate, directories)
    found = []
    for office in offices:
        text = translate("usage.unstaffed", services=f"{len(office['items']):,}", cases=f"{office['cases']:,}")
        found.append((names.name_office(office["department"], office["region"]), text))
    return found


class _Names:
    def __init__(self, translate: Catalogue, directories: Iterable[Directory]) -> None:
        self._translate = translate
        self._names = {
            entry["code"]: translate.pick(entry["name"])
            for directory in directories
            for entry in (*directory["regions"], *directory["departments"])
        }

    def name_office(self, department: str, region: str) -> str:
        region_name = self._names.get(region) or national_regions.latest_names().get(region, region)
        return f"{self._names.get(department, department)} · {region_name}"

    def name_entry(self, usage: Usage) -> str:
        if usage["kind"] == "offices":
            return self.name_office(*usage["code"].rsplit(".", 1))
        return self._translate.pick(usage["name"])


def _in_one_language(usage: Usage) -> Usage:
    """Drop the English name of a department or of its successor, if the other one has none."""
    name, successor = usage["name"], usage["successor_name"]
    if not successor or all(text.get("en") not in (None, "", text.get("zh-Hans")) for text in (name, successor)):
        return usage
    return {**usage, "name": _without_english(name), "successor_name": _without_english(successor)}


def _without_english(text: Text) -> Text:
    return {language: words for language, words in text.items() if language != "en"} or text


def describe_bookings(result: ChangeResult, translate: Catalogue) -> list[tuple[str, str]]:
    found = []
    for group in result.get("bookings", ()):
        times = list(dict.fromkeys(group["times"]))
        values = {
            "count": len(group["times"]),
            "times": ", ".join(times[:_MAX_TIMES]) + " …" * (len(times) > _MAX_TIMES),
        }
        if group["reason"] == "address":
            sentences = [translate("booking.change-relocates", **values)]
        else:
            sentences = [
                translate(f"booking.conflict-{group['reason']}"),
                translate("booking.change-cancels", **values),
            ]
        if group["callers"]:
            sentences.append(translate("booking.close-unreachable", count=group["callers"]))
        about = f"{translate.pick(group['hall'])} · {translate.short_day(date.fromisoformat(group['day']))}"
        found.append((about, (" " if translate.language == "en" else "").join(sentences)))
    return found


def _describe_usage(usage: Usage, translate: Catalogue) -> list[str]:
    sentences = []
    if counts := list_counts(usage, translate):
        separator = ", " if translate.language == "en" else "、"
        sentences.append(translate("usage.depends", counts=separator.join(map(" ".join, counts))))
    if usage["successor_name"]:
        sentences.append(translate("usage.taken-over", successor=translate.pick(usage["successor_name"])))
        if usage["staff"] or usage["clients"]:
            sentences.append(translate("usage.staff-stay"))
    elif usage["kind"] in ("departments", "offices"):
        sentences.append(translate("usage.no-successor"))
    return sentences
