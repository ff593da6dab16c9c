"""Tells a form that is filled in online from the same form on the office's blank.

An editor can mark a form, or add questions to an imported guide, at any time. An API client does not know these
questions, so it may upload the blank and leave added questions unanswered. The officer sees both.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, Final

from chassis.domain.question_kinds import REPLACED_BY
from onehall.contracts.actors import Actor
from onehall.contracts.questions import Document, Form
from onehall.contracts.questions.conditional_documents import INDEPENDENT
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.states import COUNTER

ADDED: Final = "x-added"
"""The keyword of a question or a granted field that a department has added. Programs may file without its answer."""
KEYS: Final = ("filled_online", "statement", "questions", "signed_on_paper", "layout")


def may_confirm(actor: Actor, assurance: int) -> bool:
    """A press does not count if it is a clerk's or a partner's, or if their level is below the city's `assurance`."""
    return actor.channel != COUNTER and not roles.is_partner(actor) and max(actor.acr, 1) >= assurance


def list_added(form: Form) -> set[str]:
    return {name for name, question in form.questions.items() if question.schema.get(ADDED)}


def list_independent(form: Form) -> set[str]:
    return {name for name, question in form.questions.items() if question.schema.get(INDEPENDENT)}


def list_unknown_additions(form: Form, answers: object, actor: Actor) -> set[str]:
    """Return the added questions that a new application may lack, because its client does not know them."""
    added = list_added(form)
    if not added or actor.is_page:
        return set()
    return added & list_omissible(form, answers)


def list_questions(form: Form) -> set[str]:
    """Return the added questions, and those that an uploaded blank can answer. It cannot say whether it is needed."""
    forms = (document for document in form.documents if document.is_filled_online)
    on_blanks = {name for document in forms for name in document.questions if name not in document.asked_if.names}
    return on_blanks | list_added(form)


def is_answered(document: Document, form: Form, answers: Mapping[str, Any]) -> bool:
    """Return whether somebody has typed an answer to one of the form's own questions."""
    return _has_typed_answer(document.questions, form, answers)


def is_left_blank(document: Document, form: Form, answers: Mapping[str, Any]) -> bool:
    """Return whether the form cannot have been filled in online. Optional questions may be empty there, too."""
    if is_answered(document, form, answers):
        return False
    typed = _list_typed(document.questions, form)
    if not any(asked.code == document.code for asked in form.documents_for(answers)):
        return bool(typed)
    return any(answer.is_asked and answer.is_required for answer in form.walk(answers) if answer.key in typed)


def is_printed_from(document: Document, form: Form, answers: Mapping[str, Any], actor: Actor) -> bool:
    """Return whether the form's paper is a print of these answers. If it needs no answer of its own, only the client
    tells."""
    return is_answered(document, form, answers) or (actor.is_page and not is_left_blank(document, form, answers))


def list_omissible(form: Form, answers: object, confirmed: Collection[str] = ()) -> set[str]:
    """Return the questions that are not required, because their form is handed in on the blank, because none of the
    added ones is answered, or because the text that they have replaced is. Independent ones count each for itself."""
    if not isinstance(answers, dict):
        return set()
    names = list_questions(form)
    added = list_added(form) - list_independent(form)
    if _has_typed_answer(added, form, answers):
        names -= added - _list_replacements(form, answers)
    names -= _list_known_independent(form, answers)
    for document in form.documents if names else ():
        if document.is_filled_online and (document.code in confirmed or is_answered(document, form, answers)):
            names -= set(document.questions)
    return names


def list_unread(
    form: Form, answers: Mapping[str, Any], confirmed: Collection[str] = (), *, is_in_bundle: bool = False
) -> set[str]:
    """Return the questions whose answers, if there are any, only an uploaded blank has."""
    omissible = list_questions(form) if is_in_bundle else list_omissible(form, dict(answers), confirmed)
    omitted = omissible.difference(answers, list_added(form))
    if not omitted:
        return set()
    omitted &= {name for asked in form.documents_for(answers) for name in asked.document.questions}
    unread: set[str] = set()
    for answer in form.walk(answers):
        if answer.key in omitted and (answer.is_asked or unread.intersection(answer.question.asked_if.names)):
            unread.add(answer.key)
    return unread


def keep_unknown_answers(
    form: Form, filed: Mapping[str, Any], sent: dict[str, Any], confirmed: Collection[str] = ()
) -> dict[str, Any]:
    """A client that does not know a form's questions must not erase their answers with its correction. One that
    confirms a form knows the forms, but perhaps not the independent questions."""
    unknown = list_omissible(form, sent)
    if confirmed:
        unknown &= list_independent(form)
    kept = {name: filed[name] for name in unknown if name in filed and name not in sent}
    asked = form.asked(sent | kept) if kept else {}
    return sent | {name: asked[name] for name in kept if name in asked}


def _list_known_independent(form: Form, answers: Mapping[str, Any]) -> set[str]:
    """Whoever answers an independent question also knows those that follow from their answer."""
    known = set()
    independent = list_independent(form)
    for name in independent:
        deciding = independent.intersection(form.questions[name].asked_if.names)
        if any(answers.get(question) is not None for question in (name, *deciding)):
            known.add(name)
    return known


def _list_replacements(form: Form, answers: Mapping[str, Any]) -> set[str]:
    replacements = set()
    for name, question in form.questions.items():
        if REPLACED_BY in question.schema and answers.get(name):
            replacements.add(question.schema[REPLACED_BY])
    return replacements


def _has_typed_answer(names: Collection[str], form: Form, answers: Mapping[str, Any]) -> bool:
    return any(answers.get(name) not in (None, []) for name in _list_typed(names, form))


def _list_typed(names: Collection[str], form: Form) -> list[str]:
    """The platform fills in known facts and computed values for every client."""
    questions = (form.questions[name] for name in names)
    return [
        question.name
        for question in questions
        if not question.computed and question.schema.get("x-known") in (None, "somebody-else")
    ]
