"""Whom an officer can consult for an opinion: colleagues, and other departments whose officers work here."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.casework import NamedOfficer
from services.cases.core.authorization_sql import IS_IMPARTIAL
from services.cases.core.handling.assignable_officers import ACTIVE_WITHIN, IN_TOWNSHIP
from services.cases.core.handling.staff_names import in_order
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

# a system is no officer, and officials of a system never use this platform. They have not been seen since `epoch`
_ADVISERS: Final = Prepared(
    "advisers",
    f"""
    SELECT DISTINCT department, CASE WHEN department = :department THEN subject END AS subject,
        CASE WHEN department = :department THEN name END AS name,
        CASE WHEN department = :department THEN username END AS username
    FROM case_staff WHERE NOT is_system AND starts_with(:region, area) AND seen_at > :since
        AND {IN_TOWNSHIP} AND {IS_IMPARTIAL} AND subject <> :me AND NOT EXISTS (
            SELECT FROM staff_posts AS post WHERE post.account = case_staff.subject
                AND (post.department IS DISTINCT FROM case_staff.department OR 'officer' <> ALL (post.roles))
        )
    ORDER BY department, subject
    """,  # noqa: S608 - the text is our own
)


@dataclass(frozen=True, slots=True)
class Advisers:
    """The officers of the reader's own department, and the codes of other departments."""

    colleagues: list[NamedOfficer]
    departments: list[str]


def list_advisers(tx: Transaction, case: Case) -> Advisers:
    """Return whom the actor can ask about this case. A department is listed only if somebody has worked in it lately,
    because nobody would read the question otherwise."""
    own = tx.actor.department
    values = {"department": own, "region": case.region, "since": tx.now - ACTIVE_WITHIN}
    rows = _ADVISERS.execute(tx.session, values | {"number": case.number, "me": tx.actor.hand}).all()
    colleagues = [
        {"subject": row.subject, "name": row.name or row.subject, "username": row.username}
        for row in rows
        if row.department == own
    ]
    return Advisers(in_order(colleagues), [row.department for row in rows if row.department != own])
