"""The worklist `to-confirm`: first the proposals that wait for the reader, the most urgent first, and then the requests
for a second officer."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from typing import Final

from chassis.domain.responses.worklist import WaitingProposal, WorkRow, WorkRows
from chassis.util.pagination import decode, encode, require_limit
from services.cases.casework.second_officer_confirmation import queries as second_officer
from services.cases.casework.signing import access
from services.cases.core.handling import assignable_officers
from services.cases.core.proposal import Proposal
from services.cases.core.signing import open_proposals
from services.cases.core.signing.open_proposals import OpenProposal
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_AMONG_PROPOSALS: Final = "proposal "
"""How a position among the proposals begins. Every other cursor is one of the requests."""


def list_proposals(tx: Transaction) -> list[OpenProposal]:
    """List the proposals that the actor may pass or sign now."""
    found = open_proposals.list_of_department(tx)
    return [OpenProposal(proposal, case) for proposal, case in found if access.is_eligible(tx, case, proposal)]


def list_page(
    tx: Transaction,
    waiting: Sequence[OpenProposal],
    cursor: str | None,
    limit: int | None,
    view: Callable[[Case], WorkRow],
) -> WorkRows:
    """`waiting` is what `list_proposals` has returned."""
    size = require_limit(limit)
    after = decode(cursor, bool) or _AMONG_PROPOSALS
    if not after.startswith(_AMONG_PROPOSALS):
        return second_officer.list_waiting(tx, cursor, size)
    remaining = [row for row in waiting if _key_of(row.case) > after]
    shown = remaining[:size]
    names = assignable_officers.names_of(tx, (row.proposal.proposed_by for row in shown))
    items: list[WorkRow] = []
    for proposal, case in shown:
        items.append({**view(case), "proposal": describe_proposal(proposal, names)})
    if len(shown) < size:
        requests = second_officer.list_waiting(tx, None, size - len(shown))
        return {"items": [*items, *requests["items"]], "next": requests["next"]}
    if len(remaining) > size or second_officer.list_waiting(tx, None, 1)["items"]:
        return {"items": items, "next": encode(_key_of(shown[-1].case))}
    return {"items": items, "next": None}


def describe_proposal(proposal: Proposal, names: Mapping[str, str]) -> WaitingProposal:
    return WaitingProposal(
        action=proposal.action, waits_for=proposal.waits_for, proposed_by=names.get(proposal.proposed_by)
    )


def _key_of(case: Case) -> str:
    return f"{_AMONG_PROPOSALS}{(case.due_on or date.max).isoformat()} {case.number}"
