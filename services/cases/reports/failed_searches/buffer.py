"""The in-memory buffer of failed searches: what people have searched for, and never who it was. `service.py` flushes it
once a minute."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.masking.numbers import find_numbers, to_narrow

MAX_CHARACTERS: Final = 40
"""The length of the longest search that is collected. A longer text is a message, not a search."""
_MAX_BUFFERED: Final = 10_000
"""The limit for different searches in a minute. More than that come from a bot, not from people."""

Search = tuple[str, str]
"""The department whose items resemble the search most, or an empty text, and the words."""

_collected: Counter[Search] = Counter()


def record(typed: str, response: Mapping[str, Any]) -> None:
    """Record a search, if neither an item nor another office fits it. Searches with long numbers are left out."""
    has_failed = response["uncertain"] or not (response["items"] or response["elsewhere"])
    words = " ".join(to_narrow(typed).lower().split())
    if not has_failed or not 1 < len(words) <= MAX_CHARACTERS or any(find_numbers(words)):
        return
    items = response["items"]
    search = (items[0]["department"] if items else "", words)
    if search in _collected or len(_collected) < _MAX_BUFFERED:
        _collected[search] += 1


def drain() -> dict[Search, int]:
    """Return what was collected, and empty the buffer."""
    taken = dict(_collected)
    _collected.clear()
    return taken


def requeue(taken: Mapping[Search, int]) -> None:
    """Keep what could not be saved for the next time."""
    _collected.update(taken)
