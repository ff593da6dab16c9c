"""Asks an officer who has ticked something for a correction, and then presses a button that would drop the tick.

Only the page has ticks, so `cases` cannot ask this.
"""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.pages.cases import action_forms, refusal_confirmation
from gateway.pages.cases.action_forms import find_form
from gateway.pages.cases.detail import read_file
from gateway.web import confirmed_warnings
from gateway.web.confirm_page import Confirmation, fields_of, render_confirmation
from gateway.web.page import Page
from onehall.contracts.questions import Form

CORRECT_BUTTON: Final = "_correct"
_CONFIRMED: Final = "marked-as-wrong"


def needs_question(action: str, posted: FormData) -> bool:
    form = find_form(action)
    if not (form.accepts or form.completes_step) or _CONFIRMED in posted.getlist(confirmed_warnings.FIELD):
        return False
    return bool(action_forms.list_own_ticks(posted))


async def ask(page: Page, number: str, action: str, posted: FormData) -> Response | None:
    """Return None if no correction can be requested any more, because the case has changed. The action reports that."""
    t = page.translate
    file = await read_file(page, number)
    correction = action_forms.correction_of(file, Form.of(file["item"]), t, posted)
    if correction is None:
        return None
    ticks = action_forms.list_own_ticks(posted)
    names = [choice.label for choice in correction.choices if (choice.name, choice.value) in ticks]
    if not names:
        return None
    question = Confirmation(
        about=number,
        title=t("marked-as-wrong.title", things=t("list.comma").join(names)),
        readers=t("ask.applicant-reads"),
        reason=refusal_confirmation.note_of_page(posted),
        ends=[t("marked-as-wrong.dropped")],
        instead=(CORRECT_BUTTON, t.word("action", "request_correction")),
        button=t("marked-as-wrong.approve" if find_form(action).approves else "marked-as-wrong.go-on"),
        keep=t("filed-by.confirm-back"),
        action_url=f"{page.channel.base}/cases/{number}/actions",
        fields=fields_of(posted),
        confirming_fields=confirmed_warnings.make_fields([_CONFIRMED]),
    )
    return render_confirmation(page, question)
