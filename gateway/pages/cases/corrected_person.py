"""Clears the previous person's answers in a correction that has chosen somebody else, before it is sent."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from starlette.datastructures import FormData

from chassis.domain.for_whom import CHOICE
from chassis.domain.responses.case_file import CaseFile
from gateway.pages.forms.full_form_parser import filled_over
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.page import Page, text_in
from onehall.contracts.errors import Fault

SHOWN: Final = "_person"
"""The name of the hidden field with the choice for which the page was cleared. What is typed after that stays."""


def follow_choice(page: Page, file: CaseFile, form: FilledForm, posted: FormData) -> FilledForm | None:
    """Return the form if it has to be shown again."""
    question = file.get("for_whom_question")
    if question is None:
        return None
    filed = file["case"]["form"]
    chosen = form.content.get(CHOICE, "")
    if not chosen and CHOICE in posted and CHOICE in filed:
        return form.with_errors([Fault(pointer="/for_whom/relation", rule="required", value=True)])
    if chosen == text_in(posted, SHOWN):
        return None
    answers = dict(form.content)
    for name in question.get("outdated", {}).get(chosen, ()):
        if name in answers and answers[name] == filed.get(name):
            del answers[name]
    if answers == form.content:
        return None
    cleared = filled_over(file["item"], filed, answers, page.translate)
    cleared = cleared.with_fault_at(form.content.keys() - answers.keys(), page.translate("for-whom.cleared"))
    return replace(cleared, other_faults=(page.translate("for-whom.followed"),))


def mark_shown(posted: FormData, form: FilledForm) -> FormData:
    others = [(name, value) for name, value in posted.multi_items() if name != SHOWN]
    return FormData([*others, (SHOWN, form.content.get(CHOICE, ""))])
