"""Converts a description to a short source that compiles to the same digest.

Everything that has a meaning is in the source's ordinary keys. What differs only in spelling is left to `merge_patch`.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any, Final

from chassis.domain.question_kinds import KINDS, get_kind
from onehall.contracts.questions import Form, Question
from onehall.contracts.questions.conditions import ANY_OF
from onehall.contracts.questions.question import questions_of
from services.cases.catalogue.in_memory import LANGUAGES, WITHDRAWN
from services.cases.catalogue.source.compiler import Description, Source, compile_item
from services.cases.catalogue.source.file_validation import is_well_formed
from services.cases.catalogue.source.merge_patch import patch_between, record_spelling, restore_spelling
from services.cases.catalogue.source.question_compiler import KEYWORDS, compile_questions
from services.cases.catalogue.source.step_compiler import FIRST_OWN, compile_steps
from services.cases.catalogue.source.translations import in_all_languages, with_all_languages
from services.cases.catalogue.validation.item_rules import item_schema

_OF_EVERY_FORM: Final = ("$schema", "type", "additionalProperties", "required", "properties", "x-order")
_DERIVED: Final = ("level", "department_name", "provisional_acceptance", "commitment")
"""They are left out where the compiler says the same, so that they follow what they are derived from."""


def lift(description: Mapping[str, Any]) -> Source:
    """Return the source of a valid description. A part that has no short form keeps its long one."""
    long = {key: value for key, value in description.items() if key not in ("version", WITHDRAWN)}
    return dict(json.loads(_lift_json(json.dumps(long))))


@lru_cache(maxsize=16)
def _lift_json(description: str) -> str:
    """Each page lifts its item again until that has a draft. With JSON, callers share nothing that they may modify."""
    long = json.loads(description)
    original = long | {"version": 1, "online": "form" in long}
    source = {key: value for key, value in long.items() if key != "situations" or "form" not in long}
    for shorten in (_form, _documents, _steps, _result, _faq):
        candidate = shorten(dict(source))
        if is_well_formed(candidate) and _is_restorable(_compile(candidate, original), original):
            source = candidate
    compiled = _compile(source, original)
    briefer = dict.fromkeys(_DERIVED) | {"keywords": source.get("keywords", {}).get("zh-Hans")}
    for key, value in (briefer | ({"fee": _number(source["fee"]["amount"])} if "fee" in source else {})).items():
        candidate = {name: each for name, each in (source | {key: value}).items() if each is not None}
        source = candidate if _compile(candidate, original) == compiled else source
    lifted = record_spelling(compiled, original)
    return json.dumps(_short_texts(source) | ({"lifted": lifted} if lifted else {}))


def lift_questions(description: Mapping[str, Any]) -> dict[str, Any]:
    """Return the questions of an item's form as a source writes them, in their order."""
    rules, example = _rules_of(description["form"]), description.get("example", {})
    return {
        name: _question(each, example.get(name), is_required=any(_is_rule_of(each, rule) for rule in rules))
        for name, each in Form.of(description).questions.items()
    }


def _compile(source: Source, original: Description) -> Description:
    return compile_item(source, source["code"], online=original["online"])


def _is_restorable(compiled: Description, original: Description) -> bool:
    return restore_spelling(compiled, record_spelling(compiled, original)) == original


def _form(source: Source) -> Source:
    titles = [each["title"] for each in source.get("layout", ())]
    if not titles or not _can_be_keys(titles) or '"$ref"' in json.dumps(source["form"]):
        return source
    asks, questions = lift_questions(source), Form.of(source).questions.values()
    rules = [rule for rule in _rules_of(source.pop("form")) if not any(_is_rule_of(each, rule) for each in questions)]
    del source["example"]
    sections = {_key(source, each["title"]): {n: asks[n] for n in each["fields"]} for each in source.pop("layout")}
    return source | {"applicant": False, "asks": sections} | ({"rules": rules} if rules else {})


