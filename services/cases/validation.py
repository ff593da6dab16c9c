"""Validation of forms (JSON Schema) and other input. Every error names its field by a JSON pointer."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator, Mapping
from typing import Any, TypeGuard

from jsonschema import Draft202012Validator, FormatChecker
from jsonschema.exceptions import ValidationError
from jsonschema.validators import extend

from chassis.util import clock
from contracts import typed, typed_forms
from contracts.credit_codes import credit_code
from contracts.errors import Fault, InvalidInput
from contracts.id_numbers import is_id_number
from contracts.identity_documents import ID_NUMBER, KINDS, recognized, spelled
from contracts.telephones import telephone
from services.cases.case_number import filing_day

MAX_BYTES = 65_536
MAX_DEPTH = 8
MAX_ERRORS = 100
MAX_NOTE = 2_000
NOT_ASKED = "x-show-if"
NOT_AFTER = "x-not-after"
DOCUMENT = "x-document"
TODAY = "today"
FIRST_YEAR, LAST_YEAR = 1900, 2999
"""The years that lists and statistics accept. Dates near the last year that Python knows would cause errors in
calculations."""

_INVISIBLE = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff]")
_CONTROL_CHARACTERS = re.compile("[\x01-\x08\x0b\x0c\x0e-\x1f\x7f\u202a-\u202e\u2066-\u2069]")
_BREAK = re.compile("[\t\n\r\u0085\u2028\u2029]")
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")

FORMATS = FormatChecker([])


@FORMATS.checks("date")
def is_iso_day(value: object) -> bool:
    """Return whether this is a date in the stored format and in a plausible year: `49` typed into a browser arrives
    as 0049."""
    return not isinstance(value, str) or typed.day(value) == value


@FORMATS.checks("email")
def is_mail_address(value: object) -> bool:
    return not isinstance(value, str) or typed.mail_address(value) == value


@FORMATS.checks("citizen-id")
def is_citizen_id(value: object) -> bool:
    return not isinstance(value, str) or is_id_number(value)


@FORMATS.checks("credit-code")
def is_credit_code(value: object) -> bool:
    return not isinstance(value, str) or credit_code(value) == value


@FORMATS.checks("identity-document")
def is_identity_document(value: object) -> bool:
    """Return whether this is the number of any kind of identity document, in its stored spelling."""
    found = recognized(value) if isinstance(value, str) else None
    return not isinstance(value, str) or (found is not None and found[1] == value)


@FORMATS.checks("telephone")
def is_telephone(value: object) -> bool:
    return not isinstance(value, str) or str(telephone(value)) == value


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
    """Add our own rules to `properties` of JSON Schema.

    A field with a condition must be absent if the condition is not met. A date may not be later than `x-not-after`. The
    number of a document must match the kind of document.
    """
    yield from _check_properties(validator, properties, value, schema)
    if isinstance(value, dict):
        for name, field in properties.items():
            if not isinstance(field, dict) or name not in value:
                continue
            if _has_forbidden_characters(field, value[name]):
                yield ValidationError("is no text", path=[name], validator="characters", validator_value=True)
            if not is_asked(field, value):
                yield ValidationError("is not asked for", path=[name], validator=NOT_ASKED, validator_value=False)
            elif (last := _last_day(field, value)) and is_day(value[name]) and value[name] > last:
                yield ValidationError("is too late", path=[name], validator=NOT_AFTER, validator_value=last)
            elif (kind := _kind_of_document(field, value)) and spelled(kind, str(value[name])) != value[name]:
                yield ValidationError("is of no such document", path=[name], validator="format", validator_value=kind)


def _kind_of_document(field: Mapping[str, Any], form: Mapping[str, Any]) -> str | None:
    """Return the kind of the identity document whose number this field asks for.

    The kind is the answer to the field that `x-document` names. Without an answer it is the ID card. Return None if
    `x-document` is missing or the kind is unknown.
    """
    kind = form.get(field[DOCUMENT], ID_NUMBER) if DOCUMENT in field else None
    # an unknown kind is reported at the field of the kind
    return kind if kind in KINDS else None


def _has_forbidden_characters(field: Mapping[str, Any], answer: object) -> bool:
    """Return whether the answer has control characters, or a line break although the field has only one line.

    They would be printed in certificates.
    """
    if not isinstance(answer, str):
        return False
    return bool(_CONTROL_CHARACTERS.search(answer) or (typed_forms.is_one_line(field) and _BREAK.search(answer)))


def _last_day(field: Mapping[str, Any], form: Mapping[str, Any]) -> str | None:
    """Return the last day that `x-not-after` allows: the earliest of `today` and the dates in other fields that it
    names."""
    names = field.get(NOT_AFTER)
    if not names:
        return None
    days = {TODAY: filing_day(clock.now()).isoformat()}
    return min((day for name in names if is_day(day := days.get(name, form.get(name)))), default=None)


def is_day(value: object) -> TypeGuard[str]:
    return isinstance(value, str) and FORMATS.conforms(value, "date")


def is_asked(field: Mapping[str, Any], form: Mapping[str, Any]) -> bool:
    """Return whether the form shows the field with these answers: each field in its condition has one of the listed
    values."""
    conditions: Mapping[str, list[Any]] = field.get("x-show-if", {})
    return all(any(_is_same(form.get(other), value) for value in values) for other, values in conditions.items())


def only_asked(form: Mapping[str, Any], validator: Draft202012Validator) -> dict[str, Any]:
    """Return the form without answers to questions that it no longer asks, because other answers have changed."""
    schema: Any = validator.schema
    return asked_answers(form, schema["properties"])


def asked_answers(form: Mapping[str, Any], fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the form without answers that these fields do not ask for. If a question is not asked, those that depend
    on its answer are not asked either."""
    remaining = dict(form)
    while unasked := [name for name in remaining if name in fields and not is_asked(fields[name], remaining)]:
        remaining = {name: value for name, value in remaining.items() if name not in unasked}
    return remaining


