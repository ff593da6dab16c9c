"""The validation rules for questions, and for the parts of an item that refer to them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from onehall.contracts import typed
from onehall.contracts.identity_documents import ID_NUMBER, KINDS
from onehall.contracts.questions import (
    Condition,
    Form,
    Question,
    conditional_documents,
    decimals,
    held_licence,
    unit_conversion,
)
from onehall.contracts.questions.question import questions_of
from services.cases.catalogue.validation.error_messages import ARROW, localize
from services.cases.catalogue.validation.graph_cycle_search import shortest_cycle
from services.cases.rules.answer_validation import DOCUMENT, NOT_AFTER, TODAY

Errors = Iterator[tuple[str, dict[str, str]]]
Questions = Mapping[str, Question]

_LONGEST_CODE_FOR_ROWS: Final = 50
"""With `--` and a row's id, the code of a document must fit in 64 characters."""


def errors_of_schema(json_path: str, schema: Mapping[str, Any], outer: Questions | None = None) -> Errors:
    """Yield the errors of the questions in a valid JSON Schema. They may also read the `outer` questions."""
    questions = questions_of(schema)
    yield from _errors_of_object(json_path, schema, questions, outer or {})
    if cycle := shortest_cycle(_dependencies(questions)):
        is_computed = any(each.computed for each in map(Form(questions).question, cycle) if each)
        path = ARROW.join([*cycle, cycle[0]])
        yield json_path, localize("computed-circle" if is_computed else "condition-circle", path=path)


def _dependencies(questions: Questions) -> dict[str, list[str]]:
    def read_by(question: Question) -> list[str]:
        return [*question.asked_if.names, *(question.computed[1] if question.computed else ())]

    graph = {name: read_by(each) for name, each in questions.items()}
    for name, group in questions.items():
        for cell in group.columns.values():
            read = (f"{name}.{each}" if each in group.columns else each for each in read_by(cell))
            graph[f"{name}.{cell.name}"] = [name, *read]
    return {name: [each for each in read if each in graph] for name, read in graph.items()}


def _errors_of_object(json_path: str, schema: Mapping[str, Any], questions: Questions, outer: Questions) -> Errors:
    if sorted(schema.get("x-order", questions)) != sorted(questions):
        yield f"{json_path}.x-order", localize("order")
    for name, question in questions.items():
        at, readable = f"{json_path}.properties.{name}", Form({**outer, **questions})
        others = {other: each for other, each in readable.questions.items() if other != name}
        yield from _errors_of_keywords(at, question)
        yield from _errors_of_condition(f"{at}.x-show-", question.asked_if, others)
        yield from _errors_of_siblings(at, question, questions)
        yield from _errors_of_operands(f"{at}.x-computed", question, readable)
        if question.asked_if and name in schema.get("required", ()):
            yield f"{at}.x-show-{'if' if question.asked_if.one_of else 'within'}", localize("always-required")
        if question.columns:
            yield from _errors_of_row(f"{at}.items", question, others | {name: question})


def _errors_of_row(json_path: str, group: Question, outer: Questions) -> Errors:
    yield from _errors_of_object(json_path, group.schema["items"], group.columns, outer)
    for name in set(group.schema["items"].get("required", ())) - {"id", *group.columns}:
        yield f"{json_path}.required", localize("result-field", field=name)
    for name, cell in group.columns.items():
        if cell.kind == "rows":
            yield f"{json_path}.properties.{name}", localize("no-rows", field=name)
        if cell.schema.get("x-known", "somebody-else") != "somebody-else":
            yield f"{json_path}.properties.{name}.x-known", localize("not-in-rows", key="x-known")


def _errors_of_keywords(json_path: str, question: Question) -> Errors:
    field = question.schema
    for keyword in get_kind(question.kind).list_refused_keywords():
        if keyword in field:
            yield f"{json_path}.{keyword}", localize("keyword-kind", key=keyword, kind=question.kind)
    if lacking := _lacking(question):
        yield json_path, localize("kind-needs", kind=question.kind, needs=lacking)
    elif question.kind != "yes-no" and not _has_all_labels(question):
        yield json_path, localize("labels")
    most = question.max_rows if question.columns else field.get("maxItems", len(question.choices))
    if field.get("minItems", 0) > most or Decimal(field.get("x-minimum", "-Inf")) > Decimal(
        field.get("x-maximum", "Inf")
    ):
        yield json_path, localize("empty-range", field=question.name)


