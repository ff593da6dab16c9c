"""The first and last step of every change of a case: taking its row lock, and appending the change to its history."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.events import CaseEvent
from services.cases.core import store
from services.cases.core.joint_parts import store as joint_cases
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case, Change

_RETRY_DELAY: Final = timedelta(seconds=1)


def lock(session: Session, number: str) -> Case | None:
    """Lock a case, and before it the joint case that it belongs to, because an action on one part may change others."""
    if not is_case_number(number):
        return None
    joint_cases.lock_of(session, number)
    return store.lock_case(session, number)


def lock_with_clock(session: Session, number: str) -> tuple[Case, dict[str, Any] | None]:
    """Lock a case and return it with the data of its next scheduled deadline. Raise `NotFound` if it does not exist.

    If the case belongs to a joint case, the joint case is locked first.
    """
    found = None
    if is_case_number(number):
        joint_cases.lock_of(session, number)
        found = store.lock_case_with_clock(session, number)
    if found is None:
        raise NotFound("case", number)
    return found


def lock_for_actor(tx: Transaction, number: str) -> store.CaseToActOn:
    """Do what `lock_with_clock` does, for an action. Raise `NotPermitted` if the actor is known to have left their
    post, because their request may have been under way by then."""
    found = None
    if is_case_number(number):
        joint_cases.lock_of(tx.session, number)
        found = store.lock_case_to_act(tx.session, number, tx.actor)
    if found is None:
        raise NotFound("case", number)
    if found.has_actor_left:
        raise NotPermitted("act_on_case")
    return found


def require_case(case: Case | None, number: str) -> Case:
    if case is None:
        raise NotFound("case", number)
    return case


def lock_or_reschedule(tx: Transaction, number: str, name: str, due: Due, *, with_joint: bool = False) -> Case | None:
    """Lock a case for a handler of a scheduled event.

    If somebody else holds the lock, return None, and schedule the event again a second later. Waiting for the lock
    could be a deadlock: the handler has locked the row of its event (`chassis.db.job_scheduler`) already, and other
    transactions lock the case first and then that row. `with_joint` also locks the joint case, for a handler that
    changes other parts.
    """
    is_free = not with_joint or joint_cases.try_lock_of(tx.session, number)
    case = store.try_lock_case(tx.session, number) if is_free else None
    if case is None:
        job_scheduler.at(tx.session, tx.now + _RETRY_DELAY, name, due.key, due.data)
    return case


def require_own(tx: Transaction, number: str) -> tuple[Case, dict[str, Any]]:
    """Lock the actor's own case and return it with its form."""
    case = lock(tx.session, number)
    if case is None or states.CITIZEN not in roles.roles_of(tx.actor, case):
        raise NotFound("case", str(number)[:64])
    found = store.load_case_with_form(tx, number)
    return case, found[1] if found else {}


def add_history_entry(
    tx: Transaction,
    case: Case,
    event: type[CaseEvent],
    actor: Actor,
    note: str | None = None,
    **facts: Any,
) -> Case:
    """Add an entry to the shared history of a case. The case must be locked.

    Facts that are not text are kept in the history only; the event does not have them.
    """
    after = replace(case, sequence=case.sequence + 1, updated_at=tx.now)
    case_event = case.event(event, **{name: fact for name, fact in facts.items() if isinstance(fact, str)})
    store.save_change(tx, Change(after, (case_event,), actor, facts), note)
    return after


def as_platform(actor: Actor) -> Actor:
    """Return the platform as the actor of a change, on the same channel as `actor`.

    The history names the platform if nobody with a role in the case has made the change, for example if a source of
    evidence has responded.
    """
    return replace(SYSTEM, channel=actor.channel)
