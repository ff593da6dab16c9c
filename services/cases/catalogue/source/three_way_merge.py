"""Merges two changes that were made to the same source."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from typing import Any, Final

from services.cases.catalogue.source.compiler import Source

Keys = tuple[str, ...]

_ABSENT: Final = object()
_ATOMIC: Final = ("fee", "if", "validity")
"""Half of one change and half of the other would say what nobody has written."""


@dataclass
class Merge:
    """`conflicts` has the paths that both have changed differently."""

    source: Source
    conflicts: list[Keys] = field(default_factory=list)


def merge(base: Source, earlier: Source, later: Source) -> Merge:
    """Return the source with both changes. The later one wins a conflict."""
    conflicts: list[Keys] = []
    return Merge(_merge_mappings(base, earlier, later, (), conflicts), conflicts)


def _merge(base: Any, earlier: Any, later: Any, keys: Keys, conflicts: list[Keys]) -> Any:
    if _is_same(later, base):
        return earlier
    if _is_same(earlier, base) or _is_same(earlier, later):
        return later
    old = _entries(base, keys)
    first = _entries(earlier, keys)
    second = _entries(later, keys)
    shapes = {type(value) for value in (base, earlier, later) if value is not _ABSENT}
    # a part at the top goes with its last entry, but a question that is gone was removed as a whole
    is_removed = len(keys) > 1 and _ABSENT in (earlier, later)
    if old is None or first is None or second is None or len(shapes) > 1 or is_removed:
        conflicts.append(keys)
        return later
    merged = _merge_mappings(old, first, second, keys, conflicts)
    if not merged and len(keys) == 1:
        return _ABSENT
    return list(merged.values()) if list in shapes else merged


def _merge_mappings(base: Source, earlier: Source, later: Source, keys: Keys, conflicts: list[Keys]) -> Source:
    merged = {}
    for key in _merge_orders(list(base), list(earlier), list(later)):
        value = _merge(
            base.get(key, _ABSENT), earlier.get(key, _ABSENT), later.get(key, _ABSENT), (*keys, key), conflicts
        )
        if value is not _ABSENT:
            merged[key] = value
    return merged


def _merge_orders(base: list[str], earlier: list[str], later: list[str]) -> list[str]:
    """Keep the order of the side that has moved entries. Those of the other side stay before what followed them, so
    that a new step still comes before the decision."""
    has_moved = [key for key in later if key in base] != [key for key in base if key in later]
    order = list(later if has_moved else earlier)
    position = len(order)
    for key in reversed(earlier if has_moved else later):
        if key in order:
            position = order.index(key)
        else:
            order.insert(position, key)
    return order


def _entries(value: Any, keys: Keys) -> Source | None:
    """Return the entries of a value by their names, or None if it can only be replaced as a whole."""
    if value is _ABSENT:
        return {}
    if isinstance(value, dict):
        return None if keys[-1] in _ATOMIC or "zh-Hans" in value else value
    if not isinstance(value, list) or (len(keys) > 1 and keys != ("result", "fields")):
        return None
    entries = {}
    for entry in value:
        name = entry
        if isinstance(entry, dict):
            name = entry.get("code") or entry.get("item") or entry.get("name")
        if not name or str(name) in entries:
            return None
        entries[str(name)] = entry
    return entries


def _is_same(one: Any, other: Any) -> bool:
    # unlike `==`, this notices another order of questions
    return json.dumps(one, default=id) == json.dumps(other, default=id)
