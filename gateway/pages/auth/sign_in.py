"""Signing in and out. The web channel is a client of our own OAuth provider like any other, and uses the authorization
code flow with PKCE."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import parse_qs, quote

from fastapi import Query, Request
from starlette.responses import RedirectResponse, Response

from chassis.config import demo_mode
from gateway.auth.sessions import DEVICE, PENDING, SESSION, for_target
from gateway.http.content_security_policy import policy_for_redirect
from gateway.http.lazy_routes import Router
from gateway.http.user_agent import is_wechat
from gateway.pages.auth.demo_accounts import list_demo_accounts
from gateway.pages.auth.oauth_client_flow import HALL_CLIENT, WEB_CLIENT, begin, finish
from gateway.pages.auth.oauth_endpoints import redirect_to_client
from gateway.pages.auth.passkeys import has_host_name
from gateway.pages.auth.reauthentication import ADD_PHONE, is_own_change, reauthentication_target, usable_upstreams
from gateway.pages.auth.session_cookies import set_session
from gateway.pages.auth.sign_out_cleanup import sign_out_of
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage
from gateway.web.redirects import MAX_URL_LENGTH, local_path
from onehall.contracts.errors import SignInRefused

router = Router()

CLIENT = "web"
MAX_NAME, MAX_PASSWORD = 300, 1_000
_UPSTREAM_OUTCOMES = ("away", "code-refused", "not-a-member", "other-number", "locked", "needs-password", "not-fresh")

AUTHORIZATION = "/oauth/authorize?"
_DEVICE_PAGES = ("/device", "/app/device")
"""Where people confirm the code of a kiosk."""

Next = Annotated[str | None, Query(max_length=len(AUTHORIZATION) + MAX_URL_LENGTH)]

UpstreamParam = Annotated[str | None, Query(pattern=r"^[a-z0-9-]{1,40}$")]
"""What has happened at an upstream, an external login (`told`, which selects the flash message), and its name."""

Level = Annotated[int | None, Query(ge=1, le=3)]


def url_after_sign_in(next_url: str | None) -> str:
    """Return the URL to which the browser goes after a sign-in. This is the request of an OAuth client. If there is
    none, the person signs in to the web channel."""
    target = local_path(next_url)
    return target if target != "/" else "/login/start"


def sign_in_url(next_url: str | None) -> str:
    """Return the URL of a sign-in that then leads to `next_url`."""
    return with_next("/login", next_url) if local_path(next_url) != "/" else "/login/start"


def with_next(path: str, next_url: str | None) -> str:
    """Return `path` with a parameter that names the page to open after it."""
    target = local_path(next_url)
    return path if target == "/" else f"{path}{'&' if '?' in path else '?'}next={quote(target, safe='')}"


@router.get("/login")
async def show_login(
    page: ThisPage,
    next: Next = None,  # noqa: A002
    told: UpstreamParam = None,
    by: UpstreamParam = None,
    other: bool = False,
) -> Response:
    """Show the sign-in page. With `other`, the person wants to sign in to another account than the present one.

    Respond to the request of an OAuth client at once if the visitor is already signed in, so that they need not sign in
    again. They may have signed in in another tab, or have pressed the browser's back button.
    """
    target, session = local_path(next), page.cookies.read(page.request, SESSION)
    outcome = await _check_authorization(page, target, session)
    if session and outcome["page"] in ("consent", "step_up"):
        return RedirectResponse(target, 303)
    if session and (response := redirect_to_client(page, outcome)) is not None:
        return response
    authorization = outcome if outcome["page"] == "login" else {}
    return _sign_in_page(
        page, target, authorization | {"owner": None} if other else authorization, upstream_outcome=(told, by)
    )


@router.post("/login")
async def sign_in(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    posted = await page.form()
    username, password = str(posted.get("username", "")), str(posted.get("password", ""))
    for account in list_demo_accounts(page, local_path(next)):
        if posted.get("demo") == account.username:
            username = account.username
            password = demo_mode.PASSWORD
    try:
        _require_possible(username, password)
        return await sign_in_with_password(
            page, username.strip(), password, next, page.cookies.read(page.request, DEVICE)
        )
    except SignInRefused:
        return await show_sign_in(page, next, username[:MAX_NAME], error=page.translate("sign-in.refused"))


async def sign_in_with_password(
    page: Page, username: str, password: str, next_url: str | None, device: str | None
) -> Response:
    """Redirect to the second factor, or set the session's cookies and redirect to `next_url`. Raise `SignInRefused`."""
    target = local_path(next_url)
    response = RedirectResponse(url_after_sign_in(next_url), 303)
    # identity binds the sign-in to this URL of the client's request, and ends the browser's previous session
    request, previous = response.headers["location"], page.cookies.read(page.request, SESSION)
    session = await page.rpc.call(identity.sign_in, username, password, CLIENT, request, previous, page.browser, device)
    if "pending" in session:
        response = RedirectResponse(f"/login/second?next={quote(target, safe='')}", 303)
        page.cookies.set(response, for_target(PENDING, target), session["pending"], session["max_age"])
        return response
    await set_session(page, response, session)
    return response


def _require_possible(username: str, password: str) -> None:
    if len(username) > MAX_NAME or len(password) > MAX_PASSWORD or "\x00" in username + password:
        raise SignInRefused


