"""Signs people in with any OpenID provider (OpenID Connect Core, with a code and PKCE). Active Directory and SAML come
by a bridge that is such a provider.

Consent to offline access takes a second redirect to the upstream. OneHall needs offline access only for staff, to
recheck their roles. Only the first sign-in shows whether the person is staff, and whether the provider requires
consent. Sending `prompt=consent` for everybody would show each citizen an extra page, and would need an administrator's
approval in Entra ID.
"""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any, Final
from urllib.parse import quote, urlencode

import httpx2
from pydantic import Field, SecretStr

from onehall.contracts import identity_documents
from services.identity.authentication.upstreams.base import (
    CHECKED_ADDRESSES,
    CodeRefused,
    Declined,
    Kind,
    NotSignedIn,
    Options,
    Person,
    RefusesUs,
    SignIn,
    Unavailable,
    Unreadable,
    WrongToken,
    added,
)
from services.identity.authentication.upstreams.http_client import (
    JsonResponse,
    as_json,
    code_of,
    fetch,
    fetch_json,
    message_of,
    printable,
)
from services.identity.authentication.upstreams.id_tokens import IdTokens, is_time
from services.identity.authentication.upstreams.providers import openid_claims
from services.identity.authentication.upstreams.providers.openid_claims import find, is_true, text, values
from services.identity.authentication.upstreams.url_validation import HttpsUrl, require_https

_DISCOVERY = "/.well-known/openid-configuration"
_DISCOVERY_TTL = timedelta(hours=1)
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri")
_ANY_AGE = 365 * 24 * 3600
"""The `max_age` of an ordinary sign-in, in seconds. With it the provider must say when the person has proved who they
are (`auth_time`; OpenID Connect Core, section 2). Keycloak before 26.8 adds it to that time in 32 bits, so ten years
would overflow from 2028 on."""

_OLDEST = 10 * _ANY_AGE
_JWT = re.compile(rb"[\w-]+\.[\w-]+\.[\w-]*")
_UNAVAILABLE_ERRORS = ("temporarily_unavailable", "server_error")
_REFUSALS = ("invalid_grant", "interaction_required", "consent_required", "login_required", "access_denied")
"""The errors with which a token endpoint refuses one person's code or token. All others concern everybody."""

_EVERY: Final = "*"


class OpenIdOptions(Options):
    issuer: HttpsUrl = Field(
        description="the provider's issuer, as its discovery document writes it, or that document's URL"
    )
    client_id: str = Field(description="our client id there")
    client_secret: SecretStr | None = Field(default=None, description="our secret there")
    scope: str = Field(default="openid profile", description="the scopes to ask for")
    name_claim: str = Field(default="name", description="the claim with the person's name")
    document_claim: str = Field(default="", description="the claim with the number of the person's identity document")
    level_claim: str = Field(
        default="acr", description="the claim that says how well the person's identity was checked"
    )
    checked_levels: str = Field(
        default="",
        description=f"its values with which name and number were checked, separated by spaces; `{_EVERY}` for all",
    )
    face_levels: str = Field(default="", description="its values with which the person has shown their face")
    face_gives_level_3: bool = added(False, "whether a face that it has checked gives level 3, as a clerk's check does")
    groups_claim: str = Field(default="", description="the claim with the groups of staff")
    acr_values: str = added(
        "", "the levels to ask for, the preferred one first; many providers send no `acr` otherwise"
    )
    are_addresses_checked: bool = added(False, CHECKED_ADDRESSES)

    @property
    def source(self) -> str:
        # some providers have other ids of a person for each client (OpenID Connect Core, section 8)
        return f"{self.issuer} {self.client_id}"

    @property
    def expects_document(self) -> bool:
        return bool(self.document_claim)


