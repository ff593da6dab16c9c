"""Validation of forms (JSON Schema) and other input. Every error names its field by a JSON pointer."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property, partial
from typing import Any

from jsonschema import Draft202012Validator, FormatChecker
from jsonschema.exceptions import ValidationError
from jsonschema.validators import extend

from chassis.domain.question_kinds import as_meant
from onehall.contracts import typed, typed_forms
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.questions import MAX_ROWS, Answer, Form, with_row_ids
from onehall.contracts.questions.form import FiledApplication
from services.cases.rules.answer_validation import (
    NOT_COMPUTABLE,
    NOT_PAST,
    broken_rules,
    has_rules,
    has_unchecked_limit,
)
from services.cases.rules.answer_validation import is_day as is_day
from services.cases.rules.counted_answers import COUNTS_ONCE, find_repeated_cells

MAX_BYTES = 65_536
ROW_BYTES = 2_048
"""What each row that a form allows adds to its size limit. At most `MAX_ROWS` count, so that it fits a request."""
MAX_DEPTH = 8
MAX_ERRORS = 100
MAX_NOTE = 2_000
FIRST_YEAR, LAST_YEAR = 1900, 2999
"""The years that lists and statistics accept. Dates near the last year that Python knows would cause errors in
calculations."""

_INVISIBLE = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff]")
_CONTROL_CHARACTERS = re.compile("[\x01-\x08\x0b\x0c\x0e-\x1f\x7f\u202a-\u202e\u2066-\u2069]")
_BREAK = re.compile("[\t\n\r\u0085\u2028\u2029]")
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")

FORMATS = FormatChecker([])


def _has_format(name: str, value: object) -> bool:
    """Return whether a text is in the spelling that its parser stores. Other types are left to `type`."""
    return not isinstance(value, str) or typed_forms.accepts({"format": name}, value)


for _name in ("date", "email", "citizen-id", "credit-code", "identity-document", "telephone", "bank-card"):
    FORMATS.checks(_name)(partial(_has_format, _name))


def _matches(_: object, pattern: str, value: object, __: object) -> Iterator[ValidationError]:
    if isinstance(value, str) and not typed_forms.matches(pattern, value):
        yield ValidationError(f"does not match {pattern}")


def _min_length(_: object, minimum: int, value: object, __: object) -> Iterator[ValidationError]:
    """Check `minLength` on visible text. Spaces around it and invisible characters do not count."""
    if isinstance(value, str) and len(_INVISIBLE.sub("", value).strip()) < minimum:
        yield ValidationError(f"is shorter than {minimum} characters")


_check_properties = Draft202012Validator.VALIDATORS["properties"]


def _properties(
    validator: Any, properties: dict[str, Any], value: object, schema: dict[str, Any]
) -> Iterator[ValidationError]:
    """Add the check for forbidden characters to `properties` of JSON Schema."""
    yield from _check_properties(validator, properties, value, schema)
    if isinstance(value, dict):
        for name, field in properties.items():
            if isinstance(field, dict) and _has_forbidden_characters(field, value.get(name)):
                yield ValidationError("is no text", path=[name], validator="characters", validator_value=True)


def _has_forbidden_characters(field: Mapping[str, Any], answer: object) -> bool:
    """Return whether the answer has control characters, or a line break although the field has only one line.

    They would be printed in certificates.
    """
    if not isinstance(answer, str):
        return False
    return bool(_CONTROL_CHARACTERS.search(answer) or (typed_forms.is_one_line(field) and _BREAK.search(answer)))


def only_asked(form: Mapping[str, Any], validator: FormValidator) -> dict[str, Any]:
    """Return the form with fresh computed values, and without answers to questions that it no longer asks."""
    return validator.form.asked(form)


SchemaValidator: type[Draft202012Validator] = extend(  # type: ignore[no-untyped-call]
    Draft202012Validator, {"minLength": _min_length, "pattern": _matches, "properties": _properties}
)


class FormValidator:
    """Validates answers by their JSON Schema, and then by the rules of the typed model. What an office grants may
    compute with the `application`. No row may repeat what an item's `counts_once` names."""

    def __init__(
        self,
        schema: dict[str, Any],
        application: FiledApplication | None = None,
        counts_once: Sequence[Mapping[str, Any]] = (),
    ) -> None:
        self._counts_once = counts_once
        self.schema = schema
        self._application = application
        self._by_schema = SchemaValidator(schema, format_checker=FORMATS)

    @cached_property
    def form(self) -> Form:
        return Form.of({"form": self.schema})

    @cached_property
    def _with_rules(self) -> Form:
        if self.computes:
            # a formula needs the units of its operands, and whether they are required
            return Form(self.form.questions, application=self._application)
        return Form({name: each for name, each in self.form.questions.items() if has_rules(each.schema)})

    @cached_property
    def max_bytes(self) -> int:
        return MAX_BYTES + ROW_BYTES * min(sum(each.max_rows for each in self.form.groups), MAX_ROWS)

    @cached_property
    def max_items(self) -> dict[str, int]:
        """The longest array that each question takes."""
        return {
            name: each.max_rows if each.columns else len(each.choices)
            for name, each in self.form.questions.items()
            if each.columns or (each.kind == "choices" and each.choices)
        }

    @cached_property
    def computes(self) -> bool:
        return any(each.computed for top in self.form.questions.values() for each in (top, *top.columns.values()))

    @cached_property
    def refuses_past_days(self) -> bool:
        return any(
            question.schema.get(NOT_PAST)
            for top in self.form.questions.values()
            for question in (top, *top.columns.values())
        )

    def too_long(self, answers: object) -> list[ValidationError]:
        """Return an error for each array above its limit. This is checked first, because it bounds all other work."""
        return [
            ValidationError("is too long", path=[name], validator="maxItems", validator_value=most)
            for name, most in self.max_items.items()
            if isinstance(answers, dict) and isinstance(answers.get(name), list) and len(answers[name]) > most
        ]

    def walk_with_rules(self, answers: dict[str, Any]) -> Iterator[tuple[Answer, dict[str, Any]]]:
        """Yield each answer that may have rules beyond JSON Schema, with its object: its row, or the form."""
        for each in self._with_rules.walk(answers):
            yield each, answers[each.row.group.name][each.row.index] if each.row else answers

    def iter_errors(self, answers: Any, omissible: Collection[str] = ()) -> Iterator[ValidationError]:
        if errors := self.too_long(answers):
            yield from errors
            return
        is_valid = True
        for error in self._errors_of_answers(answers):
            if not (omissible and all(_is_omitted(fault, "", omissible) for fault in _convert_error(error, ""))):
                is_valid = False
                yield error
        if is_valid and self.computes and isinstance(answers, dict):
            # the typed model reads only the simple rules of a schema, so it may wait for an answer that is not required
            for answer, _ in self.walk_with_rules(answers):
                if has_unchecked_limit(answer):
                    path = answer.pointer.split("/")[1:]
                    yield ValidationError(NOT_COMPUTABLE, path=path, validator=NOT_COMPUTABLE, validator_value=True)

    def _errors_of_answers(self, answers: Any) -> Iterator[ValidationError]:
        yield from self._by_schema.iter_errors(answers)
        for answer, siblings in self.walk_with_rules(answers) if isinstance(answers, dict) else ():
            for path, rule, value in broken_rules(answer, siblings):
                row = (answer.row.group.name, answer.row.index) if answer.row else ()
                yield ValidationError(rule, path=[*row, *path], validator=rule, validator_value=value)
        if self._counts_once and isinstance(answers, dict):
            for path, earlier in find_repeated_cells(self.form, self._counts_once, answers):
                yield ValidationError(COUNTS_ONCE, path=path, validator=COUNTS_ONCE, validator_value=earlier)

    def is_valid(self, answers: Any) -> bool:
        return next(self.iter_errors(answers), None) is None


