"""Signs people in with any OpenID provider (OpenID Connect Core, with a code and PKCE). Active Directory and SAML come
by a bridge that is such a provider."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import Any, Final
from urllib.parse import quote, urlencode

import httpx2
from pydantic import Field, SecretStr

from contracts import identity_documents
from services.identity.upstreams.addresses import Address, require_sealed_way
from services.identity.upstreams.asking import Answer, ask, code_of
from services.identity.upstreams.base import (
    Away,
    CodeRefused,
    Declined,
    Kind,
    NotSignedIn,
    Options,
    Person,
    RefusesUs,
    SignIn,
    Unreadable,
    WrongToken,
    added,
)
from services.identity.upstreams.id_tokens import IdTokens, is_time

_DISCOVERY = "/.well-known/openid-configuration"
_KNOWN_FOR = timedelta(hours=1)
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri")
_ANY_AGE = 10 * 365 * 24 * 3600
"""The `max_age` of an ordinary sign-in, in seconds. It refuses nobody. But with it the provider must say when the
person has proved who they are (`auth_time`; OpenID Connect Core, section 2)."""

_AWAY = ("temporarily_unavailable", "server_error")
_EVERY: Final = "*"


class OpenIdOptions(Options):
    issuer: Address = Field(description="the provider's issuer, as its discovery document writes it")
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

    @property
    def source(self) -> str:
        # some providers have other ids of a person for each client (OpenID Connect Core, section 8)
        return f"{self.issuer} {self.client_id}"


class OpenId:
    def __init__(self, options: OpenIdOptions, http: httpx2.AsyncClient, now: Callable[[], datetime]) -> None:
        self._options = options
        self._http = http
        self._now = now
        self._known: tuple[dict[str, Any], datetime] | None = None
        self._tokens = IdTokens(options.issuer, options.client_id, self._load_keys)

    async def address_for(self, sign_in: SignIn) -> str:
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
        if sign_in.is_fresh:
            query["prompt"] = "login"
        address = (await self._discovered())["authorization_endpoint"]
        return f"{address}{'&' if '?' in address else '?'}{urlencode(query)}"

    async def person_of(self, sign_in: SignIn, answer: Mapping[str, str]) -> Person:
        found = await self._discovered()
        says_issuer = found.get("authorization_response_iss_parameter_supported") is True
        if ("iss" in answer or says_issuer) and answer.get("iss") != self._options.issuer:
            # the answer belongs to another provider (RFC 9207, section 2.4)
            raise CodeRefused("iss")
        if "error" in answer:
            raise _error_of(answer["error"])
        if not answer.get("code") or not sign_in.state:
            raise CodeRefused("missing")
        form = {
            "grant_type": "authorization_code",
            "code": answer["code"],
            "redirect_uri": sign_in.callback,
            "code_verifier": sign_in.verifier,
        }
        return await self._person(await self._tokens_for(found, form), sign_in.nonce)

    async def renew(self, renewal: str) -> Person:
        form = {"grant_type": "refresh_token", "refresh_token": renewal}
        tokens = await self._tokens_for(await self._discovered(), form)
        return await self._person({"refresh_token": renewal} | tokens, None)

    async def sign_out_address(self, session: str | None, back: str) -> str:
        """Return the address that signs the person out at the provider (RP-Initiated Logout 1.0). If the provider has
        none, return `back`."""
        address = (await self._discovered()).get("end_session_endpoint")
        if not isinstance(address, str):
            return back
        query = {"client_id": self._options.client_id, "post_logout_redirect_uri": back}
        hint = {"id_token_hint": session} if session else {}
        return f"{address}{'&' if '?' in address else '?'}{urlencode(query | hint)}"

    async def look(self) -> None:
        self._known = None
        await self._discovered()
        await self._load_keys()

    # What the provider answers

    async def _discovered(self) -> dict[str, Any]:
        if self._known is not None and self._now() < self._known[1]:
            return self._known[0]
        try:
            found = _content_of(await ask(self._http, "GET", self._options.issuer.rstrip("/") + _DISCOVERY))
            if found.get("issuer") != self._options.issuer:
                raise Unreadable("issuer")
            for name in _ENDPOINTS:
                _require_endpoint(found.get(name), name)
        except NotSignedIn:
            if self._known is None:
                raise
            # what was known an hour ago is probably still true
            found = self._known[0]
        self._known = (found, self._now() + _KNOWN_FOR)
        return found

    async def _load_keys(self) -> dict[str, Any]:
        return _content_of(await ask(self._http, "GET", (await self._discovered())["jwks_uri"]))

    async def _tokens_for(self, found: dict[str, Any], form: dict[str, str]) -> dict[str, Any]:
        """Exchange a code or a refresh token for tokens. The request is never repeated, because both work only once."""
        options = self._options
        how: dict[str, Any] = {}
        if options.client_secret is None:
            form = form | {"client_id": options.client_id}
        elif "client_secret_basic" in found.get("token_endpoint_auth_methods_supported", ["client_secret_basic"]):
            # RFC 6749, section 2.3.1: both parts are form-encoded before they are joined
            how["auth"] = tuple(quote(part, safe="") for part in (options.client_id, _revealed(options)))
        else:
            form = form | {"client_id": options.client_id, "client_secret": _revealed(options)}
        answer = await ask(self._http, "POST", found["token_endpoint"], data=form, **how)
        if answer.status != httpx2.codes.OK:
            raise _refusal_of(answer)
        return answer.content

    async def _person(self, tokens: dict[str, Any], nonce: str | None) -> Person:
        token = tokens.get("id_token")
        claims = await self._tokens.read(token, nonce, self._now()) if isinstance(token, str) else {}
        if not claims and nonce is not None:
            raise WrongToken("missing")
        if not claims or any(name not in claims for name in self._wanted()):
            claims = await self._with_userinfo(claims, tokens.get("access_token"))
        renewal = tokens.get("refresh_token")
        return self._person_of(claims, token, renewal if isinstance(renewal, str) else None)

    def _wanted(self) -> list[str]:
        """Return the claims that we use. Providers may tell any of them only at their userinfo endpoint."""
        options, scopes = self._options, self._options.scope.split()
        has_levels = any(levels.strip() not in ("", _EVERY) for levels in (options.checked_levels, options.face_levels))
        wanted = [options.name_claim, options.document_claim, options.groups_claim]
        wanted += [options.level_claim] if has_levels else []
        # OpenID Connect Core, section 5.4: these scopes ask for the claims
        wanted += [claim for scope, claim in (("phone", "phone_number"), ("email", "email")) if scope in scopes]
        return [name for name in wanted if name]

    async def _with_userinfo(self, claims: dict[str, Any], access_token: Any) -> dict[str, Any]:
        address = (await self._discovered()).get("userinfo_endpoint")
        if not isinstance(address, str) or not isinstance(access_token, str):
            return claims
        answer = await ask(self._http, "GET", address, headers={"Authorization": f"Bearer {access_token}"})
        told = _content_of(answer)
        subject = told.get("sub")
        # OpenID Connect Core, section 5.3.4: an answer about somebody else must not be used
        if not isinstance(subject, str) or not subject or claims.get("sub", subject) != subject:
            raise WrongToken("userinfo")
        return told | claims

    def _person_of(self, claims: dict[str, Any], token: Any, renewal: str | None) -> Person:
        options = self._options
        if not claims.get("sub"):
            raise WrongToken("sub")
        level = str(claims.get(options.level_claim, ""))
        is_checked = _is_among(level, options.checked_levels)
        number = claims.get(options.document_claim) if options.document_claim and is_checked else None
        groups = claims.get(options.groups_claim, []) if options.groups_claim else []
        methods = claims.get("amr")
        return Person(
            subject=claims["sub"],
            name=_text(claims, options.name_claim) or "",
            document=identity_documents.recognized(number) if isinstance(number, str) else None,
            has_shown_face=is_checked and _is_among(level, options.face_levels),
            phone=_text(claims, "phone_number") if claims.get("phone_number_verified") is True else None,
            email=_text(claims, "email") if claims.get("email_verified") is True else None,
            signed_in_at=self._signed_in_at(claims),
            has_two_factors=isinstance(methods, list) and "mfa" in methods,
            groups=tuple(map(str, groups if isinstance(groups, list) else [groups])),
            session=token if isinstance(token, str) else None,
            renewal=renewal,
        )

    def _signed_in_at(self, claims: dict[str, Any]) -> datetime | None:
        """Return when the person has signed in there, by our clock. Both times in the token are from the provider's
        clock, and the token was made just now."""
        issued: Any = claims.get("iat")
        signed_in: Any = claims.get("auth_time")
        if not is_time(issued) or not is_time(signed_in):
            return None
        ago = min(max(0.0, issued - signed_in), float(_ANY_AGE))
        return self._now() - timedelta(seconds=ago)


def _revealed(options: OpenIdOptions) -> str:
    return options.client_secret.get_secret_value() if options.client_secret else ""


def _require_endpoint(address: Any, name: str) -> None:
    try:
        require_sealed_way(address if isinstance(address, str) else "")
    except ValueError:
        raise Unreadable(name) from None


def _content_of(answer: Answer) -> dict[str, Any]:
    if answer.status != httpx2.codes.OK:
        raise Unreadable(str(answer.status))
    return answer.content


def _text(claims: dict[str, Any], name: str) -> str | None:
    value = claims.get(name)
    return value if isinstance(value, str) and value else None


def _is_among(level: str, levels: str) -> bool:
    return levels.strip() == _EVERY or (bool(level) and level in levels.split())


def _error_of(error: str) -> NotSignedIn:
    """Return the exception for an error with which the browser came back (RFC 6749, section 4.1.2.1)."""
    if error == "access_denied":
        return Declined(error)
    return Away(error) if error in _AWAY else RefusesUs(code_of(error))


def _refusal_of(answer: Answer) -> NotSignedIn:
    """Return the exception for an error of the token endpoint (RFC 6749, section 5.2)."""
    error = code_of(answer.content.get("error"))
    if error == "invalid_client" or answer.status == httpx2.codes.UNAUTHORIZED:
        return RefusesUs("secret")
    return CodeRefused(error) if error == "invalid_grant" else RefusesUs(error)


KIND = Kind("openid", OpenIdOptions, OpenId)
