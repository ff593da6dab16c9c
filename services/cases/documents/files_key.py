"""Claims ONEHALL_FILES_KEY for the processes that store files. They have no database, and `cases` has not their key."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.keys import store as keys
from onehall.contracts.errors import NotPermitted
from services.cases.core.transaction import Transaction

_FILES: Final = """
    SELECT 1 FROM attachments WHERE status IN ('received', 'clean')
    UNION ALL SELECT 1 FROM result_seals WHERE sha256 IS NOT NULL
    UNION ALL SELECT 1 FROM proof_seals WHERE sha256 IS NOT NULL
"""
_MAX_COUNTED: Final = 10_000


def claim_files_key(tx: Transaction, held: list[str], is_starting: bool) -> list[str]:
    """Return the ids of the keys that stored files need, and that the caller lacks.

    `held` has the ids of the caller's keys, the current one first. A starting process that lacks a key claims nothing,
    because its own may be a typing error.
    """
    if tx.actor.role != "system":
        raise NotPermitted("claim_files_key")
    missing = keys.list_missing(tx.session, "files", held)
    if not (missing and is_starting):
        claim(tx.session, held[0])
    return missing


def claim(session: Session, key_id: str) -> None:
    """Claim the key. At its first use, all files that exist are left for `onehall key reseal`."""
    keys.claim(session, "files", key_id)
    if any(key.ref == ("files", key_id) and key.files_left is None for key in keys.list_keys(session)):
        keys.save_files_left(session, key_id, _estimate_files(session))


def _estimate_files(session: Session) -> int:
    """Counting millions of rows would time out, and the gateway stores no file until its claim succeeds. So a large
    number is the planner's estimate, until `onehall key reseal` has counted the store."""
    capped = text(f"SELECT count(*) FROM ({_FILES} LIMIT {_MAX_COUNTED}) AS files")  # noqa: S608 - constants
    count: int = session.execute(capped).scalar_one()
    if count < _MAX_COUNTED:
        return count
    (explained,) = session.execute(text(f"EXPLAIN (FORMAT JSON) {_FILES}")).scalar_one()
    return max(count, int(explained["Plan"]["Plan Rows"]))
