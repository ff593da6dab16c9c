"""Applies a change to a directory, and finds the differences between two directories."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, cast

from chassis.domain import service_referrals
from onehall.contracts.city import KINDS, Directory, EntryDifference, Kind, Text

Entries = dict[str, dict[str, Any]]


def by_code(directory: Directory, kind: Kind) -> Entries:
    return {each["code"]: dict(each) for each in directory[kind]}


def applied(before: Directory, put: Mapping[Kind, Entries], delete: Mapping[Kind, Collection[str]]) -> Directory:
    """A replaced entry keeps its position, and new ones come last."""
    after = {}
    for kind in KINDS:
        deleted = set(delete.get(kind, ()))
        after[kind] = [each for code, each in (by_code(before, kind) | put[kind]).items() if code not in deleted]
    return cast("Directory", after)


def differences(before: Directory, after: Directory) -> list[EntryDifference]:
    found: list[EntryDifference] = []
    for kind in KINDS:
        old, new = by_code(before, kind), by_code(after, kind)
        departments = by_code(before, "departments") | by_code(after, "departments") if kind == "offices" else {}
        for code, entry in (old | new).items():
            if old.get(code) != new.get(code):
                change: Any = "added" if code not in old else "changed" if code in new else "deleted"
                fields = changed_fields(old[code], entry) if change == "changed" else []
                name = _name_of(kind, entry, departments)
                found.append({"kind": kind, "code": code, "name": name, "change": change, "fields": fields})
    return found


def changed_fields(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[str]:
    return [name for name in {**after, **before} if before.get(name) != after.get(name)]


def _name_of(kind: Kind, entry: dict[str, Any], departments: Entries) -> Text:
    """An office without a name has that of its department, and a referral the shipped one."""
    code = entry["code"]
    other = (
        service_referrals.shipped().get(code) if kind == "referrals" else departments.get(entry.get("department", ""))
    )
    name: Text = entry.get("name") or (other or {}).get("name") or {"zh-Hans": code}
    return name
