"""Delegation: issues tokens with which a person acts for another person, if they can prove that they may (token
exchange, RFC 8693).

`RESOLVERS` lists the accepted kinds of proof, by the type of the token that contains it. Each function there finds the
person for whom somebody acts. The other rules are the same for all kinds. There must be a person who acts. Somebody who
acts for another person cannot pass this on to a third one. The new token allows nothing that the person who acts, or
the client, may not do.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from authlib.oauth2.rfc6749 import InvalidRequestError, InvalidScopeError

from onehall.contracts import access
from services.identity.authentication.counter_presence import domain as presence
from services.identity.authentication.counter_presence import store as presence_store
from services.identity.authentication.counter_presence.identity_checks import checks_of, level_at_counter
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import ACR_VALUES, SELF_DECLARED
from services.identity.core.audit_log.commands import record_access, record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.clients.domain import Client
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.delegation.companies import store as companies
from services.identity.delegation.companies.domain import TOKEN_TYPE as MEMBERSHIP_TOKEN
from services.identity.delegation.mandates import store as mandates
from services.identity.delegation.mandates.domain import TOKEN_TYPE as MANDATE_TOKEN
from services.identity.oauth.access_token_validation import LiveToken, find_live_token
from services.identity.oauth.scopes import require_within, split_scopes
from services.identity.oauth.tokens import ExchangedToken, IssuingProvider, issue_exchanged_token

ACCESS_TOKEN = "urn:ietf:params:oauth:token-type:access_token"  # noqa: S105 (the name of a kind)
SCOPES = ("cases",)
"""The scopes that a delegation token can have. `profile` and `email` are not among them, because people show such data
themselves."""


class Unproved(InvalidRequestError):
    """The tokens in the request do not prove that the person may act for somebody. The error code is `invalid_request`,
    as RFC 8693, section 2.2.2 requires, and the caller does not learn the reason."""

    description = "The actor token or the subject token is not valid here."


@dataclass(frozen=True, slots=True)
class ActingPerson:
    """The person who wants to act for somebody else: their present account, the access token that they sent, and the
    client that they use."""

    account: Account
    token: LiveToken
    client: Client

    def has_role(self, role: str) -> bool:
        """Return whether the person has this role now and already had it when their token was issued."""
        return role in self.account.usable_roles and role in self.token.claims["roles"]


@dataclass(frozen=True, slots=True)
class RepresentedPerson:
    """The person for whom somebody acts, and how this was proved (`way`).

    `is_at_counter` means that a clerk acts for them. The person stands before the clerk, or somebody has brought their
    written authority. `details` say to what the
    permission is limited (authorization details, RFC 9396). `delegation` is the id of the mandate or membership.
    """

    subject: str
    way: str
    is_at_counter: bool = True
    details: dict[str, Any] | None = None
    delegation: str | None = None
    ends_at: datetime | None = None


Resolver = Callable[[IssuingProvider, ActingPerson, str], RepresentedPerson | None]
"""A function that finds the person for whom somebody acts, from the token that proves this. It returns None if the
token proves nothing. If a token works only once, it cannot be used again after that."""


def _resolve_presence(provider: IssuingProvider, acting: ActingPerson, token: str) -> RepresentedPerson | None:
    if acting.client.channel != presence.CHANNEL or not acting.has_role(presence.CLERK):
        return None
    taken = presence_store.take(provider.session, hash_secret(token), acting.account.subject, provider.now)
    if taken is None:
        return None
    if taken.way == presence.CODE:
        # The code must still count if the clerk now raises the account's level. Nobody knows this proof's secret
        presence_store.add(provider.session, replace(taken, secret_hash=hash_secret(new_secret())))
    return RepresentedPerson(taken.subject, taken.way)


def _resolve_mandate(provider: IssuingProvider, acting: ActingPerson, token: str) -> RepresentedPerson | None:
    """Return the person who has given the permission to act for them (a mandate). `token` is the permission's id. It
    need not be secret, because only the person who has received the permission can use it."""
    # at the counter, people act for others only as clerks, not because of such a permission
    if acting.client.channel == presence.CHANNEL or not acting.client.first_party:
        return None
    mandate = mandates.load(provider.session, token)
    if mandate is None or mandate.agent != acting.account.subject or not mandate.is_live(provider.now):
        return None
    return RepresentedPerson(
        mandate.principal,
        mandate.kind,
        is_at_counter=False,
        details=mandate.details,
        delegation=mandate.id,
        ends_at=mandate.ends_at,
    )


def _resolve_membership(provider: IssuingProvider, acting: ActingPerson, token: str) -> RepresentedPerson | None:
    """Return the company of the membership with the id `token`, by the same rules as for a mandate."""
    if acting.client.channel == presence.CHANNEL or not acting.client.first_party:
        return None
    member = companies.load_accepted(provider.session, token, acting.account.subject, provider.now)
    if member is None:
        return None
    return RepresentedPerson(
        member.company, member.role, is_at_counter=False, details=member.details, delegation=member.id
    )


RESOLVERS: dict[str, Resolver] = {
    presence.TOKEN_TYPE: _resolve_presence,
    MANDATE_TOKEN: _resolve_mandate,
    MEMBERSHIP_TOKEN: _resolve_membership,
}


@dataclass(frozen=True, slots=True)
class ExchangeRequest:
    subject_token: str
    subject_token_type: str
    actor_token: str
    scope: str | None = None


def exchange(provider: IssuingProvider, client: Client, request: ExchangeRequest) -> dict[str, Any]:
    """Check the proof in the request, and return the token with which the person acts for somebody else (RFC 8693,
    section 2.2.1). The caller must also commit after an error, because a proof that works only once may have been
    used."""
    acting = find_acting(provider, client, request.actor_token)
    resolve = RESOLVERS.get(request.subject_token_type)
    if acting is None or resolve is None:
        raise Unproved
    scope = _narrowed(acting, request.scope)
    represented = resolve(provider, acting, request.subject_token)
    if represented is None:
        raise Unproved
    return issue(provider, acting, represented, scope)


def issue(
    provider: IssuingProvider, acting: ActingPerson, represented: RepresentedPerson, scope: str
) -> dict[str, Any]:
    """Return the token with which a person acts for somebody else. Raise `Unproved` if the other person has no account,
    or if both are the same person."""
    if represented.subject == acting.account.subject:
        raise Unproved
    principal = identity_store.get_account(provider.session, represented.subject)
    if principal is None:
        raise Unproved
    _record(provider, acting, represented)
    is_at_counter = represented.is_at_counter
    checks = checks_of(provider.session, represented.subject, represented.way) if is_at_counter else []
    exchanged = ExchangedToken(
        represented.subject,
        acting.token.claims,
        scope,
        level_at_counter(checks, principal.assurance) if is_at_counter else _lower_level(acting, principal),
        hall=acting.account.hall if is_at_counter else None,
        details=represented.details,
        checks=checks,
        delegation=represented.delegation,
        ends_at=represented.ends_at,
    )
    return issue_exchanged_token(provider, acting.client, exchanged) | {"issued_token_type": ACCESS_TOKEN}


def _lower_level(acting: ActingPerson, principal: Account) -> int:
    """Return the level of assurance for a token with which a person acts for somebody else outside of a counter: the
    lower one of the two people's levels."""
    acr = str(acting.token.claims.get("acr", SELF_DECLARED))
    return min(principal.assurance, int(acr) if acr in ACR_VALUES else SELF_DECLARED)


