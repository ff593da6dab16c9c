"""Officers to whom a case can be assigned: those who have recently worked for their department. A department's own case
systems count as officers here.

Another service has the accounts. This module learns about officers and systems from their own requests, which have
their department and region.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any, Final, NamedTuple, TypedDict

from sqlalchemy import text

from chassis.db.database import after_commit
from chassis.db.pipelining import with_next
from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import department_values, in_department
from chassis.domain.responses.casework import WorkingSystem
from chassis.util.timestamps import time_view
from onehall.contracts.actors import SYSTEM_SUBJECT, Actor
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.regions import area_of
from services.cases.core.authorization_sql import IS_IMPARTIAL
from services.cases.core.handling.staff_names import DISAMBIGUATED_NAME
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.states import OFFICER, OPEN

ACTIVE_WITHIN: Final = timedelta(days=90)
MAX_NAME: Final = 60
_SEEN_UPDATE_INTERVAL: Final = timedelta(hours=12)
_WRITE_CACHE_TTL: Final = timedelta(minutes=10)
"""The TTL of the write cache: how long a connection remembers what it has written about an officer. It does not write
the same again in this time, so most requests that only read a list write nothing."""
_CALL_UPDATE_INTERVAL: Final = timedelta(minutes=1)
"""How often the time of a system's last request is saved. Pages show that time with this precision."""
_WRITE_CACHE_SIZE: Final = 1_000
_WRITE_CACHE_KEY: Final = "noted_staff"

# the row is written only if it is older than `_SEEN_UPDATE_INTERVAL`
_SEE = with_next(
    text(
        """
    INSERT INTO case_staff (subject, department, area, seen_at, represents, township)
    SELECT :subject, :department, :area, :now, :represents, nullif(:township, '')
    WHERE NOT EXISTS (
        SELECT FROM case_staff
        WHERE subject = :subject AND department = :department AND area = :area AND seen_at > :lately
            AND represents = :represents AND coalesce(township, '') = :township
    )
    ON CONFLICT (subject) DO UPDATE
    SET department = excluded.department, area = excluded.area, seen_at = excluded.seen_at,
        represents = excluded.represents, township = excluded.township
    """
    )
)
_CALL = with_next(
    text(
        """
    INSERT INTO case_staff (subject, department, area, name, seen_at, is_system, township)
    SELECT :subject, :department, :area, :name, :now, true, nullif(:township, '')
    WHERE NOT EXISTS (
        SELECT FROM case_staff WHERE subject = :subject AND department = :department AND area = :area
            AND name = :name AND seen_at > :lately AND coalesce(township, '') = :township
    )
    ON CONFLICT (subject) DO UPDATE SET department = excluded.department, area = excluded.area, name = excluded.name,
        seen_at = greatest(case_staff.seen_at, excluded.seen_at), is_system = true, township = excluded.township
    """
    )
)
IN_TOWNSHIP: Final = "(township IS NULL OR township = coalesce(township_of_case(:number), township))"
# `staff_posts` is checked, too, because somebody who has left may have a recent `seen_at`: their token was still valid
_ASSIGNABLE = f"""
    FROM case_staff WHERE department = :department AND starts_with(:region, area) AND seen_at > :since
        AND {IN_TOWNSHIP} AND {IS_IMPARTIAL} AND NOT EXISTS (
            SELECT FROM staff_posts AS post WHERE post.account = case_staff.subject
                AND (post.department IS DISTINCT FROM :department OR 'officer' <> ALL (post.roles))
        )
"""  # noqa: S608 - the text is our own
COLLEAGUES = Prepared(
    "colleagues",
    f"""
    SELECT subject, coalesce(nullif(name, ''), subject) AS name, username, EXISTS (
        SELECT FROM case_reservations AS kept WHERE kept.number = :number AND kept.sequence = :sequence
            AND kept.officer = case_staff.subject AND kept.until > :now
    ) AS is_looking {_ASSIGNABLE} ORDER BY is_system DESC, subject
    """,  # noqa: S608 - the text is our own
)
_IS_COLLEAGUE = text(f"SELECT is_system {_ASSIGNABLE} AND subject = :subject")
_OFFICERS = text(f"SELECT subject, name, username {_ASSIGNABLE} AND NOT is_system")
_OF_EACH_CASE = _ASSIGNABLE.replace(":region", "cases.region").replace(":number", "cases.number")
_TAKERS = text(
    f"SELECT number, subject, is_system FROM cases, LATERAL (SELECT subject, is_system {_OF_EACH_CASE}) AS taker"  # noqa: S608
    " WHERE number = ANY (CAST(:numbers AS text[])) AND subject = ANY (CAST(:accounts AS text[]))"
    f" AND {in_department('coalesce(handler, department)')}"
)
_NAMES = Prepared(
    "staff_names",
    f"SELECT subject, {DISAMBIGUATED_NAME} AS name FROM case_staff AS staff"  # noqa: S608 - the text is our own
    " WHERE subject = ANY (CAST(:subjects AS text[])) AND department = :department AND name IS NOT NULL",
)

