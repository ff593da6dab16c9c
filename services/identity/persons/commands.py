"""Key rotation: re-encrypts all identifiers, such as ID numbers, when the key has changed."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Database
from services.identity.identifiers import store
from services.identity.identifiers.tables import identifiers
from services.identity.identifiers.vault import Vault
from services.identity.mandate_requests.store import replace_indexes
from services.identity.security_notices.tables import security_notice_addresses

_AT_A_TIME = 500
"""How many rows are locked at the same time. A sign-in that needs one of them waits for some tenths of a second at
most."""


def reseal(database: Database, vault: Vault) -> tuple[int, int]:
    """Re-encrypt all identifiers with the current key. Return how many were encrypted, and how many could not be
    decrypted.

    The work is done in many short transactions. It can be stopped and repeated while the platform runs, because all
    processes can read values of both keys. A process that still has the old key may save a value while this runs. Then
    the next run finds it.
    """
    while _seal_plain_mails(database, vault):
        pass
    done = closed = 0
    for table in (identifiers, security_notice_addresses):
        after: tuple[Any, ...] | None = None
        is_first = True
        while is_first or after is not None:
            with database.transaction() as session:
                sealed, unopened, after = store.reseal(session, vault, table, after, _AT_A_TIME, replace_indexes)
            done, closed, is_first = done + sealed, closed + unopened, False
    return done, closed


def _seal_plain_mails(database: Database, vault: Vault) -> int:
    with database.transaction() as session:
        return store.seal_plain_mails(session, vault, _AT_A_TIME)
