"""Resolves documents that depend on answers: those of a situation (情形), and those of each row.

The result is a description with ordinary documents, so that uploads, declarations and pages need not know conditions.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, Final

from onehall.contracts.questions import held_licence
from onehall.contracts.questions.form import ApplicableDocument, Document, Form

QUESTION: Final = "situation"
TITLE: Final = {"zh-Hans": "办理情形", "zh-Hant": "辦理情形", "en": "Your situation"}
INDEPENDENT: Final = "x-independent"
"""The keyword of an added question that API clients may omit even if they answer other added ones."""
NO_ALTERNATIVE: Final = "none"
"""The last choice of a question about alternative documents. Its other choices are their codes."""


def has_conditions(item: Mapping[str, Any]) -> bool:
    if held_licence.is_in(item):
        return True
    return any(
        not each.keys().isdisjoint(("only_if", "only_within", "only_any", "for_each", "own_in"))
        for each in item.get("documents", ())
    )


def form_of(item: Mapping[str, Any]) -> Form:
    """Return the form of an item. A guide that is not open has none, but its `situations` make one question."""
    if "form" in item or "situations" not in item:
        return Form.of(item)
    labels = {each["code"]: each["name"] for each in item["situations"]}
    return Form.of(
        {**item, "form": {"properties": {QUESTION: {"enum": list(labels), "x-labels": labels, "x-title": TITLE}}}}
    )


def resolve(item: dict[str, Any], answers: Mapping[str, Any], also: Collection[str] = ()) -> dict[str, Any]:
    """Return the item with the documents that these answers ask for. Those in `also` follow as optional ones.

    The rest are in `other_documents`, because staff may request them. `document_rules` are the unresolved ones.
    """
    if not has_conditions(item):
        return item
    form = Form.of(item)
    if item.get("result", {}).get("photo_is_added"):
        # The approval may need it, whatever the answers are.
        also = {*also, item["result"]["photo"]}
    also = {*also, *list_unchosen(form, answers)}
    applicable = {each.code: each.described for each in form.documents_for(answers)}
    others = [
        each.described | {"required": False, "may_be_declared": False}
        for document in form.documents
        for each in _instances(document.in_situation(answers.get(QUESTION)), form, answers)
        if each.code not in applicable
    ]
    return item | {
        "documents": [*applicable.values(), *(each for each in others if each["code"] in also)],
        "other_documents": [each for each in others if each["code"] not in also],
        "document_rules": item["documents"],
    }


def unresolved(item: dict[str, Any]) -> dict[str, Any]:
    return item | {"documents": item["document_rules"]} if "document_rules" in item else item


def all_documents(resolved: Mapping[str, Any]) -> list[dict[str, Any]]:
    return [*resolved.get("documents", ()), *resolved.get("other_documents", ())]


def list_unchosen(form: Form, answers: Mapping[str, Any]) -> list[str]:
    """Return the alternatives among which nobody has chosen. A client that does not know the question uploads any."""
    unanswered = set()
    for name, question in form.questions.items():
        if question.schema.get(INDEPENDENT) and answers.get(name) is None:
            unanswered.add(name)
    # the walk is slow, and most items have no alternatives
    if not _list_depending_on(form, unanswered):
        return []
    asked = {answer.key for answer in form.walk(answers) if answer.is_asked}
    return _list_depending_on(form, unanswered & asked)


def _list_depending_on(form: Form, questions: set[str]) -> list[str]:
    return [document.code for document in form.documents if questions.intersection(document.asked_if.names)]


def _instances(document: Document, form: Form, answers: Mapping[str, Any]) -> list[ApplicableDocument]:
    if document.for_each:
        return [ApplicableDocument(document, row) for row in form.rows(document.for_each, answers)]
    return [ApplicableDocument(document, None)]