async def show_sign_in(page: Page, next_url: str | None, username: str, *, error: str, status: int = 401) -> Response:
    """Show the sign-in page again, with an error."""
    target = local_path(next_url)
    is_own = is_own_change(reauthentication_target(page, target))
    authorization = await client_request(page, target, page.cookies.read(page.request, SESSION) if is_own else None)
    if authorization.get("owner") and not authorization["owner"]["has_password"]:
        # the password was typed for another account
        authorization = authorization | {"owner": None}
    return _sign_in_page(page, target, authorization, username, (status, error))


def _sign_in_page(
    page: Page,
    target: str,
    authorization: dict[str, Any],
    username: str = "",
    error: tuple[int, str] = (200, ""),
    upstream_outcome: tuple[str | None, str | None] = (None, None),
) -> Response:
    page.use_ui_locales(authorization.get("ui_locales"))
    reauthenticating_for = reauthentication_target(page, target)
    owner = authorization.get("owner") if is_own_change(reauthenticating_for) else None
    notice = _upstream_notice(page, authorization, *upstream_outcome)
    # this upstream would fail in the same way again
    not_fresh = upstream_outcome[1] if notice and upstream_outcome[0] == "not-fresh" else None
    if owner is not None:
        add_phone = _add_phone(
            owner["add_phone_with"], "/" if reauthenticating_for.startswith(ADD_PHONE) else reauthenticating_for
        )
    else:
        add_phone = _add_phone(not_fresh, target)
    if not notice and authorization.get("was_silent"):
        notice = page.translate("sign-in.after-silent")
    in_wechat = is_wechat(page.request.headers.get("user-agent"))
    return page.render(
        "auth/login.html" if owner is None or owner["has_password"] else "auth/login_confirm.html",
        status=error[0],
        headers={"Content-Security-Policy": policy_for_redirect(authorization.get("redirect_uri"))},
        next=quote(target, safe=""),
        passkeys=has_host_name(page.state.settings.base_url),
        username=username or authorization.get("login_hint", ""),
        fault=error[1],
        upstreams=[
            {
                "name": page.translate.pick(each["label"]),
                "address": _button(each["name"], authorization, target),
                "is_main": "only_in_wechat" in each,
            }
            for each in usable_upstreams(authorization.get("upstreams", []), owner, reauthenticating_for)
            if each["name"] != not_fresh and (in_wechat or "only_in_wechat" not in each)
        ],
        upstream_notice=notice,
        has_codes=page.state.settings.has_sms and _takes_codes(target),
        demo_accounts=list_demo_accounts(page, target),
        owner=owner,
        add_phone=add_phone,
    )


def _button(name: str, authorization: dict[str, Any], target: str) -> str:
    """Return the URL of an upstream's button, which says how recent the sign-in there must be."""
    limit = (
        f"?max_age={authorization['max_age']}"
        if "max_age" in authorization
        else "?fresh=true"
        if authorization.get("needs_fresh")
        else ""
    )
    return with_next(f"/login/with/{name}{limit}", target)


def _add_phone(upstream: str | None, then: str) -> str | None:
    """Return the URL at which somebody signs in with this upstream and adds their first phone number."""
    return with_next(f"/login/with/{upstream}", with_next(ADD_PHONE, then)) if upstream else None


def _upstream_notice(page: Page, authorization: dict[str, Any], outcome: str | None, name: str | None) -> str:
    """Return the sentence that says why nobody was signed in with an upstream, or an empty string."""
    labels = {each["name"]: page.translate.pick(each["label"]) for each in authorization.get("upstreams", ())}
    if outcome == "closed":
        # it has no button any more, so we do not know its name
        return page.translate("upstream-told.closed")
    if outcome is None or name not in labels:
        return ""
    known = outcome if outcome in _UPSTREAM_OUTCOMES else "away"
    return page.translate(f"upstream-told.{known}", name=labels[name])


def _takes_codes(target: str) -> bool:
    """Return whether the sign-in page offers a code in place of the password. It does not for staff, and for people who
    must sign in again in order to change how they sign in."""
    params = parse_qs(target.partition("?")[2])
    return "login" not in params.get("prompt", []) and params.get("client_id") != [HALL_CLIENT.client]


async def client_request(page: Page, target: str, session: str | None = None) -> dict[str, Any]:
    """Return what `identity` says about the request of the OAuth client for which the person signs in. The request is
    checked again here, because anybody can make a link to this page. If it is invalid, return an empty dictionary."""
    outcome = await _check_authorization(page, target, session)
    return outcome if outcome["page"] == "login" else {}


async def _check_authorization(page: Page, target: str, session: str | None) -> dict[str, Any]:
    if target.partition("?")[0] in _DEVICE_PAGES:
        # without a session, the response is the sign-in page with the buttons of the external logins
        return await page.rpc.call(identity.answer_device, None, None, None)
    if not target.startswith(AUTHORIZATION):
        return {"page": "login"}
    url = page.state.settings.base_url + target
    outcome: dict[str, Any] = await page.rpc.call(identity.answer_authorization, url, session, None)
    return outcome


@router.get("/login/start")
async def start_sign_in(request: Request, next: Next = None, acr: Level = None, *, fresh: bool = False) -> Response:  # noqa: A002
    """Begin a sign-in that leads to the page `next`. `acr` is the level of identity assurance that this page needs
    (OpenID Connect Core, 5.5.1.1)."""
    return begin(request, WEB_CLIENT, next, acr, fresh=fresh)


@router.get("/callback")
async def finish_sign_in(page: ThisPage, code: str = "", state: str = "", error: str = "", iss: str = "") -> Response:
    return await finish(page, WEB_CLIENT, code=code, state=state, error=error, iss=iss)


@router.post("/logout")
async def sign_out(page: ThisPage) -> Response:
    return await sign_out_of(page, "/signed-out")