# officials never work here, so they have not been seen since `epoch`: nobody can assign a case to them
_OFFICIAL = with_next(
    text(
        """
    INSERT INTO case_staff (subject, department, area, seen_at, name) VALUES (:subject, :department, '', 'epoch', :name)
    ON CONFLICT (subject) DO UPDATE SET department = excluded.department, name = excluded.name
    """
    )
)
_SYSTEM = text("SELECT name, seen_at FROM case_staff WHERE subject = :system")
_NAME = with_next(
    text(
        "UPDATE case_staff SET name = :name, username = coalesce(:username, username) WHERE subject = :subject"
        " AND (name IS DISTINCT FROM :name OR username <> :username OR username IS NULL AND :username IS NOT NULL)"
    )
)


def remember(tx: Transaction) -> None:
    """Save that an officer or a system works for their department. Officials of a system are not saved as possible
    assignees, because they never use this platform."""
    if tx.actor.is_case_system:
        remember_system(tx)
    elif _is_colleague(tx.actor):
        who = {"subject": tx.actor.subject, "department": str(tx.actor.department), "area": area_of(tx.actor) or ""}
        who["township"] = tx.actor.township or ""
        who["represents"] = " ".join(sorted(tx.actor.represents))
        if not _is_recently_written(tx, "post", tuple(who.values())):
            tx.session.execute(_SEE, who | {"now": tx.now, "lately": tx.now - _SEEN_UPDATE_INTERVAL})


def remember_system(tx: Transaction) -> None:
    """Save that a system has called, so that officers notice when it no longer does. If the actor is a person, this
    does nothing."""
    if not tx.actor.is_case_system:
        return
    name = (tx.actor.client_name or tx.actor.client)[:MAX_NAME]
    who = {"subject": tx.actor.client, "department": tx.actor.department, "area": area_of(tx.actor) or "", "name": name}
    who["township"] = tx.actor.township or ""
    if not _is_recently_written(tx, "call", tuple(map(str, who.values())), _CALL_UPDATE_INTERVAL):
        tx.session.execute(_CALL, who | {"now": tx.now, "lately": tx.now - _CALL_UPDATE_INTERVAL})


def _is_colleague(actor: Actor) -> bool:
    is_account = actor.subject not in ("", SYSTEM_SUBJECT) and actor.act is None and actor.program is None
    return is_account and actor.has_role(OFFICER) and actor.department is not None


def save_own_name(tx: Transaction, name: str) -> None:
    """Save the name of an officer who works with another client, and never opens the worklist."""
    if _is_colleague(tx.actor):
        remember(tx)
        save_name(tx, name)


def save_official(tx: Transaction, name: str) -> None:
    """Save the name of an official in whose name a department's own system acts."""
    if not _is_recently_written(tx, "official", (name,)):
        who = {"subject": tx.actor.subject, "department": tx.actor.department, "name": name}
        tx.session.execute(_OFFICIAL, who)


def save_name(tx: Transaction, name: str | None, username: str | None = None) -> None:
    """Save the officer's name from the request, and the name by which they sign in. Lists show it to colleagues instead
    of the account's id."""
    if name and not _is_recently_written(tx, "name", (name, username or "")):
        tx.session.execute(_NAME, {"subject": tx.actor.subject, "name": name[:MAX_NAME], "username": username})


def _is_recently_written(
    tx: Transaction, what: str, values: tuple[str, ...], ttl: timedelta = _WRITE_CACHE_TTL
) -> bool:
    """Return whether this connection has written these same values for the actor within `ttl`. If not, remember them,
    because the caller writes them now."""
    written: dict[tuple[str, str], tuple[tuple[str, ...], datetime]] = tx.session.info.setdefault(_WRITE_CACHE_KEY, {})
    key = what, tx.actor.subject
    last, at = written.get(key, (None, tx.now))
    if last == values and at > tx.now - ttl:
        return True
    if len(written) >= _WRITE_CACHE_SIZE:
        written.clear()
    # a transaction that fails writes nothing
    after_commit(tx.session, lambda: written.update({key: (values, tx.now)}))
    return False


