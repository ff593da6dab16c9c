"""The table `decision_grounds`. Every decision issues one result, so the result's id is the key.

Grounds are loaded with their result (`documents.results.store`), and so share its cipher.
"""

from __future__ import annotations

import json
from dataclasses import asdict
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.grounds.domain import (
    Check,
    DocumentProof,
    Ground,
    Grounds,
    ListRow,
    Outcome,
    Signature,
    SigningRole,
    Source,
)

_SAVE: Final = Prepared(
    "save_grounds", "INSERT INTO decision_grounds (result, content) VALUES (CAST(:result AS uuid), :content)"
)
_UPDATE: Final = text("UPDATE decision_grounds SET content = :content WHERE result = CAST(:result AS uuid)")


def bind_to(result: object) -> bytes:
    """Return the associated data, which differs from that of the result's own content."""
    return f"grounds {result}".encode()


def save(session: Session, cipher: DataCipher, result: str, grounds: Grounds) -> None:
    _SAVE.execute_with_next(session, {"result": result, "content": _encrypt(cipher, result, grounds)})


def update(session: Session, cipher: DataCipher, result: str, grounds: Grounds) -> None:
    """Only an erasure may change the grounds of a decision."""
    session.execute(_UPDATE, {"result": result, "content": _encrypt(cipher, result, grounds)})


def _encrypt(cipher: DataCipher, result: str, grounds: Grounds) -> bytes:
    return cipher.encrypt(json.dumps(asdict(grounds), ensure_ascii=False).encode(), bind_to(result))


def decrypt(cipher: DataCipher, result: str, content: bytes) -> Grounds:
    plain = cipher.decrypt_or_none(bytes(content), bind_to(result))
    if plain is None:
        return Grounds(is_lost=True)
    saved = json.loads(plain)
    return Grounds(
        checks={Check(name): Outcome(outcome) for name, outcome in saved["checks"].items()},
        documents={code: DocumentProof(proof) for code, proof in saved["documents"].items()},
        answers=_parse_by_name(saved["answers"]),
        list_row=ListRow(**saved["list_row"]) if saved["list_row"] else None,
        values=_parse_by_name(saved["values"]),
        warnings=saved["warnings"],
        steps_not_passed=saved["steps_not_passed"],
        printed_reason=saved["printed_reason"],
        # stored grounds may lack these members
        signatures=[_parse_signature(signature) for signature in saved.get("signatures", ())],
        unconfirmed=saved.get("unconfirmed", ()),
    )


def _parse_signature(saved: dict[str, str]) -> Signature:
    return Signature(SigningRole(saved["role"]), saved["account"], saved["at"])


def _parse_by_name(saved: dict[str, Any]) -> dict[str, Ground]:
    return {name: Ground(Source(ground["source"]), ground["document"]) for name, ground in saved.items()}
