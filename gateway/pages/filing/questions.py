"""The page with one group of questions, or with all questions of a short form. It has a single button, which saves
them."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from typing import Any, Final, cast

from fastapi import APIRouter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.case_responses import DraftFile, SavedDraft
from contracts.errors import NotFound, TooManyDrafts
from gateway.pages.filing.autosave import BEFORE_DRAFT, item_of, revision_in, save_draft
from gateway.pages.filing.draft_context import ALL, DraftContext, draft_url, numbers_of, open_draft
from gateway.pages.forms.schema_form import ASKED, FilledForm
from gateway.usecases.prefill import begin_prefilled
from gateway.web.page import Page, ThisPage

router = APIRouter(prefix="/drafts")

BACK: Final = "back"
"""The name of the button that saves the answers and leads to the previous page."""

AUTOCOMPLETE: Final = {
    "name": "name",
    "phone": "tel",
    "mail": "email",
    "address": "street-address",
    "birth-date": "bday",
}
"""The value of the HTML attribute `autocomplete` for each fact of `x-known`. With it, the browser can fill in the
field."""


@router.get("/{draft:code}/questions/{group:code}")
async def show_questions(page: ThisPage, draft: str, group: str) -> Response:
    opened = await open_draft(page, draft)
    form = opened.shown_form.page_of(numbers_of(group, opened.form))
    if not form.sections:
        return RedirectResponse(opened.address, 303)
    # do not complain about missing answers before the person was asked for them
    return _page(opened, group, form.without_gaps())


def show_first(
    page: Page, item: dict[str, Any], known: dict[str, Any], existing: Sequence[dict[str, Any]] = ()
) -> Response:
    """Show the first questions before there is a draft, so that people who only look around leave no data.

    `known` is the response of `cases.get_known_answers`. `existing` is what the person has of this service already.
    """
    # idempotency: the page contains the draft's id, so that pressing the button twice begins one draft
    opened = _without_draft(page, item, str(uuid.uuid4()), known["answers"])
    opened.draft["sources"] = known["sources"]
    opened.found["existing"] = existing
    group = opened.steps[0].rpartition("/")[2]
    form = opened.form.page_of(numbers_of(group, opened.form))
    return _page(opened, group, form.without_gaps(), is_first=True)


async def save_first(page: Page, item: str, draft: str, posted: FormData) -> Response:
    """Begin the draft with the known answers, and then save what was typed on the first page."""
    base, group = revision_in(posted), str(posted[BEFORE_DRAFT])[:8]
    if not base:
        try:
            begun = await _begin(page, item, draft)
        except TooManyDrafts:
            return _not_begun(page, await page.items.get(item), draft, group, posted)
        draft, base = begun["id"], begun["revision"]
    return await _save(page, draft, group, posted, base)


def _not_begun(page: Page, item: dict[str, Any], draft: str, group: str, posted: FormData) -> Response:
    typed = FilledForm.posted(item, posted, page.translate)
    opened = _without_draft(page, item, draft, typed.content)
    form = typed.page_of(numbers_of(group, typed))
    return _page(opened, group, form, status=409, is_first=True, message=page.translate("draft.too-many"))


def _without_draft(page: Page, item: dict[str, Any], draft: str, answers: dict[str, Any]) -> DraftContext:
    """Return an `DraftContext` for answers that are not in a saved draft. The pages need it before the draft is
    created, and after it was filed or deleted elsewhere."""
    answered = {"id": draft, "revision": 0, "updated_at": None, "form": answers}
    # nothing is saved yet, so this has only what the pages of questions read
    return DraftContext(page, cast(DraftFile, {"draft": answered, "item": item, "faults": []}))


async def _begin(page: Page, item: str, draft: str) -> SavedDraft:
    try:
        return await begin_prefilled(page.rpc, page.actor, draft, item, {})
    except NotFound:
        # the draft of this page was already filed, and the person has come back to the page for another application
        return await begin_prefilled(page.rpc, page.actor, str(uuid.uuid4()), item, {})


@router.post("/{draft:code}/questions/{group:code}")
async def save_questions(page: ThisPage, draft: str, group: str) -> Response:
    posted = await page.form()
    return await _save(page, draft, group, posted, revision_in(posted))


async def _save(page: Page, draft: str, group: str, posted: FormData, base: int) -> Response:
    item = await item_of(page, draft, posted)
    typed = FilledForm.posted(item, posted, page.translate, is_whole=False)
    try:
        saved = await save_draft(page, draft, item["code"], changes_in(posted, item, typed), posted, base)
    except NotFound:
        # the draft was filed or deleted elsewhere: the page still shows what was typed
        opened = _without_draft(page, item, draft, typed.content)
        return _page(opened, group, typed.page_of(numbers_of(group, typed)), status=404, is_gone=True)
    if "leave" in posted and not saved["conflicts"]:
        return RedirectResponse(f"{draft_url(page, draft)}?saved=1", 303)
    opened = await open_draft(page, draft)
    if saved["conflicts"]:
        whole = FilledForm.filled(item, opened.draft["form"] | typed.content, page.translate)
        form = whole.page_of(numbers_of(group, whole)).with_conflicts(saved["conflicts"])
        return _page(opened, group, form, status=409)
    if BACK in posted:
        return RedirectResponse(opened.before(f"{opened.address}/questions/{group}"), 303)
    return _go_on(opened, group, posted)


def changes_in(posted: FormData, item: dict[str, Any], typed: FilledForm) -> dict[str, Any]:
    """Return the answers to the questions that were on the page, by the names of the fields. A question that was left
    empty has `None`."""
    shown = [str(name) for name in posted.getlist(ASKED) if name in item["form"]["properties"]]
    return {name: typed.content.get(name) for name in shown}


def _go_on(opened: DraftContext, group: str, posted: FormData) -> Response:
    """Redirect to the next page. If answers on this page are missing, wrong or implausible, show it again and say which
    ones."""
    form = opened.form.page_of(numbers_of(group, opened.form)).with_unseen_warnings(posted)
    if more := form.without_gaps().newly_asked(posted):
        return _page(opened, group, opened.without_early_days(more))
    if form.wrong_fields:
        return _page(opened, group, opened.without_early_days(form), status=422)
    return RedirectResponse(opened.after(group).address, 303)


def _page(
    opened: DraftContext,
    group: str,
    form: FilledForm,
    *,
    status: int = 200,
    is_first: bool = False,
    is_gone: bool = False,
    message: str = "",
) -> Response:
    page, item, draft = opened.page, opened.item, opened.draft
    url = f"{opened.address}/questions/{group}"
    is_alone = len(form.sections) == 1 and group != ALL
    return page.render(
        "filing/questions.html",
        status=status,
        item=item,
        form=form.for_browser(autocomplete_for(page)),
        title=form.sections[0].title if is_alone else page.translate("filing.questions"),
        draft=draft,
        url=opened.address,
        step=opened.step_of(url),
        back=opened.before(url),
        own_url=url,
        sent_to=f"{page.channel.base}/items/{item['code']}/apply" if is_first else url,
        first=group if is_first else None,
        start={"hindrances": opened.found.get("hindrances", ())},
        existing=opened.found.get("existing", ()),
        is_gone=is_gone,
        error_text=message,
    )


def autocomplete_for(page: Page) -> dict[str, str] | None:
    """Return which facts the browser may fill in by itself, or `None` if it must not fill in anything. It must not on a
    shared device, which should not learn anything, or while the visitor acts for somebody, since the browser knows the
    visitor's own data."""
    return AUTOCOMPLETE if page.channel.is_own_device and page.acting is None else None


@router.get("/{draft:code}/questions")
async def return_to_tasks(page: ThisPage, draft: str) -> Response:
    return RedirectResponse(draft_url(page, draft), 303)
