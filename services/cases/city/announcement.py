"""Announces the city to `rating` and `notify`, which keep a copy (`chassis.domain.city_replica`).

It is announced when a process has loaded it, and not by the transaction that saves it: it also depends on the places
file and on the catalogue. A change that was saved while `cases` was down is announced when it starts.
"""

from __future__ import annotations

import hashlib
import time
from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.domain import city_replica
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.city import City
from services.cases.catalogue import handovers

REPEAT_AFTER: Final = timedelta(days=1)
"""An unchanged city is announced again after this time, in case a service has missed it. It is not sooner, because
every event stays in the history."""
REPEAT_AT_START_AFTER: Final = timedelta(minutes=1)
"""A restart of `cases` announces the city again, but once for all its replicas."""
_CHECK_SECONDS: Final = 3_600

# editions follow the clock, so that they go on rising if this database alone is restored
_CLAIM: Final = text(
    """
    INSERT INTO city_announcement AS last (edition, revision, digest, announced_at)
    VALUES (CAST(extract(epoch FROM now()) * 1000 AS bigint), :revision, :digest, now())
    ON CONFLICT (id) DO UPDATE SET edition = greatest(last.edition + 1, excluded.edition),
        revision = excluded.revision, digest = excluded.digest, announced_at = excluded.announced_at
    WHERE last.revision <= excluded.revision
        AND (last.digest <> excluded.digest OR last.announced_at < now() - :repeat_after)
    RETURNING edition
    """
)


def announce(session: Session, city: City, revision: int, repeat_after: timedelta = REPEAT_AFTER) -> None:
    """Announce the city as it is at this revision of the catalogue, unless the last announcement has the same content,
    or comes from a replica that knew a later revision."""
    content = city_replica.content_of(city, handovers.load_history(session))
    values = {"revision": revision, "digest": hashlib.sha256(content.encode()).hexdigest()}
    edition = session.execute(_CLAIM, values | {"repeat_after": repeat_after}).scalar()
    for event in city_replica.events_of(content, edition) if edition else ():
        outbox.add(session, event, sequence=event.part, actor=SYSTEM)


class Announcer:
    """Remembers what this process has announced, so that an unchanged city costs one statement an hour."""

    def __init__(self) -> None:
        self._last: tuple[str, int] | None = None
        self._next_check = 0.0

    def announce(self, database: Database, city: City, revision: int) -> None:
        if self._last == (city["tag"], revision) and time.monotonic() < self._next_check:
            return
        with database.transaction() as session:
            announce(session, city, revision, REPEAT_AFTER if self._last else REPEAT_AT_START_AFTER)
        self._last, self._next_check = (city["tag"], revision), time.monotonic() + _CHECK_SECONDS


ANNOUNCER: Final = Announcer()
