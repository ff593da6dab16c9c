"""The endpoints of the OAuth and OpenID Connect provider. `identity` implements them: this module forwards requests as
plain data, and turns the results into responses or pages."""

from __future__ import annotations

from typing import Any
from urllib.parse import quote, urlencode, urlsplit

from fastapi import HTTPException, Request
from starlette.responses import JSONResponse, RedirectResponse, Response

from gateway.auth.sessions import SESSION
from gateway.http.content_security_policy import policy_for_redirect
from gateway.http.head_requests import is_head
from gateway.http.lazy_routes import Router
from gateway.pages.auth import end_session
from gateway.pages.auth.scope_descriptions import describe_scopes
from gateway.rpc.methods import identity
from gateway.web.csrf_and_security_headers import is_cross_site
from gateway.web.error_handlers import error_response
from gateway.web.page import Page, ThisPage
from gateway.web.problems import CROSS_SITE
from gateway.web.redirects import MAX_URL_LENGTH
from gateway.web.state import get_state

router = Router(include_in_schema=False)
router.add_api_route(end_session.PATH, end_session.ask_to_sign_out, methods=["GET"])
router.add_api_route(end_session.PATH, end_session.sign_out_by_post, methods=["POST"])

TTL_SECONDS = 1.0
"""How long the gateway caches a response that is the same for everybody, such as the provider's public keys. `identity`
caches the keys that it has read for the same time."""

FORWARDED = ("authorization", "content-type", "accept", "dpop")
NOT_FORWARDED_BACK = ("content-length", "connection", "transfer-encoding")
DISCOVERY = ("/.well-known/openid-configuration", "/.well-known/oauth-authorization-server")

DECISIONS = ("allow", "deny", "skip")


def external_url(request: Request) -> str:
    """Return the public URL of the request, with the query exactly as it was sent."""
    query = request.scope["query_string"].decode("latin-1")
    base = get_state(request).settings.base_url + request.url.path
    return f"{base}?{query}" if query else base


async def forward(request: Request, endpoint: str) -> Response:
    # a header that is sent twice becomes a list (RFC 9110, section 5.3), so that identity sees that it was sent twice
    sent = {name: request.headers.getlist(name) for name in FORWARDED}
    headers = {name.title(): ", ".join(values) for name, values in sent.items() if values}
    try:
        body = (await request.body()).decode()
    except UnicodeDecodeError:
        # RFC 6749, appendix B: "encoded using the UTF-8 character encoding scheme"
        return JSONResponse({"error": "invalid_request", "error_description": "The body must be in UTF-8."}, 400)
    result = await get_state(request).rpc.call(
        identity.answer_protocol, endpoint, request.method, external_url(request), headers, body
    )
    return _response(result)


def _response(result: dict[str, Any]) -> Response:
    response = Response(result["body"], status_code=result["status"])
    for name, value in result["headers"]:
        if name.lower() not in NOT_FORWARDED_BACK:
            response.headers[name] = value
    return response


@router.get(DISCOVERY[0])
@router.get(DISCOVERY[1])
async def discovery_endpoint(request: Request) -> Response:
    return await _published(request, "configuration")


@router.get("/oauth/jwks")
async def jwks_endpoint(request: Request) -> Response:
    return await _published(request, "jwks")


async def _published(request: Request, endpoint: str) -> Response:
    """Return a response of `identity` that is the same for everybody. Others may cache it for five minutes
    (`Cache-Control`), but the gateway caches it for `TTL_SECONDS` only."""
    url = get_state(request).settings.base_url + request.url.path
    result = await get_state(request).published.get(
        endpoint, lambda: get_state(request).rpc.call(identity.answer_protocol, endpoint, "GET", url, {}, "")
    )
    return _response(result)


@router.post("/oauth/token")
async def token_endpoint(request: Request) -> Response:
    return await forward(request, "token")


@router.post("/oauth/revoke")
async def revocation_endpoint(request: Request) -> Response:
    return await forward(request, "revoke")


@router.post("/oauth/introspect")
async def introspection_endpoint(request: Request) -> Response:
    return await forward(request, "introspect")


@router.post("/oauth/par")
async def pushed_authorization_endpoint(request: Request) -> Response:
    return await forward(request, "par")


