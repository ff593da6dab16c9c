"""Issues, renews and reads tokens, and decides what they contain.

Access tokens are JWTs (RFC 9068), so the gateway can verify them without asking this service. Refresh tokens are opaque
random strings.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Protocol
from urllib.parse import quote

from authlib.oidc.core.util import create_half_hash
from joserfc import jws, jwt
from joserfc.errors import JoseError

from chassis.db.database import Session
from chassis.domain.access_keys import DELEGATION_CLAIM, find_family_id
from onehall.contracts import topology
from onehall.contracts.actors import SILENT, WORK_SCOPE
from onehall.contracts.events import EvidenceAnswered
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import TWO_FACTORS, level_of
from services.identity.core.client_store import record_use
from services.identity.core.clients.domain import PAIRWISE, REFRESH_TOKEN, Client, is_staff_client
from services.identity.core.encryption import new_secret
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies.store import select_conflicts
from services.identity.delegation.mandates.store import select_principals
from services.identity.oauth import refresh_tokens
from services.identity.oauth.claims import values_of
from services.identity.oauth.claims_request import ClaimsRequest
from services.identity.oauth.disclosure_log import record_disclosure
from services.identity.oauth.domain import ACCESS_TOKEN_LIFETIME, EXCHANGED_LIFETIME, TokenFamily, access_token_lifetime
from services.identity.oauth.pairwise_subjects import Subjects
from services.identity.oauth.refresh_tokens import Claimed
from services.identity.oauth.signing_keys import ALGORITHM, SigningKeys

BEARER, DPOP = "Bearer", "DPoP"

AUDIENCE = "urn:onehall:api"
BROKER_AUDIENCE = "rabbitmq"
"""The name of the message broker in tokens that are meant for it. The broker's OAuth 2 plugin requires the same name at
the beginning of each scope, so it cannot be a URI."""


@dataclass(frozen=True, slots=True)
class Grantee:
    """The person for whom tokens are issued, and the family to which these tokens belong, with all others from the same
    sign-in.

    `claimed` is the refresh token for which the client gets them, or None if this is their first issue.
    """

    account: Account
    family: TokenFamily
    nonce: str | None = None
    claimed: Claimed | None = None

    @property
    def level(self) -> int:
        """The person's present level of assurance. When a token is renewed, it may be higher than at the sign-in."""
        return level_of(self.account.assurance, self.family.amr)


@dataclass(frozen=True, slots=True)
class BrokerResource:
    """The virtual host that the platform uses at the message broker, and how long tokens for the broker are valid."""

    vhost: str = "/"
    lifetime: timedelta = ACCESS_TOKEN_LIFETIME

    def scope(self, client: Client) -> str:
        """Return the scopes of a token for the message broker, in the form that RabbitMQ reads. They say what the
        client's department or organisation may do there.

        It may read its own queues: `rabbitmq.read:%2F/dept.<owner>.*`. If it answers requests for evidence, it may send
        these answers in its own name: `rabbitmq.write:%2F/answers.events/evidence.answered.<owner>.-.-.-`.
        """
        assert client.owner is not None  # noqa: S101  the grant has checked it (`Client.may_subscribe`)
        vhost = quote(self.vhost, safe="")
        reads = f"{BROKER_AUDIENCE}.read:{vhost}/{topology.subscription_queue(client.owner, '').name}*"
        if not client.may_answer_evidence:
            return reads
        event = EvidenceAnswered(evidence="", department=client.owner, sealed="")
        return f"{reads} {BROKER_AUDIENCE}.write:{vhost}/{topology.exchange(event.source)}/{event.routing_key}"


