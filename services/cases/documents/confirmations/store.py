"""The table of confirmations. Who has confirmed what is encrypted."""

from __future__ import annotations

import json
import uuid
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Final

from sqlalchemy import text

from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations.record import Confirmation
from services.cases.rules.workflow.case import Case

_PLAIN: Final = ("document", "sequence", "at", "is_current")
_ADD: Final = text(
    "INSERT INTO form_confirmations (id, number, document, sequence, at, is_current, content)"
    " VALUES (CAST(:id AS uuid), :number, :document, :sequence, :at, :is_current, :content)"
)
_OF_CASES: Final = text(
    "SELECT * FROM form_confirmations WHERE number = ANY (:numbers) ORDER BY sequence, document, id"
)
_OUTDATE: Final = text(
    "UPDATE form_confirmations SET is_current = false WHERE number = :number AND is_current RETURNING document"
)
_REWRITE: Final = text("UPDATE form_confirmations SET content = :content WHERE id = :id")


def add(tx: Transaction, number: str, confirmation: Confirmation) -> None:
    row_id = str(uuid.uuid4())
    fields = asdict(confirmation)
    plain = {name: fields.pop(name) for name in _PLAIN}
    content = tx.ciphers.filers.encrypt(json.dumps(fields).encode(), row_id.encode())
    tx.session.execute(_ADD, plain | {"id": row_id, "number": number, "content": content})


def outdate(tx: Transaction, number: str) -> list[str]:
    """End the current confirmations of a case, and return their forms."""
    return list(tx.session.scalars(_OUTDATE, {"number": number}))


def replace_digests(tx: Transaction, number: str, digests: Mapping[str, str]) -> None:
    """Follow an erasure. An old digest would confirm a guess of the erased answer, and no form would match it."""
    for row in tx.session.execute(_OF_CASES, {"numbers": [number]}).all():
        row_id = str(row.id).encode()
        fields = json.loads(tx.ciphers.filers.decrypt_or_none(bytes(row.content), row_id) or "{}")
        if fields.get("digest") in digests:
            fields["digest"] = digests[fields["digest"]]
            content = tx.ciphers.filers.encrypt(json.dumps(fields).encode(), row_id)
            tx.session.execute(_REWRITE, {"id": row.id, "content": content})


def list_for_case(tx: Transaction, case: Case) -> list[Confirmation]:
    return list_for_cases(tx, [case])[case.number]


def list_for_cases(tx: Transaction, cases: Sequence[Case]) -> defaultdict[str, list[Confirmation]]:
    """Return the confirmations by case number, the oldest first. Items without such a form cost no statement."""
    numbers = [case.number for case in cases if tx.item(case.item, case.item_version).online_forms]
    found = defaultdict[str, list[Confirmation]](list)
    for row in tx.session.execute(_OF_CASES, {"numbers": numbers}) if numbers else ():
        if content := tx.ciphers.filers.decrypt_or_none(bytes(row.content), str(row.id).encode()):
            plain = {name: getattr(row, name) for name in _PLAIN}
            found[row.number].append(Confirmation(**plain, **json.loads(content)))
    return found
