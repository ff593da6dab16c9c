"""Timers for the deadlines of cases. Each case has one row in `chassis.db.job_scheduler`, for the next time when
something is due."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.deadline_recalculation import is_outdated, with_revision
from services.cases.core import store
from services.cases.core.handling import staff_notifications, stopped_parts
from services.cases.core.handling.staff_version_conflicts import versions_read
from services.cases.core.locking_and_history import lock_for_actor, lock_or_reschedule
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import automatic_changes, deadlines
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions

CLOCK: Final = "case-clock"
_SINCE: Final = "since"


def schedule_next(tx: Transaction, case: Case) -> None:
    """Schedule the next time when something is due for this case. The case must be locked or new."""
    calendar = tx.calendars.of(case.region)
    moment, last_day = (
        deadlines.next_moment(case, calendar, tx.rules),
        deadlines.last_day_begins(case, calendar, tx.rules),
    )
    if moment is None:
        job_scheduler.cancel(tx.session, CLOCK, case.number)
        return
    if last_day is not None and last_day > tx.now:
        moment = min(moment, last_day)
    # if the case is locked then, the event runs later; it still has to report everything that was due since this moment
    data = with_revision(tx.calendars, **{_SINCE: moment.isoformat()})
    job_scheduler.at(tx.session, moment, CLOCK, case.number, data)


def lock_to_act(tx: Transaction, number: str, versions: Versions) -> tuple[Case, Versions]:
    """Lock a case for an action, and return it with the `versions` that the actor has read.

    If the calendar has changed, the case's deadlines are recalculated first, because the action uses the new calendar.
    This makes a new version of the case, and so does everything else that the clock writes (`staff_version_conflicts`).
    Neither must stop an actor who has read the version before, so the new version counts as read.

    Raise `NotFound` if there is no such case, and `NotPermitted` if the actor has left their post.
    """
    locked = lock_for_actor(tx, number)
    case = locked.case
    clock = locked.clock
    versions = versions_read(tx, case, versions)
    if clock is None or not is_outdated(tx.calendars, clock):
        return case, versions
    moved = _follow_calendar(tx, case)
    has_read = versions is not None and versions != ANY_VERSION and case.sequence in versions
    return moved, [moved.sequence] if has_read else versions


def pass_time(tx: Transaction, due: Due) -> Case | None:
    """Do what is due for a case, and schedule the next time. Return the changed case, or None if it was locked."""
    case = lock_or_reschedule(tx, due.key, CLOCK, due)
    if case is None:
        return None
    procedure = tx.item(case.item, case.item_version).procedure
    calendar = tx.calendars.of(case.region)
    if is_outdated(tx.calendars, due.data):
        # recalculate the deadlines first: they may be later now, and then the case must not lapse yet
        case = _follow_calendar(tx, case)
    before = case
    while change := automatic_changes.pass_time(case, tx.now, procedure=procedure, calendar=calendar, rules=tx.rules):
        store.save_change(tx, change)
        case = change.case
    stopped_parts.follow_end(tx, before, case)
    since = datetime.fromisoformat(due.data[_SINCE]) if _SINCE in due.data else due.due_at
    staff_notifications.notify_escalation(tx, before, case, since)
    schedule_next(tx, case)
    return case


def recalculate_deadlines(tx: Transaction, number: str) -> None:
    """Recalculate the deadlines of a case, because the calendar has changed.

    If another transaction has locked the case, its deadlines stay as they are.
    """
    case = store.try_lock_case(tx.session, number)
    if case is not None:
        schedule_next(tx, _follow_calendar(tx, case))


def follow_region(tx: Transaction, change: Change) -> Change:
    """Recalculate the deadlines of a case if the change has transferred it to a region with another calendar."""
    case, before = change.case, change.before or change.case
    previous, calendar = tx.calendars.of(before.region), tx.calendars.of(case.region)
    if previous is calendar:
        return change
    procedure = tx.item(case.item, case.item_version).procedure
    moved = automatic_changes.follow_region(case, tx.now, procedure=procedure, previous=previous, calendar=calendar)
    if moved.case != case:
        store.save_change(tx, moved)
    return replace(change, case=moved.case)


def _follow_calendar(tx: Transaction, case: Case) -> Case:
    procedure, calendar = tx.item(case.item, case.item_version).procedure, tx.calendars.of(case.region)
    change = automatic_changes.follow_calendar(case, tx.now, procedure=procedure, calendar=calendar, rules=tx.rules)
    if change.case != case:
        store.save_change(tx, change)
    return change.case
