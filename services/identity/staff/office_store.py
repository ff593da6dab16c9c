"""Loads and saves the rules by which offices give roles, and which people have got their roles from an office."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import delete, or_, select, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.database import Session
from services.identity.accounts.roles import Post
from services.identity.staff.office_rules import Person, Rules
from services.identity.staff.tables import office_posts, offices
from services.identity.tables import accounts
from services.identity.upstreams.tables import upstream_links

_OFFICE, _POST, _ACCOUNT, _LINK = offices.c, office_posts.c, accounts.c, upstream_links.c


@dataclass(frozen=True, slots=True)
class Office:
    upstream: str
    rules: Rules
    has_list: bool


@dataclass(frozen=True, slots=True)
class Given:
    """The roles that a person has from an upstream."""

    upstream: str
    groups: tuple[str, ...]
    post: Post


def get(session: Session, upstream: str) -> Office | None:
    row = session.execute(select(offices).where(_OFFICE.upstream == upstream)).first()
    return _office_of(row) if row else None


def save(session: Session, office: Office) -> None:
    values = {"rules": office.rules.pack(), "has_list": office.has_list}
    added = upsert(offices).values(values | {"upstream": office.upstream})
    session.execute(added.on_conflict_do_update(index_elements=["upstream"], set_=values))


def take_due(session: Session, before: datetime, now: datetime) -> list[Office]:
    """Return the offices whose lists nobody has read since `before`. They are marked as read now, so that no other
    process gets them before they are due again."""
    is_due = or_(_OFFICE.read_at.is_(None), _OFFICE.read_at < before)
    taken = update(offices).where(is_due).values(read_at=now).returning(*offices.columns)
    return [_office_of(row) for row in session.execute(taken)]


def _office_of(row: Any) -> Office:
    return Office(row.upstream, Rules.unpack(row.rules), row.has_list)


# Who has roles from there


def list_people(session: Session, upstream: str) -> list[Person]:
    """Return everybody who is linked with the upstream, or has roles from there."""
    ids = defaultdict[str, list[str]](list)
    for link in session.execute(select(_LINK.subject, _LINK.their_subject).where(_LINK.upstream == upstream)):
        ids[link.subject].append(link.their_subject)
    given = {row.subject: row for row in session.execute(select(office_posts).where(_POST.upstream == upstream))}
    found = select(_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.name).where(
        _ACCOUNT.subject.in_(select(_LINK.subject).where(_LINK.upstream == upstream))
        | _ACCOUNT.subject.in_(select(_POST.subject).where(_POST.upstream == upstream))
    )
    return [
        _person_of(row, ids[row.subject], given.get(row.subject))
        for row in session.execute(found.order_by(_ACCOUNT.username, _ACCOUNT.subject))
    ]


def _person_of(account: Any, ids: Collection[str], given: Any) -> Person:
    about = (account.subject, account.username, account.name, tuple(sorted(ids)))
    if given is None:
        return Person(*about)
    return Person(*about, tuple(given.groups), _post_of(given), given.refused_at is not None)


def get_given(session: Session, subject: str) -> Given | None:
    row = session.execute(select(office_posts).where(_POST.subject == subject)).first()
    return Given(row.upstream, tuple(row.groups), _post_of(row)) if row else None


def _post_of(row: Any) -> Post:
    return Post(tuple(row.roles), row.department, row.hall)


def save_given(session: Session, subject: str, given: Given) -> None:
    values = asdict(given.post) | {"upstream": given.upstream, "groups": list(given.groups)}
    values["roles"] = list(given.post.roles)
    added = upsert(office_posts).values(values | {"subject": subject})
    session.execute(added.on_conflict_do_update(index_elements=["subject"], set_=values))


def remove_given(session: Session, subject: str) -> None:
    session.execute(delete(office_posts).where(_POST.subject == subject))


# Tokens with which an upstream without a list is asked for a person


def save_renewal(session: Session, subject: str, sealed: bytes | None) -> None:
    """Save a new token. It replaces the former one, which the upstream may no longer accept."""
    session.execute(update(office_posts).where(_POST.subject == subject).values(renewal=sealed, refused_at=None))


def list_renewals(session: Session, upstream: str) -> dict[str, bytes]:
    """Return the tokens that the upstream has not refused, by account."""
    is_usable = (_POST.upstream == upstream, _POST.renewal.is_not(None), _POST.refused_at.is_(None))
    return {
        row.subject: bytes(row.renewal)
        for row in session.execute(select(_POST.subject, _POST.renewal).where(*is_usable))
    }


def note_refused(session: Session, subject: str, renewal: bytes, now: datetime) -> None:
    """Note that the upstream no longer accepts this token. If the person has signed in meanwhile, they have another
    one."""
    this = (_POST.subject == subject, _POST.renewal == renewal)
    session.execute(update(office_posts).where(*this).values(refused_at=now))


def list_refused(session: Session, upstream: str) -> list[str]:
    """Return the accounts whose token the upstream has refused, and whose sessions have not ended since."""
    is_refused = (_POST.upstream == upstream, _POST.renewal.is_not(None), _POST.refused_at.is_not(None))
    return list(session.execute(select(_POST.subject).where(*is_refused)).scalars())


def take_refused(session: Session, subject: str) -> bool:
    """Forget a refused token, because the person's sessions end now. Return False if the person has signed in
    meanwhile."""
    this = (_POST.subject == subject, _POST.renewal.is_not(None), _POST.refused_at.is_not(None))
    return bool(session.execute(update(office_posts).where(*this).values(renewal=None)).rowcount)
