"""Disputing a change: people report that a change of their account "was not me", with the code in a notice or from the
inbox. Opening the page changes nothing; only its button does."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, TooManyAttempts

router = Router()

MAX_CODE = 100


@router.get("/not-me")
async def show_entry(page: ThisPage) -> Response:
    return _entry(page)


def _entry(page: Page, status: int = 200, error: str = "") -> Response:
    return page.render("account/dispute_change_code.html", status, fault=error)


@router.post("/not-me")
async def submit_code(page: ThisPage) -> Response:
    """Accept the code from a text message, which somebody has typed to report a change of their account."""
    return await _confirmation(page, text_in(await page.form(), "code")[:MAX_CODE])


@router.get("/not-me/{code}")
async def open_link(page: ThisPage, code: str) -> Response:
    return await _confirmation(page, code[:MAX_CODE])


async def _confirmation(page: Page, code: str) -> Response:
    try:
        notice = await page.rpc.call(identity.get_security_notice, code)
    except (NotFound, TooManyAttempts) as error:
        return _refused(page, error)
    return page.render("account/dispute_change.html", notice=notice, action="/not-me/confirm", code=code)


@router.post("/not-me/confirm")
async def refuse(page: ThisPage) -> Response:
    code = text_in(await page.form(), "code")[:MAX_CODE]
    try:
        notice = await page.rpc.call(identity.refuse_change, code)
    except (NotFound, TooManyAttempts) as error:
        return _refused(page, error)
    return page.render("account/dispute_change_done.html", notice=notice)


@router.get("/not-me/confirm")
async def return_to_entry() -> Response:
    """Redirect to the page on which the code is entered. This URL is only meant for POST requests. Browsers also open
    it with GET if somebody reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse("/not-me", 303)


def _refused(page: Page, error: Exception) -> Response:
    if isinstance(error, TooManyAttempts):
        minutes = -(-int(error.args[0]) // 60)
        return _entry(page, 429, page.translate("recover.too-many", minutes=minutes))
    return _entry(page, 404, page.translate("not-me.unknown"))


@router.get("/account/security/not-me/{notice:code}")
async def show_own(page: ThisPage, notice: str) -> Response:
    shown = await Owner(page, page.request.url.path).call(identity.get_own_security_notice, notice)
    return page.render(
        "account/dispute_change.html", notice=shown, action=f"/account/security/not-me/{notice}", code=""
    )


@router.post("/account/security/not-me/{notice:code}")
async def refuse_own(page: ThisPage, notice: str) -> Response:
    refused = await Owner(page, page.request.url.path).call(identity.refuse_own_change, notice)
    page.state.web_sessions.forget(page.signed_in.secret)
    if not refused["stops_only"]:
        # the person is now signed out in this browser, too
        page.visitor = None
    return page.render("account/dispute_change_done.html", notice=refused)
