"""Loads and saves postal addresses. They are encrypted in the database."""

from __future__ import annotations

import json
import logging
from collections.abc import Collection
from datetime import datetime

from sqlalchemy import delete, select
from sqlalchemy.dialects.postgresql import insert

from chassis.crypto.encryption import Seal
from chassis.db.database import Session
from services.identity.encryption import SealedOtherwise
from services.identity.postal_addresses.tables import postal_addresses

log = logging.getLogger(__name__)

_ROW = postal_addresses.c


def save(session: Session, seal: Seal, subject: str, address: dict[str, str], now: datetime) -> None:
    sealed = seal.close(json.dumps(address, ensure_ascii=False).encode(), subject.encode())
    row = {"sealed": sealed, "changed_at": now}
    statement = insert(postal_addresses).values(row | {"subject": subject})
    session.execute(statement.on_conflict_do_update(index_elements=["subject"], set_=row))


def open_of(session: Session, seal: Seal, subjects: Collection[str]) -> dict[str, dict[str, str]]:
    """Return the postal addresses of these accounts, decrypted. Accounts without one are left out."""
    rows = session.execute(select(_ROW.subject, _ROW.sealed).where(_ROW.subject.in_(subjects)))
    return {row.subject: address for row in rows if (address := open_address(seal, row.subject, row.sealed))}


def open_address(seal: Seal, subject: str, sealed: bytes | None) -> dict[str, str] | None:
    """Return a decrypted postal address. Return None if there is none, or if it cannot be decrypted."""
    if sealed is None:
        return None
    try:
        address: dict[str, str] = json.loads(seal.open(bytes(sealed), subject.encode()))
    except SealedOtherwise:
        # log no stack trace, because it would say nothing more. The person can enter the address again
        log.error("a postal address needs the ONEHALL_COOKIE_KEY that encrypted it: set ONEHALL_OTHER_COOKIE_KEY")  # noqa: TRY400
        return None
    return address


def remove(session: Session, subject: str) -> None:
    session.execute(delete(postal_addresses).where(_ROW.subject == subject))
