"""The page with one group of questions, with all questions of a short form, or with those of one row."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from typing import Any, Final, cast

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.responses.drafts import DraftFile, ExistingApplication, KnownAnswers, SavedDraft
from chassis.domain.responses.evidence import OfferView
from gateway.http.lazy_routes import Router
from gateway.pages.filing.autosave import BEFORE_DRAFT, earlier_version_in, item_of, revision_in, save_draft
from gateway.pages.filing.document_offers import OFFER, choose_documents
from gateway.pages.filing.draft_context import (
    ALL,
    IMPORTED,
    ORIGIN,
    DraftContext,
    draft_url,
    open_draft,
    origin_query,
    url_after_row_button,
)
from gateway.pages.filing.record_prefill import list_prefill_offers
from gateway.pages.forms import for_whom
from gateway.pages.forms.chosen_situation import ChosenSituation, chosen_in
from gateway.pages.forms.repeating_groups import (
    changes_in,
    group_of,
    new_row_key,
    pressed_row,
    with_changes,
    with_lists,
)
from gateway.pages.forms.schema_form import ASKED, FilledForm
from gateway.usecases.prefill import begin_prefilled
from gateway.web.edit_conflicts import show_unsaved
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import NotFound, TooManyDrafts
from onehall.contracts.questions import Form, conditional_documents

router = Router(prefix="/drafts")

BACK: Final = "back"
"""The name of the button that saves the answers and leads to the previous page."""

_NEXT_ROW: Final = "_next_row"
"""The button "Save and add another". Unlike that of a list, it adds its row only once this one is valid."""

AUTOCOMPLETE: Final = {
    "name": "name",
    "phone": "tel",
    "mail": "email",
    "address": "street-address",
    "birth-date": "bday",
}
"""The value of the HTML attribute `autocomplete` for each fact of `x-known`. With it, the browser can fill in the
field."""


@router.get("/{draft:code}/questions/{group:key}")
async def show_questions(page: ThisPage, draft: str, group: str) -> Response:
    opened = await open_draft(page, draft)
    form = opened.page_of(group, opened.shown_form)
    if not form.sections:
        return RedirectResponse(opened.list_of(group) if "-" in group else opened.address, 303)
    # do not complain about missing answers before the person was asked for them
    return _page(opened, group, form.without_gaps(keeps_cells=IMPORTED in page.request.query_params))


def show_first(
    page: Page,
    item: dict[str, Any],
    known: KnownAnswers,
    existing: Sequence[ExistingApplication] = (),
    offers: Sequence[OfferView] = (),
) -> Response:
    """Show the first questions before there is a draft, so that people who only look around leave no data.

    `known` is the response of `cases.get_known_answers`. `existing` is what the person has of this service already.
    """
    # idempotency: the page contains the draft's id, so that pressing the button twice begins one draft
    chosen = ChosenSituation.of(item, page.request.query_params).answers
    opened = _without_draft(page, item, str(uuid.uuid4()), known["answers"] | chosen)
    opened.draft["sources"] = {name: source for name, source in known["sources"].items() if name not in chosen}
    opened.found["existing"] = list(existing)
    group = opened.steps[0].rpartition("/")[2]
    form = opened.page_of(group, opened.form)
    return _page(opened, group, form.without_gaps(), is_first=True, offers=offers)


async def save_first(page: Page, item: str, draft: str, posted: FormData) -> Response:
    """Begin the draft with the known answers, and then save what was typed on the first page."""
    base, group = revision_in(posted), str(posted[BEFORE_DRAFT])[:8]
    if not base:
        try:
            begun = await _begin(page, item, draft, posted)
        except TooManyDrafts:
            shown = for_whom.add_as_posted(page, await page.items.get(item), posted)
            return _not_begun(page, shown, draft, group, posted)
        draft, base = begun["id"], begun["revision"]
    # the draft exists from now on, so the request's URL would list it instead of showing its questions
    page.own_url = f"{draft_url(page, draft)}/questions/{group}"
    return await _save(page, draft, group, posted, base)


def _not_begun(page: Page, item: dict[str, Any], draft: str, group: str, posted: FormData) -> Response:
    typed = FilledForm.posted(item, posted, page.translate)
    opened = _without_draft(page, item, draft, typed.content)
    form = opened.page_of(group, typed)
    return _page(opened, group, form, status=409, is_first=True, message=page.translate("draft.too-many"))


def _without_draft(page: Page, item: dict[str, Any], draft: str, answers: dict[str, Any]) -> DraftContext:
    """Return an `DraftContext` for answers that are not in a saved draft. The pages need it before the draft is
    created, and after it was filed or deleted elsewhere."""
    answered = {"id": draft, "revision": 0, "updated_at": None, "form": answers}
    # nothing is saved yet, so this has only what the pages of questions read
    return DraftContext(
        page, cast(DraftFile, {"draft": answered, "item": conditional_documents.resolve(item, answers), "faults": []})
    )


async def _begin(page: Page, item: str, draft: str, posted: FormData) -> SavedDraft:
    chosen = await chosen_in(page, item, posted)
    version = await earlier_version_in(page, item, posted)
    try:
        return await begin_prefilled(page.rpc, page.actor, draft, item, chosen, **version)
    except NotFound:
        # the draft of this page was already filed, and the person has come back to the page for another application
        return await begin_prefilled(page.rpc, page.actor, str(uuid.uuid4()), item, chosen, **version)


@router.post("/{draft:code}/questions/{group:key}")
async def save_questions(page: ThisPage, draft: str, group: str) -> Response:
    posted = await page.form()
    return await _save(page, draft, group, posted, revision_in(posted))


async def _save(page: Page, draft: str, group: str, posted: FormData, base: int) -> Response:
    item = await item_of(page, draft, posted)
    changes = changes_in(posted, item)
    try:
        saved = await save_draft(page, draft, item["code"], changes, posted, base)
    except NotFound:
        # the draft was filed or deleted elsewhere: the page still shows what was typed
        opened = _without_draft(page, item, draft, with_changes(item, {}, changes))
        return _page(opened, group, opened.page_of(group, opened.form), status=404, is_gone=True)
    if "leave" in posted and not saved["conflicts"]:
        return RedirectResponse(f"{draft_url(page, draft)}?saved=1", 303)
    if (row := pressed_row(posted, item)) and not saved["conflicts"]:
        return RedirectResponse(url_after_row_button(draft_url(page, draft), f"questions/{group}", row, posted), 303)
    if OFFER in posted and not saved["conflicts"]:
        return await _fetch_record(page, draft, group, posted)
    opened = await open_draft(page, draft)
    if "-" in group and (left := await _leave_row(opened, group, changes, posted)):
        return left
    if saved["conflicts"]:
        typed = {key: value for key, value in changes.items() if value is not None and key != row}
        whole = FilledForm.filled(item, with_changes(item, opened.draft["form"], typed), page.translate)
        return _page(opened, group, opened.page_of(group, whole).with_conflicts(saved["conflicts"]), status=409)
    if BACK in posted:
        return RedirectResponse(_before(opened, group), 303)
    return await _go_on(opened, group, posted)


async def _fetch_record(page: Page, draft: str, group: str, posted: FormData) -> Response:
    if error := await choose_documents(page, draft, posted):
        opened = await open_draft(page, draft)
        form = opened.page_of(group, opened.shown_form).without_gaps()
        return _page(opened, group, form, status=422, message=error)
    return RedirectResponse(f"{draft_url(page, draft)}/questions/{group}", 303)


async def _leave_row(opened: DraftContext, row: str, changes: dict[str, Any], posted: FormData) -> Response | None:
    """Respond if a page has no row any more: it was removed elsewhere, or somebody goes back from an empty one."""
    page, form = opened.page, opened.page_of(row, opened.form)
    if not form.sections:
        gone = opened.page_of(row, opened.form_with([], changes))
        typed = [(each.label, gone.answer(each, masked=False)) for each in gone.answered]
        return show_unsaved(page, 409, page.translate("rows.gone"), typed, opened.list_of(row))
    if BACK in posted and all(each.value == each.preset for each in form.answered if not each.formula):
        await save_draft(page, opened.draft["id"], opened.item["code"], {row: None}, posted, opened.draft["revision"])
        return RedirectResponse(opened.list_of(row), 303)
    return None


def _before(opened: DraftContext, group: str) -> str:
    return opened.list_of(group) if "-" in group else opened.before(f"{opened.address}/questions/{group}")


async def _go_on(opened: DraftContext, group: str, posted: FormData) -> Response:
    """Redirect to the next page. If answers on this page are missing, wrong or implausible, show it again and say which
    ones."""
    form = opened.page_of(group, opened.form).with_unseen_warnings(posted)
    if for_whom_fields.CHOICE not in posted.getlist(ASKED):
        # the page was opened before it had this question, so the last page asks it
        form = form.with_fault_at([for_whom_fields.CHOICE], "")
    if more := form.without_gaps().newly_asked(posted):
        return _page(opened, group, opened.without_early_days(more))
    # a share may be within its limits only with further rows, so it is the list that refuses it
    if any(not (each.row_title and each.formula) or form.has_rows for each in form.wrong_fields):
        return _page(opened, group, opened.without_early_days(form), status=422)
    if (row := pressed_row(posted, opened.item, _NEXT_ROW)) and _has_room(opened, row):
        page = opened.page
        await save_draft(page, opened.draft["id"], opened.item["code"], {row: True}, posted, opened.draft["revision"])
        origin = page.request.query_params.get(ORIGIN, "")
        return RedirectResponse(url_after_row_button(opened.address, origin, row, posted), 303)
    return RedirectResponse(opened.list_of(group) if "-" in group else opened.after(group).address, 303)


def _has_room(opened: DraftContext, row: str) -> bool:
    form = Form.of(opened.item)
    group = group_of(row)
    others = [other for other in form.rows(group, opened.draft["form"]) if other.key != row]
    return len(others) < form.questions[group].max_rows


def _page(
    opened: DraftContext,
    group: str,
    form: FilledForm,
    *,
    status: int = 200,
    is_first: bool = False,
    is_gone: bool = False,
    message: str = "",
    offers: Sequence[OfferView] = (),
) -> Response:
    """`offers` are for a page without a draft."""
    if "documents" in opened.found:
        offers = opened.found["documents"].get("offers", ())
    fields = [field for section in form.sections for field in section.fields]
    page, item, draft = opened.page, opened.item, opened.draft
    url = f"{opened.address}/questions/{group}{origin_query(page.request.query_params.get(ORIGIN))}"
    next_row = new_row_key(group_of(group))
    is_alone = len(form.sections) == 1 and group != ALL
    return page.render(
        "filing/questions.html",
        status=status,
        item=item,
        form=with_lists(form.for_browser(autocomplete_for(page)), item, may_import=True, in_place=True),
        is_row="-" in group,
        next_row=next_row if "-" in group and _has_room(opened, next_row) else "",
        title=form.sections[0].title if is_alone else page.translate("filing.questions"),
        draft=draft,
        url=opened.address,
        step=opened.step_of(url),
        back=_before(opened, group),
        own_url=url,
        sent_to=f"{page.channel.base}/items/{item['code']}/apply" if is_first else url,
        chosen=ChosenSituation.of(conditional_documents.unresolved(item), page.request.query_params).fields
        if is_first
        else [],
        first=group if is_first else None,
        start={"hindrances": opened.found.get("hindrances", ())},
        existing=opened.found.get("existing", ()),
        is_gone=is_gone,
        error_text=message,
        record_offers=list_prefill_offers(page, item, offers, fields),
    )


def autocomplete_for(page: Page) -> dict[str, str] | None:
    """Return which facts the browser may fill in by itself, or `None` if it must not fill in anything. It must not on a
    shared device, which should not learn anything, or while the visitor acts for somebody, since the browser knows the
    visitor's own data."""
    return AUTOCOMPLETE if page.channel.is_own_device and page.acting is None else None


@router.get("/{draft:code}/questions")
async def return_to_tasks(page: ThisPage, draft: str) -> Response:
    return RedirectResponse(draft_url(page, draft), 303)
