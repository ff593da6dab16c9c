"""The OAuth client side of the sign-in at the gateway's own channels. Each channel is a client of our own OAuth
provider, and uses the authorization code flow with PKCE."""

from __future__ import annotations

import base64
import hashlib
import json
import re
import secrets
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote, urlencode

from fastapi import Request
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import ACTING, APP, CLERK, SIGN_IN, SIGN_IN_SECONDS, WEB
from gateway.http.head_requests import is_head
from gateway.rpc.methods import identity
from gateway.web import form_recovery
from gateway.web.layout.navigation import start_of
from gateway.web.page import Page
from gateway.web.redirects import local_path
from gateway.web.state import get_state
from onehall.contracts.errors import NotFound, NotPermitted

SCOPE = "openid profile cases offline_access"
MAX_TARGET_LENGTH = 2_000
BROWSER = re.compile(r"[\w-]{32}", re.ASCII)
"""Matches the value of the cookie that proves that this browser has begun a sign-in."""


@dataclass(frozen=True, slots=True)
class ChannelClient:
    """The data for the sign-in at one channel, such as the web or the app. The secret of `client` is in the setting
    `<client>_client_secret`, with `_` in place of `-`."""

    client: str
    start: str
    callback: str
    home: str
    cookie: str


WEB_CLIENT = ChannelClient("web", "/login/start", "/callback", "/", WEB)
HALL_CLIENT = ChannelClient("hall", "/hall/login", "/hall/callback", "/hall/", CLERK)
APP_CLIENT = ChannelClient("app-pages", "/app/login", "/app/callback", "/app/", APP)


def challenge_of(verifier: str) -> str:
    """Return the code challenge for a verifier, by the method S256 of PKCE (RFC 7636, section 4.2)."""
    return base64.urlsafe_b64encode(hashlib.sha256(verifier.encode()).digest()).rstrip(b"=").decode()


def begin(
    request: Request,
    oauth_client: ChannelClient,
    target: str | None,
    acr: int | None = None,
    *,
    fresh: bool = False,
    is_retry: bool = False,
) -> Response:
    """Begin a sign-in that leads to the page `target`. `acr` is the level of identity assurance that this page needs.
    With `fresh`, people must sign in even if they are already signed in. `is_retry` marks the second attempt, after
    which no further one begins by itself.

    The `state` of a sign-in contains its target, so each browser tab ends on the page for which it was opened. All tabs
    share the cookie, which proves that this browser has begun their sign-ins.
    """
    cookies, cipher = get_state(request).cookies, get_state(request).ciphers.sign_in
    cookie = cookies.read(request, SIGN_IN) or ""
    browser, verifier = cookie if BROWSER.fullmatch(cookie) else secrets.token_urlsafe(24), secrets.token_urlsafe(48)
    begun = {
        "browser": browser,
        "verifier": verifier,
        "next": _short(local_path(target)),
        "client": oauth_client.client,
        "is_again": is_retry,
    }
    query = {
        "response_type": "code",
        "client_id": oauth_client.client,
        "redirect_uri": _redirect_uri(request, oauth_client),
        "scope": SCOPE,
        "state": cipher.close(begun),
        "nonce": secrets.token_urlsafe(24),
        "code_challenge": challenge_of(verifier),
        "code_challenge_method": "S256",
    }
    if fresh:
        query["prompt"] = "login"
    if acr is not None:
        query["claims"] = json.dumps({"id_token": {"acr": {"essential": True, "values": [str(acr)]}}})
    response = RedirectResponse(f"/oauth/authorize?{urlencode(query)}", 303)
    cookies.set(response, SIGN_IN, browser, SIGN_IN_SECONDS)
    return response


def _short(target: str) -> str:
    """Return the URL to which a sign-in leads, without its query if the URL is too long. It becomes part of other URLs,
    and proxies limit their length."""
    return target if len(target) <= MAX_TARGET_LENGTH else local_path(target.partition("?")[0])


def _redirect_uri(request: Request, oauth_client: ChannelClient) -> str:
    return f"{get_state(request).settings.base_url}{oauth_client.callback}"


