"""The validation rules for a single item: its structure, its form and its languages."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any, cast

from jsonschema import Draft202012Validator, SchemaError

from chassis.domain.question_kinds import get_field_kind
from chassis.util import yaml_files
from onehall.contracts.errors import InvalidInput
from onehall.contracts.files import DEFAULT_TYPES, PICTURES
from onehall.contracts.questions import Document, Form, conditional_documents, decimals, held_licence, kind_of
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.item_result import ACTS_ON_HELD, ItemResult
from services.cases.catalogue.result_fields import (
    AT_MOST,
    NUMBER,
    UNIQUE,
    VALID_UNTIL,
    granted_in,
    is_free_entry,
    schema_of_granted,
)
from services.cases.catalogue.validation import (
    external_site_rules,
    fetched_documents,
    question_rules,
    record_documents,
    redundant_questions,
    result_rules,
    schema_errors,
    steps,
)
from services.cases.catalogue.validation.error_messages import localize
from services.cases.catalogue.validation.memoized_validator import check_form_schema, memoized_validator
from services.cases.rules import validation

_ITEM_SCHEMA = Path(__file__).parents[1] / "item-schema.yaml"
LocalizedText = dict[str, str]
"""A sentence in every language, by the language's code."""
_SIGNPOST_LANGUAGES = ("zh-Hans", "zh-Hant")
"""The languages of an imported item that is only a signpost. The official lists have no English names."""
_OLDEST = 150


def errors_of(description: Any, valid_parts: set[bytes] | None = None) -> list[ItemError]:
    """Return every error of one item. If the structure is invalid, the other rules are not checked.

    `valid_parts` collects the hashes of what was found valid, so that the form and the steps that a thousand guides
    have in common are checked once.
    """
    valid_parts = set() if valid_parts is None else valid_parts
    parts = description if isinstance(description, dict) else {}
    code = str(parts.get("code", "?"))
    hashes = {key: _hash(key, value) for key, value in parts.items()}
    unchecked = item_schema()["properties"] | {key: True for key, each in hashes.items() if each in valid_parts}
    errors = structure_validator().evolve(schema=item_schema() | {"properties": unchecked}).iter_errors(description)
    found = [ItemError(code, error.json_path, error.message[:500], _in_chinese(error)) for error in errors]
    form = _hash(*(hashes.get(key) for key in ("form", "layout", "example")))
    if not found:
        of_form = _errors_of_form(description) if "form" in parts and form not in valid_parts else ()
        try:
            found = [ItemError(code, path, text["en"], text) for path, text in (*of_form, *_deeper_errors(description))]
        except SchemaError as error:
            # the other rules read the form, so it must be a JSON Schema
            found = [ItemError(code, "$.form", error.message[:500], dict.fromkeys(LANGUAGES, error.message[:500]))]
    if not found:
        valid_parts.update(hashes.values(), [form])
    return sorted(found)


def _in_chinese(error: object) -> LocalizedText:
    messages = [each.message for each in schema_errors.explain(error)]
    return {tag: "；".join(each[tag] for each in messages) for tag in _SIGNPOST_LANGUAGES if messages}


def as_if_open(description: dict[str, Any]) -> dict[str, Any]:
    """Return a compiled or published item for validation: a closed one that keeps its form must be fit to open."""
    return description | {"online": "form" in description}


def _hash(*values: object) -> bytes:
    return hashlib.sha256(repr(values).encode()).digest()


@cache
def item_schema() -> dict[str, Any]:
    schema: dict[str, Any] = yaml_files.read_shipped(_ITEM_SCHEMA)
    # with `$schema`, `evolve` would return a standard validator instead of ours
    return {key: value for key, value in schema.items() if key != "$schema"}


@cache
def structure_validator() -> Draft202012Validator:
    # a blank text is valid here, because `_untranslated` reports it as not translated
    lenient = memoized_validator(
        validation.SchemaValidator, validators={"minLength": Draft202012Validator.VALIDATORS["minLength"]}
    )
    return cast(Draft202012Validator, lenient(item_schema(), format_checker=validation.FORMATS))


