"""Two-factor authentication, the second step of a sign-in: a one-time code (OTP), a passkey, or setting up a second
factor, which staff must have."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import quote

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import CEREMONY, DEVICE, PENDING, SESSION, for_target
from gateway.http.content_security_policy import policy_for_redirect
from gateway.http.lazy_routes import Router
from gateway.pages.auth.authenticator_set_up import forget_offer, read_offer, render_offer
from gateway.pages.auth.otp_cookie import request_otp, set_browser_cookie
from gateway.pages.auth.passkeys import MAX_CREDENTIAL, ceremony_response, has_host_name, read_pending
from gateway.pages.auth.session_cookies import set_session
from gateway.pages.auth.sign_in import Next, client_request, url_after_sign_in
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused, TooManyAttempts

router = Router(prefix="/login/second")

By = Annotated[str | None, Query(max_length=20)]
MAX_CODE = 100
KNOWN = "known"


@router.get("")
async def show_second_step(page: ThisPage, next: Next = None, by: By = None) -> Response:  # noqa: A002
    return await _page(page, next, by)


@router.post("")
async def submit_second_factor(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    posted = await page.form()
    kind, code = str(posted.get("kind", ""))[:20], str(posted.get("code", ""))[:MAX_CODE]
    try:
        session = await page.rpc.call(
            identity.answer_second_factor, read_pending(page, next), kind, code, *_browser(page)
        )
    except SignInRefused:
        wrong = "second.wrong-known" if kind == KNOWN else "second.wrong"
        return await _page(page, next, kind, error=page.translate(wrong))
    except SessionEnded:
        return _restart(next)
    if "pending" in session:
        # the answer was the end of the ID number, and the account also has a second factor, so ask for it now
        return RedirectResponse(f"/login/second?next={quote(local_path(next), safe='')}", 303)
    return await _go_on(page, next, session, RedirectResponse(url_after_sign_in(next), 303))


@router.post("/send")
async def send_code(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    kind = str((await page.form()).get("kind", ""))[:20]
    try:
        _, browser = await request_otp(
            page, identity.send_sign_in_code, read_pending(page, next), kind, page.translate.language
        )
    except SessionEnded:
        return _restart(next)
    except TooManyAttempts as error:
        return await _page(page, next, kind, error=page.translate("second.wait", seconds=error.args[0]))
    response = RedirectResponse(f"/login/second?next={quote(local_path(next), safe='')}&by={quote(kind)}", 303)
    return set_browser_cookie(page, response, browser)


@router.get("/set-up")
async def show_set_up(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    return await _set_up_page(page, next)


@router.post("/set-up")
async def set_up(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    posted = await page.form()
    encrypted, code = str(posted.get("sealed", ""))[:1_000], str(posted.get("code", ""))[:MAX_CODE]
    try:
        session = await page.rpc.call(
            identity.finish_required_factor, read_pending(page, next), encrypted, code, *_browser(page)
        )
    except InvalidInput as invalid:
        return await _set_up_page(page, next, encrypted, error=describe_error(invalid.faults[0], page.translate))
    except SessionEnded:
        return _restart(next)
    response = page.render(
        "shared/auth/recovery_codes.html", codes=session["recovery_codes"], onward=url_after_sign_in(next)
    )
    return await _go_on(page, next, session, forget_offer(page, response))


@router.post("/set-up/passkey/options")
async def begin_passkey(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    begun = await page.rpc.call(identity.begin_required_passkey, read_pending(page, next))
    return ceremony_response(page, begun, for_target(CEREMONY, local_path(next)))


@router.post("/set-up/passkey")
async def set_up_passkey(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    posted = await page.form()
    ceremony_cookie = for_target(CEREMONY, local_path(next))
    ceremony = page.cookies.read(page.request, ceremony_cookie) or ""
    credential, name = str(posted.get("credential", ""))[: MAX_CREDENTIAL + 1], text_in(posted, "name")[:MAX_CODE]
    try:
        made = (read_pending(page, next), ceremony, credential, name)
        session = await page.rpc.call(identity.finish_required_passkey, *made, *_browser(page))
    except InvalidInput as invalid:
        return await _set_up_page(
            page, next, error=describe_error(invalid.faults[0], page.translate), at="passkey-name"
        )
    except SessionEnded:
        return _restart(next)
    response = page.render(
        "shared/auth/recovery_codes.html", codes=session["recovery_codes"], onward=url_after_sign_in(next)
    )
    page.cookies.delete(response, ceremony_cookie)
    return await _go_on(page, next, session, response)


async def _page(page: Page, next_url: str | None, by: str | None, *, error: str | None = None) -> Response:
    target = local_path(next_url)
    try:
        pending = await page.rpc.call(identity.get_pending_sign_in, read_pending(page, next_url))
    except SessionEnded:
        return _restart(next_url)
    if pending["must_enrol"]:
        return RedirectResponse(f"/login/second/set-up?next={quote(target, safe='')}", 303)
    kinds = pending["kinds"]
    # begin with a factor that works without scripts. The passkey's button appears where it works
    first = next((kind for kind in kinds if kind != "passkey"), kinds[0])
    client = await client_request(page, target)
    return page.render(
        "auth/two_factor.html",
        status=401 if error else 200,
        headers={"Content-Security-Policy": policy_for_redirect(client.get("redirect_uri"))},
        kinds=kinds,
        by=by if by in kinds else first,
        sent_to=pending["sent_to"],
        is_sent=pending["is_sent"],
        next=quote(target, safe=""),
        fault=error,
    )


async def _set_up_page(
    page: Page, next_url: str | None, sealed: str = "", *, error: str | None = None, at: str = "code"
) -> Response:
    try:
        offer = await page.rpc.call(
            identity.begin_required_factor, read_pending(page, next_url), read_offer(page, sealed)
        )
    except SessionEnded:
        return _restart(next_url)
    target = quote(local_path(next_url), safe="")
    return render_offer(
        page,
        offer,
        sealed,
        error,
        action=f"/login/second/set-up?next={target}",
        passkey=f"/login/second/set-up/passkey?next={target}",
        passkey_options=f"/login/second/set-up/passkey/options?next={target}",
        can_have_passkeys=has_host_name(page.state.settings.base_url),
        at=at,
        is_required=True,
    )


def _browser(page: Page) -> tuple[str | None, str | None, str | None]:
    """Return three things that `identity` needs to know about the browser: its previous session, its name, and the
    cookie by which `identity` recognises it."""
    return page.cookies.read(page.request, SESSION), page.browser, page.cookies.read(page.request, DEVICE)


def _restart(next_url: str | None) -> Response:
    """Redirect to the page that asks for the password. The sign-in has to begin again, because it has expired, or
    because there were too many wrong answers."""
    return RedirectResponse(f"/login?next={quote(local_path(next_url), safe='')}", 303)


async def _go_on(page: Page, next_url: str | None, session: dict[str, Any], response: Response) -> Response:
    await set_session(page, response, session)
    page.cookies.delete(response, for_target(PENDING, local_path(next_url)))
    return response
