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
from services.cases.rules.workflow.case import Case

# Unlike an assignee, a head need not have worked here lately. The officials of a system were never seen (`epoch`).
_OFFICERS: Final = text(
    """
    SELECT subject, coalesce(nullif(name, ''), subject) AS name, username FROM case_staff
    WHERE department = :department AND NOT is_system AND seen_at > 'epoch'
        AND (starts_with(:area, area) OR starts_with(area, :area)) AND NOT EXISTS (
            SELECT FROM staff_posts AS post WHERE post.account = case_staff.subject
                AND (post.department IS DISTINCT FROM :department OR 'officer' <> ALL (post.roles))
        )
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
    return [Case(*row) for row in session.execute(_PROPOSED, {"departments": list(departments)})]


def list_officers(session: Session, department: str, region: str) -> list[RulePerson]:
    rows = session.execute(_OFFICERS, {"department": department, "area": significant(region)})
    return [RulePerson(account=row["subject"], name=row["name"]) for row in in_order(row._asdict() for row in rows)]


def load_names(session: Session, accounts: Collection[str]) -> dict[str, str]:
    """Map each account to its officer's name, or else to itself."""
    names = {row.subject: row.name for row in session.execute(_NAMES, {"accounts": list(accounts)})}
    return {account: names.get(account, account) for account in accounts}
