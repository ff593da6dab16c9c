"""Access tokens of the demo's accounts and programs, with which the API's reference sends requests.

Like a press on the sign-in page, this only saves typing: `identity` checks the demo's published password or secret, and
no second factor is skipped. The visitor's own session stays as it is.
"""

from __future__ import annotations

import json
import secrets
from dataclasses import dataclass
from typing import Any, Final
from urllib.parse import parse_qs, urlencode, urlsplit

from starlette.responses import JSONResponse, Response

from chassis.config import demo_mode
from gateway.auth.sessions import DEVICE
from gateway.http.lazy_routes import Router
from gateway.pages.auth.demo_accounts import list_demo_accounts
from gateway.pages.auth.oauth_client_flow import HALL_CLIENT, WEB_CLIENT, ChannelClient, challenge_of
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, SignInRefused

router = Router()

PROGRAMS: Final = {
    "dept-civil-affairs": "cases events",
    "civil-affairs-system": "cases:work events",
    "org-city-bank": "cases:file events",
    "org-city-hospital": "evidence:answer events",
    "queue-machine": "tickets",
}
"""The demo's clients that act in their own name, with their scopes."""


@dataclass(frozen=True, slots=True)
class DemoSession:
    """A session that no browser has. `device` is the cookie by which the account knows this browser from now on."""

    secret: str
    device: str


@router.post("/developers/api/token")
async def issue_demo_token(page: ThisPage) -> Response:
    accounts = {account.username: account for account in list_demo_accounts(page, "")}
    name = text_in(await page.form(), "demo")
    if name in accounts:
        client = HALL_CLIENT if accounts[name].role == "clerk" else WEB_CLIENT
        token = await request_access_token(page, await open_session(page, name), client)
    elif accounts and name in PROGRAMS:
        token = await _request_token(page, name, grant_type="client_credentials", scope=PROGRAMS[name])
    else:
        raise NotFound("page")
    return JSONResponse({"access_token": token["access_token"], "expires_in": token["expires_in"]})


async def open_session(page: Page, username: str) -> DemoSession:
    device = page.cookies.read(page.request, DEVICE)
    opened = await page.rpc.call(
        identity.sign_in, username, demo_mode.PASSWORD, WEB_CLIENT.client, None, None, page.browser, device
    )
    if "session" not in opened:
        raise SignInRefused
    return DemoSession(opened["session"], opened["device"])


async def request_access_token(page: Page, session: DemoSession, client: ChannelClient = WEB_CLIENT) -> dict[str, Any]:
    """Go through the authorization code flow, as the pages of the client's channel do."""
    base_url = page.state.settings.base_url
    redirect_uri, verifier = base_url + client.callback, secrets.token_urlsafe(48)
    query = {
        "response_type": "code",
        "client_id": client.client,
        "redirect_uri": redirect_uri,
        "scope": "openid cases",
        "code_challenge": challenge_of(verifier),
        "code_challenge_method": "S256",
    }
    request = f"/oauth/authorize?{urlencode(query)}"
    outcome = await page.rpc.call(identity.answer_authorization, base_url + request, session.secret, None)
    codes = parse_qs(urlsplit(outcome.get("location", "")).query).get("code")
    if not codes:
        raise SignInRefused
    grant = {"grant_type": "authorization_code", "code": codes[0], "code_verifier": verifier}
    return await _request_token(page, client.client, redirect_uri=redirect_uri, **grant)


async def _request_token(page: Page, client: str, **grant: str) -> dict[str, Any]:
    url = f"{page.state.settings.base_url}/oauth/token"
    body = urlencode(grant | {"client_id": client, "client_secret": demo_mode.CLIENT_SECRET})
    headers = {"Content-Type": "application/x-www-form-urlencoded"}
    response = await page.rpc.call(identity.answer_protocol, "token", "POST", url, headers, body)
    if response["status"] != 200:
        raise SignInRefused
    return dict(json.loads(response["body"]))