@router.post("/oauth/device_authorization")
async def device_authorization_endpoint(request: Request) -> Response:
    return await forward(request, "device_authorization")


@router.post("/oauth/register")
async def registration_endpoint(request: Request) -> Response:
    return await forward(request, "register")


@router.api_route("/oauth/register/{client_id}", methods=["GET", "PUT", "DELETE"])
async def client_configuration_endpoint(request: Request) -> Response:
    return await forward(request, "registration")


@router.api_route("/oauth/userinfo", methods=["GET", "POST"])
async def userinfo_endpoint(request: Request) -> Response:
    return await forward(request, "userinfo")


@router.get("/oauth/authorize")
async def authorize(page: ThisPage) -> Response:
    return await _authorize(page, None)


@router.post("/oauth/authorize")
async def decide(page: ThisPage) -> Response:
    """Take the person's decision from the consent page. The page posts it to the same path and query as the client's
    request."""
    form = await page.form()
    if "decision" not in form:
        # OpenID Connect Core, section 3.1.2.1: a client may post its request. After this redirect, the browser sends
        # cookies
        request_as_query = urlencode([*page.request.query_params.multi_items(), *form.multi_items()])
        if len(request_as_query) > MAX_URL_LENGTH:
            raise HTTPException(414)
        return RedirectResponse(f"/oauth/authorize?{request_as_query}", 303)
    if is_cross_site(page.request, page.state.settings.base_url):
        return error_response(page.request, CROSS_SITE)
    decision = form["decision"]
    return await _authorize(page, str(decision) if decision in DECISIONS else None)


async def _authorize(page: Page, decision: str | None) -> Response:
    request = page.request
    # a HEAD opens no page, so it must not get an authorization code
    session = None if is_head() else page.cookies.read(request, SESSION)
    outcome = await page.rpc.call(identity.answer_authorization, external_url(request), session, decision)
    query = request.scope["query_string"].decode("latin-1")
    page.use_ui_locales(outcome.get("ui_locales"))
    if (response := redirect_to_client(page, outcome)) is not None:
        return response
    match outcome["page"]:
        case "login":
            return RedirectResponse(f"/login?next={quote(f'/oauth/authorize?{query}', safe='')}", 303)
        case "step_up":
            policy = {"Content-Security-Policy": policy_for_redirect(outcome["redirect_uri"])}
            return page.render(
                "auth/step_up.html", headers=policy, step=outcome, query=query, ways=_step_up_url(outcome, query)
            )
        case "consent":
            policy = {"Content-Security-Policy": policy_for_redirect(outcome["redirect_uri"])}
            return page.render(
                "auth/consent.html", headers=policy, consent=describe_scopes(outcome), host=_host(outcome), query=query
            )
        case _:
            return page.render("auth/authorization_error.html", status=400, error=outcome)


def redirect_to_client(page: Page, outcome: dict[str, Any]) -> Response | None:
    """Return the response that sends the browser back to the OAuth client. Return `None` if the person has to see a
    page first, such as the consent page."""
    if outcome["page"] == "redirect":
        # RFC 9700, section 4.12: 303 after a post, so that the browser does not post the form to the client
        status = 302 if page.request.method == "GET" else 303
        return Response(status_code=status, headers={"Location": outcome["location"]})
    if outcome["page"] == "form_post":
        policy = {"Content-Security-Policy": policy_for_redirect(outcome["action"])}
        return page.render("auth/form_post.html", headers=policy, action=outcome["action"], fields=outcome["fields"])
    return None


def _step_up_url(outcome: dict[str, Any], query: str) -> str:
    """Return the URL of the page that explains how to reach the level of identity assurance that the client needs. The
    page then leads back to the client's request."""
    back = quote(f"/oauth/authorize?{query}", safe="")
    return f"/account/assurance?level={outcome['level']}&next={back}"


def _host(outcome: dict[str, Any]) -> str | None:
    """Return the host of the client's redirect URI, which the page shows. Return `None` if the URI belongs to an
    app."""
    url = urlsplit(outcome["redirect_uri"])
    return url.netloc if url.scheme in ("http", "https") else None