def _deeper_errors(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    yield from _untranslated(description, LANGUAGES if description["online"] else _SIGNPOST_LANGUAGES)
    if "form" in description:
        yield from _errors_of_granted(description) if granted_in(description) else ()
        yield from _errors_of_result(description)
        if "effect" in description.get("result", {}):
            yield from _errors_of_effects(description)
        yield from result_rules.find_errors(description)
        yield from _errors_of_conditions(description)
        yield from _errors_of_counting(description)
        yield from _errors_of_persons(description)
        yield from _errors_of_proofs(description)
    for part in ("documents", "steps", "situations"):
        codes = [each["code"] for each in description.get(part, ())]
        for code in sorted({code for code in codes if codes.count(code) > 1}):
            yield f"$.{part}", localize("twice", code=code)
    if "steps" in description:
        yield from list(steps.errors_of(description["steps"])) or steps.errors_of_rules(description)
    yield from _errors_of_documents(description)
    yield from external_site_rules.find_errors(description)
    yield from question_rules.errors_of_references(description)
    if description.get("promised_days", 0) > description.get("statutory_days", 3660):
        yield "$.promised_days", localize("over-promised")
    if ("extension_days" in description) != ("extension_rule" in description):
        missing = "extension_rule" if "extension_days" in description else "extension_days"
        yield f"$.{missing}", localize("extension-incomplete")


def _errors_of_documents(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    wholes = {document["code"] for document in description.get("documents", ()) if document.get("is_split")}
    with_parts = {document.get("part_of") for document in description.get("documents", ())}
    for index, document in enumerate(description.get("documents", ())):
        if "part_of" in document and (document["part_of"] not in wholes or "for_each" in document):
            yield f"$.documents[{index}].part_of", localize("split")
        if document.get("is_split") and (document["code"] not in with_parts or Document.of(document).is_required):
            yield f"$.documents[{index}].is_split", localize("split")
        if document.get("may_follow") and not description.get("provisional_acceptance", {}).get("open"):
            yield f"$.documents[{index}].may_follow", localize("follow-closed")
        if document.get("may_be_declared") and not description.get("commitment", {}).get("open"):
            yield f"$.documents[{index}].may_be_declared", localize("declared-closed")
        yield from fetched_documents.errors_of(document, description, f"$.documents[{index}]")
        yield from record_documents.errors_of(document, description, f"$.documents[{index}]")
        if document.get("filled_online"):
            yield from _errors_of_online_form(Document.of(document), description, f"$.documents[{index}]")


def _errors_of_online_form(
    document: Document, description: dict[str, Any], json_path: str
) -> Iterator[tuple[str, LocalizedText]]:
    is_replaceable = document.keys or document.is_own_id or document.described.get("may_be_declared")
    is_photo = document.code == description.get("result", {}).get("photo")
    if document.source != "applicant" or document.for_each or is_replaceable or is_photo:
        yield f"{json_path}.filled_online", localize("not-fillable")
    for name in document.questions if "form" in description else ():
        if name not in description["form"]["properties"]:
            yield f"{json_path}.questions", localize("result-field", field=name)


def _errors_of_proofs(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    codes = {document["code"] for document in description.get("documents", ())}
    for name, question in Form.of(description).questions.items():
        cells = {f"{name}.items.properties.{column}": each for column, each in question.columns.items()}
        for path, each in ({name: question} | cells).items():
            if (code := each.schema.get("x-shown-by")) is not None and code not in codes:
                yield f"$.form.properties.{path}.x-shown-by", localize("shown-by", document=code)


def _untranslated(value: Any, languages: tuple[str, ...], json_path: str = "$") -> Iterator[tuple[str, LocalizedText]]:
    """Yield every text that lacks one of the needed languages."""
    if isinstance(value, list):
        for index, part in enumerate(value):
            yield from _untranslated(part, languages, f"{json_path}[{index}]")
    if not isinstance(value, dict):
        return
    if value and value.keys() <= set(LANGUAGES):
        missing = [language for language in languages if not _has_text(value.get(language))]
        if missing:
            yield json_path, localize("untranslated", languages=", ".join(missing))
        return
    for name, part in value.items():
        yield from _untranslated(part, languages, f"{json_path}.{name}")


def _has_text(text: Any) -> bool:
    return bool(text.strip() if isinstance(text, str) else text)


def _errors_of_result(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    stated = {*description.get("result", {}).get("fields", ()), *granted_in(description)} - {VALID_UNTIL}
    for name in description.get("result", {}).get("labels", {}).keys() - stated:
        yield "$.result.labels", localize("result-label", field=name)
    photo = description.get("result", {}).get("photo")
    accepted = {each["code"]: set(each.get("accept", DEFAULT_TYPES)) for each in description.get("documents", ())}
    if photo is not None and not accepted.get(photo, {""}) <= set(PICTURES):
        yield "$.result.photo", localize("result-photo", document=photo)
    for name in description.get("result", {}).get("replaces_by", ()):
        if name not in stated:
            yield "$.result.replaces_by", localize("evidence-field", field=name)


def _errors_of_effects(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    result = ItemResult.of(description["result"])
    situations = description["form"]["properties"].get(conditional_documents.QUESTION, {}).get("enum", ())
    for code in sorted(result.situation_effects.keys() - set(situations)):
        yield "$.result.situation_effects", localize("effect-situation", word=code)
    effects = {result.situation_effects.get(code, result.effect) for code in situations} or {result.effect}
    if result.record_type and "answers" not in result.effects:
        yield "$.result.record_type", localize("remove")
    if effects & ACTS_ON_HELD and not held_licence.is_in(description):
        yield "$.result.effect", localize("effect-question", field=held_licence.QUESTION)


def _errors_of_granted(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    """Yield the errors of what an office fills in when it approves. It is a small form, with the rules of forms."""
    json_path, granted = "$.result.granted", granted_in(description)
    schema = schema_of_granted(description)
    try:
        check_form_schema(schema)
    except SchemaError as error:
        yield json_path, dict.fromkeys(LANGUAGES, error.message[:500])
        return
    for name in schema["required"]:
        if name not in schema["properties"]:
            yield f"{json_path}.required", localize("granted-required", field=name)
    for name, field in granted.items():
        at = f"{json_path}.properties.{name}"
        if name in description["form"]["properties"]:
            yield at, localize("granted-asked", field=name)
        if name == VALID_UNTIL and kind_of(field) != "date":
            yield at, localize("no-day", field=name)
        if NUMBER in field and (field["type"] != "string" or "enum" in field):
            yield at, localize("granted-number", field=name)
        yield from _errors_of_restrictions(at, name, field, description["form"]["properties"])
    yield from question_rules.errors_of_schema(
        json_path, description["result"]["granted"], Form.of(description).questions
    )


def _errors_of_restrictions(
    json_path: str, name: str, field: dict[str, Any], answers: dict[str, Any]
) -> Iterator[tuple[str, LocalizedText]]:
    if kind_of(field) == "rows":
        yield json_path, localize("no-rows", field=name)
    if field.get(UNIQUE) and not is_free_entry(field):
        yield f"{json_path}.{UNIQUE}", localize("granted-unique", field=name)
    if (limit := field.get(AT_MOST)) is None:
        return
    if limit not in answers:
        yield f"{json_path}.{AT_MOST}", localize("result-field", field=limit)
        return
    for compared, schema in ((name, field), (limit, answers[limit])):
        if not get_field_kind(schema).is_number and not (is_free_entry(schema) and "pattern" in schema):
            yield f"{json_path}.{AT_MOST}", localize("granted-limit", field=compared)
    if len(units := {decimals.unit_of(field), decimals.unit_of(answers[limit])} - {""}) > 1:
        yield f"{json_path}.{AT_MOST}", localize("units", units=", ".join(sorted(units)))


def _errors_of_conditions(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    for index, condition in enumerate(description.get("conditions", ())):
        field = description["form"]["properties"].get(condition.get("field"), {})
        if "field" in condition and kind_of(field) != "date":
            yield f"$.conditions[{index}].field", localize("no-day", field=condition["field"])
        age = condition.get("age", {})
        if age.get("from", 0) > age.get("to", _OLDEST):
            yield f"$.conditions[{index}].age", localize("age-nobody")


def _errors_of_counting(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    if description.get("result", {}).get("once_per") == "invoice" and not counts_invoices(description):
        yield "$.result.once_per", localize("invoice-uncounted")
    for index, each in enumerate(description.get("counts_once", ())):
        if len({name.partition(".")[0] for name in each["answers"] if "." in name}) > 1:
            yield f"$.counts_once[{index}].answers", localize("one-group")
        for name in each["answers"]:
            if (question := Form.of(description).question(name)) is None or "-" in name:
                yield f"$.counts_once[{index}].answers", localize("result-field", field=name)
            elif question.kind == "rows":
                yield f"$.counts_once[{index}].answers", localize("no-rows", field=name)


def counts_invoices(description: Mapping[str, Any]) -> bool:
    """An ID number that counts only once identifies a person, and no invoice."""
    form = Form.of(description)
    questions = [form.question(name) for each in description.get("counts_once", ()) for name in each["answers"]]
    return any(question is None or question.kind != "id-number" for question in questions)


def _errors_of_persons(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    persons = description.get("persons", {})
    for code, person in persons.items():
        if person.get("older_than", code) not in persons or person.get("older_than") == code:
            yield f"$.persons.{code}.older_than", localize("nobody", person=person["older_than"])


def _errors_of_form(description: dict[str, Any]) -> Iterator[tuple[str, LocalizedText]]:
    form = description["form"]
    check_form_schema(form)
    validator = validation.validator(form)
    yield from question_rules.errors_of_schema("$.form", form)
    try:
        example = description["example"]
        if validator.computes:
            example = validation.as_filed(example, validator)
        validation.require_valid(example, validator, filed=example)
    except InvalidInput as error:
        for detail in error.faults:
            yield "$.example", localize("example", **detail)
    placed = sorted(field for section in description["layout"] for field in section["fields"])
    if placed != sorted(form["properties"]):
        yield "$.layout", localize("layout")
    for name, fact in redundant_questions.find_unmarked(description):
        yield f"$.form.properties.{name}", localize("known", fact=fact)
