"""Signing in with a one-time code (OTP) in a text message in place of the password. The user name is typed on the
sign-in page."""

from __future__ import annotations

from urllib.parse import quote

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import CODE, DEVICE, PENDING, for_target
from gateway.http.lazy_routes import Router
from gateway.pages.auth.otp_cookie import request_otp, set_browser_cookie
from gateway.pages.auth.sign_in import CLIENT, MAX_NAME, Next, show_sign_in, sign_in_url, url_after_sign_in, with_next
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput, SignInRefused, TooManyAttempts

router = Router(prefix="/login/code")

CODE_SECONDS = 300
MAX_CODE = 100


@router.post("")
async def send_code(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    username = text_in(await page.form(), "username")[: MAX_NAME + 1]
    device = page.cookies.read(page.request, DEVICE)
    try:
        challenge, browser = await request_otp(
            page, identity.begin_code_sign_in, username, page.translate.language, device
        )
    except InvalidInput:
        return await show_sign_in(page, next, username, error=page.translate("sign-in.no-name"), status=422)
    except TooManyAttempts as error:
        minutes = -(-int(error.args[0]) // 60)
        return await show_sign_in(
            page, next, username, error=page.translate("recover.too-many", minutes=minutes), status=429
        )
    response = RedirectResponse(with_next("/login/code", next), 303)
    page.cookies.set(response, for_target(CODE, local_path(next)), challenge, CODE_SECONDS)
    return set_browser_cookie(page, response, browser)


@router.get("")
async def show_code(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    return _page(page, next) if _challenge(page, next) else RedirectResponse(sign_in_url(next), 303)


def _page(page: Page, next_url: str | None, error: str = "") -> Response:
    action, back = with_next("/login/code/check", next_url), sign_in_url(next_url)
    return page.render("auth/login_code.html", 401 if error else 200, fault=error, action=action, sign_in=back)


@router.post("/check")
async def prove(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    code, target = text_in(await page.form(), "code")[:MAX_CODE], local_path(next)
    try:
        proved = await page.rpc.call(
            identity.prove_code_sign_in, _challenge(page, next), code, CLIENT, url_after_sign_in(target)
        )
    except SignInRefused:
        return _page(page, next, page.translate("second.wrong"))
    response = RedirectResponse(f"/login/second?next={quote(target, safe='')}", 303)
    page.cookies.set(response, for_target(PENDING, target), proved["pending"], proved["max_age"])
    page.cookies.delete(response, for_target(CODE, target))
    return response


def _challenge(page: Page, next_url: str | None) -> str:
    """Return the id of the sign-in that waits for a code (its challenge). Each page to which a sign-in leads has a
    cookie of its own, so that several browser tabs can sign in at once."""
    return page.cookies.read(page.request, for_target(CODE, local_path(next_url))) or ""
