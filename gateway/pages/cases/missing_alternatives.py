"""Groups of materials ("one of these") of which a case has none.

An applicant may choose "None of these", and an API client may omit the question. No member then counts as missing.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from gateway.pages.forms.schema_form import FilledForm
from gateway.web.page import Page
from onehall.contracts.questions.conditional_documents import INDEPENDENT, NO_ALTERNATIVE


def list_empty_groups(page: Page, form: FilledForm, documents: Sequence[Mapping[str, Any]]) -> list[tuple[str, str]]:
    """Return the names of each such group's members, with the sentence for the officer."""
    if form.definition is None:
        return []
    received = {document["code"] for document in documents if document["files"] or document["is_seen"]}
    groups = []
    for section in form.sections:
        for field in section.fields:
            question = form.definition.questions.get(field.name)
            if question is None or not question.schema.get(INDEPENDENT) or not field.is_asked:
                continue
            if field.has_answer and field.value != NO_ALTERNATIVE:
                continue
            members = [code for code in question.schema.get("enum", ()) if code != NO_ALTERNATIVE]
            if members and received.isdisjoint(members):
                names = [page.translate.pick(question.schema["x-labels"][code]) for code in members]
                groups.append((page.translate("list.comma").join(names), page.translate("staff-case.no-alternative")))
    return groups
