"""Rebuilds the hashes of a case from whose application something was erased."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import text

from services.cases.core.holdings.index import index_holder
from services.cases.core.holdings.scope import find_scope
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_DELETE: Final = text("DELETE FROM case_holders WHERE number = :number RETURNING number")


def reindex_erased(tx: Transaction, case: Case, answers: Mapping[str, Any]) -> None:
    """The old row is deleted, because `index_holder` would leave it if the case now names nobody."""
    if find_scope(tx.catalogue, case.item).items and tx.session.execute(_DELETE, {"number": case.number}).first():
        index_holder(tx, case, answers, is_forced=True)
