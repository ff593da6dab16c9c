"""The platform's clock, guarded against clock skew. `now()` is this machine's clock, unless it is wrong.

A machine's clock may be hours ahead, for example after a start, until it is synchronised. Then tokens of other replicas
would look expired, and cases would end early. So each process also knows the time of its service's database, which all
replicas share. It reads that time whenever it checks whether the database can write (`chassis.db.postgres`), at least
once a minute, and counts the seconds in between. The gateway has no database, and reads the time from each response of
a service.

If only one of the two clocks is changed, `now()` goes on as before. If both are, because the database is on the same
machine, nothing can tell that they are wrong.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Final

log = logging.getLogger(__name__)

TOLERANCE: Final = timedelta(seconds=5)
"""Two clocks that differ by less than this count as equal. It leaves room for the delay of a slow response."""

MAX_SKEW: Final = timedelta(minutes=5)
"""If this machine's clock and the shared one differ by more, one of them is wrong. This process then does no work that
is due."""

STALE_SECONDS: Final = 60.0


def _machine() -> datetime:
    return datetime.now(UTC)


class Clock:
    """Compares this machine's clock with the shared one, and knows the right time. `machine` returns this machine's
    time, and `monotonic` counts seconds that no change of a clock affects."""

    def __init__(
        self, machine: Callable[[], datetime] = _machine, monotonic: Callable[[], float] = time.monotonic
    ) -> None:
        self._machine = machine
        self._monotonic = monotonic
        self._trusted: tuple[datetime, float] | None = None
        """A moment at which the time was known, and how many seconds had passed then."""
        self._observed: tuple[datetime, float] | None = None
        """The time that the shared clock has shown last, right or wrong, and how many seconds had passed then."""
        self._was_wrong = False

    def now(self) -> datetime:
        """Return the right time, even if this machine's clock is wrong."""
        machine = self._machine()
        if self._trusted is not self._observed:
            # this machine's clock may have been corrected since
            self._follow_shared()
        if self._trusted is None:
            return machine
        trusted = self._since(self._trusted)
        return machine if abs(machine - trusted) < TOLERANCE else trusted

    def timestamp(self) -> float:
        """Return the time in seconds since 1970."""
        return self.now().timestamp()

    def observe(self, shared: datetime) -> None:
        """Save what the shared clock shows at this moment. The first time that is observed counts as right."""
        self._observed = shared, self._monotonic()
        self._follow_shared()

    def _follow_shared(self) -> None:
        """Take the shared clock's time if it goes on as before, or if this machine's clock supports it.

        A machine that is a little off still supports it, as in `is_in_sync`. Otherwise a wrong time that was observed
        at the start would outlast its correction. But a machine that agrees with the time so far outvotes the shared
        clock.
        """
        if self._trusted is None or self._observed is None:
            self._trusted = self._observed
            return
        machine, shared, trusted = self._machine(), self._since(self._observed), self._since(self._trusted)
        tolerance = TOLERANCE if abs(machine - trusted) < TOLERANCE else MAX_SKEW
        if abs(shared - trusted) < TOLERANCE or abs(shared - machine) <= tolerance:
            self._trusted = self._observed

    def is_stale(self) -> bool:
        """Whether the shared clock should be read again. It may have been wrong, and was corrected."""
        return self._observed is None or self._monotonic() - self._observed[1] > STALE_SECONDS

    def ahead(self) -> timedelta | None:
        """Return how far this machine's clock is ahead of the shared one, or None if that was never observed."""
        return None if self._observed is None else self._machine() - self._since(self._observed)

    def is_in_sync(self) -> bool:
        """Whether this machine's clock agrees with the shared one. While it does not, nothing may happen here that
        cannot be undone, such as the end of a case. Other replicas do it, or it waits."""
        ahead = self.ahead()
        is_wrong = ahead is not None and abs(ahead) > MAX_SKEW
        if is_wrong != self._was_wrong:
            self._was_wrong = is_wrong
            if is_wrong:
                log.error("this machine's clock is %s ahead of the database's, so what is due waits here", ahead)
            else:
                log.warning("this machine's clock agrees with the database's again")
        return not is_wrong

    def _since(self, known: tuple[datetime, float]) -> datetime:
        return known[0] + timedelta(seconds=self._monotonic() - known[1])


_clock = Clock()
now = _clock.now
timestamp = _clock.timestamp
observe = _clock.observe
ahead = _clock.ahead
is_stale = _clock.is_stale
is_in_sync = _clock.is_in_sync
