"""The validation rules for the validity of a result, and for its annex."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.question_kinds import get_kind
from onehall.contracts.questions import Form
from services.cases.catalogue.result_fields import find_granted_days
from services.cases.catalogue.validation.error_messages import localize
from services.cases.catalogue.validation.question_rules import Errors


def find_errors(description: Mapping[str, Any]) -> Errors:
    result = description.get("result", {})
    if "validity" in result:
        yield from _find_validity_errors(description)
    for column in result.get("annex", ()):
        if "." not in column or Form.of(description).question(column) is None:
            yield "$.result.annex", localize("result-field", field=column)


def _find_validity_errors(description: Mapping[str, Any]) -> Errors:
    result = description["result"]
    if "valid_months" in result or find_granted_days(description):
        yield "$.result.validity", localize("validity-twice")
    questions = Form.of(description).questions
    for bound, name in result["validity"].items():
        question = questions.get(name)
        if question is None or not get_kind(question.kind).is_dated:
            yield f"$.result.validity.{bound}", localize("no-day", field=name)
        elif bound == "until" and not (question.is_required or question.requirements):
            yield "$.result.validity.until", localize("validity-optional")
