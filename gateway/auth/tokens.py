"""Verifies access tokens against identity's public keys (JWKS): JWT in the profile of RFC 9068, ES256 only.

Two kinds of token also need an RPC to `identity`. A token that is bound to a key (DPoP, RFC 9449) comes with a proof
that may be used only once. `identity` knows which proofs were used, since all gateways ask it. The token of a client
with pairwise subjects does not name the account, since the client can read the token. `identity` names the account, and
is asked once for each token.

A token is refused before it expires if something that it rests on has ended (`gateway.auth.access_changes`).
"""

from __future__ import annotations

import asyncio
import hashlib
import json
import logging
import time
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from joserfc import jws
from joserfc.errors import JoseError
from joserfc.jwk import ECKey

from chassis.crypto import dpop
from chassis.domain import access_keys
from chassis.util.clock import timestamp
from gateway.auth.access_changes import AccessChanges
from gateway.rpc.calls import Calls
from gateway.rpc.methods import identity
from onehall.contracts import actors
from onehall.contracts.actors import CHANNELS, CHECKS, SILENT, Actor, Mandate
from onehall.contracts.errors import ServiceUnavailable, SessionEnded

AUDIENCE = "urn:onehall:api"
ALGORITHM = "ES256"
TYPES = ("at+jwt", "application/at+jwt")
KEYS_TTL_SECONDS = 300
REFETCH_SECONDS = 5
MAX_CACHED_TOKENS = 10_000

log = logging.getLogger(__name__)


class TokenRefused(Exception):
    """A request has no access token, or its token is not valid. The argument is the reason, which the response shows as
    `error_description`. Without an argument, there was no token."""

    @property
    def challenge(self) -> str:
        # RFC 6750, section 3.1: without any credentials the response names no error
        if not self.args:
            return 'Bearer realm="onehall"'
        return f'Bearer realm="onehall", error="invalid_token", error_description="{self.args[0]}"'


class ProofNeeded(TokenRefused):
    """The DPoP proof is missing or wrong, although the token is bound to that key (RFC 9449). Or there is a proof, but
    the token is not bound to a key. The argument is the reason."""

    @property
    def challenge(self) -> str:
        # RFC 9449, section 7.1
        algs = " ".join(dpop.ALGORITHMS)
        return f'DPoP realm="onehall", error="invalid_dpop_proof", error_description="{self.args[0]}", algs="{algs}"'


class InsufficientScope(Exception):
    """The access token lacks a scope that the operation needs. The argument is this scope."""

    @property
    def challenge(self) -> str:
        return f'Bearer realm="onehall", error="insufficient_scope", scope="{self.args[0]}"'


class ClientNotKnown(Exception):
    """The client has registered itself, and only clients that an operator has registered may do this."""


class Keys:
    """The public keys with which `identity` signs tokens, by their `kid`. If a token has an unknown `kid`, the keys are
    fetched again, but at most every few seconds."""

    def __init__(self, rpc: Calls, issuer: str, clock: Callable[[], float] = time.monotonic) -> None:
        self._rpc = rpc
        self._url = f"{issuer}/oauth/jwks"
        self._clock = clock
        self._keys: dict[str, ECKey] = {}
        self._fetched = float("-inf")
        self._fetching = asyncio.Lock()

    async def get(self, kid: str) -> ECKey | None:
        age = self._clock() - self._fetched
        known = self._keys.get(kid)
        if age > KEYS_TTL_SECONDS or (known is None and age > REFETCH_SECONDS):
            await self._refetch(self._fetched)
        return self._keys.get(kid)

    async def _refetch(self, seen: float) -> None:
        async with self._fetching:
            if self._fetched != seen:
                return
            try:
                response = await self._rpc.call(identity.answer_protocol, "jwks", "GET", self._url, {}, "")
            except ServiceUnavailable:
                # the known keys stay valid while identity is briefly down; without any key, no token can be checked
                if not self._keys:
                    raise
                log.warning("`identity` does not answer, so tokens are still checked with its last known keys")
            else:
                self._keys = _signing_keys(json.loads(response["body"]))
            self._fetched = self._clock()


def _signing_keys(document: dict[str, Any]) -> dict[str, ECKey]:
    return {
        fields["kid"]: ECKey.import_key(fields)
        for fields in document["keys"]
        if fields.get("kty") == "EC" and fields.get("crv") == "P-256" and fields.get("use", "sig") == "sig"
    }


