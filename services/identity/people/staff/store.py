"""Loads the roles, departments and halls of accounts."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Boolean, Row, func, literal, literal_column, or_, select, text

from chassis.db.database import Session
from onehall.contracts.city import PostCount
from services.identity.core import tables
from services.identity.core.accounts.roles import CLERK, OFFICER, OFFICER_ONLY_ROLES, Post
from services.identity.core.store import IS_INVITED, IS_OPEN

_ACCOUNT = tables.accounts.c
_POST = (_ACCOUNT.roles, _ACCOUNT.department, _ACCOUNT.hall, _ACCOUNT.region)
# written exactly as in the index, because otherwise PostgreSQL does not use the index
_IS_LISTED = or_(_ACCOUNT.roles != text("'{}'"), _ACCOUNT.disabled_at.is_not(None))
_IS_AT_CASES = _ACCOUNT.roles.overlap([CLERK, OFFICER])
# only the log still says that somebody who has left was staff
_STAFF_NAMES = text(
    """
    SELECT subject, name FROM accounts WHERE subject = ANY (CAST(:subjects AS text[])) AND closed_at IS NULL AND (
        roles <> '{}' OR paused_roles <> '{}' OR EXISTS (
            SELECT FROM access_log WHERE account = accounts.subject AND what = 'staff' AND detail LIKE 'revoked%'
        )
    )
    """
)
_WAITS = (text(IS_INVITED), _ACCOUNT.roles != text("'{}'"), *IS_OPEN)
_INVITED = literal_column(IS_INVITED, Boolean).label("is_invited")


@dataclass(frozen=True, slots=True)
class Member:
    """An account that an operator is changing. Its row in the database is locked."""

    subject: str
    username: str
    post: Post
    disabled_at: datetime | None
    paused_roles: tuple[str, ...] = ()
    name: str = ""


def lock_member(session: Session, username: str) -> Member | None:
    """Return the account with this user name, or None. It stays locked until the transaction ends. The name must be in
    the spelling of `normalize_username`. Closed accounts are not found.

    Other transactions can still add rows that refer to the account. If they had to wait, they could block this
    transaction, because they may hold locks on sessions that will end here.
    """
    columns = (_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.name, _ACCOUNT.disabled_at, _ACCOUNT.paused_roles)
    found = select(*columns, *_POST).where(_ACCOUNT.username == username, _ACCOUNT.closed_at.is_(None))
    row = session.execute(found.with_for_update(key_share=True)).first()
    if row is None:
        return None
    post = Post(tuple(row.roles), row.department, row.hall, row.region)
    return Member(row.subject, row.username, post, row.disabled_at, tuple(row.paused_roles), row.name)


def get_username(session: Session, subject: str) -> str | None:
    return session.execute(select(_ACCOUNT.username).where(_ACCOUNT.subject == subject)).scalar()


def find_subject(session: Session, username: str) -> str | None:
    """Return the permanent id of the account with this user name, or None. Closed accounts are not found."""
    is_open = (_ACCOUNT.username == username, _ACCOUNT.closed_at.is_(None))
    return session.execute(select(_ACCOUNT.subject).where(*is_open)).scalar()


def has_member_named(session: Session, name: str, *, without: Collection[str]) -> bool:
    """Return whether a member of staff who has none of the roles `without` has this name."""
    # write the first condition exactly as in the index, because otherwise PostgreSQL does not use the index
    is_it = (_ACCOUNT.roles != text("'{}'"), _ACCOUNT.name == name, _ACCOUNT.disabled_at.is_(None))
    found = select(_ACCOUNT.subject).where(*is_it, ~_ACCOUNT.roles.overlap(list(without)))
    return session.execute(found.limit(1)).first() is not None


def list_members(
    session: Session,
    after: str,
    limit: int,
    *,
    role: str | None = None,
    department: str | None = None,
    search: str | None = None,
    invited: bool = False,
) -> list[Row[Any]]:
    """Return staff accounts and disabled accounts, sorted by user name, beginning after `after`. `search` is a part of
    the name or of the user name, or a staff number."""
    shown = (_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.name, _ACCOUNT.disabled_at, *_POST, _ACCOUNT.paused_roles)
    found = select(*shown, _INVITED).where(_IS_LISTED, _ACCOUNT.closed_at.is_(None), _ACCOUNT.username > after)
    if role is not None:
        found = found.where(_ACCOUNT.roles.contains([role]))
    if department is not None:
        found = found.where(_ACCOUNT.department == department)
    if search is not None:
        named = (column.icontains(search, autoescape=True) for column in (_ACCOUNT.name, _ACCOUNT.username))
        # a disabled citizen is only found by what is exactly theirs
        found = found.where(_ACCOUNT.roles != text("'{}'"), or_(*named, _ACCOUNT.staff_number == search.casefold()))
    if invited:
        found = found.where(*_WAITS)
    return list(session.execute(found.order_by(_ACCOUNT.username).limit(limit)))


def list_invited(
    session: Session, department: str | None, subject: str | None, offset: int, limit: int
) -> list[Row[Any]]:
    """Return one invited person, or those of a department (`""`: of none) or of all, in the order of their slips. An
    operator's, auditor's or leader's slip is never in a pile with those of others."""
    found = select(_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.name, *_POST).where(_IS_LISTED, *_WAITS)
    found = found.where(_ACCOUNT.subject == subject if subject else _IS_AT_CASES)
    if department is not None:
        found = found.where(_ACCOUNT.department.is_not_distinct_from(department or None))
    ordered = found.order_by(_ACCOUNT.department, _ACCOUNT.hall, _ACCOUNT.username)
    return list(session.execute(ordered.offset(offset).limit(limit)))


