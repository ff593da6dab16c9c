"""The first question of an application. A draft is only created when it is answered, so people who only look around
leave no data."""

from __future__ import annotations

import uuid
from datetime import datetime, timedelta
from typing import Any, Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.drafts import DraftSummary, FilingStart
from chassis.util import clock
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.filing.document_offers import choose_documents
from gateway.pages.filing.draft_context import draft_url
from gateway.pages.forms import for_whom
from gateway.pages.forms.chosen_situation import ChosenSituation, chosen_in
from gateway.pages.forms.schema_form import FilledForm
from gateway.pages.kiosk.filing.questions import Question, answers_in, fields_of, open_field, show, with_list
from gateway.rpc.methods import cases, identity
from gateway.usecases.prefill import begin_draft, source_of
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import StepUpRequired, TooManyDrafts

router = Router(prefix="/apply")
from_item = Router(prefix="/items")
"""The route of the button "Apply" on the page of an item."""

START_NEW, DESPITE = "anew", "despite"
"""The names of two parameters. With `anew`, people begin another application although they already have a draft. With
`despite`, they begin although they do not meet a condition."""

SAME_SITTING: Final = timedelta(minutes=30)
"""The longest time between two pages of one session. A session at a kiosk never lasts longer than this."""


@router.get("/{code:code}")
async def show_first_question(page: ThisPage, code: str) -> Response:
    _ = page.signed_in
    account = await page.call(identity.get_known_facts)
    start = await page.call(cases.get_start, code, account, {}, with_known=True)
    item, params = start["item"], page.request.query_params
    if not start["drafts"] and not page.district.is_settled(item):
        return RedirectResponse(f"{page.channel.base}/items/{code}", 303)
    if KIOSK_CHANNEL.name not in item.get("channels", ()):
        link = f"{page.state.settings.base_url}/items/{code}"
        return page.render("kiosk/elsewhere.html", item=item, qr=inline_svg(link))
    if item.get("assurance", 1) > max(page.actor.acr, 1):
        raise StepUpRequired(item["assurance"])
    drafts = [] if START_NEW in params else start["drafts"]
    if drafts and _is_of_now(drafts[0]):
        return RedirectResponse(draft_url(page, drafts[0]["id"]), 303)
    hindrances = () if DESPITE in params else start["hindrances"]
    if drafts or hindrances:
        draft = drafts[0] if drafts else None
        return page.render(
            "kiosk/begin.html",
            item=item,
            draft=draft,
            start=start,
            situation=ChosenSituation.of(item, params),
            existing=start.get("existing", ()),
        )
    return _first_question(page, for_whom.add_to_item(page, item, start.get("for_whom")), start)


def _is_of_now(draft: DraftSummary) -> bool:
    """Return whether the draft was changed at a kiosk a short time ago. Then the person has probably begun it in this
    session, and gone back to the tiles."""
    changed = datetime.fromisoformat(draft["updated_at"])
    return bool(draft["channel"] == KIOSK_CHANNEL.name and clock.now() - changed < SAME_SITTING)


def _first_question(page: Page, item: dict[str, Any], start: FilingStart) -> Response:
    found, existing = start["known"], start.get("existing", ())
    situation = ChosenSituation.of(item, page.request.query_params)
    form = FilledForm.filled(item, found["answers"] | situation.answers, page.translate)
    form = form.with_sources({name: source_of(page, source) for name, source in found["sources"].items()})
    field = open_field(form)
    url = f"{page.channel.base}/apply"
    # idempotency: the page contains the draft's id, so that pressing the button twice begins one draft
    hidden = [("idempotency_key", str(uuid.uuid4())), *situation.fields]
    if field is None:
        known = [(each.label, form.overseen(each)) for each in fields_of(form) if each.has_answer]
        return page.render(
            "kiosk/known_answers.html", item=item, known=known, url=url, hidden=hidden, existing=existing
        )
    question = Question(with_list(field, form, item), form.content, f"{url}/{item['code']}", hidden, back=url)
    return show(page, item, question, existing=existing, offers=start.get("record_offers", ()))


@router.post("/{code:code}")
async def begin(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    item = for_whom.add_as_posted(page, await page.items.get(code), posted)
    answers = await chosen_in(page, code, posted) | answers_in(posted, item)
    key = text_in(posted, "idempotency_key")[:64] or str(uuid.uuid4())
    try:
        draft = await begin_draft(page, code, key, answers)
    except TooManyDrafts:
        return page.render("kiosk/too_many.html", status=409, item=await page.items.get(code))
    # if a record does not come, the draft asks the same question, with the offer
    await choose_documents(page, draft, posted)
    return RedirectResponse(draft_url(page, draft), 303)


@from_item.get("/{code:code}/apply")
async def go_to_first_question(page: ThisPage, code: str) -> Response:
    query = f"?{page.request.url.query}" if page.request.url.query else ""
    return RedirectResponse(f"{page.channel.base}/apply/{code}{query}", 303)
