"""Key rotation: re-encrypts all identifiers, such as ID numbers, when the key has changed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.db.database import Database, Session
from services.identity.authentication.security_notices.tables import security_notice_addresses
from services.identity.core.identifiers import store
from services.identity.core.identifiers.tables import identifiers, invited_identifiers
from services.identity.core.identifiers.vault import Vault
from services.identity.delegation.companies import store as companies
from services.identity.delegation.mandate_requests import store as mandate_requests
from services.identity.delegation.mandates import store as mandates

_BATCH_SIZE = 500
"""How many rows are locked at the same time. A sign-in that needs one of them waits for some tenths of a second at
most."""


def reencrypt(database: Database, vault: Vault) -> tuple[int, int]:
    """Re-encrypt all identifiers with the current key. Return how many were encrypted, and how many could not be
    decrypted.

    The work is done in many short transactions. It can be stopped and repeated while the platform runs, because all
    processes can read values of both keys. A process that still has the old key may save a value while this runs. Then
    the next run finds it.
    """
    done = failed = 0
    for table in (identifiers, security_notice_addresses, invited_identifiers):
        after: tuple[Any, ...] | None = None
        is_first = True
        while is_first or after is not None:
            with database.transaction() as session:
                reencrypted, undecryptable, after = store.reencrypt(
                    session, vault, table, after, _BATCH_SIZE, _replace_indexes
                )
            done, failed, is_first = done + reencrypted, failed + undecryptable, False
    return done, failed


def _replace_indexes(session: Session, indexes: Mapping[bytes, bytes]) -> None:
    mandate_requests.replace_indexes(session, indexes)
    companies.replace_indexes(session, indexes)
    mandates.replace_indexes(session, indexes)
