"""External login: signing in with an upstream, which is an external identity provider. The browser goes there and comes
back. Then the person is signed in, or has to answer a question first.

The buttons are links and no forms: Chromium checks `form-action` also for the redirects that follow a post, and we do
not know all URLs at the upstream.
"""

from __future__ import annotations

import hashlib
from typing import Annotated, Any
from urllib.parse import quote

from fastapi import Path, Query
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import DEVICE, PENDING, SESSION, UPSTREAM_SESSION, for_target
from gateway.http.content_security_policy import policy_with_script
from gateway.http.head_requests import is_head, only_headers
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.auth.oauth_client_flow import WEB_CLIENT, begin
from gateway.pages.auth.reauthentication import ADD_PHONE, CONNECT
from gateway.pages.auth.session_cookies import set_session
from gateway.pages.auth.sign_in import AUTHORIZATION, CLIENT, Next, url_after_sign_in, with_next
from gateway.pages.auth.signed_out import HERE as SIGNED_OUT
from gateway.pages.auth.signed_out import THERE, keep_upstream_session
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused

router = Router()

ARRIVAL, GONE = "onehall_arrival", "onehall_gone"
"""The cookies of a browser whose person came back from an upstream and must answer a question, and of one that is still
there. Each `state` has a cookie of its own, so that several tabs can sign in at once."""

GONE_SECONDS = 3_600
RETURNED_SECONDS = 300
"""How long a browser remembers where a callback has led, because WeChat may open a callback twice."""
ARRIVED = "/login/arrived"
_MAX_CALLBACK_PARAMS, _MAX_CALLBACK_PARAM_LENGTH = 20, 4_000

Name = Annotated[str, Path(pattern=r"^[a-z][a-z0-9-]{0,39}$")]
TrialParam = Annotated[str | None, Query(max_length=500)]
"""The query parameter `look`, which marks a trial sign-in with an upstream."""
MaxAge = Annotated[int | None, Query(ge=0, le=10**9)]


@router.get("/login/with/{name}")
async def leave(
    page: ThisPage,
    name: Name,
    next: Next = None,  # noqa: A002
    fresh: bool = False,
    look: TrialParam = None,
    max_age: MaxAge = None,
) -> Response:
    if is_head():
        return only_headers()
    return await _leave(page, {"next": local_path(next), "fresh": fresh, "look": look, "max_age": max_age}, name)


@router.get("/login/with/{name}/again")
async def leave_as_another(page: ThisPage, name: Name, next: Next = None) -> Response:  # noqa: A002
    """Ask the upstream for a new sign-in, because somebody else is signed in there. Not every upstream obeys, so the
    person is asked again who they are."""
    if is_head():
        return only_headers()
    begun = {"next": local_path(next), "fresh": False, "look": None, "is_asked": True, "is_another": True}
    response = await _leave(page, begun, name)
    page.cookies.delete(response, ARRIVAL)
    return response


async def _leave(page: Page, begun: dict[str, Any], name: str) -> Response:
    """Send the browser to the upstream. `begun` is the state of the sign-in, which a cookie stores until the browser
    comes back."""
    how = (page.translate.language, begun["fresh"] or "is_another" in begun, begun["look"], "is_asked" in begun)
    agent = page.request.headers.get("user-agent", "")
    result = await page.state.upstreams.ask("leave", name, *how, agent=agent)
    if "failure" in result:
        return _show_trial(page, name, result)
    return _redirect_to_upstream(page, begun, name, result)


def _redirect_to_upstream(page: Page, begun: dict[str, Any], name: str, result: dict[str, Any]) -> Response:
    if "script" in result:
        begun |= {"is_in_app": True}
        response = _show_entrance(page, name, result, _back_to_sign_in(page, begun["next"], name, "away"))
    elif "address" in result:
        response = RedirectResponse(result["address"], 303)
    else:
        return _back_to_sign_in(page, begun["next"], name, result["outcome"])
    encrypted = page.state.ciphers.sign_in.close(begun | {"name": name, "locale": page.translate.language})
    page.cookies.set(response, for_target(GONE, result["state"]), encrypted, GONE_SECONDS)
    return response


