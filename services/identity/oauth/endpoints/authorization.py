"""The authorization endpoint, to which clients send a person's browser to sign in (RFC 6749, section 3.1; OpenID
Connect Core, section 3.1.2).

The gateway shows the pages. The functions here return which page it must show, or where the browser must go.
"""

from __future__ import annotations

from typing import Any

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import AccessDeniedError, InvalidRequestError
from authlib.oidc.core.errors import ConsentRequiredError, LoginRequiredError

from services.identity.assurance import IN_PERSON
from services.identity.auth_factors.sign_in_methods import get_fresh_ways
from services.identity.encryption import hash_secret
from services.identity.oauth import store as oauth_store
from services.identity.oauth.domain import is_login_fresh, needs_consent
from services.identity.oauth.endpoints import authorization_request, pushed_requests, response_modes
from services.identity.oauth.endpoints.authorization_request import AuthorizationRequest
from services.identity.oauth.http import HttpRequest, ProviderRequest
from services.identity.oauth.server import Provider
from services.identity.sessions import store as sessions
from services.identity.sessions.domain import BrowserSession
from services.identity.upstreams import login_buttons

Page = dict[str, Any]


class DemandUnmet(OAuth2Error):
    """The client requires a level of assurance (an essential `acr`) that this person cannot reach (OpenID Connect Core,
    section 5.5.1.1). The error code is from OpenID Connect Core Error Code unmet_authentication_requirements 1.0."""

    error = "unmet_authentication_requirements"
    description = "The account has none of the levels of assurance that are asked for."


def answer_authorization(provider: Provider, url: str, session_secret: str | None, decision: str | None) -> Page:
    """Handle an authorization request. Return the page that the person must see next (`login`, `step_up`, `consent` or
    `error`), or a response for the client (`response_modes.response_page`). From the page `error`, the browser never
    goes on to the client."""
    brought = ProviderRequest(HttpRequest("GET", url, {}))
    browser = hash_secret(session_secret or "")
    if not pushed_requests.is_pushed(brought):
        return _answer_request(provider, brought, brought, browser, decision)
    try:
        request = pushed_requests.open_pushed(provider, brought)
    except OAuth2Error as error:
        answered = pushed_requests.first_answer(provider, brought, browser) if decision else None
        return answered or _refuse(provider, brought, error)
    page = _answer_request(provider, request, brought, browser, decision)
    if page["page"] in response_modes.TO_CLIENT:
        pushed_requests.spend(provider, brought, page, browser if decision else None)
    return page


def _answer_request(
    provider: Provider, request: ProviderRequest, brought: ProviderRequest, browser: str, decision: str | None
) -> Page:
    try:
        brought.payload.require_well_formed()
        asked = authorization_request.read(provider, request, brought.payload.fingerprint)
        _require_pushed(asked, brought)
        return _answer(provider, asked, browser, decision)
    except OAuth2Error as error:
        return _refuse(provider, request, error)


def _require_pushed(asked: AuthorizationRequest, brought: ProviderRequest) -> None:
    """Refuse a request that comes with the browser, if the client has registered that it always sends its requests
    directly to the provider (pushed authorization requests, RFC 9126, section 6)."""
    if asked.client.require_par and not pushed_requests.is_pushed(brought):
        raise _told(asked, InvalidRequestError("This client must push its requests (RFC 9126)."))


def _answer(provider: Provider, asked: AuthorizationRequest, secret_hash: str, decision: str | None) -> Page:
    try:
        # lock the row of the session, so that two requests at the same time cannot both use one sign-in, and so that
        # whoever ends the session also ends what its person allows a client now
        lock = asked.limits_login or decision is not None
        signed_in = sessions.use_browser_session(provider.session, secret_hash, provider.now, lock=lock)
        if signed_in is None or not _is_accepted(provider, asked, signed_in):
            return _login_page(provider, asked, signed_in)
        if decision != "deny" and (step := _step_up(asked, signed_in, decision)) is not None:
            return asked.page | {"page": "step_up", "level": step, "is_required": asked.request.claims.must_reach}
        if decision != "deny" and not _is_agreed(provider, asked, signed_in, decision):
            return _consent_page(provider, asked, signed_in)
        if asked.limits_login:
            # the sign-in counts only once. If the same URL is opened again later, the person must sign in again
            sessions.spend_sign_in(provider.session, secret_hash, asked.request_id)
        if decision == "deny":
            raise AccessDeniedError
        code = asked.grant.create_authorization_response(asked.grant.redirect_uri, signed_in)
    except OAuth2Error as error:
        raise _told(asked, error) from None
    return _return(provider, asked.request, asked.grant.redirect_uri, [("code", code)])


