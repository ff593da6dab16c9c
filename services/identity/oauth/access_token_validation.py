"""Validates an access token that was sent to the provider: whether it is valid, and whose it is."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from onehall.contracts.errors import SessionEnded
from services.identity.authentication.counter_presence import store as presence_store
from services.identity.core.accounts.domain import Account
from services.identity.oauth import store
from services.identity.oauth.domain import TokenFamily
from services.identity.oauth.tokens import family_of, visit_of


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
    its client must not be disabled."""
    claims = server.issuer.read_access_token(text, server.now)
    if claims is None:
        return None
    family_id = family_of(claims)
    if family_id is None:
        is_live = store.is_client_token_live(server.session, claims["client_id"], claims["jti"])
        return LiveToken(claims) if is_live else None
    visit = visit_of(claims)
    if visit is not None and not presence_store.is_visit_live(server.session, visit, server.now):
        return None
    found = store.get_family_of_token(server.session, family_id, claims["jti"])
    return LiveToken(claims, *found) if found else None


def get_subject(server: Any, access_token: str) -> str:
    """Return the permanent id of the account to which the access token belongs. Some clients have their own id for
    each person, and then the token itself does not contain the permanent one.

    Raise `SessionEnded` if the token has expired or was revoked.
    """
    live = find_live_token(server, access_token)
    if live is None:
        raise SessionEnded
    return live.subject
