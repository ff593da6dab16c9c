"""Department filter: the SQL condition for the work of a department, with what it has inherited and without what has
moved away. A property test proves that it agrees with `onehall.contracts.successors`."""

from __future__ import annotations

import json
from functools import lru_cache
from itertools import product
from typing import Any, NamedTuple

from onehall.contracts.actors import Actor
from onehall.contracts.successors import ANY_REGION, NO_REGION, OFFICE_DIGITS, Successors


class Competence(NamedTuple):
    """`codes` are the departments under which somebody's work may be stored. `rules` is a JSON object that says for
    `department/region/item` whether it is theirs, where the most specific key wins. It is None if no handover concerns
    them."""

    codes: list[str]
    rules: str | None

    @classmethod
    def of(cls, actor: Actor) -> Competence:
        return find_competence(actor.successors, (actor.department or "",))

    def values(self, name: str = "department") -> dict[str, Any]:
        return {name: self.codes[0], f"{name}_codes": self.codes, f"{name}_rules": self.rules}


def department_values(actor: Actor) -> dict[str, Any]:
    return Competence.of(actor).values()


def in_department(column: str = "department", region: str = "region", item: str = "item") -> str:
    """Return the condition for the rows of a department. It needs `department_values`.

    Without handovers, PostgreSQL reduces it to `column = :department` while planning. It cannot in a prepared
    statement, so there it is only for rows that another condition finds.
    """
    rules = "CAST(:department_rules AS jsonb)"
    return (
        f"({rules} IS NULL AND {column} = :department OR {rules} IS NOT NULL AND {in_inherited(column, region, item)})"
    )


def in_inherited(column: str, region: str = "region", item: str = "item", name: str = "department") -> str:
    """Return `in_department` for a `Competence` that has rules, whose values have this `name`."""
    return f"{column} = ANY (CAST(:{name}_codes AS text[])) AND {passes_rules(column, region, item, name)}"


def passes_rules(column: str, region: str = "region", item: str = "item", name: str = "department") -> str:
    office = f"coalesce(nullif(left({region}, {OFFICE_DIGITS}), ''), '{NO_REGION}')"
    lookups = ", ".join(
        f"CAST(:{name}_rules AS jsonb) ->> ({column} || '/' || {of_region} || '/' || {of_item})"
        for of_item, of_region in product((f"nullif({item}, '')", "''"), (office, "''"))
    )
    # the planner takes `<>` to keep most rows, and so reads an index in the order of the list
    return f"coalesce({lookups}, 'false') <> 'false'"


@lru_cache(maxsize=2_000)
def find_competence(successors: Successors, departments: tuple[str, ...]) -> Competence:
    codes = successors.with_predecessors(departments)
    rules: dict[str, bool] = {}
    for code in codes:
        handovers = successors.list_handovers_from(code)
        items = sorted({"", *(handover.item for handover in handovers)})
        regions = sorted({"", *(handover.region for handover in handovers)})
        for item, region in product(items, regions):
            is_own = not set(departments).isdisjoint(successors.list_competent(code, region or ANY_REGION, item))
            general = (f"{code}//{item}", f"{code}/{region}/", f"{code}//")
            if is_own != next((rules[key] for key in general if key in rules), False):
                rules[f"{code}/{region}/{item}"] = is_own
    if rules == {f"{code}//": True for code in departments}:
        return Competence(list(departments), None)
    return Competence(codes, json.dumps(rules))
