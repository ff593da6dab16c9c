"""Runs the real decision for a proposal, in a savepoint. Only a signature keeps its effects."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from chassis.domain.confirmed_warnings import list_unconfirmed
from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import PRINT_REASON
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from services.cases.casework.case_actions import act_on_case
from services.cases.casework.signature_gate import ProposalOutdated, Rehearsed
from services.cases.core import store
from services.cases.core.proposal import (
    HARMLESS_ENTRIES,
    Content,
    Decision,
    Proposal,
    ProposalRun,
    Request,
)
from services.cases.core.signing import proposal_store
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions


def rehearse(tx: Transaction, number: str, action: str, request: Request, versions: Versions) -> Decision:
    """Return what the decision would be, or raise its errors. `tx.proposal` is a rehearsal."""
    try:
        with tx.session.begin_nested():
            act_on_case(tx, number, action, note=request.note, details=dict(request.details), versions=versions)
            raise AssertionError("a rehearsal ends with its result")
    except Rehearsed as rehearsed:
        return rehearsed.decision


def require_current(tx: Transaction, case: Case, proposal: Proposal) -> None:
    """Raise `ProposalOutdated` unless a signature would now issue what was proposed."""
    content = _require_unchanged(tx, case, proposal)
    run = ProposalRun(_restore_author(tx, content), proposal)
    try:
        rehearse(replace(tx, proposal=run), case.number, proposal.action, _repeat(content), ANY_VERSION)
    except (InvalidInput, ActionNotAllowed, NotPermitted) as error:
        raise _explain(error) from error


def sign(tx: Transaction, case: Case, proposal: Proposal, note: str | None) -> None:
    """Decide the case. Raise `ProposalOutdated`, and change nothing, if that would not issue what was proposed."""
    content = _require_unchanged(tx, case, proposal)
    signing = replace(tx, proposal=ProposalRun(_restore_author(tx, content), proposal, is_signature=True))
    request = _repeat(content)
    try:
        with tx.session.begin_nested():
            # first, because the decision's entry in the history would void an open proposal
            proposal_store.save(tx.session, tx.ciphers.proposals, proposal.end("signed", tx.actor.hand, tx.now, note))
            details = dict(request.details)
            act_on_case(signing, case.number, proposal.action, note=request.note, details=details, versions=ANY_VERSION)
    except (InvalidInput, ActionNotAllowed, NotPermitted) as error:
        raise _explain(error) from error


def _require_unchanged(tx: Transaction, case: Case, proposal: Proposal) -> Content:
    if proposal.content is None:
        raise ProposalOutdated("check-failed")
    if find_requirement(tx, case).needs_review and not proposal.needs_review:
        raise ProposalOutdated("level-raised")
    if case.sequence != proposal.sequence:
        entries = store.list_entries_since(tx.session, case.number, proposal.sequence)
        if any(entry.event not in HARMLESS_ENTRIES for entry in entries):
            raise ProposalOutdated("case-changed")
    return proposal.content


def _restore_author(tx: Transaction, content: Content) -> Actor:
    return replace(Actor.from_dict(dict(content.author)), successors=tx.actor.successors)


def _repeat(content: Content) -> Request:
    """Only the warnings that the signer reads count as confirmed. The officer could have sent further codes, such as
    that of a payment which was yet to be made."""
    details: dict[str, Any] = dict(content.request.details)
    confirmed = list(content.decision.warnings)
    if PRINT_REASON in (details.get("confirmed") or ()):
        confirmed.append(PRINT_REASON)
    details["confirmed"] = confirmed
    if details.get("result"):
        # the digest of the case's files takes its place
        details["result"] = {name: value for name, value in details["result"].items() if name != "shown_file"}
    return Request(content.request.note, details)


def _explain(error: Exception) -> ProposalOutdated:
    if isinstance(error, InvalidInput) and list_unconfirmed(error):
        return ProposalOutdated("new-warning")
    return ProposalOutdated("check-failed")
