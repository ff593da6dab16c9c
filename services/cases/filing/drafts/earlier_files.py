"""Offers a person's earlier files. `documents` cannot import drafts, so this says whom a draft is about."""

from __future__ import annotations

from chassis.domain.responses.documents import StoredAttachment
from services.cases.core.holdings.subject import Subject, load_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import reusable_files
from services.cases.documents.attachments.access import require_target
from services.cases.filing.drafts import for_whom, prefills
from services.cases.filing.drafts.queries import load_draft


def list_earlier_files(tx: Transaction, target: object) -> dict[str, list[StoredAttachment]]:
    """Map the documents of a draft or case to the files that were handed in for them the last time.

    `target` is `{"draft": id}`, `{"number": number}` or `{"joint": number}`.
    """
    upload_target = require_target(tx, target)
    if upload_target.draft:
        draft = load_draft(tx, upload_target.draft)
        item = tx.item(draft.item, draft.item_version)
        subject = Subject(item, draft.form, for_whom.read(tx, item, draft), prefills.names_somebody_else(item, draft))
    else:
        subject = load_subject(tx, upload_target.number or "")
    return reusable_files.list_reusable(tx, upload_target, subject)
