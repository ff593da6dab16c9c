"""Compiles a source's plain list of steps to the graph of a description."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from typing import Any, Final

from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.source.question_compiler import compile_condition, compile_questions
from services.cases.catalogue.source.translations import in_all_languages

Step = dict[str, Any]
FIRST_OWN: Final = 3
"""The index in a description of the first step that a plain list names."""


def is_plain(steps: Sequence[str | Step]) -> bool:
    return not any(isinstance(each, dict) and "next" in each for each in steps)


def compile_steps(written: Sequence[str | Step]) -> list[Step]:
    """Return the usual procedure with these steps after the acceptance. The last one decides; if it is not an
    officer's, the usual decision follows."""
    own = [{"name": each} if isinstance(each, str) else each for each in written]
    if not own or own[-1].get("by", "officer") != "officer":
        own.append({"name": defaults()["steps"]["decide"]})
    codes = [*(each.get("code") or _code_of(each["name"]) for each in own[:-1]), own[-1].get("code", "decide")]
    following = [*([code] for code in codes[1:]), ["issue", "refuse"]]
    return [
        _usual("apply", "applicant", "accept"),
        _usual("accept", "clerk", "correct", codes[0]),
        _usual("correct", "applicant", "accept"),
        *map(_step, own, codes, following, strict=True),
        _usual("issue", "platform"),
        _usual("refuse", "officer"),
    ]


def _usual(code: str, role: str, *following: str) -> Step:
    return {"code": code, "name": defaults()["steps"][code], "role": role, "next": list(following)}


def _step(written: Step, code: str, following: list[str]) -> Step:
    step = {"code": code, "name": written["name"], "role": written.get("by", "officer"), "next": following}
    step |= {key: value for key, value in _with_condition(written).items() if key not in ("by", "asks", "not_passed")}
    if not_passed := _with_condition(written.get("not_passed", {})):
        step["not_passed"] = not_passed
    if "asks" in written:
        step["form"] = compile_questions(written["asks"])[0]
    if isinstance(written.get("files"), str):
        step["files"] = {"name": written["files"]}
    return step


def _with_condition(written: Mapping[str, Any]) -> dict[str, Any]:
    rest = {key: value for key, value in written.items() if key != "if"}
    return rest | compile_condition(written.get("if", {}), "only_if", "only_within")


def _code_of(name: str | Mapping[str, str]) -> str:
    text = name if isinstance(name, str) else in_all_languages(name)["zh-Hans"]
    return f"step-{hashlib.sha256(text.encode()).hexdigest()[:12]}"
