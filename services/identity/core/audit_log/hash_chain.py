"""The hash chain of the audit log: gives new entries their position and hash, and verifies the whole chain. Only one
process at a time chains entries. Metrics and log messages call this "sealing".

The head of the chain, its last position and hash, is also saved encrypted. So somebody who can write to the database
but does not have the key cannot make a truncated or changed log that passes verification.

Entries are chained in batches, because a lock for each entry would allow only some hundreds of accesses a second.
Somebody who has the database and the key can make a new chain.
"""

from __future__ import annotations

import json
import logging
from collections.abc import Callable
from dataclasses import dataclass

from chassis.db.database import Database, Session
from services.identity.core import metrics
from services.identity.core.audit_log import prune_records, store
from services.identity.core.audit_log.domain import FIRST, Cut, Link
from services.identity.core.audit_log.prune_records import CutTampered
from services.identity.core.encryption import Cipher, DecryptionError

log = logging.getLogger(__name__)

PURPOSE = "access-log"
BATCH = 1_000
VERIFY_BATCH = 200
"""The daily check runs in the service, whose other calls wait while it hashes a batch."""


class ChainHeadInvalid(Exception):
    """The encrypted record of the access log's last hash is missing although there are entries with hashes, or it
    cannot be decrypted. The argument says which."""


def chain_new_entries(database: Database, cipher: Cipher) -> int:
    """Give new entries of the access log their position and hash, and return how many there were.

    If the encrypted record of the last hash is missing or wrong, somebody may have changed the log. Then no entry gets
    a hash, because that would hide the change.
    """
    count = 0
    try:
        while True:
            with database.transaction() as session:
                waiting = store.count_unchained(session)
                done = _chain_batch(session, cipher) if waiting else 0
                metrics.access_log_unsealed.set(waiting - done)
            count += done
            if done < BATCH:
                break
    except ChainHeadInvalid as error:
        metrics.access_log_seal_failed.set(1)
        log.error("new entries of the access log cannot be sealed: %s; see docs/operate/run/access-log.md", error)  # noqa: TRY400
        return count
    metrics.access_log_seal_failed.set(0)
    return count


def _chain_batch(session: Session, cipher: Cipher) -> int:
    if not store.try_lock(session):
        return 0
    new = store.load_unchained(session, BATCH)
    link, links = load_end(session, cipher), []
    for entry in new:
        link = link.followed_by(entry)
        links.append(link)
    if links:
        store.save_links(session, [entry.id for entry in new], links)
        save_end(session, cipher, link)
    return len(new)


def load_end(session: Session, cipher: Cipher) -> Link:
    """Return the last position and hash of the access log, from their encrypted record. Raise `ChainHeadInvalid` if the
    record is missing or cannot be decrypted."""
    encrypted, last = store.load_head(session)
    return _decrypt_head(cipher, encrypted, last)


def save_end(session: Session, cipher: Cipher, link: Link) -> None:
    store.save_head(session, cipher.encrypt(json.dumps([link.position, link.hash.hex()]).encode()))


def _decrypt_head(cipher: Cipher, encrypted: bytes | None, last: int) -> Link:
    if encrypted is None:
        if last:
            raise ChainHeadInvalid("the sealed record of the last entry is missing")
        return FIRST
    try:
        position, digest = json.loads(cipher.decrypt(encrypted))
    except DecryptionError as error:
        raise ChainHeadInvalid(
            "the sealed record of the last entry cannot be opened: it was altered, or sealed with another key"
        ) from error
    return Link(position, bytes.fromhex(digest))


@dataclass(frozen=True, slots=True)
class Report:
    """The result of a check of the access log's hashes. `problem` says where the first error is, or is None. `end` is
    the last position and hash before the error.

    `unchained` is how many new entries have no hash yet. `cut` is the last removal of old entries, if there was one.
    """

    end: Link
    unchained: int
    problem: str | None = None
    cut: Cut | None = None


def verify(
    database: Database, cipher: Cipher, known: Link | None = None, on_progress: Callable[[int], None] = lambda _: None
) -> Report:
    """Verify the hash chain of the whole access log, in several transactions. Entries may be added and old ones removed
    during the check.

    `known` is the `end` of an earlier report, and the log must still contain it. Without `known`, the check cannot
    notice that somebody has rolled back the whole log, together with the encrypted record of its end, to an earlier
    state. If the entry of `known` is so old that it was removed, it is not checked.

    `on_progress` gets the position that the check has reached, after each batch.
    """
    link, cut, problem, is_last, unchained = FIRST, None, None, False, 0
    while not is_last:
        with database.transaction() as session:
            problem, is_last, following = _walk(session, cipher, link, known)
            # read the last removal after the entries, so that it is known if entries were removed during this check
            newest = store.load_newest_cut(session)
            if newest is not None and newest[0].last.position > link.position:
                problem, is_last, cut = _check_cuts(session, cipher)
                following = cut.last if cut else link
            link = following
            unchained = store.count_unchained(session) if is_last else 0
        on_progress(link.position)
    if problem is None and known is not None and known.position > link.position:
        problem = f"entries {link.position + 1} to {known.position}, which were there before, are missing at the end"
    return Report(link, unchained, problem, cut)


def _check_cuts(session: Session, cipher: Cipher) -> tuple[str | None, bool, Cut | None]:
    try:
        return None, False, prune_records.check_all(session, cipher)
    except CutTampered as error:
        return str(error), True, None


def _walk(session: Session, cipher: Cipher, link: Link, known: Link | None) -> tuple[str | None, bool, Link]:
    """Check the hashes of the next entries of the access log. Return the error or None, whether the check is complete,
    and the last position and hash without an error."""
    encrypted, last = store.load_head(session)
    try:
        end = _decrypt_head(cipher, encrypted, last)
    except ChainHeadInvalid as error:
        return str(error), True, link
    if last > end.position:
        return f"entry {end.position + 1} was not added by OneHall: it comes after the last sealed entry", True, link
    rows = store.load_chained(session, link.position, VERIFY_BATCH)
    # leave out entries that got their hash after we read the end. They belong to the next batch
    for stored, entry in ((stored, entry) for stored, entry in rows if stored.position <= end.position):
        following = link.followed_by(entry)
        if (problem := link_error(stored, following) or _known_link_error(stored, known)) is not None:
            return problem, True, link
        link = following
    if rows and link.position < end.position:
        return None, False, link
    return _end_error(link, end), True, link


def link_error(stored: Link, expected: Link) -> str | None:
    """Return what is wrong with an entry's position and hash, or None. `stored` is what the database has, and
    `expected` is what we have calculated from all entries up to this one."""
    if stored.position != expected.position:
        return f"entry {expected.position} is missing"
    if stored.hash != expected.hash:
        return f"entry {stored.position} was altered, or is not the one that was there"
    return None


def _known_link_error(stored: Link, known: Link | None) -> str | None:
    if known is not None and stored.position == known.position and stored.hash != known.hash:
        return f"entry {stored.position} is not the one that was there before"
    return None


def _end_error(link: Link, end: Link) -> str | None:
    if link.position < end.position:
        return f"entries {link.position + 1} to {end.position} are missing at the end"
    return None if link.hash == end.hash else f"entry {link.position} is not the one that was sealed as the end"
