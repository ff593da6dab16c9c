"""A page for each question. Questions with a known answer from the account, a register or an earlier case are left out.
The last page shows all answers together."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.drafts import DraftFile, ExistingApplication
from chassis.domain.responses.evidence import OfferView
from gateway.http.lazy_routes import Router
from gateway.pages.filing.autosave import item_of, save_draft
from gateway.pages.filing.document_offers import OFFER, choose_documents
from gateway.pages.filing.draft_context import DraftContext, draft_url, open_draft
from gateway.pages.filing.record_prefill import list_prefill_offers
from gateway.pages.forms.field_names import posted_answers
from gateway.pages.forms.fields import Choice, Field
from gateway.pages.forms.repeating_groups import (
    build_first_cell,
    changes_in,
    group_of,
    is_asked_in_place,
    new_row_key,
    pressed_row,
    row_of,
    with_changes,
    with_lists,
)
from gateway.pages.forms.schema_form import FilledForm
from gateway.pages.kiosk.filing.on_screen_keypad import keys_of
from gateway.web.masking import mask
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound
from onehall.contracts.questions import Form

router = Router(prefix="/drafts")

MAX_PROPOSALS: Final = 6
CHANGED: Final = "_change"
"""The name of the field with the question whose answer the person wants to change."""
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
    next_row: str = ""
    """The key for the button "Save and add another", if the page has it."""

    @property
    def now(self) -> str:
        """The existing answer in masked form if it identifies a person, such as an ID number, and otherwise an empty
        string. Other people may see the screen, so nobody can edit such an answer: they can only type it again."""
        return mask(str(self.field.value)) if self.field.is_identifier and self.field.has_answer else ""


def fields_of(form: FilledForm) -> Iterator[Field]:
    return (
        field for section in form.sections for field in section.fields if field.is_asked and field.control != "computed"
    )


def open_field(form: FilledForm) -> Field | None:
    """Return the first question whose answer is missing or wrong, or `None` if all answers are right."""
    return next((field for field in fields_of(form) if field.fault or _is_missing(field)), None)


def next_cell(form: FilledForm, key: str) -> Field | None:
    """Return the next cell without an answer in a row. `key` is that of the row, or of the cell that was answered."""
    cells = [field for field in fields_of(form) if row_of(field.name) and row_of(field.name) in (key, row_of(key))]
    start = next((number for number, cell in enumerate(cells, 1) if cell.name == key), 0)
    return next((cell for cell in cells[start:] if not (cell.has_answer or cell.preset)), None)


def _is_missing(field: Field) -> bool:
    return field.is_required and not field.has_answer and not field.preset


def is_search(field: Field) -> bool:
    """Return whether the answer to a question with a long list is none of its entries yet."""
    return field.kind == "list" and field.has_answer and field.value not in field.entries


def _proposals(field: Field, language: str) -> list[Choice]:
    """A long list does not fit on the screen, so people type a part of an entry, and touch a match."""
    entries = field.entries
    found = entries.similar(field.value) if is_search(field) else [each for each, _ in entries.options(language)]
    return [Choice(each, entries.label(each, language)) for each in found[:MAX_PROPOSALS]]


def show(
    page: Page,
    item: dict[str, Any],
    question: Question,
    status: int = 200,
    found: DraftFile | None = None,
    existing: Sequence[ExistingApplication] = (),
    offers: Sequence[OfferView] = (),
) -> Response:
    """Show the page of a question. `found` is the response of `cases.get_draft`, or None if there is no draft yet.
    `existing` then has the person's open applications and valid results, and `offers` their records."""
    field, proposed = question.field, None
    if field.kind == "list":
        proposed = _proposals(field, page.translate.language)
        # a search that has found something is no mistake
        field = replace(field, control="text", fault="" if proposed and is_search(field) else field.fault)
    registers = [each for each in found.get("registers", ()) if field.name in each["filled"]] if found else []
    if found:
        offers = found["documents"].get("offers", ())
    return page.render(
        "kiosk/question.html",
        status=status,
        item=item,
        question=question,
        field=replace(field, value="") if question.now and not field.fault else field,
        keys=keys_of(item, question.answers, field),
        proposals=proposed,
        kept=KEPT,
        start={"hindrances": found.get("hindrances", ()) if found else ()},
        existing=found.get("existing", ()) if found else existing,
        draft=found.get("draft") if found else None,
        registers=[each for each in registers if each["status"] != "used"],
        record_offers=list_prefill_offers(page, item, offers, [field]),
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


@router.get("/{draft:code}/questions/{group:key}")
async def show_question(page: ThisPage, draft: str, group: str) -> Response:
    """Show the page of a single question. In other channels, this URL has the number of a group of questions
    instead."""
    opened = await open_draft(page, draft)
    field = field_named(opened.form.without_gaps(), name_in(group, opened.item))
    return _show(page, opened, field) if field else RedirectResponse(opened.address, 303)


@router.post("/{draft:code}/questions/{group:key}")
async def save_answer(page: ThisPage, draft: str, group: str) -> Response:
    posted = await page.form()
    item = await item_of(page, draft, posted)
    name = name_in(group, item)
    if Form.of(item).question(name) is None:
        raise NotFound("question", name)
    if OFFER in posted:
        return await _fetch_record(page, draft, name, posted)
    changes = changes_in(posted, item, [name])
    if changes.get(name) is None and KEPT in posted:
        return RedirectResponse(draft_url(page, draft) + (f"/questions/{group_of(name)}" if row_of(name) else ""), 303)
    saved = await save_draft(page, draft, item["code"], changes, posted)
    opened = await open_draft(page, draft)
    if touched := field_named(opened.form, text_in(posted, CHANGED)):
        return RedirectResponse(opened.question_at(touched.name), 303)
    if (row := pressed_row(posted, item)) and not saved["conflicts"]:
        return _go_on_in_row(opened, row)
    form = opened.form.with_unseen_warnings(posted)
    form = form.with_conflicts(saved["conflicts"]) if saved["conflicts"] else form
    field = field_named(form, name)
    if field is None and row_of(name) and (rows := field_named(form, group_of(name))):
        field = replace(rows, fault=page.translate("rows.gone"))
    if field and field.fault:
        return _show(page, opened, field, 409 if saved["conflicts"] else 422)
    if row_of(name) and not _is_only_cell(opened, name):
        return _go_on_in_row(opened, name)
    return RedirectResponse(opened.address, 303)


async def _fetch_record(page: Page, draft: str, name: str, posted: FormData) -> Response:
    """Show the same question again, so that the person sees what was filled in."""
    error = await choose_documents(page, draft, posted)
    opened = await open_draft(page, draft)
    if error and (field := field_named(opened.form, name)):
        return _show(page, opened, replace(field, fault=error), 422)
    return RedirectResponse(opened.question_at(name), 303)


def _go_on_in_row(opened: DraftContext, key: str) -> Response:
    cell = next_cell(opened.form, key)
    return RedirectResponse(opened.question_at(cell.name if cell else group_of(key)), 303)


def _is_only_cell(opened: DraftContext, name: str) -> bool:
    """Return whether a cell is all that its group has. It is then an ordinary question, without a list around it."""
    group = group_of(name)
    if not row_of(name) or len(opened.draft["form"].get(group, ())) > 1:
        return False
    return is_asked_in_place(Form.of(opened.item), group)


def _show(page: Page, opened: DraftContext, field: Field, status: int = 200) -> Response:
    model, group = Form.of(opened.item), group_of(field.name)
    if field.control == "rows" and not field.has_answer and is_asked_in_place(model, group):
        field = replace(build_first_cell(opened.item, group, page.translate), fault=field.fault)
    before, next_row = opened.form.answered_before(field.name), ""
    if _is_only_cell(opened, field.name):
        before = opened.form.answered_before(group)
        next_row = new_row_key(group) if model.questions[group].max_rows > 1 else ""
    elif row_of(field.name) and not (before and row_of(before.name) == row_of(field.name)):
        before = field_named(opened.form, group)
    question = Question(
        with_list(field, opened.form, opened.item),
        opened.draft["form"],
        sent_to=opened.question_at(field.name),
        hidden=(
            ("item", opened.item["code"]),
            ("item_version", str(opened.item.get("version", ""))),
            ("base", str(opened.draft["revision"])),
        ),
        back=opened.question_at(before.name) if before else f"{page.channel.base}/apply",
        next_row=next_row,
    )
    return show(page, opened.item, question, status, opened.found)


def field_named(form: FilledForm, name: str) -> Field | None:
    return next((field for field in fields_of(form) if field.name == name), None)


def with_list(field: Field, form: FilledForm, item: dict[str, Any]) -> Field:
    """Return a field with the list of its rows, if it is a repeating group."""
    group = field_named(with_lists(form, item, masked=True), field.name) if field.control == "rows" else None
    return replace(field, listed=group.listed) if group else field


def name_in(segment: str, item: dict[str, Any]) -> str:
    """Reverse `DraftContext.question_at`."""
    name = segment.replace("-", "_")
    return name if name in item["form"]["properties"] else segment


def answers_in(posted: FormData, item: dict[str, Any]) -> dict[str, Any]:
    return with_changes(item, {}, changes_in(posted, item, posted_answers(posted)))