def _is_accepted(provider: Provider, asked: AuthorizationRequest, signed_in: BrowserSession) -> bool:
    """Return whether the client accepts the person's browser session."""
    if _is_wanted(provider, asked, signed_in):
        return is_login_fresh(asked.required, signed_in, asked.request_id, provider.now)
    if signed_in.signed_in_for == asked.request_id:
        # we have already asked for a sign-in, but another person signed in again
        raise LoginRequiredError
    return False


def _is_wanted(provider: Provider, asked: AuthorizationRequest, signed_in: BrowserSession) -> bool:
    """Return whether the person who is signed in is the one whom the client has named. If it has named nobody, return
    True."""
    seen = provider.issuer.subjects.seen_by(asked.client, signed_in.account.subject)
    return asked.request.claims.subject in (None, seen)


def _login_page(provider: Provider, asked: AuthorizationRequest, signed_in: BrowserSession | None) -> Page:
    """Return the sign-in page. If the client does not allow one (`prompt=none`), raise `LoginRequiredError`.

    If somebody is signed in and must do so again, `owner` says which sign-in methods can succeed for their account.
    """
    required = asked.required
    if required.is_silent:
        raise LoginRequiredError
    # an upstream would send the same wrong person again
    needs_fresh = required.demands_login or (signed_in is not None and not _is_wanted(provider, asked, signed_in))
    page = (
        {"page": "login"}
        | asked.page
        | login_buttons.offered(provider.session, needs_fresh=needs_fresh, max_age=required.max_age)
    )
    if signed_in is not None and required.demands_login and login_buttons.are_there(provider.session):
        page["owner"] = get_fresh_ways(provider.tx, signed_in.account)
    return page


def _step_up(asked: AuthorizationRequest, signed_in: BrowserSession, decision: str | None) -> int | None:
    """Return the level of assurance that the person should reach for this client, or None if they can continue.

    If the client only prefers a level (`acr_values`, OpenID Connect Core, section 3.1.2.1), the person is asked once
    and may continue without it. If the client requires a level (an essential `acr`, section 5.5.1.1), the person must
    reach it.
    """
    claims = asked.request.claims
    step = claims.step_from(signed_in.level)
    if step is None:
        return None
    can_ask = step <= IN_PERSON and not asked.required.is_silent
    if claims.must_reach and not can_ask:
        raise DemandUnmet
    return step if can_ask and (claims.must_reach or decision is None) else None


def _is_agreed(
    provider: Provider, asked: AuthorizationRequest, signed_in: BrowserSession, decision: str | None
) -> bool:
    """Return whether the person has consented that the client gets what it asks for. If not, they must see the consent
    page. What they agree to now is saved together with what they agreed to before."""
    session, subject, client = provider.session, signed_in.account.subject, asked.client
    # first-party clients need no consent
    granted = frozenset() if client.first_party else oauth_store.get_consent(session, subject, client.id)
    if not needs_consent(client, asked.required, asked.scopes, granted):
        return True
    if decision == "allow":
        oauth_store.save_consent(session, subject, client.id, asked.scopes | granted, provider.now)
        return True
    if asked.required.is_silent:
        raise ConsentRequiredError
    return False


def _consent_page(provider: Provider, asked: AuthorizationRequest, signed_in: BrowserSession) -> Page:
    scopes = asked.request.scope.split()
    opened = provider.issuer.opens(asked.client, signed_in.account, signed_in.amr)
    return asked.page | {
        **opened,
        "page": "consent",
        "client": asked.client.name,
        "scopes": [*scopes, *sorted(asked.scopes - set(scopes))],
        "username": signed_in.account.shown,
    }


def _told(asked: AuthorizationRequest, error: OAuth2Error) -> OAuth2Error:
    """Add the client's redirect URI and the `state` of its request to the error. With these, the browser can take the
    error to the client."""
    error.redirect_uri, error.state = asked.grant.redirect_uri, asked.request.payload.state
    return error


def _refuse(provider: Provider, request: ProviderRequest, error: OAuth2Error) -> Page:
    """Return the response to a request that was refused. Normally the browser takes the error to the client. If the
    client is unknown or its redirect URI is wrong, the error is shown to the person instead (RFC 6749, section
    4.1.2.1)."""
    if not error.redirect_uri:
        return {"page": "error", "error": error.error, "description": error.get_error_description()}
    told = [pair for pair in error.get_body() if pair[0] != "state"]
    return _return(provider, request, error.redirect_uri, told)


def _return(provider: Provider, request: ProviderRequest, redirect_uri: str, answered: list[tuple[str, str]]) -> Page:
    """Return a response that the browser takes to the client."""
    state = request.payload.state
    # every response names the provider (`iss`), also an error (RFC 9207, section 2)
    answered = [*answered, *([("state", state)] if state else []), ("iss", provider.issuer.url)]
    return response_modes.answer(request.payload, redirect_uri, answered)
