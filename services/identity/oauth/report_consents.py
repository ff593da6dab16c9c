"""People's consents that a site reports its cases to their history (the scope `cases:report`).

A site names a person by the `sub` that it got at their sign-in. This is saved with the consent and deleted with it, so
a site can name only people who consent now.
"""

from __future__ import annotations

from onehall.contracts.errors import SITE_TOKEN, NotPermitted
from services.identity.core.clients.domain import Client
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction
from services.identity.oauth import store
from services.identity.oauth.server import Provider


def save_reported_sub(provider: Provider, client: Client, subject: str) -> None:
    """Call this at each sign-in, because a pairwise subject changes with the client's sector."""
    sub = provider.issuer.subjects.seen_by(client, subject)
    store.save_reported_sub(provider.session, subject, client.id, sub)


def get_consenting_subject(tx: Transaction, sub: str) -> str | None:
    """Return the account that the calling site knows as `sub`. Return None both for an unknown person and for one
    without a consent, so that the site does not learn who has an account."""
    if not tx.actor.is_site:
        raise NotPermitted("report_case", SITE_TOKEN)
    if not is_text(sub):
        return None
    return store.find_consenting_subject(tx.session, tx.actor.client, sub)
