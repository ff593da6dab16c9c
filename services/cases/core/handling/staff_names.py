"""The names of officers as their colleagues see them. If two officers of a department have the same name, each one's
user name is added."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

from chassis.util.chinese_scripts import name_in_pinyin

DISAMBIGUATED_NAME: Final = """
    staff.name || CASE WHEN staff.username IS NOT NULL AND EXISTS (
        SELECT FROM case_staff AS other
        WHERE other.department = staff.department AND other.name = staff.name AND other.subject <> staff.subject
    ) THEN ' (' || staff.username || ')' ELSE '' END
"""
"""The SQL expression for the name of one officer. `staff` is their row in `case_staff`."""


def in_order(staff: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Sort officers as a phone book does: by the pinyin of their names. Each of them has `subject`, `name` and
    `username`. The result has no `username`; it is a part of the name if somebody else has the same name."""
    listed = sorted((dict(each) for each in staff), key=lambda each: (*_sort_key(each["name"]), each["subject"]))
    name_counts = Counter(each["name"] for each in listed)
    for each in listed:
        username = each.pop("username")
        if name_counts[each["name"]] > 1 and username:
            each["name"] += f" ({username})"
    return listed


@lru_cache(maxsize=10_000)
def _sort_key(name: str) -> tuple[str, str]:
    return name_in_pinyin(name).casefold(), name
