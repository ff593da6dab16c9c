"""Who works for a department: the officers that `identity` has reported, and those who were seen at work here."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.places import Places
from chassis.domain.staff_posts import Post
from onehall.contracts.region_code import RegionCode, are_different_townships
from onehall.contracts.regions import is_competent

# the officials of a department's own system were never seen here (`epoch`)
_STAFF = text(
    """
    SELECT account, hall, NULL AS area, NULL AS township, false AS is_system FROM staff_posts
    WHERE department = :department AND 'officer' = ANY (roles)
    UNION ALL
    SELECT subject, NULL, area, township, is_system FROM case_staff
    WHERE department = :department AND seen_at > 'epoch'
        AND NOT EXISTS (SELECT FROM staff_posts WHERE account = subject)
    """
)


def has_officer(session: Session, places: Places, department: str, region: str) -> bool:
    """Return whether anybody can work on the department's cases of this region. Its own case system counts."""
    rows = session.execute(_STAFF, {"department": department}).all()
    township = RegionCode(region).township
    local = [row for row in rows if not are_different_townships(row.township or places.township_of(row.hall), township)]
    return any(_is_competent(row, places, department, region) for row in local)


def list_officers(session: Session, places: Places, department: str, regions: Collection[str]) -> list[str]:
    """Return the accounts of the officers who are competent in all of these regions."""
    return sorted(
        row.account
        for row in session.execute(_STAFF, {"department": department})
        if not row.is_system and all(_is_competent(row, places, department, region) for region in regions)
    )


def _is_competent(row: Any, places: Places, department: str, region: str) -> bool:
    if row.area is not None:
        return region.startswith(row.area)
    post = Post(row.account, ("officer",), department, row.hall, None)
    return is_competent(post.actor(places), department, region)
