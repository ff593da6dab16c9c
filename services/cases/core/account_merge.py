"""Moves cases and joint cases to another account of the same person."""

from __future__ import annotations

from typing import NamedTuple

from sqlalchemy import text

from chassis.db.database import Session

# remove the idempotency key: nobody repeats a request for the previous account, and the other account may have the same
# key
_JOINT = text(
    "UPDATE joint_cases SET applicant = :account, idempotency_key = NULL WHERE applicant = :former RETURNING number"
)
_CASES = text(
    "UPDATE cases SET applicant = :account, idempotency_key = NULL WHERE applicant = :former RETURNING number, item"
)
# Nobody may decide a case in which they have acted for the applicant, whichever account they used.
_AGENTS = text(
    "UPDATE cases SET agents = array_to_string(array_replace(string_to_array(agents, ' '), :former, :account), ' ')"
    " WHERE agents IS NOT NULL AND string_to_array(agents, ' ') @> ARRAY[CAST(:former AS text)]"
)


class MovedCases(NamedTuple):
    """The numbers of the joint cases, and the number and item of each case."""

    joint: list[str]
    cases: list[tuple[str, str]]


def merge_accounts(session: Session, previous: str, account: str) -> MovedCases:
    values = {"former": previous, "account": account}
    joint = list(session.execute(_JOINT, values).scalars())
    session.execute(_AGENTS, values)
    return MovedCases(joint, [(row.number, row.item) for row in session.execute(_CASES, values)])
