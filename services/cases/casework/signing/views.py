"""Proposals as officers read them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Final

from chassis.domain.responses.proposals import ProposalStep, ProposalView, ProposedDecision
from chassis.domain.responses.results import ResultDays
from chassis.util.timestamps import time_view
from onehall.contracts.approval_warnings import CANCELLED_BEFORE, EARLIER_CASE, GRANTED_BEFORE, REVOKED_BEFORE
from services.cases.casework.signing import access
from services.cases.core import store
from services.cases.core.handling import assignable_officers
from services.cases.core.proposal import REVIEWER, SIGNER, Content, Proposal
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_REVEAL_OUTCOME: Final = (GRANTED_BEFORE, REVOKED_BEFORE, CANCELLED_BEFORE)


class ProposalPresenter:
    """Loads the names and the other cases for all the proposals at once."""

    def __init__(self, tx: Transaction, proposals: Sequence[Proposal], others: Iterable[str] = ()) -> None:
        self._tx = tx
        accounts: list[str | None] = list(others)
        for proposal in proposals:
            accounts += proposal.list_accounts()
        self.names = assignable_officers.names_of(tx, accounts)
        self._earlier_cases = store.load_cases(tx.session, _list_earlier_cases(proposals))

    def describe(self, case: Case, proposal: Proposal) -> ProposalView:
        content = proposal.content
        is_open = proposal.outcome is None
        is_eligible = is_open and access.is_eligible(self._tx, case, proposal)
        view = ProposalView(
            id=proposal.id,
            action=proposal.action,
            note=None,
            needs_review=proposal.needs_review,
            waits_for=proposal.waits_for,
            proposed=self._describe_step(proposal.proposed_by, proposal.proposed_at, None),
            reviewed=None,
            ended=None,
            outcome=proposal.outcome,
            cause=proposal.cause,
            decision=None,
            may_pass=is_eligible and proposal.waits_for == REVIEWER,
            may_sign=is_eligible and proposal.waits_for == SIGNER,
            may_withdraw=is_open and access.may_withdraw(self._tx, case, proposal),
        )
        if content:
            view["note"] = content.request.note
        if content and is_open:
            view["decision"] = self._describe_decision(content)
        if proposal.reviewed_by and proposal.reviewed_at:
            view["reviewed"] = self._describe_step(proposal.reviewed_by, proposal.reviewed_at, proposal.review_note)
        if proposal.ended_by and proposal.ended_at:
            view["ended"] = self._describe_step(proposal.ended_by, proposal.ended_at, proposal.end_note)
        return view

    def _describe_step(self, account: str, at: datetime, note: str | None) -> ProposalStep:
        is_own = account == self._tx.actor.hand
        return ProposalStep(name=self.names.get(account), is_own=is_own, at=time_view(at), note=note)

    def _describe_decision(self, content: Content) -> ProposedDecision:
        decision = content.decision
        details = content.request.details
        today = filing_day(self._tx.now)
        days: ResultDays = {
            "issued_on": today.isoformat(),
            "valid_from": decision.term.find_first_day(today),
            "valid_until": decision.term.find_last_day(today),
        }
        return ProposedDecision(
            result={**decision.printed, **days},
            valid_months=decision.term.months,
            numbered=decision.numbered,
            photo=decision.photo,
            file=decision.file,
            note=content.request.note,
            withholding=details.get("withholding"),
            newer=details.get("newer"),
            warnings=[self._mask(warning) for warning in decision.warnings],
            confirmed_reason=details.get("confirmed_reason"),
        )

    def _mask(self, warning: str) -> str:
        """The officer may open a case that the reader may not."""
        kind, _, number = warning.partition(":")
        if kind not in _REVEAL_OUTCOME:
            return warning
        other = self._earlier_cases.get(number)
        if other and roles.roles_of(self._tx.actor, other):
            return warning
        return f"{EARLIER_CASE}:{number}"


def _list_earlier_cases(proposals: Sequence[Proposal]) -> set[str]:
    numbers = set()
    for proposal in proposals:
        if proposal.outcome is not None or proposal.content is None:
            continue
        for warning in proposal.content.decision.warnings:
            kind, _, number = warning.partition(":")
            if kind in _REVEAL_OUTCOME:
                numbers.add(number)
    return numbers
