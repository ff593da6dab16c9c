"""The names of officers as their colleagues see them. If two officers of a department have the same name, each one's
user name is added."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

from chassis.domain.responses.casework import NamedOfficer
from chassis.util.chinese_scripts import name_in_pinyin

DISAMBIGUATED_NAME: Final = """
    staff.name || CASE WHEN staff.username IS NOT NULL AND EXISTS (
        SELECT FROM case_staff AS other
        WHERE other.department = staff.department AND other.name = staff.name AND other.subject <> staff.subject
    ) THEN ' (' || staff.username || ')' ELSE '' END
"""
"""The SQL expression for the name of one officer. `staff` is their row in `case_staff`."""


def in_order(staff: Iterable[Mapping[str, Any]]) -> list[NamedOfficer]:
    """Sort officers as a phone book does: by the pinyin of their names. Each row has `subject`, `name` and `username`.
    The `username` becomes a part of the name if somebody else has the same name."""
    rows = sorted(staff, key=lambda row: (*_sort_key(row["name"]), row["subject"]))
    name_counts = Counter(row["name"] for row in rows)
    listed = []
    for row in rows:
        name = row["name"]
        if name_counts[name] > 1 and row["username"]:
            name += f" ({row['username']})"
        listed.append(NamedOfficer(subject=row["subject"], name=name))
    return listed


@lru_cache(maxsize=10_000)
def _sort_key(name: str) -> tuple[str, str]:
    return name_in_pinyin(name).casefold(), name
