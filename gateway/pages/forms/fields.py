"""Builds the fields of a form from its JSON Schema: the control of each field, its value, and how to parse what was
typed."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Any, Final

from chassis.domain import for_whom, shared_option_lists
from chassis.domain.question_kinds import as_meant, get_kind
from gateway.i18n import Catalogue
from gateway.pages.forms import field_names
from gateway.pages.forms.formulas import Formula
from gateway.questions.presentations import Presentation, get_presentation
from gateway.web.masking import is_identifier
from onehall.contracts.questions import Kind, decimals, held_licence, kind_of
from onehall.contracts.questions.conditions import Condition
from onehall.contracts.questions.question import ONE_LINE

LIST_FROM = 8
"""The number of choices from which on a field is a drop-down list. With fewer choices, all are shown at once."""

SEARCH_FROM: Final = 60
"""The length from which on people type into a shared list, and the browser proposes entries."""

_MAX_PROPOSALS: Final = 200
"""Enough for the counties of any province."""
_TRUE, _FALSE = "true", "false"
_DIGITS: Final = r"\d|\\d|\[(?:\d-\d|\d)+\]|\{\d+(?:,\d*)?\}|[*+?|)]|\((?:\?:)?"
_ONLY_DIGITS: Final = re.compile(rf"\^(?:{_DIGITS})+\$")
_ONLY_AMOUNTS: Final = re.compile(rf"\^(?:{_DIGITS}|\\\.|\[(?:\d-\d|\d)*\.(?:\d-\d|\d)*\])+\$")
"""Match the patterns (`pattern` in JSON Schema) of texts that have nothing but digits, and perhaps a decimal point.
Amounts of money are such texts, since numbers would be rounded."""


@dataclass(frozen=True, slots=True)
class Choice:
    value: str
    label: str
    hint: str = ""


@dataclass(frozen=True, slots=True)
class Field:
    """A field of a form. `control` is the template macro that draws it: text, textarea, radios, select,
    checkboxes, computed or rows."""

    name: str
    label: str
    hint: str
    control: str
    input_type: str
    is_required: bool
    max_length: int | None
    choices: tuple[Choice, ...]
    value: Any = ""
    preset: str = ""
    """The choice that is selected before somebody has chosen anything."""
    fault: str = ""
    autocomplete: str = ""
    input_mode: str = ""
    """The keyboard that a phone shows (`inputmode` in HTML)."""
    show_if: Mapping[str, list[str]] = field(default_factory=dict)
    """The condition under which the field is shown, or empty if it always is. It names other fields, each with some
    values. Each of these fields must have one of its values."""
    show_within: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """The rest of that condition: the bounds of numbers and days."""
    show_any: tuple[Condition, ...] = ()
    """Its groups of tests of which one is enough."""
    needed_if: Mapping[str, list[str]] = field(default_factory=dict)
    """The answers that make this one necessary, in the form of `show_if`. It is empty if no answer decides that."""
    needed_when: str = ""
    """The same in words."""
    is_asked: bool = True
    is_new: bool = False
    """Whether the field was not on the previous page, and is shown now because of an answer there."""
    is_identifier: bool = False
    example: str = ""
    """An example of a valid answer, which is shown after an invalid one."""
    known: str = ""
    """The fact about the applicant that the field asks for (`x-known`)."""
    source: str = ""
    """A text that says where the answer came from, such as a register. It is empty if somebody has typed the answer."""

    doubt: str = ""
    """A plausibility warning that says why the answer cannot be true (`gateway.pages.forms.plausibility`). Nothing is
    refused because of it."""
    doubt_mark: str = ""
    """The checksum that the form posts to say that its reader has seen the warning."""
    listed: RowList | None = None
    """The list of a repeating group (`gateway.pages.forms.repeating_groups.with_lists`)."""
    kind: Kind = "text"
    schema: Mapping[str, Any] = field(default_factory=dict)
    unit: str = ""
    formula: Formula | None = None
    row_title: str = ""
    """The title of a cell's row, with which its label begins."""
    earlier: str = ""
    """If the question is asked again, the sentence with the earlier answer. The hint begins with it."""
    is_requested: bool = False
    """Whether staff have asked to correct the answer."""
    titles: Mapping[str, str] = field(default_factory=dict)
    """If the label follows the answer to "for whom?", the label for each choice. The usual one has the empty key."""
    notes: Mapping[str, str] = field(default_factory=dict)
    """What that question says below its choices, in the same form."""

    @property
    def presentation(self) -> Presentation:
        return get_presentation(self.kind)

    @property
    def html_name(self) -> str:
        """The name and the id of the control. A field without a schema is the page's own, such as a password."""
        return field_names.html_name(self.name) if self.schema else self.name

    @staticmethod
    def for_scripts(condition: Mapping[str, Any]) -> dict[str, Any]:
        """Return a condition such as `show_if` with the names of the controls that it reads."""
        return {field_names.html_name(name): test for name, test in condition.items()}

    @property
    def own_label(self) -> str:
        return self.label.removeprefix(self.row_title).lstrip("：: ")

    @property
    def depends_on(self) -> set[str]:
        """The questions whose answers decide whether this one is shown."""
        return set(self.shown_if.names)

    @property
    def shown_if(self) -> Condition:
        return Condition(self.show_if, self.show_within, self.show_any)

    @property
    def any_for_scripts(self) -> list[dict[str, Any]]:
        return [group.rename(field_names.html_name).as_keys() for group in self.show_any]

    @property
    def chinese_unit(self) -> str:
        return decimals.unit_of(self.schema)

    @property
    def entries(self) -> shared_option_lists.ChoiceList:
        """The shared list. It is not copied into `choices`, because each of 200 rows may have thousands of entries."""
        return shared_option_lists.of_field(self.schema)

    @property
    def proposals(self) -> list[str]:
        """The entries that a typed text may mean. Some browsers in apps show no `datalist`."""
        if self.value in self.entries:
            return []
        similar = self.entries.similar(str(self.value))[:_MAX_PROPOSALS]
        if self.value and self.schema.get("x-list-other") and shared_option_lists.OTHER not in similar:
            similar.append(shared_option_lists.OTHER)
        return similar

    @property
    def is_for_whom(self) -> bool:
        return self.name == for_whom.CHOICE

    @property
    def says_for_whom(self) -> bool:
        """Whether this is the question "for whom?", or the name or ID number that it unfolds."""
        return self.name in (for_whom.CHOICE, for_whom.NAME, for_whom.ID_NUMBER)

    @property
    def folded_choices(self) -> tuple[Choice, ...]:
        """The choices of "for whom?" that "somebody else" unfolds. A single one is shown at once, to save a press."""
        if not self.is_for_whom or self.choices[0].value != for_whom.SELF:
            return ()
        others = self.choices[1:]
        return others if len(others) > 1 else ()

    @property
    def has_unlisted(self) -> bool:
        return held_licence.HAS_UNLISTED in self.schema

    @property
    def unlisted_value(self) -> str:
        """The answer, unless it is one of the choices."""
        if any(choice.value == self.value for choice in self.choices):
            return ""
        return str(self.value)

    @property
    def has_answer(self) -> bool:
        return self.value not in ("", [])

    @property
    def is_short(self) -> bool:
        return self.max_length is not None and self.max_length <= 25

    def shown(self, value: Any, comma: str = ", ") -> str:
        """Return a value of this field in words, with the labels of its choices."""
        labels = {choice.value: choice.label for choice in self.choices}
        posted = as_posted(value)
        parts = posted if isinstance(posted, list) else [posted]
        text = comma.join(labels.get(part, part) for part in map(str, parts))
        return text if decimals.number_of(text) is None else decimals.with_unit(text, self.unit)


