"""The print of a draft's form, to read it or to have it signed."""

from __future__ import annotations

from chassis.domain.responses.form_prints import FormPrint
from onehall.contracts import access
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations.prints import add_person, describe_print, is_application
from services.cases.filing.drafts import for_whom, member_answers
from services.cases.filing.drafts.queries import load_draft


def get_draft_print(tx: Transaction, draft_id: str, document: str) -> FormPrint:
    draft = load_draft(tx, draft_id)
    item = tx.item(draft.item, draft.item_version)
    masked = member_answers.list_masked_fields(tx, draft)
    printed = describe_print(tx, item, document, item.form.asked(draft.form), masked, applicant=draft.applicant)
    if is_application(item, document):
        add_person(tx, printed, for_whom.read(tx, item, draft))
    access_log.log_personal_data_access(tx, draft.applicant, access.DOCUMENT)
    return printed
