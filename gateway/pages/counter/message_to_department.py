"""A message to a department that a clerk types for the person at the counter, such as a complaint. The person reads it
before it is sent, and gets a receipt. After that, the clerk can open neither the message nor its answer."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, Final

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.feedback.message_form import KINDS, departments_of, question_about
from gateway.rpc.methods import rating
from gateway.usecases.message_routing import find_target
from gateway.web.case_number_input import CaseNumberQuery
from gateway.web.input_limits import MAX_MESSAGE
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.search_params import SearchText
from onehall.contracts.errors import InvalidInput, NotFound, TooManyAttempts

router = Router(prefix="/message")

COMPLAINT: Final = "complaint"
FIELDS: Final = ("kind", "text", "department", "case", "key", "item")
SEND: Final = "send"
CHECK: Final = "check"


@router.get("")
async def show_form(page: ThisPage, case: CaseNumberQuery = "", item: SearchText = "") -> Response:
    _ = page.signed_in
    # the form contains the message's idempotency key, so that sending it twice writes one message
    typed = {"kind": COMPLAINT, "text": "", "department": "", "case": case, "key": str(uuid.uuid4()), "item": ""}
    return await _show(page, typed | await question_about(page, item))


@router.post("")
async def write(page: ThisPage) -> Response:
    """Show the person what the clerk has typed, or send it after the person has read it. The receipt is the response to
    the post, because no URL may lead to it later."""
    posted = await page.form()
    typed = {name: text_in(posted, name) for name in FIELDS}
    wish = text_in(posted, "wish")
    if wish not in (SEND, CHECK):
        return await _show(page, typed)
    if error := _text_error(page, typed["text"]):
        return await _show(page, typed, 422, {"text": error})
    if wish == CHECK:
        names = dict(await departments_of(page))
        return page.render("counter/message_sheet.html", typed=typed, to=names.get(typed["department"], ""), sent=None)
    return await _send(page, typed)


async def _send(page: Page, typed: Mapping[str, str]) -> Response:
    payload: dict[str, Any] = {"kind": typed["kind"], "text": typed["text"], "department": typed["department"] or None}
    try:
        target = await find_target(page.rpc, page.items, page.actor, payload, typed["case"] or None, typed["item"][:64])
        sent = await page.call(rating.write_at_counter, payload, *target, typed["key"] or None)
    except InvalidInput as error:
        errors = {
            field_error["pointer"][1:]: describe_error(field_error, page.translate) for field_error in error.faults
        }
        return await _show(page, typed, 422, errors)
    except NotFound:
        return await _show(page, typed, 422, {"case": page.translate("message.no-such-case")})
    except TooManyAttempts as error:
        minutes = max(1, round(int(error.args[0]) / 60))
        return await _show(page, typed, 429, {"text": page.translate("message.too-many", minutes=minutes)})
    to = page.translate.word("department", sent["department"])
    return page.render("counter/message_sheet.html", typed=typed, to=to, sent=sent)


def _text_error(page: Page, text: str) -> str:
    if not text.strip():
        return page.translate("counter-message.empty")
    return page.translate("counter-message.too-long", most=MAX_MESSAGE) if len(text) > MAX_MESSAGE else ""


async def _show(
    page: Page, typed: Mapping[str, str], status: int = 200, errors: Mapping[str, str] = MappingProxyType({})
) -> Response:
    return page.render(
        "counter/message_form.html",
        status,
        typed=typed,
        faults=errors,
        kinds=KINDS,
        departments=await departments_of(page),
    )
