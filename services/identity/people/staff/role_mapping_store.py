"""Loads and saves the group-to-role mappings of offices, and which people have got their roles from an office."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, case, delete, func, or_, select, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.authentication.upstreams.tables import upstream_links
from services.identity.core.accounts.roles import Post
from services.identity.core.tables import accounts
from services.identity.people.staff.role_mapping_rules import Person, Rules, pack_post
from services.identity.people.staff.tables import office_posts, offices

_OFFICE, _POST, _ACCOUNT, _LINK = offices.c, office_posts.c, accounts.c, upstream_links.c
_HAS_ROLES = func.cardinality(_POST.roles) > 0


@dataclass(frozen=True, slots=True)
class Office:
    upstream: str
    rules: Rules
    has_list: bool


@dataclass(frozen=True, slots=True)
class Given:
    """The roles that a person has from an upstream. `is_refused` says that it no longer accepts their token."""

    upstream: str
    groups: tuple[str, ...]
    post: Post
    is_refused: bool = field(default=False, compare=False)

    def paused(self, roles: Collection[str]) -> tuple[str, ...]:
        """Return which of an account's `roles` must be paused."""
        return tuple(role for role in self.post.roles if self.is_refused and role in roles)

    def binds(self, roles: Collection[str]) -> bool:
        """Return whether an account with these `roles` can get none from another upstream. A revocation alone does not
        free it, because the other upstream would undo the revocation."""
        return bool(self.post.roles) and not (self.is_refused and set(roles).isdisjoint(self.post.roles))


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
    linked = select(_LINK.subject).where(_LINK.upstream == upstream)
    posts = select(office_posts).where((_POST.upstream == upstream) | _POST.subject.in_(linked))
    given = {row.subject: row for row in session.execute(posts)}
    found = select(_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.name, _ACCOUNT.roles).where(
        _ACCOUNT.subject.in_(linked) | _ACCOUNT.subject.in_(select(_POST.subject).where(_POST.upstream == upstream))
    )
    return [
        _person_of(upstream, row, ids[row.subject], given.get(row.subject))
        for row in session.execute(found.order_by(_ACCOUNT.username, _ACCOUNT.subject))
    ]


def _person_of(upstream: str, account: Any, ids: Collection[str], row: Any) -> Person:
    about = (account.subject, account.username, account.name, tuple(sorted(ids)))
    if row is None:
        return Person(*about)
    given = _given_of(row)
    if given.upstream != upstream:
        return Person(*about, has_other_office=given.binds(account.roles))
    revoked = tuple(role for role in given.post.roles if role not in account.roles)
    return Person(*about, given.groups, given.post, given.is_refused, row.renewal is not None, row.check_error, revoked)


def get_given(session: Session, subject: str) -> Given | None:
    row = session.execute(select(office_posts).where(_POST.subject == subject)).first()
    return _given_of(row) if row else None


def _given_of(row: Any) -> Given:
    post = Post(tuple(row.roles), row.department, row.hall)
    return Given(row.upstream, tuple(row.groups), post, row.refused_at is not None)


def save_given(session: Session, subject: str, given: Given) -> None:
    values = pack_post(given.post) | {"upstream": given.upstream, "groups": list(given.groups)}
    added = upsert(office_posts).values(values | {"subject": subject})
    session.execute(added.on_conflict_do_update(index_elements=["subject"], set_=values))


def remove_given(session: Session, subject: str) -> None:
    session.execute(delete(office_posts).where(_POST.subject == subject))


# Refresh tokens (`renewal`), with which an upstream without a list is asked about a person


def record_sign_in(session: Session, subject: str, encrypted: bytes | None, error: str | None) -> None:
    """Record that the person has signed in at the upstream, and save their new token. If none came, the previous one
    stays unless it was refused, so that nobody escapes the checks by signing in."""
    renewal = encrypted or case((_POST.refused_at.is_(None), _POST.renewal))
    values = {"renewal": renewal, "refused_at": None, "sign_out_hint": None, "check_error": error}
    session.execute(update(office_posts).where(_POST.subject == subject).values(values))


