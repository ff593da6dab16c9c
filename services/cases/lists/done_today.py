"""What an officer has done today. Supervisors read how much it is for each officer (`lists.officers`)."""

from __future__ import annotations

from datetime import timedelta
from typing import Any, Final

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.worklist import DoneRow, DoneRows
from chassis.domain.working_days import day_of, start_of
from chassis.util.pagination import cursor_after, decode_timestamp, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts.errors import NotPermitted
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.lists.officers import IS_DONE, WHO_ACTED, require_officers
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.roles import roles_of
from services.cases.rules.workflow.states import SUPERVISOR

# one press of a button may do several things, such as accepting and approving a case. The last of them is the decision
_DONE: Final = Prepared(
    "done_today",
    f"""
    SELECT act.number, act.event, act.at FROM (
        SELECT DISTINCT ON (at, number) at, number, event
        FROM (SELECT subject, is_system FROM case_staff WHERE subject = :whose AND department = :department) AS officer,
            case_history
        WHERE actor_subject = ANY ({WHO_ACTED}) AND {IS_DONE} AND (at, number) < (:before, :number)
        ORDER BY at DESC, number DESC, sequence DESC LIMIT :most
    ) AS act ORDER BY act.at DESC, act.number DESC
    """,  # noqa: S608 - the text has no user input
)


def list_done(tx: Transaction, whose: str | None, cursor: str | None, limit: int | None) -> DoneRows:
    """List what an officer has done today, the last action first: `event`, `at`, and the case. Without `whose`, this is
    the reader.

    The rows say nothing of applicants, because the department may no longer have the case (`is_given_away`). Raise
    `NotPermitted` if anybody but a supervisor asks for a colleague's actions.
    """
    whose = whose or tx.actor.hand
    if whose != tx.actor.hand:
        if not tx.actor.has_role(SUPERVISOR):
            raise NotPermitted("list_work")
        require_officers(tx, [whose])
    size, (before, number) = (
        require_limit(limit),
        decode_timestamp(cursor, is_case_number) or (tx.now + timedelta(days=1), ""),
    )
    who = {"whose": whose, "department": tx.actor.department, "midnight": start_of(day_of(tx.now))}
    rows = _DONE.execute(tx.session, who | {"before": before, "number": number, "most": size + 1}).all()
    cases = store.load_cases(tx.session, [row.number for row in rows])
    items = [_describe(tx, row, cases[row.number]) for row in rows[:size]]
    return DoneRows(items=items, next=cursor_after(rows, size, lambda row: f"{row.at.isoformat()} {row.number}"))


def _describe(tx: Transaction, act: Any, case: Case) -> DoneRow:
    described: DoneRow = {
        "number": case.number,
        "item_name": tx.catalogue.name_of(case.item),
        "submitted_at": time_view(case.submitted_at),
        "event": act.event,
        "at": time_view(act.at),
    }
    if not roles_of(tx.actor, case):
        described["is_given_away"] = True
    return described
