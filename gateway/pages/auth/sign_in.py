"""Signing in and out. The web channel is a client of our own OAuth provider like any other, and uses the authorization
code flow with PKCE."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import parse_qs, quote

from fastapi import APIRouter, Query, Request
from starlette.responses import RedirectResponse, Response

from contracts.errors import SignInRefused
from gateway.auth.sessions import DEVICE, PENDING, SESSION, for_target
from gateway.http.content_security_policy import policy_for_redirect
from gateway.pages.auth.clear_cookies import sign_out_of
from gateway.pages.auth.oauth_client_flow import HALL, WEB_ENTRANCE, begin, finish
from gateway.pages.auth.oauth_endpoints import leave_for_client
from gateway.pages.auth.passkeys import has_host_name
from gateway.pages.auth.reauthentication import ADD_PHONE, is_own_change, page_behind, usable_upstreams
from gateway.pages.auth.session_cookies import set_session
from gateway.rpc_methods import identity
from gateway.web.page import Page, ThisPage
from gateway.web.redirects import MAX_ADDRESS, local_path

router = APIRouter()

CLIENT = "web"
MAX_NAME, MAX_PASSWORD = 300, 1_000
_TOLD = ("away", "code-refused", "not-a-member", "other-number", "locked", "needs-password", "not-fresh")

AUTHORIZATION = "/oauth/authorize?"

Next = Annotated[str | None, Query(max_length=len(AUTHORIZATION) + MAX_ADDRESS)]

Told = Annotated[str | None, Query(pattern=r"^[a-z0-9-]{1,40}$")]
"""What has happened at an upstream, an external login, and its name."""

Level = Annotated[int | None, Query(ge=1, le=3)]


def onward(address: str | None) -> str:
    """Return the URL to which the browser goes after a sign-in. This is the request of an OAuth client. If there is
    none, the person signs in to the web channel."""
    target = local_path(address)
    return target if target != "/" else "/login/start"


def sign_in_address(address: str | None) -> str:
    """Return the URL of a sign-in that then leads to `next_url`."""
    return with_next("/login", address) if local_path(address) != "/" else "/login/start"


def with_next(path: str, address: str | None) -> str:
    """Return `path` with a parameter that names the page to open after it."""
    target = local_path(address)
    return path if target == "/" else f"{path}{'&' if '?' in path else '?'}next={quote(target, safe='')}"


@router.get("/login")
async def show_login(
    page: ThisPage,
    next: Next = None,  # noqa: A002
    told: Told = None,
    by: Told = None,
    other: bool = False,
) -> Response:
    """Show the sign-in page. With `other`, the person wants to sign in to another account than the present one.

    Respond to the request of an OAuth client at once if the visitor is already signed in, so that they need not sign in
    again. They may have signed in in another tab, or have pressed the browser's back button.
    """
    target, session = local_path(next), page.cookies.read(page.request, SESSION)
    outcome = await _ask_about(page, target, session)
    if session and outcome["page"] in ("consent", "step_up"):
        return RedirectResponse(target, 303)
    if session and (response := leave_for_client(page, outcome)) is not None:
        return response
    asked = outcome if outcome["page"] == "login" else {}
    return _sign_in_page(page, target, asked | {"owner": None} if other else asked, told=(told, by))


@router.post("/login")
async def sign_in(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    posted = await page.form()
    username, password = str(posted.get("username", "")), str(posted.get("password", ""))
    target = local_path(next)
    response = RedirectResponse(onward(next), 303)
    # identity binds the sign-in to this URL of the client's request, and ends the browser's previous session
    request, previous = response.headers["location"], page.cookies.read(page.request, SESSION)
    try:
        _require_possible(username, password)
        device = page.cookies.read(page.request, DEVICE)
        said = (username.strip(), password, CLIENT, request, previous, page.browser, device)
        session = await page.rpc.call(identity.sign_in, *said)
    except SignInRefused:
        return await show_sign_in(page, next, username[:MAX_NAME], fault=page.say("sign-in.refused"))
    if "pending" in session:
        response = RedirectResponse(f"/login/second?next={quote(target, safe='')}", 303)
        page.cookies.set(response, for_target(PENDING, target), session["pending"], session["max_age"])
        return response
    await set_session(page, response, session)
    return response


def _require_possible(username: str, password: str) -> None:
    if len(username) > MAX_NAME or len(password) > MAX_PASSWORD or "\x00" in username + password:
        raise SignInRefused


async def show_sign_in(page: Page, address: str | None, username: str, *, fault: str, status: int = 401) -> Response:
    """Show the sign-in page again, with an error."""
    target = local_path(address)
    is_own = is_own_change(page_behind(page, target))
    asked = await client_request(page, target, page.cookies.read(page.request, SESSION) if is_own else None)
    if asked.get("owner") and not asked["owner"]["has_password"]:
        # the password was typed for another account
        asked = asked | {"owner": None}
    return _sign_in_page(page, target, asked, username, (status, fault))


def _sign_in_page(
    page: Page,
    target: str,
    asked: dict[str, Any],
    username: str = "",
    error: tuple[int, str] = (200, ""),
    told: tuple[str | None, str | None] = (None, None),
) -> Response:
    page.speak_one_of(asked.get("ui_locales"))
    behind = page_behind(page, target)
    owner = asked.get("owner") if is_own_change(behind) else None
    sentence = _told(page, asked, *told)
    # this upstream would fail in the same way again
    not_fresh = told[1] if sentence and told[0] == "not-fresh" else None
    if owner is not None:
        add_phone = _add_phone(owner["add_phone_with"], "/" if behind.startswith(ADD_PHONE) else behind)
    else:
        add_phone = _add_phone(not_fresh, target)
    return page.render(
        "auth/login.html" if owner is None or owner["has_password"] else "auth/login_confirm.html",
        status=error[0],
        headers={"Content-Security-Policy": policy_for_redirect(asked.get("redirect_uri"))},
        next=quote(target, safe=""),
        passkeys=has_host_name(page.request.app.state.settings.base_url),
        username=username or asked.get("login_hint", ""),
        fault=error[1],
        upstreams=[
            {"name": page.say.pick(each["label"]), "address": _button(each["name"], asked, target)}
            for each in usable_upstreams(asked.get("upstreams", []), owner, behind)
            if each["name"] != not_fresh
        ],
        told=sentence,
        has_codes=page.request.app.state.settings.has_sms and _takes_codes(target),
        owner=owner,
        add_phone=add_phone,
    )


def _button(name: str, asked: dict[str, Any], target: str) -> str:
    """Return the URL of an upstream's button, which says how recent the sign-in there must be."""
    limit = f"?max_age={asked['max_age']}" if "max_age" in asked else "?fresh=true" if asked.get("needs_fresh") else ""
    return with_next(f"/login/with/{name}{limit}", target)