@dataclass(eq=False, slots=True)
class VerifiedToken:
    """A token that was verified. `jkt` is the thumbprint of the key that the token is bound to, if any: each request
    must prove that key.

    `keys` name what the token rests on. `judged_at` is the version of `AccessChanges` up to which they were checked.
    """

    text: str = field(repr=False)
    actor: Actor
    expires: float
    jkt: str | None
    keys: frozenset[str]
    judged_at: int = 0
    has_ended: bool = False


tokens_in_use: ContextVar[set[VerifiedToken] | None] = ContextVar("tokens_in_use", default=None)
"""The tokens that were accepted for the current request (`gateway.auth.long_requests`)."""


class Tokens:
    """Verifies tokens. A valid token is cached until it expires, since checking its signature costs more than the call
    itself."""

    def __init__(self, rpc: Calls, issuer: str, clock: Callable[[], float] = timestamp) -> None:
        self._rpc = rpc
        self._keys = Keys(rpc, issuer)
        self.access_changes = AccessChanges(rpc)
        self._issuer = issuer
        self._clock = clock
        self._cache: dict[bytes, VerifiedToken] = {}

    async def actor_of(self, token: str) -> Actor:
        """Check a bearer token and return its actor. Raise `TokenRefused`."""
        known = await self._verify(token)
        # RFC 9449, section 7.2: a bound token must not be taken without its proof
        if known.jkt is not None:
            raise ProofNeeded("the token is bound to a key: send it with the scheme DPoP and a proof")
        return known.actor

    async def actor_of_proved(self, token: str, proof: str, method: str, url: str) -> Actor:
        """Check a token that was sent by the scheme DPoP, together with the proof of its key. Return its actor. Raise
        `TokenRefused`."""
        known = await self._verify(token)
        if known.jkt is None:
            raise ProofNeeded("the token is not bound to a key: send it with the scheme Bearer")
        try:
            proved = dpop.read_proof(proof, method, url, self._clock(), token)
        except dpop.ProofRefused as error:
            raise ProofNeeded(str(error)) from error
        if proved.jkt != known.jkt:
            raise ProofNeeded("the proof was made with another key than the token is bound to")
        if not await self._rpc.call(identity.use_proof, proved.id, proved.expires_at):
            raise ProofNeeded("the proof was used before: make a new one for each request")
        return known.actor

    async def require_valid(self, token: str) -> None:
        """Check a token again, without its proof. Raise `TokenRefused`."""
        await self._verify(token)

    async def is_in_force(self, known: VerifiedToken) -> bool:
        """Return whether nothing has ended that the token rests on. If a change may have left the token valid, such as
        the removal of a role that it does not name, `identity` is asked once. Raise `ServiceUnavailable`."""
        version = self.access_changes.version
        if known.has_ended or known.judged_at == version:
            return not known.has_ended
        changed = self.access_changes.list_changed(known.keys, known.judged_at)
        if any(map(access_keys.is_final, changed)) or (
            changed and not await self._rpc.call(identity.get_token_validity, known.text)
        ):
            known.has_ended = True
        known.judged_at = max(known.judged_at, version)
        return not known.has_ended

    async def _verify(self, token: str) -> VerifiedToken:
        known = await self._verify_cached(token)
        if not await self.is_in_force(known):
            raise TokenRefused("the token is no longer valid")
        used = tokens_in_use.get()
        if used is not None:
            used.add(known)
        return known

    async def _verify_cached(self, token: str) -> VerifiedToken:
        digest = hashlib.sha256(token.encode("utf-8", "surrogatepass")).digest()
        known = self._cache.get(digest)
        if known is not None and known.expires > self._clock():
            return known
        claims = await self._claims(token)
        if claims.get("subject_type") == "pairwise":
            claims = claims | {"sub": await self._subject(token)}
        actor = self._actor(claims)
        known = VerifiedToken(token, actor, float(claims["exp"]), _thumbprint(claims), access_keys.list_keys(claims))
        await self.access_changes.require_loaded()
        if len(self._cache) >= MAX_CACHED_TOKENS:
            self._cache.clear()
        self._cache[digest] = known
        return known

    async def _subject(self, token: str) -> str:
        try:
            subject: str = await self._rpc.call(identity.get_subject, token)
        except SessionEnded as error:
            raise TokenRefused("the token is no longer valid") from error
        return subject

    async def _claims(self, token: str) -> dict[str, Any]:
        try:
            signed = jws.extract_compact(token.encode("ascii"))
            header = signed.headers()
        except (JoseError, ValueError, KeyError, TypeError) as error:
            raise TokenRefused("this is not a token of this platform") from error
        # RFC 8725, sections 3.1 and 3.11: one algorithm, one explicit type
        if header.get("alg") != ALGORITHM or str(header.get("typ")).lower() not in TYPES:
            raise TokenRefused("this is not an access token of this platform")
        key = await self._keys.get(str(header.get("kid")))
        if key is None:
            raise TokenRefused("the token was signed with an unknown key")
        return self._verified(token, key)

    def _verified(self, token: str, key: ECKey) -> dict[str, Any]:
        try:
            claims = json.loads(jws.deserialize_compact(token, key, algorithms=[ALGORITHM]).payload)
        except (JoseError, ValueError, TypeError) as error:
            raise TokenRefused("the signature of the token is wrong") from error
        if not isinstance(claims, dict) or not isinstance(claims.get("exp"), (int, float)):
            raise TokenRefused("claims are missing")
        self._require_current(claims)
        return claims

    def _require_current(self, claims: dict[str, Any]) -> None:
        audience = claims.get("aud")
        if claims.get("iss") != self._issuer:
            raise TokenRefused("the token was issued by another server")
        if audience != AUDIENCE and not (isinstance(audience, list) and AUDIENCE in audience):
            raise TokenRefused("the token is for another audience")
        if claims["exp"] <= self._clock():
            raise TokenRefused("the token has expired")

    def _actor(self, claims: dict[str, Any]) -> Actor:
        try:
            channel = claims.get("channel") or "web"
            if channel not in CHANNELS:
                raise TokenRefused("the token has an unknown channel")
            return Actor(
                subject=claims["sub"],
                client=claims["client_id"],
                channel=channel,
                roles=tuple(claims.get("roles") or ()),
                department=claims.get("department"),
                scopes=tuple(claims.get("scope", "").split()),
                organisation=claims.get("organisation"),
                act=_act_subject(claims),
                acr=_level(claims.get("acr")),
                mandate=_mandate(claims),
                hall=claims.get("hall"),
                checks=_checks(claims.get("checks")),
                client_name=claims.get("client_name"),
                represents=tuple(claims.get("represents") or ()),
                visitor=claims.get("visitor"),
                leader_region=claims.get("region"),
                is_silent=SILENT in (claims.get("amr") or ()),
            )
        except KeyError as error:
            raise TokenRefused("claims are missing") from error


