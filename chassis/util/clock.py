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

CLOSE: Final = timedelta(seconds=5)
"""Two clocks that differ by less than this count as equal. It leaves room for the delay of a slow response."""

WRONG: Final = timedelta(minutes=5)
"""If this machine's clock and the shared one differ by more, one of them is wrong. This process then does no work that
is due."""

OLD_SECONDS: Final = 60.0


def _machine() -> datetime:
    return datetime.now(UTC)


class Clock:
    """Compares this machine's clock with the shared one, and knows the right time. `machine` returns this machine's
    time, and `passed` counts seconds that no change of a clock affects."""

    def __init__(
        self, machine: Callable[[], datetime] = _machine, passed: Callable[[], float] = time.monotonic
    ) -> None:
        self._machine = machine
        self._passed = passed
        self._right: tuple[datetime, float] | None = None
        """A moment at which the time was known, and how many seconds had passed then."""
        self._heard: tuple[datetime, float] | None = None
        """The time that the shared clock has shown last, right or wrong, and how many seconds had passed then."""
        self._was_wrong = False

    def now(self) -> datetime:
        """Return the right time, even if this machine's clock is wrong."""
        machine = self._machine()
        if self._right is not self._heard:
            # this machine's clock may have been corrected since
            self._follow_shared()
        if self._right is None:
            return machine
        right = self._since(self._right)
        return machine if abs(machine - right) < CLOSE else right

    def timestamp(self) -> float:
        """Return the time in seconds since 1970."""
        return self.now().timestamp()

    def hear(self, shared: datetime) -> None:
        """Save what the shared clock shows at this moment. The first time that is observed counts as right."""
        self._heard = shared, self._passed()
        self._follow_shared()

    def _follow_shared(self) -> None:
        """Take the shared clock's time if it goes on as before, or if this machine's clock supports it.

        A machine that is a little off still supports it, as in `is_sure`. Otherwise a wrong time that was observed at
        the start would outlast its correction. But a machine that agrees with the time so far outvotes the shared
        clock.
        """
        if self._right is None or self._heard is None:
            self._right = self._heard
            return
        machine, shared, right = self._machine(), self._since(self._heard), self._since(self._right)
        tolerance = CLOSE if abs(machine - right) < CLOSE else WRONG
        if abs(shared - right) < CLOSE or abs(shared - machine) <= tolerance:
            self._right = self._heard

    def is_old(self) -> bool:
        """Whether the shared clock should be read again. It may have been wrong, and was corrected."""
        return self._heard is None or self._passed() - self._heard[1] > OLD_SECONDS

    def ahead(self) -> timedelta | None:
        """Return how far this machine's clock is ahead of the shared one, or None if that was never observed."""
        return None if self._heard is None else self._machine() - self._since(self._heard)

    def is_sure(self) -> bool:
        """Whether this machine's clock agrees with the shared one. While it does not, nothing may happen here that
        cannot be undone, such as the end of a case. Other replicas do it, or it waits."""
        ahead = self.ahead()
        is_wrong = ahead is not None and abs(ahead) > WRONG
        if is_wrong != self._was_wrong:
            self._was_wrong = is_wrong
            if is_wrong:
                log.error("this machine's clock is %s ahead of the database's, so what is due waits here", ahead)
            else:
                log.warning("this machine's clock agrees with the database's again")
        return not is_wrong

    def _since(self, known: tuple[datetime, float]) -> datetime:
        return known[0] + timedelta(seconds=self._passed() - known[1])


_clock = Clock()
now = _clock.now
timestamp = _clock.timestamp
hear = _clock.hear
ahead = _clock.ahead
is_old = _clock.is_old
is_sure = _clock.is_sure
