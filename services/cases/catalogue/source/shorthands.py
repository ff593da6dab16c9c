"""Expands what a source says briefly: a section's condition, a period, and "other" with its text."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.question_kinds import OPERATIONS, get_kind
from onehall.contracts.questions.conditions import ANY_OF
from services.cases.catalogue.source.translations import in_all_languages, with_note

Questions = dict[str, dict[str, Any]]

_OTHER: Final = {"zh-Hans": "其他", "en": "Other"}


def kind_of(question: Mapping[str, Any]) -> str:
    if implied := next((key for key in ("rows", "list") if key in question), None):
        return implied
    kind = str(question.get("kind", "choice" if "choices" in question else "text"))
    if kind == "choice" and question.get("several"):
        return "several"
    return "decimal" if "kind" not in question and kind == "text" and question.keys() & OPERATIONS else kind


def expand(written: Mapping[str, Any]) -> Questions:
    """Return a question for each field of a section or a row. Its key `if` is a condition for all of them."""
    questions: Questions = {}
    for name, each in written.items():
        if name != "if":
            question: dict[str, Any] = {"title": each} if isinstance(each, str) else each
            shared = {"if": _both(written["if"], question.get("if", {}))} if "if" in written else {}
            questions |= _fields_of(name, question | shared)
    return questions


def _both(of_section: Mapping[str, Any], own: Mapping[str, Any]) -> dict[str, Any]:
    """A question's own "or" does not replace that of its section."""
    shared = {f"{key}-section" if key.startswith(ANY_OF) else key: test for key, test in of_section.items()}
    return {**shared, **own}


def _fields_of(name: str, question: dict[str, Any]) -> Questions:
    if kind := get_kind(kind_of(question)).ends:
        first = question | {"kind": kind, "title": with_note(question["title"], {"zh-Hans": "起", "en": "from"})}
        last = question | {"kind": kind, "title": with_note(question["title"], {"zh-Hans": "止", "en": "to"})}
        first["schema"] = question.get("schema", {}) | {"x-until": f"{name}_to"}
        last.pop("hint", None)
        return {f"{name}_from": first, f"{name}_to": last}
    if question.get("other") and "choices" in question:
        value = "other" if isinstance(question["choices"], dict) else _OTHER["zh-Hans"]
        labels = labels_of(question["choices"])
        labels.setdefault(value, in_all_languages(_OTHER))
        text = {"title": with_note(question["title"], labels[value]), "if": {name: value}}
        if "reworded" in question:
            text["reworded"] = question["reworded"]
        return {name: question | {"choices": labels}, f"{name}_other": text}
    if question.get("other") and "list" in question:
        text = {"title": with_note(question["title"], _OTHER), "if": {name: _OTHER["zh-Hans"]}}
        if "reworded" in question:
            text["reworded"] = question["reworded"]
        schema = question.get("schema", {}) | {"x-list-other": True}
        return {name: question | {"schema": schema}, f"{name}_other": text}
    return {name: question}


def labels_of(choices: Mapping[str, Any] | list[str]) -> dict[str, Any]:
    return {each: each for each in choices} if isinstance(choices, list) else dict(choices)
