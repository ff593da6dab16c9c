"""Asks an applicant, and saves the answer. Both are entries of the case's history."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotPermitted
from onehall.contracts.events import QuestionAnswered, QuestionAsked
from onehall.contracts.files import ANSWER_PHOTO
from services.cases.casework.applicant_questions.queries import EVENTS, photo_code, role_to_answer, role_to_ask
from services.cases.core import store
from services.cases.core.handling import assignable_officers, deadline_timers, idempotency, staff_notifications
from services.cases.core.locking_and_history import add_history_entry
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.access import require
from services.cases.documents.attachments.domain import HANDED_IN
from services.cases.rules import validation
from services.cases.rules.workflow import call_tasks, roles, states
from services.cases.rules.workflow.case import Case

MAX_QUESTIONS: Final = 10
"""The most questions in one case. Each is a message that the applicant cannot switch off."""


def ask_applicant(tx: Transaction, number: str, text: object, idempotency_key: str | None = None) -> None:
    """Put a question into an open case. Repeating the question that is still open changes nothing."""
    if idempotency.is_repeated(tx, idempotency_key, "ask", number, text):
        return
    case, thread = _lock(tx, number)
    role = role_to_ask(tx.actor, case)
    if role is None:
        raise NotPermitted("ask_applicant")
    if case.status not in states.OPEN:
        raise ActionNotAllowed("ask_applicant", case.status)
    question = validation.require_text(text, "/text", validation.MAX_NOTE)
    if question is None:
        raise _invalid("required", True)
    if case.question == states.ASKED and thread[-1].note == question:
        return
    if sum(entry.event == QuestionAsked.type for entry in thread) >= MAX_QUESTIONS:
        raise _invalid("maxQuestions", MAX_QUESTIONS)
    asked = replace(case, question=states.ASKED, call_task=None)
    add_history_entry(tx, asked, QuestionAsked, tx.actor.as_staff(role), question)


def answer_question(
    tx: Transaction, number: str, text: object, question: int | None = None, idempotency_key: str | None = None
) -> None:
    """Answer the open questions. The applicant's answer includes the photos that they have uploaded for it.

    `question` is the sequence of the last question that the actor has read. Raise `CaseChanged` if there is a newer
    one, which the answer would close unread.
    """
    if idempotency.is_repeated(tx, idempotency_key, "answer", number, text, question):
        return
    case, thread = _lock(tx, number)
    role = role_to_answer(tx.actor, case)
    if role is None:
        raise NotPermitted("answer_question")
    answer = validation.require_text(text, "/text", validation.MAX_NOTE)
    last = thread[-1] if thread else None
    if last and (last.event, last.note, last.actor_subject) == (QuestionAnswered.type, answer, tx.actor.hand):
        return
    if last is None or case.question != states.ASKED:
        raise ActionNotAllowed("answer_question", case.status)
    if question not in (None, last.sequence):
        raise CaseChanged(number, case.sequence)
    files = attachments.list_of_case(tx.session, tx.ciphers.files, number) if role == states.CITIZEN else []
    photos = [each for each in files if each.document == ANSWER_PHOTO and each.status in HANDED_IN]
    if answer is None and not photos:
        raise _invalid("required", True)
    actor = replace(tx.actor, roles=()) if role == states.CITIZEN else tx.actor.as_staff(role)
    answered = replace(case, question=states.ANSWERED, call_task=None)
    if case.call_task and case.awaits_applicant:
        # whoever had to be phoned about the question has not got the notice of their step either
        answered = replace(answered, call_task=call_tasks.OPEN)
        staff_notifications.ask_to_call(tx, answered)
    case = add_history_entry(tx, answered, QuestionAnswered, actor, answer)
    for photo in photos:
        # a running check may replace the stored picture
        locked = require(tx, photo.id, for_update=True)
        attachments.move(tx.session, replace(locked, document=photo_code(case.sequence)), tx.now)


def _lock(tx: Transaction, number: str) -> tuple[Case, list[Any]]:
    case, _ = deadline_timers.lock_to_act(tx, number, None)
    roles.require_visible(tx.actor, case)
    assignable_officers.remember(tx)
    return case, [entry for entry in store.load_history(tx, number) if entry.event in EVENTS]


def _invalid(rule: str, value: int) -> InvalidInput:
    return InvalidInput([validation.field_error("/text", rule, value)])
