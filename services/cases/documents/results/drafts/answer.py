"""What the draft of an answer to an enquiry needs, and what its officer is told."""

from __future__ import annotations

from chassis.domain.responses.result_drafts import ANSWER_ABOUT_OTHER, ANSWER_AT_COUNTER
from chassis.domain.withholding import OF_APPROVAL, is_reply
from onehall.contracts.actors import is_company
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.core.for_whom.domain import Relation
from services.cases.core.information_requests import may_be_information_request, require_withholding
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store as filers
from services.cases.documents.applicant_identity.beneficiary import has_beneficiary, has_other_id_number
from services.cases.documents.attachments import result_file
from services.cases.documents.attachments import store as attachments
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.edits import make_fault
from services.cases.documents.results.particulars import Particulars


def require_answer(tx: Transaction, draft: Draft) -> None:
    """Raise `InvalidInput` if an enquiry would end without a typed answer, a value of the item's own, or a file."""
    basis = draft.basis
    if draft.content.particulars and draft.content.particulars.granted_line:
        return
    if draft.entries.granted.keys() & draft.content.fields.keys():
        return
    if not result_file.pending_in(attachments.list_of_case(tx.session, tx.ciphers.files, basis.case.number)):
        raise InvalidInput([make_fault("granted_line", "answerOrFile")])


def settle_withholding(tx: Transaction, draft: Draft, sent: str | None) -> str | None:
    """Return what an approval withholds. A reply grants no money: an amount would reach the table of payments."""
    if sent is None:
        if repeated := _repeat_withholding(draft):
            return repeated
        if not may_be_information_request(tx, draft.basis.case):
            return None
        raise InvalidInput([Fault(pointer="/withholding", rule="withholdingNeeded", value=True)])
    withholding = require_withholding(tx, draft.basis.case, sent, OF_APPROVAL)
    if is_reply(withholding) and draft.content.particulars and draft.content.particulars.payment:
        raise InvalidInput([make_fault("payment/amount", "notEditable")])
    return withholding


def _repeat_withholding(draft: Draft) -> str | None:
    """The unchanged reply of a reopened case keeps its remedy and its readers."""
    if draft.basis.last_approval is None:
        return None
    _, last = draft.basis.last_approval
    line = (draft.content.particulars or Particulars()).granted_line
    if line and last.particulars and last.particulars.granted_line == line:
        return last.withholding
    return None


def is_about_other(tx: Transaction, draft: Draft) -> bool:
    """Return whether the applicant, their form or the officer names somebody else."""
    basis = draft.basis
    if basis.for_whom.relation not in (None, Relation.SELF):
        return True
    if draft.content.particulars and draft.content.particulars.concerned:
        return True
    if is_company(basis.case.applicant) and has_beneficiary(tx, basis.item, basis.found):
        return True
    return has_other_id_number(basis.item, basis.found.differing)


def list_answer_notes(tx: Transaction, draft: Draft) -> list[str]:
    case = draft.basis.case
    if not draft.basis.is_answer:
        return []
    if is_about_other(tx, draft):
        return [ANSWER_ABOUT_OTHER]
    if may_be_information_request(tx, case):
        return []
    record = filers.decrypt(tx, case.joint or case.number, draft.basis.found.filer)
    if is_company(case.applicant) or (record and record.get("can_read_record")):
        return []
    return [ANSWER_AT_COUNTER]
