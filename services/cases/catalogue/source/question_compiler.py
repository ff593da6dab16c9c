"""Compiles the questions of a source to a form (JSON Schema) with its layout and an example."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, Final

from chassis.domain import shared_option_lists
from chassis.domain.builtin_option_lists import ETHNIC_GROUPS
from chassis.domain.question_kinds import KINDS, OPERATIONS, REPLACED_BY, QuestionKind, get_kind
from onehall.contracts.questions import DEFAULT_ROWS, Form, conditional_documents, decimals
from onehall.contracts.questions.company import company_answers
from onehall.contracts.questions.conditions import ANY_OF, Condition
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.question_meaning import REWORDED
from services.cases.catalogue.result_fields import NUMBER
from services.cases.catalogue.source.shorthands import Questions, expand, kind_of, labels_of
from services.cases.catalogue.source.translations import in_all_languages, translated, with_note

KEYWORDS: Final = {
    "title": "x-title",
    "hint": "x-hint",
    "reworded": REWORDED,
    "known": "x-known",
    "unlike": "x-unlike",
    "not_after": "x-not-after",
    "not_past": "x-not-past",
    "shown_by": "x-shown-by",
    "public": "x-public",
    "list": "x-list",
    "row": "x-row-title",
    "decimals": "x-decimals",
    "convert_units": "x-convert-units",
    "identifies": "x-identifies",
}
"""The keys of a question that become one keyword of its field."""
STATED_FACTS: Final = "stated_facts"
"""The key under which a family adds the standard questions that its licence states to a source. Nobody writes it."""
_FUTURE_YEAR: Final = "2099"
_TEN_THOUSAND_YUAN: Final = {"zh-Hans": "万元", "en": "× 10,000 yuan"}


def compile_form(
    source: Mapping[str, Any], of_forms: Sequence[tuple[str, Questions]] = (), beside_situation: Questions | None = None
) -> dict[str, Any]:
    """Return `form`, `layout` and `example` of a description. `of_forms` are the sections of its paper forms."""
    sections = list_sections(source, of_forms)
    if "situations" in source:
        choices = {each["code"]: each["name"] for each in source["situations"]}
        question = {"title": conditional_documents.TITLE, "choices": choices}
        if "situations_reworded" in source:
            question["reworded"] = source["situations_reworded"]
        first = {conditional_documents.QUESTION: question, **(beside_situation or {})}
        sections.insert(0, (defaults()["texts"]["situation"], first))
    questions = {name: each for _, asks in sections for name, each in asks.items()}
    form, example = _object_and_example(questions)
    rules = [*_standard_rules(form["properties"]), *source.get("rules", ())]
    form = {"$schema": "https://json-schema.org/draft/2020-12/schema"} | form
    return {
        "form": form | ({"allOf": rules} if rules else {}),
        "layout": source.get("layout") or [{"title": title, "fields": list(asks)} for title, asks in sections],
        "example": Form.of({"form": form}).asked(example | source.get("example", {})),
    }


def compile_questions(written: Mapping[str, Any], *outer: Mapping[str, Any]) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the schema of questions that have no layout, and an answer to each. They may compute with those of the
    `outer` sections."""
    schema, example = _object_and_example(expand(written), *map(expand, outer))
    return schema | {"x-order": list(schema["properties"])}, example


def compile_condition(written: Mapping[str, Any], one_of: str, within: str) -> dict[str, Any]:
    """Return the tests of an `if` for values and for ranges, under these two keywords, and those of `any-of`."""
    parts: dict[str, Any] = {}
    for name, test in written.items():
        if name.startswith(ANY_OF):
            parts.setdefault(one_of.removesuffix("if") + "any", []).append(compile_condition(test, "if", "within"))
        elif isinstance(test, dict):
            parts.setdefault(within, {})[name] = {end: _as_text(bound) for end, bound in test.items()}
        else:
            parts.setdefault(one_of, {})[name] = test if isinstance(test, list) else [test]
    return parts


def applicant_questions(source: Mapping[str, Any]) -> dict[str, Any]:
    if source.get("applicant") is False:
        return {}
    more = {name: defaults()["more_of_applicant"][name] for name in source.get("applicant", ())}
    questions = {**defaults()["applicant"], **more, **company_questions(source)}
    taken = {name for section in source.get("asks", {}).values() for name in section or ()}
    for name in source.get(STATED_FACTS, ()):
        if name not in questions and name not in taken:
            # clients that were written before the family was confirmed do not answer it
            questions[name] = defaults()["more_of_applicant"][name] | {"optional": True}
    return questions


