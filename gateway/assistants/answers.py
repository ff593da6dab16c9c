"""The answers that an assistant gives, and the questions that are still open.

Only questions on which documents depend are taken, and only choices, numbers and dates: a name never gets here.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from starlette.datastructures import QueryParams

from chassis.domain.question_kinds import as_meant, get_field_kind
from gateway.assistants.tool_call import ToolError
from gateway.i18n import Catalogue
from gateway.pages.forms.chosen_situation import ChosenSituation
from gateway.questions.condition_text import label_choice
from gateway.web.problems import describe_error
from onehall.contracts.questions import Form, Question, decimals


@dataclass(frozen=True, slots=True)
class Needs:
    documents: list[dict[str, Any]]
    """As `ChosenSituation.documents_of` returns them."""
    open_questions: list[Question]


class _WrongAnswer(Exception):
    """Its arguments are the name and the value of the broken rule."""


def find_needs(item: dict[str, Any], given: Mapping[str, Any], translate: Catalogue) -> Needs:
    unanswered = ChosenSituation.of(item, QueryParams())
    form = unanswered.form
    offered = [question.name for question in unanswered.questions]
    deciding = [name for document in form.documents for name in document.asked_if.names]
    answers = form.asked(_read_answers(_list_askable(form, offered + deciding), given, translate))
    decided = _find_decided(form, answers)
    documents = ChosenSituation(form, unanswered.questions, answers).list_documents(item, decided)
    undecided = [question.name for document in documents for question, _ in document.get("depends_on", ())]
    open_questions = [
        question
        for question in _list_askable(form, offered + undecided)
        if question.name not in decided and question.asked_if.is_met(answers)
    ]
    # as on the page, the documents of all situations are not listed before one is chosen
    return Needs(documents if decided else unanswered.documents_of(item), open_questions)


def format_choice(value: object) -> str:
    """Return a choice as a text, and yes and no as JSON writes them."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def _list_askable(form: Form, names: Iterable[str]) -> list[Question]:
    """Return these questions, and those that show them or that they are computed from, in the form's order."""
    found: set[str] = set()
    waiting = list(names)
    while waiting:
        name = waiting.pop()
        if name in form.questions and name not in found:
            found.add(name)
            waiting += [*form.questions[name].asked_if.names, *_list_operands(form.questions[name])]
    return [question for name, question in form.questions.items() if name in found and _is_askable(question)]


def _is_askable(question: Question) -> bool:
    kind = get_field_kind(question.schema)
    return not question.computed and bool(question.choices or kind.is_number or kind.is_dated)


def _list_operands(question: Question) -> list[str]:
    _, operands = question.computed or ("", [])
    return [operand for operand in operands if decimals.number_of(operand) is None]


def _find_decided(form: Form, answers: Mapping[str, Any]) -> set[str]:
    """Return the questions that no further answer changes: they are answered, or can no longer be asked."""
    decided: set[str] = set()
    while True:
        found = {
            name
            for name, question in form.questions.items()
            if question.asked_if.decide(answers, decided) is None
            or (name in answers and decided.issuperset(_list_operands(question)))
        }
        if found <= decided:
            return decided
        decided |= found


def _read_answers(questions: list[Question], given: Mapping[str, Any], translate: Catalogue) -> dict[str, Any]:
    by_name = {question.name: question for question in questions}
    if given and not by_name:
        raise ToolError(translate("assistant.no-questions"))
    if not given.keys() <= by_name.keys():
        raise ToolError(translate("assistant.unknown-question", names=", ".join(by_name)))
    answers, faults = {}, []
    for name, value in given.items():
        try:
            if value not in (None, ""):
                answers[name] = _read_answer(by_name[name], value, translate)
        except _WrongAnswer as wrong:
            rule, limit = wrong.args
            faults.append(f"{name}: {describe_error({'pointer': '', 'rule': rule, 'value': limit}, translate)}")
    if faults:
        raise ToolError("\n".join(faults))
    return answers


def _read_answer(question: Question, value: object, translate: Catalogue) -> Any:
    if question.kind == "choices":
        values = value if isinstance(value, list) else [value]
        return [_read_choice(question, chosen, translate) for chosen in values]
    if question.choices:
        return _read_choice(question, value, translate)
    schema = question.schema
    kind = get_field_kind(schema)
    if kind.parse:
        if (day := kind.parse(str(value))) is None:
            raise _WrongAnswer("format", question.kind)
        return day
    if isinstance(value, float) and value.is_integer():
        # JSON does not tell 5.0 from 5
        value = int(value)
    number = as_meant(schema, str(value))
    if kind.is_decimal:
        if broken := kind.find_broken_rule(schema, number):
            raise _WrongAnswer(*broken)
    elif isinstance(number, str):
        raise _WrongAnswer("type", schema["type"])
    elif number < schema.get("minimum", number):
        raise _WrongAnswer("minimum", schema["minimum"])
    elif number > schema.get("maximum", number):
        raise _WrongAnswer("maximum", schema["maximum"])
    return number


def _read_choice(question: Question, value: object, translate: Catalogue) -> Any:
    """A model may repeat the label that the person has chosen instead of its value."""
    text = format_choice(value)
    found = [choice for choice in question.choices if format_choice(choice) == text]
    found = found or [choice for choice in question.choices if label_choice(question, choice, translate) == text]
    if len(found) != 1:
        raise _WrongAnswer("known", [format_choice(choice) for choice in question.choices])
    return found[0]