def _show_entrance(page: Page, name: str, result: dict[str, Any], other_way: Response) -> Response:
    """Respond with the page that gets a ticket from the upstream's own app. No other page loads third-party scripts."""
    response = page.render(
        "account/external_login_entrance.html",
        headers={"Content-Security-Policy": policy_with_script(result["script"])},
        script=result["script"],
        back=f"/login/from/{name}?state={result['state']}&ticketId=",
        other_way=other_way.headers["location"],
    )
    for cookie in other_way.headers.getlist("set-cookie"):
        response.headers.append("set-cookie", cookie)
    return response


def _back_to_sign_in(page: Page, target: str, name: str, outcome: str) -> Response:
    """Redirect back to the sign-in page, which says what has happened and offers all other sign-in methods."""
    response: Response = RedirectResponse(target, 303)
    if not target.startswith(AUTHORIZATION):
        # this browser was not sent there by a sign-in page. Without a client's request, the page offers no upstream
        response = begin(page.request, WEB_CLIENT, target)
        target = response.headers["location"]
    query = "" if outcome == "declined" else f"&told={outcome}&by={name}"
    response.headers["location"] = with_next("/login", target) + query
    return response


@router.get("/login/from/{name}")
async def come_back(page: ThisPage, name: Name) -> Response:
    if is_head():
        # the code works only once, and a HEAD must not use it up
        return only_headers()
    params = {key: value[:_MAX_CALLBACK_PARAM_LENGTH] for key, value in page.request.query_params.items()}
    params = dict(list(params.items())[:_MAX_CALLBACK_PARAMS])
    cookie, begun = _begun(page, name, params)
    if "led_to" in begun:
        # this signs nobody in: the browser has the cookies of the first response
        return RedirectResponse(begun["led_to"], 303)
    target = begun["next"]
    how = {"locale": begun["locale"], "is_fresh": begun["fresh"], "is_known": cookie is not None, "look": begun["look"]}
    result = await page.state.upstreams.ask("come_back", name, params, **how)
    if "consent" in result:
        # staff need a refresh token, which this upstream gives only after it has asked them
        response = _redirect_to_upstream(page, begun, name, result["consent"])
    elif "arrived" in result or "failure" in result:
        response = _show_trial(page, name, result)
    elif "answer" in result:
        response = await _sign_in(page, name, begun, result)
    elif result["outcome"] == "elsewhere":
        # another browser was sent there, or this one has forgotten it. The person has signed in there, so a second
        # attempt needs no input
        return await _leave(page, begun | {"is_asked": True}, name)
    elif result["outcome"] == "again" and cookie is not None and "is_repeated" not in begun:
        # the browser has dropped the first response, whose request has used up the code
        response = await _leave(page, begun | {"is_repeated": True}, name)
    elif result["outcome"] == "again":
        response = RedirectResponse(url_after_sign_in(target), 303)
    else:
        response = _back_to_sign_in(page, target, name, result["outcome"])
    if cookie is not None:
        _remember_return(page, response, cookie, name)
    return response


def _remember_return(page: Page, response: Response, cookie: str, name: str) -> None:
    """Replace the state of the sign-in in its cookie with the URL to which the callback leads."""
    if "location" not in response.headers:
        page.cookies.delete(response, cookie)
        return
    returned = page.state.ciphers.sign_in.close({"name": name, "led_to": response.headers["location"]})
    page.cookies.set(response, cookie, returned, RETURNED_SECONDS)


def _show_trial(page: Page, name: str, result: dict[str, Any]) -> Response:
    """Show an operator who tries the upstream what has arrived, or why nothing has."""
    if "failure" in result:
        return page.render("account/external_login_failed.html", failure=result["failure"], name=name)
    return page.render(
        "account/external_login_trial.html", arrived=result["arrived"], warnings=result.get("warnings", ()), name=name
    )


