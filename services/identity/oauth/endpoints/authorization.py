"""The authorization endpoint, to which clients send a person's browser to sign in (RFC 6749, section 3.1; OpenID
Connect Core, section 3.1.2).

The gateway shows the pages. The functions here return which page it must show, or where the browser must go.
"""

from __future__ import annotations

from typing import Any

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import AccessDeniedError, InvalidRequestError
from authlib.oidc.core.errors import ConsentRequiredError, LoginRequiredError

from onehall.contracts.actors import REPORT_SCOPE, SILENT
from services.identity.authentication.auth_factors.sign_in_methods import get_reauthentication_methods
from services.identity.authentication.sessions import store as sessions
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.authentication.upstreams import login_buttons
from services.identity.core.assurance import CHECKED, IN_PERSON
from services.identity.core.encryption import hash_secret
from services.identity.oauth import report_consents
from services.identity.oauth import store as oauth_store
from services.identity.oauth.domain import is_login_fresh, needs_consent
from services.identity.oauth.endpoints import authorization_request, pushed_requests, response_modes
from services.identity.oauth.endpoints.authorization_request import AuthorizationRequest
from services.identity.oauth.http import HttpRequest, ProviderRequest
from services.identity.oauth.server import Provider

Page = dict[str, Any]

_STAFF_CHANNEL = "hall"


class UnmetAuthenticationRequirements(OAuth2Error):
    """The client requires a level of assurance (an essential `acr`) that this person cannot reach (OpenID Connect Core,
    section 5.5.1.1). The error code is from OpenID Connect Core Error Code unmet_authentication_requirements 1.0."""

    error = "unmet_authentication_requirements"
    description = "The account has none of the levels of assurance that are asked for."


def answer_authorization(provider: Provider, url: str, session_secret: str | None, decision: str | None) -> Page:
    """Handle an authorization request. Return the page that the person must see next (`login`, `step_up`, `consent` or
    `error`), or a response for the client (`response_modes.response_page`). From the page `error`, the browser never
    goes on to the client."""
    browser_request = ProviderRequest(HttpRequest("GET", url, {}))
    browser = hash_secret(session_secret or "")
    if not pushed_requests.is_pushed(browser_request):
        return _handle_request(provider, browser_request, browser_request, browser, decision)
    try:
        request = pushed_requests.open_pushed(provider, browser_request)
    except OAuth2Error as error:
        repeated = pushed_requests.first_response(provider, browser_request, browser) if decision else None
        return repeated or _refuse(provider, browser_request, error)
    page = _handle_request(provider, request, browser_request, browser, decision)
    if page["page"] in response_modes.TO_CLIENT:
        pushed_requests.spend(provider, browser_request, page, browser if decision else None)
    return page


def _handle_request(
    provider: Provider, request: ProviderRequest, browser_request: ProviderRequest, browser: str, decision: str | None
) -> Page:
    try:
        browser_request.payload.require_well_formed()
        auth_request = authorization_request.read(provider, request, browser_request.payload.fingerprint)
        _require_pushed(auth_request, browser_request)
        return _authorize(provider, auth_request, browser, decision)
    except OAuth2Error as error:
        return _refuse(provider, request, error)


def _require_pushed(auth_request: AuthorizationRequest, browser_request: ProviderRequest) -> None:
    """Refuse a request that comes with the browser, if the client has registered that it always sends its requests
    directly to the provider (pushed authorization requests, RFC 9126, section 6)."""
    if auth_request.client.require_par and not pushed_requests.is_pushed(browser_request):
        raise _with_redirect(auth_request, InvalidRequestError("This client must push its requests (RFC 9126)."))


def _authorize(provider: Provider, auth_request: AuthorizationRequest, secret_hash: str, decision: str | None) -> Page:
    try:
        # lock the row of the session, so that two requests at the same time cannot both use one sign-in, and so that
        # whoever ends the session also ends what its person allows a client now
        lock = auth_request.limits_login or decision is not None
        signed_in = sessions.use_browser_session(provider.session, secret_hash, provider.now, lock=lock)
        if signed_in is None or not _is_accepted(provider, auth_request, signed_in):
            return _login_page(provider, auth_request, signed_in)
        if decision != "deny" and (step := _step_up(auth_request, signed_in, decision)) is not None:
            return auth_request.page | {
                "page": "step_up",
                "level": step,
                "is_required": auth_request.request.claims.must_reach,
            }
        if decision != "deny" and not _has_consent(provider, auth_request, signed_in, decision):
            return _consent_page(provider, auth_request, signed_in)
        if auth_request.limits_login:
            # the sign-in counts only once. If the same URL is opened again later, the person must sign in again
            sessions.spend_sign_in(provider.session, secret_hash, auth_request.request_id)
        if decision == "deny":
            raise AccessDeniedError
        if REPORT_SCOPE in auth_request.scopes:
            report_consents.save_reported_sub(provider, auth_request.client, signed_in.account.subject)
        code = auth_request.grant.issue_code(signed_in)
    except OAuth2Error as error:
        raise _with_redirect(auth_request, error) from None
    return _respond(provider, auth_request.request, auth_request.redirect_uri, [("code", code)])


def _is_accepted(provider: Provider, auth_request: AuthorizationRequest, signed_in: BrowserSession) -> bool:
    """Return whether the client accepts the person's browser session."""
    if _is_requested_person(provider, auth_request, signed_in):
        if _needs_usual_sign_in(auth_request, signed_in):
            return False
        return is_login_fresh(auth_request.required, signed_in, auth_request.request_id, provider.now)
    if signed_in.signed_in_for == auth_request.request_id:
        # we have already asked for a sign-in, but another person signed in again
        raise LoginRequiredError
    return False


