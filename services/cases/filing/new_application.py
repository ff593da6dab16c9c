"""The steps that the filing of a case and that of a joint case share."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import conditional_documents
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import commands as attachments
from services.cases.documents.evidence.domain import ASKED
from services.cases.documents.requirements import confirming, loaders, ways
from services.cases.documents.requirements.checklist import build
from services.cases.documents.requirements.ways import Facts, always
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import evidence as draft_evidence
from services.cases.filing.drafts import objections, offers, prefills, record_offers, signed_prints
from services.cases.rules.validation import field_error
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import COUNTER


@dataclass(frozen=True, slots=True)
class TakenOver:
    has_evidence: bool
    """If so, the cases have new entries in their histories."""
    absent: Collection[str]


@dataclass(frozen=True, slots=True)
class NewApplication:
    """A case or joint case that was just inserted. Its documents are checked only now, because a repeated filing is
    recognised at the insert, when its draft is gone. An error rolls everything back.

    `description` has its documents, and `cases` has the case of each item that has begun.
    """

    filing: Filing
    description: dict[str, Any]
    draft: str | None
    cases: Mapping[str, Case]
    joint: str | None = None

    @property
    def _first_number(self) -> str:
        return next(iter(self.cases.values())).number

    @property
    def _resolved(self) -> dict[str, Any]:
        return conditional_documents.resolve(self.description, self.filing.answers)

    def attach_files(self, tx: Transaction) -> None:
        signed_prints.outdate_for_filing(tx, self.filing, self.draft, self.filing.answers)
        attachments.attach_to_case(
            tx.session, self.filing, self._resolved, self.draft, number=self._first_number, joint=self.joint
        )

    def take_over_draft(self, tx: Transaction) -> TakenOver:
        """Move the rest of the draft, and delete it. Attach the files first: those of a deleted draft are lost."""
        item = self.filing.item
        answers = self.filing.answers
        applicant = self.filing.applicant
        chosen = offers.move_to_cases(tx, self.draft, item, answers, self.cases)
        moved = draft_evidence.move_to_cases(tx, self.draft, applicant, item.code, self.cases)
        moved |= record_offers.move_to_cases(tx, self.draft, item, answers, self.cases)
        objections.move_to_cases(tx, self.draft, item, answers, self.cases)
        absent = absences.move_to_case(tx, self.draft, applicant, self._resolved, self.joint or self._first_number)
        if self.joint:
            offers.share_with_parts(tx, self.joint, chosen)
        prefills.move_to_cases(tx, self.draft, applicant, item, answers, self.cases)
        drafts.file_draft(tx.session, self.draft, applicant, item.code)
        return TakenOver(bool(chosen or moved), absent)

    def require_documents(
        self, tx: Transaction, taken_over: TakenOver, consents: Collection[str], *, is_whole: bool
    ) -> Facts:
        """Raise `InvalidInput` for each document that is due at the filing, or with `is_whole` by the acceptance.
        Record the confirmations, and return what the filing itself says about its documents."""
        ticked = self.filing.confirmations
        facts = Facts(
            is_identified=self.filing.is_identified,
            is_by_representative=self.filing.is_by_representative,
            seen=always(self.filing.seen),
            evidence=dict.fromkeys(consents, ASKED),
            absent=dict.fromkeys(taken_over.absent, ""),
            records={ways.DECLARED: always(self.filing.declarations), ways.CONFIRMED: always(ticked or ())},
        )
        unconfirmed = []
        if ticked is not None:
            unconfirmed = confirming.confirm(tx, self.cases[self.filing.item.code], ticked)
        # A clerk has the documents on paper.
        if self.filing.by.channel != COUNTER:
            owner = self.joint or self._first_number
            application = loaders.Application(
                owner, self.filing.applicant, self.description, self.filing.answers, facts
            )
            due = loaders.list_due_at_filing(tx, application, is_joint=bool(self.joint), is_whole=is_whole)
            _require_none(due, unconfirmed)
        return facts


def require_uploads(tx: Transaction, filing: Filing) -> None:
    """Check the documents of an application without a draft, a declaration or a consent, before its case exists. Raise
    what `NewApplication` would raise."""
    answers = filing.answers
    resolved = conditional_documents.resolve(filing.item.description, answers)
    ids = filing.documents
    named = attachments.require_named(tx.session, filing, resolved, ids, number="", joint=None) if ids else []
    facts = Facts(records={ways.UPLOADED: always(file.document for file in named)})
    _require_none(build(filing.item.description, answers, facts).list_due_at_filing(is_whole=ids is not None))


def _require_none(missing: Sequence[str], unconfirmed: Sequence[str] = ()) -> None:
    errors = [field_error(f"/documents/{code}", "document", code) for code in missing if code not in unconfirmed]
    if errors or unconfirmed:
        raise InvalidInput(errors + confirming.list_unconfirmed_errors(unconfirmed))
