"""The rules for answers that JSON Schema cannot express, such as conditions, limits of decimals and row ids."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, TypeGuard

from chassis.domain import question_kinds, shared_option_lists
from chassis.util import clock
from onehall.contracts import typed
from onehall.contracts.identity_documents import ID_NUMBER, KINDS, spelled
from onehall.contracts.questions import ROW_ID, Answer, Question
from onehall.contracts.questions.arithmetic import Gap
from services.cases.rules.case_number import filing_day

NOT_ASKED = "x-show-if"
NOT_AFTER = "x-not-after"
NOT_PAST = "x-not-past"
DOCUMENT = "x-document"
TODAY = "today"
NOT_COMPUTABLE = "computable"
_DATED_PARSERS = [kind.parse for kind in question_kinds.KINDS.values() if kind.is_dated and kind.parse]
_ABOUT_OTHER_FIELDS = (
    NOT_ASKED,
    "x-show-within",
    "x-show-any",
    NOT_PAST,
    "x-required",
    "x-computed",
    "readOnly",
    "x-until",
)


def has_rules(field: Mapping[str, Any]) -> bool:
    """Whether `broken_rules` can find anything for this field."""
    return not field.keys().isdisjoint((*_ABOUT_OTHER_FIELDS, NOT_AFTER, DOCUMENT, "x-kind", "x-list", "items"))


def standalone(field: Mapping[str, Any], *also_without: str) -> dict[str, Any]:
    """Return a field without its condition and computation, to validate an answer outside its form."""
    return {key: rule for key, rule in field.items() if key not in (*_ABOUT_OTHER_FIELDS, *also_without)}


def broken_rules(answer: Answer, siblings: Mapping[str, Any]) -> Iterator[tuple[list[Any], str, Any]]:
    """Yield the path, name and value of each rule that an answer breaks.

    `siblings` are the answers of its row, or of the form.
    """
    question, field = answer.question, answer.question.schema
    name, given = question.name, siblings.get(question.name)
    if answer.needs_entry:
        # like any other amount that is typed
        field = {"x-minimum": "0", **field}
    if _is_missing(answer):
        yield [name], "required", True
    elif answer.gap is Gap.UNKNOWN and has_unchecked_limit(answer):
        yield [name], NOT_COMPUTABLE, True
    elif name not in siblings:
        return
    elif not answer.is_asked:
        yield [name], NOT_ASKED, False
    elif question.computed and given != answer.value:
        yield [name], "x-computed", answer.value
    elif question.columns and isinstance(given, list):
        yield from (([name, index, "id"], rule, value) for index, rule, value in wrong_row_ids(given))
    elif broken := _broken_by_value(question, field, given, siblings):
        yield [name], *broken
    elif (
        (end := field.get("x-until")) and _is_moment(given) and _is_moment(siblings.get(end)) and siblings[end] < given
    ):
        yield [end], "x-not-before", given
    if answer.is_asked and _is_past(field, given):
        yield [name], NOT_PAST, True


def _is_past(field: Mapping[str, Any], given: object) -> bool:
    """Today and this month are not past, whatever the time of day."""
    if not field.get(NOT_PAST) or not _is_moment(given):
        return False
    return given < filing_day(clock.now()).isoformat()[: len(given)]


def has_unchecked_limit(answer: Answer) -> bool:
    """Whether a computed question has a limit, but no value to compare with it."""
    is_open = answer.is_asked and answer.value is None and answer.gap in (Gap.UNKNOWN, Gap.PENDING)
    return is_open and not answer.question.schema.keys().isdisjoint(("x-minimum", "x-maximum"))


def _is_missing(answer: Answer) -> bool:
    """Whether a required answer is missing in a way that `required` and `minItems` do not see."""
    field = answer.question.schema
    if answer.value == [] and field.get("type") == "array":
        return answer.is_asked and answer.is_required and not field.get("minItems")
    return answer.value is None and answer.is_asked and (answer.needs_entry or field.get("x-required", False))


def wrong_row_ids(rows: list[Any]) -> Iterator[tuple[int, str, Any]]:
    seen = set()
    for index, row in enumerate(rows):
        if isinstance(row, dict) and row.get("id") is not None:
            if not (isinstance(row["id"], str) and ROW_ID.fullmatch(row["id"])):
                yield index, "pattern", f"^{ROW_ID.pattern}$"
            elif row["id"] in seen:
                yield index, "uniqueId", True
            seen.add(str(row["id"]))


def _broken_by_value(
    question: Question, field: Mapping[str, Any], given: Any, siblings: Mapping[str, Any]
) -> tuple[str, Any] | None:
    if (last := _last_day(field, siblings)) and _is_moment(given) and given[: len(last)] > last:
        return NOT_AFTER, last
    if (kind := _kind_of_document(field, siblings)) and spelled(kind, str(given)) != given:
        return "format", kind
    if not isinstance(given, str):
        return None
    if "x-list" in field and given not in shared_option_lists.of_field(field):
        return "x-list", field["x-list"]
    return question_kinds.get_kind(question.kind).find_broken_rule(field, given)


def _is_moment(value: object) -> TypeGuard[str]:
    return isinstance(value, str) and any(parse(value) == value for parse in _DATED_PARSERS)


def _kind_of_document(field: Mapping[str, Any], form: Mapping[str, Any]) -> str | None:
    """Return the kind of the identity document whose number this field asks for.

    The kind is the answer to the field that `x-document` names. Without an answer it is the ID card. Return None if
    `x-document` is missing or the kind is unknown.
    """
    kind = form.get(field[DOCUMENT], ID_NUMBER) if DOCUMENT in field else None
    # an unknown kind is reported at the field of the kind
    return kind if kind in KINDS else None


def _last_day(field: Mapping[str, Any], form: Mapping[str, Any]) -> str | None:
    """Return the last day that `x-not-after` allows: the earliest of `today` and the dates in other fields that it
    names."""
    names = field.get(NOT_AFTER)
    if not names:
        return None
    days = {TODAY: filing_day(clock.now()).isoformat()}
    return min((day for name in names if is_day(day := days.get(name, form.get(name)))), default=None)


def is_day(value: object) -> TypeGuard[str]:
    return isinstance(value, str) and typed.day(value) == value