@dataclass(frozen=True, slots=True)
class Issuer:
    """Signs tokens in the name of the provider at `url`, and reads them. With `two_factors_for_staff`, a token contains
    the roles of a member of staff only if they signed in with two factors."""

    url: str
    keys: SigningKeys
    subjects: Subjects
    broker: BrokerResource = BrokerResource()
    two_factors_for_staff: bool = field(default=False, kw_only=True)

    def includes_roles(self, client: Client, amr: Collection[str]) -> bool:
        """Return whether the client's tokens contain the roles of a member of staff who has signed in with these
        factors."""
        if SILENT in amr:
            # the person may have got a role after they signed in
            return False
        has_enough = not self.two_factors_for_staff or TWO_FACTORS in amr
        return has_enough and is_staff_client(client.id, client.channel)

    def extra_permissions(self, client: Client, account: Account, amr: Collection[str]) -> dict[str, Any]:
        """Return what the client can do with this account beyond its scopes, for the page on which the person decides.

        `roles` are those with which it can work. `may_let_act` says whether it can give permissions to act for the
        person.
        """
        roles = account.usable_roles if self.includes_roles(client, amr) else ()
        return {"roles": list(roles), "may_let_act": not client.has_registered_itself}

    def sign(
        self,
        claims: dict[str, Any],
        *,
        typ: str,
        now: datetime,
        lifetime: timedelta = ACCESS_TOKEN_LIFETIME,
        alg: str = ALGORITHM,
    ) -> str:
        key = self.keys.signing[alg]
        iat = int(now.timestamp())
        times = {"iat": iat, "exp": iat + int(lifetime.total_seconds())}
        return jwt.encode({"alg": alg, "kid": key.kid, "typ": typ}, {"iss": self.url, **times, **claims}, key, [alg])

    def read_access_token(self, text: str, now: datetime) -> dict[str, Any] | None:
        """Return the claims of an access token for the platform's API, or None if this provider has not issued it or it
        has expired. This does not check whether the token was revoked."""
        try:
            kid = jws.extract_compact(text.encode()).headers()["kid"]
            key = self.keys.verifying(kid)
            token = jwt.decode(text, key, [ALGORITHM]) if key else None
        except JoseError, ValueError, TypeError, KeyError:
            # joserfc raises `TypeError` if `crit` is not a list
            return None
        if token is None:
            return None
        claims = token.claims
        # check that this is an access token, because an ID token must not be accepted here (RFC 9068, section 4)
        is_ours = token.header.get("typ") == "at+jwt" and claims.get("iss") == self.url
        return claims if is_ours and claims.get("aud") == AUDIENCE and claims["exp"] > now.timestamp() else None


class IssuingProvider(Protocol):
    """The part of the class `server.Provider` that is needed to issue tokens.

    `dpop_jkt` is the thumbprint of the key that the client has proved, or None.
    """

    tx: Transaction
    session: Session
    now: datetime
    dpop_jkt: str | None

    @property
    def issuer(self) -> Issuer: ...


def issue_tokens(provider: IssuingProvider, client: Client, grantee: Grantee, scope: str) -> dict[str, Any]:
    """Issue tokens for a person, and return the token response (RFC 6749, section 5.1). It contains a refresh token if
    the person has agreed to `offline_access`.

    If the client has proved that it has a key, the access token works only with this key (RFC 9449).
    """
    session, issuer, now = provider.session, provider.issuer, provider.now
    record_use(session, client, now)
    claims = _personal_claims(issuer, client, grantee)
    if claims["roles"] and (principals := _list_represented(session, grantee.account.subject, now)):
        # staff may not work on the cases of people and companies for whom they act
        claims["represents"] = principals
    tokens = _api_token(issuer, client, claims, scope, _Life(now, provider.dpop_jkt))
    if grantee.claimed is not None:
        tokens["refresh_token"] = refresh_tokens.issue_next(session, client, grantee.claimed, now)
    elif "offline_access" in grantee.family.scope.split() and REFRESH_TOKEN in client.grants:
        tokens["refresh_token"] = refresh_tokens.issue_first(session, client, grantee.family, now)
    return tokens


