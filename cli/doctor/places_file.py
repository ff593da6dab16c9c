"""Finds a places file that hides the directory which operators have saved, or that only some services have."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database, Session
from chassis.diagnostics.findings import Finding, State
from cli.common.settings_and_databases import cases_database
from onehall.contracts.errors import ServiceUnavailable

# this command may have other settings than the services. An unset one has the fingerprint of the empty value
_HAS_FILE: Final = text(
    "SELECT settings ->> 'ONEHALL_PLACES_FILE' <> settings ->> '' FROM process_starts WHERE process = :process"
)
_IS_SAVED: Final = text("SELECT EXISTS (SELECT FROM city_versions WHERE is_declared AND saved_by <> 'demo')")


def find() -> list[Finding]:
    with cases_database().transaction() as session:
        if _has_file(session, "cases"):
            return [Finding(State.NOTE, "directory-hidden")] if session.execute(_IS_SAVED).scalar_one() else []
    # a database that is down has a finding of its own
    with suppress(ServiceUnavailable), Database(settings.database_url("rating"), pool_size=1).transaction() as session:
        if _has_file(session, "rating"):
            return [Finding(State.WRONG, "places-file-differs")]
    return []


def _has_file(session: Session, process: str) -> bool:
    """Return whether this process was last started with a places file."""
    return bool(session.execute(_HAS_FILE, {"process": process}).scalar_one_or_none())
