"""The text messages of `citizen` on the tour. The number is made up, so with a real provider they would all fail."""

from __future__ import annotations

from typing import Final

from chassis.db.database import Session
from cli.common.identity_context import vault
from cli.common.settings_and_databases import database_of
from services.identity.people.staff.queries import find
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.kinds.topics import ACTION, PROGRESS
from services.notify.preferences import commands as preferences
from services.notify.settings import DEFAULT_ZONE

_TOPICS: Final = (ACTION, PROGRESS)
"""The demos of releases up to 0.7 also sent text messages about mere progress."""
_CHANNELS: Final = [*DEFAULT_CHANNELS, "sms"]


def enable(session: Session, citizen: str, locale: str) -> None:
    """Leave preferences alone that somebody has saved."""
    current = preferences.get(session, citizen, DEFAULT_ZONE)
    if current["locale"] is None and "sms" in current["offered"]:
        _save(session, citizen, locale, list(DEFAULT_CHANNELS), {ACTION: _CHANNELS})


def disable() -> None:
    """Undo `enable`, and keep the other channels that somebody has chosen since."""
    with database_of("identity").transaction() as session:
        citizen = find(session, vault, "citizen")
    with database_of("notify").transaction() as session:
        current = preferences.get(session, citizen, DEFAULT_ZONE)
        with_sms = [topic for topic in _TOPICS if "sms" in current["topics"][topic]]
        if with_sms:
            topics = {topic: [name for name in current["topics"][topic] if name != "sms"] for topic in with_sms}
            _save(session, citizen, current["locale"], current["channels"], topics)


def _save(session: Session, citizen: str, locale: str, channels: list[str], topics: dict[str, list[str]]) -> None:
    preferences.save(session, citizen, {"locale": locale, "channels": channels, "topics": topics}, DEFAULT_ZONE)
