"""The feature gate of rolling upgrades: the releases for which `onehall upgrade finish` has run.

A feature that replicas of the previous release would handle wrongly stays off until its release is finished.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.release import release_of

FINISHED: Final = "upgrade-finished"
"""The scheduled event with which a service begins the work that has waited for the end of an upgrade."""

_LIST: Final = text("SELECT version FROM finished_releases")
_ADD: Final = text("INSERT INTO finished_releases (version) VALUES (:version) ON CONFLICT DO NOTHING")


def is_finished(session: Session, version: str) -> bool:
    """Return whether the upgrade to this release, or to a later one, is finished."""
    return reaches(session.execute(_LIST).scalars(), version)


def reaches(finished: Iterable[str], version: str) -> bool:
    """The same as `is_finished`, for a caller whose own statement has read `finished_releases`."""
    return any(release_of(release) >= release_of(version) for release in finished)


def is_first_since(session: Session, version: str, finished: str) -> bool:
    """Return whether the upgrade to `finished` is the first one to release `version` or a later one. Only then does the
    work remain that `version` has brought."""
    releases = map(release_of, session.execute(_LIST).scalars())
    return not any(release_of(version) <= release < release_of(finished) for release in releases)


def add(session: Session, version: str) -> None:
    session.execute(_ADD, {"version": version})
