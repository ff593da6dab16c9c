"""Which office made the entries of a case's history."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.cases import HistoryEntry
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.events import CaseDelegated, CaseTransferred
from services.cases.core.store import Entry
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import OFFICER


def add_offices(shown: Sequence[HistoryEntry], history: Sequence[Entry], procedure: Procedure) -> None:
    """Name the office in the `shown` entries of one case. `history` has its rows, the oldest first."""
    offices = _list_offices(history, procedure)
    for entry in shown:
        if entry["sequence"] in offices:
            entry["office"] = offices[entry["sequence"]]


def _list_offices(history: Sequence[Entry], procedure: Procedure) -> dict[int, str]:
    """Return the department of each officer's entry for which it is certain, by the entry's sequence.

    An entry records the responsible department, and not the officer's own. They can differ if departments share the
    work, and for the answer to a rating. An entry without `responsible` says neither.
    """
    if any(step.department for step in procedure.steps.values()):
        return {}
    offices = {}
    for entry in history:
        office = entry.responsible
        if entry.event == CaseTransferred.type:
            office = (entry.details or {}).get("giver")
        if office and entry.actor == OFFICER and not tells_opinion(entry.event):
            offices[entry.sequence] = office
        if entry.event == CaseDelegated.type:
            break
    return offices
