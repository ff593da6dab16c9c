"""Reads which claims (facts about a person) a client requests by name, in the parameter `claims` (OpenID Connect Core,
section 5.5), and which level of assurance it prefers, in `acr_values` (section 3.1.2.1).

For a claim, the client must have the scope that allows it, and the person must agree, as if the scope itself were
requested. Claims that the client may not read are left out, as section 5.5.1 requires.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass, replace
from typing import Any

from authlib.oauth2.rfc6749 import InvalidRequestError, OAuth2Payload

from services.identity.core.assurance import rank
from services.identity.core.text_validation import is_text
from services.identity.oauth.claims import SCOPE_OF

MAX_LENGTH = 4_000
MAX_VALUES, MAX_VALUE = 10, 200


@dataclass(frozen=True, slots=True)
class ClaimsRequest:
    """What a client requests with the parameters `claims` and `acr_values`: claims that it wants to get from userinfo
    and in the ID token, and requirements for the sign-in.

    `acr` are levels of assurance, in the order in which the client prefers them. With `must_reach`, the sign-in fails
    if the person reaches none of them (OpenID Connect Core, section 5.5.1.1). `subject` is the only person whom the
    client accepts, or None.
    """

    userinfo: tuple[str, ...] = ()
    id_token: tuple[str, ...] = ()
    acr: tuple[str, ...] = ()
    must_reach: bool = False
    subject: str | None = None

    @classmethod
    def of(cls, stored: dict[str, Any] | None) -> ClaimsRequest:
        values: dict[str, Any] = {n: tuple(v) if isinstance(v, list) else v for n, v in (stored or {}).items()}
        return cls(**values)

    def stored(self) -> dict[str, Any] | None:
        """Return the part of this request that must be saved, because it is needed again when tokens are issued. The
        rest is only needed during the sign-in."""
        lasting = ClaimsRequest(self.userinfo, self.id_token, self.acr)
        return asdict(lasting) if lasting != ClaimsRequest() else None

    def about(self, subject: str) -> ClaimsRequest:
        """Return a copy of this request which also says that `subject` is the person who must sign in. The client has
        named this person in another parameter. Raise `InvalidRequestError` if it already names another person."""
        if self.subject not in (None, subject):
            raise InvalidRequestError("The request names several persons who must sign in. Name only one.")
        return replace(self, subject=subject)

    @property
    def scopes(self) -> frozenset[str]:
        """The scopes that allow the requested claims. The person must agree to them."""
        return frozenset(SCOPE_OF[claim] for claim in (*self.userinfo, *self.id_token))

    def permitted(self, scopes: Iterable[str]) -> ClaimsRequest:
        """Return this request without the claims that the client may not read, because none of these `scopes` allows
        them."""
        userinfo, id_token = (
            tuple(claim for claim in claims if SCOPE_OF[claim] in scopes) for claims in (self.userinfo, self.id_token)
        )
        return replace(self, userinfo=userinfo, id_token=id_token)

    def step_from(self, level: int) -> int | None:
        """Return the level of assurance to which the person must rise for this client. Return None if they already
        reach one of the requested levels. If the result is higher than `IN_PERSON`, nobody can reach it."""
        ranks = [rank(value) for value in self.acr]
        return None if not ranks or min(ranks) <= level else min(ranks)

    def acr_for(self, level: int) -> str:
        """Return the level of assurance for the token. This is the first requested level that the person reaches. If
        there is none, it is the person's own level."""
        return next((value for value in self.acr if rank(value) <= level), str(level))


def parse_claims(parameters: OAuth2Payload) -> ClaimsRequest:
    """Parse the parameters `claims` and `acr_values` of a client's request. Unknown claims are ignored. Raise
    `InvalidRequestError`."""
    requested = _object(parameters.data.get("claims"))
    userinfo, id_token = (_members(requested, target) for target in ("userinfo", "id_token"))
    acr = id_token.get("acr") or {}
    acr_values = _values(acr)
    return ClaimsRequest(
        userinfo=tuple(name for name in userinfo if name in SCOPE_OF),
        id_token=tuple(name for name in id_token if name in SCOPE_OF),
        acr=acr_values or tuple(parameters.data.get("acr_values", "").split()[:MAX_VALUES]),
        must_reach=bool(acr_values) and acr.get("essential") is True,
        subject=_subject(userinfo, id_token),
    )


def _object(text: str | None) -> dict[str, Any]:
    if text is None:
        return {}
    if len(text) > MAX_LENGTH:
        raise InvalidRequestError(f"The parameter 'claims' is longer than {MAX_LENGTH} characters.")
    try:
        requested = json.loads(text)
    except ValueError, RecursionError:
        raise InvalidRequestError("The parameter 'claims' must be JSON.") from None
    if not isinstance(requested, dict):
        raise InvalidRequestError("The parameter 'claims' must be a JSON object.")
    return requested


def _members(requested: dict[str, Any], target: str) -> dict[str, dict[str, Any] | None]:
    """Return the requested claims for userinfo or for the ID token. Raise `InvalidRequestError` if the value of one is
    neither an object nor null (OpenID Connect Core, section 5.5)."""
    members = requested.get(target)
    if members is None:
        return {}
    if not isinstance(members, dict) or any(not isinstance(options, dict | None) for options in members.values()):
        raise InvalidRequestError(f"The values in the member '{target}' of 'claims' must be objects or null.")
    return members


def _values(options: dict[str, Any]) -> tuple[str, ...]:
    """Return the values that the client requires of a claim, from its member `value` or `values` (OpenID Connect Core,
    section 5.5.1)."""
    values = [options["value"]] if "value" in options else options.get("values", [])
    if not isinstance(values, list) or len(values) > MAX_VALUES or not all(map(_is_value, values)):
        raise InvalidRequestError(f"The values of a claim in 'claims' must be {MAX_VALUES} short texts at most.")
    return tuple(values)


def _is_value(value: object) -> bool:
    return isinstance(value, str) and is_text(value) and len(value) <= MAX_VALUE


def _subject(*targets: dict[str, dict[str, Any] | None]) -> str | None:
    """Return the person who must sign in, if the client requires a value for the claim `sub` (OpenID Connect Core,
    section 5.5.1). Otherwise return None."""
    requested = {value for target in targets for value in _values(target.get("sub") or {})}
    if len(requested) > 1:
        raise InvalidRequestError("The parameter 'claims' names several persons who must sign in. Name only one.")
    return next(iter(requested), None)
