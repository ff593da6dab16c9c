"""Signs a person in at a device that is not their own, such as a kiosk. So there is no browser session, only tokens."""

from __future__ import annotations

from chassis.messaging import outbox
from onehall.contracts.actors import Actor
from onehall.contracts.events import SignedIn
from services.identity.core import store as identity_store
from services.identity.core.audit_log import sign_ins
from services.identity.core.clients.domain import Client
from services.identity.core.transaction import Transaction
from services.identity.oauth import store as oauth_store
from services.identity.oauth.domain import TokenFamily
from services.identity.oauth.tokens import Grantee


def begin(tx: Transaction, client: Client, family: TokenFamily) -> Grantee | None:
    """Sign the person in at the device, and save a new family, to which all tokens from this sign-in will belong.
    Return the person and this family, for which tokens can now be issued, or None if the account no longer exists."""
    account = identity_store.get_account(tx.session, family.subject)
    if account is None:
        return None
    oauth_store.add_family(tx.session, family)
    actor = Actor(subject=account.subject, client=client.id, channel=client.channel)
    sequence = identity_store.next_sequence(tx.session, account.subject)
    outbox.add(tx.session, SignedIn(account.subject), sequence=sequence, actor=actor)
    sign_ins.record_sign_in(tx, account, [sign_ins.DEVICE], client.channel)
    return Grantee(account, family)
