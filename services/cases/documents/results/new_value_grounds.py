"""Finds the ground of each value when a result is issued."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.result_fields import list_inputs
from services.cases.core.grounds.domain import Ground, Grounds, Source
from services.cases.documents.results.licences import values as licence_values
from services.cases.documents.results.plan import ResultPlan
from services.cases.documents.results.value_grounds import (
    ACCOUNT,
    OFFICE,
    PERIOD,
    STATEMENT,
    Issued,
    find_answer_ground,
    list_grounds,
)


def add_values(
    grounds: Grounds, plan: ResultPlan, issued: Issued, own: Mapping[str, Any], predecessor: Issued | None
) -> Grounds:
    """Return the grounds with those of a new result's values. `own` has the case's answers and what is granted anew.
    The `values` that come with `grounds` are those that a list has granted."""
    proved = _list_proved(grounds, plan, issued, own)
    inherited = _list_inherited(issued, predecessor) if predecessor else {}
    fallback = STATEMENT if issued.content.is_automatic else OFFICE
    values = {name: proved.get(name) or inherited.get(name, fallback) for name in issued.values}
    if PERIOD in values and PERIOD not in inherited and _is_period_grounded(grounds, plan, own, predecessor):
        values[PERIOD] = OFFICE
    return replace(grounds, values=values)


def _list_proved(grounds: Grounds, plan: ResultPlan, issued: Issued, own: Mapping[str, Any]) -> dict[str, Ground]:
    """A successor keeps the names of its predecessor's fields, so they are matched with this item's."""
    content = issued.content
    asked = {name: field for name, field in licence_values.list_planned(plan).items() if name in own}
    if content.schemas:
        matched = licence_values.match(dict(content.schemas), asked)
    else:
        matched = {name: name for name in asked if name in content.fields}
    proved = {}
    for name, printed_as in matched.items():
        ground = _find_own(grounds, plan, issued, name)
        if ground and own[name] == content.fields[printed_as]:
            proved[printed_as] = ground
    if issued.result.company:
        for name, schema in {**plan.known_fields, **content.schemas}.items():
            is_of_company = schema.get(facts.MARK) in (facts.COMPANY_NAME, facts.CREDIT_CODE)
            if is_of_company and content.fields.get(name) in issued.result.company.values():
                proved[name] = ACCOUNT
    return proved


def _find_own(grounds: Grounds, plan: ResultPlan, issued: Issued, name: str) -> Ground | None:
    """A computed value is only as good as what it is computed from, and as the answers on which it is asked."""
    known = plan.known_fields
    if name not in known:
        return None
    if issued.content.is_automatic and "x-computed" in known[name]:
        used = list_inputs(plan.item.description, name)
        return OFFICE if all(_find_own(grounds, plan, issued, other) for other in used) else None
    if name in plan.granted:
        return grounds.values.get(name, OFFICE)
    return find_answer_ground(grounds, name)


def _list_inherited(issued: Issued, predecessor: Issued) -> dict[str, Ground]:
    """An officer who approves a change has not examined what stays the same, so a statement stays one."""
    values = issued.values
    grounds = list_grounds(predecessor)
    inherited = {}
    for name, value in predecessor.values.items():
        if values.get(name) == value:
            inherited[name] = STATEMENT if grounds[name] == STATEMENT else Ground(Source.PREDECESSOR)
    return inherited


def _is_period_grounded(grounds: Grounds, plan: ResultPlan, own: Mapping[str, Any], predecessor: Issued | None) -> bool:
    """A renewal counts from the last day of its predecessor, and keeps the first."""
    if predecessor and list_grounds(predecessor).get(PERIOD) == STATEMENT:
        return False
    days = plan.validity.values()
    return all(find_answer_ground(grounds, name) for name in days if name in own and name in plan.item.form.questions)