def _is_same(answer: object, value: object) -> bool:
    """Return whether the answer and the value have the same type and content, because in JSON `true` is not 1."""
    return type(answer) is type(value) and answer == value


_FormValidator: type[Draft202012Validator] = extend(  # type: ignore[no-untyped-call]
    Draft202012Validator, {"minLength": _min_length, "pattern": _matches, "properties": _properties}
)


def compile_schema(schema: dict[str, Any]) -> Draft202012Validator:
    """Return a validator for this JSON Schema. Raise `jsonschema.SchemaError` if the schema is invalid."""
    Draft202012Validator.check_schema(schema)
    return validator(schema)


def validator(schema: dict[str, Any]) -> Draft202012Validator:
    """Return a validator for a schema that was checked before."""
    return _FormValidator(schema, format_checker=FORMATS)


def normalize(form: object, validator: Draft202012Validator) -> Any:
    """Return the form in its canonical spelling.

    Checks, storage, comparisons and prints use this spelling for all channels.
    """
    return typed_forms.as_meant(validator.schema, form)


def as_filed(form: object, validator: Draft202012Validator) -> Any:
    """Return a whole form in its canonical spelling. Many API clients write null for a question without an answer, so
    that is left out."""
    given = {name: answer for name, answer in form.items() if answer is not None} if isinstance(form, dict) else form
    return normalize(given, validator)


def require_valid(form: object, validator: Draft202012Validator) -> str:
    """Return the form as canonical JSON. Raise `InvalidInput` with all errors; their pointers begin with `/form`."""
    canonical = require_storable(form, "/form")
    if errors := errors_in(form, validator):
        raise InvalidInput(errors)
    return canonical


def errors_in(form: object, validator: Draft202012Validator, at: str = "/form") -> list[Fault]:
    """Return the validation errors of a form that can be stored. Every pointer begins with `at`."""
    # use a dictionary to remove duplicates, because several branches of a schema may report the same rule at the same
    # pointer
    found = {
        (each["pointer"], each["rule"]): each
        for error in validator.iter_errors(form)
        for each in _convert_error(error, at)
    }
    return list(found.values())[:MAX_ERRORS]


def require_storable(form: object, pointer: str) -> str:
    """Return the value as canonical JSON. Raise `InvalidInput` if it is too large or cannot be stored."""
    errors = list(_unstorable(form, pointer))
    if errors:
        raise InvalidInput(errors[:MAX_ERRORS])
    canonical = json.dumps(form, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    if len(canonical.encode()) > MAX_BYTES:
        raise InvalidInput([field_error(pointer, "maxBytes", MAX_BYTES)])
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


def _unstorable(value: object, pointer: str, depth: int = 0) -> Iterator[Fault]:
    """Yield errors for values that are valid JSON but cannot be stored, or are nested too deeply."""
    if isinstance(value, str):
        if _UNSTORABLE.search(value):
            yield field_error(pointer, "characters", "no NUL, no lone surrogate")
    elif isinstance(value, float):
        if not math.isfinite(value):
            yield field_error(pointer, "type", "number")
    elif isinstance(value, dict | list):
        yield from _unstorable_parts(value, pointer, depth + 1)


def _unstorable_parts(whole: dict[str, Any] | list[Any], pointer: str, depth: int) -> Iterator[Fault]:
    if depth > MAX_DEPTH:
        yield field_error(pointer, "maxDepth", MAX_DEPTH)
        return
    for name, part in whole.items() if isinstance(whole, dict) else enumerate(whole):
        if _UNSTORABLE.search(str(name)):
            yield field_error(pointer, "characters", "no NUL, no lone surrogate")
        else:
            yield from _unstorable(part, f"{pointer}/{escaped(str(name))}", depth)


def _convert_error(error: ValidationError, at: str) -> Iterator[Fault]:
    """Convert an error of jsonschema to our field errors (`Fault`).

    For missing or unknown fields, such an error names only the parent, so the field is added.
    """
    pointer = at + "".join(f"/{escaped(str(part))}" for part in error.absolute_path)
    instance: Any = error.instance
    expected: Any = error.validator_value
    if error.validator == "required":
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
