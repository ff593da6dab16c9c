"""Remembers which cases belong to a closed account. No visit can reach them, so a clerk hands out their answers,
and gives their certificates to a new account."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from sqlalchemy import text

from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

# also decided cases, because one may be reopened and answered again. A certificate may be from an earlier account
_MARK: Final = text(
    "INSERT INTO closed_account_cases (number, account) SELECT number, applicant FROM cases WHERE applicant = :account"
    " UNION SELECT number, holder FROM results WHERE holder = :account"
    " ON CONFLICT (number) DO UPDATE SET account = excluded.account"
)
_IS_CLOSED: Final = text(
    "SELECT EXISTS (SELECT FROM closed_account_cases WHERE number = :number AND account = :account)"
)
_CLOSED_HOLDERS: Final = text("SELECT account FROM closed_account_cases WHERE number = ANY (:numbers)")


def mark_closed(tx: Transaction, account: str) -> None:
    tx.session.execute(_MARK, {"account": account})


def is_of_closed_account(tx: Transaction, case: Case) -> bool:
    return bool(tx.session.execute(_IS_CLOSED, {"number": case.number, "account": case.applicant}).scalar_one())


def list_closed_holders(tx: Transaction, numbers: Collection[str]) -> set[str]:
    """Return the closed accounts to which any of these cases, or their certificates, belong."""
    return set(tx.session.scalars(_CLOSED_HOLDERS, {"numbers": list(numbers)}))
