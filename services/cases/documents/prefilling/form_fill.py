"""Prefills a form with known facts. Only answers that the form would accept are filled in."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any

from onehall.contracts.identity_documents import recognized
from services.cases.catalogue.applicant_facts import (
    BANK_ACCOUNT,
    CERTIFICATE,
    DERIVED,
    DOCUMENT,
    ID_NUMBER,
    MARK,
    OF_PAYMENT,
    SOMEBODY_ELSE,
    Known,
)
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.documents.prefilling.derived_facts import derive_answer
from services.cases.rules import answer_validation, validation

Answers = dict[str, tuple[Any, str]]
"""Map each field to its value and the source of the value."""


def fill(
    item: ServiceItem,
    known: Sequence[Known],
    given: Mapping[str, Any],
    allowed: Collection[str] | None,
    *,
    is_ahead: bool = False,
    today: date | None = None,
) -> Answers:
    """Return answers for the fields that are not `given`. Each comes from the first of `known` that has a fitting
    value.

    `allowed` are the facts that may be used, or None for all. A field that the form does not show with these answers
    stays empty, because the form would refuse an answer to it. With `is_ahead` it is filled in too, because the form
    may show it later. An age is filled in only if `today` is given.
    """
    properties: Mapping[str, Any] = item.description["form"]["properties"]
    filled: Answers = {}
    payment = _find_payment(item, known, given)
    for name, field in properties.items():
        fact = field.get(MARK)
        if fact in (None, DOCUMENT, SOMEBODY_ELSE) or name in given or (allowed is not None and fact not in allowed):
            continue
        if fact == ID_NUMBER and field.get(answer_validation.DOCUMENT) in given:
            # the kind of document was chosen already, and the known number may belong to another kind
            continue
        for each in payment if fact in OF_PAYMENT else known:
            answer = derive_answer(field, each, today) if fact in DERIVED else each.facts.get(fact)
            found = None if answer is None else fitting(item, name, answer)
            if found is not None:
                filled |= {answered: (value, each.source) for answered, value in found.items()}
                break
    asked = item.form.asked({name: value for name, (value, _) in filled.items()} | dict(given))
    return {name: answer for name, answer in filled.items() if is_ahead or name in asked}


def list_payment_questions(item: ServiceItem) -> dict[str, str]:
    """Map the questions for the bank and the account number to their facts."""
    marks = {name: question.schema.get(MARK, "") for name, question in item.form.questions.items()}
    return {name: fact for name, fact in marks.items() if fact in OF_PAYMENT}


def _find_payment(item: ServiceItem, known: Sequence[Known], given: Mapping[str, Any]) -> list[Known]:
    """Return the one source of bank and account number, if any: the first that has a number, and that agrees with what
    is `given` of them. If it lacks the bank, the form asks."""
    marks = list_payment_questions(item)
    answered = {fact: given[name] for name, fact in marks.items() if given.get(name) is not None}
    if BANK_ACCOUNT not in marks.values():
        return list(known)
    # a certificate stays valid when its account is closed, so the newest case knows better
    for source in sorted(known, key=lambda source: source.source == CERTIFICATE):
        if BANK_ACCOUNT in source.facts and all(source.facts.get(fact) == value for fact, value in answered.items()):
            return [source]
    return []


def fitting(item: ServiceItem, name: str, value: Any) -> dict[str, Any] | None:
    """Return the answer in the spelling of the form, or None if the form would refuse it.

    For the number of an identity document, the result also has the kind of document if the form asks for it.
    """
    schema: dict[str, Any] = item.description["form"]
    field = schema["properties"][name]
    answers = {name: value}
    kind_field = field.get(answer_validation.DOCUMENT)
    if kind_field is not None:
        found = recognized(value) if isinstance(value, str) else None
        answers[kind_field] = found[0] if found else None
    answers = validation.normalize(answers, item.validator)
    # check these fields alone, because other required fields have no answer yet
    alone = {each: answer_validation.standalone(schema["properties"][each]) for each in answers}
    return answers if validation.validator({"type": "object", "properties": alone}).is_valid(answers) else None
