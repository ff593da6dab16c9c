"""Asks what an application to an imported service is for, in the situations in which nothing else asks it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.item_editing import Source
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.item_result import ACTS_ON_HELD, ItemResult
from services.cases.catalogue.source.additions_compiler import mark_independent
from services.cases.catalogue.source.alternatives_compiler import list_all_situations
from services.cases.catalogue.source.paper_form_compiler import MergedForms, list_situations
from services.cases.catalogue.subject_question import SUBJECT
from services.cases.catalogue.subject_requirement import needs_subject


def add_subject_question(source: Source, item: Mapping[str, Any], additions: Additions, forms: MergedForms) -> Source:
    """Add the question to the sections in `forms`, and return the source with the title of its section.

    `item` is what has been compiled of the source so far. It has the result.
    """
    if additions.form and additions.form.select_questions(additions.omitted):
        return source
    situations = list_all_situations(item)
    asked = [code for code in situations if _lacks_subject(item, code, forms)]
    if not asked:
        return source
    standard = defaults()["additions"]
    question = mark_independent(standard["subject"])
    if additions.subject_hint:
        question["hint"] = additions.subject_hint
    if asked != situations:
        question["if"] = {SITUATION: asked}
    title = standard["request_section"]
    sections = dict(forms.sections)
    if title["zh-Hans"] in sections:
        sections[title["zh-Hans"]][SUBJECT] = question
    else:
        forms.sections.insert(0, (title["zh-Hans"], {SUBJECT: question}))
    return source | {"translations": {title["zh-Hans"]: title} | source.get("translations", {})}


def _lacks_subject(item: Mapping[str, Any], situation: str | None, forms: MergedForms) -> bool:
    effect = ItemResult.of(item["result"]).effect_for({SITUATION: situation})
    if effect in ACTS_ON_HELD or not needs_subject(item, effect):
        return False
    for document in forms.documents.values():
        own = list_situations(document)
        if document.get("filled_online") and (not own or situation in own):
            return False
    return True
