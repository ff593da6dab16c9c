"""Reads the officers whom a rule can name, and the cases that a change of the rule concerns."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.signing_rules import RulePerson
from onehall.contracts.regions import significant
from services.cases.core.case_columns import select_case
from services.cases.core.handling.staff_names import DISAMBIGUATED_NAME, in_order
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

# What `identity` has reported decides, so a head need not have worked here. Officials of a system have `epoch`.
_OFFICERS: Final = text(
    """
    SELECT coalesce(post.account, subject) AS account, name, username, post.roles, post.hall, area
    FROM staff_posts AS post FULL JOIN case_staff AS staff ON subject = post.account
    WHERE post.department = :department AND 'officer' = ANY (post.roles)
        OR post.account IS NULL AND staff.department = :department AND NOT is_system AND seen_at > 'epoch'
    """
)
_NAMES: Final = text(
    f"SELECT subject, {DISAMBIGUATED_NAME} AS name FROM case_staff AS staff"  # noqa: S608
    " WHERE subject = ANY (CAST(:accounts AS text[])) AND name IS NOT NULL"
)
_PROPOSED: Final = text(
    f"SELECT {select_case()} FROM proposals JOIN cases ON cases.number = proposals.number"  # noqa: S608
    " WHERE proposals.ended_at IS NULL AND cases.department = ANY (:departments) ORDER BY cases.number"
)


def list_proposed(session: Session, departments: Collection[str]) -> list[Case]:
    return [Case.of_row(row) for row in session.execute(_PROPOSED, {"departments": list(departments)})]


def list_officers(tx: Transaction, department: str, region: str) -> list[RulePerson]:
    """Return the officers who are competent in the region, or in a part of it. An account stands in for a name that is
    unknown here."""
    wanted = significant(region)
    officers = []
    for row in tx.session.execute(_OFFICERS, {"department": department}):
        area = row.area
        if row.roles is not None:
            area = significant(tx.places.region_of(row.hall) or "")
        if wanted.startswith(area) or area.startswith(wanted):
            officers.append({"subject": row.account, "name": row.name or row.account, "username": row.username})
    return [RulePerson(account=officer["subject"], name=officer["name"]) for officer in in_order(officers)]


def load_names(session: Session, accounts: Collection[str]) -> dict[str, str]:
    """Map each account to its officer's name, or else to itself."""
    names = dict(zip(accounts, accounts, strict=True))
    for row in session.execute(_NAMES, {"accounts": list(accounts)}):
        names[row.subject] = row.name
    return names
