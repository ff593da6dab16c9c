"""Saves people's notification preferences, and handles unsubscribe links.

The field `channels` switches whole channels on and off. An API client may send only this field. The field `topics` says
on which channels each topic is sent. It does not change if a client sends only `channels`. So if a client switches a
channel off and on again, the same topics are sent on it as before.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from typing import Any

from chassis.db.database import Session
from onehall.contracts.errors import InvalidInput, NotFound
from services.notify.domain import BY_HAND, CHANNELS, DEFAULT_CHANNELS, INBOX, LETTER, MAIL, SMS
from services.notify.kinds.table import events_of
from services.notify.kinds.topics import ACTION, DIGEST, OPTIONAL, TOPICS
from services.notify.preferences import digests, store
from services.notify.preferences.domain import Contact
from services.notify.preferences.validation import find_errors

Preferences = dict[str, Any]

_NONE: Preferences = {
    "locale": None,
    "channels": list(DEFAULT_CHANNELS),
    "topics": {},
    "time_zone": None,
    "quiet_hours": None,
    "digest": None,
}


def get(session: Session, subject: str, time_zone: str, contact: Contact | None = None) -> Preferences:
    """Return a person's preferences for messages. `locale` in the result is None if the person has chosen no language.
    The argument `time_zone` is used if they have chosen no time zone. `contact` has their addresses, if known."""
    row = store.find(session, subject)
    return _present(_chosen(row), _offered(session), time_zone, contact)


def save(
    session: Session, subject: str, preferences: Mapping[str, Any], time_zone: str, contact: Contact | None = None
) -> Preferences:
    """Save a person's preferences for messages and return all of them. Fields that are missing in `preferences` do not
    change."""
    offered = _offered(session)
    if errors := find_errors(preferences, DEFAULT_CHANNELS, offered):
        raise InvalidInput(errors)
    before = _chosen(store.find_to_change(session, subject))
    shown = _in_force(before, offered)
    chosen = before | {name: value for name, value in preferences.items() if name in before}
    chosen["channels"] = [channel for channel in DEFAULT_CHANNELS if channel in preferences["channels"]]
    chosen["time_zone"] = chosen["time_zone"] or time_zone
    if "topics" in preferences:
        given = {topic: _ordered(channels, offered) for topic, channels in preferences["topics"].items()}
        chosen["topics"] = before["topics"] | given
        chosen["channels"] = [channel for channel in chosen["channels"] if _is_used(chosen, channel)]
        if not chosen["channels"]:
            raise InvalidInput([{"pointer": "/channels", "rule": "minItems", "value": 1}])
    else:
        _switch_on(chosen, shown)
        if MAIL in shown["channels"] and MAIL not in chosen["channels"]:
            # otherwise mails would take the place of channels that have ended
            ended = [topic for topic in OPTIONAL if not set(_channels_of(chosen, topic)).issubset(offered)]
            chosen["topics"] = chosen["topics"] | {topic: _shown(shown, topic, offered) for topic in ended}
    _save(session, subject, chosen, offered)
    return _present(chosen, offered, time_zone, contact)


def get_topic(session: Session, token: str) -> str:
    """Return what the link in a mail switches off, by the token in this link: a topic, or `digest` for all topics that
    a digest may contain."""
    return str(_find_token(session, token).topic)


def unsubscribe(session: Session, token: str) -> str:
    """Switch off the mails that the token of a link is about, and return their topic. A second call changes nothing."""
    found = _find_token(session, token)
    _switch_mails_off(session, found.subject, OPTIONAL if found.topic == DIGEST else [found.topic])
    return str(found.topic)


def send_needed_mails_only(session: Session, subject: str) -> None:
    """Switch off mails about all topics that a person may switch off. Notifications that demand action are still sent
    on the channels that the person has chosen."""
    _switch_mails_off(session, subject, OPTIONAL)


def _switch_mails_off(session: Session, subject: str, topics: Sequence[str]) -> None:
    chosen, offered = _chosen(store.find_to_change(session, subject)), _offered(session)
    counting = _in_force(chosen, offered)
    for topic in topics:
        # without channels that have ended, because mails would take their place
        chosen["topics"][topic] = [channel for channel in _shown(counting, topic, offered) if channel != MAIL]
    _save(session, subject, chosen, offered)


def _find_token(session: Session, token: str) -> Any:
    try:
        found = store.find_token(session, str(uuid.UUID(token)))
    except ValueError, AttributeError, TypeError:
        found = None
    if found is None:
        raise NotFound("unsubscribing", "")
    return found


def _save(session: Session, subject: str, chosen: Preferences, offered: list[str]) -> None:
    store.save(session, subject, chosen)
    # pending notifications are sent at the time that is chosen now. The schedule is locked first, as when a digest is
    # sent
    digests.plan(session, subject)
    counting = _in_force(chosen, offered)
    without_mail = list(OPTIONAL) if MAIL not in counting["channels"] else _topics_without(counting, MAIL)
    for topic in without_mail:
        # of several channels, one is enough for a notification that has waited
        others = (channel for channel in _channels_of(counting, topic) if channel not in (*DEFAULT_CHANNELS, *BY_HAND))
        if channel := next(others, None):
            store.redirect(session, subject, channel, events_of([topic]))
    store.withdraw(session, subject, (MAIL, store.LISTED_MAIL), events_of(without_mail))
    for channel in BY_HAND:
        # a letter that demands action stays. It is also sent to people who have not chosen letters, if nothing else
        # reaches them
        store.withdraw(session, subject, (channel,), events_of(_topics_without(chosen, channel)))
    store.wake(session, subject)


def _in_force(chosen: Preferences, offered: list[str]) -> Preferences:
    """Return the choices that are in effect now. If none of the channels that somebody has chosen for a topic is
    offered any more, the usual ones take their place, as in `services.notify.store.tell`. The choice is kept, in case a
    channel comes back."""
    counting = {topic: _counting(chosen, topic, offered) for topic in TOPICS}
    replaced = [
        topic
        for topic, channels in counting.items()
        if not set(channels) - {INBOX} and set(_channels_of(chosen, topic)) - set(DEFAULT_CHANNELS)
    ]
    if not replaced:
        return chosen
    topics = counting | {topic: list(DEFAULT_CHANNELS) for topic in replaced}
    return chosen | {"topics": topics, "channels": list(DEFAULT_CHANNELS)}


def _counting(chosen: Preferences, topic: str, offered: list[str]) -> list[str]:
    """Return those of the channels chosen for a topic that are offered, and not switched off as a whole."""
    on = [channel for channel in offered if channel in chosen["channels"] or channel not in DEFAULT_CHANNELS]
    return _ordered(_channels_of(chosen, topic), on)


def _topics_without(chosen: Preferences, channel: str) -> list[str]:
    return [topic for topic in OPTIONAL if channel not in _channels_of(chosen, topic)]


def _chosen(row: Any | None) -> Preferences:
    if row is None:
        return _NONE | {"topics": {}}
    return {name: getattr(row, name) for name in _NONE}


def _offered(session: Session) -> list[str]:
    others = [channel for channel in store.list_offered(session) if channel not in DEFAULT_CHANNELS]
    return [*DEFAULT_CHANNELS, *others]


def _channels_of(chosen: Preferences, topic: str) -> list[str]:
    channels: list[str] = chosen["topics"].get(topic, list(DEFAULT_CHANNELS))
    # always in the inbox, too: that disturbs nobody, and a mail or a text message may get lost
    return [INBOX, *(channel for channel in channels if channel != INBOX)] if topic == ACTION else channels


def _shown(counting: Preferences, topic: str, offered: list[str]) -> list[str]:
    """Return the channels for a topic as people see them, without those that are not offered any more."""
    return _ordered(_channels_of(counting, topic), offered)


def _is_used(chosen: Preferences, channel: str) -> bool:
    return any(channel in _channels_of(chosen, topic) for topic in TOPICS)


def _switch_on(chosen: Preferences, before: Preferences) -> None:
    """Make sure that a channel that was just switched on is used: if no topic is sent on it, all topics are from now
    on."""
    for channel in chosen["channels"]:
        if channel not in before["channels"] and not _is_used(chosen, channel):
            chosen["topics"] = {topic: [*_channels_of(chosen, topic), channel] for topic in TOPICS}


def _ordered(channels: list[str], offered: list[str]) -> list[str]:
    return [channel for channel in offered if channel in channels]


def _present(chosen: Preferences, offered: list[str], time_zone: str, contact: Contact | None) -> Preferences:
    missing = _list_without_address(contact, offered)
    counting = _with_fallbacks(_in_force(chosen, offered), offered, missing)
    topics = {topic: _shown(counting, topic, offered) for topic in TOPICS}
    zone = chosen["time_zone"] or time_zone
    shown = counting | {"topics": topics, "time_zone": zone, "offered": offered, "without_address": missing}
    # the choice is not refused, because letters also go to the address of a case or of a company
    wants_letters = any(LETTER in channels for channels in topics.values())
    if wants_letters and contact and not contact.address_of(CHANNELS[LETTER]):
        shown["needs_postal_address"] = True
    return shown


def _list_without_address(contact: Contact | None, offered: list[str]) -> list[str]:
    if contact is None:
        return []
    return [channel for channel in _ordered([MAIL, SMS], offered) if not contact.address_of(CHANNELS[channel])]


def _with_fallbacks(counting: Preferences, offered: list[str], missing: list[str]) -> Preferences:
    """Return the choices with the channels on which messages arrive. `missing` are those for which the person has no
    address. A message that has only such a channel falls back to the other one (`deliveries.fall_back`).

    The choices of somebody without any address stay as they are, for the day when they add one.
    """
    fallbacks = [channel for channel in _ordered([MAIL, SMS], offered) if channel not in missing]
    if not fallbacks or not any(_is_used(counting, channel) for channel in missing):
        return counting
    topics = {}
    for topic in TOPICS:
        used = _counting(counting, topic, offered)
        topics[topic] = [channel for channel in used if channel not in missing]
        if topics[topic] != used and set(topics[topic]) <= {INBOX}:
            topics[topic] += fallbacks
    switched_on = set(counting["channels"]).union(*topics.values())
    return counting | {"topics": topics, "channels": _ordered(list(switched_on), list(DEFAULT_CHANNELS))}