def compile_schema(schema: dict[str, Any]) -> FormValidator:
    """Return a validator for this JSON Schema. Raise `jsonschema.SchemaError` if the schema is invalid."""
    Draft202012Validator.check_schema(schema)
    return validator(schema)


def validator(schema: dict[str, Any]) -> FormValidator:
    """Return a validator for a schema that was checked before."""
    return FormValidator(schema)


def normalize(form: object, validator: FormValidator) -> Any:
    """Return the form in its canonical spelling.

    Checks, storage, comparisons and prints use this spelling for all channels.
    """
    return as_meant(validator.schema, form)


def as_filed(form: object, validator: FormValidator) -> Any:
    """Return a whole form in its canonical spelling, with row ids and computed values. Many API clients write null or
    an empty array for a question without an answer, so that is left out."""
    if not isinstance(form, dict) or validator.too_long(form):
        return form
    given = _without_nulls(form)
    for name in validator.max_items:
        if given.get(name) == []:
            del given[name]
        elif isinstance(given.get(name), list):
            given[name] = with_row_ids([_without_nulls(each) for each in given[name]])
    return add_computed(normalize(given, validator), validator)


def add_computed(filed: dict[str, Any], validator: FormValidator) -> dict[str, Any]:
    """Add the computed values to a form in place, and return it."""
    for answer, siblings in validator.walk_with_rules(filed) if validator.computes else ():
        if answer.question.computed and answer.is_asked and answer.value is not None:
            # what a client has sent stays, so that a wrong value is refused
            siblings.setdefault(answer.question.name, answer.value)
    return filed


