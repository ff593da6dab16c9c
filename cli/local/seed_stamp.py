"""Says whether the demo has to be seeded again. Seeding loads two services, so most starts should do without it."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from contextlib import closing

import psycopg2

from services.identity.demo import ACCOUNTS

# Seeding restores closed accounts and changed clients.
_SEEDED = """
    SELECT ARRAY(SELECT subject FROM accounts WHERE username = ANY (%s) ORDER BY subject),
        ARRAY(SELECT CAST(clients AS text) FROM clients ORDER BY id)
"""


def make_stamp(command: list[str], environment: Mapping[str, str], code_changed_at: float) -> str:
    """Return a hash that changes with the settings, the code, and the demo's accounts and clients."""
    url = environment["ONEHALL_IDENTITY_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute(_SEEDED, [[account.username for account in ACCOUNTS]])
        inputs = command, sorted(environment.items()), code_changed_at, cursor.fetchall()
    return hashlib.sha256(repr(inputs).encode()).hexdigest()
