"""The question "for whom?" and the account in a correction."""

from __future__ import annotations

from chassis.domain import for_whom as fields
from chassis.domain.responses.for_whom import ForWhomQuestion
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.holdings.scope import find_scope, may_pay
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom import answer, person_change, question
from services.cases.documents.results.licences import choices as licence_choices
from services.cases.rules.workflow.action_context import Missing


def find_question(tx: Transaction, subject: Subject) -> ForWhomQuestion | None:
    """A guardian is asked here, too, because the officer may have found that the case concerns somebody else."""
    if not tx.actor.is_page:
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
    asked: ForWhomQuestion = {"choices": choices, "has_account": has_account, "outdated": outdated}
    if subject.for_whom.account and question.requires_account(tx.catalogue, item):
        asked["requires_account"] = True
    return asked


def list_missing_account(tx: Transaction, subject: Subject) -> list[Missing]:
    """Return how staff can request the account, if an approval may pay and the case has none."""
    item = subject.item
    if subject.account or not may_need_account(tx, item):
        return []
    if question.takes_account(tx, item):
        return [Missing(text=fields.ACCOUNT_REQUEST)]
    unanswered = {given.key for given in item.form.walk(subject.answers) if given.is_asked and not given.value}
    return [Missing(field=name) for name in list_account_questions(item) if name in unanswered]


def may_need_account(tx: Transaction, item: ServiceItem) -> bool:
    return may_pay(tx.catalogue, item) or find_scope(tx.catalogue, item.code).is_unknown
