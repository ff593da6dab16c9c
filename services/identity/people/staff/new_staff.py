"""Tells a department's supervisors who has got a role in it, and whose credentials an operator has had in hand.

One operator alone can create an officer and accept the invitation, or take over an officer's account. Only the
department knows who works there, and who has asked for a reset. A person stays on the list after losing the role, so
that the operator cannot hide them again.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from typing import Any, Final, Literal

from sqlalchemy import Row, delete, func, select, text, tuple_

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.responses.audit import NewStaffMember, NewStaffPage
from chassis.messaging import outbox
from chassis.util import pagination
from chassis.util.timestamps import time_view
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotPermitted
from onehall.contracts.events import StaffAdded
from services.identity.core.accounts.roles import SUPERVISOR, Post
from services.identity.core.tables import accounts
from services.identity.core.transaction import Transaction
from services.identity.people.staff.tables import new_staff

ANNOUNCE: Final = "announce-new-staff"
DELAY: Final = timedelta(minutes=5)
"""One notification covers everybody who is added in this time, such as all batches of an import. A later addition does
not postpone it."""
RETENTION: Final = timedelta(days=90)
PAGE_SIZE: Final = 50

_ADD: Final = text("INSERT INTO new_staff SELECT * FROM json_populate_recordset(CAST(NULL AS new_staff), :rows)")

Reason = Literal["role", "invitation", "password", "factors", "merge", "details", "hall"]


def record_credentials(tx: Transaction, subjects: Collection[str], reason: Reason) -> None:
    """List the staff among `subjects`, because an operator has done something that could let them into the accounts."""
    if not subjects:
        return
    account = accounts.c
    found = select(account.subject, account.roles, account.department).where(account.subject.in_(subjects))
    posts = {row.subject: Post(tuple(row.roles), row.department) for row in tx.session.execute(found)}
    record(tx, posts, reason)


def record(tx: Transaction, posts: Mapping[str, Post], reason: Reason = "role") -> None:
    """List these people, by subject, in their departments, and schedule the notifications."""
    departments = {post.department for post in posts.values() if post.department}
    if not departments:
        return
    added_by = None if tx.actor == SYSTEM else tx.actor.subject
    shared = {"at": tx.now.isoformat(), "added_by": added_by, "reason": reason}
    rows = [
        {"id": str(uuid.uuid4()), "account": subject, "department": post.department, "roles": post.roles, **shared}
        for subject, post in posts.items()
        if post.department
    ]
    tx.session.execute(_ADD, {"rows": json.dumps(rows)})
    job_scheduler.add_missing(tx.session, tx.now + DELAY, ANNOUNCE, departments)


def announce(session: Session, due: Due) -> None:
    outbox.add_alone(session, [StaffAdded(notice=str(uuid.uuid4()), department=due.key)], SYSTEM)


def prune(session: Session, now: datetime) -> None:
    session.execute(delete(new_staff).where(new_staff.c.at < now - RETENTION))


def list_page(tx: Transaction, cursor: str | None = None) -> NewStaffPage:
    """Return the new staff of the caller's department, the newest first. Raise `NotPermitted` unless the caller is a
    supervisor."""
    actor = tx.actor
    if not actor.has_role(SUPERVISOR) or actor.department is None or actor.is_for_another:
        raise NotPermitted("list_new_staff")
    rows = _load(tx.session, actor.department, pagination.decode_time_and_id(cursor))
    shown = rows[:PAGE_SIZE]
    following = pagination.encode_time_and_id(shown[-1].at, shown[-1].id) if len(rows) > PAGE_SIZE else None
    return NewStaffPage(items=[_view(row) for row in shown], next=following, days=RETENTION.days)


def _load(session: Session, department: str, before: tuple[datetime, str] | None) -> list[Row[Any]]:
    person, author = accounts.c, accounts.alias("author")
    has_left = person.department.is_distinct_from(department) | person.disabled_at.is_not(None)
    author_name = func.coalesce(author.c.username, new_staff.c.added_by)
    found = (
        select(new_staff, person.name, person.username, has_left.label("has_left"), author_name.label("author"))
        .join_from(new_staff, accounts, person.subject == new_staff.c.account)
        .outerjoin(author, author.c.subject == new_staff.c.added_by)
        .where(new_staff.c.department == department)
    )
    if before is not None:
        found = found.where(tuple_(new_staff.c.at, new_staff.c.id) < before)
    return list(session.execute(found.order_by(new_staff.c.at.desc(), new_staff.c.id.desc()).limit(PAGE_SIZE + 1)))


def _view(row: Row[Any]) -> NewStaffMember:
    return NewStaffMember(
        at=time_view(row.at),
        name=row.name,
        username=row.username,
        roles=row.roles,
        reason=row.reason or "role",
        added_by=row.author,
        has_left=row.has_left,
    )
