"""The checks of the tables of `rating`, for `onehall doctor` and the Platform page."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from functools import partial
from typing import Final

from sqlalchemy import text

from chassis.db import feature_gates
from chassis.db.database import Session
from chassis.diagnostics import encryption_checks, table_checks
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.table_checks import Check
from chassis.keys import store
from services.rating.texts import conversion

_HAS_STARTED: Final = text("SELECT EXISTS (SELECT FROM process_starts WHERE process = 'rating')")


def list_checks(last_backup: Callable[[], datetime | None] | None = None) -> list[Check]:
    """The time of the last backup is in the database of `cases`, so only `onehall doctor` can pass it."""
    return [*table_checks.list_common("rating"), Check(partial(check_encryption, last_backup))]


def check_encryption(last_backup: Callable[[], datetime | None] | None, session: Session) -> list[Finding]:
    known = store.list_keys(session)
    own = store.find_current(known, "rating")
    if own is None:
        has_started = feature_gates.is_finished(session, store.TEXTS_RELEASE) and session.execute(_HAS_STARTED).scalar()
        return [Finding(State.NOTE, "rating-key-unset")] if has_started else []
    found = encryption_checks.check_keys("rating", known)
    if store.may_encrypt_texts(session, own):
        found += encryption_checks.check_plaintext("rating", session, conversion.count_plain(session), last_backup)
    return found
