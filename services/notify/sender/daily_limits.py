"""Keeps a part of a provider's daily limits free for one-time codes, without which people cannot sign in.

The provider counts all messages alike, and refuses everything at its limit. So notifications stop earlier, and offers,
of which one list causes thousands, stop before other notifications do.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Database
from chassis.domain.working_days import LOCAL
from chassis.util import clock
from services.notify.channels.base import DailyLimitReached, Interrupted, Message, NotSent
from services.notify.kinds.table import OF_ITEMS, OF_TICKETS

log = logging.getLogger(__name__)

BOOKING_SHARE: Final = 0.9
"""News of a booking may be useless tomorrow, so it stops last."""
NOTIFICATION_SHARE: Final = 0.8
BULK_SHARE: Final = 0.5
CODES_PER_NUMBER: Final = 10
"""How many codes `identity` sends to one number in a day, at most."""

_RESERVE: Final = text(
    """
    UPDATE providers SET counted_on = :today, day_count = CASE WHEN counted_on = :today THEN day_count + 1 ELSE 1 END
    WHERE name = :name AND (counted_on IS DISTINCT FROM :today OR :is_urgent OR day_count < :ceiling)
    """
)
_RELEASE: Final = text("UPDATE providers SET day_count = day_count - 1 WHERE name = :name AND counted_on = :today")
# messages that are claimed together are saved as sent only later, so those ahead of this one count, too
_COUNT_TO_RECIPIENT: Final = text(
    """
    SELECT count(*) FROM deliveries AS this JOIN deliveries AS sent USING (recipient)
    WHERE this.id = CAST(:id AS uuid) AND (
        sent.provider = :name AND sent.sent_at >= :midnight
        OR sent.channel = this.channel AND sent.locked_until > now()
            AND (sent.created_at, sent.id) < (this.created_at, this.id)
    )
    """
)


@dataclass(frozen=True, slots=True)
class DailyLimit:
    """How many messages a provider accepts in a day. None means that nobody has set such a limit."""

    total: int | None = None
    per_number: int | None = None


class DailyLimits:
    """Counts in the table of providers, which all replicas share. A provider without limits costs no statement."""

    def __init__(self, database: Database, limits: Mapping[str, DailyLimit]) -> None:
        self._database = database
        self._limits = limits
        self._logged_on: dict[tuple[str, int], date] = {}

    @asynccontextmanager
    async def counting(self, provider: str, message: Message, *, is_urgent: bool) -> AsyncIterator[None]:
        """Count the message that is sent inside. Raise `DailyLimitReached` if it has to wait. Urgent ones never do."""
        limit = self._limits.get(provider, DailyLimit())
        now = clock.now().astimezone(LOCAL)
        if limit.per_number and not is_urgent:
            await asyncio.to_thread(self._require_room_at_number, provider, message, limit.per_number, now)
        if not limit.total:
            yield
            return
        await asyncio.to_thread(self._reserve, provider, _find_ceiling(message, limit.total), is_urgent, now)
        try:
            yield
        except NotSent as error:
            # an interrupted message may have been sent
            if not isinstance(error, Interrupted):
                await asyncio.to_thread(self._release, provider, now.date())
            raise

    def _require_room_at_number(self, provider: str, message: Message, limit: int, now: datetime) -> None:
        values = {"id": message.id, "name": provider, "midnight": _start_of_day(now)}
        with self._database.transaction() as session:
            sent = session.execute(_COUNT_TO_RECIPIENT, values).scalar_one()
        if sent >= max(limit - CODES_PER_NUMBER, limit // 2):
            raise _wait_until_tomorrow(now)

    def _reserve(self, provider: str, ceiling: int, is_urgent: bool, now: datetime) -> None:
        values = {"name": provider, "today": now.date(), "ceiling": ceiling, "is_urgent": is_urgent}
        with self._database.transaction() as session:
            if session.execute(_RESERVE, values).rowcount:
                return
        if self._logged_on.get((provider, ceiling)) != now.date():
            self._logged_on[provider, ceiling] = now.date()
            log.warning("%s has got %d messages today; the rest of its daily limit is reserved", provider, ceiling)
        raise _wait_until_tomorrow(now)

    def _release(self, provider: str, today: date) -> None:
        with self._database.transaction() as session:
            session.execute(_RELEASE, {"name": provider, "today": today})


def _find_ceiling(message: Message, total: int) -> int:
    if message.template in OF_TICKETS:
        return int(total * BOOKING_SHARE)
    share = BULK_SHARE if message.template in OF_ITEMS else NOTIFICATION_SHARE
    return int(total * share)


def _start_of_day(now: datetime) -> datetime:
    return datetime.combine(now.date(), time.min, now.tzinfo)


def _wait_until_tomorrow(now: datetime) -> DailyLimitReached:
    return DailyLimitReached((_start_of_day(now) + timedelta(days=1) - now).total_seconds())
