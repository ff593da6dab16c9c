"""Groups of materials ("one of these") of which a case has none.

An API client may omit a group's question. All members are then optional, so none of them counts as missing.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from gateway.pages.forms.schema_form import FilledForm
from gateway.web.page import Page
from onehall.contracts.questions.conditional_documents import INDEPENDENT


def list_empty_groups(page: Page, form: FilledForm, documents: Sequence[Mapping[str, Any]]) -> list[tuple[str, str]]:
    """Return the names of each such group's members, with the sentence for the officer."""
    if form.definition is None:
        return []
    groups = []
    for section in form.sections:
        for field in section.fields:
            question = form.definition.questions.get(field.name)
            if question is None or not question.schema.get(INDEPENDENT) or field.has_answer:
                continue
            members = [document for document in documents if document["code"] in question.schema.get("enum", ())]
            if field.is_asked and members and not any(member["files"] or member["is_seen"] for member in members):
                names = page.translate("list.comma").join(member["name"] for member in members)
                groups.append((names, page.translate("staff-case.no-alternative")))
    return groups
