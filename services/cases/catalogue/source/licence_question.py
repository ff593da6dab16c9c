"""Adds the questions about a held licence to the form of a service that replaces or ends one."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from onehall.contracts.questions import Form
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from onehall.contracts.questions.held_licence import PAPER, QUESTION
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.item_result import ACTS_ON_HELD, ItemResult
from services.cases.catalogue.licence_change import HELD_NUMBER, WHAT_CHANGES, is_reissue
from services.cases.catalogue.source.question_compiler import compile_questions
from services.cases.catalogue.source.translations import in_all_languages


def add_licence_question(item: dict[str, Any]) -> dict[str, Any]:
    if "result" not in item or QUESTION in item["form"]["properties"]:
        return item
    result = ItemResult.of(item["result"])
    if not result.acts_on_held:
        return item
    texts = defaults()["held_licence"]
    field = {
        "type": "string",
        "minLength": 1,
        "maxLength": 40,
        "x-title": texts["title"],
        "x-labels": {PAPER: texts["paper"]},
    }
    if result.is_handed_back:
        field["x-hint"] = texts["hand_back"]
    form = dict(item["form"])
    condition = _find_condition(form, lambda code: result.effect_for({SITUATION: code}) in ACTS_ON_HELD)
    if condition is None:
        return item
    if condition:
        field |= condition | {"x-required": True}
    else:
        form["required"] = [*form.get("required", ()), QUESTION]
    added = {QUESTION: field} | _compile_further(item, result)
    form["properties"] = form["properties"] | added
    example = Form.of({"form": form}).asked(item.get("example", {}) | {QUESTION: PAPER})
    return item | {"form": form, "layout": _place(item.get("layout", []), list(added)), "example": example}


def _compile_further(item: dict[str, Any], result: ItemResult) -> dict[str, Any]:
    """These questions are optional, because API clients need not answer them."""
    form = item["form"]
    labels = form["properties"].get(SITUATION, {}).get("x-labels", {})

    def is_change(code: str | None) -> bool:
        situation = in_all_languages(labels[code])["zh-Hans"] if code in labels else ""
        is_same_again = is_reissue(in_all_languages(item["name"])["zh-Hans"], situation)
        return result.effect_for({SITUATION: code}) == "replaces" and not is_same_again

    conditions = {HELD_NUMBER: _find_condition(form, lambda code: result.effect_for({SITUATION: code}) == "ends")}
    # only a source without questions of its own has the remark
    if form["properties"].keys() >= defaults()["remark"]["asks"].keys():
        conditions[WHAT_CHANGES] = _find_condition(form, is_change)
    fields = compile_questions(defaults()["held_licence"]["asks"])[0]["properties"]
    return {
        name: fields[name] | condition
        for name, condition in conditions.items()
        if condition is not None and name not in form["properties"]
    }


def _find_condition(form: dict[str, Any], applies: Callable[[str | None], bool]) -> dict[str, Any] | None:
    """Return the keywords that ask a question in the situations where it applies, or None if there are none."""
    situations = form["properties"].get(SITUATION, {}).get("enum", [None])
    asked = [code for code in situations if applies(code)]
    if not asked:
        return None
    return {} if asked == situations else {"x-show-if": {SITUATION: asked}}


def _place(layout: list[dict[str, Any]], questions: list[str]) -> list[dict[str, Any]]:
    """The choice fills in other answers, so only the situation comes before it."""
    position = next((number for number, part in enumerate(layout, 1) if SITUATION in part["fields"]), 0)
    section = {"title": defaults()["held_licence"]["section"], "fields": questions}
    return [*layout[:position], section, *layout[position:]]
