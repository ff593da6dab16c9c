"""Validates the notification preferences that a person wants to save. All errors are found before anything is saved."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import time
from typing import Any

from chassis.util import time_zones
from onehall.contracts.errors import Fault
from services.notify.kinds.topics import ACTION, TOPICS, channels_for
from services.notify.locales import LOCALES
from services.notify.preferences.domain import FREQUENCIES

_CLOCK = ("from", "until")


def find_errors(preferences: Mapping[str, Any], usual: Sequence[str], offered: Sequence[str]) -> list[Fault]:
    """Return every error in the preferences that a person wants to save. The field `channels` may name only the `usual`
    channels, but a topic may be sent on all `offered` ones."""
    errors = [*_of_locale(preferences.get("locale")), *_of_channels("/channels", preferences.get("channels"), usual)]
    if "topics" in preferences:
        errors += _of_topics(preferences["topics"], offered)
    if "time_zone" in preferences and not _is_zone(preferences["time_zone"]):
        errors.append({"pointer": "/time_zone", "rule": "timeZone", "value": None})
    if preferences.get("quiet_hours") is not None:
        errors += _of_quiet_hours(preferences["quiet_hours"])
    if preferences.get("digest") not in (None, *FREQUENCIES):
        errors.append({"pointer": "/digest", "rule": "oneOf", "value": list(FREQUENCIES)})
    return errors


def _of_locale(locale: object) -> Iterator[Fault]:
    if locale not in LOCALES:
        yield {"pointer": "/locale", "rule": "enum", "value": list(LOCALES)}


def _of_channels(pointer: str, channels: object, known: Sequence[str]) -> Iterator[Fault]:
    if not isinstance(channels, list) or not channels:
        yield {"pointer": pointer, "rule": "minItems", "value": 1}
        return
    for index, channel in enumerate(channels):
        if channel not in known:
            yield {"pointer": f"{pointer}/{index}", "rule": "oneOf", "value": list(known)}


def _of_topics(topics: object, offered: Sequence[str]) -> Iterator[Fault]:
    if not isinstance(topics, dict):
        yield {"pointer": "/topics", "rule": "type", "value": "object"}
        return
    for topic, channels in topics.items():
        pointer = f"/topics/{str(topic).replace('~', '~0').replace('/', '~1')}"
        if topic not in TOPICS:
            yield {"pointer": pointer, "rule": "oneOf", "value": list(TOPICS)}
        elif channels != []:
            yield from _of_channels(pointer, channels, channels_for(topic, offered))
        elif topic == ACTION:
            yield {"pointer": pointer, "rule": "neverSilent", "value": None}


def _of_quiet_hours(hours: object) -> Iterator[Fault]:
    if not isinstance(hours, dict):
        yield {"pointer": "/quiet_hours", "rule": "type", "value": "object"}
        return
    wrong = [name for name in _CLOCK if not _is_clock(hours.get(name))]
    for name in wrong:
        yield {"pointer": f"/quiet_hours/{name}", "rule": "clock" if hours.get(name) else "required", "value": None}
    if not wrong and hours["from"] == hours["until"]:
        yield {"pointer": "/quiet_hours/until", "rule": "otherClock", "value": None}


def _is_clock(text: object) -> bool:
    try:
        return isinstance(text, str) and f"{time.fromisoformat(text):%H:%M}" == text
    except ValueError:
        return False


def _is_zone(name: object) -> bool:
    return isinstance(name, str) and name in time_zones.names()
