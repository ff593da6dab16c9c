"""A question of a form, and its kind.

Our keyword `x-kind` names a question's kind only where standard JSON Schema cannot express it. Adding the keyword to
other questions would change older items, and outdate their drafts.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal

from onehall.contracts.questions.conditions import Condition, Requirement

ONE_LINE: Final = 120
"""If a text field allows more characters than this, it is for several lines."""
DEFAULT_ROWS: Final = 50
MAX_ROWS: Final = 200
ROW_ID: Final = re.compile("[a-z0-9]{1,12}")

Kind = Literal[
    "text",
    "long-text",
    "code",
    "yes-no",
    "number",
    "choice",
    "choices",
    "list",
    "date",
    "day-time",
    "month",
    "amount",
    "decimal",
    "phone",
    "email",
    "id-number",
    "credit-code",
    "bank-card",
    "rows",
]
"""`code` is any other text with a prescribed spelling. `choices` takes several, and `list` one of a shared list."""
DECIMALS: Final = ("amount", "decimal")

_OF_TYPE: Final[Mapping[str, Kind]] = {"boolean": "yes-no", "integer": "number", "number": "number", "array": "choices"}
_OF_FORMAT: Final[Mapping[str, Kind]] = {
    "date": "date",
    "email": "email",
    "telephone": "phone",
    "citizen-id": "id-number",
    "identity-document": "id-number",
    "credit-code": "credit-code",
    "bank-card": "bank-card",
}
_PHONE_TITLE: Final = re.compile("电话|手机|座机")


def kind_of(schema: Mapping[str, Any]) -> Kind:
    """Return the kind of a field. `x-kind` names only those that JSON Schema has no keyword for."""
    if "enum" in schema or "x-list" in schema:
        return "choice" if "enum" in schema else "list"
    stated: Kind | None = schema.get("x-kind") or _OF_TYPE.get(str(schema.get("type")))
    if kind := stated or _OF_FORMAT.get(schema.get("format", "")):
        return kind
    # items that are older than `format: telephone` show it only in these ways
    if schema.get("x-known") == "phone" or _PHONE_TITLE.search((schema.get("x-title") or {}).get("zh-Hans", "")):
        return "phone"
    if "pattern" in schema or "format" in schema or "const" in schema:
        return "code"
    return "long-text" if schema.get("maxLength", 0) > ONE_LINE else "text"


@dataclass(frozen=True, slots=True)
class Question:
    name: str
    kind: Kind
    schema: Mapping[str, Any]
    asked_if: Condition
    is_required: bool
    """Whether it needs an answer whenever it is asked."""
    requirements: tuple[Requirement, ...]
    columns: Mapping[str, Question]
    """The questions of each row, if this is a repeating group. The row's `id` is none of them."""

    @property
    def title(self) -> Mapping[str, str]:
        return self.schema.get("x-title") or {}

    @property
    def choices(self) -> tuple[Any, ...]:
        return (True, False) if self.kind == "yes-no" else tuple(self.schema.get("items", self.schema).get("enum", ()))

    @property
    def computed(self) -> tuple[str, list[str]] | None:
        """The operation and its operands, if the platform computes the answer."""
        return next(iter(self.schema["x-computed"].items())) if "x-computed" in self.schema else None

    @property
    def max_rows(self) -> int:
        return int(self.schema.get("maxItems", DEFAULT_ROWS))

    @property
    def needed_if(self) -> Condition:
        """The answers that make it required, if it is always shown and otherwise optional."""
        for each in () if self.asked_if or self.is_required else self.requirements:
            if each.condition and not each.is_else and set(each.condition.names) <= set(each.answered):
                return each.condition
        return Condition()


def questions_of(schema: Mapping[str, Any], order: Iterable[str] = ()) -> dict[str, Question]:
    """Return the questions of an object's schema. They need an `order` or `x-order`, because `jsonb` sorts keys."""
    fields, requirements = schema.get("properties", {}), _requirements_in(schema)
    questions = {}
    for name in dict.fromkeys((*order, *schema.get("x-order", ()), *fields)):
        if (field := fields.get(name)) is None:
            continue
        kind = kind_of(field)
        columns = questions_of(field.get("items", {})) if kind == "rows" else {}
        columns.pop("id", None)
        is_required = name in schema.get("required", ()) or field.get("x-required", False)
        own = tuple(requirements.get(name, ()))
        questions[name] = Question(name, kind, field, Condition.of_field(field), is_required, own, columns)
    return questions


def _requirements_in(schema: Mapping[str, Any]) -> dict[str, list[Requirement]]:
    found: dict[str, list[Requirement]] = {}
    # `true` and `false` are schemas, too
    for rule in (each for each in (schema, *schema.get("allOf", ())) if isinstance(each, dict)):
        for branch in ("then", "else"):
            if isinstance(rule.get("if"), dict) and isinstance(rule.get(branch), dict):
                for name in rule[branch].get("required", ()):
                    found.setdefault(name, []).append(Requirement.of(rule["if"], is_else=branch == "else"))
    return found
