"""Validates the steps of one item: each can be reached from the first, leads to an end, and has rules that can hold."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from jsonschema import SchemaError

from onehall.contracts.questions import Condition, Form
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.validation import error_messages, question_rules
from services.cases.rules import validation
from services.cases.rules.workflow.procedure import Procedure

LocalizedText = dict[str, str]
_RULES = ("form", "files", "min_days", "another_officer")


def errors_of(steps: Sequence[Mapping[str, Any]]) -> Iterator[tuple[str, LocalizedText]]:
    """Yield every error in the steps of an item, with its JSONPath in the item.

    The codes of the steps are unique already. An unknown next step is reported once and ignored in the other checks.
    """
    names = {step["code"]: step["name"] for step in steps}
    for index, step in enumerate(steps):
        for code in step["next"]:
            if code not in names:
                yield f"$.steps[{index}].next", error_messages.localize("step-unknown", step=step["code"], next=code)
    after = {step["code"]: [code for code in step["next"] if code in names] for step in steps}
    before = {code: [other for other in after if code in after[other]] for code in after}
    ends = [step["code"] for step in steps if not step["next"]]
    paths = _shortest_paths(after, [steps[0]["code"]])
    to_an_end = _shortest_paths(before, ends)
    for index, step in enumerate(steps):
        code = step["code"]
        if code not in paths:
            path = [*_leading_to(before, code), code]
            yield (
                f"$.steps[{index}]",
                error_messages.localize("step-unreachable", path=_named(path, names, is_cut_off=True)),
            )
        elif code not in to_an_end:
            yield f"$.steps[{index}]", error_messages.localize("step-endless", path=_named(paths[code], names))


def errors_of_rules(description: Mapping[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    """Yield the errors in the rules of steps whose graph is valid. A rule in the wrong step would never be checked."""
    yield from _errors_of_visits(description)
    for index, written in enumerate(description["steps"]):
        if Condition.of_entry(written) and not _can_be_skipped(Procedure.of(description), written["code"]):
            yield f"$.steps[{index}].only_if", error_messages.localize("step-condition")
        if not (keys := [key for key in _RULES if key in written]):
            continue
        procedure, at = Procedure.of(description), f"$.steps[{index}]"
        step = procedure.steps[written["code"]]
        is_work = step.is_staffs and step.next and step is not procedure.acceptance
        for key in keys:
            if not (is_work or (key == "files" and procedure.waits(step))):
                yield f"{at}.{key}", error_messages.localize("step-rule")
        if step.days is not None and step.days < (step.min_days or 0):
            yield f"{at}.days", error_messages.localize("too-small", limit=str(step.min_days))
        if step.form:
            yield from _errors_of_form(f"{at}.form", step.form)


def _errors_of_visits(description: Mapping[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    visits = [step["code"] for step in description["steps"] if step.get("in_person")]
    is_promised = description.get("handling") == "visit"
    if not visits and not is_promised:
        return
    procedure = Procedure.of(description)
    if not (is_promised and visits and all(procedure.waits(procedure.steps[code]) for code in visits)):
        yield "$.handling", error_messages.localize("visit-step")


def _can_be_skipped(procedure: Procedure, code: str) -> bool:
    step = procedure.steps[code]
    return step in procedure.line[:-1] and not procedure.decides(step)


def _errors_of_form(json_path: str, schema: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    try:
        validation.compile_schema(schema)
    except SchemaError as error:
        yield json_path, dict.fromkeys(LANGUAGES, error.message[:500])
        return
    for name in schema["required"] - schema["properties"].keys():
        yield f"{json_path}.required", error_messages.localize("result-field", field=name)
    for group in Form.of({"form": schema}).groups:
        yield f"{json_path}.properties.{group.name}", error_messages.localize("no-rows", field=group.name)
    yield from question_rules.errors_of_schema(json_path, schema)


def _shortest_paths(after: Mapping[str, Sequence[str]], starts: Sequence[str]) -> dict[str, list[str]]:
    """Return the shortest path from a start to each step that can be reached."""
    paths = {start: [start] for start in starts}
    queue = list(starts)
    for code in queue:
        for following in after[code]:
            if following not in paths:
                paths[following] = [*paths[code], following]
                queue.append(following)
    return paths


def _leading_to(before: Mapping[str, Sequence[str]], code: str) -> list[str]:
    """Return the chain of steps before a step that cannot be reached. None of these steps can be reached either."""
    chain: list[str] = []
    while True:
        first = chain[0] if chain else code
        earlier = next((each for each in before[first] if each != code and each not in chain), None)
        if earlier is None:
            return chain
        chain.insert(0, earlier)


def _named(path: Sequence[str], names: Mapping[str, Any], is_cut_off: bool = False) -> LocalizedText:
    parts = [error_messages.localize("item", name=names[code], code=code) for code in path]
    return error_messages.localize_path([error_messages.localize("nowhere"), *parts] if is_cut_off else parts)
