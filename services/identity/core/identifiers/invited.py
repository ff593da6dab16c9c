"""The phone and ID numbers of invited people, encrypted until the invitation expires.

An invitation names its recipient by a blind index, because they may have no account yet. Only a key rotation reads the
number, to calculate the index under the new key.
"""

from __future__ import annotations

import uuid
from datetime import datetime

from sqlalchemy import delete, insert, select

from chassis.db.database import Session
from services.identity.core.identifiers.tables import identifiers, invited_identifiers
from services.identity.core.identifiers.vault import Vault


def keep(session: Session, vault: Vault, inviter: str, identifier: tuple[str, str], until: datetime) -> None:
    kind, value = identifier
    encrypted = vault.encrypt(inviter, kind, value)
    row = insert(invited_identifiers).values(
        id=str(uuid.uuid4()),
        subject=inviter,
        kind=kind,
        sealed=encrypted.sealed,
        blind_index=encrypted.index,
        key_id=encrypted.key_id,
        expires_at=until,
    )
    session.execute(row)


def forget_own(session: Session, subject: str) -> None:
    """Delete the copies of the numbers that this person has confirmed."""
    row = identifiers.c
    own = select(row.blind_index).where(row.subject == subject, row.confirmed_at.is_not(None))
    session.execute(delete(invited_identifiers).where(invited_identifiers.c.blind_index.in_(own)))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(invited_identifiers).where(invited_identifiers.c.expires_at <= now))
