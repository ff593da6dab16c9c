"""The validation rules of joint items: every part exists, every answer has a field, and no parts wait for each
other."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from decimal import Decimal
from typing import Any, Final

from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import Condition, Form, decimals
from onehall.contracts.typed_forms import asks_for_phone
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.joint_form import documents
from services.cases.catalogue.joint_form.renaming import renamed_field
from services.cases.catalogue.joint_parts import Part, asked_of, parts_of
from services.cases.catalogue.validation import error_messages
from services.cases.catalogue.validation.graph_cycle_search import shortest_cycle
from services.cases.rules import answer_validation, online_forms, validation

Description = Mapping[str, Any]

_SAME: Final = ("type", "format", "pattern", "items", "x-list", "x-list-other", "x-decimals")
_MAX_RULES: Final = ("maxLength", "maximum", "maxItems", "x-maximum")
_MIN_RULES: Final = ("minLength", "minimum", "minItems", "x-minimum")


def errors_of(descriptions: Iterable[Description]) -> Iterator[ItemError]:
    """Yield the errors of every joint item among the items that would be published together."""
    items = {each["code"]: each for each in descriptions}
    for description in items.values():
        if "parts" in description and description["online"]:
            yield from _errors_of_one(description, items)


def _errors_of_one(joint: Description, items: Mapping[str, Description]) -> Iterator[ItemError]:
    parts = parts_of(joint)
    found = [*_errors_of_structure(joint, parts), *_errors_of_conditions(joint, parts)]
    for index, part in enumerate(parts):
        item = items.get(part.item)
        if item is None or not item["online"] or "parts" in item:
            found.append(_error(joint, f"$.parts[{index}].item", "part-unknown", part=part.item))
        elif item.get("automatic", {}).get("listed"):
            found.append(_error(joint, f"$.parts[{index}].item", "part-listed", part=part.item))
        else:
            found += _errors_of_mapping(joint, index, part, item)
    found += _errors_of_documents(joint, parts, items)
    yield from found
    if not found:
        yield from _errors_of_example(joint, parts, items)
        yield from _errors_of_unused(joint, parts)


def _errors_of_structure(joint: Description, parts: list[Part]) -> Iterator[ItemError]:
    codes = [part.item for part in parts]
    for code in sorted({code for code in codes if codes.count(code) > 1}):
        yield _error(joint, "$.parts", "twice", code=code)
    for index, part in enumerate(parts):
        for need in part.needs:
            if need not in codes:
                yield _error(joint, f"$.parts[{index}].needs", "part-need-unknown", part=part.item, need=need)
    needs = {part.item: [need for need in part.needs if need in codes] for part in parts}
    if cycle := shortest_cycle(needs):
        path = error_messages.ARROW.join([*cycle, cycle[0]])
        yield _error(joint, "$.parts", "part-circle", path=path)


def _errors_of_conditions(joint: Description, parts: list[Part]) -> Iterator[ItemError]:
    """Check the conditions under which parts are filed.

    A condition must name a field with choices. If a part waits for another part, the other part must be filed whenever
    the waiting part is.
    """
    questions, by_code = Form.of(joint).questions, {part.item: part for part in parts}
    for index, part in enumerate(parts):
        for field, values in part.only_if.items():
            if field not in questions or not set(values) <= set(questions[field].choices):
                yield _error(joint, f"$.parts[{index}].only_if", "condition", field=field)
        for need in part.needs:
            if need in by_code and not _is_within(part.only_if, by_code[need].only_if):
                yield _error(joint, f"$.parts[{index}].needs", "part-need-open", part=part.item, need=need)


def _is_within(condition: Mapping[str, list[Any]], other: Mapping[str, Iterable[Any]]) -> bool:
    """Return whether every form that meets `condition` meets `other` too."""
    return all(field in condition and set(condition[field]) <= set(values) for field, values in other.items())


def _errors_of_mapping(joint: Description, index: int, part: Part, item: Description) -> Iterator[ItemError]:
    json_path = f"$.parts[{index}]"
    answers = joint["form"]["properties"]
    asked = {name: renamed_field(each, part.joint_name) for name, each in item["form"]["properties"].items()}
    for name in (*part.fields, *part.fixed):
        if name not in asked or (name in part.fields and name in part.fixed):
            yield _error(joint, f"{json_path}.fields.{name}", "part-field-unknown", part=part.item, field=name)
    # in a bundle, the office's form stays an upload
    omissible = online_forms.list_questions(Form.of(item))
    for name in item["form"]["required"]:
        if name not in part.fixed and name not in omissible and not _is_answered(joint, part, name):
            yield _error(joint, f"{json_path}.fields", "part-field-unanswered", part=part.item, field=name)
    for name, source in part.fields.items():
        if source not in answers:
            yield _error(joint, f"{json_path}.fields.{name}", "condition", field=source)
        elif name in asked and (rule := _looser(answers[source], asked[name]) or _other_kind(part, name, joint, item)):
            yield _error(
                joint,
                f"{json_path}.fields.{name}",
                "part-field-looser",
                field=source,
                rule=rule,
                part=part.item,
                other=name,
            )


def _errors_of_documents(
    joint: Description, parts: list[Part], items: Mapping[str, Description]
) -> Iterator[ItemError]:
    """Check documents that several parts ask for.

    Documents with the same code are handed in once. So they must be the same kind of document, and one file type must
    suit all parts.
    """
    first: dict[str, tuple[str, Description]] = {}
    for index, part in enumerate(parts):
        for own in items.get(part.item, {}).get("documents", ()):
            document, code = documents.in_joint_form(own, joint["parts"][index]), part.documents.get(own["code"])
            other, known = first.setdefault(code or own["code"], (part.item, document))
            # whoever gives two documents one code says that they are the same
            is_same = (
                not documents.keeps_code(own) if code else set(own.get("proofs", ())) == set(known.get("proofs", ()))
            )
            is_twice = other == part.item and known is not document
            if is_twice or not (is_same and documents.can_share(document, known)):
                names = {"part": part.item, "other": other, "document": document["code"]}
                yield _error(joint, f"$.parts[{index}]", "part-document", **names)


def _is_answered(joint: Description, part: Part, name: str) -> bool:
    """Return whether the joint form always answers this field when the part is filed."""
    source = part.fields.get(name)
    if source is None or source in joint["form"]["required"]:
        return source is not None
    shown = Condition.of_field(joint["form"]["properties"].get(source, {}))
    return bool(part.only_if) and not (shown.within or shown.any_of) and _is_within(part.only_if, shown.one_of)


def _other_kind(part: Part, name: str, joint: Description, item: Description) -> str | None:
    """Return the broken rule if a part gets the number of an identity document without the kind of that document."""
    asked, answer = item["form"]["properties"][name], joint["form"]["properties"][part.fields[name]]
    kind = part.fields.get(asked.get(answer_validation.DOCUMENT, ""))
    return answer_validation.DOCUMENT if answer.get(answer_validation.DOCUMENT) != kind else None


def _looser(answer: Description, asked: Description) -> str | None:
    """Return a rule that the part's field has and the joint form's field does not enforce, or None."""
    if answer.get("x-kind") != asked.get("x-kind"):
        return "x-kind"
    if "x-kind" in asked and decimals.unit_of(answer) != decimals.unit_of(asked):
        return "x-unit"
    if "x-computed" in asked and bool(answer.get("x-convert-units")) != bool(asked.get("x-convert-units")):
        return "x-convert-units"
    if asked.get("x-identifies") and not answer.get("x-identifies"):
        return "x-identifies"
    return _looser_keyword(answer, asked)


def _looser_keyword(answer: Description, asked: Description) -> str | None:
    for rule in _SAME:
        if rule in asked and answer.get(rule) != asked[rule] and not _is_phone(answer, asked):
            return rule
    # among choices, only the choices themselves count
    for rule in () if "enum" in asked else _MAX_RULES:
        if rule in asked and Decimal(answer.get(rule, "Inf")) > Decimal(asked[rule]):
            return rule
    for rule in _MIN_RULES:
        if rule in asked and Decimal(answer.get(rule, "-Inf")) < Decimal(asked[rule]):
            return rule
    if "enum" in asked and not set(answer.get("enum", [None])) <= set(asked["enum"]):
        return "enum"
    return None


def _is_phone(answer: Description, asked: Description) -> bool:
    """Whether both fields ask for a telephone number. A joint item without `format: telephone` has a pattern that
    accepts some of these numbers only."""
    return asked.get("format") == "telephone" and "pattern" in answer and asks_for_phone(answer)


def _errors_of_example(joint: Description, parts: list[Part], items: Mapping[str, Description]) -> Iterator[ItemError]:
    """Check that the joint item's example gives a valid form for every part that it calls for."""
    for part in asked_of(parts, joint["example"]):
        form = items[part.item]["form"]
        try:
            example = part.form_of(joint["example"], form)
            omissible = online_forms.list_questions(Form.of(items[part.item]))
            validation.require_valid(example, validation.validator(form), example, omissible)
        except InvalidInput as error:
            for detail in error.faults:
                yield _error(joint, "$.example", "part-example", part=part.item, **detail)


def _errors_of_unused(joint: Description, parts: list[Part]) -> Iterator[ItemError]:
    """Check that every field of the joint form is used: by a part, by a condition, or to show another field."""
    fields = joint["form"]["properties"]
    used = {source for part in parts for source in part.fields.values()}
    used |= {field for part in parts for field in part.only_if}
    used |= {other for field in fields.values() for other in Condition.of_field(field).names}
    for name in sorted(set(fields) - used):
        yield _error(joint, f"$.form.properties.{name}", "part-field-unused", field=name)


def _error(joint: Description, json_path: str, key: str, **values: Any) -> ItemError:
    return error_messages.item_error(joint["code"], json_path, key, **values)
