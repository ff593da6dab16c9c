"""A proposal is a saved decision that has not run yet. This module uses no clock and no database."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, Final, Literal

from chassis.domain.responses.printed_results import PrintedContent
from chassis.domain.responses.proposals import Cause, Ending, ProposedFile, Stage
from chassis.domain.working_days import add_months
from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import RENEWAL_GAP, SHORTENS_LICENCE
from onehall.contracts.clock_entries import BY_CLOCK
from onehall.contracts.events import CaseAssigned, CaseReleased

REVIEWER: Final = "reviewer"
SIGNER: Final = "signer"

HARMLESS_ENTRIES: Final = BY_CLOCK | {CaseAssigned.type, CaseReleased.type}
"""The entries of a history that void no proposal. An extension writes `case.limit-moved`, as the clock does."""

_NAME_DAY_OF_RESULT: Final = (RENEWAL_GAP, SHORTENS_LICENCE)


@dataclass(frozen=True, slots=True)
class Term:
    """When a proposed result is valid. The days are in ISO 8601, as they were at the proposal."""

    first: str | None = None
    last: str | None = None
    begins_at_issue: bool = False
    months: int | None = None
    """Set only if the last day counts from the day of issue."""

    def find_first_day(self, issued_on: date) -> str | None:
        if self.begins_at_issue:
            return issued_on.isoformat()
        return self.first

    def find_last_day(self, issued_on: date) -> str | None:
        if self.months is None:
            return self.last
        return add_months(issued_on, self.months).isoformat()


@dataclass(frozen=True, slots=True)
class Decision:
    """What a decision has turned out to be when it was run."""

    printed: PrintedContent
    """What its document prints, without the days of its `term` and what only the signature gives."""
    term: Term
    digest: str
    files_digest: str
    warnings: list[str]
    numbered: list[dict[str, str]]
    photo: str | None
    file: ProposedFile | None

    def find_change(self, now: Decision, today: date) -> Cause | None:
        """Return how the decision would differ `now` from what reviewer and signer read."""
        if now.files_digest != self.files_digest:
            return "files-changed"
        shown = (self.digest, self.term.find_first_day(today), self.term.find_last_day(today))
        if (now.digest, now.term.first, now.term.last) != shown:
            return "result-changed"
        return None


@dataclass(frozen=True, slots=True)
class Request:
    """What the officer has sent with their decision."""

    note: str | None
    details: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Content:
    """The encrypted part of a proposal."""

    author: Mapping[str, Any]
    """The officer's `Actor`."""
    request: Request
    decision: Decision
    review_note: str | None = None
    end_note: str | None = None
    """The signer's opinion, or why somebody has sent it back."""


@dataclass(frozen=True, slots=True)
class Proposal:
    id: str
    number: str
    action: Literal["approve", "refuse"]
    needs_review: bool
    waits_for: Stage
    excluded: list[str]
    """The accounts that have accepted the case, or have acted on this proposal."""
    sequence: int
    proposed_by: str
    proposed_at: datetime
    reviewed_by: str | None = None
    reviewed_at: datetime | None = None
    ended_by: str | None = None
    ended_at: datetime | None = None
    outcome: Ending | None = None
    cause: Cause | None = None
    content: Content | None = None
    """None after an erasure, and if it cannot be decrypted."""

    @property
    def is_signed_singly(self) -> bool:
        return self.action == "refuse" or self.content is None or bool(self.content.decision.warnings)

    @property
    def review_note(self) -> str | None:
        return self.content.review_note if self.content else None

    @property
    def end_note(self) -> str | None:
        return self.content.end_note if self.content else None

    def list_accounts(self) -> list[str | None]:
        return [self.proposed_by, self.reviewed_by, self.ended_by]

    def list_eligible(self, reviewers: Iterable[str], signers: Iterable[str]) -> list[str]:
        """Return those of the named people who may act now. Nobody acts twice, so the only one who could sign does not
        review."""
        may_sign = [account for account in signers if account not in self.excluded]
        if self.waits_for == SIGNER:
            return may_sign
        return [account for account in reviewers if account not in self.excluded and may_sign != [account]]

    def pass_on(self, reviewer: str, now: datetime, note: str | None) -> Proposal:
        return replace(
            self,
            waits_for=SIGNER,
            excluded=[*self.excluded, reviewer],
            reviewed_by=reviewer,
            reviewed_at=now,
            content=self.content and replace(self.content, review_note=note),
        )

    def end(self, outcome: Ending, by: str, now: datetime, note: str | None = None) -> Proposal:
        content = self.content and replace(self.content, end_note=note)
        return replace(self, outcome=outcome, ended_by=by, ended_at=now, content=content)


@dataclass(frozen=True, slots=True)
class ProposalRun:
    """Says that a decision runs for a proposal. Unless it `is_signature`, it is a rehearsal, which is rolled back."""

    author: Actor
    """The officer who proposes. Permissions and warnings depend on who asks, so every run checks them for this officer.
    Otherwise their `earlier-case:N` could be the signer's `granted-before:N`, and look new."""
    saved: Proposal | None = None
    """None while the officer proposes."""
    is_signature: bool = False
    follows_refusal: bool = False
    """A refusal was proposed before, so the case may have been accepted with documents unseen."""


def list_still_confirmed(warnings: Iterable[str], confirmed: Collection[str]) -> list[str]:
    """Return those of today's warnings that were confirmed at the proposal. Some name a day of the result, which may
    count from the day of issue. `Decision.find_change` compares those days."""
    known = set(map(_drop_day, confirmed))
    return [warning for warning in warnings if _drop_day(warning) in known]


def _drop_day(warning: str) -> str:
    kind = warning.partition(":")[0]
    if kind in _NAME_DAY_OF_RESULT:
        return kind
    return warning
