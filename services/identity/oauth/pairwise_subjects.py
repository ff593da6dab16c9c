"""Gives clients their own id for each person (pairwise subjects, OpenID Connect Core, section 8.1). Clients get the
same id only if they belong to the same sector. Others cannot correlate their data about a person by it.

The gateway asks `identity` to resolve a subject, because an encrypted claim with the account would need a second key in
two services.
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import os
from urllib.parse import urlsplit

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.core import tables
from services.identity.core.clients.domain import PAIRWISE, Client
from services.identity.core.clients.redirect_uris import is_loopback
from services.identity.core.encryption import Cipher

_SALT = "pairwise-salt"
_SALT_BYTES = 32


class Subjects:
    """Calculates the id by which a client knows a person, from a secret (the salt).

    The secret is stored encrypted and never changes, because with a new one, clients would not recognise anybody. If it
    cannot be decrypted, the methods raise `DecryptionError`.
    """

    def __init__(self, session: Session, cipher: Cipher) -> None:
        self._session = session
        self._cipher = cipher

    def seen_by(self, client: Client, subject: str) -> str:
        if client.subject_type != PAIRWISE:
            return subject
        # like the example in section 8.1, but as a keyed hash: sector, account and salt
        return self._digest(f"{sector_of(client)}\0{subject}")

    def session_seen_by(self, client: Client, sid: str) -> str:
        """Return the id by which the client knows a session. If all clients knew the same id, they could find out by it
        that their data is about the same person."""
        return sid if client.subject_type != PAIRWISE else self._digest(f"{sector_of(client)}\0session\0{sid}")

    def _digest(self, text: str) -> str:
        digest = hmac.digest(self._salt(), text.encode(), hashlib.sha256)
        return base64.urlsafe_b64encode(digest).rstrip(b"=").decode()

    def _salt(self) -> bytes:
        secret = tables.sealed_secrets
        find = select(secret.c.sealed).where(secret.c.name == _SALT)
        encrypted = self._session.execute(find).scalar()
        if encrypted is None:
            # if two replicas need the salt for the first time at the same time, both use the one that was saved first
            row = {"name": _SALT, "sealed": self._cipher.encrypt(os.urandom(_SALT_BYTES))}
            self._session.execute(upsert(secret).values(row).on_conflict_do_nothing())
            encrypted = self._session.execute(find).scalar_one()
        return self._cipher.decrypt(bytes(encrypted))


def sector_of(client: Client) -> str:
    """Return the sector of a client. Clients of the same sector know a person by the same id.

    It is the sector that the client has registered. If there is none, it is the host of its redirect URIs, if they all
    have the same one (OpenID Connect Core, section 8.1). Otherwise the client is a sector by itself. Loopback URIs and
    the URIs of apps do not count as hosts, because many clients share them.
    """
    hosts = {None if is_loopback(uri) else urlsplit(uri).hostname for uri in client.redirect_uris}
    return client.sector or (hosts.pop() if len(hosts) == 1 else None) or client.id
