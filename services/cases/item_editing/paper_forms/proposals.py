"""Validates an editor's proposal, and turns it into what is published. This module uses no database."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from pydantic import ValidationError

from chassis.domain.paper_forms.layout import Layout, Signature
from chassis.domain.paper_forms.proposal import Proposal
from chassis.domain.responses.item_editing import MAX_DOCUMENTS, MAX_QUESTIONS, Problem, Source
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions.conditions import ANY_OF
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.paper_forms.layout_store import hash_layout
from services.cases.catalogue.paper_forms.model import CheckedForm, Sections
from services.cases.catalogue.source.paper_form_compiler import count_questions
from services.cases.catalogue.source.shorthands import Questions, expand
from services.cases.catalogue.validation.error_messages import Message, localize
from services.cases.item_editing import validation_errors
from services.cases.rules.validation import field_error, require_storable

SAMPLE_DOCUMENT: Final = "form"
MAX_BYTES: Final = 2_000_000
_MAX_DEPTH: Final = 40
_MAX_PROPOSED: Final = 5 * MAX_QUESTIONS
"""The questions of dropped parts count here, too."""


def require_savable(written: object) -> Proposal:
    """An unfinished proposal is saved, but not one whose pieces contradict each other."""
    require_storable(written, "/proposal", MAX_BYTES, _MAX_DEPTH)
    try:
        proposal = Proposal.model_validate(written)
    except ValidationError as error:
        raise InvalidInput([field_error("/proposal", "type", "object")]) from error
    for key, limit in {"questions": _MAX_PROPOSED, "parts": _MAX_PROPOSED, "pasted_documents": MAX_DOCUMENTS}.items():
        if len(getattr(proposal, key)) > limit:
            raise InvalidInput([field_error(f"/proposal/{key}", "maxItems", limit)])
    parts = {part.code for part in proposal.parts}
    # `if` is the condition of a section
    codes = {question.code for question in proposal.questions if question.part in parts} - {"if"}
    if len(parts) < len(proposal.parts) or len(codes) < len(proposal.questions):
        raise InvalidInput([field_error("/proposal/questions", "uniqueItems", True)])
    return proposal


def count_asked(proposal: Proposal) -> int:
    parts = {part.code for part in proposal.parts if part.use == "applicant"}
    return sum(question.part in parts for question in proposal.questions)


def _list_asked(proposal: Proposal) -> Sections:
    asks: Sections = {}
    for part in proposal.parts:
        questions = {question.code: question.source for question in proposal.questions if question.part == part.code}
        if part.use == "applicant" and questions:
            title = written = part.title.strip() or _name(proposal)
            number = 1
            while title in asks:
                number += 1
                title = f"{written}（{number}）"
            asks[title] = questions | ({"if": part.condition} if part.condition else {})
    return asks


def is_signed_on_paper(proposal: Proposal) -> bool:
    return proposal.signed_on_paper or any(signature.signer == "other" for signature in _list_signatures(proposal))


def make_layout(proposal: Proposal) -> Layout:
    """A draft keeps the slots of parts that are not asked, so that the editor can bring these back."""
    asked = {name for section in _list_asked(proposal).values() for name in (*section, *expand(section))}
    dropped = _list_paragraphs(proposal, "dropped")
    empty = dropped | _list_paragraphs(proposal, "office")
    slots = [slot for slot in proposal.layout.slots if slot.question in asked and slot.span.paragraph not in empty]
    conditional = {number: part.paragraphs for part in proposal.parts if part.condition for number in part.paragraphs}
    signatures = [
        signature.model_copy(update={"conditional_part": conditional.get(signature.span.paragraph, ())})
        for signature in _list_signatures(proposal)
    ]
    return proposal.layout.model_copy(
        update={"slots": tuple(slots), "signatures": tuple(signatures), "omitted": (*sorted(dropped),)}
    )


def make_form(proposal: Proposal) -> CheckedForm:
    return CheckedForm(
        asks={title: _distribute_condition(section) for title, section in _list_asked(proposal).items()},
        layout=hash_layout(make_layout(proposal)),
        statement=proposal.statement.strip(),
        is_signed_on_paper=is_signed_on_paper(proposal),
        pasted_documents=list(proposal.pasted_documents),
    )


def _distribute_condition(section: Questions) -> Questions:
    """Give each question the condition of its part, because the section gets that of the service's document."""
    if "if" not in section:
        return section
    shared = {f"{key}-part" if key.startswith(ANY_OF) else key: test for key, test in section["if"].items()}
    return {code: asked | {"if": shared | asked.get("if", {})} for code, asked in section.items() if code != "if"}


