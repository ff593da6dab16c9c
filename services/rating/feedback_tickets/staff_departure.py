"""Unassigns the tickets of officers who have left or changed their post, so that colleagues can take them: citizens'
messages, and rectifications after bad ratings.

The histories get no entry, because they show only what the department does, not which officer.
"""

from __future__ import annotations

from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db import job_scheduler
from chassis.domain import staff_posts
from chassis.domain.staff_posts import Post
from onehall.contracts.errors import NotPermitted
from onehall.contracts.regions import is_competent
from services.rating.feedback_tickets import inherited_work, store
from services.rating.feedback_tickets.domain import Ticket
from services.rating.townships import find_township
from services.rating.transaction import Transaction

BATCH: Final = 100
"""How many tickets one transaction may release."""

_TAKEN = """
    SELECT id, department, region, item, township, (
        SELECT max(at) FROM matter_entries
        WHERE matter = matters.id AND actor = :account AND action IN ('claim', 'verify')
    ) AS since
    FROM matters WHERE handler = :account
    """
_ASSIGNED, _THIS = text(f"{_TAKEN} AND closed_at IS NULL"), text(f"{_TAKEN} AND id = :id")
# skip tickets that others have locked: an action with the lock also waits for the schedule, so both would wait forever
_RELEASE = text(
    """
    UPDATE matters SET handler = NULL WHERE id IN (
        SELECT id FROM matters WHERE id = ANY (:ids) AND handler = :account FOR UPDATE SKIP LOCKED
    ) RETURNING id
    """
)


def release_tickets(tx: Transaction, account: str) -> None:
    """Release work that an officer may no longer do, at most `BATCH` tickets. Schedule the next call for the rest."""
    post = staff_posts.load(tx.session, account)
    if post is None:
        return
    assigned = tx.session.execute(_ASSIGNED, {"account": account}).all()
    ids = [row.id for row in assigned if not _keeps(tx, post, row)]
    if ids:
        released = tx.session.execute(_RELEASE, {"ids": ids[:BATCH], "account": account}).scalars().all()
        inherited_work.notify_colleagues(tx, store.load_all(tx.session, released))
        # repeat this until no such ticket is left
        job_scheduler.at(tx.session, tx.now + staff_posts.RECHECK_DELAY, staff_posts.GIVE_BACK, account, {})


def require_at_work(tx: Transaction, action: str) -> None:
    """Raise `NotPermitted` if the actor does not work for the department any more. Their access token may still be
    valid."""
    if not staff_posts.is_at_work(tx.session, tx.actor):
        raise NotPermitted(action)


def keeps(tx: Transaction, ticket: Ticket) -> bool:
    """Return whether the officer who worked on a ticket before may go on with it. This is called when a closed ticket
    is opened again. Closed tickets stay assigned to officers who leave, because they need no work."""
    post = staff_posts.load(tx.session, str(ticket.handler))
    row = tx.session.execute(_THIS, {"account": ticket.handler, "id": ticket.id}).one_or_none()
    return post is None or row is None or _keeps(tx, post, row)


def _keeps(tx: Transaction, post: Post, row: Row[Any]) -> bool:
    """Return whether an officer may keep a ticket that is assigned to them.

    They must have taken it after they last left, and their post must allow them to work on it.
    """
    is_newer = post.left_at is None or (row.since is not None and row.since > post.left_at)
    actor = post.actor(tx.places)
    is_theirs = is_competent(actor, row.department, row.region, row.item, find_township(row.region, row.township))
    return is_newer and actor.has_role("officer") and is_theirs
