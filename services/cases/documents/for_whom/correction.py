"""The question "for whom?" and the account in a correction."""

from __future__ import annotations

from chassis.domain import for_whom as fields
from chassis.domain.responses.for_whom import ForWhomQuestion
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom import answer, person_change, question
from services.cases.documents.results.licences import choices as licence_choices


def find_question(tx: Transaction, subject: Subject) -> ForWhomQuestion | None:
    """A guardian is asked here, too, because the officer may have found that the case concerns somebody else."""
    if not licence_choices.is_page(tx.actor):
        return None
    item = subject.item
    choices = []
    if not licence_choices.find_number(item, subject.answers):
        choices = question.list_choices(tx, item)
    filed = fields.to_answers(answer.describe(subject.for_whom), choices).get(fields.CHOICE)
    if choices == [fields.SELF] and filed in (None, fields.SELF):
        choices = []
    has_account = question.takes_account(tx, item)
    if not (choices or has_account):
        return None
    outdated = {choice: person_change.list_outdated(tx.actor, item, filed, choice) for choice in choices}
    return {"choices": choices, "has_account": has_account, "outdated": outdated}