def _checks(claim: Any) -> tuple[str, ...]:
    """Return the methods by which a clerk has checked who the person at the counter is, as the token names them. The
    gateway decides nothing by this, and only passes it on. Unknown methods are left out."""
    return tuple(word for word in CHECKS if word in claim) if isinstance(claim, list) else ()


def _act_subject(claims: dict[str, Any]) -> str | None:
    """Return the account that acts for the person of the token, or `None` if nobody does (RFC 8693, section 4.1).

    If the token names somebody in a way that we cannot read, refuse it. Otherwise whoever acts would pass for the
    person.
    """
    if "act" not in claims:
        return None
    act = claims["act"]
    if not isinstance(act, dict) or not isinstance(act.get("sub"), str) or not act["sub"] or "act" in act:
        raise TokenRefused("the claim act of the token cannot be read")
    subject: str = act["sub"]
    return subject


def _level(acr: object) -> int:
    """Return the level of identity assurance that the token names. A level that we do not know counts as 0."""
    return int(acr) if acr in ("1", "2", "3") else 0


def _mandate(claims: dict[str, Any]) -> Mandate | None:
    """Return the case or item that the token is limited to (RFC 9396, section 9.1). Refuse a limit that we do not know:
    the token must not be used as if it had no limit."""
    if "authorization_details" not in claims:
        return None
    match claims["authorization_details"]:
        case [{"type": actors.MANDATE, "item": str(item), **rest}] if not rest:
            return Mandate(item=item)
        case [{"type": actors.MANDATE, "case": str(number), **rest}] if not rest:
            return Mandate(case=number)
        case [{"type": actors.MANDATE, "items": [*items], **rest}] if items and not rest:
            if all(isinstance(each, str) for each in items):
                return Mandate(items=tuple(items))
    raise TokenRefused("the claim authorization_details of the token cannot be read")


def _thumbprint(claims: dict[str, Any]) -> str | None:
    """Return the thumbprint of the key that the token is bound to (RFC 9449, section 6.1). Refuse another kind of
    binding: the token must not count as unbound."""
    if "cnf" not in claims:
        return None
    confirmation = claims["cnf"]
    if not isinstance(confirmation, dict) or not isinstance(confirmation.get("jkt"), str):
        raise TokenRefused("the claim cnf of the token cannot be read")
    thumbprint: str = confirmation["jkt"]
    return thumbprint