def _has_all_labels(question: Question) -> bool:
    labels = question.schema.get("x-labels", ())
    if question.name == held_licence.QUESTION and not question.choices:
        # its other choices depend on the applicant
        return set(labels) <= {held_licence.PAPER}
    return set(map(repr, question.choices)) == set(map(repr, labels))


def _lacking(question: Question) -> str | None:
    """Return the keywords that a question's kind needs, if it lacks some."""
    field, is_array = question.schema, question.schema["type"] == "array"
    if question.kind == "rows":
        return None if is_array and question.columns else "type: array, items.properties"
    if is_array:
        is_whole = question.kind == "choices" and question.choices and field.get("uniqueItems")
        return None if is_whole else "items.enum, uniqueItems: true"
    if ("x-kind" in field or "x-list" in field) and field["type"] != "string":
        return "type: string"
    return "readOnly: true" if question.computed and not field.get("readOnly") else None


def _errors_of_condition(prefix: str, condition: Condition, questions: Questions) -> Errors:
    """`prefix` is the path of the condition's two keys, up to `if` and `within`."""
    for group in condition.any_of:
        yield from ((f"{prefix}any", message) for _, message in _errors_of_condition(prefix, group, questions))
    for name, values in condition.one_of.items():
        read = questions.get(name)
        if not read:
            yield f"{prefix}if", localize("condition-question", field=name)
        elif wrong := [each for each in values if read.kind != "list" and each not in (read.choices or (True, False))]:
            yield f"{prefix}if", _no_such_answer(read, wrong[0])
    for name, bounds in condition.within.items():
        kind = get_kind(questions[name].kind if name in questions else None)
        are_numbers = kind.is_number and all(decimals.number_of(each) is not None for each in bounds.values())
        if not (are_numbers or (kind.has_day and all(typed.day(each) == each for each in bounds.values()))):
            yield f"{prefix}within", localize("comparison", field=name)
        elif not Condition(within={name: bounds}).is_met({name: next(iter(bounds.values()))}):
            yield f"{prefix}within", localize("empty-range", field=name)


def _no_such_answer(question: Question, value: object) -> dict[str, str]:
    if not question.choices and question.kind != "yes-no":
        return localize("condition-kind", field=question.name)
    known = "true, false" if question.kind == "yes-no" else ", ".join(map(str, question.choices))
    return localize("unknown-value", word=f"{question.name}: {value}", proposal=localize("one-of", known=known))


def _errors_of_siblings(json_path: str, question: Question, siblings: Questions) -> Errors:
    """Check the keywords that name another question of the same form or row."""
    field, kinds = question.schema, {name: each.kind for name, each in siblings.items()}
    for other in field.get(NOT_AFTER, ()):
        if other != TODAY and kinds.get(other) != "date":
            yield f"{json_path}.{NOT_AFTER}", localize("no-day", field=other)
    for other in field.get("x-unlike", ()):
        if other == question.name or other not in siblings:
            yield f"{json_path}.x-unlike", localize("result-field", field=other)
    if (end := field.get("x-until")) and (kinds.get(end) != question.kind or "x-until" in siblings[end].schema):
        yield f"{json_path}.x-until", localize("period-end", field=end)
    documents = siblings[field[DOCUMENT]].choices if field.get(DOCUMENT) in siblings else ()
    if DOCUMENT in field and not (ID_NUMBER in documents and set(documents) <= set(KINDS)):
        yield f"{json_path}.{DOCUMENT}", localize("no-document", field=field[DOCUMENT])


