"""Validates the event filters of subscriptions and agreements against the catalogue. This module uses no clock and no
database.

Only events of the source `cases` can be subscribed to. They cover the whole history of a case in order, including its
rating, and are never about an account. A subscription to several sources would have no order between them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any, Final, Protocol

from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import EVENT_OF_TYPE
from onehall.contracts.events.rectifications import HISTORY_OF
from onehall.contracts.filters import ANY, MOST_PATTERNS, MOST_VALUES, TYPES, EventFilter, TooManyPatterns

ALTERNATIVES: Final = {
    "rating.given": "case.rated",
    "rating.changed": "case.rating-changed",
    "rating.invited": "case.closed",
    "rating.reminded": "case.closed",
    **{step.type: entry.type for step, entry in HISTORY_OF.items()},
}
"""Maps events of other services, which nobody can subscribe to, to the event of a case that has the same information.
The error for such a filter suggests that event."""

_PARTS: Final = ("departments", "regions", "kinds", "items")


class Offer(Protocol):
    """The properties of a service item that filters use."""

    @property
    def code(self) -> str: ...
    @property
    def departments(self) -> frozenset[str]: ...
    @property
    def region(self) -> str: ...
    @property
    def kind(self) -> str: ...


@dataclass(frozen=True, slots=True)
class PartnerOffer:
    """A service item as a partner sees it. The events of cases that it has filed have its name in place of a
    department's, too."""

    code: str
    departments: frozenset[str]
    region: str
    kind: str

    @classmethod
    def of(cls, offer: Offer, partner: str) -> PartnerOffer:
        return cls(offer.code, offer.departments | {partner}, offer.region, offer.kind)


def require_filter(parts: Mapping[str, Sequence[str]], offers: Collection[Offer], department: str = ANY) -> EventFilter:
    """Return a filter that at least one service item matches. Raise `InvalidInput` with every error.

    `department` is the default for `departments`.
    """
    given: dict[str, Sequence[str]] = {"departments": (department,), **parts}
    errors = [each for part, values in given.items() for each in _errors_of(part, values, offers)]
    if errors:
        raise InvalidInput(errors)
    event_filter = EventFilter(**{part: _in_order(values) for part, values in given.items()})
    if not any(passes(offer, event_filter) for offer in offers):
        raise InvalidInput([field_error("/filter", "matchesNothing", None)])
    try:
        _ = event_filter.patterns
    except TooManyPatterns as error:
        raise InvalidInput([field_error("/filter", "maxPatterns", MOST_PATTERNS)]) from error
    return event_filter


def changed(current: EventFilter, change: Mapping[str, Sequence[str] | None] | None) -> dict[str, Sequence[str]]:
    """Return the parts of a filter after a change, which is a JSON Merge Patch (RFC 7396).

    A part that is left out does not change, and null resets it to its default.
    """
    parts = {} if change is None else filter_to_dict(current) | dict(change)
    return {part: values for part, values in parts.items() if values is not None}


def _errors_of(part: str, values: Sequence[str], offers: Collection[Offer]) -> Iterator[Fault]:
    if not values:
        yield field_error(f"/filter/{part}", "minItems", 1)
    if len(values) > MOST_VALUES:
        yield field_error(f"/filter/{part}", "maxItems", MOST_VALUES)
        return
    known = TYPES if part == "types" else sorted({value for offer in offers for value in _values(offer, part)})
    for index, value in enumerate(values):
        if value != ANY and value not in known:
            rule = "notSubscribable" if value in EVENT_OF_TYPE else "known"
            instead = (ALTERNATIVES[value],) if value in ALTERNATIVES else known
            yield field_error(f"/filter/{part}/{index}", rule, list(instead[:MOST_VALUES]))


def _in_order(values: Sequence[str]) -> tuple[str, ...]:
    """Sort the values, so that equal filters are recognised."""
    return (ANY,) if ANY in values else tuple(sorted(set(values)))


def passes(offer: Offer, event_filter: EventFilter) -> bool:
    """Return whether the events of an item's cases can pass the filter."""
    parts = ((getattr(event_filter, part), _values(offer, part)) for part in _PARTS)
    return all(named == (ANY,) or not values.isdisjoint(named) for named, values in parts)


def _values(offer: Offer, part: str) -> frozenset[str]:
    """Return the values of a service item that this part of a filter is compared with."""
    if part == "departments":
        return offer.departments
    return frozenset(({"regions": offer.region, "kinds": offer.kind, "items": offer.code}[part],))


def filter_to_dict(event_filter: EventFilter) -> dict[str, list[str]]:
    return {part: list(values) for part, values in asdict(event_filter).items()}


def filter_from_dict(parts: Mapping[str, Any]) -> EventFilter:
    """Read a saved filter."""
    return EventFilter(**{part: tuple(values) for part, values in parts.items()})


def field_error(pointer: str, rule: str, value: Any) -> Fault:
    return Fault(pointer=pointer, rule=rule, value=value)