def _add_phone(upstream: str | None, then: str) -> str | None:
    """Return the URL at which somebody signs in with this upstream and adds their first phone number."""
    return with_next(f"/login/with/{upstream}", with_next(ADD_PHONE, then)) if upstream else None


def _told(page: Page, asked: dict[str, Any], outcome: str | None, name: str | None) -> str:
    """Return the sentence that says why nobody was signed in with an upstream, or an empty string."""
    labels = {each["name"]: page.say.pick(each["label"]) for each in asked.get("upstreams", ())}
    if outcome == "closed":
        # it has no button any more, so we do not know its name
        return page.say("upstream-told.closed")
    if outcome is None or name not in labels:
        return ""
    known = outcome if outcome in _TOLD else "away"
    return page.say(f"upstream-told.{known}", name=labels[name])


def _takes_codes(target: str) -> bool:
    """Return whether the sign-in page offers a code in place of the password. It does not for staff, and for people who
    must sign in again in order to change how they sign in."""
    asked = parse_qs(target.partition("?")[2])
    return "login" not in asked.get("prompt", []) and asked.get("client_id") != [HALL.client]


async def client_request(page: Page, target: str, session: str | None = None) -> dict[str, Any]:
    """Return what `identity` says about the request of the OAuth client for which the person signs in. The request is
    checked again here, because anybody can make a link to this page. If it is invalid, return an empty dictionary."""
    outcome = await _ask_about(page, target, session)
    return outcome if outcome["page"] == "login" else {}


async def _ask_about(page: Page, target: str, session: str | None) -> dict[str, Any]:
    if not target.startswith(AUTHORIZATION):
        return {"page": "login"}
    address = page.request.app.state.settings.base_url + target
    outcome: dict[str, Any] = await page.rpc.call(identity.answer_authorization, address, session, None)
    return outcome


@router.get("/login/start")
async def start_sign_in(request: Request, next: Next = None, acr: Level = None, *, fresh: bool = False) -> Response:  # noqa: A002
    """Begin a sign-in that leads to the page `next`. `acr` is the level of identity assurance that this page needs
    (OpenID Connect Core, 5.5.1.1)."""
    return begin(request, WEB_ENTRANCE, next, acr, fresh=fresh)


@router.get("/callback")
async def finish_sign_in(page: ThisPage, code: str = "", state: str = "", error: str = "", iss: str = "") -> Response:
    return await finish(page, WEB_ENTRANCE, code=code, state=state, error=error, iss=iss)


@router.post("/logout")
async def sign_out(page: ThisPage) -> Response:
    return await sign_out_of(page, "/signed-out")
