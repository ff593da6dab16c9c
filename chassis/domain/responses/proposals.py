"""Decisions that wait for a review or a signature, as `cases` sends them to officers."""

from typing import Final, Literal, TypedDict

from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.printed_results import PrintedBody

MAX_SIGNED_AT_ONCE: Final = 20

Stage = Literal["reviewer", "signer"]
Ending = Literal["signed", "returned", "withdrawn", "void"]
Cause = Literal[
    "case-changed", "files-changed", "result-changed", "new-warning", "check-failed", "level-raised", "erased"
]
"""Why a proposal is void."""


class ProposalStep(TypedDict):
    """What one person has done with a proposal."""

    name: str | None
    """null if it is unknown, or the reader's own"""
    is_own: bool
    at: str
    note: str | None
    """their opinion, which no applicant reads"""


class ProposedFile(TypedDict):
    id: str
    name: str


class ProposedDecision(TypedDict):
    result: PrintedBody
    """what the document would print if it were issued today, without its verification code and series numbers"""
    valid_months: int | None
    """set if the last day counts from the day of issue"""
    numbered: list[dict[str, str]]
    """the titles of the numbers that the signature gives"""
    photo: str | None
    """the id of the file that is printed on the certificate"""
    file: ProposedFile | None
    """the office's own file, which is issued with an approval"""
    note: str | None
    """the approval's note or the refusal's reason, which the applicant will read"""
    withholding: str | None
    newer: str | None
    """what becomes of a certificate from a later application"""
    warnings: list[str]
    """the codes of the warnings that the officer has confirmed"""
    confirmed_reason: str | None


class ProposalView(TypedDict):
    id: str
    action: Literal["approve", "refuse"]
    note: str | None
    """the officer's text for the applicant, with which they begin again if the proposal is not signed"""
    needs_review: bool
    waits_for: Stage
    proposed: ProposalStep
    reviewed: ProposalStep | None
    ended: ProposalStep | None
    outcome: Ending | None
    cause: Cause | None
    decision: ProposedDecision | None
    """null once the proposal has ended, and if it cannot be decrypted"""
    may_pass: bool
    may_sign: bool
    """whoever may pass or sign may also send it back"""
    may_withdraw: bool


class SigningView(TypedDict):
    is_required: bool
    """whether an officer proposes the decision instead of making it"""
    needs_review: bool
    proposal: ProposalView | None
    """the open one"""
    eligible: list[str | None]
    """the names of those who may act on it now. If it is empty, a supervisor has to name somebody"""
    earlier: list[ProposalView]
    """those that have ended, the oldest first"""


class ProposalToSign(TypedDict):
    case: CaseView
    proposal: ProposalView


class ProposalsToSign(TypedDict):
    """What waits for the reader's signature, the most urgent first."""

    items: list[ProposalToSign]
    single: list[ProposalToSign]
    """refusals, and approvals with warnings"""
    has_more: bool


class ChosenProposal(TypedDict):
    number: str
    id: str


class ProposalOutcome(TypedDict):
    number: str
    outcome: Literal["passed", "signed", "void", "single", "gone"]
    """`single`: it cannot be signed together with others. `gone`: it no longer waits for the actor"""
    cause: Cause | None


class ProposalOutcomes(TypedDict):
    items: list[ProposalOutcome]
