"""Event filters: which events a subscription gets, and the routing keys (AMQP 0-9-1 topic patterns) that select them at
the broker."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import product

from onehall.contracts import topology

ANY = "*"
MOST_VALUES = 100
"""How many values a filter can have for one part, such as the department."""

MOST_PATTERNS = 500
"""How many patterns one subscription may be bound by at the broker. Each of them costs the broker a little time for
every event."""

_PART = re.compile(r"[A-Za-z0-9_-]{1,64}")
"""Matches one part of a routing key. It cannot contain a dot, because dots separate the parts."""


class TooManyPatterns(ValueError):
    """Raised when a filter would need too many patterns at the broker. The argument is how many."""


@dataclass(frozen=True, slots=True)
class EventFilter:
    """Selects the events that a subscription gets. Each field has the values that an event may have, or only `*` for
    any. `types` has whole types, such as `case.submitted`."""

    types: tuple[str, ...] = (ANY,)
    departments: tuple[str, ...] = (ANY,)
    regions: tuple[str, ...] = (ANY,)
    kinds: tuple[str, ...] = (ANY,)
    items: tuple[str, ...] = (ANY,)

    @property
    def patterns(self) -> tuple[str, ...]:
        """The patterns of the routing keys that this filter lets through: `<type>.<department>.<region>.<kind>.<item>`.
        Raise `TooManyPatterns` if there are more than `MOST_PATTERNS`."""
        return self._patterns(_EVERY_TYPE)

    @property
    def patterns_by_agreement(self) -> tuple[str, ...]:
        """The patterns of this filter for events of other departments, which an agreement allows. Here `*` means only
        the shared history of cases, and not the requests for evidence that these departments get."""
        return self._patterns(_HISTORY)

    def _patterns(self, every: tuple[str, ...]) -> tuple[str, ...]:
        parts = [every if self.types == (ANY,) else self.types]
        parts += [self.departments, self.regions, self.kinds, self.items]
        count = 1
        for part in parts:
            count *= len(part)
        if count > MOST_PATTERNS:
            raise TooManyPatterns(count)
        return tuple(".".join(key) for key in product(*parts))

    def covers(self, other: EventFilter) -> bool:
        """Whether an agreement on this filter allows a subscription with the filter `other`.

        In an agreement, `*` means the shared history of cases. Requests for evidence must be named.
        """
        named = self.types == (ANY,) and any(not each.startswith("case.") for each in other.types if each != ANY)
        return not named and all(
            mine == (ANY,) or (theirs != (ANY,) and set(theirs) <= set(mine))
            for mine, theirs in zip(self._parts, other._parts, strict=True)
        )

    @property
    def _parts(self) -> tuple[tuple[str, ...], ...]:
        return (self.types, self.departments, self.regions, self.kinds, self.items)


TYPES = tuple(event.type for event in topology.history_of(topology.SUBSCRIBABLE))
"""The event types that a filter can name in `types`."""

_HISTORY = ("case.*",)
_EVERY_TYPE = (*_HISTORY, "evidence.*")
"""The patterns for the type `*`: the shared history of cases, and the requests that a department gets because it has
evidence."""


def is_part(value: str) -> bool:
    return _PART.fullmatch(value) is not None


def matches(patterns: Iterable[str], routing_key: str) -> bool:
    """Whether a routing key matches one of the patterns, by the rules of a topic exchange: `*` is one word, and `#` is
    any number of words."""
    return any(re.fullmatch(to_regex(pattern), f".{routing_key}") for pattern in patterns)


def to_regex(pattern: str) -> str:
    """Return a pattern as a regular expression for Python and PostgreSQL. It must be matched against a dot followed by
    the whole routing key."""
    return "".join(_WORDS.get(word) or rf"\.{re.escape(word)}" for word in pattern.split("."))


_WORDS = {ANY: r"\.[^.]+", "#": r"(\.[^.]+)*"}