@dataclass(frozen=True, slots=True)
class ListedRow:
    key: str
    title: str
    cells: list[tuple[Field, str]]
    """Each cell that is asked, with its answer as text."""

    @property
    def is_empty(self) -> bool:
        return not any(text for cell, text in self.cells if not cell.formula)


@dataclass(frozen=True, slots=True)
class RowList:
    row_title: str
    rows: list[ListedRow]
    max_rows: int
    new_key: str
    repeats_heading: bool
    may_import: bool
    first_cell: Field | None = None
    """The field that an empty list shows in place of its first row."""

    @property
    def doubt_marks(self) -> str:
        """The checksums of all warnings. They share a hidden field, because a form may have only so many fields."""
        return " ".join(cell.doubt_mark for row in self.rows for cell, _ in row.cells if cell.doubt)


@dataclass(frozen=True, slots=True)
class Section:
    title: str
    fields: tuple[Field, ...]
    titles: Mapping[str, str] = field(default_factory=dict)

    @property
    def needs_attention(self) -> bool:
        return any(each.is_requested or each.fault or each.doubt or each.is_new for each in self.fields)


def build_field(
    item: Mapping[str, Any],
    name: str,
    value: Any,
    translate: Catalogue,
    *,
    is_asked: bool,
    is_required: bool,
    needed_if: Mapping[str, list[str]] = MappingProxyType({}),
) -> Field:
    schema = item["form"]["properties"][name]
    if name == held_licence.QUESTION and held_licence.PAPER in schema.get("x-labels", {}) and "enum" not in schema:
        # this is the public item, which does not know the applicant's licences
        schema = schema | {"enum": [*filter(None, [held_licence.find_number({name: value})]), held_licence.PAPER]}
    kind = kind_of(schema)
    presentation = get_presentation(kind)
    choices = _choices(schema, translate, value)
    return Field(
        name=name,
        label=translate.pick(schema.get("x-title")) or name,
        hint=translate.pick(schema.get("x-hint")) or (translate(presentation.hint) if presentation.hint else ""),
        kind=kind,
        schema=schema,
        unit=translate.pick(decimals.units_of(schema)),
        control=presentation.control or _control(kind, schema, choices),
        input_type="url" if schema.get("format") == "uri" else presentation.input_type,
        # a field with a default always has an answer, so do not mark it as optional
        is_required=is_required or "default" in schema or "x-computed" in schema,
        max_length=presentation.max_length or schema.get("maxLength"),
        choices=choices,
        value=as_posted(value),
        preset=as_posted(schema.get("default")),
        input_mode=presentation.input_mode or _input_mode(kind, schema),
        show_within=schema.get("x-show-within", {}),
        show_if={other: posted_values(values) for other, values in schema.get("x-show-if", {}).items()},
        show_any=tuple(
            Condition({other: posted_values([*values]) for other, values in group.one_of.items()}, group.within)
            for group in Condition.of_field(schema).any_of
        ),
        needed_if=needed_if,
        needed_when=_needed_when(item["form"]["properties"], needed_if, translate),
        is_asked=is_asked,
        is_identifier=is_identifier(name, schema),
        example="" if kind == "rows" else as_posted(item.get("example", {}).get(name)),
        known=schema.get("x-known", ""),
    )


