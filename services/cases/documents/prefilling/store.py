"""Reads the answers of a person's earlier cases, and saves which answers differ from the account."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.holdings.store import WAS_REFUSED

# saves the names of fields, never their values; for a part of a joint case, `number` is the number of the joint case
_SAVE = Prepared(
    "save_differences",
    "INSERT INTO account_differences (number, item, fields) VALUES (:number, :item, :fields)"
    " ON CONFLICT (number, item) DO UPDATE SET fields = excluded.fields",
)
_LOAD = text("SELECT fields FROM account_differences WHERE number = :number AND item = :item")
_ANSWERED = text(
    f"""
    SELECT number, item, item_version, joint_item, form, for_whom, {WAS_REFUSED} AS was_refused,
    CASE WHEN answer_by IS NOT NULL THEN (
        SELECT details -> 'missing' FROM case_history
        WHERE number = cases.number AND details -> 'missing' IS NOT NULL ORDER BY sequence DESC LIMIT 1
    ) END AS requested
    FROM cases WHERE applicant = :applicant AND (status <> 'withdrawn' OR asked_at IS NOT NULL)
        AND (:account = '' OR strpos(upper(translate(CAST(form AS text), ' -', '')), :account) > 0)
    ORDER BY number DESC LIMIT :limit
    """  # noqa: S608
)


def list_answered(session: Session, applicant: str, limit: int, account: str = "") -> list[Row[Any]]:
    """List the last cases with their forms, the newest first. `requested` is what staff wait for now.

    A withdrawn case may have had wrong answers, so it is listed only if it counts as refused. `account`
    narrows the list to forms that contain this number, which is in capitals and has no blanks or hyphens.
    """
    return list(session.execute(_ANSWERED, {"applicant": applicant, "limit": limit, "account": account}))


def save_differing(session: Session, number: str, item: str, fields: Sequence[str]) -> None:
    _SAVE.execute_with_next(session, {"number": number, "item": item, "fields": list(fields)})


def load_differing(session: Session, number: str, item: str) -> list[str]:
    return list(session.execute(_LOAD, {"number": number, "item": item}).scalar() or ())
