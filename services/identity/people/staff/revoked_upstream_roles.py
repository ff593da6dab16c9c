"""Remembers which roles from an office an operator has revoked.

They are stored by the person's id at the upstream, not by account. Otherwise the person could close the account or
remove the link, sign in again, and have the roles back.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import Select, delete, func, select, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.authentication.upstreams.tables import upstream_links
from services.identity.core.accounts.roles import Post
from services.identity.people.staff.role_mapping_rules import without_parents
from services.identity.people.staff.role_mapping_store import Given
from services.identity.people.staff.tables import office_revocations

_REVOCATION, _LINK = office_revocations.c, upstream_links.c


def record(session: Session, subject: str, given: Given, *, revoked: Collection[str], granted: Collection[str]) -> None:
    """Record that an operator has revoked some roles that the person has from an office, or has granted them again."""
    before = {role for row in _load(session, subject, given.upstream) for role in row.roles}
    roles = sorted(before.difference(granted).union(revoked))
    if not roles:
        session.execute(delete(office_revocations).where(*_of(subject, given.upstream)))
        return
    values = {"roles": roles} | _context(given)
    for person_hash in session.execute(_hashes(subject, given.upstream)).scalars().all():
        row = upsert(office_revocations).values(values | {"upstream": given.upstream, "person_hash": person_hash})
        session.execute(row.on_conflict_do_update(index_elements=["upstream", "person_hash"], set_=values))


def apply(session: Session, subject: str, given: Given) -> Post:
    """Return what the office gives the person, without the roles that an operator has revoked. A revocation ends when
    other groups give the person another post, because the office has then made a new decision."""
    rows = _load(session, subject, given.upstream) if given.post.roles else []
    if not rows:
        return given.post
    groups, this = without_parents(given.groups), _of(subject, given.upstream)
    if all(without_parents(row.groups) != groups and row.post != given.post.words for row in rows):
        session.execute(delete(office_revocations).where(*this))
        return given.post
    session.execute(update(office_revocations).where(*this).values(_context(given)))
    return given.post.revoked({role for row in rows for role in row.roles})


def _context(given: Given) -> dict[str, Any]:
    return {"groups": list(given.groups), "post": given.post.words}


def _load(session: Session, subject: str, upstream: str) -> list[Any]:
    return list(session.execute(select(office_revocations).where(*_of(subject, upstream))))


def _of(subject: str, upstream: str) -> tuple[Any, ...]:
    return _REVOCATION.upstream == upstream, _REVOCATION.person_hash.in_(_hashes(subject, upstream))


def _hashes(subject: str, upstream: str) -> Select[Any]:
    # a hash, because the row outlasts the account. It has no key, so that it also outlasts a change of keys
    hashed = func.sha256(func.convert_to(_LINK.their_subject, "UTF8"))
    return select(hashed).where(_LINK.subject == subject, _LINK.upstream == upstream)
