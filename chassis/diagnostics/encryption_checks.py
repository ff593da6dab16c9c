"""The steps towards encryption that `cases` and `rating` have in common, as findings."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Final

from chassis.config import demo_mode
from chassis.crypto.key_ids import KINDS, KeyService, describe, find_configured, service_of
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from chassis.keys import conversions, store
from chassis.keys.store import KnownKey

# by standard input, because a container does not see the operator's files
_VERIFY: Final = "onehall key verify - <COPY"


def check_keys(service: KeyService, known: Sequence[KnownKey]) -> list[Finding]:
    found = []
    configured = {key for key in find_configured(os.environ) if service_of(key.kind) == service}
    unverified = (store.select_to_keep(known) | configured) - {key.ref for key in known if key.is_verified}
    current = [store.find_current(known, kind) for kind in KINDS]
    if any(key and key.waits_for_copy for key in current):
        found.append(Finding(State.NOTE, "encryption-waits", next=_VERIFY))
    elif unverified and not demo_mode.is_demo():
        found.append(Finding(State.NOTE, "keys-unverified", {"keys": describe(unverified)}, next=_VERIFY))
    if lost := [key.ref for key in known if key.is_lost and key.used_for is not None]:
        found.append(Finding(State.NOTE, "keys-lost", {"keys": describe(lost)}))
    return found


def check_plaintext(
    service: KeyService, session: Session, plain_texts: int, last_backup: Callable[[], datetime | None] | None
) -> list[Finding]:
    """Name the next of the three last steps: wait for the conversion, rewrite the tables, and make a new backup.

    Without `last_backup`, the backup is not checked.
    """
    if plain_texts:
        return [Finding(State.NOTE, "texts-left", {"service": service, "count": plain_texts})]
    if tables := conversions.list_tables_to_rewrite(session):
        return [Finding(State.NOTE, "plaintext-in-dead-rows", {"service": service, "tables": ", ".join(tables)})]
    rewritten_at = conversions.find_last_rewrite(session)
    if rewritten_at is None or last_backup is None:
        return []
    taken_at = last_backup()
    # a backup's time has no fraction of a second
    if taken_at is None or taken_at < rewritten_at.replace(microsecond=0):
        return [Finding(State.NOTE, "plaintext-in-backups")]
    return []
