"""Opens the browser session at the end of every sign-in."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from chassis.messaging import outbox
from onehall.contracts.actors import Actor
from onehall.contracts.errors import SignInRefused
from onehall.contracts.events import SignedIn
from services.identity.authentication.auth_factors.domain import KNOWLEDGE, PASSWORD, UPSTREAM, has_no_password
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import SESSION_ABSOLUTE, BrowserSession
from services.identity.core import store
from services.identity.core.audit_log import sign_ins
from services.identity.core.encryption import new_secret
from services.identity.core.transaction import Transaction
from services.identity.oauth.http import Parameters
from services.identity.people.account_recovery import waiting_period

_FIRST_METHODS = {PASSWORD: sign_ins.PASSWORD, UPSTREAM: sign_ins.UPSTREAM, KNOWLEDGE: sign_ins.CODE}
"""The audit log's names for the ways to begin a sign-in, by their values in `amr`."""


@dataclass(frozen=True, slots=True)
class Browser:
    """The browser in which a person signs in, and its `channel`.

    `request` is the URL on this platform to which the person returns after signing in. `previous` is the secret of the
    browser's present session, which stops working. `name` is a short description, such as "Firefox, Windows", by which
    the person can recognise the browser.
    """

    channel: str
    request: str | None = None
    previous: str | None = None
    name: str | None = None

    @property
    def request_id(self) -> str | None:
        """A hash that identifies the client's request because of which the person signs in. It is None if there is no
        such request."""
        return Parameters(self.request.partition("?")[2]).fingerprint if self.request else None


def open_session(
    tx: Transaction,
    subject: str,
    browser: Browser,
    signed_in_for: str | None,
    amr: Collection[str],
    proved_at: datetime | None = None,
    *,
    factor: str | None = None,
) -> dict[str, Any]:
    """Open a session for a person who has given all proofs. `signed_in_for` is the `request_id` of the request because
    of which they have signed in. `proved_at` is when they gave the proofs, if this was before. Raise `SignInRefused` if
    the account no longer exists. `factor` is the kind of second factor or passkey, which `amr` does not tell."""
    if not has_no_password(amr):
        waiting_period.cancel_by_sign_in(tx, subject)
    secret = new_secret()
    sequence = store.next_sequence(tx.session, subject)
    account = store.get_account(tx.session, subject)
    if account is None:
        raise SignInRefused
    signed_in = BrowserSession(account, tx.now, signed_in_for, tuple(amr), proved_at=proved_at)
    sessions.begin(tx, secret, signed_in, browser.channel, previous=browser.previous, browser=browser.name)
    actor = Actor(subject=subject, client="identity", channel=browser.channel, roles=account.usable_roles)
    outbox.add(tx.session, SignedIn(subject), sequence=sequence, actor=actor)
    methods = [_FIRST_METHODS[each] for each in amr if each in _FIRST_METHODS]
    sign_ins.record_sign_in(tx, account, [*methods, factor] if factor else methods, browser.channel)
    return {"session": secret, "subject": subject, "max_age": int(SESSION_ABSOLUTE.total_seconds())}
