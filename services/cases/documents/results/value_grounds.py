"""Reads the ground of each value of a result. A value without one is marked as the applicant's statement.

When a result is used as evidence, marked values are left out, because a reader could overlook a mark.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in, known_in
from services.cases.core.grounds.domain import Ground, Grounds, Source
from services.cases.documents.results.domain import Content, Result

PERIOD: Final = ":period"
"""The name of the first and the last day together. No field has a colon in its name."""

STATEMENT: Final = Ground(Source.STATEMENT)
OFFICE: Final = Ground(Source.OFFICE)
ACCOUNT: Final = Ground(Source.ACCOUNT)


@dataclass(frozen=True, slots=True)
class Issued:
    result: Result
    content: Content
    item: ServiceItem

    @property
    def values(self) -> dict[str, Any]:
        """Everything that the result states: its fields, the tables of its annex, and its period."""
        values = dict(self.content.fields)
        for table in self.content.annex:
            values[name_table(table["name"])] = table["rows"]
        if self.result.valid_from or self.result.valid_until:
            values[PERIOD] = (self.result.valid_from, self.result.valid_until)
        return values


def name_table(group: str) -> str:
    return f":annex:{group}"


def is_marked(content: Content, name: str) -> bool:
    """Results without recorded grounds have no marks, because their documents may be sealed and must stay the same."""
    if content.grounds is None:
        return False
    return content.grounds.values.get(name, STATEMENT if content.is_automatic else OFFICE) == STATEMENT


def is_answer_stated(content: Content, name: str, schema: Mapping[str, Any]) -> bool:
    """Return whether an automatic approval has left this answer unchecked, even if its result does not state it."""
    if not content.is_automatic:
        return False
    if content.grounds is None:
        return schema.get(facts.MARK) not in facts.IDENTIFYING
    return find_answer_ground(content.grounds, name) is None


def list_grounds(issued: Issued) -> dict[str, Ground]:
    """Return the ground of every value, also for a result that has recorded none."""
    content = issued.content
    if content.grounds is not None:
        fallback = STATEMENT if content.is_automatic else OFFICE
        return {name: content.grounds.values.get(name, fallback) for name in issued.values}
    if not content.is_automatic:
        return dict.fromkeys(issued.values, OFFICE)
    return {name: _infer_unrecorded(issued, name) for name in issued.values}


def _infer_unrecorded(issued: Issued, name: str) -> Ground:
    """An automatic approval without recorded grounds has compared nothing for certain but who the applicant is."""
    description = issued.item.description
    if name == PERIOD:
        return STATEMENT if "validity" in description.get("result", {}) else OFFICE
    schema = {**known_in(description), **issued.content.schemas}.get(name, {})
    if schema.get(facts.MARK) in facts.IDENTIFYING:
        return ACCOUNT
    return OFFICE if name in granted_in(description) and "x-computed" not in schema else STATEMENT


def select_grounded(issued: Issued) -> dict[str, Any]:
    """Return the fields that the result proves to other services."""
    grounds = list_grounds(issued)
    return {name: value for name, value in issued.content.fields.items() if grounds[name] != STATEMENT}


def find_answer_ground(grounds: Grounds, name: str) -> Ground | None:
    """Only the predecessor's own grounds say whether it proves a value."""
    ground = grounds.answers.get(name, STATEMENT)
    return None if ground.source in (Source.STATEMENT, Source.PREDECESSOR) else ground
