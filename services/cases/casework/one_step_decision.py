"""Decides a case in one step: accepts it, and approves or refuses it."""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotPermitted
from services.cases.casework.action_handlers import list_offered_actions
from services.cases.casework.case_actions import act_on_case
from services.cases.core import store
from services.cases.core.handling import assignable_officers, conditional_steps, deadline_timers, idempotency
from services.cases.core.handling.staff_version_conflicts import reporting_changes
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements import outstanding_requests
from services.cases.documents.results import photos
from services.cases.rules import validation
from services.cases.rules.workflow import one_step_decision_path, roles, states
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import (
    ANY_VERSION,
    Versions,
    error_by_state,
    require_person,
    require_version,
)
from services.cases.rules.workflow.procedure import Procedure

_OF_DECISION: Final = (
    "newer",
    "granted",
    "result",
    "confirmed",
    "confirmed_reason",
    "withholding",
    "dry_run",
)


def act_or_decide(
    tx: Transaction,
    number: str,
    action: str,
    *,
    note: object = None,
    form: object = None,
    details: object = None,
    versions: Versions = None,
    idempotency_key: str | None = None,
) -> CaseView:
    """Do one action on a case, or all actions that lead to a decision in one step (`one_step_decision_path.DECISIONS`).
    If the actor repeats a request that has succeeded, only return the case."""
    if idempotency.is_repeated(tx, idempotency_key, "act", number, action, note, form, details):
        return present_after(tx, number, action)
    with reporting_changes(tx, versions):
        if action in one_step_decision_path.DECISIONS:
            return decide_at_once(tx, number, action, note=note, details=details, versions=versions)
        if action == photos.ASK:
            return _ask_for_photo(tx, number, note, form, versions)
        return act_on_case(tx, number, action, note=note, form=form, details=details, versions=versions)


def _ask_for_photo(tx: Transaction, number: str, note: object, form: object, versions: Versions) -> CaseView:
    """Ask the applicant for the photo of the certificate, and return the case. This changes no status, so it is none of
    the actions of the state machine."""
    text = validation.require_text(note, "/note", validation.MAX_NOTE)
    if form is not None:
        raise InvalidInput([validation.field_error("/form", "additionalProperties", False)])
    case, versions = deadline_timers.lock_to_act(tx, number, versions)
    if not roles.roles_for_actions(tx.actor, case):
        raise roles.error_for_stranger(tx.actor, case, photos.ASK)
    if not roles.may_work_on(tx.actor, case):
        raise NotPermitted(photos.ASK)
    if versions is not None and versions != ANY_VERSION and case.sequence not in versions:
        raise CaseChanged(case.number, case.sequence)
    assignable_officers.remember(tx)
    try:
        photos.ask_for_photo(tx, number, text)
    except ActionNotAllowed as refusal:
        procedure, named = (
            tx.item(case.item, case.item_version).procedure,
            outstanding_requests.load_requestable(tx, case),
        )
        raise ActionNotAllowed(*refusal.args, list_offered_actions(tx, case, procedure, named)) from refusal
    return present_after(tx, number, photos.ASK)


def present_after(tx: Transaction, number: str, action: str) -> CaseView:
    """Return the case as it is now, as the response to an action that is done."""
    case = idempotency.current_view(tx, number)
    if action != photos.ASK:
        return case
    return case | {"photo": photos.list_states(tx, store.load_cases(tx.session, [number]).values()).get(number)}


def decide_at_once(
    tx: Transaction,
    number: str,
    name: str,
    *,
    note: object = None,
    details: object = None,
    versions: Versions = None,
) -> CaseView:
    """Accept a case, and approve or refuse it, in one step.

    `one_step_decision_path.actions_to` returns the actions that this decision (`name`) needs. Each of them gets its own
    entry in the history. If one is not possible, none is done. The `note` is saved with the decision, and the `details`
    with the acceptance, except those `_OF_DECISION`.
    """
    of_decision = accept_for_decision(tx, number, name, details=details, versions=versions)
    action = one_step_decision_path.DECISIONS[name]
    return act_on_case(tx, number, action, note=note, details=of_decision, versions=ANY_VERSION)


def accept_for_decision(tx: Transaction, number: str, name: str, *, details: object, versions: Versions) -> object:
    """Accept the case if it needs that, and return the details that are left for the decision."""
    case, versions = deadline_timers.lock_to_act(tx, number, versions)
    procedure = conditional_steps.load_procedure(tx, tx.item(case.item, case.item_version), case)
    parts = require_person(tx.actor, case, one_step_decision_path.DECISIONS[name])
    steps = one_step_decision_path.actions_to(name, tx.actor, case, procedure)
    require_version(case, one_step_decision_path.DECISIONS[name], versions)
    if not steps:
        raise _refusal(tx, case, name, parts, procedure)
    if "accept" not in steps:
        return details
    act_on_case(tx, number, "accept", details=details, versions=ANY_VERSION, next_decision=ACTIONS[steps[-1]].decision)
    return select_decision_details(details) or None


def select_decision_details(details: object) -> dict[str, object]:
    given = details if isinstance(details, dict) else {}
    return {name: given[name] for name in _OF_DECISION if given.get(name) is not None}


def _refusal(tx: Transaction, case: Case, name: str, parts: list[str], procedure: Procedure) -> Exception:
    """Return why the case cannot be decided now: a colleague has it, or its status or step does not allow it."""
    first = "accept" if case.status == states.SUBMITTED else one_step_decision_path.DECISIONS[name]
    refusal = error_by_state(tx.actor, case, first, parts, procedure.at(case.department), ())
    if isinstance(refusal, NotPermitted):
        return refusal
    named = outstanding_requests.load_requestable(tx, case)
    return ActionNotAllowed(name, case.status, list_offered_actions(tx, case, procedure, named))
