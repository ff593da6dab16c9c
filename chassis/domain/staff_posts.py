"""Stores the posts of staff (their roles, department and hall), as `identity` reports them. Services that assign work
to staff need this.

A token works for some minutes after its owner has left the post. So a service asks here before it gives work to
anybody. If `identity` has reported nothing about somebody since the table was made, the token decides.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.domain.places import Places
from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import StaffEvent, StaffLeft

GIVE_BACK: Final = "give-work-back"
"""The name of the scheduled event that checks whether somebody may keep the work that is assigned to them."""

RECHECK_DELAY: Final = timedelta(seconds=1)
"""How long after a change of somebody's post the event `GIVE_BACK` runs. By then, work that they were just taking is
saved. If some work is locked, the event runs again after the same time."""

_AT_WORK: Final = frozenset(("clerk", "officer"))

# events may come in another order than the changes were made, and more than once
_UPSERT = text(
    """
    INSERT INTO staff_posts AS known (account, roles, department, hall, changed_at)
    VALUES (:account, :roles, :department, :hall, :at)
    ON CONFLICT (account) DO UPDATE SET roles = excluded.roles, department = excluded.department,
        hall = excluded.hall, changed_at = excluded.changed_at
    WHERE excluded.changed_at > known.changed_at
    """
)
_LEAVE = text("UPDATE staff_posts SET left_at = :at WHERE account = :account AND coalesce(left_at, '-infinity') < :at")
_LOAD = text("SELECT roles, department, hall, left_at FROM staff_posts WHERE account = :account")


@dataclass(frozen=True, slots=True)
class Post:
    """The post of a member of staff. Work that they took up to `left_at` is no longer assigned to them."""

    account: str
    roles: tuple[str, ...]
    department: str | None
    hall: str | None
    left_at: datetime | None

    def actor(self, places: Places) -> Actor:
        """Return this member of staff as an actor, so that the rules of a service can be applied to them."""
        region = places.region_of(self.hall)
        return Actor(
            self.account,
            client="",
            roles=self.roles,
            department=self.department,
            hall=self.hall,
            region=region,
            township=places.township_of(self.hall),
            successors=places.successors,
        )


def take(session: Session, envelope: Envelope) -> str:
    """Save a changed post that `identity` has reported, and return the account. The caller must then check the work
    that is assigned to this account. `GIVE_BACK` checks it once more a moment later."""
    event = envelope.data
    assert isinstance(event, StaffEvent)  # noqa: S101 - on_event selects by type
    values = {
        "account": event.account,
        "roles": [] if event.roles == "-" else event.roles.split(),
        "department": _or_none(event.department),
        "hall": _or_none(event.hall),
        "at": envelope.time,
    }
    session.execute(_UPSERT, values)
    if isinstance(event, StaffLeft):
        session.execute(_LEAVE, {"account": event.account, "at": envelope.time})
    job_scheduler.at(session, clock.now() + RECHECK_DELAY, GIVE_BACK, event.account, {})
    return event.account


def load(session: Session, account: str) -> Post | None:
    row = session.execute(_LOAD, {"account": account}).one_or_none()
    return None if row is None else Post(account, tuple(row.roles), row.department, row.hall, row.left_at)


def is_at_work(session: Session, actor: Actor) -> bool:
    """Whether the person who makes a call still has the post that their access token names."""
    post = load(session, actor.hand)
    return post is None or has_post(actor, post.roles, post.department)


def has_post(actor: Actor, roles: Collection[str], department: str | None) -> bool:
    """Whether a post with these roles and this department covers the work that the actor's token names."""
    return _AT_WORK.intersection(actor.roles) <= set(roles) and actor.department == department


def _or_none(part: str) -> str | None:
    return None if part == "-" else part
