"""The two points at which every approval and refusal meets the office's rule: its permission, and its result."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.proposals import Cause
from onehall.contracts.errors import SIGNATURE, NotPermitted
from services.cases.core.grounds.domain import Grounds
from services.cases.core.proposal import Decision
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.documents.results import issuance
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.domain import Result
from services.cases.documents.results.drafts.completed import describe_decision
from services.cases.rules.workflow.case import Case, Change


class Rehearsed(Exception):
    """The decision would succeed. This stops it before it begins further parts of a bundle, whose case numbers no
    rollback would give back."""

    def __init__(self, decision: Decision) -> None:
        super().__init__()
        self.decision = decision


class ProposalOutdated(Exception):
    def __init__(self, cause: Cause) -> None:
        super().__init__(cause)
        self.cause = cause


def needs_signature(tx: Transaction, case: Case) -> bool:
    """Automatic approvals are exempt, and a department's own system has its own chain of signatures."""
    if tx.automatic_grounds is not None or tx.actor.program is not None:
        return False
    return find_requirement(tx, case).needs_signature


def require_signature(tx: Transaction, case: Case, action: str) -> None:
    if tx.proposal is None and needs_signature(tx, case):
        raise NotPermitted(action, SIGNATURE)


def issue(tx: Transaction, change: Change, draft: Draft, grounds: Grounds, warnings: Sequence[str]) -> Result:
    """Issue the result. Raise `ProposalOutdated` if it differs from the proposed one, and `Rehearsed` if the decision
    was only tried."""
    run = tx.proposal
    if run is None:
        return issuance.save(tx, change, draft, grounds)
    decision = describe_decision(tx, change, draft, warnings)
    if run.saved and run.saved.content:
        cause = run.saved.content.decision.find_change(decision, draft.result.issued_on)
        if cause:
            raise ProposalOutdated(cause)
    result = issuance.save(tx, change, draft, grounds)
    if not run.is_signature:
        raise Rehearsed(decision)
    return result
