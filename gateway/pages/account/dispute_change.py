"""Disputing a change: people report that a change of their account "was not me", with the code in a notice or from the
inbox. Opening the page changes nothing; only its button does."""

from __future__ import annotations

import math
from enum import StrEnum
from typing import Any
from urllib.parse import urlencode

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, TooManyAttempts

router = Router()

MAX_CODE = 100


class Outcome(StrEnum):
    """What the answer "this was not me" does."""

    NOTHING = "nothing"
    NEEDS_CARD = "needs-card"
    STOPPED = "stopped"
    LOCKED = "locked"


@router.get("/not-me")
async def show_entry(page: ThisPage) -> Response:
    return _entry(page)


def _entry(page: Page, status: int = 200, error: str = "") -> Response:
    return page.render("account/dispute_change_code.html", status, fault=error)


@router.post("/not-me")
async def submit_code(page: ThisPage) -> Response:
    """Accept the code from a text message, which somebody has typed to report a change of their account."""
    return await _confirmation(page, text_in(await page.form(), "code")[:MAX_CODE])


@router.get("/not-me/done")
async def show_done(page: ThisPage, outcome: Outcome | None = None, way_back: str = "", hours: int = 0) -> Response:
    """Say what the answer has done. Its code works only once, so the URL has what the page says."""
    if outcome is None:
        return RedirectResponse("/not-me", 303)
    return page.render("account/dispute_change_done.html", result=outcome, way_back=way_back, hours=hours)


def _redirect_to_done(notice: dict[str, Any]) -> Response:
    query = {"outcome": _find_outcome(notice), "way_back": notice["way_back"], "hours": _get_hours(notice)}
    return RedirectResponse(f"/not-me/done?{urlencode(query)}", 303)


def _find_outcome(notice: dict[str, Any]) -> Outcome:
    if notice["is_by_card"]:
        return Outcome.NOTHING
    if notice["needs_card"]:
        return Outcome.NEEDS_CARD
    return Outcome.STOPPED if notice["stops_only"] else Outcome.LOCKED


def _get_hours(notice: dict[str, Any]) -> int:
    return math.ceil(int(notice["wait_seconds"]) / 3_600)


@router.get("/not-me/{code}")
async def open_link(page: ThisPage, code: str) -> Response:
    return await _confirmation(page, code[:MAX_CODE])


async def _confirmation(page: Page, code: str) -> Response:
    try:
        notice = await page.rpc.call(identity.get_security_notice, code)
    except (NotFound, TooManyAttempts) as error:
        return _refused(page, error)
    return _render_question(page, notice, "/not-me/confirm", code)


def _render_question(page: Page, notice: dict[str, Any], action: str, code: str = "") -> Response:
    typed = {"code": code} if page.request.method == "POST" else None
    return page.render(
        "account/dispute_change.html", posted=typed, notice=notice, hours=_get_hours(notice), action=action, code=code
    )


@router.post("/not-me/confirm")
async def refuse(page: ThisPage) -> Response:
    code = text_in(await page.form(), "code")[:MAX_CODE]
    try:
        notice = await page.rpc.call(identity.refuse_change, code)
    except (NotFound, TooManyAttempts) as error:
        return _refused(page, error)
    return _redirect_to_done(notice)


def _refused(page: Page, error: Exception) -> Response:
    if isinstance(error, TooManyAttempts):
        minutes = -(-int(error.args[0]) // 60)
        return _entry(page, 429, page.translate("recover.too-many", minutes=minutes))
    return _entry(page, 404, page.translate("not-me.unknown"))


@router.get("/account/security/not-me/{notice:code}")
async def show_own(page: ThisPage, notice: str) -> Response:
    shown = await Owner(page, page.request.url.path).call(identity.get_own_security_notice, notice)
    return _render_question(page, shown, f"/account/security/not-me/{notice}")


@router.post("/account/security/not-me/{notice:code}")
async def refuse_own(page: ThisPage, notice: str) -> Response:
    refused = await Owner(page, page.request.url.path).call(identity.refuse_own_change, notice)
    page.state.web_sessions.forget(page.signed_in.secret)
    return _redirect_to_done(refused)
