"""Parses and validates an authorization request (a client's request to sign a person in), before the person has to do
anything.

Requests that come with the browser and requests that the client sends directly (pushed requests) are checked in the
same way, as RFC 9126, section 2.1 requires.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import cast

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import InvalidRequestError, OAuth2Payload
from authlib.oidc.core.errors import (
    RegistrationNotSupportedError,
    RequestNotSupportedError,
    RequestURINotSupportedError,
)

from services.identity.core.clients.domain import AUTHORIZATION_CODE, Client
from services.identity.oauth import resource_indicators
from services.identity.oauth.claims_request import ClaimsRequest, parse_claims
from services.identity.oauth.domain import SignInRequirements, parse_requirements
from services.identity.oauth.endpoints import response_modes
from services.identity.oauth.grants.authorization_code import AuthorizationCodeGrant
from services.identity.oauth.http import ProviderRequest
from services.identity.oauth.id_token_hint import read_hint
from services.identity.oauth.scopes import split_scopes
from services.identity.oauth.server import Provider

_NOT_SUPPORTED = {
    "request": RequestNotSupportedError,
    "request_uri": RequestURINotSupportedError,
    "registration": RegistrationNotSupportedError,
}


@dataclass(frozen=True, slots=True)
class AuthorizationRequest:
    """A client's request to sign a person in, after it was checked. `request_id` identifies it, whether it came with
    the browser or directly from the client."""

    request: ProviderRequest
    grant: AuthorizationCodeGrant
    required: SignInRequirements
    request_id: str

    @property
    def client(self) -> Client:
        client: Client = self.request.client.registration
        return client

    @property
    def redirect_uri(self) -> str:
        return str(self.grant.redirect_uri)

    @property
    def requested_scopes(self) -> list[str]:
        """The scopes of the request that the client may have."""
        return split_scopes(self.request.scope)

    @property
    def scopes(self) -> frozenset[str]:
        """The scopes to which the person must agree. These are the requested scopes, and those that allow the claims
        that the client has requested by name."""
        return frozenset(self.requested_scopes) | self.request.claims.scopes

    @property
    def limits_login(self) -> bool:
        """Whether the client accepts only some sign-ins, for example only recent ones or only those of one person."""
        return self.required.limits_login or self.request.claims.subject is not None

    @property
    def page(self) -> dict[str, str]:
        """What the client has suggested for the pages: a user name that is filled in, and languages. It also contains
        the redirect URI."""
        hints = response_modes.page_hints(self.request.payload, "login_hint", "ui_locales")
        return {"redirect_uri": self.redirect_uri} | hints


def read(provider: Provider, request: ProviderRequest, request_id: str) -> AuthorizationRequest:
    """Parse and validate an authorization request. Raise `OAuth2Error` if it is wrong. If the client's redirect URI is
    valid, the error contains it as `redirect_uri`, so that the client can be notified."""
    request.payload.require_well_formed()
    grant = cast("AuthorizationCodeGrant", provider.get_consent_grant(request))
    try:
        required = _requirements(request.payload)
        request.claims = _claims(provider, request)
    except OAuth2Error as error:
        error.redirect_uri, error.state = grant.redirect_uri, request.payload.state
        raise
    return AuthorizationRequest(request, grant, required, request_id)


def _claims(provider: Provider, request: ProviderRequest) -> ClaimsRequest:
    client: Client = request.client.registration
    requested = parse_claims(request.payload).permitted(client.scopes)
    hint = request.payload.data.get("id_token_hint")
    if hint is None:
        return requested
    hinted = read_hint(provider.session, provider.issuer, client, hint)
    if hinted is None:
        raise InvalidRequestError("The 'id_token_hint' must be an ID token that this server has issued to this client.")
    return requested.about(hinted["sub"])


def _requirements(parameters: OAuth2Payload) -> SignInRequirements:
    response_modes.require_served(parameters)
    for name, error in _NOT_SUPPORTED.items():
        if name in parameters.data:
            raise error
    resource_indicators.require_served(parameters, AUTHORIZATION_CODE)
    try:
        return parse_requirements(parameters.data.get("prompt"), parameters.data.get("max_age"))
    except ValueError:
        raise InvalidRequestError("Invalid 'prompt' or 'max_age' in request.") from None