def _needs_usual_sign_in(auth_request: AuthorizationRequest, signed_in: BrowserSession) -> bool:
    """Return whether the account has what the client asks for, but its silent sign-in has not. The person must then not
    be sent to a counter."""
    if SILENT not in signed_in.amr:
        return False
    if auth_request.client.channel == _STAFF_CHANNEL:
        return True
    claims = auth_request.request.claims
    if auth_request.required.is_silent and not claims.must_reach:
        return False
    return claims.step_from(signed_in.level) is not None and claims.step_from(signed_in.account.assurance) is None


def _is_requested_person(provider: Provider, auth_request: AuthorizationRequest, signed_in: BrowserSession) -> bool:
    """Return whether the person who is signed in is the one whom the client has named. If it has named nobody, return
    True."""
    seen = provider.issuer.subjects.seen_by(auth_request.client, signed_in.account.subject)
    return auth_request.request.claims.subject in (None, seen)


def _login_page(provider: Provider, auth_request: AuthorizationRequest, signed_in: BrowserSession | None) -> Page:
    """Return the sign-in page. If the client does not allow one (`prompt=none`), raise `LoginRequiredError`.

    If somebody is signed in and must do so again, `owner` says which sign-in methods can succeed for their account.
    """
    required = auth_request.required
    if required.is_silent:
        raise LoginRequiredError
    # an upstream would send the same wrong person again
    needs_fresh = required.demands_login or (
        signed_in is not None and not _is_requested_person(provider, auth_request, signed_in)
    )
    is_level_enough = auth_request.request.claims.step_from(CHECKED) is None
    allows_silent = is_level_enough and auth_request.client.channel != _STAFF_CHANNEL
    page = (
        {"page": "login"}
        | auth_request.page
        | login_buttons.offered(
            provider.session, needs_fresh=needs_fresh, max_age=required.max_age, allows_silent=allows_silent
        )
    )
    if signed_in is not None and required.demands_login and login_buttons.any_exist(provider.session):
        page["owner"] = get_reauthentication_methods(provider.tx, signed_in.account)
    if signed_in is not None and SILENT in signed_in.amr:
        page["was_silent"] = True
    return page


def _step_up(auth_request: AuthorizationRequest, signed_in: BrowserSession, decision: str | None) -> int | None:
    """Return the level of assurance that the person should reach for this client, or None if they can continue.

    If the client only prefers a level (`acr_values`, OpenID Connect Core, section 3.1.2.1), the person is asked once
    and may continue without it. If the client requires a level (an essential `acr`, section 5.5.1.1), the person must
    reach it.
    """
    claims = auth_request.request.claims
    step = claims.step_from(signed_in.level)
    if step is None:
        return None
    can_ask = step <= IN_PERSON and not auth_request.required.is_silent
    if claims.must_reach and not can_ask:
        raise UnmetAuthenticationRequirements
    return step if can_ask and (claims.must_reach or decision is None) else None


def _has_consent(
    provider: Provider, auth_request: AuthorizationRequest, signed_in: BrowserSession, decision: str | None
) -> bool:
    """Return whether the person has consented that the client gets what it asks for. If not, they must see the consent
    page. What they agree to now is saved together with what they agreed to before."""
    session, subject, client = provider.session, signed_in.account.subject, auth_request.client
    # people cannot withdraw a consent for a first-party client, so none is remembered
    granted = frozenset() if client.first_party else oauth_store.get_consent(session, subject, client.id)
    if not needs_consent(client, auth_request.required, auth_request.scopes, granted):
        return True
    if decision == "allow":
        oauth_store.save_consent(session, subject, client.id, auth_request.scopes | granted, provider.now)
        return True
    if auth_request.required.is_silent:
        raise ConsentRequiredError
    return False


def _consent_page(provider: Provider, auth_request: AuthorizationRequest, signed_in: BrowserSession) -> Page:
    scopes = auth_request.requested_scopes
    opened = provider.issuer.extra_permissions(auth_request.client, signed_in.account, signed_in.amr)
    return auth_request.page | {
        **opened,
        "page": "consent",
        "client": auth_request.client.name,
        "scopes": [*scopes, *sorted(auth_request.scopes - set(scopes))],
        "username": signed_in.account.shown,
    }


def _with_redirect(auth_request: AuthorizationRequest, error: OAuth2Error) -> OAuth2Error:
    """Add the client's redirect URI and the `state` of its request to the error. With these, the browser can take the
    error to the client."""
    error.redirect_uri, error.state = auth_request.redirect_uri, auth_request.request.payload.state
    return error


def _refuse(provider: Provider, request: ProviderRequest, error: OAuth2Error) -> Page:
    """Return the response to a request that was refused. Normally the browser takes the error to the client. If the
    client is unknown or its redirect URI is wrong, the error is shown to the person instead (RFC 6749, section
    4.1.2.1)."""
    if not error.redirect_uri:
        return {"page": "error", "error": error.error, "description": error.get_error_description()}
    params = [pair for pair in error.get_body() if pair[0] != "state"]
    return _respond(provider, request, error.redirect_uri, params)


def _respond(provider: Provider, request: ProviderRequest, redirect_uri: str, params: list[tuple[str, str]]) -> Page:
    """Return a response that the browser takes to the client."""
    state = request.payload.state
    # every response names the provider (`iss`), also an error (RFC 9207, section 2)
    params = [*params, *([("state", state)] if state else []), ("iss", provider.issuer.url)]
    return response_modes.response_page(request.payload, redirect_uri, params)