def find_acting(provider: IssuingProvider, client: Client, actor_token: str) -> ActingPerson | None:
    """Return the person who wants to act for somebody else, from their own access token. Return None if the token is
    not valid, belongs to a machine client or to another client, or is bound to another key.

    Also return None if the person already acts for somebody with this token. RFC 8693, section 4.1 would allow that. We
    do not, because nobody may pass on a permission that was given to them personally.
    """
    live = find_live_token(provider, actor_token)
    if live is None or live.family is None or "act" in live.claims:
        return None
    if live.claims["client_id"] != client.id or live.jkt not in (None, provider.dpop_jkt):
        return None
    account = identity_store.get_account(provider.session, live.family.subject)
    return ActingPerson(account, live, client) if account else None


def _narrowed(acting: ActingPerson, requested: str | None) -> str:
    """Return the scopes for a token with which a person acts for somebody else. Both the person's own token and the
    client must have each of them. If the request names no scopes, return all that both have (RFC 8693, section 2.1)."""
    allowed = [
        scope
        for scope in SCOPES
        if scope in acting.token.claims["scope"].split() and acting.client.permits_scopes(frozenset([scope]))
    ]
    scopes = split_scopes(requested) or allowed
    if not scopes:
        raise InvalidScopeError(f"The actor token or the client lacks the scope: {' '.join(SCOPES)}")
    require_within(allowed, scopes)
    return " ".join(scopes)


def _record(provider: IssuingProvider, acting: ActingPerson, represented: RepresentedPerson) -> None:
    """Record in the citizen's access log that somebody acts for them from now on.

    For a clerk there is an entry for each token. Other people's tokens are renewed every few minutes, so for them the
    log gets no second entry within ten minutes.
    """
    actor, client, at_counter = acting.account, acting.client, represented.is_at_counter
    data_access = DataAccess(
        account=represented.subject,
        viewer=actor.subject,
        client=client.id,
        role=presence.CLERK if at_counter else access.AGENT,
        department=actor.department if at_counter else None,
        channel=client.channel,
        what=access.IDENTITY,
        number=(represented.details or {}).get("case"),
        purpose=access.COUNTER if at_counter else access.ON_BEHALF,
        hall=actor.hall if at_counter else None,
    )
    (record_action if at_counter else record_access)(provider.tx, data_access)
