"""The use cases of rectifications, the work that follows bad ratings. The department, the reviewing department, the
citizen or a time limit can take a step."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any, Final

from chassis.db.scheduled_events import Due
from contracts.errors import ActionNotAllowed, NotFound
from services.rating.rectifications import counters, domain, events, store
from services.rating.rectifications.domain import OUTCOMES, SILENCE
from services.rating.tickets import commands as matters
from services.rating.tickets.domain import (
    ASKED,
    ASKER,
    OVERDUE,
    RECTIFICATION,
    Matter,
    Step,
    parties_of,
    require_step,
    require_text,
)
from services.rating.tickets.staff_departure import require_at_work
from services.rating.transaction import Transaction

LIMIT: Final = matters.limit_of(RECTIFICATION)


def act(
    tx: Transaction, rectification: object, action: object, note: object, decision: object, revision: object = None
) -> Matter:
    """Take a step in a rectification after a bad rating, for staff or for a citizen who is signed in. `revision` is the
    last entry that they have read."""
    matter = matters.lock(tx, RECTIFICATION, rectification)
    parties = parties_of(tx.actor, matter)
    if not parties or (parties == {ASKER} and not domain.is_begun(matter)):
        raise NotFound(RECTIFICATION, matter.id)
    return _act(tx, matter, parties, action, note, decision, revision)


def answer_again(tx: Transaction, opinion: str, action: str, note: str | None = None) -> Matter:
    """Save whether the author of a rating is `satisfied` or `dissatisfied` with what the department has done.

    The caller must have checked that this is the author, for example by the code of the rating.
    """
    found = store.find_of_opinion(tx.session, opinion, is_open=True)
    matter = matters.lock(tx, RECTIFICATION, found) if found else None
    if matter is None or not domain.is_begun(matter):
        raise NotFound("rating", opinion)
    return _act(tx, matter, {ASKER}, action, note, None)


def _act(
    tx: Transaction,
    matter: Matter,
    parties: Collection[str],
    action: object,
    note: object,
    decision: object,
    revision: object = None,
) -> Matter:
    name = domain.require_name(action, decision)
    # the author of a rating is asked once, so they never mean to give the same answer again
    if matters.is_done(tx, matter, parties, name, note, 0 if ASKER in parties else revision):
        return matter
    settings = tx.settings
    reviewer = domain.reviewer_of(
        matter.department, settings.reviewing_department, settings.second_reviewing_department
    )
    try:
        step = require_step(domain.steps_for(reviewer), matter, name, frozenset(parties))
    except ActionNotAllowed as refusal:
        _, status, steps = refusal.args
        raise ActionNotAllowed(name, status, domain.actions_of(steps)) from refusal
    matters.require_read(tx, matter, revision)
    text = require_text(note, "/note", needed=step.needs_text)
    changes: dict[str, Any] = {"outcome": OUTCOMES.get(name)}
    if name == "verify":
        require_at_work(tx, name)
        changes["handler"] = tx.actor.subject
    if step.to in (domain.APPEALED, domain.DISPUTED):
        changes["reviewer"] = reviewer
    elif name in ("refuse", "return"):
        changes["reviewer"] = None
    if step.to == ASKED and matter.is_anonymous:
        # no time limit yet, because people who rated anonymously are asked only when `anonymous_follow_up` runs
        step = replace(step, days=None)
    if ASKER in parties:
        # the author of a rating acts as a citizen, even if they also work for a department
        tx = tx.acting_as(replace(tx.actor, roles=(), department=None))
    return take(tx, matter, name, step, text, **changes)


def take(tx: Transaction, matter: Matter, name: str, step: Step, text: str | None = None, **changes: Any) -> Matter:
    """Save a step of a rectification after a bad rating, add the event about it, and count it for the public
    statistics."""
    after = matters.take(tx, matter, name, step, role=tx.actor.role, text=text, **changes)
    events.tell(tx, after, name)
    counters.count(tx, matter, after, name)
    return after


def reach_limit(tx: Transaction, due: Due) -> None:
    """Do what follows when a time limit of a rectification after a bad rating is reached: escalate it if the department
    is late, or close it if the citizen has not replied in time."""
    matter = matters.reach_limit(tx, due)
    if matter is None:
        return
    if matter.status == ASKED:
        if matter.due_stage == OVERDUE:
            take(tx, matter, SILENCE, domain.END_IN_SILENCE, outcome=SILENCE)
        return
    level = matter.due_stage - OVERDUE
    if 1 <= level <= len(tx.settings.escalations):
        events.escalate(tx, matter, level, tx.settings.escalations[level - 1].role)