def issue_client_token(
    issuer: Issuer, client: Client, scope: str, now: datetime, jkt: str | None = None
) -> dict[str, Any]:
    """Issue a token for a machine client. The token names the client where another one names a person (`sub`, RFC 9068,
    section 2.2). There is no refresh token with it (RFC 6749, section 4.4.3)."""
    claims: dict[str, Any] = {"sub": client.id, "roles": [], "department": client.department, "jti": new_secret()}
    if client.generation:
        claims["generation"] = client.generation
    if client.organisation is not None:
        claims["organisation"] = client.organisation
    if client.hall is not None:
        claims["hall"] = client.hall
    if WORK_SCOPE in scope.split():
        # officers read which system has a case
        claims["client_name"] = client.name
    return _api_token(issuer, client, claims, scope, _Life(now, jkt))


@dataclass(frozen=True, slots=True)
class ExchangedToken:
    """What a token contains with which a person acts for another person (RFC 8693, section 4.1).

    `subject` is the person for whom somebody acts. `actor` has the claims of the access token of the person who acts.
    `level` is how well the identity of both was checked.

    `details` say to what the permission is limited (RFC 9396, section 9.1). At a counter, `hall` is the hall where the
    clerk works, `visit` is the hash of a secret that belongs to the citizen's visit, and `checks` say how the clerk
    made sure who the person is (`contracts.actors.CHECKS`). `visitor` is that person if the subject is their company.

    `delegation` is the id of the mandate or membership, and `ends_at` is when it or the visit ends by itself.
    """

    subject: str
    actor: dict[str, Any]
    scope: str
    level: int
    hall: str | None = None
    details: dict[str, Any] | None = None
    visit: str | None = None
    checks: Collection[str] = ()
    visitor: str | None = None
    delegation: str | None = None
    ends_at: datetime | None = None


def issue_exchanged_token(provider: IssuingProvider, client: Client, exchange: ExchangedToken) -> dict[str, Any]:
    """Issue a token with which a person acts for another person. It has no roles and no department, and there is no
    refresh token with it.

    It is revoked together with the tokens of the person who acts. It also ends with its mandate, membership or visit.
    """
    visit = f"{exchange.visit}." if exchange.visit else ""
    claims: dict[str, Any] = {
        "sub": exchange.subject,
        "act": {"sub": exchange.actor["sub"]},
        "roles": [],
        "department": None,
        "acr": str(exchange.level),
        "jti": f"{find_family_id(exchange.actor)}.{visit}{new_secret()}",
    }
    if SILENT in exchange.actor.get("amr", ()):
        claims["amr"] = [SILENT]
    if exchange.hall is not None:
        claims["hall"] = exchange.hall
    if exchange.checks:
        claims["checks"] = list(exchange.checks)
    if exchange.visitor is not None:
        claims["visitor"] = exchange.visitor
    if exchange.details is not None:
        claims["authorization_details"] = [exchange.details]
    if exchange.delegation is not None:
        claims[DELEGATION_CLAIM] = exchange.delegation
    lifetime = EXCHANGED_LIFETIME
    if exchange.ends_at is not None:
        lifetime = min(lifetime, exchange.ends_at - provider.now)
    life = _Life(provider.now, provider.dpop_jkt, lifetime)
    return _api_token(provider.issuer, client, claims, exchange.scope, life)


def issue_broker_token(issuer: Issuer, client: Client, now: datetime) -> dict[str, Any]:
    """Issue a token for the message broker. With it, a client can read the queues of its department or organisation.
    The API does not accept this token, because it names another server and has other scopes."""
    scope, lifetime = issuer.broker.scope(client), issuer.broker.lifetime
    claims = {"sub": client.id, "aud": BROKER_AUDIENCE, "client_id": client.id, "scope": scope, "jti": new_secret()}
    return _token_response(issuer.sign(claims, typ="at+jwt", now=now, lifetime=lifetime), scope, lifetime)


@dataclass(frozen=True, slots=True)
class _Life:
    """The time at which a token is issued, the thumbprint of the key to which it is bound (or None), and how long it
    can be valid at most."""

    now: datetime
    jkt: str | None
    max_lifetime: timedelta = timedelta.max


