"""Checks the city's settings that depend on those of other services."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Final

from sqlalchemy import text

from chassis.config.demo_mode import is_demo
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.table_checks import has_places_file
from onehall.contracts.errors import ServiceUnavailable
from services.cases.city import store

_IS_SAVED: Final = text("SELECT EXISTS (SELECT FROM city_versions WHERE is_declared AND saved_by <> 'demo')")


def check_places_file(rating_has_file: Callable[[], bool], session: Session) -> list[Finding]:
    """Find a places file that hides the directory which operators have saved, or that only `rating` has."""
    if has_places_file("cases", session):
        return [Finding(State.NOTE, "directory-hidden")] if session.execute(_IS_SAVED).scalar_one() else []
    # that `rating` cannot be asked has a finding of its own
    with suppress(ServiceUnavailable):
        if rating_has_file():
            return [Finding(State.WRONG, "places-file-differs")]
    return []


def check_verified_identity(can_verify_online: Callable[[], bool], session: Session) -> list[Finding]:
    """Recommend demanding a verified identity, once people can get one without going to a counter."""
    if is_demo() or store.load_newest(session).verified_identity == "required" or not can_verify_online():
        return []
    return [Finding(State.NOTE, "identity-optional")]
