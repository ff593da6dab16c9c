"""The answers of a form for its print, in the words of the pages."""

from __future__ import annotations

from typing import Any

from chassis.domain.question_kinds import get_kind
from gateway.i18n import Catalogue
from gateway.pages.forms.schema_form import FilledForm
from gateway.printing.forms.answers import AnswerKey, PrintedAnswer
from onehall.contracts.questions import Form, decimals
from onehall.contracts.questions.form import Answer
from onehall.contracts.questions.unit_conversion import find_unit


def list_printed_answers(item: dict[str, Any], answers: dict[str, Any], translate: Catalogue) -> list[PrintedAnswer]:
    form = FilledForm.filled(item, answers, translate)
    stored = {answer.key: answer for answer in Form.of(item).walk(answers)}
    printed = []
    for section in form.sections:
        for field in section.fields:
            if not (field.is_asked and field.has_answer) or field.kind == "rows":
                continue
            answer = stored[field.name]
            key = AnswerKey(field.name)
            if answer.row:
                key = AnswerKey(answer.row.group.name, answer.row.index, answer.question.name)
            text = form.answer(field, masked=False)
            unit = field.unit
            if field.kind == "number":
                # a whole number has its unit in the title, which the blank does not show
                unit = find_unit(answer.question.schema)
                text = decimals.with_unit(text, unit)
            chosen = _list_chosen(answer)
            schema = answer.question.schema
            is_implied = schema.get("x-known") == "identity-document" and answer.value == schema.get("default")
            printed.append(
                PrintedAnswer(key, section.title, field.own_label, text, unit, chosen, field.row_title, is_implied)
            )
    return printed


def _list_chosen(answer: Answer) -> tuple[str | bool, ...]:
    if isinstance(answer.value, bool):
        return (answer.value,)
    if isinstance(answer.value, list):
        return tuple(map(str, answer.value))
    return (str(answer.value),) if get_kind(answer.question.kind).is_chosen else ()
