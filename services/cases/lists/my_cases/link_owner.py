"""Finds the account for which a person can open a link, so that agents and members of companies need not guess."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.my_cases import LinkOwner, MandateTarget
from onehall.contracts.actors import Mandate
from onehall.contracts.authorization import Principal, Target, is_in_scope, is_represented_by
from onehall.contracts.errors import NotPermitted
from services.cases.core.draft_access import parse_id
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number

_TARGETS: Final = """
    SELECT applicant, item, number, joint, joint_item FROM cases WHERE number = ANY (:numbers)
    UNION ALL SELECT applicant, item, number, NULL, NULL FROM joint_cases WHERE number = ANY (:numbers)
    UNION ALL SELECT applicant, item, number, NULL, NULL FROM external_cases WHERE number = ANY (:numbers)
"""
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


def get_link_owner(
    tx: Transaction, kind: str, key: str, companies: Mapping[str, Sequence[str]], mandates: Mapping[str, Principal]
) -> LinkOwner | None:
    """Return the owner of what a link names, if it is the actor or somebody whom they represent. This gives no access.

    Both lists come from the actor's session: `companies` with the items to which each membership is limited, if any,
    and `mandates` by id. Of several mandates that cover the link, the first one is returned.
    """
    scopes = {company: Mandate(items=tuple(items)) if items else None for company, items in companies.items()}
    scopes[tx.actor.subject] = tx.actor.mandate
    principals = [principal["account"] for principal in mandates.values()]
    for target in _load_targets(tx, kind, key, [*scopes, *principals]):
        if target.applicant in scopes and is_in_scope(scopes[target.applicant], target):
            return LinkOwner(account=target.applicant, mandate=None)
        for mandate, principal in mandates.items():
            if is_represented_by([principal], target):
                return LinkOwner(account=principal["account"], mandate=mandate)
    return None


def get_mandate_targets(tx: Transaction, numbers: list[str]) -> dict[str, MandateTarget]:
    """Return the `Target` of each case, joint case and external case, for the client that notifies agents."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_mandate_targets")
    rows = tx.session.execute(text(_TARGETS), {"numbers": [number for number in numbers if is_case_number(number)]})
    targets = {}
    for applicant, item, number, joint, joint_item in rows:
        targets[number] = MandateTarget(
            applicant=applicant, item=item, number=number, joint=joint, joint_item=joint_item
        )
    return targets


def _load_targets(tx: Transaction, kind: str, key: str, accounts: list[str]) -> list[Target]:
    if kind in ("case", "joint case") and is_case_number(key):
        return [Target(*row) for row in tx.session.execute(text(_TARGETS), {"numbers": [key]})]
    if kind in _BY_ID and (known := parse_id(key)):
        rows = tx.session.execute(text(_BY_ID[kind]), {"key": known, "accounts": accounts})
        return [Target(owner, item, joint_item=joint_item) for owner, item, joint_item in rows]
    return []
