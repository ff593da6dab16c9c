"""The table `case_filers`: one encrypted record for each filing. The parts of a joint case share its record."""

from __future__ import annotations

import json
from typing import Final, NotRequired, TypedDict

from sqlalchemy import text

from chassis.db.prepared_statements import Prepared
from chassis.util.json_parsing import parse_json
from onehall.contracts.identity_verification import Filer
from services.cases.core.contact_details import CounterContact
from services.cases.core.transaction import Transaction

_SAVE: Final = Prepared(
    "save_filer",
    "INSERT INTO case_filers (number, content) VALUES (:number, :content)"
    " ON CONFLICT (number) DO UPDATE SET content = excluded.content",
)
_LIST: Final = text("SELECT number, content FROM case_filers WHERE number = ANY (CAST(:numbers AS text[]))")
_OF_CASES: Final = text(
    "SELECT cases.number, filer.number, filer.content FROM cases"
    " JOIN case_filers AS filer ON filer.number = coalesce(cases.joint, cases.number)"
    " WHERE cases.number = ANY (CAST(:numbers AS text[]))"
)
_LOCK: Final = text("SELECT content FROM case_filers WHERE number = :number FOR UPDATE")


class FilerRecord(TypedDict):
    """`subject` is the account that has sent the filing. `matches` are pairs of a fact and an answer that was equal to
    the account's. The answer is stored, so that a changed one never inherits its outcome."""

    filer: Filer
    subject: str
    matches: list[list[str]]
    counter_contact: NotRequired[CounterContact]
    can_read_record: NotRequired[bool]


def save(tx: Transaction, number: str, record: FilerRecord) -> None:
    content = tx.ciphers.filers.encrypt(json.dumps(record, ensure_ascii=False).encode(), number.encode())
    _SAVE.execute_with_next(tx.session, {"number": number, "content": content})


def list_filers(tx: Transaction, numbers: list[str]) -> dict[str, Filer]:
    """Map the numbers of cases and joint cases to who has filed them, where this is recorded and readable."""
    filers = {}
    for number, content in tx.session.execute(_LIST, {"numbers": numbers}):
        if record := decrypt(tx, number, content):
            filers[number] = record["filer"]
    return filers


def list_matches(tx: Transaction, numbers: list[str]) -> dict[str, list[list[str]]]:
    """Map the numbers of cases to the `matches` of their filing."""
    matches = {}
    for number, filing, content in tx.session.execute(_OF_CASES, {"numbers": numbers}):
        if record := decrypt(tx, filing, content):
            matches[number] = record["matches"]
    return matches


def load(tx: Transaction, number: str) -> FilerRecord | None:
    found = tx.session.execute(_LIST, {"numbers": [number]}).one_or_none()
    return decrypt(tx, number, found.content) if found else None


def lock(tx: Transaction, number: str) -> FilerRecord | None:
    return decrypt(tx, number, tx.session.execute(_LOCK, {"number": number}).scalar())


def decrypt(tx: Transaction, number: str, content: bytes | None) -> FilerRecord | None:
    if content is None:
        return None
    plain = tx.ciphers.filers.decrypt_or_none(bytes(content), number.encode())
    record: FilerRecord | None = parse_json(plain) if plain else None
    return record
