"""The endpoint to which a client sends a person's browser to sign them out (OpenID Connect RP-Initiated Logout 1.0).

The gateway shows the pages. The functions here return which page it must show, or where the browser must go.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import InvalidRequestError

from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions import store as sessions_store
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.core.clients.domain import Client
from services.identity.core.encryption import hash_secret
from services.identity.oauth.endpoints import response_modes
from services.identity.oauth.http import Parameters, sanitized_url
from services.identity.oauth.id_token_hint import read_any_hint
from services.identity.oauth.server import Provider

PARAMETERS = (
    *("id_token_hint", "logout_hint", "client_id"),
    *("post_logout_redirect_uri", "state", "ui_locales"),
)

SIGN_OUT, STAY = "sign-out", "stay"
"""The two decisions that a person can make if they are asked whether to sign out."""

Page = dict[str, Any]


@dataclass(frozen=True, slots=True)
class EndSessionRequest:
    """A client's request to sign a person out. `hint` are the claims of an ID token that the client has sent to name
    the person and the session. It may have expired (RP-Initiated Logout 1.0, section 2). It is None if we cannot read
    it, and the person is then asked as if there were none. `location` is where the browser goes after the sign-out."""

    client: Client | None
    hint: dict[str, Any] | None
    redirect_uri: str | None
    location: str | None
    page: dict[str, Any]


def answer_end_session(provider: Provider, parameters: str, secret: str | None, decision: str | None) -> Page:
    """Handle a client's request to sign a person out. Return the next page: `confirm`, `stayed`, `signed-out`,
    `redirect` or `error`.

    `parameters` are those of the request, form-encoded. `decision` must come from the person themselves, on the page
    `confirm`. With `redirect`, the browser goes to `location`. With `signed-out`, the page only offers `location` as a
    link, because nothing proves that the request came from this client. With `error`, nothing has changed.
    """
    given = Parameters(parameters)
    try:
        given.require_well_formed()
        request = _read(provider, given)
    except OAuth2Error as error:
        return {"page": "error", "error": error.error, "description": error.get_error_description()}
    signed_in = sessions_store.use_browser_session(provider.session, hash_secret(secret or ""), provider.now)
    if signed_in is None or secret is None:
        return _signed_out_page(request, is_sure=request.hint is not None)
    if decision == STAY:
        return request.page | {"page": "stayed"}
    # if the client has not named this person and this session, anybody may have made the request, so ask the person
    # (RP-Initiated Logout 1.0, section 2)
    if decision != SIGN_OUT and not _is_meant(provider, request, signed_in):
        return request.page | {"page": "confirm", "username": signed_in.account.shown, "fields": _fields(given)}
    sessions.sign_out(provider.tx, secret)
    return _signed_out_page(request, is_sure=True)


def _read(provider: Provider, given: Parameters) -> EndSessionRequest:
    named = given.data.get("id_token_hint")
    hint = read_any_hint(provider.session, provider.issuer, named) if named is not None else None
    client = _client(provider, given.data.get("client_id"), hint)
    uri = given.data.get("post_logout_redirect_uri")
    if named is not None and hint is None and client is None:
        # only the unreadable token says who asks. Whoever wants to sign out on a shared computer must still be able to
        uri = None
    # the client must have registered exactly this URI (section 3.1; RFC 9700, section 4.11)
    if uri is not None and (client is None or uri not in client.post_logout_uris):
        raise InvalidRequestError(
            f"The post_logout_redirect_uri {sanitized_url(uri)} is not registered, or no client is named."
        )
    state = [("state", given.state)] if given.state else []
    page = {
        "client": client.name if client else None,
        "redirect_uri": uri,
        **response_modes.page_hints(given, "ui_locales"),
    }
    return EndSessionRequest(client, hint, uri, response_modes.with_parameters(uri, state) if uri else None, page)


def _client(provider: Provider, client_id: str | None, hint: dict[str, Any] | None) -> Client | None:
    """Return the client that asks to sign the person out, or None if the request names none. If it names a client and
    contains an ID token, the token must have been issued to this client (RP-Initiated Logout 1.0, section 2)."""
    if hint is not None and client_id not in (None, hint["aud"]):
        raise InvalidRequestError("The 'id_token_hint' was issued to another client.")
    name = client_id if hint is None else hint["aud"]
    if name is None:
        return None
    client = provider.query_client(name)
    if client is None:
        raise InvalidRequestError("There is no such client.")
    return client.registration


def _is_meant(provider: Provider, request: EndSessionRequest, signed_in: BrowserSession) -> bool:
    """Return whether the client has proved with an ID token that it means this person and this session. If not, the
    person is asked first. Otherwise any website could sign people out."""
    if request.client is None or request.hint is None or signed_in.sid is None:
        return False
    subjects, client = provider.issuer.subjects, request.client
    mine = (subjects.seen_by(client, signed_in.account.subject), subjects.session_seen_by(client, signed_in.sid))
    return mine == (request.hint.get("sub"), request.hint.get("sid"))


def _signed_out_page(request: EndSessionRequest, *, is_sure: bool) -> Page:
    """Return the page after the sign-out. The browser goes to the client only with `is_sure`, which says that the
    request really came from there. Otherwise anybody could have made the link (RP-Initiated Logout 1.0, section 3), so
    the page only shows the client's URI as a link."""
    page = "redirect" if is_sure and request.location else "signed-out"
    return request.page | {"page": page, "location": request.location}


def _fields(given: Parameters) -> list[list[str]]:
    return [[name, given.data[name]] for name in PARAMETERS if name in given.data]
