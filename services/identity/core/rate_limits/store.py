"""Loads and changes rate limit buckets, the rows that count attempts. `rate_limits.domain` has the rules."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.db.rate_limits import Bucket, Rule, lock, refund, remove_full, take
from services.identity.core.rate_limits.domain import RULES

__all__ = ["Bucket", "lock", "refund", "remove_full", "spent", "take"]

_RULE_OF_NAME = {rule.name: rule for rule in RULES}
_FIND = Prepared(
    "rate_limits",
    """
    SELECT known.rule, known.full_at
    FROM unnest(CAST(:rules AS text[]), CAST(:keys AS text[])) AS asked (rule, key_hash)
    JOIN rate_limits AS known ON known.rule = asked.rule AND known.key_hash = asked.key_hash
    WHERE known.full_at > :now
    """,
)


def spent(session: Session, buckets: Iterable[Bucket], now: datetime) -> frozenset[Rule]:
    """Return the rate limits that are exhausted in these buckets. This does not count as an attempt."""
    requested = list(buckets)
    keys = {
        "rules": [bucket.rule.name for bucket in requested],
        "keys": [bucket.key_hash for bucket in requested],
        "now": now,
    }
    rows = _FIND.execute(session, keys) if requested else ()
    return frozenset(_RULE_OF_NAME[row.rule] for row in rows if _RULE_OF_NAME[row.rule].is_exhausted(row.full_at, now))
