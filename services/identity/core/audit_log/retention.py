"""Retention of the audit log: prunes entries when they are old enough. The hash chain of the other entries can still be
verified.

Entries are removed in segments, each in its own transaction: the segment's hashes are verified, its last hash is saved
encrypted, and then its entries are deleted. A segment that was tampered with is never removed, because it is the only
proof of the change.

Old entries are deleted as rows. Partitions would be faster to drop, but PostgreSQL has no unique key across them, and
we need a unique key to recognise an entry that is delivered twice.
"""

from __future__ import annotations

import logging
from datetime import datetime

from chassis.db.database import Database, Session
from services.identity.core import metrics
from services.identity.core.audit_log import prune_records, store
from services.identity.core.audit_log.domain import FIRST, Cut, Link, retention_cutoff
from services.identity.core.audit_log.hash_chain import ChainHeadInvalid, link_error, load_end
from services.identity.core.audit_log.prune_records import CutTampered
from services.identity.core.encryption import Cipher

log = logging.getLogger(__name__)

SEGMENT = 10_000
"""How many entries of the access log are removed in one transaction. If the process is stopped before the end of it,
only a second's work is lost."""
BATCH = 1_000


class ChainBroken(Exception):
    """Old entries of the access log cannot be removed, because somebody has changed or deleted one of them. The
    argument says which."""


def prune(database: Database, cipher: Cipher, years: int, now: datetime) -> int:
    """Remove the entries of the access log that are more than `years` old, and return how many there were. If several
    replicas of the service do this at the same time, only one removes entries."""
    before, count = retention_cutoff(now, years), 0
    try:
        while True:
            with database.transaction() as session:
                done = _cut_segment(session, cipher, before, now)
            if not done:
                break
            count += done
            metrics.access_log_pruned.inc(done)
    except (ChainBroken, CutTampered, ChainHeadInvalid) as error:
        metrics.access_log_prune_failed.set(1)
        log.error("old entries of the access log cannot be removed: %s; see docs/operate/run/access-log.md", error)  # noqa: TRY400
        return count
    metrics.access_log_prune_failed.set(0)
    return count


def _cut_segment(session: Session, cipher: Cipher, before: datetime, now: datetime) -> int:
    if not store.try_lock_cuts(session):
        return 0
    previous = prune_records.load_last(session, cipher)
    start = previous.last if previous else FIRST
    last = _walk(session, start, load_end(session, cipher), before)
    if last == start:
        return 0
    prune_records.save(session, cipher, Cut.after(previous, last, before, now))
    return last.position - start.position


def _walk(session: Session, link: Link, end: Link, before: datetime) -> Link:
    """Return the position and hash (`Link`) up to which entries can be removed now, because they are old enough. Their
    hashes are checked for this.

    Entries are removed in the order of their positions. An old entry that was added late stands behind younger ones,
    and is removed together with them.
    """
    until = min(link.position + SEGMENT, end.position)
    while link.position < until:
        rows = store.load_chained(session, link.position, min(BATCH, until - link.position))
        for stored, entry in rows:
            if entry.at >= before:
                return link
            following = link.followed_by(entry)
            if (problem := link_error(stored, following)) is not None:
                raise ChainBroken(problem)
            link = following
        if not rows:
            raise ChainBroken(f"entry {link.position + 1} is missing")
    return link
