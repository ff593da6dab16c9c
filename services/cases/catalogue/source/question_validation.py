"""Finds the errors in a source's questions that its JSON Schema cannot: keys that do not go together, and names."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from chassis.domain import shared_option_lists
from chassis.domain.question_kinds import KINDS, OPERATIONS
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.source.question_compiler import applicant_questions
from services.cases.catalogue.source.shorthands import expand, kind_of
from services.cases.catalogue.validation.error_messages import localize
from services.cases.catalogue.validation.schema_errors import Keys, Violation

_NEEDS: Final = {"several": "choices", "other": "choices", "row": "rows"}
_EXCLUSIVE: Final = (("rows", "list", "choices", *OPERATIONS), ("rows", "list", "kind"))


def errors_of_questions(source: Mapping[str, Any]) -> Iterator[Violation]:
    if "form" in source:
        yield from (
            Violation((key,), localize("with-form"))
            for key in ("asks", "applicant", "rules", "situations")
            if key in source
        )
    taken = {conditional_documents.QUESTION} if "situations" in source else set()
    for title, questions in source.get("asks", {}).items():
        standard = () if title == defaults()["texts"]["applicant"]["zh-Hans"] else applicant_questions(source)
        yield from errors_among(questions, ("asks", title), {*taken, *standard})
        taken |= expand(questions).keys()
    if "asks" not in source:
        taken |= defaults()["remark"]["asks"].keys()
    for index, rule in enumerate(() if "form" in source else source.get("rules", ())):
        if unknown := _required_by(rule) - taken - applicant_questions(source).keys():
            yield Violation(("rules", index), localize("rule-field", field=min(unknown)))
    yield from _errors_of_staff_questions(source)


def _required_by(rule: Mapping[str, Any]) -> set[str]:
    lists = (each.get("required") for each in (rule, rule.get("then"), rule.get("else")) if isinstance(each, dict))
    return {str(name) for names in lists if isinstance(names, list) for name in names}


def _errors_of_staff_questions(source: Mapping[str, Any]) -> Iterator[Violation]:
    for index, step in enumerate(source.get("steps", ())):
        if isinstance(step, dict) and "asks" in step:
            yield from errors_among(step["asks"], ("steps", index, "asks"), set())
    if isinstance(result := source.get("result"), dict) and "asks" in result:
        if "granted" in result:
            yield Violation(("result", "granted"), localize("not-together", other="asks"))
        yield from errors_among(result["asks"], ("result", "asks"), set())


def errors_among(questions: Mapping[str, Any], keys: Keys, taken: set[str]) -> Iterator[Violation]:
    """Yield the errors of the questions at `keys`. None of their fields may have a name that is `taken`."""
    if not expand(questions):
        yield Violation(keys, localize("empty"))
    for name, question in questions.items():
        fields = expand({name: question}).keys()
        if twice := fields & taken:
            yield Violation((*keys, name), localize("asked-twice", name=min(twice)))
        taken = taken | fields
        if not fields or isinstance(question, str):
            continue
        yield from (Violation((*keys, name, key), text) for key in question if (text := _error_of_key(question, key)))
        if "rows" in question and keys[:-1] != ("asks",):
            yield Violation((*keys, name), localize("rows-in-rows"))
        elif "rows" in question:
            yield from errors_among(question["rows"], (*keys, name, "rows"), {"id"})


def _error_of_key(question: Mapping[str, Any], key: str) -> dict[str, str] | None:
    for rivals in (each for each in _EXCLUSIVE if key in each):
        if (first := next(each for each in rivals if each in question)) != key:
            return localize("not-together", other=first)
    if key in _NEEDS and _NEEDS[key] not in question and not (key == "other" and "list" in question):
        return localize("only-with", other=_NEEDS[key])
    permitting = [name for name, kind in KINDS.items() if key in kind.keys]
    if permitting and kind_of(question) not in permitting:
        return localize("other-kind", kinds=", ".join(name for name in permitting if not KINDS[name].is_implied))
    if key == "max" and question.get("min", question[key]) > question[key]:
        return localize("too-small", limit=question["min"])
    if key == "list" and not shared_option_lists.get(question[key]):
        return localize("unknown-list", code=question[key], known=", ".join(shared_option_lists.codes()))
    return None
