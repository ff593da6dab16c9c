"""The use cases of rectifications, the work that follows bad ratings. The department, the reviewing department, the
citizen or a time limit can take a step."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any, Final

from chassis.db.job_scheduler import Due
from onehall.contracts.errors import ActionNotAllowed, NotFound
from services.rating import rated_parts
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets.domain import (
    ASKED,
    ASKER,
    OVERDUE,
    RECTIFICATION,
    Step,
    Ticket,
    parties_of,
    require_step,
    require_text,
)
from services.rating.feedback_tickets.staff_departure import require_at_work
from services.rating.rectifications import counters, domain, events, staff_notices, store
from services.rating.rectifications.domain import OUTCOMES, SILENCE
from services.rating.transaction import Transaction

LIMIT: Final = tickets.limit_of(RECTIFICATION)


def act(
    tx: Transaction, rectification: object, action: object, note: object, decision: object, revision: object = None
) -> Ticket:
    """Take a step in a rectification after a bad rating, for staff or for a citizen who is signed in. `revision` is the
    last entry that they have read."""
    ticket = tickets.lock(tx, RECTIFICATION, rectification)
    parties = parties_of(tx.actor, ticket, rated_parts.load_joint_item(tx, ticket.number))
    if not parties or (parties == {ASKER} and not domain.is_begun(ticket)):
        raise NotFound(RECTIFICATION, ticket.id)
    return _act(tx, ticket, parties, action, note, decision, revision)


def answer_again(tx: Transaction, opinion: str, action: str, note: str | None = None) -> Ticket:
    """Save whether the author of a rating is `satisfied` or `dissatisfied` with what the department has done.

    The caller must have checked that this is the author, for example by the code of the rating.
    """
    found = store.find_of_opinion(tx.session, opinion)
    ticket = tickets.lock(tx, RECTIFICATION, found) if found else None
    if ticket is None or not domain.is_begun(ticket):
        raise NotFound("rating", opinion)
    return _act(tx, ticket, {ASKER}, action, note, None)


def _act(
    tx: Transaction,
    ticket: Ticket,
    parties: Collection[str],
    action: object,
    note: object,
    decision: object,
    revision: object = None,
) -> Ticket:
    name = domain.require_name(action, decision)
    # the author of a rating is asked once, so they never mean to give the same answer again
    if tickets.is_duplicate(tx, ticket, parties, name, note, 0 if ASKER in parties else revision):
        return ticket
    settings = tx.settings
    reviewer = domain.reviewer_of(
        ticket, tx.places.successors, settings.reviewing_department, settings.second_reviewing_department
    )
    try:
        step = require_step(domain.steps_for(reviewer), ticket, name, frozenset(parties))
    except ActionNotAllowed as refusal:
        _, status, steps = refusal.args
        raise ActionNotAllowed(name, status, domain.actions_of(steps)) from refusal
    tickets.require_read(tx, ticket, revision)
    text = require_text(note, "/note", needed=step.needs_text)
    changes: dict[str, Any] = {"outcome": OUTCOMES.get(name)}
    if name == "verify":
        require_at_work(tx, name)
        changes["handler"] = tx.actor.subject
    if step.to in (domain.APPEALED, domain.DISPUTED):
        changes["reviewer"] = reviewer
    elif name in ("refuse", "return"):
        changes["reviewer"] = None
    if step.to == ASKED and ticket.is_anonymous:
        # no time limit yet, because people who rated anonymously are asked only when `anonymous_follow_up` runs
        step = replace(step, days=None)
    if ASKER in parties:
        # the author of a rating acts as a citizen, even if they also work for a department
        tx = tx.acting_as(replace(tx.actor, roles=(), department=None))
    return take(tx, ticket, name, step, text, **changes)


def take(tx: Transaction, ticket: Ticket, name: str, step: Step, text: str | None = None, **changes: Any) -> Ticket:
    """Save a step of a rectification after a bad rating, add the event about it, and count it for the public
    statistics."""
    ticket = counters.follow_handover(tx, ticket)
    changes["counted_fix"] = counters.judge_fix(tx, ticket, name, step)
    after = tickets.take(tx, ticket, name, step, role=tx.actor.role, text=text, **changes)
    events.emit(tx, after, name)
    staff_notices.notify(tx, after, name)
    counters.count(tx, ticket, after, name)
    return after


def reach_limit(tx: Transaction, due: Due) -> None:
    """Do what follows when a time limit of a rectification after a bad rating is reached: escalate it if the department
    is late, or close it if the citizen has not replied in time."""
    ticket = tickets.reach_limit(tx, due)
    if ticket is None:
        return
    if ticket.status == ASKED:
        if ticket.due_stage == OVERDUE:
            take(tx, ticket, SILENCE, domain.END_IN_SILENCE, outcome=SILENCE)
        return
    level = ticket.due_stage - OVERDUE
    if 1 <= level <= len(tx.settings.escalations):
        events.escalate(tx, ticket, level, tx.settings.escalations[level - 1].role)
