"""A page for each question. Questions with a known answer from the account, a register or an earlier case are left out.
The last page shows all answers together."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from fastapi import APIRouter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.case_responses import DraftFile
from contracts.errors import NotFound
from gateway.masking import mask
from gateway.pages.filing.autosave import item_of, save_draft
from gateway.pages.filing.draft_context import DraftContext, draft_url, open_draft
from gateway.pages.forms.fields import Field
from gateway.pages.forms.schema_form import FilledForm
from gateway.pages.kiosk.filing.on_screen_keypad import keys_of
from gateway.web.page import Page, ThisPage

router = APIRouter(prefix="/drafts")

KEPT: Final = "_kept"
"""The name of a field in forms that do not show the existing answer, because it is personal. If the person then leaves
the answer empty, the existing one stays."""


@dataclass(frozen=True, slots=True)
class Question:
    """A question and what its page needs. `answers` are the existing answers of the application, and `back` is the URL
    of the previous page.

    The new answer is posted to `sent_to`, together with the `hidden` fields. `is_kept` says that it is then saved, so
    that the next page can be reloaded.
    """

    field: Field
    answers: dict[str, Any]
    sent_to: str
    hidden: Sequence[tuple[str, str]]
    back: str
    is_kept: bool = True

    @property
    def now(self) -> str:
        """The existing answer in masked form if it identifies a person, such as an ID number, and otherwise an empty
        string. Other people may see the screen, so nobody can edit such an answer: they can only type it again."""
        return mask(str(self.field.value)) if self.field.is_identifier and self.field.has_answer else ""


def fields_of(form: FilledForm) -> Iterator[Field]:
    return (field for section in form.sections for field in section.fields if field.is_asked)


def open_field(form: FilledForm) -> Field | None:
    """Return the first question whose answer is missing or wrong, or `None` if all answers are right."""
    return next((field for field in fields_of(form) if field.fault or _is_missing(field)), None)


def _is_missing(field: Field) -> bool:
    return field.is_required and not field.has_answer and not field.preset


def show(
    page: Page,
    item: dict[str, Any],
    question: Question,
    status: int = 200,
    found: DraftFile | None = None,
    existing: Sequence[dict[str, Any]] = (),
) -> Response:
    """Show the page of a question. `found` is the response of `cases.get_draft`, or None if there is no draft yet.
    `existing` then has the person's open applications and valid results."""
    field = question.field
    registers = [each for each in found.get("registers", ()) if field.name in each["filled"]] if found else []
    return page.render(
        "kiosk/question.html",
        status=status,
        item=item,
        question=question,
        field=replace(field, value="") if question.now and not field.fault else field,
        keys=keys_of(item["form"], question.answers, field),
        kept=KEPT,
        start={"hindrances": found.get("hindrances", ()) if found else ()},
        existing=found.get("existing", ()) if found else existing,
        draft=found.get("draft") if found else None,
        registers=[each for each in registers if each["status"] != "used"],
    )


@router.get("/{draft:code}")
async def go_on(page: ThisPage, draft: str) -> Response:
    """Show the next question of a draft that needs an answer. The draft may have been begun anywhere, for example on a
    phone."""
    opened = await open_draft(page, draft)
    if opened.draft["newer"]:
        return page.render("kiosk/renewal.html", item=opened.item, url=opened.address)
    field = open_field(opened.form)
    if field is None:
        return RedirectResponse(opened.check.address, 303)
    return _show(page, opened, field if field.has_answer else replace(field, fault=""))


@router.get("/{draft:code}/questions/{group:code}")
async def show_question(page: ThisPage, draft: str, group: str) -> Response:
    """Show the page of a single question. In other channels, this URL has the number of a group of questions
    instead."""
    opened = await open_draft(page, draft)
    field = field_named(opened.form, name_in(group))
    return _show(page, opened, field) if field else RedirectResponse(opened.address, 303)


@router.post("/{draft:code}/questions/{group:code}")
async def save_answer(page: ThisPage, draft: str, group: str) -> Response:
    posted, name = await page.form(), name_in(group)
    item = await item_of(page, draft, posted)
    if name not in item["form"]["properties"]:
        raise NotFound("question", name)
    answer = answers_in(posted, item, page).get(name)
    if answer is None and KEPT in posted:
        return RedirectResponse(draft_url(page, draft), 303)
    saved = await save_draft(page, draft, item["code"], {name: answer}, posted)
    opened = await open_draft(page, draft)
    form = opened.form.with_unseen_warnings(posted)
    form = form.with_conflicts(saved["conflicts"]) if saved["conflicts"] else form
    field = field_named(form, name)
    if field and field.fault:
        return _show(page, opened, field, 409 if saved["conflicts"] else 422)
    return RedirectResponse(opened.address, 303)


def _show(page: Page, opened: DraftContext, field: Field, status: int = 200) -> Response:
    before = opened.form.answered_before(field.name)
    question = Question(
        field,
        opened.draft["form"],
        sent_to=opened.question_at(field.name),
        hidden=(
            ("item", opened.item["code"]),
            ("item_version", str(opened.item.get("version", ""))),
            ("base", str(opened.draft["revision"])),
        ),
        back=opened.question_at(before.name) if before else f"{page.channel.base}/apply",
    )
    return show(page, opened.item, question, status, opened.found)


def field_named(form: FilledForm, name: str) -> Field | None:
    return next((field for field in fields_of(form) if field.name == name), None)


def name_in(segment: str) -> str:
    return segment.replace("-", "_")


def answers_in(posted: FormData, item: dict[str, Any], page: Page) -> dict[str, Any]:
    return FilledForm.posted(item, posted, page.translate, is_whole=False).content
