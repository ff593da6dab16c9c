"""Mandates: who may act for the visitor, and for whom the visitor may act. People offer, accept, use and end them
here."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import Annotated

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.util import clock
from gateway.auth.sessions import ACTING, CHOSE_COMPANY
from gateway.http.lazy_routes import Router
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.rpc.methods import cases, identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.dates import last_day
from gateway.web.item_choices import item_choices
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput, NotFound, TooManyAttempts

router = Router(prefix="/account/mandates")

PAGE = "/account/mandates"
CASES_SHOWN = 100
DEFAULT_DURATION, MAX_DURATION = timedelta(days=30), timedelta(days=365)
_AGENTS_PAGES = ("/cases", "/joint/", "/bookings/", "/drafts/", "/items/", "/documents/")
FIELDS = {"/agent": "agent", "/item": "about", "/number": "about", "/until": "until"}


@router.get("")
async def show_mandates(page: ThisPage, told: Annotated[str, Query(max_length=20)] = "") -> Response:
    mandates = await page.call(identity.list_mandates)
    names = await page.items.names_in([*mandates["received"], *mandates["given"]])
    return page.render(
        "account/mandates.html",
        mandates=mandates,
        names=names,
        flash=told if told in FLASH_CODES else "",
        last_day=partial(last_day, zone=page.state.zone),
    )


FLASH_CODES = ("granted", "over", "changed", "ended", "taken-back")
"""The values of the parameter `told`. After a redirect, it says which flash message the page shows."""


@router.get("/new")
async def show_form(page: ThisPage) -> Response:
    today = clock.now().date()
    return await _form(page, {"agent": "", "about": "", "until": f"{today + DEFAULT_DURATION}"}, {})


@router.post("/new")
async def grant_mandate(page: ThisPage) -> Response:
    posted = await page.form()
    filled = {name: text_in(posted, name) for name in ("agent", "about", "until")}
    kind, _, code = filled["about"].partition(":")
    item, number = (code if kind == name else None for name in ("item", "number"))
    try:
        await page.call(identity.grant_mandate, filled["agent"], item or None, number or None, filled["until"])
    except InvalidInput as error:
        errors = {
            FIELDS.get(field_error["pointer"], "agent"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        return await _form(page, filled, errors, 422)
    except TooManyAttempts:
        return await _form(page, filled, {"agent": page.translate("family.too-many")}, 429)
    return RedirectResponse(f"{PAGE}?told=granted", 303)


async def _form(page: Page, filled: dict[str, str], errors: dict[str, str], status: int = 200) -> Response:
    found = await page.call_as_oneself(cases.list_cases, None, CASES_SHOWN)
    choices = await item_choices(page, ItemSearch(online=True), filled["about"].partition("item:")[2])
    mine = [case for case in found["items"] if case["applicant"] == page.signed_in.actor.subject]
    today = clock.now().date()
    return page.render(
        "account/mandate_new.html",
        status=status,
        filled=filled,
        faults=errors,
        choices=choices,
        cases=mine,
        earliest=f"{today}",
        latest=f"{today + MAX_DURATION}",
    )


@router.post("/stop")
async def stop_acting(page: ThisPage) -> Response:
    response = RedirectResponse(local_path(page.request.query_params.get("next") or PAGE), 303)
    page.cookies.delete(response, ACTING)
    return response


@router.post("/{mandate:code}/accept")
async def accept_mandate(page: ThisPage, mandate: str) -> Response:
    await page.call(identity.accept_mandate, mandate)
    # the home page would show the offer for another half minute
    page.state.web_sessions.forget(page.signed_in.secret)
    return RedirectResponse(PAGE, 303)


@router.get("/{mandate:code}/end")
async def ask_before_ending(page: ThisPage, mandate: str) -> Response:
    mandates = await page.call(identity.list_mandates)
    live = (each for each in (*mandates["received"], *mandates["given"]) if each["status"] != "ended")
    found = next((each for each in live if each["id"] == mandate), None)
    if found is None:
        return RedirectResponse(PAGE, 303)
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.end-mandate", name=found["name"]),
            ends=[page.translate("sure.end-mandate-ends")],
            button=page.translate("sure.end-mandate-button"),
            keep=page.translate("sure.go-back"),
            page=PAGE,
            action_url=f"{PAGE}/{mandate}/end",
        ),
    )


@router.post("/{mandate:code}/end")
async def end_mandate(page: ThisPage, mandate: str) -> Response:
    await page.call(identity.end_mandate, mandate)
    page.state.web_sessions.forget(page.signed_in.secret)
    return RedirectResponse(f"{PAGE}?told=ended", 303)


@router.post("/{mandate:code}/act")
async def begin_acting(page: ThisPage, mandate: str) -> Response:
    """Begin to act for another person: the pages then show this person's cases. Redirect to the page that the parameter
    `next` names, or else to the item or case for which the mandate was given."""
    sessions = page.state.web_sessions
    try:
        acting = await sessions.acting(page.signed_in.secret, mandate)
    except NotFound:
        return RedirectResponse(f"{PAGE}?told=over", 303)
    where = f"/cases/{acting.number}" if acting.number else f"/items/{acting.item}" if acting.item else "/cases"
    next_url = local_path(page.request.query_params.get("next"))
    response = RedirectResponse(next_url if next_url.startswith(_AGENTS_PAGES) else where, 303)
    page.cookies.set(response, ACTING, mandate)
    page.cookies.delete(response, CHOSE_COMPANY)
    return response
