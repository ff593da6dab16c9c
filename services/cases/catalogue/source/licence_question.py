"""Adds the choice of a held licence to the form of a service that replaces or ends one."""

from __future__ import annotations

from typing import Any

from onehall.contracts.questions import Form
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from onehall.contracts.questions.held_licence import PAPER, QUESTION
from services.cases.catalogue.item_result import ACTS_ON_HELD, ItemResult
from services.cases.catalogue.source.question_compiler import defaults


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
    situations = form["properties"].get(SITUATION, {}).get("enum", [])
    acting = [code for code in situations if result.effect_for({SITUATION: code}) in ACTS_ON_HELD]
    if acting == situations:
        form["required"] = [*form.get("required", ()), QUESTION]
    elif acting:
        field |= {"x-show-if": {SITUATION: acting}, "x-required": True}
    else:
        return item
    form["properties"] = form["properties"] | {QUESTION: field}
    example = Form.of({"form": form}).asked(item.get("example", {}) | {QUESTION: PAPER})
    return item | {"form": form, "layout": _place(item.get("layout", [])), "example": example}


def _place(layout: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The choice fills in other answers, so only the situation comes before it."""
    position = next((number for number, part in enumerate(layout, 1) if SITUATION in part["fields"]), 0)
    section = {"title": defaults()["held_licence"]["section"], "fields": [QUESTION]}
    return [*layout[:position], section, *layout[position:]]
