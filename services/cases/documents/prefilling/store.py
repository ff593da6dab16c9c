"""Reads the answers of a person's earlier cases, and saves which answers differ from the account."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, select, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.store import cases
from services.cases.rules.workflow.states import WITHDRAWN

# saves the names of fields, never their values; for a part of a joint case, `number` is the number of the joint case
_SAVE = Prepared(
    "save_differences",
    "INSERT INTO account_differences (number, item, fields) VALUES (:number, :item, :fields)"
    " ON CONFLICT (number, item) DO UPDATE SET fields = excluded.fields",
)
_LOAD = text("SELECT fields FROM account_differences WHERE number = :number AND item = :item")


def list_answered(session: Session, applicant: str, limit: int) -> list[Row[Any]]:
    """List `item`, `item_version`, `joint_item` and `form` of the last cases, the newest first.

    Withdrawn cases are left out, because their answers may have been wrong.
    """
    row = cases.c
    found = select(row.item, row.item_version, row.joint_item, row.form).where(
        row.applicant == applicant, row.status != WITHDRAWN
    )
    return list(session.execute(found.order_by(row.number.desc()).limit(limit)))


def save_differing(session: Session, number: str, item: str, fields: Sequence[str]) -> None:
    _SAVE.execute_with_next(session, {"number": number, "item": item, "fields": list(fields)})


def load_differing(session: Session, number: str, item: str) -> list[str]:
    return list(session.execute(_LOAD, {"number": number, "item": item}).scalar() or ())
