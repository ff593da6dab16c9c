"""Reads the open proposals of many cases, without their encrypted content."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from dataclasses import fields
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import department_values, in_department
from services.cases.core.case_columns import select_case
from services.cases.core.proposal import Proposal
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

WAS_NAMED: Final = """EXISTS (
    SELECT FROM signing_rules
    WHERE reviewers || signers @> jsonb_build_array(jsonb_build_object('account', CAST(:me AS text)))
)"""
"""The SQL condition that some version of a rule names the account `:me`. No proposal waits for anybody else."""

RETURNED: Final = Prepared(
    "returned_proposals",
    """
    SELECT number FROM proposals WHERE number = ANY (CAST(:numbers AS text[]))
    GROUP BY number
    HAVING max(serial) = max(serial) FILTER (WHERE outcome IN ('returned', 'void'))
    """,
)
"""Those of the cases `:numbers` whose last proposal was sent back or is void."""

_NAMES: Final = tuple(field.name for field in fields(Proposal) if field.name != "content")
_OPEN: Final = f"""
    SELECT {", ".join(f"proposals.{name}" for name in _NAMES)}, {select_case()}
    FROM cases JOIN proposals ON proposals.number = cases.number AND proposals.ended_at IS NULL
    WHERE cases.is_proposed
"""
_OF_DEPARTMENT: Final = text(
    f"{_OPEN} AND {in_department('cases.department', 'cases.region', 'cases.item')} ORDER BY cases.due_on, cases.number"
)
_IF_NAMED: Final = text(f"{_OPEN} AND {WAS_NAMED} ORDER BY cases.number")


class OpenProposal(NamedTuple):
    proposal: Proposal
    case: Case


def list_of_department(tx: Transaction) -> list[OpenProposal]:
    """List those of the actor's department in all regions, the most urgent first."""
    return [_read(row) for row in tx.session.execute(_OF_DEPARTMENT, department_values(tx.actor))]


def list_if_named(tx: Transaction, account: str) -> list[OpenProposal]:
    """List those of all departments, or none if no rule has ever named the account."""
    return [_read(row) for row in tx.session.execute(_IF_NAMED, {"me": account})]


def _read(row: Row[Any]) -> OpenProposal:
    values = dict(zip(_NAMES, row, strict=False))
    values["id"] = str(values["id"])
    return OpenProposal(Proposal(**values), Case.of_row(row[len(_NAMES) :]))