def _begun(page: Page, name: str, params: dict[str, str]) -> tuple[str | None, dict[str, Any]]:
    """Return the name of the cookie that was set when the browser left for the upstream, and the state of the sign-in
    in it. If we have not sent this browser there, return `None` and a default state."""
    for value in params.values():
        cookie = for_target(GONE, value)
        begun = page.state.ciphers.sign_in.open(page.cookies.read(page.request, cookie))
        if begun is not None and begun.get("name") == name:
            return cookie, begun
    return None, {"next": "/", "fresh": False, "look": None, "locale": page.translate.language}


async def _sign_in(page: Page, name: str, begun: dict[str, Any], result: dict[str, Any]) -> Response:
    target, is_expected = begun["next"], "name" in begun and not begun.get("is_asked")
    request, device = url_after_sign_in(target), page.cookies.read(page.request, DEVICE)
    here = (request, page.cookies.read(page.request, SESSION), page.browser, device)
    limit: dict[str, Any] = {"max_age": begun["max_age"]} if begun.get("max_age") is not None else {}
    try:
        session = await page.rpc.call(
            identity.sign_in_by_upstream, result["answer"], CLIENT, target, is_expected, begun["fresh"], *here, **limit
        )
    except SignInRefused:
        return _back_to_sign_in(page, target, name, "code-refused")
    if session.get("refused") == "too-old":
        return await _leave(page, begun | {"fresh": True}, name)
    response = await _go_on(page, target, name, session)
    if "arrival" in session and "is_another" in begun:
        response.headers["location"] = with_next(f"{ARRIVED}?again=true", target)
    if not begun.get("is_in_app"):
        # whoever came from the upstream's app stays signed in there
        keep_upstream_session(page, response, name, result.get("session"))
    return response


async def _go_on(page: Page, target: str, name: str, session: dict[str, Any]) -> Response:
    """Lead the browser to what follows from a response of `identity`: a question, a second factor, or the page for
    which the person signs in."""
    if "refused" in session:
        return _back_to_sign_in(page, target, name, session["refused"])
    if "arrival" in session:
        response = RedirectResponse(with_next(ARRIVED, target), 303)
        page.cookies.set(response, ARRIVAL, session["arrival"], session["max_age"])
        return response
    if "pending" in session:
        response = RedirectResponse(f"/login/second?next={quote(target, safe='')}", 303)
        page.cookies.set(response, for_target(PENDING, target), session["pending"], session["max_age"])
        return response
    response = RedirectResponse(url_after_sign_in(target), 303)
    await set_session(page, response, session)
    return response


# The page that somebody sees first


@router.get(ARRIVED)
async def show_arrived(page: ThisPage, next: Next = None, again: bool = False) -> Response:  # noqa: A002
    """Show who has come back. `again` says that the person has answered "this is not me" before."""
    try:
        arrived = await page.rpc.call(identity.get_arrival, _arrival(page))
    except SessionEnded:
        return RedirectResponse(url_after_sign_in(next), 303)
    return page.render(
        "account/external_login_callback.html",
        arrived=arrived,
        match=arrived.get("match"),
        again=again,
        not_me=_not_me(page, arrived, is_again=again),
        upstream=page.translate.pick(arrived["label"]),
        action=with_next(ARRIVED, arrived["next"]),
        own_account=_own_account(arrived),
        seen=_arrival_checksum(page),
        register=with_next("/register", CONNECT),
        other=with_next("/login", arrived["next"]),
    )


def _own_account(arrived: dict[str, Any]) -> str:
    """Return the URL at which the person signs in to the account that they have, and then connects the upstream."""
    connect = f"{CONNECT}?login={arrived['upstream']}" if "upstream" in arrived else CONNECT
    return f"/login/start?fresh=true&next={quote(connect, safe='')}"


