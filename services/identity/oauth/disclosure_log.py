"""Audit logging of disclosed claims: records in a person's access log that a third-party client has read data about
them, in an ID token or from userinfo.

There is one entry for each session and client, however often the client reads the same values. With an entry each time,
the person would not find the others. For this, a hash of the values is saved with the tokens of the session. If the
client reads other values, there is another entry.
"""

from __future__ import annotations

import json
from typing import Any

from onehall.contracts import access
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.clients.domain import Client
from services.identity.core.transaction import Transaction
from services.identity.oauth import store
from services.identity.oauth.domain import TokenFamily


def record_disclosure(tx: Transaction, client: Client, family: TokenFamily, claims: dict[str, Any]) -> None:
    """Add an entry to the person's access log, which says that this client has read data about them. Do nothing if it
    has read the same values before in this session. First-party clients need no entry, because they show people only
    their own data."""
    if client.first_party or not claims:
        return
    # the hash needs a key. Otherwise somebody who reads it could try out to which values it belongs
    digest = tx.keys.vault.indexes("told", json.dumps(claims, sort_keys=True))[0].hex()[:32]
    if digest in family.told:
        return
    # if the person has signed in to the client twice in the same session, the client may have read the values the first
    # time
    if not store.add_disclosure(tx.session, family.id, digest):
        record_action(tx, _data_access(client, family.subject))


def _data_access(client: Client, account: str) -> DataAccess:
    return DataAccess(
        account=account,
        viewer=client.id,
        client=client.id,
        role=access.CLIENT,
        department=client.department,
        channel=client.channel,
        what=access.PROFILE,
        number=None,
        purpose=access.CONSENTED,
    )
