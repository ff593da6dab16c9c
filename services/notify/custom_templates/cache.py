"""An in-memory cache of the templates that operators have published, for code that renders messages. Its TTL is half a
minute."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping

from chassis.db.database import Database
from services.notify.custom_templates import store
from services.notify.custom_templates.store import EVERYWHERE, Text

TTL_SECONDS = 30.0


def chosen(published: Mapping[tuple[str, str], Text], event: str, channel: str) -> Text | None:
    """Return the operators' text for this event and channel. If there is none, return their text for all channels.
    Return None if there is neither, so that the text of the release is used."""
    return published.get((event, channel)) or published.get((event, EVERYWHERE))


class TemplateCache:
    """Caches the texts that operators have published. They are read from the database again when they are too old.
    `now` is a monotonic clock in seconds. All methods may wait for the database."""

    def __init__(self, database: Database, now: Callable[[], float] = time.monotonic) -> None:
        self._database = database
        self._now = now
        self._published: Mapping[tuple[str, str], Text] = {}
        self._until = 0.0
        self._refreshing = threading.Lock()

    def is_fresh(self) -> bool:
        return self._now() < self._until

    def refresh(self) -> None:
        """Read the texts from the database, unless they are still fresh. If many messages need this at the same moment,
        the texts are read only once."""
        with self._refreshing:
            if self.is_fresh():
                return
            with self._database.transaction() as session:
                self._published = store.list_published(session)
            self._until = self._now() + TTL_SECONDS

    def of(self, event: str, channel: str) -> Text | None:
        return chosen(self._published, event, channel)

    def version(self, event: str, version: int) -> Text | None:
        """Return a certain version of a text, even if it is not published."""
        with self._database.transaction() as session:
            return store.find(session, event, version)
