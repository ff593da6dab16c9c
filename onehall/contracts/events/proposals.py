"""Notices to staff about a proposed decision. They are private: no proposal reaches the applicant or a department's
systems."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event
from onehall.contracts.events.handling import WorkNotice


class ReviewWanted(WorkNotice):
    """A proposal waits for a reviewer. Each eligible reviewer gets an event of their own."""

    type = "work.review-wanted"


class SignatureWanted(WorkNotice):
    """A proposal waits for a signer. Each eligible signer gets an event of their own."""

    type = "work.signature-wanted"


class SignerLacking(WorkNotice):
    """None of the named people may review or sign a proposal. Supervisors get it."""

    type = "work.signer-lacking"


class ProposalUrgent(WorkNotice):
    """The deadline of a case is near or has passed, and its proposal waits for this reviewer or signer."""

    type = "work.proposal-urgent"


class ProposalReturned(WorkNotice):
    """A reviewer or signer has sent the officer's proposal back."""

    type = "work.proposal-returned"


class ProposalVoid(WorkNotice):
    """The officer's proposal can no longer be signed, because the case or the office's rule has changed."""

    type = "work.proposal-void"


class ConfirmationWanted(WorkNotice):
    """An officer wants to take back a decision, and a signer has to confirm that. Each gets an event of their own."""

    type = "work.confirmation-wanted"


@dataclass(frozen=True, slots=True)
class SigningRuleEased(Event):
    """A supervisor has lowered a level of the rule, chosen a system, resumed automatic approval, removed a signer, or
    named themselves. `account` is a signer, or was one."""

    type = "work.signing-rule-eased"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class OfferListToSign(Event):
    """A list of offers for the `item` waits for the approval of a signer. `account` is one of them."""

    type = "work.offer-list-to-sign"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    item: str

    @property
    def subject(self) -> str:
        return self.notice