def _errors_of_operands(json_path: str, question: Question, readable: Form) -> Errors:
    operation, operands = question.computed or ("", [])
    units = {decimals.unit_of(question.schema)} if operation in ("sum", "difference") else set()
    for operand in (each for each in operands if decimals.number_of(each) is None):
        read = readable.question(operand)
        if read is None or not (get_kind(read.kind).is_number or read.kind == "rows") or "-" in operand:
            yield json_path, localize("operand", field=operand)
        elif operation not in ("product", "quotient"):
            units.add(decimals.unit_of(read.schema))
    units.discard("")
    converts = question.schema.get(unit_conversion.CONVERT_UNITS)
    can_convert = len({unit_conversion.split_unit(unit)[1] for unit in units}) == 1
    if len(units) > 1 and not (can_convert and converts):
        message = "units-unconverted" if can_convert and converts is None else "units"
        yield json_path, localize(message, units=", ".join(sorted(units)))


def errors_of_references(description: Mapping[str, Any]) -> Errors:
    """Yield an error wherever an item names a question that it lacks, or one of the wrong kind."""
    form = conditional_documents.form_of(description)
    for json_path, names, may_be_array in _references(description):
        for name in names:
            if (question := form.questions.get(name)) is None:
                yield json_path, localize("result-field", field=name)
            elif question.kind == "rows":
                yield json_path, localize("no-rows", field=name)
            elif get_kind(question.kind).is_array and not may_be_array:
                yield json_path, localize("single-answer", field=name)
    for index, step in enumerate(description.get("steps", ()) if "form" in description else ()):
        yield from _errors_of_condition(f"$.steps[{index}].only_", Condition.of_entry(step), form.questions)
        not_passed = Condition.of_entry(step.get("not_passed", {}))
        yield from _errors_of_condition(
            f"$.steps[{index}].not_passed.only_", not_passed, questions_of(step.get("form", {}))
        )
    for index, document in enumerate(form.documents):
        at, group = f"$.documents[{index}]", form.questions.get(document.for_each or "")
        columns = group.columns if group else {}
        yield from _errors_of_condition(f"{at}.only_", document.asked_if, {**form.questions, **columns})
        if document.described.get("required" if document.depends_on_answers else "required_then"):
            yield f"{at}.required", localize("required-then")
        if document.for_each is not None:
            yield from _errors_of_row_document(at, document.described, description, columns)


def _errors_of_row_document(
    json_path: str, document: Mapping[str, Any], description: Mapping[str, Any], columns: Questions
) -> Errors:
    if not columns:
        yield f"{json_path}.for_each", localize("for-each", field=document["for_each"])
    if len(document["code"]) > _LONGEST_CODE_FOR_ROWS or any("--" in each["code"] for each in description["documents"]):
        yield f"{json_path}.code", localize("row-document-code", most=_LONGEST_CODE_FOR_ROWS)
    of_applicant = ("holder",) if document.get("holder") == "applicant" else ()
    for key in filter(document.get, ("keys", "compare", "is_own_id", *of_applicant)):
        yield f"{json_path}.{key}", localize("not-in-rows", key=key)
    if description.get("result", {}).get("photo") == document["code"]:
        yield "$.result.photo", localize("not-in-rows", key="photo")


def _references(description: Mapping[str, Any]) -> Iterator[tuple[str, list[str], bool]]:
    """Yield each place that names questions, with the names and whether it can use several choices."""
    fields = description.get("form", {}).get("properties", {})
    for index, document in enumerate(description.get("documents", ())):
        yield f"$.documents[{index}].keys", sorted({*document.get("keys", {}).values()}), False
        # `fetched_documents` reports the unknown ones
        yield f"$.documents[{index}].compare", [name for name in document.get("compare", ()) if name in fields], False
    if "form" not in description:
        return
    yield "$.result.fields", description.get("result", {}).get("fields", []), True
    yield "$.named_by", [description["named_by"]] if "named_by" in description else [], False
    for part, names in description.get("confirmation", {}).items():
        yield f"$.confirmation.{part}", [*names, *(names.values() if part == "same_as" else ())], False
    for code, person in description.get("persons", {}).items():
        for part in person.keys() & {"name", "id_number", "birth_date", "sex"}:
            yield f"$.persons.{code}.{part}", [person[part]], False
