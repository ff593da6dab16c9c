"""The steps that are the same for every ticket, whether it is a message to a department or the work after a bad rating:
beginning it, acting on it, and reaching a deadline.

The caller adds the event of its kind in the same transaction.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.deadline_recalculation import deadline_data, is_outdated, last_day, recalculated_data
from chassis.domain.working_days import count_days, end_of
from chassis.util import readable_codes
from onehall.contracts.errors import Fault, InvalidInput, NotFound, TextChanged
from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.deadlines import moment_of
from services.rating.feedback_tickets.domain import (
    ASKED,
    ASKER,
    DUE_SOON,
    HIDDEN_DUE_ON,
    Entry,
    Step,
    Ticket,
    require_text,
)
from services.rating.transaction import Transaction


def new_id() -> str:
    """Return a new id for a ticket. It is short enough to be read out on the telephone. Knowing it gives no access,
    because readers are always checked."""
    return readable_codes.new()


def begin(tx: Transaction, ticket: Ticket, step: Step, *, role: str, text: str | None = None) -> Ticket:
    """Save a new ticket with the first entry of its history, and start its time limit."""
    begun = _limited(tx, replace(ticket, status=step.to, sequence=1), step)
    store.add(tx.session, begun)
    _enter(tx, begun, "begin", role, text)
    return begun


def lock(tx: Transaction, kind: str, ticket_id: object) -> Ticket:
    """Lock a ticket together with its time limit. Return it. If the calendar has changed, its last day is calculated
    again first.

    Raise `NotFound` if there is none of this kind with this id.
    """
    found = due = None
    if isinstance(ticket_id, str) and ticket_id.isascii() and ticket_id.isprintable():
        # lock the limit's row first, because the handler of the limit locks them in this order
        due = job_scheduler.hold(tx.session, limit_of(kind), ticket_id)
        found = store.lock(tx.session, ticket_id)
    if found is None or found.kind != kind:
        raise NotFound(kind, str(ticket_id)[:64])
    if due is None or found.due_on is None or found.closed_at is not None or not is_outdated(tx.calendars, due.data):
        return found
    moved, due_on = _moved(tx, found, due.data)
    store.save(tx.session, moved)
    _schedule_next(tx, moved, due_on, due.data)
    return moved


def is_duplicate(
    tx: Transaction, ticket: Ticket, parties: Collection[str], action: object, note: object, read: object
) -> bool:
    """Double-submit guard: return whether the last entry in the history is this same action by the same person. Then
    they have pressed a button twice, or repeat a request whose response was lost. `ticket` must be locked.

    `read` is the last entry that the actor has read. Without it, return False, because the actor may mean to repeat the
    action.
    """
    if not isinstance(read, int) or read >= ticket.sequence:
        return False
    last, actor = store.list_entries(tx, ticket.id)[-1], None if ASKER in parties else tx.actor.subject
    return (last.action, last.text, last.actor) == (action, require_text(note, "/note", needed=False), actor)


def require_read(tx: Transaction, ticket: Ticket, revision: object) -> None:
    """Optimistic locking: raise `TextChanged` if somebody has written something that the actor has not read. `ticket`
    must be locked.

    `revision` is the last entry that the actor has read. Without it, nothing is checked.
    """
    if revision is None:
        return
    if not isinstance(revision, int) or isinstance(revision, bool):
        raise InvalidInput([Fault(pointer="/revision", rule="type", value="integer")])
    if revision < ticket.sequence:
        entries = store.list_entries(tx, ticket.id)
        if any(entry.text for entry in entries if entry.sequence > revision):
            raise TextChanged(ticket.kind, ticket.id, ticket.sequence)


def take(
    tx: Transaction, ticket: Ticket, action: str, step: Step, *, role: str, text: str | None = None, **changes: Any
) -> Ticket:
    """Save an action on a ticket: its new status, an entry in its history, and the next time limit. `ticket` must be
    locked.

    `changes` are other fields that change. If they have an `outcome`, the ticket is closed.
    """
    closed_at = tx.now if changes.get("outcome") else None
    moved = replace(ticket, status=step.to, sequence=ticket.sequence + 1, changed_at=tx.now, closed_at=closed_at)
    changed = _limited(tx, replace(moved, **changes), step)
    store.save(tx.session, changed)
    _enter(tx, changed, action, role, text)
    return changed


def share_limit(tx: Transaction, ticket: Ticket, merged: Ticket) -> None:
    """Give a ticket the time limit of another one that will be settled together with it, if that one ends earlier or
    has reached a later stage. Both must be locked."""
    if merged.due_on is None:
        return
    due_on, stage = min(ticket.due_on or merged.due_on, merged.due_on), max(ticket.due_stage, merged.due_stage)
    if (due_on, stage) != (ticket.due_on, ticket.due_stage):
        step = Step((), ticket.status, (), keeps_limit=True)
        store.save(tx.session, _limited(tx, replace(ticket, due_on=due_on, due_stage=stage), step))


def extend_limit(tx: Transaction, ticket: Ticket, due_on: date) -> None:
    """Give a ticket a later last day. Stages that the ticket has reached, such as overdue, stay if they also hold for
    the new day, so that nobody is notified of them again. `ticket` must be locked."""
    if ticket.due_on is None or due_on <= ticket.due_on:
        return
    later = replace(ticket, due_on=due_on, due_stage=0)
    while later.due_stage < ticket.due_stage and (at := _next_moment(tx, later, due_on)) and at <= tx.now:
        later = replace(later, due_stage=later.due_stage + 1)
    store.save(tx.session, _limited(tx, later, Step((), ticket.status, (), keeps_limit=True)))


def begin_limit(tx: Transaction, ticket: Ticket, step: Step) -> None:
    """Start the time limit of a step that the platform takes. `ticket` must be locked, and must not have a time limit
    yet."""
    store.save(tx.session, _limited(tx, ticket, step))


def reach_limit(tx: Transaction, due: Due) -> Ticket | None:
    """Save that the time limit of a ticket has reached its next stage, for example that it is overdue now. Schedule the
    stage after it.

    Return None if the ticket does not exist or is closed, or if a new calendar has moved the limit.
    """
    ticket = store.lock(tx.session, due.key)
    if ticket is None or ticket.due_on is None or ticket.closed_at is not None:
        return None
    due_on = _last_day(ticket, due.data)
    if is_outdated(tx.calendars, due.data):
        ticket, due_on = _moved(tx, ticket, due.data)
        moment = _next_moment(tx, ticket, due_on)
        if moment is None or moment > tx.now:
            store.save(tx.session, ticket)
            _schedule_next(tx, ticket, due_on, due.data)
            return None
    reached = replace(ticket, due_stage=ticket.due_stage + 1, sequence=ticket.sequence + 1, changed_at=tx.now)
    store.save(tx.session, reached)
    _enter(tx, reached, "limit", "system", None)
    _schedule_next(tx, reached, due_on, due.data)
    return reached


def recalculate_deadline(tx: Transaction, kind: str, due: Due) -> None:
    """Calculate the last day of a time limit again, because the calendar has changed. `due` is the scheduled event of
    the limit's next stage.

    Nobody gets a message about it. People who wait for an answer were told that the page of their message or rating
    shows the last day.
    """
    lock(tx, kind, due.key)


def _moved(tx: Transaction, ticket: Ticket, data: dict[str, Any]) -> tuple[Ticket, date]:
    """Use the new calendar to calculate the last day for a ticket. Return the changed object and the last day. This day
    is returned separately, because the object may hide it (`HIDDEN_DUE_ON`)."""
    before, is_of_asker = _last_day(ticket, data), ticket.status == ASKED
    due_on = last_day(tx.calendars.of(ticket.region), data, before, tx.today, may_move_back=not is_of_asker)
    # the ticket is no longer due soon, so it will be reported again when it is
    stage = 0 if ticket.due_stage == DUE_SOON and due_on > before else ticket.due_stage
    return replace(ticket, due_on=HIDDEN_DUE_ON if ticket.due_on == HIDDEN_DUE_ON else due_on, due_stage=stage), due_on


def _last_day(ticket: Ticket, data: dict[str, Any]) -> date:
    assert ticket.due_on is not None  # noqa: S101 - the caller has checked
    return date.fromisoformat(data["due_on"]) if "due_on" in data else ticket.due_on


def limit_of(kind: str) -> str:
    """Return the name of the scheduled events with which the time limits of messages, or of rectifications after bad
    ratings, are reached. `kind` says which of the two."""
    return f"{kind}-limit"


def _limited(tx: Transaction, ticket: Ticket, step: Step) -> Ticket:
    """Return a ticket with the time limit that a step starts, and schedule the first stage of this limit."""
    if step.keeps_limit and ticket.due_on == HIDDEN_DUE_ON:
        return ticket
    due_on, start = ticket.due_on, tx.today
    if step.keeps_limit:
        # this limit is running already, so today is one of its days; count from yesterday, because a new calendar may
        # still make today a day off
        start -= timedelta(days=1)
        days = 0 if due_on is None else count_days(tx.calendars.of(ticket.region), start, due_on)
    else:
        days = getattr(tx.settings, step.days) if step.days and ticket.closed_at is None else 0
        due_on = tx.working_day(ticket.region, days) if days else None
        is_hidden = due_on is not None and ticket.is_anonymous and tx.actor.role == "citizen"
        ticket = replace(ticket, due_on=HIDDEN_DUE_ON if is_hidden else due_on, due_stage=0)
    job_scheduler.cancel(tx.session, limit_of(ticket.kind), ticket.id)
    if due_on is not None:
        _schedule_next(tx, ticket, due_on, deadline_data(tx.calendars, start, days))
    return ticket


def _schedule_next(tx: Transaction, ticket: Ticket, due_on: date, data: dict[str, Any]) -> None:
    """Schedule the next stage of a time limit, for example that it is due soon. `due_on` is its last day, and `data`
    say how it was counted."""
    at = _next_moment(tx, ticket, due_on)
    if at is not None:
        # a limit of one day is not reported as due soon on the day on which it begins
        at = max(at, end_of(tx.today)) if ticket.due_stage == 0 else at
        data = recalculated_data(tx.calendars, tx.calendars.of(ticket.region), data, due_on, tx.today)
        hidden = {"due_on": due_on.isoformat()} if ticket.due_on == HIDDEN_DUE_ON else {}
        job_scheduler.at(tx.session, at, limit_of(ticket.kind), ticket.id, data | hidden)


def _next_moment(tx: Transaction, ticket: Ticket, due_on: date) -> datetime | None:
    calendar, settings = tx.calendars.of(ticket.region), tx.settings
    escalations = [each.days for each in settings.escalations]
    return moment_of(ticket.due_stage + 1, due_on, calendar, settings.due_soon_days, escalations)


def _is_by_staff(tx: Transaction, ticket: Ticket) -> bool:
    return bool(tx.actor.roles) and ticket.asker != tx.actor.subject


def _enter(tx: Transaction, ticket: Ticket, action: str, role: str, text: str | None) -> None:
    is_staff = _is_by_staff(tx, ticket)
    # staff of a closed office go on working until they are moved, in the name of its successor
    department = tx.actor.department and tx.places.successors.current(tx.actor.department, ticket.region)
    entry = Entry(
        sequence=ticket.sequence,
        at=tx.now,
        action=action,
        role=role,
        department=department if is_staff else None,
        # whoever acts for the person who asks has typed the text for them
        actor=tx.actor.subject if is_staff else None if tx.actor.speaks_for_applicant else tx.actor.act,
        text=text,
    )
    store.add_entry(tx, ticket.id, entry)
