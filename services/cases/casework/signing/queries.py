"""The proposals of one case, and those that wait for the reader's signature."""

from __future__ import annotations

from chassis.domain.responses.proposals import MAX_SIGNED_AT_ONCE, ProposalsToSign, ProposalToSign, SigningView
from services.cases.casework.signing import access
from services.cases.casework.signing.views import ProposalPresenter
from services.cases.core import access_log
from services.cases.core.proposal import Proposal
from services.cases.core.signing import proposal_store, waiting_level
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.rules.workflow.case import Case


def describe_signing(tx: Transaction, case: Case) -> SigningView | None:
    """Only officers learn of proposals. A case without a rule costs no statement."""
    if not access.is_officer_in_person(tx, case):
        return None
    requirement = find_requirement(tx, case)
    if not (requirement.needs_signature or case.is_proposed):
        return None
    proposals = proposal_store.list_of_case(tx, case.number)
    eligible: list[str] = []
    if proposals and proposals[-1].outcome is None:
        eligible = waiting_level.list_eligible(tx, case, proposals[-1])
    presenter = ProposalPresenter(tx, proposals, eligible)
    view = SigningView(
        is_required=requirement.needs_signature,
        needs_review=requirement.needs_review,
        proposal=None,
        eligible=[presenter.names.get(account) for account in eligible],
        earlier=[],
    )
    for proposal in proposals:
        if proposal.outcome is None:
            view["proposal"] = presenter.describe(case, proposal)
        else:
            view["earlier"].append(presenter.describe(case, proposal))
    return view


def list_proposals_to_sign(tx: Transaction) -> ProposalsToSign:
    """The access to each case is logged. Raise `NotPermitted` for anybody but officers."""
    access.require_officer(tx.actor, "list_proposals_to_sign")
    together: list[tuple[Proposal, Case]] = []
    single: list[tuple[Proposal, Case]] = []
    for proposal, case in proposal_store.list_awaiting_signature(tx):
        if not access.is_eligible(tx, case, proposal):
            continue
        if proposal.is_signed_singly:
            single.append((proposal, case))
        else:
            together.append((proposal, case))
    listed = ProposalsToSign(items=[], single=[], has_more=max(len(together), len(single)) > MAX_SIGNED_AT_ONCE)
    shown = together[:MAX_SIGNED_AT_ONCE] + single[:MAX_SIGNED_AT_ONCE]
    presenter = ProposalPresenter(tx, [proposal for proposal, _ in shown])
    access_log.log_officer_access(tx, [case for _, case in shown])
    for proposal, case in shown:
        row = ProposalToSign(case=case_view(tx, case), proposal=presenter.describe(case, proposal))
        if proposal.is_signed_singly:
            listed["single"].append(row)
        else:
            listed["items"].append(row)
    return listed
