"""Signing in at the kiosk with the phone's camera. People scan a QR code and allow the kiosk on their phone (OAuth
device flow, RFC 8628), on the pages of `device_approval`."""

from __future__ import annotations

import json
from typing import Any, Final
from urllib.parse import urlencode

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import KIOSK, KIOSK_WAIT
from gateway.http.lazy_routes import Router
from gateway.pages.kiosk.start import name_of
from gateway.rpc.methods import identity
from gateway.web.kiosk_idle_timeout import FIRST_PAGE
from gateway.web.kiosk_redirects import page_at_kiosk
from gateway.web.kiosk_sessions import end_session
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import ServiceUnavailable

router = Router(prefix="/kiosk")

CLIENT: Final = "kiosk"
SCOPE: Final = "openid cases offline_access"
GRANT: Final = "urn:ietf:params:oauth:grant-type:device_code"
SLOWER_SECONDS: Final = 5


@router.post("/start")
async def start_waiting(page: ThisPage) -> Response:
    onward = page_at_kiosk(text_in(await page.form(), "next"))
    response = redirect_to_wait(page, await request_authorization(page), onward)
    # the page that waits has no idle timeout, and each of its reloads would prolong an earlier session
    await end_session(page.request, response)
    return response


async def request_authorization(page: Page) -> dict[str, Any]:
    name = name_of(page)
    authorization = await _call_provider(
        page, "device_authorization", {"scope": SCOPE} | ({"device_name": name} if name else {})
    )
    if authorization is None or "user_code" not in authorization:
        raise ServiceUnavailable("identity")
    return authorization


def redirect_to_wait(page: Page, authorization: dict[str, Any], onward: str) -> Response:
    response = RedirectResponse("/kiosk/wait", 303)
    codes = {name: authorization[name] for name in ("device_code", "user_code", "verification_uri", "interval")}
    link = authorization["verification_uri_complete"]
    _store_in_cookie(page, response, codes | {"link": link, "seconds": authorization["expires_in"], "next": onward})
    return response


@router.get("/wait")
async def wait(page: ThisPage) -> Response:
    """Show the QR code while the kiosk waits for the phone, and sign the person in as soon as they have allowed it
    there. The page reloads itself every few seconds, so it needs no scripts. Each time, the provider is polled for the
    result."""
    waiting = page.state.ciphers.sign_in.open(page.cookies.read(page.request, KIOSK_WAIT))
    if waiting is None:
        return RedirectResponse(FIRST_PAGE, 303)
    tokens = await _call_provider(page, "token", {"grant_type": GRANT, "device_code": waiting["device_code"]})
    if tokens is not None and "access_token" in tokens:
        return await _sign_in(page, tokens, waiting)
    error = tokens.get("error") if tokens else None
    if error == "slow_down":
        waiting["interval"] += SLOWER_SECONDS
    elif error not in (None, "authorization_pending"):
        return _over(page, str(error), waiting)
    response = page.render(
        "kiosk/wait.html",
        headers={"Refresh": f"{waiting['interval']}; url=/kiosk/wait"},
        waiting=waiting,
        qr=inline_svg(waiting["link"]),
    )
    if error == "slow_down":
        _store_in_cookie(page, response, waiting)
    return response


def _over(page: Page, error: str, waiting: dict[str, Any]) -> Response:
    """Show a page that says that the sign-in has ended without success: it was denied, it has expired, or another tab
    has already fetched its tokens."""
    reason = "denied" if error == "access_denied" else "expired"
    response = page.render("kiosk/session_ended.html", reason=reason, next=waiting["next"])
    page.cookies.delete(response, KIOSK_WAIT)
    return response


async def _sign_in(page: Page, tokens: dict[str, Any], waiting: dict[str, Any]) -> Response:
    secret = await page.state.web_sessions.begin(CLIENT, tokens, page.cookies.read(page.request, KIOSK))
    response = RedirectResponse(waiting["next"], 303)
    page.cookies.set(response, KIOSK, secret)
    page.cookies.delete(response, KIOSK_WAIT)
    return response


async def _call_provider(page: Page, endpoint: str, form: dict[str, str]) -> dict[str, Any] | None:
    """Send a request to an endpoint of the OAuth provider as the client `kiosk`. Return its response, or `None` if that
    is not JSON."""
    url = f"{page.state.settings.base_url}/oauth/{endpoint}"
    headers = {"Content-Type": "application/x-www-form-urlencoded"}
    body = urlencode(form | {"client_id": CLIENT})
    response = await page.rpc.call(identity.answer_protocol, endpoint, "POST", url, headers, body)
    try:
        payload: dict[str, Any] = json.loads(response["body"])
    except ValueError:
        return None
    return payload


def _store_in_cookie(page: Page, response: Response, waiting: dict[str, Any]) -> None:
    page.cookies.set(response, KIOSK_WAIT, page.state.ciphers.sign_in.close(waiting), waiting["seconds"])
