"""Validates an access token that was sent to the provider: whether it is valid, and whose it is."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from chassis.db.database import Session
from chassis.domain.access_keys import DELEGATION_CLAIM, find_family_id, find_visit_hash
from onehall.contracts.errors import SessionEnded
from services.identity.authentication.counter_presence import store as presence_store
from services.identity.authentication.counter_presence.domain import CHANNEL as COUNTER
from services.identity.authentication.counter_presence.domain import CLERK
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import level_of
from services.identity.delegation.companies import store as companies
from services.identity.delegation.mandates import store as mandates
from services.identity.oauth import store
from services.identity.oauth.domain import TokenFamily


@dataclass(frozen=True, slots=True)
class LiveToken:
    """A valid access token. `holder` is the person who got it, and `family` are all tokens from the same sign-in. Both
    are None if a machine client got the token for itself."""

    claims: dict[str, Any]
    family: TokenFamily | None = None
    holder: Account | None = None

    @property
    def subject(self) -> str:
        """The permanent id of the account to which the token belongs. The claim `sub` in the token may be another one,
        which only this client knows (`pairwise`)."""
        return self.account.subject if self.account else str(self.claims["sub"])

    @property
    def account(self) -> Account | None:
        """The account of the person whom the token is about. It is None if somebody acts for another person with this
        token."""
        # a delegation token (with the claim `act`) belongs to the family of the person who acts. Its `sub` is the
        # public subject of the person for whom they act
        return None if "act" in self.claims else self.holder

    @property
    def jkt(self) -> str | None:
        """The thumbprint of the key to which the token is bound (RFC 9449, section 6). It is None if the token is not
        bound to a key."""
        thumbprint: str | None = self.claims.get("cnf", {}).get("jkt")
        return thumbprint


def find_live_token(server: Any, text: str) -> LiveToken | None:
    """Return the access token if it is valid, otherwise None. It must be from this provider and must not have expired.
    Neither the token itself, nor the sign-in or the visit at the counter from which it comes, may have been ended, and
    its client must not be disabled. It must not name a role or a delegation that the person has lost."""
    claims = server.issuer.read_access_token(text, server.now)
    if claims is None:
        return None
    family_id = find_family_id(claims)
    if family_id is None:
        is_live = store.is_client_token_live(
            server.session, claims["client_id"], claims["jti"], claims.get("generation", 0)
        )
        return LiveToken(claims) if is_live else None
    visit = find_visit_hash(claims)
    if visit is not None and not presence_store.is_visit_live(server.session, visit, server.now):
        return None
    found = store.get_family_of_token(server.session, family_id, claims["jti"])
    if found is None:
        return None
    family, holder = found
    if "act" in claims:
        is_covered = _may_still_act(server.session, claims, holder, server.now)
    else:
        is_covered = has_claimed_rights(holder, claims)
    return LiveToken(claims, family, holder) if is_covered else None


def has_claimed_rights(account: Account, claims: dict[str, Any]) -> bool:
    """Return whether the account still has the post and the level of assurance that its own token names."""
    if int(claims["acr"]) > level_of(account.assurance, claims["amr"]):
        return False
    if not claims["roles"]:
        return True
    claimed_place = (claims["department"], claims.get("hall"), claims.get("region"))
    has_roles = set(claims["roles"]) <= set(account.usable_roles)
    return has_roles and claimed_place == (account.department, account.hall, account.region)


def _may_still_act(session: Session, claims: dict[str, Any], holder: Account, now: datetime) -> bool:
    """Return whether the holder of a delegation token may still act for its subject, within the same limits."""
    if identity_store.get_account(session, claims["sub"]) is None:
        return False
    if claims["channel"] == COUNTER and (CLERK not in holder.usable_roles or claims.get("hall") != holder.hall):
        return False
    if DELEGATION_CLAIM not in claims:
        return True
    agent = claims.get("visitor", holder.subject)
    details = claims.get("authorization_details", [None])[0]
    if mandate := mandates.load(session, claims[DELEGATION_CLAIM]):
        return mandate.is_live(now) and (mandate.principal, mandate.agent) == (claims["sub"], agent)
    member = companies.load_accepted(session, claims[DELEGATION_CLAIM], agent, now)
    return member is not None and member.details == details


def get_token_validity(server: Any, access_token: str) -> bool:
    """Return whether a token is still valid. A gateway asks once, after something that the token rests on has changed
    (`chassis.domain.access_keys`)."""
    live = find_live_token(server, access_token)
    if live is None:
        return False
    claims = live.claims
    client = identity_store.get_client(server.session, claims["client_id"])
    if client is None or not client.is_live(server.now):
        return False
    if not client.permits_scopes(frozenset(claims["scope"].split())):
        return False
    if live.holder is not None:
        return True
    claimed_owner = (claims["department"], claims.get("organisation"), claims.get("hall"))
    return claimed_owner == (client.department, client.organisation, client.hall)


def get_subject(server: Any, access_token: str) -> str:
    """Return the permanent id of the account to which the access token belongs. Some clients have their own id for
    each person, and then the token itself does not contain the permanent one.

    Raise `SessionEnded` if the token has expired or was revoked.
    """
    live = find_live_token(server, access_token)
    if live is None:
        raise SessionEnded
    return live.subject
