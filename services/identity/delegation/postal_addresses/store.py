"""Loads and saves postal addresses. They are encrypted in the database."""

from __future__ import annotations

import json
import logging
from collections.abc import Collection
from datetime import datetime

from sqlalchemy import delete, select, text
from sqlalchemy.dialects.postgresql import insert

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from onehall.contracts.countries import MAINLAND
from services.identity.core.encryption import DecryptionError
from services.identity.delegation.postal_addresses.tables import postal_addresses

log = logging.getLogger(__name__)

_ROW = postal_addresses.c
_REGISTERED = text(
    "SELECT subject, name, address FROM companies JOIN accounts USING (subject)"
    " WHERE subject = ANY (:companies) AND address <> ''"
)
_MANAGER = text(
    "SELECT 1 FROM company_members WHERE company = :company AND person = :person"
    " AND role IN ('representative', 'manager') AND accepted_at IS NOT NULL AND ended_at IS NULL"
)


def is_manager(session: Session, company: str, person: str | None) -> bool:
    return session.execute(_MANAGER, {"company": company, "person": person}).first() is not None


def save(session: Session, cipher: DataCipher, subject: str, address: dict[str, str], now: datetime) -> None:
    encrypted = cipher.encrypt(json.dumps(address, ensure_ascii=False).encode(), subject.encode())
    row = {"sealed": encrypted, "changed_at": now}
    statement = insert(postal_addresses).values(row | {"subject": subject})
    session.execute(statement.on_conflict_do_update(index_elements=["subject"], set_=row))


def load(session: Session, cipher: DataCipher, subjects: Collection[str]) -> dict[str, dict[str, str]]:
    """Return the postal addresses of these accounts, decrypted. Accounts without one are left out."""
    rows = session.execute(select(_ROW.subject, _ROW.sealed).where(_ROW.subject.in_(subjects)))
    return {row.subject: address for row in rows if (address := decrypt_address(cipher, row.subject, row.sealed))}


def load_registered(session: Session, companies: Collection[str]) -> dict[str, dict[str, str]]:
    """Return the addresses on these companies' business licences, each of which is one line."""
    rest = {"region": "", "postal_code": "", "country": MAINLAND}
    rows = session.execute(_REGISTERED, {"companies": list(companies)})
    return {row.subject: {"addressee": row.name, "street": row.address, **rest} for row in rows}


def decrypt_address(cipher: DataCipher, subject: str, encrypted: bytes | None) -> dict[str, str] | None:
    """Return a decrypted postal address. Return None if there is none, or if it cannot be decrypted."""
    if encrypted is None:
        return None
    try:
        address: dict[str, str] = json.loads(cipher.decrypt(bytes(encrypted), subject.encode()))
    except DecryptionError:
        # log no stack trace, because it would say nothing more. The person can enter the address again
        log.error("a postal address needs the ONEHALL_COOKIE_KEY that encrypted it: set ONEHALL_OTHER_COOKIE_KEY")  # noqa: TRY400
        return None
    return address


def remove(session: Session, subject: str) -> None:
    session.execute(delete(postal_addresses).where(_ROW.subject == subject))
