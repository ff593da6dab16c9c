"""Finds the next case for an officer, and reserves it for them for some minutes.

A reservation does not assign the case: it is not in the history, causes no event, and stops nobody from acting. It ends
as soon as the case has a new version, so actions need not end it.
"""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.department_filter import department_values, in_department
from chassis.domain.working_days import day_of
from services.cases.core import store as cases
from services.cases.core.authorization_sql import conflict_values, is_unrelated
from services.cases.core.handling import assignable_officers
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.transaction import Transaction
from services.cases.lists.worklist import require_officer
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states

RESERVATION_TTL: Final = timedelta(minutes=10)

_OPEN = ", ".join(f"'{status}'" for status in states.OPEN)
# search the department's own cases and those passed to it separately, because each search has its own index; no user
# input becomes part of this text
_NEXT: Final = " UNION ALL ".join(
    "(SELECT first.* FROM unnest(CAST(:department_codes AS text[])) AS own (code), LATERAL"  # noqa: S608
    f" (SELECT number, due_on, sequence FROM cases WHERE {column} = own.code{more} AND status IN ({_OPEN})"
    f" AND {in_department(column)}"
    " AND (due_on, number) > (:due_on, :number) AND number <> :number AND clock_from IS NOT NULL AND NOT is_proposed"
    f" AND (assignee IS NULL OR assignee = :me) AND {is_unrelated()}"
    " AND (barred_officer IS NULL OR barred_officer <> :me) AND (step_ends_from IS NULL OR step_ends_from <= :today)"
    " AND (advisers IS NULL OR :adviser = ANY (string_to_array(advisers, ' ')))"
    " AND NOT EXISTS (SELECT FROM case_reservations AS kept WHERE kept.number = cases.number"
    " AND kept.sequence = cases.sequence AND kept.officer <> :me AND kept.until > :now)"
    f" AND {in_area()} ORDER BY due_on, number LIMIT 1) AS first)"
    for column, more in (("department", " AND handler IS NULL"), ("handler", ""))
)
_GET: Final = text(f"SELECT number FROM ({_NEXT}) AS first ORDER BY due_on, number LIMIT 1")  # noqa: S608
# an officer has one reservation; if two reserve the same case at once, the second waits for the first and gets nothing
_TAKE: Final = text(
    f"""
    WITH next AS (SELECT number, sequence FROM ({_NEXT}) AS first ORDER BY due_on, number LIMIT 1), former AS (
        DELETE FROM case_reservations WHERE officer = :me AND until > :now AND number NOT IN (SELECT number FROM next)
    ), taken AS (
        INSERT INTO case_reservations (number, sequence, officer, until)
        SELECT number, sequence, :me, :until FROM next
        ON CONFLICT (number) DO UPDATE
        SET sequence = excluded.sequence, officer = excluded.officer, until = excluded.until
        WHERE case_reservations.officer = :me OR case_reservations.until <= :now
            OR case_reservations.sequence < excluded.sequence
        RETURNING number
    )
    SELECT next.number, taken.number IS NOT NULL AS is_taken FROM next LEFT JOIN taken USING (number)
    """  # noqa: S608
)
_PRUNE: Final = text("DELETE FROM case_reservations WHERE until <= :now")


def get_next_work(tx: Transaction, after: str, is_first: bool = False) -> str | None:
    """Return the number of the case that the officer can work on next, or None if there is no other case.

    `after` is the number of the current case. The next one follows it in the order of the deadlines, and no colleague
    works on it or has reserved it. After the last case comes the first one again. The first one is also returned if
    `after` is not one of the department's cases. With `is_first` it is always returned, because an action may have
    moved the current case far down the list. Cases that wait for the opinion of somebody else, for a review or for a
    signature are left out.
    """
    return _find_with_wraparound(tx, after, is_first, _get)


def take_next_work(tx: Transaction, after: str, is_first: bool = False) -> str | None:
    """Reserve the case that the officer can work on next (`get_next_work`), and return its number.

    The officer's previous reservation ends.
    """
    assignable_officers.remember(tx)
    return _find_with_wraparound(tx, after, is_first, _take)


def prune(session: Session, now: datetime) -> None:
    session.execute(_PRUNE, {"now": now})


def _find_with_wraparound(tx: Transaction, after: str, is_first: bool, find: Any) -> str | None:
    require_officer(tx.actor)
    after = after if is_case_number(after) else ""
    case = cases.load_case(tx.session, after) if after else None
    if is_first or case is None or case.due_on is None or not roles.roles_of(tx.actor, case):
        found: str | None = find(tx, date.min, after)
    else:
        found = find(tx, case.due_on, after) or find(tx, date.min, after)
    return found


def _get(tx: Transaction, due_on: date, number: str) -> str | None:
    return tx.session.execute(_GET, _values(tx, due_on, number)).scalar()


def _take(tx: Transaction, due_on: date, number: str) -> str | None:
    values = _values(tx, due_on, number) | {"until": tx.now + RESERVATION_TTL}
    while (row := tx.session.execute(_TAKE, values).one_or_none()) is not None:
        if row.is_taken:
            return str(row.number)
        # a colleague has reserved this case first, so try again: the statement now leaves it out
    return None


def _values(tx: Transaction, due_on: date, number: str) -> dict[str, Any]:
    who = department_values(tx.actor) | {"area": area_of(tx.actor)}
    who["adviser"] = roles.party_of(str(tx.actor.department), tx.actor.subject)
    when = {"now": tx.now, "today": day_of(tx.now)}
    return {**who, **when, **conflict_values(tx.actor), "due_on": due_on, "number": number}
