"""A draft's signed prints count only for the answers and the forms that the draft had at their upload."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.confirmations.commands import CorrectedAnswers, outdate_for_draft
from services.cases.filing.drafts import member_answers, store
from services.cases.filing.drafts.domain import Draft


def outdate_prints(tx: Transaction, draft: Draft, next_item: ServiceItem, next_answers: Mapping[str, Any]) -> None:
    item = tx.item(draft.item, draft.item_version)
    if item.online_forms:
        outdate_for_draft(tx, item, draft.id, CorrectedAnswers(draft.form, next_answers), next_item)


def outdate_for_filing(tx: Transaction, filing: Filing, own_draft: str | None, answers: Mapping[str, Any]) -> None:
    """An API client can send other answers with the files of drafts. Pages save theirs first, and a partner's form is
    always the blank."""
    if not filing.item.online_forms or filing.draft or filing.partner or tx.actor.is_page:
        return
    named = attachments.list_drafts_of(tx.session, filing.applicant, filing.documents or ())
    for draft_id in sorted(filter(None, {own_draft, *named})):
        draft = store.load(tx.session, tx.ciphers.drafts, draft_id, filing.applicant)
        if draft and draft.item == filing.item.code:
            outdate_prints(tx, member_answers.switch_to_actor(tx, draft), filing.item, answers)
