"""The steps of an approval that need the database."""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.approval_wording import READS_AS_REFUSAL, reads_as_refusal
from chassis.domain.case_outcome import CaseOutcome
from chassis.domain.withholding import is_reply
from onehall.contracts.collection import ANSWER
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput
from services.cases.casework import earlier_payments, signature_gate
from services.cases.casework.approval_warnings import require_confirmed
from services.cases.casework.base_handler import Handler
from services.cases.casework.erasure.approval import require_nothing_erased
from services.cases.casework.result_entries import store as result_entries
from services.cases.core.joint_parts.domain import lost_basis
from services.cases.core.joint_parts.store import load_parts
from services.cases.core.remedies import add_remedy
from services.cases.core.transaction import Transaction
from services.cases.documents.declarations import verification
from services.cases.documents.requirements import outstanding_requests
from services.cases.documents.results import succession
from services.cases.documents.results.collection import add_collection, end_with
from services.cases.documents.results.composition import load_basis
from services.cases.documents.results.domain import VALID
from services.cases.documents.results.drafts.answer import require_answer, settle_withholding
from services.cases.documents.results.drafts.completion import complete, complete_automatically
from services.cases.documents.results.edits import Edits, read_edits
from services.cases.documents.results.holder_check import fit_to_holder
from services.cases.documents.results.licences.approval import require_approval
from services.cases.rules.workflow.case import Case, Change


class Approve(Handler):
    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        """A part of a joint case cannot be approved if a part that it needs is no longer approved."""
        return case.joint is None or not lost_basis(load_parts(tx.session, case.joint), case.number)

    def require_possible(self, change: Change) -> None:
        signature_gate.require_signature(self.tx, self.case, self.rule.name)
        if not self.is_offered(self.tx, self.case):
            raise ActionNotAllowed(self.rule.name, self.case.status)
        if self.item.procedure.step(self.case.step, self.case.status).in_person:
            raise InvalidInput([Fault(pointer="/action", rule="visitRecorded", value=True)])

    def prepare(self, change: Change) -> Change:
        tx = self.tx.as_author()
        case = self.case
        sent = self.details
        person = read_edits(sent.result or {}, Edits()).concerned
        earlier_payments.lock_for_approval(tx, case, person=person)
        found = self.load_locked()
        approval = require_approval(tx, self.item, case, sent.granted or {})
        approval = fit_to_holder(tx, approval, found)
        succession.lock(tx, approval.plan, case)
        basis = load_basis(tx, found, approval)
        if basis.follows_refusal or (tx.proposal and tx.proposal.follows_refusal):
            # a case can be refused while documents are due, and it reopens as accepted
            outstanding_requests.require_seen(tx, case, sent)
        if tx.automatic_grounds is None:
            self._draft = complete(tx, basis, sent, self.note)
        else:
            self._draft = complete_automatically(tx, basis, sent)
        withholding = settle_withholding(tx, self._draft, sent.withholding)
        self._is_answer = is_reply(withholding) or self._draft.basis.is_answer
        if self._is_answer:
            require_answer(tx, self._draft)
        elif self.note and reads_as_refusal(self.note):
            # unlike here, "no" can be the answer to an enquiry
            raise InvalidInput([Fault(pointer="/note", rule=READS_AS_REFUSAL, value=self.note)])
        require_nothing_erased(tx, self._draft)
        earlier_payments.index_approval(tx, self._draft)
        change, self._grounds, self._warnings = require_confirmed(tx, change, self._draft, sent)
        if is_reply(withholding):
            return add_remedy(tx, end_with(change, ANSWER), withholding)
        return add_collection(tx.places, self.item, self._draft, change)

    def select_history_note(self) -> str | None:
        """The note of an answer is printed in it, and has the same few readers."""
        if self._is_answer:
            return None
        return self.note

    def follow(self, change: Change) -> None:
        self._result = signature_gate.issue(self.tx, change, self._draft, self._grounds, self._warnings)
        if self.details.is_dry_run:
            # The last question is raised while the result is saved. The error rolls everything back.
            raise InvalidInput([Fault(pointer="/dry_run", rule="dryRun", value=True)])
        if self._draft.basis.found.result_entries:
            result_entries.delete(self.tx.session, self.case.number)
        verification.begin_check(self.tx, self.item, change.case)

    def with_result(self, case: Case) -> Case:
        if self._result.status != VALID:
            return replace(case, result_state=CaseOutcome.REPLACED)
        return replace(case, valid_until=self._result.valid_until)
