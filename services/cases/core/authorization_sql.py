"""`onehall.contracts.authorization.relation` as SQL conditions, for lists. A property test proves that both agree.

`case` is the alias of the table `cases` in the statement.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts.actors import Actor, Mandate

SCOPES: Final = (
    "jsonb_to_recordset(CAST(:scopes AS jsonb)) AS scope (applicant text, covered_items text[], covered_number text)"
)
"""A table with one row for each scope in `scopes_values`, to be joined on `in_scopes`."""

_REPRESENTED: Final = "CAST(:represents AS text[])"
_PARAMETERS: Final = (":applicant", "CAST(:covered_items AS text[])", "CAST(:covered_number AS text)")


@dataclass(frozen=True, slots=True)
class Scope:
    """The cases of one applicant, limited to what the mandate covers."""

    applicant: str
    mandate: Mandate | None = None

    @classmethod
    def of(cls, actor: Actor) -> Scope:
        return cls(actor.subject, actor.mandate)

    @property
    def values(self) -> dict[str, Any]:
        values: dict[str, Any] = {"applicant": self.applicant, "covered_items": None, "covered_number": None}
        if self.mandate is not None:
            values["covered_items"] = list(self.mandate.all_items)
            if not self.mandate.all_items:
                values["covered_number"] = self.mandate.case
        return values


def in_scope(case: str = "cases") -> str:
    """Return the condition for `Relation.APPLICANT`. It needs `Scope.values`."""
    return _in_scope(case, f"{case}.item, {case}.joint_item", f"{case}.number, {case}.joint", _PARAMETERS)


def joint_in_scope(joint: str = "joint_cases") -> str:
    """Return `in_scope` for the table of joint cases."""
    return _in_scope(joint, f"{joint}.item", f"{joint}.number", _PARAMETERS)


def in_scopes(case: str = "cases") -> str:
    """Return `in_scope` for a row of `SCOPES`."""
    columns = ("scope.applicant", "scope.covered_items", "scope.covered_number")
    return _in_scope(case, f"{case}.item, {case}.joint_item", f"{case}.number, {case}.joint", columns)


def scopes_values(scopes: Iterable[Scope]) -> dict[str, Any]:
    return {"scopes": json.dumps([scope.values for scope in scopes])}


def _in_scope(table: str, items: str, numbers: str, scope: tuple[str, str, str]) -> str:
    applicant, covered_items, covered_number = scope
    is_covered = f"{covered_items} IS NULL OR {covered_items} && ARRAY[{items}] OR {covered_number} IN ({numbers})"
    return f"({table}.applicant = {applicant} AND ({is_covered}))"


def has_conflict(case: str = "cases", me: str = ":me", represents: str = _REPRESENTED) -> str:
    """Return the condition for `Relation.CONFLICT`. It is never null, and an index serves each alternative.

    It needs `conflict_values`, unless `me` and `represents` are SQL expressions for another member of staff.
    """
    return (
        f"({case}.applicant <> {me} AND ({case}.applicant = ANY ({represents})"
        f" OR {case}.stated_company IS NOT NULL AND {case}.stated_company = ANY ({represents})"
        f" OR {case}.agents IS NOT NULL AND string_to_array({case}.agents, ' ') @> ARRAY[CAST({me} AS text)]))"
    )


def is_unrelated(case: str = "cases", me: str = ":me", represents: str = _REPRESENTED) -> str:
    """Return the condition for `Relation.NONE`: the case is one on which this member of staff may work."""
    return f"({case}.applicant <> {me} AND NOT {has_conflict(case, me, represents)})"


IS_IMPARTIAL: Final = f"""NOT EXISTS (
    SELECT FROM cases AS own WHERE own.number = :number
        AND NOT {is_unrelated("own", "case_staff.subject", "string_to_array(case_staff.represents, ' ')")}
)"""
"""The SQL condition that the case `:number` does not count as the own case of a row of `case_staff`."""

WITH_CONFLICTS: Final = f"""
    WITH conflicts AS MATERIALIZED (
        SELECT number FROM cases WHERE {has_conflict(represents="CAST(NULL AS text[])")}
        UNION SELECT number FROM cases WHERE cardinality({_REPRESENTED}) > 0 AND {has_conflict()}
    )
"""  # noqa: S608 - the text is our own
NOT_IN_CONFLICTS: Final = "number <> ALL (ARRAY(SELECT number FROM conflicts))"
"""`NOT has_conflict()` for index-only scans, whose indexes lack its columns. `WITH_CONFLICTS` looks up the few cases
once, and skips its second half for the many who represent nobody."""


def conflict_values(actor: Actor) -> dict[str, Any]:
    return {"me": actor.subject, "represents": list(actor.represents)}