def make_sample_source(proposal: Proposal) -> Source:
    """Return a made-up service that has nothing but this form, with the proposal's own codes."""
    form = {"name": _name(proposal), "filled_online": True, "signed_on_paper": is_signed_on_paper(proposal)}
    if statement := proposal.statement.strip():
        form["statement"] = statement
    pasted = {f"pasted-{number}": name for number, name in enumerate(proposal.pasted_documents)}
    return {
        "code": "sample",
        "name": _name(proposal),
        "department": "sample",
        "region": "100000",
        "audience": "any",
        "promised_days": 1,
        "statutory_days": 1,
        "applicant": False,
        "asks": _list_asked(proposal),
        "documents": {SAMPLE_DOCUMENT: form} | pasted,
    }


def list_problems(proposal: Proposal) -> list[Problem]:
    problems = list_question_problems(proposal)
    if missing := sum(signature.signer is None for signature in _list_signatures(proposal)):
        problems.append(make_problem(localize("form-signer", count=missing), "signatures"))
    return problems


def list_question_problems(proposal: Proposal) -> list[Problem]:
    """Return what keeps the form from being compiled."""
    source = make_sample_source(proposal)
    if not source["asks"]:
        return [make_problem(localize("form-empty"))]
    errors = [error for error in validation_errors.check(source).errors if not _is_asked_by_service(error)]
    if not errors and count_questions(source["asks"]) > MAX_QUESTIONS:
        return [make_problem(describe_refusal("form-too-large"))]
    parts = {question.code: question.part for question in proposal.questions}
    problems = validation_errors.as_problems(source, errors)
    for problem in problems:
        match problem["keys"]:
            case ["asks", title, *rest] if title in source["asks"]:
                problem["keys"] = ["asks", parts[next(iter(source["asks"][title]))], *rest]
            case ["documents", _, "statement", *_]:
                problem["keys"] = ["statement"]
            case _:
                problem["keys"] = []
    return problems


def make_problem(message: dict[str, str], *keys: str) -> Problem:
    return Problem(keys=list(keys), message=dict(message), is_warning=False, circle=[])


def describe_refusal(key: str) -> dict[str, str]:
    return dict(localize(key, questions=MAX_QUESTIONS, documents=MAX_DOCUMENTS))


def _is_asked_by_service(error: ItemError) -> bool:
    """A real service asks for the applicant's name and phone, so further ones count as somebody else's."""
    message = error.translations
    facts = {question["known"] for question in defaults()["applicant"].values()}
    return isinstance(message, Message) and message.key == "known" and message.arguments["fact"] in facts


def _list_signatures(proposal: Proposal) -> Iterator[Signature]:
    """Yield those that are printed. The applicant's confirmation never stands in a part of the office."""
    dropped = _list_paragraphs(proposal, "dropped")
    of_office = _list_paragraphs(proposal, "office")
    for signature in proposal.layout.signatures:
        if signature.span.paragraph in of_office and signature.signer == "applicant":
            yield signature.model_copy(update={"signer": "office"})
        elif signature.span.paragraph not in dropped:
            yield signature


def _list_paragraphs(proposal: Proposal, use: str) -> set[int]:
    return {paragraph for part in proposal.parts if part.use == use for paragraph in part.paragraphs}


def _name(proposal: Proposal) -> str:
    return proposal.title.strip() or "申请表"
