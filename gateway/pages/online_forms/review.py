"""The page on which a form is submitted for its services, approved or returned, and later made an upload again."""

from __future__ import annotations

from base64 import b64encode
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_review import MAX_REASON
from chassis.domain.responses.paper_forms import MAX_SERVICES, PaperFormView
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor.fields import chinese
from gateway.pages.online_forms.cards import list_part_cards
from gateway.pages.online_forms.file_list import PATH
from gateway.pages.online_forms.form_editing import FormEditing
from gateway.pages.online_forms.reading import read_form
from gateway.printing.forms.sample import describe_sample
from gateway.printing.pdf import SCREEN_DPI
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, fields_of, is_confirmed, render_confirmation
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, TextChanged

router = Router(prefix=PATH + "/{file:key}")

_FINISHING: Final = ("submit", "approve", "return")
"""The actions after which the next file opens."""


@router.post("/read")
async def read_online_form(page: ThisPage, file: str) -> Response:
    await page.form()
    view = await page.call_as_oneself(cases.get_paper_form, file)
    if view["proposal"] is None:
        await read_form(page, view)
    return RedirectResponse(f"{PATH}/{file}", 303)


@router.get("/sample", dependencies=[MayBeSaved])
async def print_online_form_sample(page: ThisPage, file: str) -> Response:
    sample = await page.call_as_oneself(cases.get_paper_form_sample, file)
    return await page.state.form_printer.download(describe_sample(sample))


@router.get("/review")
async def show_online_form_review(page: ThisPage, file: str) -> Response:
    return await _render(page, await page.call_as_oneself(cases.get_paper_form, file), FormData())


@router.post("/review")
async def review_online_form(
    page: ThisPage, file: str, revision: Annotated[int, Query(ge=0, lt=2**31)] = 0
) -> Response:
    posted = await page.form()
    action = text_in(posted, "do")
    items = [str(item) for item in posted.getlist("items")]
    if action in ("submit", "unpublish") and not 0 < len(items) <= MAX_SERVICES:
        return await _refuse(page, file, posted, page.translate("online-forms.choose-services", most=MAX_SERVICES))
    if action == "discard" and not is_confirmed(posted):
        return await _ask_to_discard(page, file, posted)
    try:
        view = await page.call_as_oneself(
            cases.review_paper_form, file, action, revision, items, text_in(posted, "reason")
        )
    except TextChanged:
        return await _refuse(page, file, posted, page.translate("review.changed"), 409)
    except InvalidInput:
        key = "review.reason-needed" if action == "return" else "review.changed"
        return await _refuse(page, file, posted, page.translate(key, most=MAX_REASON))
    if action == "take-back":
        return RedirectResponse(f"{PATH}/{file}", 303)
    if _has_failed(view, action, items):
        return await _render(page, view, posted, page.translate("online-forms.failed"), 422)
    if _is_partly_refused(view, action, items):
        return await _render(page, view, FormData(), page.translate("online-forms.partly"), 422)
    following = f"/{view['next_file']}" if action in _FINISHING and view["next_file"] else ""
    return RedirectResponse(f"{PATH}{following}?done={action}", 303)


def _has_failed(view: PaperFormView, action: str, items: list[str]) -> bool:
    if action == "approve" and view["state"] != "published":
        # the draft also stays if it has another district's corrections
        published = {
            service["item"] for service in view["services"] if service["is_published"] and not service["refusal"]
        }
        return bool(view["problems"]) or published.isdisjoint(items)
    return action == "submit" and view["state"] != "submitted"


def _is_partly_refused(view: PaperFormView, action: str, items: list[str]) -> bool:
    refused = {service["item"] for service in view["services"] if service["refusal"]}
    if action == "unpublish":
        refused = {service["item"] for service in view["services"] if service["is_published"]}
    return action in ("submit", "approve", "unpublish") and not refused.isdisjoint(items)


async def _ask_to_discard(page: Page, file: str, posted: FormData) -> Response:
    t = page.translate
    view = await page.call_as_oneself(cases.get_paper_form, file)
    question = Confirmation(
        title=t("online-forms.discard-title"),
        about=t.pick(view["name"]),
        ends=[t("online-forms.discard-ends")],
        button=t("online-forms.do-discard"),
        keep=t("online-forms.keep"),
        action_url=page.path_and_query,
        page=f"{PATH}/{file}",
        fields=fields_of(posted),
    )
    return render_confirmation(page, question)


async def _refuse(page: Page, file: str, posted: FormData, fault: str, status: int = 422) -> Response:
    return await _render(page, await page.call_as_oneself(cases.get_paper_form, file), posted, fault, status)


async def _render(page: Page, view: PaperFormView, typed: FormData, fault: str = "", status: int = 200) -> Response:
    values: dict[str, Any] = {"view": view, "fault": fault, "done": page.request.query_params.get("done")}
    if view["proposal"] is None:
        return page.render("online_forms/unread.html", status, **values)
    e = FormEditing(view, page.translate)
    published = {
        code: question for part in e.draft["published"].get("asks", {}).values() for code, question in part.items()
    }
    return page.render(
        "online_forms/review.html",
        status,
        proposal=e.proposal,
        parts=list(list_part_cards(e)),
        signatures=e.list_signatures(),
        changed=[
            question.code
            for question in e.proposal.questions
            if published and published.get(question.code) != question.source
        ],
        removed=[
            chinese(question["title"])
            for code, question in published.items()
            if code not in ("if", *e.number_questions())
        ],
        pictures=await _draw_sample(page, view),
        typed=typed,
        max_reason=MAX_REASON,
        max_services=MAX_SERVICES,
        **values,
    )


async def _draw_sample(page: Page, view: PaperFormView) -> list[str]:
    """Return the pages of a print with sample answers as data URLs, so that it is compiled once for all of them."""
    if any(not problem["is_warning"] for problem in view["problems"]):
        return []
    sample = await page.call_as_oneself(cases.get_paper_form_sample, view["file"])
    pictures = await page.state.form_printer.draw_pages(describe_sample(sample), SCREEN_DPI)
    return [f"data:image/png;base64,{b64encode(picture).decode()}" for picture in pictures]
