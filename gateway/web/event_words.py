"""The event types that can be subscribed to, in plain words of one language."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache

from gateway.i18n import Catalogue
from onehall.contracts.event_catalogue import CATALOGUE, EventGroup, EventType


@dataclass(frozen=True, slots=True)
class WordedEventType:
    """`name` is the type, such as `case.submitted`. `title` is a few words for a list, `meaning` a sentence or two, and
    `audience` says who may receive it."""

    name: str
    title: str
    meaning: str
    audience: str
    is_in_wildcard: bool


@dataclass(frozen=True, slots=True)
class WordedEventGroup:
    code: str
    title: str
    types: tuple[WordedEventType, ...]


@cache
def list_event_groups(translate: Catalogue) -> tuple[WordedEventGroup, ...]:
    groups = []
    for group in EventGroup:
        types = tuple(_word(event_type, translate) for event_type in CATALOGUE if event_type.group is group)
        groups.append(WordedEventGroup(group.value, translate(f"event-group.{group}"), types))
    return tuple(groups)


def list_outside_wildcard(translate: Catalogue) -> list[WordedEventType]:
    """Return the types that a subscription to `*` does not get."""
    groups = list_event_groups(translate)
    return [event_type for group in groups for event_type in group.types if not event_type.is_in_wildcard]


def _word(event_type: EventType, translate: Catalogue) -> WordedEventType:
    return WordedEventType(
        name=event_type.name,
        title=translate.office_word("event", event_type.name),
        meaning=translate(f"event-meaning.{event_type.name}"),
        audience=translate(f"event-audience.{event_type.audience}"),
        is_in_wildcard=event_type.is_in_wildcard,
    )
