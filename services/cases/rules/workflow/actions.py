"""Runs the actions of the state machine: who may do them, when, and what follows. This module uses no clock and no
database.

`permissions` decides whether an action is possible, and `effects` computes the result. Both ask the action's rule
(`action_rules`) for what is special about it. Changes without an action are in `automatic_changes`.
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from chassis.domain.working_days import WEEKDAYS, Calendar
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from onehall.contracts.events import CaseRated, CaseRatingChanged, CaseSubmitted
from services.cases.rules.workflow import deadlines, states
from services.cases.rules.workflow.action_context import NO_DETAILS, ActionContext, Details, Missing
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.deadlines import RULES, Rules
from services.cases.rules.workflow.effects import change_of, handler_of
from services.cases.rules.workflow.permissions import (
    Versions,
    error_by_state,
    list_allowed,
    require_nothing_new,
    require_person,
    require_version,
)
from services.cases.rules.workflow.procedure import Procedure, standard
from services.cases.rules.workflow.roles import is_applicants


def allowed_actions(
    actor: Actor, case: Case, procedure: Procedure | None = None, named: Sequence[Missing] = ()
) -> list[str]:
    """Return the actions on the case that this actor may do now.

    `named` are the documents and answers that staff may request again.
    """
    declared = (procedure or standard(case.department)).at(case.department)
    return list_allowed(actor, case, ACTIONS, declared, named)


def act(
    case: Case,
    actor: Actor,
    name: str,
    *,
    at: datetime,
    note: str | None,
    details: Details = NO_DETAILS,
    named: Sequence[Missing] = (),
    versions: Versions = None,
    procedure: Procedure | None = None,
    calendar: Calendar = WEEKDAYS,
    rules: Rules = RULES,
    history: Sequence[Any] = (),
    deemed_on: date | None = None,
) -> Change:
    """Do the action and return the change, or raise the first error.

    The checks come in this order: person, version, status, input.
    """
    procedure = (procedure or standard(case.department)).at(case.department)
    actor_roles = require_person(actor, case, name)
    # a partner can do nothing with an ended case, and by trying versions it could count the entries about ratings
    ignores_version = actor_roles == [states.PARTNER] and case.status in states.ENDED
    if not ignores_version and (
        versions is not None or not is_applicants(actor_roles) or _waits_twice(case, procedure)
    ):
        require_version(case, name, versions)
    state_error = error_by_state(actor, case, name, actor_roles, procedure, named)
    if state_error is not None:
        raise state_error
    action = ACTIONS[name]
    if action.only_once:
        require_nothing_new(case, details.missing, named)
    context = ActionContext(case, actor, at, note, details, procedure, calendar, rules, history, deemed_on)
    errors = action.list_errors(context)
    if errors:
        raise InvalidInput(errors)
    return change_of(action, context)


def act_by_signature(case: Case, author: Actor, name: str, *, signer: Actor, **arguments: Any) -> Change:
    """Do what `act` does, in the signer's name. The `author` of the proposal must be allowed to decide in this
    step, and it does not matter who has the case by now."""
    change = act(replace(case, assignee=None), author, name, **arguments)
    signed = replace(change.case, assignee=case.assignee)
    return replace(change, case=signed, actor=signer.as_staff(states.OFFICER), before=case)


def _waits_twice(case: Case, procedure: Procedure) -> bool:
    """Return whether another step of the applicant directly follows the one that is awaited. Without a version, the
    retry of a confirmation would confirm that one, too."""
    step = procedure.awaited(case.step, case.status)
    following = procedure.usual_after(step) if step else None
    return following is not None and procedure.waits(following)


def choices(case: Case, procedure: Procedure, names: Container[str] = ACTIONS) -> dict[str, list[str]]:
    """Map each of these actions that needs more than a note to its choices, such as the reasons for a suspension.

    The choices for `assign` are added by the caller.
    """
    procedure = procedure.at(case.department)
    listed = {name: action.list_choices(case, procedure) for name, action in ACTIONS.items() if name in names}
    return {name: codes for name, codes in listed.items() if codes is not None}


def rate(
    case: Case, score: int, entry: type[CaseRated | CaseRatingChanged] = CaseRated, *, channel: str, at: datetime
) -> Change:
    """Enter the citizen's rating into the shared history. It may arrive after a review has reopened the case."""
    if case.status != states.CLOSED and not _was_closed(case):
        raise ActionNotAllowed("rate", case.status)
    rated = replace(case, sequence=case.sequence + 1, updated_at=at)
    citizen = Actor(subject=case.applicant, client="", channel=channel)
    return Change(rated, (case.event(entry, score=score),), citizen)


def submitted(case: Case, applicant: Actor, joint_item: str | None = None) -> Change:
    """Return the first change of a case that was just filed, perhaps together with its joint case."""
    event = case.event(CaseSubmitted, joint=case.joint or "-", joint_item=joint_item or "-")
    return Change(case, (event,), applicant)


def begun(case: Case, procedure: Procedure, calendar: Calendar = WEEKDAYS) -> Case:
    """Return the case that is about to be filed, in its first step and with its clock started. If its department has
    chosen a system for it (`Case.system`), the system gets it as soon as the department handles it."""
    step = procedure.acceptance
    handler = handler_of(case, procedure.department_of(step))
    fields = deadlines.started(case, step, procedure, calendar, case.submitted_at)
    return replace(case, step=step.code, handler=handler, assignee=None if handler else case.system, **fields)


def in_first_step(case: Case, procedure: Procedure) -> Case:
    """Return a case that has `begun` here. If a step of the applicant comes before the acceptance, it waits there."""
    step = procedure.first
    return replace(case, step=step.code, clock_from=None) if procedure.waits(step) else case


def _was_closed(case: Case) -> bool:
    """Return whether the case had a decision before it was reopened."""
    return case.reopened_at is not None
