"""The table of the numbers that others have for cases. `owner` is the department or the partner whose number it is."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.external_references.domain import search_key

CERTIFICATE: Final = "certificate"
"""The `owner` of the numbers that results have from a series. No department has this code."""

_MAX_MATCHES: Final = 100

_ADD: Final = text(
    """
    INSERT INTO case_references (owner, reference, found_by, number, added_at)
    SELECT owner, reference, found_by, number, :now
    FROM unnest(CAST(:owners AS text[]), CAST(:references AS text[]), CAST(:keys AS text[]), CAST(:numbers AS text[]))
        AS added (owner, reference, found_by, number)
    ON CONFLICT (owner, reference) DO NOTHING
    RETURNING owner, reference
    """
)
_LOAD: Final = text(
    "SELECT reference, number FROM case_references"
    " WHERE owner = :owner AND reference = ANY (CAST(:references AS text[]))"
)
_FIND: Final = text(
    "SELECT DISTINCT number FROM case_references WHERE found_by = :found_by ORDER BY number DESC LIMIT :most"
)
_OF_CASES: Final = text(
    "SELECT owner, reference, number FROM case_references WHERE number = ANY (CAST(:numbers AS text[]))"
    " ORDER BY added_at, owner, reference"
)


class Reference(NamedTuple):
    """The number `reference` that `owner` has for the case `number`."""

    owner: str
    reference: str
    number: str


def add(session: Session, references: Sequence[Reference], now: datetime) -> list[Reference]:
    """Save these numbers with one statement. Return those that were not saved, because their owner has the same number
    for another case, or for this one already. If another transaction is just saving it, this one waits for it."""
    # always in the same order, so that two transactions with the same numbers never deadlock
    rows = sorted(references)
    values = {
        "owners": [each.owner for each in rows],
        "references": [each.reference for each in rows],
        "keys": [search_key(each.reference) for each in rows],
        "numbers": [each.number for each in rows],
        "now": now,
    }
    added = {(row.owner, row.reference) for row in session.execute(_ADD, values)} if rows else set()
    return [each for each in references if (each.owner, each.reference) not in added]


def load(session: Session, owner: str, references: Collection[str]) -> dict[str, str]:
    """Return the cases for which this owner has these numbers: number of the owner -> number of the case."""
    rows = session.execute(_LOAD, {"owner": owner, "references": list(references)})
    return {row.reference: row.number for row in rows}


def find_cases(session: Session, query: str) -> list[str]:
    """Return the numbers of the cases that somebody means with this number, whoever has given it, the newest first.

    Two owners may have the same number for different cases. The caller must check who may see them.
    """
    key = search_key(query)
    return list(session.execute(_FIND, {"found_by": key, "most": _MAX_MATCHES}).scalars()) if key else []


def list_of(session: Session, numbers: Collection[str]) -> list[Reference]:
    """Return all numbers that others have for these cases, the oldest first."""
    return [Reference(*row) for row in session.execute(_OF_CASES, {"numbers": list(numbers)})]