def _needed_when(properties: Mapping[str, Any], needed_if: Mapping[str, list[str]], translate: Catalogue) -> str:
    """Return the answers that make a field necessary in words, such as: needed if “Register with” is “The father”."""
    sentences = []
    for name, values in needed_if.items():
        labels = {choice.value: choice.label for choice in _choices(properties[name], translate)}
        answers = translate("list.comma").join(labels.get(value, value) for value in values)
        sentences.append(
            translate(
                "form.needed-if", question=translate.pick(properties[name].get("x-title")) or name, answer=answers
            )
        )
    return " ".join(sentences)


def _choices(schema: Mapping[str, Any], translate: Catalogue, chosen: object = None) -> tuple[Choice, ...]:
    if "x-list" in schema and len(entries := shared_option_lists.of_field(schema)) < SEARCH_FROM:
        return tuple(Choice(*each) for each in entries.options(translate.language, chosen))
    if schema.get("type") == "boolean":
        return (Choice(_TRUE, translate("form.yes")), Choice(_FALSE, translate("form.no")))
    labels = schema.get("x-labels", {})
    values = schema.get("enum") or schema.get("items", {}).get("enum", ())
    hints = schema.get("x-choice-hints", {})
    choices = []
    for value in map(str, values):
        label = translate.pick(labels.get(value)) or value
        choices.append(Choice(value, label, hints.get(value, "")))
    return tuple(choices)


def _control(kind: Kind, schema: Mapping[str, Any], choices: tuple[Choice, ...]) -> str:
    if "x-computed" in schema:
        return "computed"
    if held_licence.HAS_UNLISTED in schema:
        return "select"
    if choices:
        # a list is enough if there is a default, since people seldom change it
        return "select" if len(choices) >= LIST_FROM or "default" in schema else "radios"
    is_long = kind != "list" and schema.get("maxLength", 0) > ONE_LINE and "format" not in schema
    return "textarea" if is_long else "text"


def _input_mode(kind: Kind, schema: Mapping[str, Any]) -> str:
    """Return the keyboard that a phone should show for a field (`inputmode`). The one with digits has no minus, so it
    is only for fields in which nothing but digits can be valid. The telephone keyboard has the plus before a country's
    code."""
    # the kind may follow from a title such as 联系人及电话, whose answer has letters, too
    if schema.get("x-known") == "phone" or schema.get("format") == "telephone":
        return "tel"
    if get_kind(kind).is_decimal:
        return "" if schema.get("x-minimum", "").startswith("-") else "decimal"
    if _ONLY_DIGITS.fullmatch(schema.get("pattern", "")):
        return "numeric"
    if _ONLY_AMOUNTS.fullmatch(schema.get("pattern", "")):
        return "decimal"
    if schema.get("type") not in ("integer", "number") or schema.get("minimum", -1) < 0:
        return ""
    return "numeric" if schema["type"] == "integer" else "decimal"


def value_of(schema: Mapping[str, Any], posted: list[Any]) -> Any:
    """Convert what was typed to the type in the schema. If that is impossible, return the text: the service then
    refuses it. Return `None` if nothing was typed."""
    is_list = schema.get("type") == "array"
    one = schema.get("items", {}) if is_list else schema
    values = [value for each in posted if (value := as_meant(one, str(each))) != ""]
    if not values:
        return None
    if schema.get("type") == "boolean":
        return {_TRUE: True, _FALSE: False}.get(values[0], values[0])
    if "x-list" in schema:
        return shared_option_lists.of_field(schema).find(values[0]) or values[0]
    return values if is_list else values[0]


def as_posted(value: Any) -> Any:
    if isinstance(value, bool):
        return _TRUE if value else _FALSE
    if isinstance(value, list):
        return [str(part) for part in value]
    return "" if value is None else str(value)


def posted_values(values: list[Any]) -> list[str]:
    return [str(as_posted(value)) for value in values]


def shown_value(value: Any) -> str:
    """Return an answer as text, with the codes of its choices."""
    posted = as_posted(value)
    return ", ".join(posted) if isinstance(posted, list) else str(posted)