def _without_nulls(given: Any) -> Any:
    return {name: each for name, each in given.items() if each is not None} if isinstance(given, dict) else given


def require_row_ids(form: object, stored: Mapping[str, Any], validator: FormValidator) -> None:
    """Refuse a corrected row without an id, unless it is surely new. Otherwise its position might give it the id, and
    so the documents, of another row."""
    for group in validator.form.groups:
        given = form.get(group.name) if isinstance(form, dict) else None
        ids = [row.get("id") if isinstance(row, dict) else "" for row in given] if isinstance(given, list) else []
        if None in ids and any(row.id not in ids for row in validator.form.rows(group.name, stored)):
            raise InvalidInput([field_error(f"/form/{group.name}/{ids.index(None)}/id", "required", True)])


def require_valid(
    form: object, validator: FormValidator, filed: Mapping[str, Any] | None = None, omissible: Collection[str] = ()
) -> str:
    """Return the form as canonical JSON. Raise `InvalidInput` with all errors; their pointers begin with `/form`.

    A day that is the same as in the `filed` form may have passed since. `omissible` questions are not required.
    """
    if validator.too_long(form):
        raise InvalidInput(errors_in(form, validator))
    canonical = require_storable(form, "/form", validator.max_bytes)
    if errors := errors_in(form, validator, filed=filed, omissible=omissible):
        raise InvalidInput(errors)
    return canonical


def errors_in(
    form: object,
    validator: FormValidator,
    at: str = "/form",
    filed: Mapping[str, Any] | None = None,
    omissible: Collection[str] = (),
) -> list[Fault]:
    """Return the validation errors of a form that can be stored. Every pointer begins with `at`."""
    # use a dictionary to remove duplicates, because several branches of a schema may report the same rule at the same
    # pointer
    found = {
        (each["pointer"], each["rule"]): each
        for error in validator.iter_errors(form, omissible)
        for each in _convert_error(error, at)
        if not _is_omitted(each, at, omissible)
    }
    if filed and isinstance(form, dict) and any(rule == NOT_PAST for _, rule in found):
        before = {answer.key: answer.value for answer in validator.form.walk(filed)}
        for answer in validator.form.walk(form):
            if answer.value == before.get(answer.key):
                found.pop((at + answer.pointer, NOT_PAST), None)
    return list(found.values())[:MAX_ERRORS]


