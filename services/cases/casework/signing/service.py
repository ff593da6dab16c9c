"""The entrypoints of review and signature."""

from __future__ import annotations

from chassis.domain.responses.proposals import MAX_SIGNED_AT_ONCE, ChosenProposal, ProposalOutcome, ProposalOutcomes
from chassis.runtime.rpc import rpc
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted, UnreadableForm
from services.cases.casework.signing import access, commands, proposing, queries
from services.cases.core.base import CasesBase, rpc_in_transaction


class SigningEntrypoints(CasesBase):
    propose_decision = rpc_in_transaction(proposing.propose_decision)
    withdraw_proposal = rpc_in_transaction(proposing.withdraw_proposal)
    pass_proposal = rpc_in_transaction(commands.pass_proposal)
    sign_proposal = rpc_in_transaction(commands.sign_proposal)
    return_proposal = rpc_in_transaction(commands.return_proposal)
    list_proposals_to_sign = rpc_in_transaction(queries.list_proposals_to_sign)

    @rpc
    def sign_proposals(self, proposals: list[ChosenProposal], name: str | None = None) -> ProposalOutcomes:
        """Sign each in a transaction of its own, so that one outdated proposal stops no other."""
        access.require_officer(self.actor, "sign_proposals")
        if len(proposals) > MAX_SIGNED_AT_ONCE:
            raise InvalidInput([Fault(pointer="/proposals", rule="maxItems", value=MAX_SIGNED_AT_ONCE)])
        return ProposalOutcomes(items=[self._sign_chosen(chosen, name) for chosen in proposals])

    def _sign_chosen(self, chosen: ChosenProposal, name: str | None) -> ProposalOutcome:
        try:
            with self.transaction() as tx:
                return commands.sign_among_several(tx, chosen["number"], chosen["id"], name)
        except NotFound, NotPermitted, ActionNotAllowed:
            return ProposalOutcome(number=chosen["number"], outcome="gone", cause=None)
        except UnreadableForm:
            return ProposalOutcome(number=chosen["number"], outcome="single", cause=None)
