"""Compiles a group of materials of which one is enough to a question, and a condition on each of them.

No list says which materials are alternatives, so only a supervisor groups them. Choices cannot depend on other answers.
So situations that list different members get different questions, and nobody can choose what their situation lacks.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from chassis.domain.responses.item_editing import Source
from onehall.contracts.questions.conditional_documents import NO_ALTERNATIVE
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from onehall.contracts.questions.conditions import ANY_OF
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.source.document_compiler import in_long_form, short_hash
from services.cases.catalogue.source.paper_form_compiler import list_situations
from services.cases.catalogue.source.shorthands import Questions
from services.cases.catalogue.source.translations import with_note

_OTHER_RULES: Final = ("for_each", "only_if", "only_within", "only_any", "required_then", "filled_online")

Members = tuple[str, ...]
Situation = str | None
"""None in a service without situations."""


@dataclass(slots=True)
class CompiledGroup:
    questions: Questions = field(default_factory=dict)
    documents: dict[str, dict[str, Any]] = field(default_factory=dict)


def list_demanded(source: Source) -> list[str]:
    """Return the materials that the guide demands of everybody, or of everybody in a situation."""
    demanded = []
    for code, document in source.get("documents", {}).items():
        written = in_long_form(document)
        if written.get("optional") or not written.get("required", True):
            continue
        has_other_rules = written.keys() & _OTHER_RULES or written.get("if", {}).keys() - {SITUATION}
        if written.get("source", "applicant") == "applicant" and not has_other_rules:
            demanded.append(code)
    return demanded


def split_by_situation(source: Source, codes: Sequence[str]) -> dict[Members, list[Situation]]:
    """Return each selection of these materials that some situations ask for, with these situations."""
    selections: dict[Members, list[Situation]] = {}
    for situation in list_all_situations(source):
        if members := _select_asked(source, codes, situation):
            selections.setdefault(members, []).append(situation)
    return selections


def _select_asked(source: Source, codes: Sequence[str], situation: Situation) -> Members:
    asked = []
    for code in codes:
        only_in = list_situations(in_long_form(source["documents"][code]))
        if not only_in or situation in only_in:
            asked.append(code)
    return tuple(asked)


def count_most_together(source: Source, codes: Sequence[str]) -> int:
    """Return how many of these materials one situation asks for at most."""
    return max(map(len, split_by_situation(source, codes)), default=0)


def compile_group(source: Source, group: Sequence[str], number: int) -> CompiledGroup:
    """`number` tells the groups of one service apart. A material stays required where it has no alternative."""
    compiled = CompiledGroup()
    tests: dict[str, dict[str, list[Any]]] = {code: {} for code in group}
    for members, situations in split_by_situation(source, group).items():
        if len(members) == 1:
            tests[members[0]][SITUATION] = situations
            continue
        name = f"one_of_{short_hash(*sorted(members))[:8]}"
        question = _make_question(source, members, number)
        if situations != list_all_situations(source):
            question["if"] = {SITUATION: situations}
        compiled.questions[name] = question
        reason = defaults()["additions"]["one_of"]["reason"]
        compiled.questions[f"{name}_reason"] = reason | {"if": {name: [NO_ALTERNATIVE]}}
        for code in members:
            tests[code][name] = [code]
    for code in group:
        written = in_long_form(source["documents"][code])
        compiled.documents[code] = written | {"if": written.get("if", {}) | _join_tests(tests[code])}
    return compiled


def _make_question(source: Source, members: Members, number: int) -> dict[str, Any]:
    standard = defaults()["additions"]["one_of"]
    choices = {code: in_long_form(source["documents"][code])["name"] for code in members}
    question: dict[str, Any] = standard["question"] | {"choices": choices | {NO_ALTERNATIVE: standard["none"]}}
    if number > 1:
        question["title"] = with_note(question["title"], {"zh-Hans": f"第{number}组", "en": f"group {number}"})
    return question


def _join_tests(tests: Mapping[str, list[Any]]) -> dict[str, Any]:
    if len(tests) > 1:
        return {ANY_OF: dict(tests)}
    return dict(tests)


def list_all_situations(source: Mapping[str, Any]) -> list[Situation]:
    return [situation["code"] for situation in source.get("situations", ())] or [None]