def count_invited(session: Session) -> list[Row[Any]]:
    """Return each `department` with the `number` of those whom `list_invited` finds there."""
    found = select(_ACCOUNT.department, func.count().label("number")).where(_IS_LISTED, _IS_AT_CASES, *_WAITS)
    return list(session.execute(found.group_by(_ACCOUNT.department)))


def list_in_use(session: Session) -> list[Row[Any]]:
    """Return each pair of `department` and `hall` that a member of staff or a client has, also a disabled one."""
    staff = select(_ACCOUNT.department, _ACCOUNT.hall).where(_IS_LISTED, _ACCOUNT.closed_at.is_(None))
    return list(session.execute(staff.union(select(tables.clients.c.department, tables.clients.c.hall))))


def count_posts(session: Session) -> list[PostCount]:
    """Count the staff, and in further rows the clients, of each department and hall."""
    is_officer = _ACCOUNT.roles.contains([OFFICER]) & ~_ACCOUNT.paused_roles.contains([OFFICER])
    client = tables.clients.c
    staff = select(_ACCOUNT.department, _ACCOUNT.hall, func.count(), func.count().filter(is_officer), literal(0))
    staff = staff.where(_IS_LISTED, *IS_OPEN).group_by(_ACCOUNT.department, _ACCOUNT.hall)
    clients = select(client.department, client.hall, literal(0), literal(0), func.count())
    clients = clients.where(~client.is_disabled).group_by(client.department, client.hall)
    return [
        PostCount(department=row[0], hall=row[1], staff=row[2], officers=row[3], clients=row[4])
        for row in session.execute(staff.union_all(clients))
    ]


def list_officer_posts(session: Session) -> list[Row[Any]]:
    """Return each pair of `department` and `hall` in which an officer works or is invited to work."""
    is_officer = (_ACCOUNT.roles.contains([OFFICER]), ~_ACCOUNT.paused_roles.contains([OFFICER]))
    found = select(_ACCOUNT.department, _ACCOUNT.hall).where(_IS_LISTED, *is_officer, *IS_OPEN)
    return list(session.execute(found.distinct()))


def list_working(session: Session, role: str, department: str | None, limit: int) -> list[Row[Any]]:
    """Return everybody who works in this role. With `department`, only those who work there. Disabled and closed
    accounts, and paused roles, are left out."""
    found = select(_ACCOUNT.subject, _ACCOUNT.hall).where(
        _IS_LISTED,
        _ACCOUNT.roles.contains([role]),
        ~_ACCOUNT.paused_roles.overlap([role, OFFICER] if role in OFFICER_ONLY_ROLES else [role]),
        _ACCOUNT.closed_at.is_(None),
        _ACCOUNT.disabled_at.is_(None),
    )
    if department is not None:
        found = found.where(_ACCOUNT.department == department)
    return list(session.execute(found.order_by(_ACCOUNT.subject).limit(limit)))


def load_shown(session: Session, subject: str) -> Any:
    """Return the data of one account that an operator may see, such as roles, open sessions and the last sign-in."""
    browser, family = tables.browser_sessions, tables.token_families
    open_sessions = select(func.count()).where(browser.c.subject == subject).scalar_subquery()
    # not `signed_in_at`, which is backdated if an upstream does not say when the person has signed in there
    last = select(func.max(family.c.created_at)).where(family.c.subject == subject).scalar_subquery()
    return session.execute(
        select(
            *(_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.name, _ACCOUNT.assurance, *_POST),
            *(_ACCOUNT.registered_at, _ACCOUNT.disabled_at, _ACCOUNT.paused_roles, _INVITED),
            open_sessions.label("sessions"),
            last.label("last_sign_in"),
        ).where(_ACCOUNT.subject == subject)
    ).one()


def load_names(session: Session, subjects: list[str]) -> dict[str, str]:
    return {row.subject: row.name for row in session.execute(_STAFF_NAMES, {"subjects": subjects})}