def _is_omitted(fault: Fault, at: str, omissible: Collection[str]) -> bool:
    return fault["rule"] in ("required", NOT_COMPUTABLE) and fault["pointer"].removeprefix(f"{at}/") in omissible


def require_storable(form: object, pointer: str, max_bytes: int = MAX_BYTES, max_depth: int = MAX_DEPTH) -> str:
    """Return the value as canonical JSON. Raise `InvalidInput` if it is too large or cannot be stored."""
    errors = list(_unstorable(form, pointer, max_depth))
    if errors:
        raise InvalidInput(errors[:MAX_ERRORS])
    canonical = json.dumps(form, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    if len(canonical.encode()) > max_bytes:
        raise InvalidInput([field_error(pointer, "maxBytes", max_bytes)])
    return canonical


def require_text(value: object, pointer: str, maximum: int) -> str | None:
    """Return optional text in its stored spelling. Blank text is None."""
    if value is None:
        return None
    if not isinstance(value, str):
        raise InvalidInput([field_error(pointer, "type", "string")])
    if len(value) > maximum:
        raise InvalidInput([field_error(pointer, "maxLength", maximum)])
    errors = list(_unstorable(value, pointer))
    if errors:
        raise InvalidInput(errors)
    return typed.text(value) or None


def field_error(pointer: str, rule: str, value: Any) -> Fault:
    return Fault(pointer=pointer, rule=rule, value=value)


def _unstorable(value: object, pointer: str, max_depth: int = MAX_DEPTH, depth: int = 0) -> Iterator[Fault]:
    """Yield errors for values that are valid JSON but cannot be stored, or are nested too deeply."""
    if isinstance(value, str):
        if _UNSTORABLE.search(value):
            yield field_error(pointer, "characters", "no NUL, no lone surrogate")
    elif isinstance(value, float):
        if not math.isfinite(value):
            yield field_error(pointer, "type", "number")
    elif isinstance(value, dict | list):
        yield from _unstorable_parts(value, pointer, max_depth, depth + 1)


def _unstorable_parts(whole: dict[str, Any] | list[Any], pointer: str, max_depth: int, depth: int) -> Iterator[Fault]:
    if depth > max_depth:
        yield field_error(pointer, "maxDepth", max_depth)
        return
    for name, part in whole.items() if isinstance(whole, dict) else enumerate(whole):
        if _UNSTORABLE.search(str(name)):
            yield field_error(pointer, "characters", "no NUL, no lone surrogate")
        else:
            yield from _unstorable(part, f"{pointer}/{escaped(str(name))}", max_depth, depth)


def _convert_error(error: ValidationError, at: str) -> Iterator[Fault]:
    """Convert an error of jsonschema to our field errors (`Fault`).

    For missing or unknown fields, such an error names only the parent, so the field is added.
    """
    pointer = at + "".join(f"/{escaped(str(part))}" for part in error.absolute_path)
    instance: Any = error.instance
    expected: Any = error.validator_value
    if error.validator == "required" and expected is not True:
        yield from (_error_at(pointer, name, "required", True) for name in expected if name not in instance)
    elif error.validator == "additionalProperties":
        schema: Any = error.schema
        unknown = (name for name in instance if name not in schema["properties"])
        yield from (_error_at(pointer, name, "additionalProperties", False) for name in unknown)
    else:
        yield field_error(pointer, str(error.validator), expected)


def _error_at(pointer: str, name: str, rule: str, value: Any) -> Fault:
    return field_error(f"{pointer}/{escaped(name)}", rule, value)


def escaped(name: str) -> str:
    """Return a name as one part of a JSON pointer (RFC 6901, section 3)."""
    return name.replace("~", "~0").replace("/", "~1")
