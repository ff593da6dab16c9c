"""Permissions: decides whether an action is possible: for this person, this version, this status and this step."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    ANOTHER_OFFICER,
    ActionNotAllowed,
    CaseChanged,
    CorrectionAlreadyRequested,
    Fault,
    InvalidInput,
    NotPermitted,
    ServiceError,
    VersionNeeded,
)
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.base_action import Action
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.roles import error_for_stranger, is_applicants, roles_for_actions
from services.cases.rules.workflow.states import CLERK, TRANSITIONS

ANY_VERSION: Final = "*"

Versions = Sequence[int] | str | None
"""The versions of the case that the actor has read (its `sequence`), `*` for any, or None if they give none."""


def is_allowed(actor: Actor, case: Case, name: str, procedure: Procedure, named: Sequence[Missing]) -> bool:
    return bool(list_allowed(actor, case, [name], procedure, named))


def list_allowed(
    actor: Actor, case: Case, names: Iterable[str], procedure: Procedure, named: Sequence[Missing]
) -> list[str]:
    """Return those of the actions that the actor may do now."""
    case_roles = roles_for_actions(actor, case)
    allowed = []
    for name in names:
        # a page asks for every action, and the status alone rules out most of them
        if (case.status, name) not in TRANSITIONS:
            continue
        actor_roles = ACTIONS[name].filter_roles(actor, case, case_roles)
        if actor_roles and error_by_state(actor, case, name, actor_roles, procedure, named) is None:
            allowed.append(name)
    return allowed


def require_action(actor: Actor, case: Case, name: str) -> Action:
    """Return the rule of the action. Only somebody with a role in the case learns that a name is unknown."""
    if name in ACTIONS:
        return ACTIONS[name]
    if not roles_for_actions(actor, case):
        raise error_for_stranger(actor, case, name)
    raise InvalidInput([Fault(pointer="/action", rule="enum", value=list(ACTIONS))])


def require_person(actor: Actor, case: Case, name: str) -> list[str]:
    """Return the roles in which the actor may do the action.

    Raise `NotFound`, `NotPermitted`, or `InvalidInput` for an unknown action.
    """
    actor_roles = require_action(actor, case, name).roles_for(actor, case)
    if not actor_roles:
        raise NotPermitted(name) if roles_for_actions(actor, case) else error_for_stranger(actor, case, name)
    return actor_roles


def require_version(case: Case, name: str, versions: Versions) -> None:
    """Optimistic locking: check the version that the actor has read. Raise `VersionNeeded` or `CaseChanged`."""
    if versions is None:
        if ACTIONS[name].needs_version:
            raise VersionNeeded(name)
    elif versions != ANY_VERSION and case.sequence not in versions:
        raise CaseChanged(case.number, case.sequence)


def error_by_state(
    actor: Actor, case: Case, name: str, actor_roles: list[str], procedure: Procedure, named: Sequence[Missing]
) -> ServiceError | None:
    """Return the error if the status, the step or the assignee of the case prevents the action, otherwise None.

    `named` are the only things that staff can request again (`correction_history.requestable_again`).
    """
    action, step = ACTIONS[name], procedure.step(case.step, case.status)
    if action.of_step and is_applicants(actor_roles) and not procedure.waits(step):
        return NotPermitted(name)
    if (case.status, name) not in TRANSITIONS or not action.is_possible(case, actor, procedure):
        return ActionNotAllowed(name, case.status)
    if actor_roles == [CLERK] and not _is_at_its_counter(case, actor, action):
        return NotPermitted(name)
    if action.of_step and not any(action.is_allowed_in(step, procedure, case.status, role) for role in actor_roles):
        return ActionNotAllowed(name, case.status)
    if action.only_once and case.asked_at is not None and not named:
        return CorrectionAlreadyRequested(case.number)
    if action.is_work and not is_applicants(actor_roles) and not is_free_for(actor, case, actor_roles):
        return NotPermitted(name)
    needs_another = action.separates_duties and action.step_of_work(step, procedure).another_officer
    if needs_another and case.barred_officer == roles.post_of(actor.hand):
        return NotPermitted(name, ANOTHER_OFFICER)
    return None


def is_free_for(actor: Actor, case: Case, actor_roles: Sequence[str]) -> bool:
    """Return whether nobody else works on the case. A clerk may also do their work at the counter if a department's
    system has it."""
    return case.assignee in (None, actor.assignee) or (case.is_with_system and CLERK in actor_roles)


def require_nothing_new(case: Case, requested: Sequence[Missing], named: Sequence[Missing]) -> None:
    """Raise `CorrectionAlreadyRequested` if staff request something again that is not in `named`.

    The first request has to name everything that is missing (Administrative Licensing Law, article 32). Things from
    that request may be requested again, with a new explanation, if they were not provided or are not good enough. So
    may answers that the applicant has changed unasked.
    """
    if case.asked_at is None:
        return
    known = {_thing(each) for each in named}
    # a group includes its cells
    groups = tuple(f"{each.field}-" for each in named if each.field)
    known |= {(None, each.field, None) for each in requested if (each.field or "").startswith(groups)}
    if not requested or any(_thing(each) not in known for each in requested):
        raise CorrectionAlreadyRequested(case.number)


def _thing(missing: Missing) -> tuple[str | None, str | None, str | None]:
    is_by_words = not (missing.document or missing.field)
    return missing.document, missing.field, missing.text if is_by_words else None


def _is_at_its_counter(case: Case, actor: Actor, action: Action) -> bool:
    """Return whether the clerk's hall may do this action."""
    return action.is_for_filing_hall() if roles.is_only_filed_here(actor, case) else roles.is_local(actor, case)