def _rules_of(form: Mapping[str, Any]) -> list[Any]:
    own = {key: value for key, value in form.items() if key not in (*_OF_EVERY_FORM, "allOf")}
    return [*([own] if own else ()), *form.get("allOf", ())]


def _is_rule_of(question: Question, rule: Any) -> bool:
    """Return whether a rule says only that this question is required whenever it is asked."""
    shown = question.schema.get("x-show-if", {})
    match rule:
        case {"if": {"required": names, "properties": tests, **more}, "then": then, **rest} if not (more or rest):
            spellings = {n: [{"enum": v}, *({"const": each} for each in v if len(v) == 1)] for n, v in shown.items()}
            is_same = set(names) == set(tests) == set(shown) and all(tests[n] in spellings[n] for n in shown)
            is_simple = not (question.asked_if.within or question.asked_if.any_of)
            return is_same and is_simple and then == {"required": [question.name]}
    return False


def _asks(schema: Mapping[str, Any]) -> dict[str, Any]:
    return {name: _question(each, None) for name, each in questions_of(schema).items()}


def _question(question: Question, example: Any, *, is_required: bool = False) -> dict[str, Any]:
    field = {key: value for key, value in question.schema.items() if key != "x-required"}
    short = {key: field[keyword] for key, keyword in KEYWORDS.items() if keyword in field}
    short |= _keys_of_kind(question, example) | _condition(
        field.get("x-show-if"), field.get("x-show-within"), field.get("x-show-any", ())
    )
    if not (is_required or question.is_required or question.computed):
        short["optional"] = True
    for key, keyword in zip(("min", "max"), get_kind(short.get("kind", question.kind)).limits, strict=False):
        if keyword in field and field[keyword] != _field_of(short).get(keyword):
            short[key] = _number(field[keyword])
    rest = patch_between(_field_of(short), field)
    if schema := {key: field.get(key) for key in rest if not _is_spelling(key, field)}:
        short["schema"] = schema
    if example is not None and not (question.choices or question.columns or question.computed):
        short["example"] = example
    return dict(_short_texts(short))


def _is_spelling(keyword: str, field: Mapping[str, Any]) -> bool:
    """Return whether the compiler's version of a keyword accepts the same answers. In `schema`, the field's own would
    be in the way of a changed question."""
    if keyword not in field:
        return keyword in ("x-required", "minItems", "maxItems") or (keyword == "minLength" and "pattern" not in field)
    if keyword == "items":
        return "enum" in field["items"] or not _rules_of(field["items"])
    return keyword == "maxLength" and "enum" in field


def _keys_of_kind(question: Question, example: Any) -> dict[str, Any]:
    field, kind = question.schema, question.kind
    if kind == "rows":
        first = example[0] if example else {}
        return {"rows": {name: _question(each, first.get(name)) for name, each in question.columns.items()}}
    if get_kind(kind).has_own_choices:
        choices = {each: field["x-labels"][each] for each in question.choices}
        return {"choices": choices} | ({"several": True} if kind == "choices" else {})
    if get_kind(kind).is_decimal:
        return {"kind": kind, **field.get("x-computed", {})} | ({"unit": field["x-unit"]} if "x-unit" in field else {})
    if kind == "code":
        patterns = {each.schema["pattern"]: name for name, each in KINDS.items() if "pattern" in each.schema}
        pattern = field.get("pattern", "")
        return {"kind": patterns.get(pattern, kind)} | ({"letters": True} if "A-Z" in pattern else {})
    return {} if kind in ("text", "list") else {"kind": kind}


def _field_of(question: dict[str, Any]) -> dict[str, Any]:
    field = compile_questions({"only": question})[0]["properties"]["only"]
    return dict(with_all_languages(field, item_schema()["$defs"]["field"]))


def _condition(
    one_of: dict[str, list[Any]] | None, within: dict[str, Any] | None, groups: Sequence[Any] = ()
) -> dict[str, Any]:
    tests = {name: values[0] if len(values) == 1 else values for name, values in (one_of or {}).items()}
    for number, group in enumerate(groups):
        tests[f"{ANY_OF}-{number}" if number else ANY_OF] = _condition(group.get("if"), group.get("within"))["if"]
    return {"if": tests | (within or {})} if tests or within else {}


