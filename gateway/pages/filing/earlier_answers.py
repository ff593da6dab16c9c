"""Shows the answers that a newer form has not taken over, in the words under which they were given."""

from __future__ import annotations

from typing import NamedTuple

from chassis.domain.responses.drafts import DraftFile
from gateway.pages.forms.fields import build_field
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.page import Page


class WordedAnswer(NamedTuple):
    question: str
    answer: str


def word_earlier_answers(page: Page, found: DraftFile) -> dict[str, WordedAnswer]:
    form = FilledForm((), {}, page.translate)
    worded = {}
    for earlier in found.get("earlier_answers", ()):
        key = earlier["key"]
        item = {"form": {"properties": {key: earlier["field"]}}}
        field = build_field(item, key, earlier["value"], page.translate, is_asked=True, is_required=False)
        answer = form.overseen(field) if page.channel.name == "kiosk" else form.answer(field, masked=False)
        worded[key] = WordedAnswer(field.label, answer)
    return worded
