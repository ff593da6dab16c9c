"""The findings about keys and old plaintext that `cases` and `rating` have in common."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.config import demo_mode
from chassis.crypto.key_ids import KeyService, describe, find_configured, service_of
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from chassis.keys import store
from chassis.keys.store import KnownKey

# by standard input, because a container does not see the operator's files
_VERIFY: Final = "onehall key verify - <COPY"
_PLAINTEXT_REMOVED_AT: Final = text("SELECT max(rewritten_at) FROM converted_tables")


def check_keys(service: KeyService, known: Sequence[KnownKey]) -> list[Finding]:
    found = []
    configured = {key for key in find_configured(os.environ) if service_of(key.kind) == service}
    unverified = (store.select_to_keep(known) | configured) - {key.ref for key in known if key.is_verified}
    if unverified and not demo_mode.is_demo():
        found.append(Finding(State.NOTE, "keys-unverified", {"keys": describe(unverified)}, next=_VERIFY))
    if lost := [key.ref for key in known if key.is_lost and key.used_for is not None]:
        found.append(Finding(State.NOTE, "keys-lost", {"keys": describe(lost)}))
    return found


def check_backup(session: Session, last_backup: Callable[[], datetime | None]) -> list[Finding]:
    """Ask for a backup that is newer than the removal of the plaintext."""
    removed_at = session.execute(_PLAINTEXT_REMOVED_AT).scalar_one()
    if removed_at is None:
        return []
    taken_at = last_backup()
    # a backup's time has no fraction of a second
    if taken_at is None or taken_at < removed_at.replace(microsecond=0):
        return [Finding(State.NOTE, "plaintext-in-backups")]
    return []