class OpenId:
    def __init__(self, options: OpenIdOptions, http: httpx2.AsyncClient, now: Callable[[], datetime]) -> None:
        self._options = options
        self._http = http
        self._now = now
        self._cached_discovery: tuple[dict[str, Any], datetime] | None = None
        self._tokens = IdTokens(options.issuer, options.client_id, self._load_keys)
        self.wants_offline_access = "offline_access" in options.scope.split()
        self.reads_groups = bool(options.groups_claim)

    async def login_url(self, sign_in: SignIn) -> str:
        challenge = hashlib.sha256(sign_in.verifier.encode()).digest()
        query = {
            "response_type": "code",
            "client_id": self._options.client_id,
            "redirect_uri": sign_in.callback,
            "scope": self._options.scope,
            "state": sign_in.state,
            "nonce": sign_in.nonce,
            "code_challenge": base64.urlsafe_b64encode(challenge).rstrip(b"=").decode(),
            "code_challenge_method": "S256",
            "ui_locales": sign_in.locale,
            "max_age": "0" if sign_in.is_fresh else str(_ANY_AGE),
        }
        if sign_in.needs_consent:
            # OpenID Connect Core, section 11. The person has signed in a moment ago, so they are not asked for it again
            query |= {"prompt": "consent", "max_age": str(_ANY_AGE)}
        elif sign_in.is_fresh:
            query["prompt"] = "login"
        if self._options.acr_values:
            query["acr_values"] = self._options.acr_values
        url = (await self._discovered())["authorization_endpoint"]
        return f"{url}{'&' if '?' in url else '?'}{urlencode(query)}"

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        found = await self._discovered()
        sends_issuer = found.get("authorization_response_iss_parameter_supported") is True
        if ("iss" in params or sends_issuer) and params.get("iss") != self._options.issuer:
            # the response belongs to another provider (RFC 9207, section 2.4)
            raise CodeRefused("iss", printable(f"iss: {params.get('iss')}"))
        if "error" in params:
            raise _error_of(params["error"], message_of(params))
        if not params.get("code") or not sign_in.state:
            raise CodeRefused("missing")
        form = {
            "grant_type": "authorization_code",
            "code": params["code"],
            "redirect_uri": sign_in.callback,
            "code_verifier": sign_in.verifier,
        }
        return await self._person(await self._tokens_for(found, form), sign_in.nonce)

    async def renew(self, renewal: str) -> Person:
        form = {"grant_type": "refresh_token", "refresh_token": renewal}
        tokens = await self._tokens_for(await self._discovered(), form)
        if not isinstance(tokens.get("refresh_token"), str) or not tokens["refresh_token"]:
            tokens["refresh_token"] = renewal
        try:
            return await self._person(tokens, None)
        except NotSignedIn as error:
            error.renewal = tokens["refresh_token"]
            raise

    async def sign_out_url(self, session: str | None, back: str) -> str:
        """Return the URL that signs the person out at the provider (RP-Initiated Logout 1.0). If the provider has none,
        return `back`."""
        url = (await self._discovered()).get("end_session_endpoint")
        if not isinstance(url, str):
            return back
        query = {"client_id": self._options.client_id, "post_logout_redirect_uri": back}
        hint = {"id_token_hint": session} if session else {}
        return f"{url}{'&' if '?' in url else '?'}{urlencode(query | hint)}"

    async def health_check(self) -> None:
        """Read the discovery document and the keys, and test our secret with a code that cannot exist."""
        self._cached_discovery = None
        found = await self._discovered()
        await self._load_keys()
        try:
            await self._tokens_for(found, {"grant_type": "authorization_code", "code": "onehall"})
        except NotSignedIn as error:
            # providers refuse such a request in many ways, and only this one says something about our settings
            if error.reason == "secret":
                raise

    # Requests to the provider

    async def _discovered(self) -> dict[str, Any]:
        if self._cached_discovery is not None and self._now() < self._cached_discovery[1]:
            return self._cached_discovery[0]
        try:
            found = _content_of(await fetch_json(self._http, "GET", self._options.issuer.rstrip("/") + _DISCOVERY))
            if found.get("issuer") != self._options.issuer:
                raise Unreadable("issuer", printable(f"issuer: {found.get('issuer')}"))
            for name in _ENDPOINTS:
                _require_endpoint(found.get(name), name)
        except NotSignedIn:
            if self._cached_discovery is None:
                raise
            # what was cached an hour ago is probably still true
            found = self._cached_discovery[0]
        self._cached_discovery = (found, self._now() + _DISCOVERY_TTL)
        return found

    async def _load_keys(self) -> dict[str, Any]:
        return _content_of(await fetch_json(self._http, "GET", (await self._discovered())["jwks_uri"]))

    async def _tokens_for(self, found: dict[str, Any], form: dict[str, str]) -> dict[str, Any]:
        """Exchange a code or a refresh token for tokens. The request is never repeated, because both work only once."""
        options = self._options
        how: dict[str, Any] = {}
        if options.client_secret is None:
            form = form | {"client_id": options.client_id}
        elif "client_secret_basic" in (
            values(found, "token_endpoint_auth_methods_supported") or ["client_secret_basic"]
        ):
            # RFC 6749, section 2.3.1: both parts are form-encoded before they are joined
            how["auth"] = tuple(quote(part, safe="") for part in (options.client_id, _revealed(options)))
        else:
            form = form | {"client_id": options.client_id, "client_secret": _revealed(options)}
        response = await fetch_json(self._http, "POST", found["token_endpoint"], data=form, **how)
        # Casdoor sends errors with status 200
        if (
            response.status != httpx2.codes.OK
            or response.content.get("error")
            or response.content.get("status") == "error"
        ):
            raise _refusal_of(response, is_refresh="refresh_token" in form)
        return response.content

    async def _person(self, tokens: dict[str, Any], nonce: str | None) -> Person:
        token = tokens.get("id_token")
        claims = await self._tokens.read(token, nonce, self._now()) if isinstance(token, str) else {}
        if not claims and nonce is not None:
            raise WrongToken("missing")
        if not claims or any(find(claims, name) in (None, "") for name in self._needed_claims()):
            claims = await self._with_userinfo(claims, tokens.get("access_token"))
        elif nonce is not None and openid_claims.lacks_details(claims, self._options.name_claim):
            # the person can sign in without them
            with suppress(Unavailable, Unreadable):
                claims = await self._with_userinfo(claims, tokens.get("access_token"))
        renewal = tokens.get("refresh_token")
        return self._person_of(claims, token, renewal if isinstance(renewal, str) else None)

    def _needed_claims(self) -> list[str]:
        """Return the claims that we use. Providers may send any of them only at their userinfo endpoint."""
        options, scopes = self._options, self._options.scope.split()
        has_levels = any(levels.strip() not in ("", _EVERY) for levels in (options.checked_levels, options.face_levels))
        needed = [options.name_claim, options.document_claim, options.groups_claim]
        needed += [options.level_claim] if has_levels else []
        # OpenID Connect Core, section 5.4: these scopes ask for the claims
        needed += [claim for scope, claim in (("phone", "phone_number"), ("email", "email")) if scope in scopes]
        return [name for name in needed if name]

    async def _with_userinfo(self, claims: dict[str, Any], access_token: Any) -> dict[str, Any]:
        url = (await self._discovered()).get("userinfo_endpoint")
        if not isinstance(url, str) or not isinstance(access_token, str):
            return claims
        status, body = await fetch(self._http, "GET", url, headers={"Authorization": f"Bearer {access_token}"})
        if status == httpx2.codes.OK and _JWT.fullmatch(body.strip()):
            userinfo = await self._tokens.read_userinfo(body.strip().decode())
        else:
            userinfo = _content_of(as_json(status, body))
        subject = userinfo.get("sub")
        # OpenID Connect Core, section 5.3.4: a response about somebody else must not be used
        if not isinstance(subject, str) or not subject or claims.get("sub", subject) != subject:
            raise WrongToken("userinfo")
        return openid_claims.merge(userinfo, claims)

    def _person_of(self, claims: dict[str, Any], token: Any, renewal: str | None) -> Person:
        options = self._options
        if not claims.get("sub"):
            raise WrongToken("sub")
        levels = values(claims, options.level_claim)
        is_checked = _is_among(levels, options.checked_levels)
        number = text(claims, options.document_claim) if is_checked else ""
        return Person(
            subject=claims["sub"],
            name=openid_claims.name_of(claims, options.name_claim),
            document=identity_documents.recognized(number) if number else None,
            has_shown_face=is_checked and _is_among(levels, options.face_levels),
            phone=self._verified(claims, "phone_number"),
            email=self._verified(claims, "email"),
            signed_in_at=self._signed_in_at(claims),
            has_two_factors="mfa" in values(claims, "amr"),
            groups=values(claims, options.groups_claim),
            has_all_groups=not openid_claims.has_left_out(claims, options.groups_claim),
            their_level=" ".join(levels),
            session=token if isinstance(token, str) else None,
            renewal=renewal,
        )

    def _verified(self, claims: dict[str, Any], name: str) -> str | None:
        is_verified = self._options.are_addresses_checked and is_true(claims, f"{name}_verified")
        return text(claims, name) or None if is_verified else None

    def _signed_in_at(self, claims: dict[str, Any]) -> datetime | None:
        """Return when the person has signed in there, by our clock. Both times in the token are from the provider's
        clock, and the token was made just now."""
        issued: Any = claims.get("iat")
        signed_in: Any = claims.get("auth_time")
        if not is_time(issued) or not is_time(signed_in):
            return None
        ago = min(max(0.0, issued - signed_in), float(_OLDEST))
        return self._now() - timedelta(seconds=ago)


