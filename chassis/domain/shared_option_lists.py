"""The long lists from which forms choose (`x-list`), as this process knows them.

An answer is the entry's name in simplified Chinese, not a code. So a case and its certificate keep their meaning
whatever becomes of the list, and only the form needs the list. The city's own lists come with the city, which every
process follows. One that has the code of a shipped list replaces it.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from functools import cache, cached_property
from typing import Any, Final

from chassis.domain.builtin_option_lists import SHIPPED, with_own_regions
from chassis.domain.option_list_aliases import ALIASES, Aliases
from onehall.contracts.city import ListEntry, Region

OTHER: Final = "其他"
"""The answer "not in the list" of a field with `x-list-other`."""


class ChoiceList:
    def __init__(self, entries: list[ListEntry], aliases: Aliases | None = None) -> None:
        self._aliases = aliases
        self.with_closed = entries
        self.entries = [each for each in entries if not each.get("closed")]
        self._names = {each["name"]["zh-Hans"]: each["name"] for each in entries}

    def __contains__(self, answer: object) -> bool:
        return isinstance(answer, str) and answer in self._names

    def __len__(self) -> int:
        return len(self.entries)

    def label(self, answer: str, language: str) -> str:
        """An answer that has left the list is shown as it was given."""
        return self._names.get(answer, {}).get(language, answer)

    def options(self, language: str, chosen: object = None) -> list[tuple[str, str]]:
        """Return each answer that is offered, with its label. A closed one is offered only if it is `chosen`."""
        names = (e["name"] for e in self.with_closed if not e.get("closed") or e["name"]["zh-Hans"] == chosen)
        return [(name["zh-Hans"], name[language]) for name in names]

    def find(self, typed: str) -> str | None:
        """Return the one answer that has this whole name, code or alias. A part of a name is never enough: 开县, which
        no longer exists, is a part of 封开县."""
        if typed in self:
            return typed
        key = search_key(typed)
        found = [answer for answer, keys in self._keys.items() if key in keys]
        found = found or self._by_spelling.get(_without_punctuation(typed), [])
        return found[0] if len(found) == 1 else None

    def search(self, typed: str) -> list[str]:
        key = search_key(typed)
        return [answer for answer, keys in self._keys.items() if key and any(key in each for each in keys)]

    def similar(self, typed: str) -> list[str]:
        """Return what `search` finds, or else the answers that have the typed characters in order, as in 成都武侯."""
        key = _without_punctuation(typed)
        return self.search(typed) or [
            answer for answer, keys in self._keys.items() if key and any(_is_subsequence(key, each) for each in keys)
        ]

    @cached_property
    def with_other(self) -> ChoiceList:
        listed = [entry for entry in self.with_closed if entry["name"]["zh-Hans"] != OTHER]
        other = ListEntry(name={"zh-Hans": OTHER, "zh-Hant": OTHER, "en": "Other"})
        return ChoiceList([*listed, other], self._aliases)

    @cached_property
    def _keys(self) -> dict[str, set[str]]:
        return {
            each["name"]["zh-Hans"]: {search_key(text) for text in (*each["name"].values(), each.get("code")) if text}
            for each in self.entries
        }

    @cached_property
    def _by_spelling(self) -> dict[str, list[str]]:
        answers: dict[str, list[str]] = {}
        for entry in self.entries:
            answer = entry["name"]["zh-Hans"]
            aliases = self._aliases(entry) if self._aliases else ()
            for key in set(map(_without_punctuation, {*self._keys[answer], *aliases})) - {""}:
                answers.setdefault(key, []).append(answer)
        return answers


def _without_punctuation(text: str) -> str:
    """Accents go too. Punctuation between digits stays, because 1-1 is not 11, and so do the signs of A+ and C#."""
    decomposed = unicodedata.normalize("NFD", search_key(text)).replace("&", "and")
    separated = re.sub(r"[^\w+#%]+", "-", decomposed)
    return re.sub(r"(?<!\d)-|-(?!\d)", "", separated)


def _is_subsequence(part: str, text: str) -> bool:
    rest = iter(text)
    return all(character in rest for character in part)


def search_key(text: str) -> str:
    return "".join(unicodedata.normalize("NFKC", text).casefold().split())


_own: dict[str, ChoiceList] = {}
_own_regions: list[Region] = []


def use(lists: Mapping[str, list[ListEntry]]) -> None:
    """Make these the city's own lists."""
    global _own
    _own = {code: ChoiceList(entries, ALIASES.get(code)) for code, entries in lists.items()}


def use_regions(regions: list[Region]) -> None:
    """Add the regions of the city's directory to the shipped list `regions`."""
    global _own_regions
    if regions != _own_regions:
        _own_regions = regions
        _shipped.cache_clear()


def of_field(schema: Mapping[str, Any]) -> ChoiceList:
    found = get(schema.get("x-list", ""))
    return found.with_other if schema.get("x-list-other") else found


def codes() -> list[str]:
    return sorted({*SHIPPED, *_own})


def get(code: str) -> ChoiceList:
    """Return a list, which is empty if the code is unknown."""
    return _own.get(code) or (_shipped(code) if code in SHIPPED else ChoiceList([]))


@cache
def _shipped(code: str) -> ChoiceList:
    entries = _shipped_entries(code)
    if code == "regions":
        entries = with_own_regions(entries, _own_regions)
    return ChoiceList(entries, ALIASES.get(code))


@cache
def _shipped_entries(code: str) -> list[ListEntry]:
    return SHIPPED[code]()
