"""An officer proposes a decision, or withdraws their proposal."""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Any, Final, Literal

from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotPermitted
from onehall.contracts.events import CaseAccepted, CaseProvisionallyAccepted
from services.cases.casework.case_actions import act_on_case
from services.cases.casework.one_step_decision import accept_for_decision, select_decision_details
from services.cases.casework.signature_gate import needs_signature
from services.cases.casework.signing import access, runs
from services.cases.casework.signing.commands import lock_as_officer
from services.cases.core import store
from services.cases.core.handling import deadline_timers, idempotency
from services.cases.core.handling.staff_version_conflicts import reporting_changes
from services.cases.core.locking_and_history import require_case
from services.cases.core.proposal import REVIEWER, SIGNER, Content, Proposal, ProposalRun, Request
from services.cases.core.signing import proposal_store
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.signing.waiting_level import ask_next
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.workflow import action_details
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.one_step_decision_path import DECISIONS
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions

_DECIDES_BY: Final[dict[str, Literal["approve", "refuse"]]] = {
    "approve": "approve",
    "refuse": "refuse",
    "accept_and_approve": "approve",
    "accept_and_refuse": "refuse",
}
_ACCEPTANCES: Final = (CaseAccepted.type, CaseProvisionallyAccepted.type)
_WITHDRAW: Final = "withdraw_proposal"


def propose_decision(
    tx: Transaction,
    number: str,
    action: str,
    note: str | None = None,
    details: dict[str, Any] | None = None,
    versions: list[int] | str | None = None,
    name: str | None = None,
) -> CaseView:
    """Save a decision for its signature, and give the case to the officer. A one-step decision accepts the case first.

    This raises the errors of the decision itself. `name` is the officer's, because their colleagues read it.
    """
    if action not in _DECIDES_BY:
        raise InvalidInput([Fault(pointer="/action", rule="enum", value=list(_DECIDES_BY))])
    is_dry_run = action_details.read(details).is_dry_run
    request = Request(validation.require_text(note, "/note", validation.MAX_NOTE), details or {})
    case = lock_as_officer(tx, number, action, name)
    earlier = proposal_store.list_of_case(tx, number)
    if case.is_proposed and _is_repeated(tx, earlier[-1], action, request):
        return idempotency.current_view(tx, number)
    if case.is_proposed or not needs_signature(tx, case):
        raise ActionNotAllowed(action, case.status)
    run = ProposalRun(tx.actor, follows_refusal=any(proposal.action == "refuse" for proposal in earlier))
    with reporting_changes(tx, versions):
        content = _rehearse(replace(tx, proposal=run), number, action, request, versions)
    if is_dry_run:
        raise InvalidInput([Fault(pointer="/dry_run", rule="dryRun", value=True)])
    case = _take_case(tx, number)
    proposal = _begin(tx, case, _DECIDES_BY[action], content)
    proposal_store.save(tx.session, tx.ciphers.proposals, proposal)
    ask_next(tx, case, proposal)
    return idempotency.current_view(tx, number)


def _is_repeated(tx: Transaction, proposal: Proposal, action: str, request: Request) -> bool:
    if proposal.content is None or (proposal.proposed_by, proposal.action) != (tx.actor.hand, _DECIDES_BY[action]):
        return False
    return proposal.content.request in (request, Request(request.note, select_decision_details(request.details)))


def _rehearse(tx: Transaction, number: str, action: str, request: Request, versions: Versions) -> Content:
    if action in DECISIONS:
        details = accept_for_decision(tx, number, action, details=dict(request.details), versions=versions)
        request = Request(request.note, details if isinstance(details, dict) else {})
        versions = ANY_VERSION
    else:
        # outside the savepoint, so that recalculated deadlines stay
        _, versions = deadline_timers.lock_to_act(tx, number, versions)
    decision = runs.rehearse(tx, number, _DECIDES_BY[action], request, versions)
    return Content(tx.actor.to_dict(), request, decision)


def _take_case(tx: Transaction, number: str) -> Case:
    case = require_case(store.load_case(tx.session, number), number)
    if case.assignee is not None:
        return case
    act_on_case(tx, number, "claim")
    return require_case(store.load_case(tx.session, number), number)


def _begin(tx: Transaction, case: Case, action: Literal["approve", "refuse"], content: Content) -> Proposal:
    needs_review = find_requirement(tx, case).needs_review
    excluded = {tx.actor.hand}
    for entry in store.load_history(tx, case.number):
        if entry.event in _ACCEPTANCES:
            excluded.add(entry.actor_subject)
    return Proposal(
        id=str(uuid.uuid4()),
        number=case.number,
        action=action,
        needs_review=needs_review,
        waits_for=REVIEWER if needs_review else SIGNER,
        excluded=sorted(excluded),
        sequence=case.sequence,
        proposed_by=tx.actor.hand,
        proposed_at=tx.now,
        content=content,
    )


def withdraw_proposal(tx: Transaction, number: str, proposal_id: str) -> None:
    case = lock_as_officer(tx, number, _WITHDRAW)
    proposal = proposal_store.load_open(tx, number)
    if proposal is None or proposal.id != proposal_id:
        raise ActionNotAllowed(_WITHDRAW, case.status)
    if not access.may_withdraw(tx, case, proposal):
        raise NotPermitted(_WITHDRAW)
    proposal_store.save(tx.session, tx.ciphers.proposals, proposal.end("withdrawn", tx.actor.hand, tx.now))
