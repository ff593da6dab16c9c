"""Rate limits: how often somebody may try something, for example enter a code.

A rule allows `burst` attempts, and one more after each `refill`. The attempts of one person or address are counted in a
bucket. For each bucket we store one timestamp: when it will be full again (the generic cell rate algorithm).

A service that uses limits has the table of `chassis.tables.create_rate_limits`. The table has only a hash of the person
or address that a bucket belongs to.

The library `limits` would need another data store.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from ipaddress import IPv6Address
from typing import NamedTuple

from prometheus_client import Counter
from sqlalchemy import text

from chassis.db.database import Session
from chassis.util.clock import MAX_SKEW
from onehall.contracts.ip_addresses import parse_ip

reached = Counter(
    "onehall_limits_reached", "Attempts, such as sign-ins, that were refused because a rate limit was reached", ["rule"]
)


@dataclass(frozen=True, slots=True)
class Rule:
    """A rate limit: `burst` attempts at once, and one more after each `refill`. `name` is used in the metric, the table
    and the alert."""

    name: str
    burst: int
    refill: timedelta

    def __post_init__(self) -> None:
        reached.labels(self.name)

    @property
    def seconds(self) -> int:
        """After how many seconds one more attempt is allowed, if the limit was reached."""
        return max(1, int(self.refill.total_seconds()))

    def is_exhausted(self, full_at: datetime, now: datetime) -> bool:
        """Whether no attempt is left in a bucket that will be full at `full_at`. If `full_at` is later than the rule
        allows, it was saved while a clock was wrong, and is ignored."""
        latest = now + self.burst * self.refill
        return latest - self.refill < full_at <= latest + MAX_SKEW


class Bucket(NamedTuple):
    rule: Rule
    key_hash: str


_IPV6_SUBSCRIBER = 64


def client_network(ip: str) -> str:
    """Return the network that a client's IP address belongs to, so that its attempts are counted together. This is the
    whole IPv4 address, or the /64 of an IPv6 address, within which a subscriber can change the address at will."""
    try:
        parsed = parse_ip(ip)
    except ValueError:
        return ip
    if not isinstance(parsed, IPv6Address):
        return str(parsed)
    return str(IPv6Address(int(parsed) >> _IPV6_SUBSCRIBER << _IPV6_SUBSCRIBER))


_NOW = "CAST(:now AS timestamptz)"
_BURST = (
    "(SELECT max(burst) FROM unnest(CAST(:rules AS text[]), CAST(:bursts AS int[])) AS limits (rule, burst)"
    " WHERE limits.rule = EXCLUDED.rule)"
)
_LATEST = f"({_NOW} + (EXCLUDED.full_at - {_NOW}) * {_BURST})"
"""The SQL expression for the time at which a bucket will be full if all its attempts are used up."""

# a bucket with no attempt left is not changed, and so it is not returned. A time that is later than the rule can reach
# is ignored, as in `is_exhausted`
_TAKE = text(
    f"""
    INSERT INTO rate_limits AS known (rule, key_hash, full_at)
    SELECT rule, key_hash, {_NOW} + refill
    FROM unnest(CAST(:rules AS text[]), CAST(:keys AS text[]), CAST(:refills AS interval[]))
        AS asked (rule, key_hash, refill)
    ON CONFLICT (rule, key_hash) DO UPDATE
    SET full_at = EXCLUDED.full_at
        + CASE WHEN known.full_at > {_NOW} AND known.full_at <= {_LATEST} THEN known.full_at - {_NOW} ELSE '0' END
    WHERE known.full_at + (EXCLUDED.full_at - {_NOW}) <= {_LATEST}
        OR known.full_at > {_LATEST} + CAST(:wrong AS interval)
    RETURNING rule, key_hash
    """  # noqa: S608
)

_REFUND = text(
    """
    UPDATE rate_limits SET full_at = full_at - refill
    FROM unnest(CAST(:rules AS text[]), CAST(:keys AS text[]), CAST(:refills AS interval[]))
        AS given (rule, key_hash, refill)
    WHERE rate_limits.rule = given.rule AND rate_limits.key_hash = given.key_hash
    """
)

_LOCK = text(
    """
    SELECT FROM rate_limits AS known
    JOIN unnest(CAST(:rules AS text[]), CAST(:keys AS text[])) AS asked (rule, key_hash)
        ON known.rule = asked.rule AND known.key_hash = asked.key_hash
    ORDER BY known.rule, known.key_hash FOR UPDATE OF known
    """
)

# rows that are locked are left for the next run, because a DELETE locks rows in no defined order
_REMOVE_FULL = text(
    "DELETE FROM rate_limits WHERE ctid IN (SELECT ctid FROM rate_limits WHERE full_at <= :now FOR UPDATE SKIP LOCKED)"
)


def take(session: Session, buckets: Iterable[Bucket], now: datetime) -> frozenset[Rule]:
    """Count one attempt in each of these buckets, with one SQL statement. Return the rules whose limit was reached, so
    that the caller refuses the attempt.

    Call this before you check a guess. Then many guesses at the same time are counted one after the other, and none
    escapes the count.
    """
    # always in the same order, so that two callers with the same buckets never wait for each other
    ordered = sorted(buckets, key=lambda bucket: (bucket.rule.name, bucket.key_hash))
    values = _columns(ordered) | {"bursts": [bucket.rule.burst for bucket in ordered], "now": now, "wrong": MAX_SKEW}
    taken = {row.rule for row in session.execute(_TAKE, values)} if ordered else set()
    return frozenset(bucket.rule for bucket in ordered if bucket.rule.name not in taken)


def refund(session: Session, buckets: Iterable[Bucket]) -> None:
    """Refund an attempt that was counted in these buckets, because the call turned out not to be a guess."""
    ordered = sorted(buckets, key=lambda bucket: (bucket.rule.name, bucket.key_hash))
    if ordered:
        session.execute(_REFUND, _columns(ordered))


def lock(session: Session, buckets: Iterable[Bucket]) -> None:
    """Lock these buckets until the transaction ends. This is for a transaction that may call `refund` after it has
    locked other rows, so that it cannot deadlock."""
    columns = _columns(list(buckets))
    if columns["rules"]:
        session.execute(_LOCK, {"rules": columns["rules"], "keys": columns["keys"]})


def remove_full(session: Session, now: datetime) -> None:
    session.execute(_REMOVE_FULL, {"now": now})


def _columns(buckets: list[Bucket]) -> dict[str, list[object]]:
    return {
        "rules": [bucket.rule.name for bucket in buckets],
        "keys": [bucket.key_hash for bucket in buckets],
        "refills": [bucket.rule.refill for bucket in buckets],
    }