async def resolve_issuer(http: httpx2.AsyncClient, url: str) -> str:
    """Return the issuer whose discovery document is at `url`, which is all that some providers' consoles show. Return
    any other URL as it is."""
    if not url.endswith(_DISCOVERY):
        return url
    try:
        require_https(url)
    except ValueError:
        # the validation of the settings reports it
        return url
    issuer = url.removesuffix(_DISCOVERY)
    # the URL does not show whether the issuer ends in a slash (OpenID Connect Discovery, section 4.1)
    document = _content_of(await fetch_json(http, "GET", url))
    return f"{issuer}/" if document.get("issuer") == f"{issuer}/" else issuer


def _revealed(options: OpenIdOptions) -> str:
    return options.client_secret.get_secret_value() if options.client_secret else ""


def _require_endpoint(url: Any, name: str) -> None:
    try:
        require_https(url if isinstance(url, str) else "")
    except ValueError:
        raise Unreadable(name) from None


def _content_of(response: JsonResponse) -> dict[str, Any]:
    if response.status != httpx2.codes.OK:
        raise Unreadable(str(response.status), message_of(response.content))
    return response.content


def _is_among(levels: Collection[str], accepted: str) -> bool:
    return accepted.strip() == _EVERY or not set(levels).isdisjoint(accepted.split())


def _error_of(error: str, message: str) -> NotSignedIn:
    """Return the exception for an error with which the browser came back (RFC 6749, section 4.1.2.1)."""
    if error == "access_denied":
        return Declined(error, message)
    return Unavailable(error, message) if error in _UNAVAILABLE_ERRORS else RefusesUs(code_of(error), message)


def _refusal_of(response: JsonResponse, *, is_refresh: bool) -> NotSignedIn:
    """Return the exception for an error of the token endpoint (RFC 6749, section 5.2)."""
    error, message = code_of(response.content.get("error")), message_of(response.content)
    if error in _REFUSALS:
        return CodeRefused(error, message)
    if error == "invalid_client" or response.status == httpx2.codes.UNAUTHORIZED:
        return RefusesUs("secret", message)
    if error in _UNAVAILABLE_ERRORS or response.status == httpx2.codes.TOO_MANY_REQUESTS:
        return Unavailable(error if error in _UNAVAILABLE_ERRORS else str(response.status), message)
    if is_refresh and response.status == httpx2.codes.OK and not response.content.get("error"):
        # this is all that Casdoor says about a user who was deleted
        return CodeRefused("status-error", message)
    return RefusesUs(error, message)


KIND = Kind("openid", OpenIdOptions, OpenId)