def _api_token(issuer: Issuer, client: Client, claims: dict[str, Any], scope: str, life: _Life) -> dict[str, Any]:
    lifetime = min(access_token_lifetime(client), life.max_lifetime)
    if client.ends_at is not None:
        lifetime = min(lifetime, client.ends_at - life.now)
    about = {"aud": AUDIENCE, "client_id": client.id, "scope": scope, "channel": client.channel}
    bound = {} if life.jkt is None else {"cnf": {"jkt": life.jkt}}
    token = issuer.sign(about | claims | bound, typ="at+jwt", now=life.now, lifetime=lifetime)
    return _token_response(token, scope, lifetime, BEARER if life.jkt is None else DPOP)


def id_token(provider: IssuingProvider, client: Client, grantee: Grantee, access_token: str) -> str:
    """Issue an ID token (OpenID Connect Core, section 2). `auth_time` is always the time of the sign-in, also when the
    token is renewed (section 12.2).

    It has no `c_hash`. That is only needed if a client gets the token together with an authorization code (section
    3.3.2.11), which never happens here.
    """
    issuer = provider.issuer
    requested = ClaimsRequest.of(grantee.family.claims)
    disclosed = values_of(provider.tx, grantee.account, requested.id_token)
    record_disclosure(provider.tx, client, grantee.family, disclosed)
    at_hash = create_half_hash(access_token, client.id_token_alg)
    if at_hash is None:
        raise ValueError(f"no hash function is known for {client.id_token_alg}")
    claims: dict[str, Any] = {
        **disclosed,
        "sub": issuer.subjects.seen_by(client, grantee.account.subject),
        "aud": client.id,
        "auth_time": int(grantee.family.signed_in_at.timestamp()),
        "acr": requested.acr_for(grantee.level),
        "amr": list(grantee.family.amr),
        "at_hash": at_hash.decode(),
    }
    if grantee.nonce is not None:
        claims["nonce"] = grantee.nonce
    if grantee.family.sid is not None:
        claims["sid"] = issuer.subjects.session_seen_by(client, grantee.family.sid)
    return issuer.sign(claims, typ="JWT", now=provider.now, alg=client.id_token_alg)


def _personal_claims(issuer: Issuer, client: Client, grantee: Grantee) -> dict[str, Any]:
    roles = grantee.account.usable_roles
    is_for_staff = bool(roles) and issuer.includes_roles(client, grantee.family.amr)
    # the id of the token (`jti`) begins with the id of its family. So if the family is revoked, its access tokens are,
    # too, and they need no rows of their own
    claims = {
        "sub": issuer.subjects.seen_by(client, grantee.account.subject),
        "roles": list(roles) if is_for_staff else [],
        "department": grantee.account.department if is_for_staff else None,
        # an API can require a recent sign-in or a certain level (RFC 9068, section 2.2.1; RFC 9470)
        "auth_time": int(grantee.family.signed_in_at.timestamp()),
        "acr": str(grantee.level),
        "amr": list(grantee.family.amr),
        "jti": f"{grantee.family.id}.{new_secret()}",
    }
    if is_for_staff and grantee.account.hall is not None:
        claims["hall"] = grantee.account.hall
    if is_for_staff and grantee.account.region is not None:
        claims["region"] = grantee.account.region
    # the API must ask this service which account the token belongs to. The token does not say it, because the client
    # can read the token and must not know the permanent id
    return claims | ({"subject_type": PAIRWISE} if client.subject_type == PAIRWISE else {})


def _token_response(access_token: str, scope: str, lifetime: timedelta, token_type: str = BEARER) -> dict[str, Any]:
    return {
        "access_token": access_token,
        "token_type": token_type,
        "expires_in": int(lifetime.total_seconds()),
        "scope": scope,
    }


def _list_represented(session: Session, subject: str, now: datetime) -> list[str]:
    return list(session.execute(select_principals(subject, now).union_all(select_conflicts(subject, now))).scalars())
