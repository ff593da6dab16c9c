"""Requests for a mandate to act for a parent. Somebody who wants to help enters the parent's phone number, and the
parent agrees with one press."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.rpc.methods import identity
from gateway.web.dates import last_day
from gateway.web.item_choices import item_choices
from gateway.web.page import Page, PollingPage, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, NotFound, TooManyAttempts
from onehall.contracts.filters import is_part

router = Router()

ASK: Final = "/account/mandates/ask"
ASKED: Final = "/account/mandates/asked"
AGREE: Final = "/agree"
"""The path of the page on which a parent agrees. It is in the text message, and people also type it themselves."""

ALL: Final = "all"
"""The value of the choice "all matters". A clerk has to confirm such a request."""

_MAX_PHONE_LENGTH: Final = 40


@router.get(ASK)
async def show_form(page: ThisPage, item: Annotated[str, Query(max_length=64)] = "") -> Response:
    _ = page.signed_in
    return await _form(page, {"phone": "", "item": item if is_part(item) else ""}, {})


@router.post(ASK)
async def request_mandate(page: ThisPage) -> Response:
    """Send a request to act for a parent, whose phone number was typed. The response is the same whether the number has
    an account or not."""
    posted = await page.form()
    filled = {"phone": text_in(posted, "phone")[:_MAX_PHONE_LENGTH], "item": text_in(posted, "item")}
    if not filled["item"]:
        return await _form(page, filled, {"item": page.translate("family.choose")}, 422)
    item = None if filled["item"] == ALL else filled["item"]
    if item is not None:
        await page.items.get(item)
    try:
        request = await page.call(identity.ask_for_mandate, filled["phone"], item, page.translate.language)
    except InvalidInput as error:
        names = {"/phone": "phone", "/item": "item"}
        errors = {
            names.get(field_error["pointer"], "phone"): _error_text(page, field_error) for field_error in error.faults
        }
        return await _form(page, filled, errors, 422)
    except TooManyAttempts:
        return await _form(page, filled, {"phone": page.translate("family.too-many")}, 429)
    _forget_family(page)
    return RedirectResponse(f"{ASKED}/{request}", 303)


def _error_text(page: Page, field_error: Any) -> str:
    return (
        page.translate("family.yourself")
        if field_error["rule"] == "not"
        else describe_error(field_error, page.translate)
    )


async def _form(page: Page, filled: dict[str, str], errors: dict[str, str], status: int = 200) -> Response:
    chosen = "" if filled["item"] == ALL else filled["item"]
    choices = await item_choices(page, ItemSearch(online=True, audience="individual"), chosen)
    return page.render(
        "account/mandate_request_form.html", status=status, filled=filled, faults=errors, choices=choices
    )


@router.get(ASKED + "/{request:code}")
async def show_request_status(page: ThisPage, request: str) -> Response:
    return await _render_request_status(page, request, "account/mandate_request_sent.html")


@router.get(ASKED + "/{request:code}/now")
async def poll_request_status(page: PollingPage, request: str) -> Response:
    """Return the part of the page that shows whether the parent has agreed. While the page is open, it polls this."""
    return await _render_request_status(page, request, "account/mandate_request_part.html")


async def _render_request_status(page: Page, request: str, template: str) -> Response:
    made = await page.call(identity.list_made_requests)
    found = next((each for each in made if each["id"] == request), None)
    if found is None:
        raise NotFound("mandate_request")
    item = await page.items.get(found["item"]) if found["item"] else None
    if found["status"] != "waiting":
        _forget_family(page)
    return page.render(template, asked=found, item_name=item["name"] if item else None)


@router.post(ASKED + "/{request:code}/end")
async def withdraw_request(page: ThisPage, request: str) -> Response:
    await _end(page, request)
    return RedirectResponse("/account/mandates?told=taken-back", 303)


@router.get(AGREE)
async def show_requests(page: ThisPage, agreed: Annotated[str, Query(max_length=64)] = "") -> Response:
    """Show the requests of people who want to act for the visitor, and below them the people who may already do so."""
    known = await page.call(identity.list_asked_requests)
    live = known["given"]
    return page.render(
        "account/mandate_request_agree.html",
        asked=known["asked"],
        live=live,
        agreed=next((each for each in live if each["id"] == agreed), None),
        names=await page.items.names_in([*known["asked"], *live]),
        last_day=partial(last_day, zone=page.state.zone),
    )


@router.post(AGREE + "/{request:code}")
async def agree(page: ThisPage, request: str) -> Response:
    try:
        mandate = await page.call(identity.agree_to_mandate, request)
    except NotFound:
        # the request was withdrawn, or agreed to in another tab
        return RedirectResponse(AGREE, 303)
    _forget_family(page)
    return RedirectResponse(f"{AGREE}?agreed={mandate}" if mandate else AGREE, 303)


@router.post(AGREE + "/{request:code}/decline")
async def decline(page: ThisPage, request: str) -> Response:
    await _end(page, request)
    return RedirectResponse(AGREE, 303)


async def _end(page: Page, request: str) -> None:
    try:
        await page.call(identity.end_mandate_request, request)
    except NotFound:
        return
    finally:
        _forget_family(page)


def _forget_family(page: Page) -> None:
    """Drop the visitor's session from the cache. Otherwise the home page would show a new or withdrawn request only
    after half a minute."""
    if page.visitor is not None:
        page.state.web_sessions.forget(page.visitor.secret)


@router.post(VISIT_CHANNEL.base + "/family/{request:code}")
async def confirm(page: ThisPage, request: str) -> Response:
    """Confirm at the counter that somebody may act for the citizen in all matters. The clerk has checked both people's
    documents."""
    try:
        await page.call(identity.confirm_mandate_request, request)
    except NotFound:
        return RedirectResponse(f"{VISIT_CHANNEL.base}/", 303)
    page.state.visits.forget(page.signed_in.secret)
    return RedirectResponse(f"{VISIT_CHANNEL.base}/?done=family", 303)
