"""Says in words when a document is needed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from gateway.i18n import Catalogue
from onehall.contracts.questions import Question
from onehall.contracts.questions.conditions import Condition


def label_choice(question: Question, value: object, translate: Catalogue) -> str:
    if question.kind == "yes-no":
        return translate("form.yes" if value else "form.no")
    return translate.pick(question.schema.get("x-labels", {}).get(str(value))) or str(value)


def describe_condition(document: Mapping[str, Any], translate: Catalogue) -> list[str]:
    """Return the lines for a document of `ChosenSituation.documents_of`. One that is always needed has none."""
    lines = []
    if document.get("row"):
        lines.append(translate("situation.for-each", row=translate.pick(document["row"])))
    condition = Condition.of_entry(document)
    tests = _describe_tests(document, condition, translate)
    for group in condition.any_of:
        if either := _describe_tests(document, group, translate):
            tests.append(translate("situation.or").join(either))
    if tests:
        lines.append(translate("situation.depends", tests=translate("situation.and").join(tests)))
    return lines


def _describe_tests(document: Mapping[str, Any], condition: Condition, translate: Catalogue) -> list[str]:
    tests = []
    for question, unit in document.get("depends_on", ()):
        title = translate.pick(question.title)
        if labels := [label_choice(question, value, translate) for value in condition.one_of.get(question.name, ())]:
            tests.append(translate("situation.answer-is", question=title, answers=" / ".join(labels)))
        bounds = [
            f"{title} {'≥' if side == 'from' else '≤'} {bound} {translate.pick(unit)}".strip()
            for side, bound in sorted(condition.within.get(question.name, {}).items())
        ]
        if bounds:
            tests.append(translate("situation.and").join(bounds))
    return tests
