"""The people for whom an open proposal waits, and their notices when time runs out or the last of them leaves."""

from __future__ import annotations

from collections.abc import Collection

from services.cases.core.proposal import REVIEWER, Proposal
from services.cases.core.signing import notifications, open_proposals, proposal_store
from services.cases.core.signing.people import list_able
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def list_named(tx: Transaction, case: Case, proposal: Proposal) -> list[str]:
    """Return whom the rule names for this level, except those who have acted. Some may have left the office."""
    requirement = find_requirement(tx, case)
    return proposal.list_eligible(requirement.reviewers, requirement.signers)


def list_eligible(tx: Transaction, case: Case, proposal: Proposal) -> list[str]:
    return list_able(tx, case, list_named(tx, case, proposal))


def ask_next(tx: Transaction, case: Case, proposal: Proposal) -> None:
    ask(tx, case, proposal, list_eligible(tx, case, proposal))


def ask(tx: Transaction, case: Case, proposal: Proposal, accounts: Collection[str]) -> None:
    if proposal.waits_for == REVIEWER:
        notifications.ask_to_review(tx, case, accounts)
    else:
        notifications.ask_to_sign(tx, case, accounts)


def warn_of_deadline(tx: Transaction, case: Case) -> None:
    """A case without an open proposal costs no statement."""
    proposal = proposal_store.load_open(tx, case.number) if case.is_proposed else None
    if proposal is not None:
        notifications.warn_of_deadline(tx, case, list_eligible(tx, case, proposal))


def follow_post(tx: Transaction, account: str) -> None:
    """Notify the supervisors of proposals that have lost their last reviewer or signer with this change of post."""
    for proposal, case in open_proposals.list_if_named(tx, account):
        named = list_named(tx, case, proposal)
        if account in named and not list_able(tx, case, named):
            ask(tx, case, proposal, ())