def _documents(source: Source) -> Source:
    if "documents" not in source:
        return source
    documents = {}
    for each in map(dict, source["documents"]):
        is_required = each.pop("required") | each.pop("required_then", False)
        each |= _condition(each.pop("only_if", None), each.pop("only_within", None), each.pop("only_any", ()))
        documents[each.pop("code")] = each
        each |= {} if is_required else {"optional": True}
        for key, default in (("source", "applicant"), ("electronic", True)):
            if each[key] == default:
                del each[key]
    source["documents"] = documents
    # the compiler guesses these from the name
    for guessed in compile_item(source, source["code"], online=False)["documents"]:
        for key in ("is_form", "is_own_id"):
            if key in guessed:
                documents[guessed["code"]].setdefault(key, False)
    return source


def _steps(source: Source) -> Source:
    steps, own = source.get("steps", []), []
    for step in steps[FIRST_OWN:-2]:
        if _rules_of(step.get("form", {})):
            return source
        short = {key: value for key, value in step.items() if key not in ("role", "next", "form")}
        short |= _condition(short.pop("only_if", None), short.pop("only_within", None), short.pop("only_any", ()))
        if not_passed := short.get("not_passed"):
            short["not_passed"] = _condition(
                not_passed.get("only_if"), not_passed.get("only_within"), not_passed.get("only_any", ())
            )
        short |= {} if step["role"] == "officer" else {"by": step["role"]}
        own.append(short | ({"asks": _asks(step["form"])} if "form" in step else {}))
    compiled = with_all_languages(compile_steps(own), item_schema()["properties"]["steps"])
    ours, theirs = ([(each["code"], each["role"], each["next"]) for each in some] for some in (compiled, steps))
    if ours != theirs:
        return source
    usual = {
        steps[index]["code"]: {key: steps[index][key] for key in patch}
        for index in (*range(FIRST_OWN), -2, -1)
        if (patch := patch_between(compiled[index], steps[index]))
    }
    return source | {"steps": own} | ({"usual_steps": usual} if usual else {})


def _result(source: Source) -> Source:
    if result := dict(source.get("result", {})):
        if "granted" in result:
            result["asks"] = _asks(result.pop("granted"))
        if result["form"] == "decision" and not result["electronic"]:
            # this is what no `delivery` means in a description, but not in a source
            result.setdefault("delivery", ["counter", "post"])
        source["result"] = result
    return source


def _faq(source: Source) -> Source:
    if "questions" in source and _can_be_keys([each["question"] for each in source["questions"]]):
        source["questions"] = {_key(source, each["question"]): each["answer"] for each in source["questions"]}
    return source


def _can_be_keys(texts: list[dict[str, str]]) -> bool:
    return len({each["zh-Hans"] for each in texts}) == len(texts)


def _key(source: Source, text: dict[str, str]) -> str:
    """Return a text as a key, and add its other languages to the source's `translations`."""
    if isinstance(short := _short_texts(text), dict):
        others = {tag: each for tag, each in short.items() if tag != "zh-Hans"}
        source["translations"] = source.get("translations", {}) | ({text["zh-Hans"]: others} if others else {})
    return text["zh-Hans"]


def _short_texts(value: Any) -> Any:
    """Remove the languages that the compiler would write by itself."""
    if isinstance(value, list):
        return [_short_texts(each) for each in value]
    if not isinstance(value, dict):
        return value
    if isinstance(value.get("zh-Hans"), str) and value.keys() <= set(LANGUAGES):
        written = {"zh-Hans": value["zh-Hans"]}
        if in_all_languages(value["zh-Hans"]) == in_all_languages(value):
            return value["zh-Hans"]
        return written | {tag: each for tag, each in value.items() if each != in_all_languages(written)[tag]}
    return {key: each if key in ("form", "rules", "schema") else _short_texts(each) for key, each in value.items()}


def _number(value: str | float) -> float:
    return float(value) if "." in str(value) else int(value)
