"""Shows the values of another licence in a correction that has chosen it, before the correction is sent."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.pages.forms.full_form_parser import filled_over
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.web.page import Page, text_in
from onehall.contracts.questions import Form, held_licence

_SHOWN: Final = "_licence"
"""The name of the hidden field with the licence whose values the page has. What is typed after that stays."""


def find_shown(file: CaseFile, posted: FormData) -> str:
    if not held_licence.is_in(file["item"]):
        return ""
    return text_in(posted, _SHOWN)[:64] or str(file["case"]["form"].get(held_licence.QUESTION, held_licence.PAPER))


def mark_shown(posted: FormData, form: FilledForm) -> FormData:
    others = [(name, value) for name, value in posted.multi_items() if name != _SHOWN]
    return FormData([*others, (_SHOWN, form.content[held_licence.QUESTION])])


async def follow_choice(page: Page, file: CaseFile, form: FilledForm, posted: FormData) -> FilledForm | None:
    """Return the form with a message at each answer that has changed with the licence, or None if none has."""
    shown = find_shown(file, posted)
    if not shown or held_licence.find_number(form.content) in (None, shown):
        return None
    followed = await page.call(cases.get_followed_answers, file["case"]["number"], form.content, shown)
    given = {name: value for name, value in (form.content | followed).items() if value is not None}
    answers = Form.of(file["item"]).asked(given)
    changed = [name for name in followed if answers.get(name) != form.content.get(name)]
    if not changed:
        return None
    filled = filled_over(file["item"], file["case"]["form"], answers, page.translate)
    return filled.with_fault_at(changed, page.translate("licence.followed"))
