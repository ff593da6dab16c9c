"""The officers and systems of a department. Supervisors also see how many cases each officer has."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any, Final

from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import department_values, in_department
from chassis.domain.responses.worklist import Colleague
from chassis.domain.working_days import day_of, start_of
from chassis.util.timestamps import time_view
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.regions import area_of
from services.cases.core.handling.assignable_officers import ACTIVE_WITHIN
from services.cases.core.handling.staff_names import in_order
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import states
from services.cases.rules.workflow.deadlines import OVERDUE

DONE: Final = (
    *("case.accepted", "case.provisionally-accepted", "case.not-accepted", "case.correction-requested"),
    *("case.photo-requested", "case.suspended", "case.resumed", "case.step-finished", "case.approved", "case.refused"),
    *("case.delegated", "case.handed-back", "case.transferred", "case.passed-on", "case.papers-received"),
    *("case.papers-returned", "case.delivered", "case.reopened", "case.result-revoked", "case.declaration-checked"),
)
"""The entries in histories that count as what an officer has done. Assignments do not count, nor does a return to an
earlier step or an extended limit. Neither does the closing of a case, because the decision before it counts already.
The partial index `case_history_acts` must cover each of these."""

_DONE: Final = ", ".join(f"'{event}'" for event in DONE)
_OPEN: Final = ", ".join(f"'{status}'" for status in states.OPEN)
# officers at a region's hall only get cases of that region, so they only see colleagues who can take these cases. The
# systems come first, so that none is cut off in a large department
_AREA: Final = "coalesce(CAST(:area AS text), '')"
_OFFICERS: Final = f"""
    SELECT subject, coalesce(name, subject) AS name, username, is_system, seen_at FROM case_staff
    WHERE department = :department AND seen_at > :since
        AND (area = '' OR starts_with({_AREA}, area) OR starts_with(area, {_AREA})) AND NOT EXISTS (
            SELECT FROM staff_posts AS post WHERE post.account = case_staff.subject
                AND (post.department IS DISTINCT FROM :department OR 'officer' <> ALL (post.roles))
        )
    ORDER BY is_system DESC, name, subject
"""  # noqa: S608 - the text has no user input
LIST: Final = Prepared("officers", _OFFICERS)
# the actions of a system are those of its officials, whose subjects begin with the system (`roles.official_of`)
WHO_ACTED: Final = """
    CASE WHEN officer.is_system THEN ARRAY(
        SELECT official.subject FROM case_staff AS official
        WHERE official.department = :department AND starts_with(official.subject, officer.subject || '/')
    ) ELSE ARRAY[officer.subject] END
"""
# the index of these entries begins with the officer
IS_DONE: Final = f"event IN ({_DONE}) AND at >= :midnight"
# counts the cases and the history entries with indexes that begin with the officer. What one press has done counts once
WITH_STATISTICS: Final = Prepared(
    "officers_with_figures",
    f"""
    SELECT officer.subject, officer.name, officer.username, officer.is_system, officer.seen_at, work.open, work.overdue,
    (
        SELECT count(DISTINCT (number, at)) FROM case_history WHERE actor_subject = ANY ({WHO_ACTED}) AND {IS_DONE}
    ) AS done_today
    FROM ({_OFFICERS}) AS officer, LATERAL (
        SELECT count(*) AS open, count(*) FILTER (WHERE due_stage >= {OVERDUE} AND clock_from IS NOT NULL) AS overdue
        FROM cases WHERE assignee = officer.subject AND status IN ({_OPEN})
            AND {in_department("coalesce(handler, department)")}
    ) AS work
    """,  # noqa: S608 - the text has no user input
)


def views(found: Iterable[Mapping[str, Any]]) -> list[Colleague]:
    """Return the officers, and then the systems. `found` are the rows of `LIST` or of `WITH_STATISTICS`."""
    rows = {row["subject"]: row for row in found}
    officers: list[Colleague] = []
    systems: list[Colleague] = []
    for named in in_order(rows.values()):
        row = rows[named["subject"]]
        colleague = Colleague(subject=named["subject"], name=named["name"])
        if "open" in row:
            colleague["open"] = row["open"]
            colleague["overdue"] = row["overdue"]
            colleague["done_today"] = row["done_today"]
        if row["is_system"]:
            colleague["called_at"] = time_view(datetime.fromisoformat(row["seen_at"]))
            systems.append(colleague)
        else:
            officers.append(colleague)
    return officers + systems


def require_officers(tx: Transaction, accounts: Collection[str]) -> None:
    """Raise `InvalidInput` unless all accounts are in the department's list of officers (`LIST`)."""
    known = {row.subject for row in LIST.execute(tx.session, values_of(tx))}
    if not known.issuperset(accounts):
        raise InvalidInput([Fault(pointer="/to", rule="colleague", value=True)])


def values_of(tx: Transaction) -> dict[str, Any]:
    """Return the values for `LIST` and `WITH_STATISTICS`."""
    times = {"since": tx.now - ACTIVE_WITHIN, "midnight": start_of(day_of(tx.now))}
    return {**department_values(tx.actor), "area": area_of(tx.actor), **times}
