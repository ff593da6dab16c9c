"""A circuit breaker and a rate limit for each provider. All replicas of the sender share their state in a table.

A provider that is down gets no messages for a while, each time for longer (backoff). Then it gets one message as a
probe, and the others only when it has accepted this one. A provider with a rate limit gets no more messages a minute
than that.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared

BACKOFF_SECONDS = (1, 2, 5, 10, 30)
"""For how many seconds a provider that is down gets no messages: the first time, the second time, and so on. The last
value repeats."""


@dataclass(frozen=True, slots=True)
class ProviderState:
    """Says whether a provider can be used now. After a failure we back off: it gets no messages for some seconds.

    - `failures`: how often in a row we had to back off.
    - `rests_for`: for how many more seconds the backoff lasts.
    - `allowance`: how many more messages its rate limit allows now, or None for any number.
    """

    failures: int = 0
    rests_for: float = 0.0
    allowance: float | None = None

    @property
    def is_backing_off(self) -> bool:
        return self.rests_for > 0

    def free_slots(self, max_concurrent: int, in_flight: int) -> int:
        """Return how many more messages this provider may get now. `max_concurrent` is how many it takes at the same
        time, and `in_flight` how many are being sent to it already."""
        if self.is_backing_off:
            return 0
        free = max(0, 1 - in_flight) if self.failures else max_concurrent
        return free if self.allowance is None else min(free, max(0, int(self.allowance)))


_ADD = text("INSERT INTO providers (name) SELECT unnest(CAST(:names AS text[])) ON CONFLICT DO NOTHING")
_FIND = """
    SELECT name, failures, CAST(extract(epoch FROM rests_until - now()) AS float8) AS rests_for,
        spent, CAST(extract(epoch FROM now() - spent_at) AS float8) AS since
    FROM providers WHERE name = ANY (CAST(:names AS text[])) ORDER BY name
    """
_READ = Prepared("providers", _FIND)
_READ_FOR_UPDATE = Prepared("providers_to_spend", f"{_FIND} FOR UPDATE")
_TRIP = text(
    """
    UPDATE providers SET failures = failures + 1, rests_until = now() + make_interval(secs => greatest(
        CAST(:asked AS float8), (CAST(:rests AS int[]))[least(failures + 1, cardinality(CAST(:rests AS int[])))]
    ))
    WHERE name = :name AND rests_until <= now()
    """
)
_RESET = text("UPDATE providers SET failures = 0 WHERE name = ANY (CAST(:names AS text[])) AND failures > 0")
_SPEND = text("UPDATE providers SET spent = :spent, spent_at = now() WHERE name = :name")


class CircuitBreaker:
    """Reads and changes the table of providers, which all replicas share. `limits` says how many messages each provider
    takes in a minute, or None for a provider without a limit."""

    def __init__(self, limits: Mapping[str, int | None]) -> None:
        self._limits = limits
        self._spent: dict[str, float] = {}
        self.waits_for: float | None = None
        """The number of seconds until a provider that has reached its limit takes another message. None if none has
        reached it."""

    def add(self, session: Session) -> None:
        """Add a row for each provider that has none. Call this once, before all other methods."""
        session.execute(_ADD, {"names": sorted(self._limits)})

    def read_states(self, session: Session) -> dict[str, ProviderState]:
        """Return the state of each provider. If a provider has a rate limit, the rows stay locked until the transaction
        ends, so that no two replicas use the same part of the limit."""
        statement = _READ_FOR_UPDATE if any(self._limits.values()) else _READ
        states = {}
        self.waits_for = None
        for row in statement.execute(session, {"names": sorted(self._limits)}):
            allowance = None
            if limit := self._limits[row.name]:
                # a tenth of the limit at once and the rest over the minute, so that no minute has more than the limit
                per_second = 0.9 * limit / 60
                self._spent[row.name] = max(0.0, row.spent - per_second * row.since)
                allowance = max(1.0, limit / 10) - self._spent[row.name]
                if allowance < 1:
                    self.waits_for = max(self.waits_for or 0.0, (1 - allowance) / per_second)
            states[row.name] = ProviderState(row.failures, row.rests_for, allowance)
        return states

    def spend(self, session: Session, used: Mapping[str, int]) -> None:
        """Count the messages that each provider gets against its rate limit. Call this in the same transaction as
        `read_states`."""
        for name in sorted(used):
            if self._limits[name]:
                session.execute(_SPEND, {"name": name, "spent": self._spent[name] + used[name]})


def trip(session: Session, unavailable: Mapping[str, float]) -> None:
    """Save that these providers are down, so that they get no messages for a while. `unavailable` has the seconds for
    which each provider has asked to get none. The backoff lasts at least that long."""
    for name in sorted(unavailable):
        session.execute(_TRIP, {"name": name, "asked": unavailable[name], "rests": list(BACKOFF_SECONDS)})


def reset(session: Session, names: Collection[str]) -> None:
    """Save that these providers work again, because they have accepted a message."""
    session.execute(_RESET, {"names": sorted(names)})
