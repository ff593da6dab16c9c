"""Says what several drafts still lack, with a fixed number of statements."""

from __future__ import annotations

from collections.abc import Sequence

from onehall.contracts.questions import conditional_documents
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.waivers import list_waived
from services.cases.documents.evidence import store as evidence
from services.cases.documents.evidence.domain import FETCHED
from services.cases.documents.prefilling.id_card_waiver import is_identified
from services.cases.documents.requirements.views import documents_view
from services.cases.filing.drafts.domain import Draft
from services.cases.rules import validation


def list_gaps(tx: Transaction, drafts: Sequence[Draft]) -> dict[str, list[dict[str, str]]]:
    """Return the titles of each draft's open questions and missing documents, by its id."""
    ids = [draft.id for draft in drafts]
    if not ids:
        return {}
    files = attachments.list_of_many(tx.session, tx.ciphers.files, drafts=ids)
    fetched = evidence.list_documents_of_drafts(tx.session, ids, FETCHED)
    absent = absences.load_of_drafts(tx, ids)
    gaps = {}
    for draft in drafts:
        item = tx.item(draft.item, draft.item_version)
        answers = validation.only_asked(draft.form, item.validator)
        description = conditional_documents.resolve(item.description, answers)
        own = [file for file in files[draft.id] if not file.is_private or file.uploaded_by == tx.actor.member]
        waived = list_waived(
            description, draft.applicant, is_identified=is_identified(tx, item, answers, draft.sources)
        )
        documents = documents_view(
            description, own, fetched=fetched.get(draft.id, ()), waived=waived, absent=absent[draft.id]
        )
        pointers = (fault["pointer"] for fault in validation.errors_in(answers, item.validator))
        faulty = {pointer.removeprefix("/form/").partition("/")[0] for pointer in pointers}
        gaps[draft.id] = [
            *(dict(question.title) for name, question in item.form.questions.items() if name in faulty),
            *(document["name"] for document in description["documents"] if document["code"] in documents["missing"]),
        ]
    return gaps