def names_of(tx: Transaction, subjects: Iterable[str | None]) -> dict[str, str]:
    """Return the known names of these officers. Only colleagues in the same department get them, and only when they act
    in their own name."""
    others = sorted({subject for subject in subjects if subject and subject != tx.actor.subject})
    if not others or not roles.is_staff(tx.actor) or not tx.actor.department:
        return {}
    rows = _NAMES.execute(tx.session, {"subjects": others, "department": tx.actor.department})
    return {row.subject: row.name for row in rows}


class Assignment(TypedDict):
    assigned: str
    assigned_name: str | None


def assigned_view(case: Case, actor: Actor, names: Mapping[str, str]) -> Assignment:
    """Return who works on the case: `assigned`, and a colleague's name if it is known (`names_of`)."""
    return {"assigned": assigned(case, actor), "assigned_name": names.get(case.assignee or "")}


def assigned(case: Case, actor: Actor) -> str:
    """Return who works on the case, as a member of staff sees it: `nobody`, `me` or `colleague`."""
    if case.assignee is None:
        return "nobody"
    return "me" if case.assignee == actor.assignee else "colleague"


class AssignmentForSystem(TypedDict, total=False):
    assigned: str


def assignment_for_system(case: Case, actor: Actor) -> AssignmentForSystem:
    """Return who works on the case (`assigned`), for a department's own system and its officials: it has to know
    whether it may go on. Others get nothing."""
    is_system_actor = actor.is_case_system or actor.program is not None
    return {"assigned": assigned(case, actor)} if is_system_actor else {}


class Officer(NamedTuple):
    subject: str
    name: str | None
    username: str | None


def list_officers(tx: Transaction, department: str, region: str) -> list[Officer]:
    """Return the people to whom cases of this department and region can be assigned."""
    where = {"department": department, "region": region, "number": "", "since": tx.now - ACTIVE_WITHIN}
    return [Officer(*row) for row in tx.session.execute(_OFFICERS, where)]


def assigned_to_colleague(tx: Transaction, change: Change) -> Change:
    """Return the change by which a case was assigned. Raise `InvalidInput` unless the assignee is an officer or a
    system of the department and region that handle the case."""
    case = change.case
    found = tx.session.execute(_IS_COLLEAGUE, bind_case(tx, case) | {"subject": case.assignee or ""}).one_or_none()
    if found is None:
        raise InvalidInput([Fault(pointer="/to", rule="colleague", value=True)])
    return with_system(change) if found.is_system else change


def with_system(change: Change) -> Change:
    """Return the change by which a case was assigned to a department's system."""
    return replace(change, case=replace(change.case, system=change.case.assignee))


def describe_system(tx: Transaction, case: Case) -> WorkingSystem | None:
    """Return which system works on the case, and when it last called. Return None if no system does."""
    if not case.is_with_system or case.status not in OPEN:
        return None
    found = tx.session.execute(_SYSTEM, {"system": case.system}).one_or_none()
    if found is None:
        return WorkingSystem(subject=case.system, name=case.system, called_at=None)
    return WorkingSystem(subject=case.system, name=found.name, called_at=time_view(found.seen_at))


def list_takers(tx: Transaction, numbers: Collection[str], accounts: Collection[str]) -> dict[str, dict[str, bool]]:
    """Return `{number: {account: is_system}}`: for each case, those of the `accounts` to which it can be assigned.

    These are officers and systems of the actor's department, if it handles the case, in its region.
    """
    values = {"numbers": list(numbers), "accounts": list(accounts), "since": tx.now - ACTIVE_WITHIN}
    takers: dict[str, dict[str, bool]] = {number: {} for number in numbers}
    for number, subject, is_system in tx.session.execute(_TAKERS, values | department_values(tx.actor)):
        takers[number][subject] = is_system
    return takers


def bind_case(tx: Transaction, case: Case) -> dict[str, Any]:
    """Return the parameters for queries about officers to whom the case can be assigned.

    The applicant and their agents are left out of the result, because nobody may work on their own case.
    """
    where = {
        "department": case.handed_over(tx.places.successors).handled_by,
        "region": case.region,
        "number": case.number,
    }
    return where | {"since": tx.now - ACTIVE_WITHIN}