async def finish(page: Page, oauth_client: ChannelClient, *, code: str, state: str, error: str, iss: str) -> Response:
    begun = page.state.ciphers.sign_in.open(state) or {}
    # RFC 9207, section 2.4: a response that names another issuer, or none, does not belong to our request
    is_ours = begun.get("client") == oauth_client.client and iss == page.state.settings.base_url
    if error or not code or not is_ours:
        return page.render("auth/sign_in_failed.html", status=400)
    # login CSRF: with the response for another browser, this one would be signed in to somebody else's account
    here = page.cookies.read(page.request, SIGN_IN) or ""
    is_here = secrets.compare_digest(begun["browser"].encode(), here.encode())
    if not is_here and not begun["is_again"]:
        # usually the sign-in page was open for too long. The person has now signed in there, so a second attempt needs
        # no input
        return begin(page.request, oauth_client, begun["next"], is_retry=True)
    if is_here and is_head():
        # the code works only once, and a HEAD must not use it up
        return RedirectResponse(local_path(begun["next"]), 303)
    tokens = await _redeem(page, oauth_client, code, begun["verifier"]) if is_here else None
    if tokens is None:
        again = f"{oauth_client.start}?next={quote(begun['next'], safe='')}"
        return page.render("auth/sign_in_failed.html", status=400, again=again)
    previous = page.cookies.read(page.request, oauth_client.cookie)
    secret = await page.state.web_sessions.begin(oauth_client.client, tokens, previous)
    response = await _redirect_after_sign_in(page.request, oauth_client, secret, local_path(begun["next"]))
    page.cookies.set(response, oauth_client.cookie, secret)
    return response


async def _redirect_after_sign_in(request: Request, oauth_client: ChannelClient, secret: str, target: str) -> Response:
    """Redirect to the page for which the person has signed in. Staff who did not ask for a page get to their work,
    unless they act for somebody.

    If the page would show a form that another person has typed, redirect to the home page instead.
    """
    is_acting = bool(get_state(request).cookies.read(request, ACTING))
    recovery_id, has_none = (
        form_recovery.form_id_in(target),
        oauth_client is WEB_CLIENT and target == oauth_client.home and not is_acting,
    )
    visitor = (
        await get_state(request).web_sessions.visitor(secret, oauth_client.client) if recovery_id or has_none else None
    )
    if visitor and has_none:
        return RedirectResponse(start_of(visitor.actor, has_hall=get_state(request).settings.has_hall), 303)
    if recovery_id is None or visitor is None:
        return RedirectResponse(target, 303)
    try:
        found = await form_recovery.get(request, recovery_id, visitor.actor)
    except NotPermitted:
        return RedirectResponse(oauth_client.home, 303)
    except NotFound:
        return RedirectResponse(target, 303)
    response = RedirectResponse(target, 303)
    if found.acting:
        # signing out has deleted this cookie. A form that was typed for somebody else must be sent for them, or not at
        # all
        get_state(request).cookies.set(response, ACTING, found.acting)
    return response


async def _redeem(page: Page, oauth_client: ChannelClient, code: str, verifier: str) -> dict[str, Any] | None:
    settings = page.state.settings
    fields = {
        "grant_type": "authorization_code",
        "code": code,
        "redirect_uri": _redirect_uri(page.request, oauth_client),
        "code_verifier": verifier,
    }
    # RFC 6749, section 2.3.1: both parts are form-encoded before they are joined
    secret = getattr(settings, f"{oauth_client.client.replace('-', '_')}_client_secret")
    password = quote(secret.get_secret_value(), safe="")
    credentials = base64.b64encode(f"{oauth_client.client}:{password}".encode()).decode()
    headers = {"Authorization": f"Basic {credentials}", "Content-Type": "application/x-www-form-urlencoded"}
    response = await page.rpc.call(
        identity.answer_protocol, "token", "POST", f"{settings.base_url}/oauth/token", headers, urlencode(fields)
    )
    return json.loads(response["body"]) if response["status"] == 200 else None
