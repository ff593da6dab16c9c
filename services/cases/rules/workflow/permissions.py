"""Permissions: decides whether an action is possible: for this person, this version, this status and this step."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.collection import UNANNOUNCED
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
from services.cases.rules.workflow import states, step_returns, step_rules
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.roles import error_for_stranger, is_competent, is_local, roles_for_actions, roles_of
from services.cases.rules.workflow.states import (
    ACTIONS,
    CITIZEN,
    CLERK,
    COMPETENT,
    EITHER,
    OFFICER,
    PARTNER,
    TRANSITIONS,
    Action,
)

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
        actor_roles = _filter_roles(actor, case, ACTIONS[name], case_roles)
        if actor_roles and error_by_state(actor, case, name, actor_roles, procedure, named) is None:
            allowed.append(name)
    return allowed


def require_person(actor: Actor, case: Case, name: str) -> list[str]:
    """Return the roles in which the actor may do the action.

    Raise `NotFound`, `NotPermitted`, or `InvalidInput` for an unknown action.
    """
    if not roles_for_actions(actor, case):
        raise error_for_stranger(actor, case, name)
    if name not in ACTIONS:
        raise InvalidInput([Fault(pointer="/action", rule="enum", value=list(ACTIONS))])
    actor_roles = roles_for(actor, case, ACTIONS[name])
    if not actor_roles:
        raise NotPermitted(name)
    return actor_roles


def roles_for(actor: Actor, case: Case, action: Action) -> list[str]:
    """Return those of the actor's roles in the case in which they may do the action."""
    return _filter_roles(actor, case, action, roles_for_actions(actor, case))


def _filter_roles(actor: Actor, case: Case, action: Action, case_roles: Sequence[str]) -> list[str]:
    return [role for role in case_roles if role in action.by and _is_in_right_department(actor, case, role, action)]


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
    if (case.status, name) not in TRANSITIONS or not _CONDITIONS.get(name, _always)(case, actor, procedure):
        return ActionNotAllowed(name, case.status)
    if (
        actor_roles == [PARTNER]
        and name == "withdraw"
        and (case.status_before_correction or case.status) != states.SUBMITTED
    ):
        return ActionNotAllowed(name, case.status)
    if actor_roles == [CLERK] and not _is_at_its_counter(case, actor, name):
        return NotPermitted(name)
    if action.of_step and not any(procedure.allows(step, case.status, name, role) for role in actor_roles):
        return ActionNotAllowed(name, case.status)
    if name == "request_correction" and case.asked_at is not None and not named:
        return CorrectionAlreadyRequested(case.number)
    if action.is_work and not is_applicants(actor_roles) and not is_free_for(actor, case, actor_roles):
        return NotPermitted(name)
    is_barred = name in step_rules.BARRED and step_rules.is_barred_from(name, actor.hand, case, procedure)
    return NotPermitted(name, ANOTHER_OFFICER) if is_barred else None


def is_applicants(actor_roles: Sequence[str]) -> bool:
    """Return whether an actor with these roles is the applicant, or the partner that has filed the case."""
    return not {CITIZEN, PARTNER}.isdisjoint(actor_roles)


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


def _is_at_its_counter(case: Case, actor: Actor, name: str) -> bool:
    """Return whether the clerk's hall may do this action.

    A hall of another region only takes in the application and hands over paper documents and results. The region that
    decides examines and accepts the case.
    """
    if _is_only_filed_here(case, actor):
        return not ACTIONS[name].of_step and name != "claim"
    return is_local(actor, case)


def _is_only_filed_here(case: Case, actor: Actor) -> bool:
    """Return whether the case was filed at this hall and another region decides it.

    A later transfer to the hall's region ends this.
    """
    is_filed_here = case.papers is not None and _is_filing_hall(case, actor)
    return is_filed_here and not (actor.region and is_local(actor, case))


def _is_in_right_department(actor: Actor, case: Case, role: str, action: Action) -> bool:
    """Return whether the actor's department may do the action in this role.

    Officers act where the case is handled; clerks serve every department. A department that was only asked to help can
    neither give the case away nor do a step of another department.
    """
    if role != OFFICER or action.at == EITHER:
        return True
    if action.at == COMPETENT and not actor.works_for(case.department, case.region, case.item):
        return False
    return actor.works_for(case.handled_by, case.region, case.item)


def _always(case: Case, actor: Actor, procedure: Procedure) -> bool:
    return True


