"""The table `proposals`. A case has at most one that is open, and `Case.is_proposed` says so without a statement.

Whoever writes has locked the case.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict, fields
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.department_filter import department_values, in_department
from services.cases.core.case_columns import select_case
from services.cases.core.proposal import SIGNER, Content, Decision, Proposal, Request, Term
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_NAMES: Final = tuple(field.name for field in fields(Proposal))
_COLUMNS: Final = ", ".join(f"proposals.{name}" for name in _NAMES)
_SAVE: Final = text(
    f"""
    WITH marked AS (UPDATE cases SET is_proposed = :is_open WHERE number = :number)
    INSERT INTO proposals ({", ".join(_NAMES)}) VALUES ({", ".join(f":{name}" for name in _NAMES)})
    ON CONFLICT (id) DO UPDATE SET {", ".join(f"{name} = excluded.{name}" for name in _NAMES[2:-1])},
        content = coalesce(excluded.content, proposals.content)
    """
)
_OPEN: Final = text(f"SELECT {_COLUMNS} FROM proposals WHERE number = :number AND ended_at IS NULL")
_OF_CASE: Final = text(f"SELECT {_COLUMNS} FROM proposals WHERE number = :number ORDER BY serial")
_TO_SIGN: Final = text(
    f"""
    SELECT {_COLUMNS}, {select_case()} FROM proposals JOIN cases ON cases.number = proposals.number
    WHERE proposals.ended_at IS NULL AND waits_for = '{SIGNER}' AND :account <> ALL (excluded)
        AND {in_department("cases.department", "cases.region", "cases.item")}
    ORDER BY cases.due_on, cases.number
    """
)
_ERASE: Final = text("UPDATE proposals SET content = NULL WHERE number = :number")


def save(session: Session, cipher: DataCipher, proposal: Proposal) -> None:
    values = asdict(proposal)
    if proposal.content is not None:
        values["content"] = cipher.encrypt(json.dumps(values["content"]).encode(), proposal.id.encode())
    session.execute(_SAVE, values | {"is_open": proposal.ended_at is None})


def load_open(tx: Transaction, number: str) -> Proposal | None:
    row = tx.session.execute(_OPEN, {"number": number}).one_or_none()
    if row is None:
        return None
    return _read(tx, row)


def list_of_case(tx: Transaction, number: str) -> list[Proposal]:
    """The oldest comes first."""
    return [_read(tx, row) for row in tx.session.execute(_OF_CASE, {"number": number})]


def list_awaiting_signature(tx: Transaction) -> list[tuple[Proposal, Case]]:
    """List those of the actor's department on which they have not acted, the most urgent first."""
    rows = tx.session.execute(_TO_SIGN, department_values(tx.actor) | {"account": tx.actor.subject})
    return [(_read(tx, row[: len(_NAMES)]), Case.of_row(row[len(_NAMES) :])) for row in rows]


def erase_contents(session: Session, number: str) -> None:
    session.execute(_ERASE, {"number": number})


def _read(tx: Transaction, row: Sequence[Any]) -> Proposal:
    values = dict(zip(_NAMES, row, strict=True))
    values["id"] = str(values["id"])
    if values["content"] is not None:
        values["content"] = _decrypt(tx.ciphers.proposals, values["id"], bytes(values["content"]))
    return Proposal(**values)


def _decrypt(cipher: DataCipher, proposal_id: str, encrypted: bytes) -> Content | None:
    """Return None if the key is lost, so that the case still opens."""
    plain = cipher.decrypt_or_none(encrypted, proposal_id.encode())
    if plain is None:
        return None
    content = json.loads(plain)
    decision = content["decision"]
    decision["term"] = Term(**decision["term"])
    return Content(**content | {"request": Request(**content["request"]), "decision": Decision(**decision)})
