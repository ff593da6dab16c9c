"""Takes back what was confirmed or signed when the answers change."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.domain import HANDED_IN
from services.cases.documents.confirmations import store
from services.cases.documents.confirmations.record import describe_wording, normalize_answers
from services.cases.rules import online_forms
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import ADDED_FORMS, OUTDATED_FORMS


@dataclass(frozen=True, slots=True)
class CorrectedAnswers:
    before: Mapping[str, Any]
    after: Mapping[str, Any]


def list_omissible(item: ServiceItem, case: Case, answers: CorrectedAnswers) -> set[str]:
    """Return the questions that a correction need not answer, because their form was handed in on the blank."""
    if case.joint:
        return online_forms.list_questions(item.form)
    before = online_forms.list_omissible(item.form, answers.before)
    return before & online_forms.list_omissible(item.form, answers.after)


def outdate_for_case(tx: Transaction, case: Case, answers: CorrectedAnswers) -> dict[str, list[str]]:
    """End the confirmations and signed prints of changed answers, and return the details for the history. The files
    stay in the case file. The correction must be the next entry of the history."""
    item = tx.item(case.item, case.item_version)
    if case.joint or not item.online_forms or answers.before == answers.after:
        return {}
    confirmed = store.outdate(tx, case.number)
    printed = _list_printed(tx, item, answers.before)
    for file in attachments.list_of_case(tx.session, tx.ciphers.files, case.number) if printed else ():
        if file.document not in printed:
            continue
        if file.status in HANDED_IN and not file.is_unsent:
            attachments.set_aside(tx.session, file.id, case.sequence + 1)
        elif tx.actor.is_page:
            # pages print only saved answers, whereas another client may have made the paper for this correction
            attachments.abandon(tx.session, file.id)
    asked = {document.code for document in item.form.documents_for(answers.before)}
    added = {document.code for document in item.form.documents_for(answers.after)} - asked
    details = {
        OUTDATED_FORMS: asked.intersection([*confirmed, *printed]),
        ADDED_FORMS: added.intersection(_list_printed(tx, item, answers.after)),
    }
    return {name: sorted(forms) for name, forms in details.items() if forms}


def outdate_for_draft(
    tx: Transaction, item: ServiceItem, draft: str, answers: CorrectedAnswers, next_item: ServiceItem
) -> None:
    """Refuse the signed prints of a draft whose answers change, or whose forms read differently in `next_item`."""
    printed = _list_printed(tx, item, answers.before)
    if tx.actor.is_page:
        printed += _list_printed(tx, item, answers.after)
    if not printed:
        return
    is_reworded = describe_wording(item) != describe_wording(next_item)
    if is_reworded or normalize_answers(item, answers.before) != normalize_answers(next_item, answers.after):
        attachments.refuse_outdated(tx.session, draft, printed)


def _list_printed(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> list[str]:
    return [form.code for form in item.online_forms if online_forms.is_printed_from(form, item.form, answers, tx.actor)]
