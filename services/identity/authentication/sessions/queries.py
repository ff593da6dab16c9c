"""Finds the person who is signed in with a browser."""

from __future__ import annotations

from onehall.contracts.errors import NotPermitted, SessionEnded
from services.identity.authentication.sessions import store as sessions
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.core.encryption import hash_secret
from services.identity.core.transaction import Transaction


def require_owner(tx: Transaction, secret: str) -> BrowserSession:
    """Return the browser session with this secret, after checking that it belongs to the caller.

    Raise `SessionEnded` if it has ended, or if another person is signed in there. Raise `NotPermitted` if the caller
    acts for another person.
    """
    if tx.actor.act is not None:
        raise NotPermitted("change_factors")
    signed_in = sessions.use_browser_session(tx.session, hash_secret(secret), tx.now)
    if signed_in is None or signed_in.account.subject != tx.actor.subject:
        raise SessionEnded
    return signed_in
