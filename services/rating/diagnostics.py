"""The checks of the tables of `rating`, for `onehall doctor` and the Platform page."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from functools import partial

from chassis.db.database import Session
from chassis.diagnostics import encryption_checks, table_checks
from chassis.diagnostics.findings import Finding
from chassis.diagnostics.table_checks import Check
from chassis.keys import store


def list_checks(last_backup: Callable[[], datetime | None] | None = None) -> list[Check]:
    """The time of the last backup is in the database of `cases`, so only `onehall doctor` can pass it."""
    return [*table_checks.list_common("rating"), Check(partial(check_encryption, last_backup))]


def check_encryption(last_backup: Callable[[], datetime | None] | None, session: Session) -> list[Finding]:
    found = encryption_checks.check_keys("rating", store.list_keys(session))
    if last_backup:
        found += encryption_checks.check_backup(session, last_backup)
    return found