def company_questions(source: Mapping[str, Any]) -> dict[str, Any]:
    standard = defaults()["more_of_applicant"]
    return {
        name: standard[name] if is_required else standard[name] | {"optional": True}
        for name, is_required in company_answers(source).items()
    }


def list_holder(source: Mapping[str, Any]) -> list[str]:
    """Return the questions with which a result names its holder."""
    company = company_questions(source)
    if "company_name" in company and not company["company_name"].get("optional"):
        return list(company)
    return [*company, "full_name", "id_document", "id_number"]


def list_sections(
    source: Mapping[str, Any], of_forms: Sequence[tuple[str, Questions]] = ()
) -> list[tuple[Any, Questions]]:
    title, remark = defaults()["texts"]["applicant"], defaults()["remark"]
    asks = {title: expand(each) for title, each in source.get("asks", {}).items()}
    standard = applicant_questions(source)
    first = [(title, standard | asks.pop(title["zh-Hans"], {}))] if standard else []
    if source.get("audience") == "organisation" and (company := company_questions(source)):
        personal = first[0][1]
        texts = defaults()["texts"]
        first = [(texts["company"], {name: personal.pop(name) for name in company}), (texts["handler"], personal)]
    forms = [(translated(title, source), questions) for title, questions in of_forms]
    if "asks" not in source:
        if not forms and _is_report_without_documents(source):
            report = defaults()["report"]
            forms.append((report["title"], report["asks"]))
        return [*first, *forms, (remark["title"], remark["asks"])]
    return [*first, *((translated(title, source), each) for title, each in asks.items() if each), *forms]


def _is_report_without_documents(source: Mapping[str, Any]) -> bool:
    result = source.get("result")
    if source.get("documents") or not isinstance(result, dict):
        return False
    return result.get("effect") == "acknowledges" and "situation_effects" not in result


def _object_and_example(questions: Questions, *outer: Questions) -> tuple[dict[str, Any], dict[str, Any]]:
    fields, example, required = {}, {}, []
    typed = _with_inherited_kinds({name: each for section in (*outer, questions) for name, each in section.items()})
    for name, question in questions.items():
        fields[name], example[name] = _field_and_example(typed[name])
        if question.get("optional") and "pattern" in question.get("schema", ()) and "example" not in question:
            # no example can be made up for an unknown pattern
            del example[name]
        elif REPLACED_BY in fields[name]:
            del example[name]
        if question.get("optional") or fields[name].keys() & {"x-computed", NUMBER}:
            continue
        if Condition.of_field(fields[name]):
            fields[name]["x-required"] = True
        else:
            required.append(name)
    return {"type": "object", "additionalProperties": False, "required": required, "properties": fields}, example


def _standard_rules(fields: dict[str, Any]) -> list[dict[str, Any]]:
    """Replace `x-required` with `if` and `then` where JSON Schema can say it, so that any client understands it."""
    rules = []
    for name, field in fields.items():
        answers = {other: {"enum": values} for other, values in field.get("x-show-if", {}).items()}
        is_simple = "x-show-within" not in field and all("items" not in fields.get(other, ()) for other in answers)
        if answers and is_simple and "x-show-any" not in field and field.pop("x-required", False):
            rules.append({"if": {"required": list(answers), "properties": answers}, "then": {"required": [name]}})
    return rules


def _with_inherited_kinds(questions: Questions) -> Questions:
    typed = dict(questions)
    for name, question in questions.items():
        typed[name] = _like_summand(question, typed) | question
    return typed


def _like_summand(question: Mapping[str, Any], questions: Questions) -> dict[str, Any]:
    """A sum or a difference has the kind, the unit and the decimal places of the first question that it names."""
    operands = map(str, question.get("sum", question.get("difference", ())))
    name, _, column = next((each for each in operands if each[:1].isalpha()), "").partition(".")
    first = questions.get(name, {})
    if column:
        first = _with_inherited_kinds(expand(first.get("rows", {}))).get(column, {})
    keys = ("kind", "unit", "decimals") if get_kind(kind_of(first)).is_decimal else ("unit",)
    return {key: first[key] for key in keys if key in first}