def replace_renewal(session: Session, subject: str, previous: bytes, **values: bytes | str | None) -> None:
    """Save what a refresh has returned, unless the person has signed in or removed the link in the meantime."""
    session.execute(update(office_posts).where(_POST.subject == subject, _POST.renewal == previous).values(values))


def list_renewals(session: Session, upstream: str) -> dict[str, bytes]:
    """Return the tokens of staff that the upstream has not refused, by account."""
    is_usable = (_POST.upstream == upstream, _POST.renewal.is_not(None), _POST.refused_at.is_(None), _HAS_ROLES)
    return {
        row.subject: bytes(row.renewal)
        for row in session.execute(select(_POST.subject, _POST.renewal).where(*is_usable))
    }


def get_sign_out_hint(session: Session, upstream: str, their_subject: str) -> tuple[str, bytes] | None:
    """Return the account of this person of the upstream, and the ID token of the last refresh."""
    found = select(_POST.subject, _POST.sign_out_hint).where(
        _LINK.upstream == upstream,
        _LINK.their_subject == their_subject,
        _POST.subject == _LINK.subject,
        _POST.upstream == upstream,
        _POST.sign_out_hint.is_not(None),
    )
    row = session.execute(found).first()
    return (row.subject, bytes(row.sign_out_hint)) if row else None


def record_errors(session: Session, errors: Mapping[str, str]) -> None:
    """Save why these accounts could not be checked."""
    noted = update(office_posts).where(_POST.subject == bindparam("account")).values(check_error=bindparam("error"))
    session.execute(noted, [{"account": subject, "error": error} for subject, error in sorted(errors.items())])


def record_refusal(session: Session, subject: str, renewal: bytes, now: datetime) -> None:
    """Record that the upstream no longer accepts this token. If the person has signed in in the meantime, they have
    another one."""
    this = (_POST.subject == subject, _POST.renewal == renewal)
    session.execute(update(office_posts).where(*this).values(renewal=None, refused_at=now, check_error=None))


def forget_refusal(session: Session, subject: str) -> None:
    this = (_POST.subject == subject, _POST.refused_at.is_not(None))
    session.execute(update(office_posts).where(*this).values(renewal=None, refused_at=None))


def list_pauses_due(session: Session, upstream: str) -> list[str]:
    """Return the accounts whose roles must be paused or resumed. The second happens if a stored sign-in has left the
    pause in place."""
    found = select(office_posts, _ACCOUNT.roles.label("held"), _ACCOUNT.paused_roles).where(
        _POST.upstream == upstream,
        _ACCOUNT.subject == _POST.subject,
        _POST.refused_at.is_not(None) | (func.cardinality(_ACCOUNT.paused_roles) > 0),
    )
    rows = session.execute(found.order_by(_POST.subject))
    return [row.subject for row in rows if set(_given_of(row).paused(row.held)) != set(row.paused_roles)]


@dataclass(frozen=True, slots=True)
class UncheckedStaff:
    """How many of an office's staff are paused, and how many could have left without our noticing."""

    upstream: str
    paused: int
    without_token: int
    failing: int


def count_unchecked_staff(session: Session) -> list[UncheckedStaff]:
    """Return the numbers for each office that has no list."""
    works = _POST.refused_at.is_(None)
    found = select(
        _POST.upstream,
        func.count().filter(~works),
        func.count().filter(works, _POST.renewal.is_(None)),
        func.count().filter(works, _POST.renewal.is_not(None), _POST.check_error.is_not(None)),
    ).where(
        _OFFICE.upstream == _POST.upstream,
        ~_OFFICE.has_list,
        _ACCOUNT.subject == _POST.subject,
        _ACCOUNT.disabled_at.is_(None),
        _POST.roles.overlap(_ACCOUNT.roles),
        # without groups the link is gone, and the next sync takes the roles
        func.cardinality(_POST.groups) > 0,
    )
    return [UncheckedStaff(*row) for row in session.execute(found.group_by(_POST.upstream).order_by(_POST.upstream))]