def _can_claim(case: Case, actor: Actor, procedure: Procedure) -> bool:
    is_in_own_step = procedure.step(case.step, case.status).role != OFFICER or _is_officer(actor, case)
    return case.assignee is None and is_in_own_step


def _can_release(case: Case, actor: Actor, procedure: Procedure) -> bool:
    is_own = case.assignee == actor.hand
    return is_own or (case.assignee is not None and _is_officer(actor, case))


def _is_officer(actor: Actor, case: Case) -> bool:
    """Return whether the actor is an officer in this case. Clerks may also be officers of another department."""
    return OFFICER in roles_of(actor, case)


def _is_passed_on(case: Case, actor: Actor, procedure: Procedure) -> bool:
    own = procedure.department_of(procedure.step(case.step, case.status))
    return case.handled_by != own


def _can_take_back(case: Case, actor: Actor, procedure: Procedure) -> bool:
    return case.handler is not None and actor.has_role(states.SUPERVISOR) and is_competent(actor, case)


def _can_refuse(case: Case, actor: Actor, procedure: Procedure) -> bool:
    """Return whether the case can be refused in its step. The competent department can refuse in each one, so that
    nobody has to finish steps that a failed check has made pointless."""
    return case.handler is None or procedure.decides(procedure.step(case.step, case.status))


def _can_return_to_step(case: Case, actor: Actor, procedure: Procedure) -> bool:
    """A department that was only asked to help hands the case back instead. While a step waits for the applicant,
    they may be just doing it."""
    step = procedure.step(case.step, case.status)
    if procedure.waits(step) or (case.handler is not None and _is_passed_on(case, actor, procedure)):
        return False
    return bool(step_returns.list_earlier(procedure, step))


def _can_delegate(case: Case, actor: Actor, procedure: Procedure) -> bool:
    return bool(takers(case, procedure))


def takers(case: Case, procedure: Procedure) -> list[str]:
    """Return the departments to which the case can be delegated now."""
    delegates = procedure.step(case.step, case.status).delegates
    return [each for each in delegates if each != case.handled_by]


def _can_pass_on(case: Case, actor: Actor, procedure: Procedure) -> bool:
    """Return whether paper documents can be passed on.

    Before the decision the filing hall sends them; after it the department sends the result.
    """
    if case.status == states.CLOSED:
        return _is_officer(actor, case) and case.delivered_by is None and case.papers in _WITH_THE_DEPARTMENT
    return _is_filing_hall(case, actor) and case.papers in (states.AT_HALL, states.RETURNED)


def _can_receive(case: Case, actor: Actor, procedure: Procedure) -> bool:
    if case.papers == states.RESULT_UNDER_WAY:
        return _is_filing_hall(case, actor)
    return case.papers == states.UNDER_WAY and _is_officer(actor, case)


def _can_return(case: Case, actor: Actor, procedure: Procedure) -> bool:
    return case.papers in (states.UNDER_WAY, states.RECEIVED)


def _is_filing_hall(case: Case, actor: Actor) -> bool:
    return actor.has_role(CLERK) and actor.hall is not None and actor.hall == case.filed_hall


_WITH_THE_DEPARTMENT: Final = (states.AT_HALL, states.UNDER_WAY, states.RECEIVED, states.RETURNED)


def _can_deliver(case: Case, actor: Actor, procedure: Procedure) -> bool:
    """Return whether the result can be handed out.

    A hall of another region can do so only after it has received a paper result.
    """
    if case.decision is None or case.delivered_by is not None:
        return False
    is_carried = case.papers is not None and case.decision == "approved" and "download" not in procedure.delivery
    return not is_carried or case.papers == states.RESULT_AT_HALL or not _is_only_filed_here(case, actor)


def _can_announce(case: Case, actor: Actor, procedure: Procedure) -> bool:
    is_under_way = case.papers == states.RESULT_UNDER_WAY
    return case.collection == UNANNOUNCED and not is_under_way and _can_deliver(case, actor, procedure)


_CONDITIONS: Final[Mapping[str, Callable[[Case, Actor, Procedure], bool]]] = {
    "claim": _can_claim,
    "release": _can_release,
    "refuse": _can_refuse,
    states.RETURN: _can_return_to_step,
    "delegate": _can_delegate,
    "hand_back": _is_passed_on,
    states.TAKE_BACK: _can_take_back,
    states.ANNOUNCE: _can_announce,
    "deliver": _can_deliver,
    "pass_on": _can_pass_on,
    "receive_papers": _can_receive,
    "return_papers": _can_return,
}