def _field_and_example(question: Mapping[str, Any]) -> tuple[dict[str, Any], Any]:
    kind = KINDS[kind_of(question)]
    field = dict(kind.schema) | {KEYWORDS[key]: question[key] for key in KEYWORDS if key in question}
    example = _add_keywords_of_kind(field, question, kind)
    if question.get("not_past") and isinstance(example, str):
        example = _FUTURE_YEAR + example[len(_FUTURE_YEAR) :]
    field |= compile_condition(question.get("if", {}), "x-show-if", "x-show-within")
    if "unit" in question and not kind.is_decimal:
        field["x-title"] = with_note(question["title"], question["unit"])
    field = {key: value for key, value in (field | question.get("schema", {})).items() if value is not None}
    field["x-title"] = in_all_languages(field["x-title"])
    if REWORDED in field:
        # a source may be written in traditional characters
        pairs = field[REWORDED].items()
        field[REWORDED] = {in_all_languages(old)["zh-Hans"]: in_all_languages(new)["zh-Hans"] for old, new in pairs}
    if "x-unit" in field:
        # the example is computed before the other texts get their languages
        field["x-unit"] = in_all_languages(field["x-unit"])
    example = question.get("example", field["enum"][0] if field.get("enum") else example)
    if kind.is_decimal and (number := decimals.number_of(_as_text(example))) is not None:
        example = decimals.canonical(number, field)
    return field, example


def _add_keywords_of_kind(field: dict[str, Any], question: Mapping[str, Any], kind: QuestionKind) -> Any:
    """Complete a field, and return an example that fits it."""
    example = kind.example
    if kind.is_decimal:
        example = _add_decimal(field, question, Decimal(example))
    elif kind.is_array:
        example = _add_array(field, question)
    elif "list" in kind.keys:
        example = next((each["name"]["zh-Hans"] for each in shared_option_lists.get(question["list"]).entries), example)
    elif kind.is_chosen and field["type"] == "string":
        labels = labels_of(question.get("choices") or ETHNIC_GROUPS.split())
        field |= {"enum": list(labels), "x-labels": labels, "maxLength": 100}
    elif kind.is_number:
        field |= {"minimum": question.get("min", field["minimum"]), "maximum": question.get("max", field["maximum"])}
        example = min(max(example, field["minimum"]), field["maximum"])
    elif kind.is_text:
        shortest = field["minLength"] = question.get("length", question.get("min", 1))
        longest = field["maxLength"] = question.get("length", question.get("max", max(shortest, field["maxLength"])))
        example = (example * shortest)[: min(max(shortest, len(example)), longest)]
        if "letters" in kind.keys:
            field["pattern"] = "^[0-9A-Z]+$" if question.get("letters") else "^[0-9]+$"
    return example


def _add_decimal(field: dict[str, Any], question: Mapping[str, Any], example: Decimal) -> str:
    """Add unit, limits and computation to a field, and return an example within the limits."""
    if unit := question.get("unit", "%" if "share" in question else None):
        field["x-unit"] = _TEN_THOUSAND_YUAN if unit == _TEN_THOUSAND_YUAN["zh-Hans"] else unit
        if in_all_languages(unit)["zh-Hans"].startswith("万"):
            field.setdefault("x-decimals", 4)
    if computed := {key: [*map(_as_text, question[key])] for key in OPERATIONS if key in question}:
        field |= {"readOnly": True, "x-computed": computed}
    else:
        field["x-minimum"] = "0"
    for key, keyword, clamp in (("min", "x-minimum", max), ("max", "x-maximum", min)):
        if key in question:
            field[keyword] = _as_text(question[key])
            example = clamp(example, Decimal(field[keyword]))
    return f"{example:f}"


def _add_array(field: dict[str, Any], question: Mapping[str, Any]) -> list[Any]:
    """Add columns or choices to a field, and return an example with as few entries as it allows."""
    fewest = question.get("min", 1)
    if "min" in question or not question.get("optional"):
        field["minItems"] = fewest
    if "max" in question or "rows" in question:
        field["maxItems"] = question.get("max", max(fewest, DEFAULT_ROWS))
    if "rows" in question:
        row, cells = compile_questions(question["rows"])
        field["items"] = row | {"properties": {"id": {"type": "string"}} | row["properties"]}
        return [{"id": f"r{number + 1}"} | cells for number in range(fewest)]
    labels = labels_of(question["choices"])
    field |= {"items": {"enum": list(labels)}, "x-labels": labels}
    return list(labels)[:fewest]


def _as_text(value: object) -> str:
    """YAML reads 12.5 as a float, whose shortest spelling is what was written."""
    return f"{Decimal(str(value)):f}" if isinstance(value, float) else str(value)
