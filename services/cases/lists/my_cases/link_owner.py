"""Finds the account for which a person can open a link, so that a member of several companies need not guess."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from sqlalchemy import text

from onehall.contracts.actors import Mandate
from onehall.contracts.authorization import Target, is_in_scope
from services.cases.core.draft_access import parse_id
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number

_BY_NUMBER: Final = {
    "case": "SELECT applicant, item, joint_item FROM cases WHERE number = :key",
    "joint case": "SELECT applicant, item, NULL FROM joint_cases WHERE number = :key",
}
_BY_ID: Final = {
    # the link to a filed draft leads to its case
    "draft": """
        SELECT applicant, item, NULL FROM drafts WHERE id = CAST(:key AS uuid)
        UNION ALL SELECT applicant, item, NULL FROM cases WHERE applicant = ANY (:accounts) AND idempotency_key = :key
        UNION ALL
        SELECT applicant, item, NULL FROM joint_cases WHERE applicant = ANY (:accounts) AND idempotency_key = :key
    """,
    "booking": """
        SELECT t.account, t.item, c.joint_item FROM tickets t LEFT JOIN cases c ON c.number = t.case_number
        WHERE t.id = CAST(:key AS uuid) AND t.code IS NOT NULL
    """,
    "attachment": """
        SELECT a.applicant, coalesce(c.item, d.item), c.joint_item
        FROM attachments a LEFT JOIN cases c ON c.number = a.number LEFT JOIN drafts d ON d.id = a.draft
        WHERE a.id = CAST(:key AS uuid)
    """,
}


def get_link_owner(tx: Transaction, kind: str, key: str, companies: Mapping[str, Sequence[str]]) -> str | None:
    """Return the owner of what a link names, if it is the actor or one of their companies. This gives no access.

    `companies` come from the actor's session, each with the items to which the membership is limited, if any.
    """
    mandates = {company: Mandate(items=tuple(items)) if items else None for company, items in companies.items()}
    mandates[tx.actor.subject] = tx.actor.mandate
    if kind in _BY_NUMBER and is_case_number(key):
        rows = tx.session.execute(text(_BY_NUMBER[kind]), {"key": key})
    elif kind in _BY_ID and (known := parse_id(key)):
        rows = tx.session.execute(text(_BY_ID[kind]), {"key": known, "accounts": list(mandates)})
    else:
        return None
    for owner, item, joint_item in rows:
        if owner in mandates and is_in_scope(mandates[owner], Target(owner, item, joint_item=joint_item)):
            return str(owner)
    return None
