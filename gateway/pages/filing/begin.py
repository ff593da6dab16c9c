"""Begins an application. Usually the first questions are shown at once.

Another page comes before them for people who already have a draft, who do not meet a condition, or whose answers a
register can fill in.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any, Final
from urllib.parse import urlencode

from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.documents.evidence import offers
from gateway.pages.filing import quick_filing
from gateway.pages.filing.applicant_choice import ask_for_whom
from gateway.pages.filing.autosave import BEFORE_DRAFT
from gateway.pages.filing.draft_context import ALL, draft_url
from gateway.pages.filing.eligibility import DESPITE, Start, get_start
from gateway.pages.filing.questions import save_first, show_first
from gateway.pages.forms.chosen_situation import ChosenSituation
from gateway.pages.forms.field_names import posted_answers
from gateway.rpc.methods import cases
from gateway.usecases.prefill import begin_draft
from gateway.web.dates import is_day
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import PERSONS_ONLY, NotFound, NotPermitted, StepUpRequired, TooManyDrafts

router = Router(prefix="/items")

START_NEW: Final = "anew"
"""The parameter with which people begin another application, although they already have a draft."""


@router.get("/{code:code}/apply")
async def show_start(page: ThisPage, code: str) -> Response:
    if question := await ask_for_whom(page, code):
        return question
    start = await _start(page, code)
    if not start.drafts and not page.district.is_settled(start.item):
        return RedirectResponse(f"{page.channel.base}/items/{code}", 303)
    situation = ChosenSituation.of(start.item, page.request.query_params)
    if quick_filing.is_open(page, start) and not situation.answers:
        return quick_filing.show_beginning(page, start)
    if not page.channel.is_own_device:
        return _show(page, start)
    if start.drafts and START_NEW not in page.request.query_params:
        return page.render(
            "filing/existing_applications.html",
            item=start.item,
            drafts=start.drafts,
            existing=start.existing,
            situation=situation,
        )
    if start.hindrances or start.item.get("fetched"):
        return _show(page, start)
    return show_first(page, start.item, start.known, start.existing, start.record_offers)


async def _start(page: Page, code: str, posted: Mapping[str, Any] | None = None) -> Start:
    """Return the data for the page before the form. If the service item needs a higher level of identity assurance,
    raise `StepUpRequired` now, so that nobody fills in a form that they may not send."""
    start = await get_start(page, code, posted)
    if page.actor.is_company and start.item.get("audience", "individual") == "individual":
        raise NotPermitted("submit_case", PERSONS_ONLY)
    if start.item.get("assurance", 1) > max(page.actor.acr, 1):
        raise StepUpRequired(start.item["assurance"])
    return start


def _show(page: Page, start: Start, *, status: int = 200, error: str = "") -> Response:
    situation = ChosenSituation.of(start.item, page.request.query_params)
    return page.render(
        "filing/begin.html",
        status=status,
        item=start.item,
        start=start,
        situation=situation,
        documents=[each for each in situation.documents_of(start.item) if each["source"] == "applicant"],
        offers=offers(start.item, page.translate),
        drafts=start.drafts,
        existing=start.existing,
        # idempotency: the page contains the draft's id, so that pressing the button twice begins one draft
        key=str(uuid.uuid4()),
        fault=error,
    )


@router.post("/{code:code}/remind")
async def remind(page: ThisPage, code: str) -> Response:
    """Let people who are too early get a reminder on the first day on which they can apply."""
    day = text_in(await page.form(), "day")[:10]
    await page.call(cases.remind_to_apply, code, day)
    return RedirectResponse(f"{page.channel.base}/items/{code}/remind?{urlencode({'day': day})}", 303)


@router.get("/{code:code}/remind")
async def show_reminder(page: ThisPage, code: str, day: str = "") -> Response:
    if not is_day(day):
        return RedirectResponse(f"{page.channel.base}/items/{code}", 303)
    return page.render("filing/reminder_set.html", on=day)


@router.post("/{code:code}/apply")
async def begin(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    key = text_in(posted, "idempotency_key")[:64] or str(uuid.uuid4())
    if BEFORE_DRAFT in posted:
        return await save_first(page, code, key, posted)
    start = await _start(page, code, posted_answers(posted))
    if start.has_faults or (start.hindrances and DESPITE not in posted):
        return _show(page, start, status=422)
    try:
        draft = await _begin_draft(
            page, code, key, start.answers | ChosenSituation.of(start.item, page.request.query_params).answers
        )
    except TooManyDrafts:
        return _show(page, start, status=409, error=page.translate("draft.too-many"))
    url = draft_url(page, draft)
    # a clerk types what the citizen says, so all questions are on one page
    return RedirectResponse(f"{url}/questions/{ALL}" if page.channel is VISIT_CHANNEL else url, 303)


async def _begin_draft(page: Page, item: str, key: str, answers: dict[str, str]) -> str:
    try:
        return await begin_draft(page, item, key, answers)
    except NotFound:
        # the draft of this page was already filed, and the person has come back to the page for another application
        return await begin_draft(page, item, str(uuid.uuid4()), answers)
