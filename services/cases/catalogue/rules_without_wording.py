"""Extracts the rules of a service item, without its texts, so that a change of wording does not disturb applicants."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from onehall.contracts.questions.decimals import unit_of
from services.cases.catalogue.question_meaning import REWORDED

_LANGUAGES: Final = frozenset({"zh-Hans", "zh-Hant", "en"})

_BINDING: Final = ("fee", "legal_basis", "commitment")
"""Fields whose wording is itself a rule, because people pay by it, rely on it or agree to it."""


_CHANGES_NO_FORM: Final = (
    "counts_once",
    "persons",
    "named_by",
    "questions",
    "keywords",
    "themes",
    "offered",
    "summary",
    "main_item",
    "wishes",
    "authority",
    "service",
    "generated",
    "external",
    "guide",
    "retention",
    "review_first",
    "extension_days",
    "extension_rule",
    "information_request",
    "handling",
    "agents",
    "relations",
    "automatic",
)
"""Fields that change nothing for somebody who has begun an application. They help to find an item or to understand it,
or are for staff."""

_OF_THE_DECISION: Final = ("granted", "complete", "labels", "once_per", "benefit", "is_about_applicant_only")
"""Parts of `result` that only concern who decides, or the wording of the document."""


def rules_of(description: Mapping[str, Any]) -> dict[str, Any]:
    """Return the description without its version and its texts. What is left are the rules: two
    versions with the same rules ask applicants for the same things."""
    rules = {
        name: content if name in _BINDING else without_words(content)
        for name, content in description.items()
        if name != "version" and name not in _CHANGES_NO_FORM
    }
    if "fee" in rules:
        # the text of the fee says it as well
        rules["fee"] = {name: rule for name, rule in rules["fee"].items() if name != "per"}
    if "result" in rules:
        rules["result"] = {name: rule for name, rule in rules["result"].items() if name not in _OF_THE_DECISION}
    return rules


def without_words(content: Any) -> Any:
    if isinstance(content, dict):
        if _is_text(content):
            return None
        # 5 in a draft must not turn from 元 into 万元
        unit = {"x-unit": unit_of(content)} if get_kind(content.get("x-kind")).is_decimal else {}
        return {name: without_words(inner) for name, inner in content.items() if name != REWORDED} | unit
    return [without_words(inner) for inner in content] if isinstance(content, list) else content


def _is_text(content: dict[str, Any]) -> bool:
    """Whether this is one text, or one list of keywords, in each language."""
    return content.keys() <= _LANGUAGES and not any(isinstance(inner, dict) for inner in content.values())
