"""Finds the entry of the directory that somebody means by a code, a name or another spelling, or the nearest one."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from typing import Any

from onehall.contracts import typed


def folded(spelling: str) -> str:
    """Return a spelling without what does not tell two of them apart: blanks, case and the width of characters."""
    return typed.compact(spelling).casefold()


def spellings_of(entry: Mapping[str, Any]) -> list[str]:
    return [entry["code"], *entry.get("name", {}).values(), *entry.get("aliases", ())]


class Spellings[Named: Mapping[str, Any]]:
    """An index of entries of one kind. Build it once for all rows of a list."""

    def __init__(self, entries: Iterable[Named]) -> None:
        self._by_code = {entry["code"]: entry for entry in entries}
        self._spelled: dict[str, dict[str, Named]] = {}
        self._nearest: dict[str, Named | None] = {}
        for code, entry in self._by_code.items():
            for spelling in filter(None, map(folded, spellings_of(entry))):
                self._spelled.setdefault(spelling, {})[code] = entry

    def find(self, spelling: str) -> Named | None:
        """Return the entry that is spelled so, or None if there are none or several. An open entry comes before a
        closed one."""
        if spelling in self._by_code:
            return self._by_code[spelling]
        found = self._entries(folded(spelling))
        return found[0] if len(found) == 1 else None

    def nearest(self, spelling: str) -> Named | None:
        """Return the entry that was probably meant, or None if none is similar."""
        query = folded(spelling)
        if query not in self._nearest:
            near = get_close_matches(query, self._spelled, 1) or self._abbreviated(query)
            self._nearest[query] = self._entries(near[0])[0] if near else None
        return self._nearest[query]

    def _entries(self, spelling: str) -> list[Named]:
        found = list(self._spelled.get(spelling, {}).values())
        return [entry for entry in found if not entry.get("closed")] or found

    def _abbreviated(self, query: str) -> list[str]:
        """Chinese abbreviations keep some characters of a name in their order: 住建局 for 住房和城乡建设局."""
        if query.isascii() or len(query) < 2:
            return []
        pattern = re.compile("".join(f"[^{char}]*{char}" for char in map(re.escape, query)))
        return sorted(filter(pattern.match, self._spelled), key=len)