def _not_me(page: Page, arrived: dict[str, Any], *, is_again: bool) -> str:
    """Return where "this is not me" leads: to a new sign-in at the upstream, or to its sign-out if it has not asked for
    one. Inside the upstream's own app, only the person can sign out."""
    if is_again:
        return THERE if page.cookies.read(page.request, UPSTREAM_SESSION) else f"{SIGNED_OUT}?there=still"
    return with_next(f"/login/with/{arrived['upstream']}/again" if "upstream" in arrived else "/login", arrived["next"])


@router.post(ARRIVED)
async def accept_arrived(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    if not await _has_seen(page):
        return RedirectResponse(with_next(ARRIVED, next), 303)
    previous, device = page.cookies.read(page.request, SESSION), page.cookies.read(page.request, DEVICE)
    choice: dict[str, Any] = {"wants_new": True} if text_in(await page.form(), "despite") == "match" else {}
    try:
        session = await page.rpc.call(
            identity.accept_arrival, _arrival(page), page.translate.language, previous, page.browser, device, **choice
        )
    except SessionEnded:
        # the person has pressed twice and is signed in, or took too long and must sign in
        return RedirectResponse(url_after_sign_in(next), 303)
    target = session.get("next", "/")
    response = await _go_on(page, target, session.get("upstream", ""), session)
    if session.get("needs_phone") and "session" in session:
        # who loses the upstream could otherwise not recover the account
        response.headers["location"] = with_next("/login/phone", target)
    if "arrival" not in session:
        page.cookies.delete(response, ARRIVAL)
    return response


@router.get("/login/phone")
async def offer_phone(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    add = with_next(ADD_PHONE, next)
    return page.render("account/external_login_phone.html", add=add, later=url_after_sign_in(next))


def _arrival(page: Page) -> str:
    return page.cookies.read(page.request, ARRIVAL) or ""


def _arrival_checksum(page: Page) -> str:
    return hashlib.sha256(_arrival(page).encode()).hexdigest()[:16]


async def _has_seen(page: Page) -> bool:
    """Return whether the posted page has shown the person who came back from the upstream last. Since then, another
    person may have come back in another tab or by a link. Nobody must confirm an identity that they have not seen."""
    posted = await page.form()
    return not _arrival(page) or text_in(posted, "seen") == _arrival_checksum(page)


@router.get(CONNECT)
async def show_connecting(page: ThisPage) -> Response:
    return await _connecting(page)


async def _connecting(page: Page, error: str = "") -> Response:
    """Respond with the page that asks whether the person wants to connect the upstream with their account, so that they
    can sign in with it."""
    visitor = page.signed_in
    try:
        arrived = await page.rpc.call(identity.get_arrival, _arrival(page))
    except SessionEnded:
        return RedirectResponse("/account/security", 303)
    return page.render(
        "account/external_login_connect.html",
        422 if error else 200,
        upstream=page.translate.pick(arrived["label"]),
        arrived=arrived,
        seen=_arrival_checksum(page),
        account=visitor.name,
        offers_notifications=_can_notify(page, arrived),
        other=_own_account(arrived),
        fault=error,
    )


def _can_notify(page: Page, arrived: dict[str, Any]) -> bool:
    """Return whether the person came from the WeChat account that sends notifications. No other knows their OpenID."""
    settings = page.state.settings
    return bool(settings.wechat_template) and arrived.get("wechat_app_id") == settings.wechat_app_id


@router.post(CONNECT)
async def connect(page: ThisPage) -> Response:
    if not await _has_seen(page):
        return RedirectResponse(CONNECT, 303)
    wants_notifications = bool(text_in(await page.form(), "notify"))
    try:
        connected = await Owner(page, CONNECT).call(identity.connect_arrival, _arrival(page), wants_notifications)
    except InvalidInput as invalid:
        return await _connecting(page, page.translate(f"upstream.not-{invalid.faults[0]['value']}"))
    response = RedirectResponse(url_after_sign_in(connected["next"]), 303)
    page.cookies.delete(response, ARRIVAL)
    return response
