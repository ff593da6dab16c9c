"""Compiles the questions of a source to a form (JSON Schema) with its layout and an example."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.util import yaml_files
from services.cases import validation
from services.cases.catalogue.source.texts import in_all_languages

KEYWORDS: Final = {
    "title": "x-title",
    "hint": "x-hint",
    "known": "x-known",
    "unlike": "x-unlike",
    "not_after": "x-not-after",
    "shown_by": "x-shown-by",
    "public": "x-public",
    "if": "x-show-if",
}
"""The keys of a question that become one keyword of its field."""


@cache
def defaults() -> dict[str, Any]:
    found: dict[str, Any] = yaml_files.read_shipped(Path(__file__).with_name("defaults.yaml"))
    return found


def compile_form(source: Mapping[str, Any]) -> dict[str, Any]:
    """Return `form`, `layout` and `example` of a description."""
    sections = _sections_of(source)
    form: dict[str, Any] = {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "type": "object",
        "additionalProperties": False,
        "required": [],
        "properties": {},
    }
    example, rules = {}, []
    for name, written in (each for section in sections for each in section["asks"].items()):
        question = {"title": written} if isinstance(written, str) else written
        field, example[name] = _field_and_example(question)
        form["properties"][name] = field
        if question.get("optional"):
            continue
        if condition := field.get("x-show-if"):
            answers = {other: {"enum": values} for other, values in condition.items()}
            rules.append({"if": {"required": list(answers), "properties": answers}, "then": {"required": [name]}})
        else:
            form["required"].append(name)
    rules += source.get("rules", ())
    return {
        "form": form | ({"allOf": rules} if rules else {}),
        "layout": source.get("layout") or [{"title": each["title"], "fields": list(each["asks"])} for each in sections],
        "example": validation.asked_answers(example | source.get("example", {}), form["properties"]),
    }


def applicant_questions(source: Mapping[str, Any]) -> dict[str, Any]:
    more = {name: defaults()["more_of_applicant"][name] for name in source.get("applicant", ())}
    return {**defaults()["applicant"], **more}


def kind_of(question: Mapping[str, Any]) -> str:
    return str(question.get("kind", "choice" if "choices" in question else "text"))


def _sections_of(source: Mapping[str, Any]) -> list[dict[str, Any]]:
    title, asks = defaults()["texts"]["applicant"], dict(source.get("asks", {}))
    applicant = {"title": title, "asks": applicant_questions(source) | asks.pop(title["zh-Hans"], {})}
    if "asks" not in source:
        return [applicant, defaults()["remark"]]
    return [applicant, *({"title": title, "asks": questions} for title, questions in asks.items())]


def _field_and_example(question: Mapping[str, Any]) -> tuple[dict[str, Any], Any]:
    kind = kind_of(question)
    field = defaults()["kinds"][kind] | {KEYWORDS[key]: question[key] for key in KEYWORDS if key in question}
    example = field.pop("example", None)
    if choices := question.get("choices", field.pop("choices", None)):
        labels = choices if isinstance(choices, dict) else {each: each for each in choices}
        field |= {"enum": list(labels), "x-labels": labels, "maxLength": 100}
        example = field["enum"][0]
    elif kind == "number":
        field |= {"minimum": question.get("min", field["minimum"]), "maximum": question.get("max", field["maximum"])}
        example = min(max(example, field["minimum"]), field["maximum"])
    elif kind in ("text", "long-text", "code"):
        shortest = field["minLength"] = question.get("length", question.get("min", 1))
        longest = field["maxLength"] = question.get("length", question.get("max", max(shortest, field["maxLength"])))
        example = (example * shortest)[: min(max(shortest, len(example)), longest)]
        if kind == "code":
            field["pattern"] = "^[0-9A-Z]+$" if question.get("letters") else "^[0-9]+$"
    if "if" in question:
        field["x-show-if"] = {name: each if isinstance(each, list) else [each] for name, each in question["if"].items()}
    if "unit" in question:
        title, unit = in_all_languages(question["title"]), in_all_languages(question["unit"])
        field["x-title"] = {
            tag: f"{text} ({unit[tag]})" if text.isascii() else f"{text}（{unit[tag]}）" for tag, text in title.items()
        }
    field |= question.get("schema", {})
    return field, question.get("example", field["enum"][0] if field.get("enum") else example)
