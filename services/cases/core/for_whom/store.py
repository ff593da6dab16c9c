"""The encrypted column `cases.for_whom`. It is null if nobody was asked."""

from __future__ import annotations

import json
from dataclasses import asdict
from typing import Final

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.for_whom.domain import BankAccount, ConcernedPerson, ForWhom, Relation

_SAVE: Final = Prepared("save_for_whom", "UPDATE cases SET for_whom = :content WHERE number = :number")
_LOAD: Final = Prepared("load_for_whom", "SELECT for_whom FROM cases WHERE number = :number")
_PARTS: Final = {"person": ConcernedPerson, "account": BankAccount, "officers_person": ConcernedPerson}


def save(session: Session, cipher: DataCipher, number: str, for_whom: ForWhom) -> None:
    """The caller passes the same record to `holdings.index.index_holder`."""
    given = {name: value for name, value in asdict(for_whom).items() if value is not None}
    content = cipher.encrypt(json.dumps(given, ensure_ascii=False).encode(), number.encode()) if given else None
    _SAVE.execute_with_next(session, {"number": number, "content": content})


def load(session: Session, cipher: DataCipher, number: str) -> ForWhom:
    return decrypt(cipher, number, _LOAD.execute(session, {"number": number}).scalar())


def decrypt(cipher: DataCipher, number: str, stored: bytes | None) -> ForWhom:
    """A record whose key is lost reads as unknown, so that its case still opens."""
    plain = cipher.decrypt_or_none(bytes(stored), number.encode()) if stored else None
    if plain is None:
        return ForWhom()
    given = json.loads(plain)
    parts = {name: make(**given[name]) for name, make in _PARTS.items() if name in given}
    relation = Relation(given["relation"]) if "relation" in given else None
    return ForWhom(**{**given, **parts, "relation": relation})
