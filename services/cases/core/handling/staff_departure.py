"""Releases the cases of officers who have left or changed their post, so that their department can assign them again.

The shared history gets an entry for each release, because departments' clients follow who works on a case. The
applicant reads there that somebody else will look after it, as for every other release. They get no message, because
there is nothing to do and the deadlines stay.
"""

from __future__ import annotations

from datetime import datetime
from typing import Final

from chassis.db import job_scheduler
from chassis.domain import staff_posts
from chassis.domain.staff_posts import Post
from onehall.contracts.successors import Successors
from services.cases.catalogue import handovers
from services.cases.core import store
from services.cases.core.handling import inherited_work
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import automatic_changes, roles
from services.cases.rules.workflow.case import Case

BATCH_SIZE: Final = 50
"""How many cases one transaction may lock."""


def release_cases(tx: Transaction, account: str) -> None:
    """Release some of the cases that an officer may no longer work on, and schedule the release of the others."""
    post = staff_posts.load(tx.session, account)
    if post is None:
        return
    released = 0
    # an officer may have hundreds of cases, and other actions on them must not wait until all are released
    for seen, since in list_to_release(tx, post):
        if released == BATCH_SIZE:
            job_scheduler.at(tx.session, tx.now, staff_posts.GIVE_BACK, account, {})
            return
        # do not wait for the lock: an action that has it also waits for the schedule, so they would deadlock
        case = store.try_lock_case(tx.session, seen.number)
        if case is None:
            job_scheduler.at(tx.session, tx.now + staff_posts.RECHECK_DELAY, staff_posts.GIVE_BACK, account, {})
        elif case.assignee == account and not _may_keep(tx, post, case, since):
            item = tx.item(case.item, case.item_version)
            store.save_change(tx, automatic_changes.release(case, tx.now, item.procedure))
            department = tx.places.successors.current(case.handled_by, case.region, case.item)
            inherited_work.schedule_notice(tx.session, department, case.region)
            released += 1


def list_to_release(tx: Transaction, post: Post) -> list[tuple[Case, datetime | None]]:
    """Return the assigned cases that an officer may not keep in this post, each with the time of its assignment."""
    assigned = store.list_assigned(tx.session, post.account)
    return [(case, since) for case, since in assigned if not _may_keep(tx, post, case, since)]


def release_moved(tx: Transaction) -> bool:
    """Release some cases that have left their assignee's department, because their service has moved or their own
    department was reopened. Return whether there may be more."""
    successors = tx.places.successors
    periods = handovers.load_history(tx.session).periods
    items = {move.item for move in successors.moves}
    reopened = {period.handover.department for period in periods if period.until and not period.handover.item}
    if not (items or reopened):
        return False
    ever = Successors(period.handover for period in periods)
    released = 0
    for seen, department in store.list_assigned_after_handover(tx.session, items, ever.with_predecessors(reopened)):
        has_moved = successors.current(department, seen.region, seen.item) != department
        was_inherited = seen.handled_by in ever.with_predecessors([department])
        if not (has_moved or was_inherited):
            continue
        if department in successors.list_competent(seen.handled_by, seen.region, seen.item):
            continue
        case = store.try_lock_case(tx.session, seen.number)
        if case is not None and case.sequence == seen.sequence:
            item = tx.item(case.item, case.item_version)
            store.save_change(tx, automatic_changes.release(case, tx.now, item.procedure))
            released += 1
        if released == BATCH_SIZE:
            return True
    return False


def release_own_cases(tx: Transaction) -> None:
    """Release the actor's cases that count as their own, because they represent the applicant. Only their token says
    so, so a colleague can assign such a case to them until their next request."""
    if not tx.actor.represents:
        return
    for seen, _ in store.list_assigned(tx.session, tx.actor.subject):
        if roles.is_unrelated(tx.actor, seen):
            continue
        case = store.try_lock_case(tx.session, seen.number)
        if case is not None and case.assignee == tx.actor.subject:
            item = tx.item(case.item, case.item_version)
            store.save_change(tx, automatic_changes.release(case, tx.now, item.procedure))


def _may_keep(tx: Transaction, post: Post, case: Case, since: datetime | None) -> bool:
    """Return whether the officer may keep the case.

    They must have taken it after they last left, and their post must allow them to work on it.
    """
    is_newer = post.left_at is None or (since is not None and since > post.left_at)
    return is_newer and roles.may_work_on(post.actor(tx.places), case)
