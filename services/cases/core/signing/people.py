"""Which of the people whom a rule names can still act on a case."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.staff_posts import Post
from onehall.contracts.actors import Actor
from services.cases.core.authorization_sql import IS_IMPARTIAL
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OFFICER

_PEOPLE: Final = text(
    f"""
    SELECT named.account, post.roles, post.hall, coalesce(post.department, case_staff.department) AS department,
        case_staff.area, case_staff.township
    FROM unnest(CAST(:accounts AS text[])) AS named (account)
        LEFT JOIN staff_posts AS post ON post.account = named.account
        LEFT JOIN case_staff ON case_staff.subject = named.account
    WHERE case_staff.subject IS NULL OR {IS_IMPARTIAL}
    """  # noqa: S608
)


def list_able(tx: Transaction, case: Case, accounts: Sequence[str]) -> list[str]:
    """Return those of the accounts that are officers of the competent office, and whose own case this is not.

    What `identity` has reported decides. Without a report, the person's last request does.
    """
    if not accounts:
        return []
    able = set()
    for row in tx.session.execute(_PEOPLE, {"accounts": list(accounts), "number": case.number}):
        if roles.is_competent(_make_actor(tx, case, row), case):
            able.add(row.account)
    return [account for account in accounts if account in able]


def _make_actor(tx: Transaction, case: Case, row: Row[Any]) -> Actor:
    if row.roles is not None:
        return Post(row.account, tuple(row.roles), row.department, row.hall, None).actor(tx.places)
    return Actor(
        row.account,
        client="",
        roles=(OFFICER,),
        department=row.department or case.department,
        region=row.area.ljust(6, "0") if row.area else None,
        township=row.township,
        successors=tx.places.successors,
    )
