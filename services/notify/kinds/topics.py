"""The topics by which people choose which notifications they get. Each kind of notification has one
(`services.notify.kinds.table`)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from services.notify.domain import BY_HAND

ACTION: Final = "action"
PROGRESS: Final = "progress"
DRAFTS: Final = "drafts"
RATING: Final = "rating"
WORK: Final = "work"

TOPICS: Final = (ACTION, PROGRESS, DRAFTS, RATING, WORK)

OPTIONAL: Final = tuple(topic for topic in TOPICS if topic != ACTION)
"""The topics that people may switch off. They may also get them in a digest, or after their quiet hours. Only
notifications that demand action are not among them."""

DIGEST: Final = "digest"
"""The event type of a digest. A digest may contain notifications about all topics of `OPTIONAL`."""

WORK_DIGEST: Final = "work.digest"
"""The event type of the message that staff get each working day. It lists the escalations since the last one."""

DIGESTS: Final = (DIGEST, WORK_DIGEST)

BY_LETTER: Final = (ACTION, PROGRESS)
"""The topics about which letters may be sent. For other topics, a letter would arrive too late."""


def channels_for(topic: str, offered: Sequence[str]) -> list[str]:
    """Return those of the `offered` channels on which notifications about this topic may be sent."""
    return [channel for channel in offered if channel not in BY_HAND or topic in BY_LETTER]
