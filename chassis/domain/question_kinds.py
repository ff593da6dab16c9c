"""What each kind of question means for sources, items and answers. `gateway.questions.presentations` has its looks."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any, Final

from onehall.contracts import typed, typed_forms
from onehall.contracts.questions import decimals, kind_of

OPERATIONS: Final = ("sum", "difference", "product", "quotient", "share")

REPLACED_BY: Final = "x-replaced-by"
"""The keyword of a text that lists values which a table has since asked for. Only older API clients still send it."""


@dataclass(frozen=True, slots=True)
class QuestionKind:
    schema: Mapping[str, Any] = field(default_factory=dict)
    """The field that the compiler begins with."""
    example: Any = None
    keys: tuple[str, ...] = ()
    """The keys of a source that it permits, among those that not every kind does."""
    limits: tuple[str, ...] = ()
    """The keywords that a source's `min` and `max` become."""
    parse: Callable[[str], str | None] | None = None
    """Returns the stored spelling of a typed text, or None if it is no answer."""
    ends: str = ""
    """The kind of the two questions that a period becomes."""
    is_implied: bool = False
    """A source has other keys than `kind` for it."""
    is_text: bool = False
    is_number: bool = False
    is_decimal: bool = False
    is_dated: bool = False
    """Its answers are ISO 8601 from the year on, so they compare as texts, and can bound a result's validity."""
    has_day: bool = False
    is_chosen: bool = False
    is_array: bool = False
    is_personal: bool = False
    """Its answers identify a person, so they are masked, and results are not found by them."""

    @property
    def is_free_entry(self) -> bool:
        return not (self.is_chosen or self.is_array or self.is_dated)

    @property
    def has_own_choices(self) -> bool:
        return "choices" in self.keys

    def list_refused_keywords(self) -> list[str]:
        """Return the keywords that its field must not have, in the order of their errors."""
        is_permitted = {
            **dict.fromkeys(("x-decimals", "x-minimum", "x-maximum", "x-unit", "x-computed"), self.is_decimal),
            "x-kind": "x-kind" in self.schema,
            **dict.fromkeys(("x-until", "x-not-past"), self.is_dated),
            "x-identifies": "rows" not in self.keys,
            **dict.fromkeys(("x-list", "x-list-other"), "list" in self.keys),
            "x-row-title": "rows" in self.keys,
            # JSON Schema ignores the two limits for strings, so they would silently not hold
            **dict.fromkeys(("x-known", "minimum", "maximum"), not (self.is_array or self.is_decimal)),
        }
        return [keyword for keyword in is_permitted if not is_permitted[keyword]]

    def find_broken_rule(self, schema: Mapping[str, Any], given: str) -> tuple[str, Any] | None:
        """Return the name and value of a rule that an answer breaks, and that JSON Schema does not check."""
        if self.parse and "x-kind" in schema and self.parse(given) != given:
            return "format", schema["x-kind"]
        if not self.is_decimal:
            return None
        if (number := decimals.number_of(given)) is None:
            return "format", "decimal"
        if decimals.rounded(number, schema) != number:
            return "x-decimals", decimals.places_of(schema)
        if number < Decimal(schema.get("x-minimum", number)):
            return "minimum", schema["x-minimum"]
        return ("maximum", schema["x-maximum"]) if number > Decimal(schema.get("x-maximum", number)) else None


def _string(keyword: str, value: object, max_length: int) -> dict[str, Any]:
    return {"type": "string", keyword: value, "maxLength": max_length}


