"""Reviewers and signers pass a proposal, sign it, or send it back.

An outdated proposal is reported in the response. An error would roll its voiding back. `name` is always the actor's,
because their colleagues and the case file name them.
"""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.proposals import Cause, ProposalOutcome, Stage
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from services.cases.casework.signature_gate import ProposalOutdated
from services.cases.casework.signing import access, runs
from services.cases.core.handling import assignable_officers
from services.cases.core.locking_and_history import lock_for_actor
from services.cases.core.proposal import REVIEWER, SIGNER, Proposal
from services.cases.core.signing import notifications, proposal_store, voiding, waiting_level
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_PASS: Final = "pass_proposal"  # noqa: S105
_SIGN: Final = "sign_proposal"
_RETURN: Final = "return_proposal"


def pass_proposal(
    tx: Transaction, number: str, proposal_id: str, note: str | None = None, name: str | None = None
) -> ProposalOutcome:
    opinion = validation.require_text(note, "/note", validation.MAX_NOTE)
    case, proposal = _lock_proposal(tx, number, proposal_id, _PASS, name)
    passed = ProposalOutcome(number=number, outcome="passed", cause=None)
    if proposal.reviewed_by == tx.actor.hand and proposal.outcome in (None, "signed"):
        return passed
    if proposal.cause:
        return _report_void(number, proposal.cause)
    _require_turn(tx, case, proposal, _PASS, REVIEWER)
    try:
        runs.require_current(tx, case, proposal)
    except ProposalOutdated as outdated:
        voiding.void(tx, case, outdated.cause)
        return _report_void(number, outdated.cause)
    proposal = proposal.pass_on(tx.actor.hand, tx.now, opinion)
    proposal_store.save(tx.session, tx.ciphers.proposals, proposal)
    waiting_level.ask_next(tx, case, proposal)
    return passed


def sign_proposal(
    tx: Transaction, number: str, proposal_id: str, note: str | None = None, name: str | None = None
) -> ProposalOutcome:
    opinion = validation.require_text(note, "/note", validation.MAX_NOTE)
    case, proposal = _lock_proposal(tx, number, proposal_id, _SIGN, name)
    return _sign(tx, case, proposal, opinion)


def sign_among_several(tx: Transaction, number: str, proposal_id: str, name: str | None) -> ProposalOutcome:
    case, proposal = _lock_proposal(tx, number, proposal_id, _SIGN, name)
    if proposal.outcome is None and proposal.is_signed_singly:
        _require_turn(tx, case, proposal, _SIGN, SIGNER)
        return ProposalOutcome(number=number, outcome="single", cause=None)
    return _sign(tx, case, proposal, None)


def _sign(tx: Transaction, case: Case, proposal: Proposal, opinion: str | None) -> ProposalOutcome:
    signed = ProposalOutcome(number=case.number, outcome="signed", cause=None)
    if (proposal.outcome, proposal.ended_by) == ("signed", tx.actor.hand):
        return signed
    if proposal.cause:
        return _report_void(case.number, proposal.cause)
    _require_turn(tx, case, proposal, _SIGN, SIGNER)
    try:
        runs.sign(tx, case, proposal, opinion)
    except ProposalOutdated as outdated:
        voiding.void(tx, case, outdated.cause)
        return _report_void(case.number, outdated.cause)
    return signed


def return_proposal(tx: Transaction, number: str, proposal_id: str, note: str | None, name: str | None = None) -> None:
    """Send it back to the officer. Their next proposal begins at the first level."""
    case, proposal = _lock_proposal(tx, number, proposal_id, _RETURN, name)
    if (proposal.outcome, proposal.ended_by) == ("returned", tx.actor.hand):
        return
    _require_turn(tx, case, proposal, _RETURN, proposal.waits_for)
    reason = validation.require_text(note, "/note", validation.MAX_NOTE)
    if reason is None:
        raise InvalidInput([validation.field_error("/note", "required", True)])
    proposal_store.save(tx.session, tx.ciphers.proposals, proposal.end("returned", tx.actor.hand, tx.now, reason))
    notifications.notify_return(tx, case)


def lock_as_officer(tx: Transaction, number: str, action: str, name: str | None = None) -> Case:
    case = lock_for_actor(tx, number).case
    roles.require_visible(tx.actor, case)
    if not access.is_officer_in_person(tx, case):
        raise NotPermitted(action)
    assignable_officers.remember(tx)
    assignable_officers.save_name(tx, name)
    return case


def _lock_proposal(
    tx: Transaction, number: str, proposal_id: str, action: str, name: str | None
) -> tuple[Case, Proposal]:
    """The id says what the actor has read, because a proposal's decision never changes."""
    case = lock_as_officer(tx, number, action, name)
    for proposal in proposal_store.list_of_case(tx, number):
        if proposal.id == proposal_id:
            return case, proposal
    raise ActionNotAllowed(action, case.status)


def _require_turn(tx: Transaction, case: Case, proposal: Proposal, action: str, stage: Stage) -> None:
    if proposal.outcome is not None or proposal.waits_for != stage:
        raise ActionNotAllowed(action, case.status)
    if not access.is_eligible(tx, case, proposal):
        raise NotPermitted(action)


def _report_void(number: str, cause: Cause) -> ProposalOutcome:
    return ProposalOutcome(number=number, outcome="void", cause=cause)
