"""Finds the cases that have come back with a correction, and on which no officer has worked since.

The history is the source, so no mark has to be kept in step with it.
"""

from __future__ import annotations

from typing import Final

from chassis.db.prepared_statements import Prepared
from onehall.contracts.events import CaseCorrected, CaseSupplied, QuestionAsked, StepReturned
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.states import CLERK, OFFICER


def _list_work_events() -> list[str]:
    """Claiming or assigning a case is no work on it: whoever has it then must still read the correction."""
    types = {QuestionAsked.type, StepReturned.type}
    for action in ACTIONS.values():
        if action.of_step:
            types.update(event.type for event in action.events)
    return sorted(types)


_RECEIVED: Final = f"event IN ('{CaseCorrected.type}', '{CaseSupplied.type}')"
_WORK: Final = ", ".join(f"'{event}'" for event in _list_work_events())
UNREAD: Final = Prepared(
    "unread_corrections",
    f"""
    SELECT number FROM case_history WHERE number = ANY (CAST(:numbers AS text[]))
    GROUP BY number
    HAVING max(sequence) FILTER (WHERE {_RECEIVED})
        > coalesce(max(sequence) FILTER (WHERE event IN ({_WORK}) AND actor IN ('{CLERK}', '{OFFICER}')), 0)
    """,  # noqa: S608 - the text has no user input
)