_RANGE: Final = ("min", "max")
_BOUNDS: Final = ("not_after", "not_past")
_TEXT: Final = QuestionKind({}, "示例", (*_RANGE, "length"), ("minLength", "maxLength"), is_text=True)
_NUMBER: Final = QuestionKind({}, 1, _RANGE, ("minimum", "maximum"), is_number=True)
_DECIMAL_KEYS: Final = (*_RANGE, "decimals", *OPERATIONS)
_DECIMAL: Final = QuestionKind({}, None, _DECIMAL_KEYS, ("x-minimum", "x-maximum"), is_number=True, is_decimal=True)
_DAY: Final = QuestionKind(keys=_BOUNDS, parse=typed.day, is_dated=True, has_day=True)
_DAY_TIME: Final = replace(_DAY, keys=("not_past",), parse=typed.day_time)
_ARRAY: Final = QuestionKind(limits=("minItems", "maxItems"), is_implied=True, is_array=True)
_SEVERAL: Final = replace(_ARRAY, schema={"type": "array", "uniqueItems": True}, keys=("choices", *_RANGE))

KINDS: Final[Mapping[str, QuestionKind]] = {
    "text": replace(_TEXT, schema=_string("minLength", 1, 100)),
    "long-text": replace(_TEXT, schema=_string("minLength", 1, 1000), keys=_RANGE),
    "code": replace(_TEXT, schema=_string("minLength", 1, 40), example="2025031", keys=(*_TEXT.keys, "letters")),
    "number": replace(_NUMBER, schema={"type": "integer", "minimum": 0, "maximum": 999_999_999}),
    "amount": replace(_DECIMAL, schema=_string("x-kind", "amount", 24), example="100"),
    "decimal": replace(_DECIMAL, schema=_string("x-kind", "decimal", 24), example="12"),
    "date": replace(_DAY, schema=_string("format", "date", 10), example="2025-03-01"),
    "period": QuestionKind(keys=_BOUNDS, ends="date"),
    "month": QuestionKind(_string("x-kind", "month", 7), "2025-03", _BOUNDS, parse=typed.month, is_dated=True),
    "month-period": QuestionKind(keys=_BOUNDS, ends="month"),
    "day-time": replace(_DAY_TIME, schema=_string("x-kind", "day-time", 16), example="2025-03-01T08:30"),
    "time-period": QuestionKind(keys=("not_past",), ends="day-time"),
    "phone": QuestionKind(_string("format", "telephone", 28), "13800138000", is_personal=True),
    "email": QuestionKind(_string("format", "email", 200), "li@example.org", is_personal=True),
    "id-number": QuestionKind(_string("format", "citizen-id", 18), "440524188001010014", is_personal=True),
    "bank-card": QuestionKind(_string("format", "bank-card", 19), "6222020200112233446", is_personal=True),
    "credit-code": QuestionKind(_string("format", "credit-code", 18), "91350100M000100Y43"),
    "postal-code": QuestionKind(_string("pattern", "^[0-9]{6}$", 6), "638000"),
    "bank-account": QuestionKind(_string("pattern", "^[0-9]{10,25}$", 25), "6222020200112233445"),
    "yes-no": QuestionKind({"type": "boolean"}, True, is_chosen=True),
    "choice": QuestionKind({"type": "string"}, keys=("choices",), is_chosen=True),
    "ethnicity": QuestionKind({"type": "string"}, is_chosen=True),
    "list": QuestionKind({"type": "string", "maxLength": 100}, "示例", ("list",), is_implied=True, is_chosen=True),
    **dict.fromkeys(("several", "choices"), _SEVERAL),
    "rows": replace(_ARRAY, schema={"type": "array", "x-kind": "rows"}, keys=("rows", *_RANGE)),
}
"""Those outside of `Kind` are only for sources: `several` compiles to `choices`, and `postal-code` to `code`."""
_PARSERS: Final = {name: kind.parse for name, kind in KINDS.items() if kind.parse}


def get_kind(name: object) -> QuestionKind:
    """A draft may name any kind. An unknown one has no properties."""
    return KINDS.get(str(name)) or QuestionKind()


def get_field_kind(schema: Mapping[str, Any]) -> QuestionKind:
    return get_kind(kind_of(schema))


def as_meant(schema: Any, answer: Any) -> Any:
    """Return answers in their stored spelling, also those of kinds whose parsers are not public."""
    return typed_forms.as_meant(schema, answer, _PARSERS)
