"""A form, and what follows from its answers: the questions that it asks, computed values, and applicable documents.

Answers may be incomplete or invalid, as in a draft. Only `cases` decides whether they are valid.

Computed values have three operations, and no expression language. So every computation can be checked for cycles and
units when it is published. Computed values are stored as answers, and later readers need not compute. If a client sends
a wrong computed value, it is refused instead of corrected, because the client's user has seen the wrong figure.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from itertools import count
from typing import Any, Final, Literal, get_args

from onehall.contracts.questions import arithmetic, decimals, held_licence, unit_conversion
from onehall.contracts.questions.arithmetic import Gap, Value
from onehall.contracts.questions.conditions import Condition
from onehall.contracts.questions.question import Question, questions_of

Holder = Literal["applicant", "agent", "representative", "spouse", "other"]
HOLDERS: Final[tuple[Holder, ...]] = get_args(Holder)
Provider = Literal["applicant", "department", "platform"]

ID_CARD: Final = "resident-identity-card"
BUSINESS_LICENCE: Final = "company-licence"

_DOCUMENT_RULES: Final = ("only_if", "only_within", "only_any", "required_then", "for_each", "own_in")
_SITUATION: Final = "situation"
_STATEMENT: Final = {
    "zh-Hans": "本人承诺所填内容真实、准确、完整，如有不实，愿承担相应的法律责任。",
    "zh-Hant": "本人承諾所填內容真實、準確、完整，如有不實，願承擔相應的法律責任。",
    "en": "I confirm that these answers are true, accurate and complete, and I accept legal responsibility for them.",
}


def cell_key(group: str, row_id: str, column: str) -> str:
    """Return the key of a cell. Names and ids have no hyphen, so keys cannot collide."""
    return f"{group}-{row_id}-{column}"


def with_row_ids(rows: list[Any]) -> list[Any]:
    """Give each row without an id one that follows from its position, so that a retried request has the same digest."""
    taken = {str(row.get("id")) for row in rows if isinstance(row, dict)}

    def free_id(position: int) -> str:
        return next(f"r{n}" for n in count(position, len(rows)) if f"r{n}" not in taken)

    return [
        row | {"id": free_id(position)} if isinstance(row, dict) and row.get("id") is None else row
        for position, row in enumerate(rows, 1)
    ]


@dataclass(frozen=True, slots=True)
class Row:
    group: Question
    id: str
    index: int

    @property
    def key(self) -> str:
        return f"{self.group.name}-{self.id}"

    @property
    def title(self) -> dict[str, str]:
        """Such as 股东 2."""
        titles = self.group.schema.get("x-row-title", self.group.title)
        return {language: f"{text} {self.index + 1}" for language, text in titles.items()}

    def label(self, texts: Mapping[str, str]) -> dict[str, str]:
        """Return the title of one of the row's cells or documents, such as 股东 2：出资额."""
        title = self.title
        return {
            language: f"{title.get(language, self.index + 1)}{': ' if language == 'en' else '：'}{text}"
            for language, text in texts.items()
        }


@dataclass(frozen=True, slots=True)
class Answer:
    question: Question
    value: Any
    """What was given, even if it is not asked, or else None. For a computed question it is the computed value."""
    is_asked: bool
    is_required: bool
    """A hidden question is required if it will be as soon as it is shown."""
    row: Row | None
    gap: Gap | None = None
    """Why the formula of a computed question gives no value."""
    needs_entry: bool = False
    """Whether this is a granted value that is unknown. Then `value` is what the officer has entered."""

    @property
    def key(self) -> str:
        return f"{self.row.key}-{self.question.name}" if self.row else self.question.name

    @property
    def pointer(self) -> str:
        """The JSON pointer within the form."""
        return (f"/{self.row.group.name}/{self.row.index}" if self.row else "") + f"/{self.question.name}"

    @property
    def title(self) -> Mapping[str, str]:
        return self.row.label(self.question.title) if self.row else self.question.title


@dataclass(frozen=True, slots=True)
class Document:
    code: str
    described: Mapping[str, Any]
    asked_if: Condition
    for_each: str | None

    @classmethod
    def of(cls, described: Mapping[str, Any]) -> Document:
        asked_if = Condition.of_entry(described)
        return cls(described["code"], described, asked_if, described.get("for_each"))

    @property
    def name(self) -> dict[str, str]:
        name: dict[str, str] = self.described["name"]
        return name

    @property
    def source(self) -> Provider:
        source: Provider = self.described["source"]
        return source

    @property
    def proofs(self) -> tuple[str, ...]:
        """The document types that are accepted. Any one of them suffices."""
        return tuple(self.described.get("proofs", ()))

    @property
    def holder(self) -> Holder | None:
        """Whose document it is, if somebody has said so."""
        return self.described.get("holder")

    @property
    def keys(self) -> Mapping[str, str]:
        """The question that has the value of each key by which its issuer finds it."""
        keys: Mapping[str, str] = self.described.get("keys", {})
        return keys

    @property
    def is_form(self) -> bool:
        return bool(self.described.get("is_form"))

    @property
    def is_filled_online(self) -> bool:
        """Whether it is a form whose content are the application's answers."""
        return bool(self.described.get("filled_online"))

    @property
    def is_signed_on_paper(self) -> bool:
        """Whether the answers must be printed, signed and uploaded, because no confirmation suffices."""
        return self.is_filled_online and bool(self.described.get("signed_on_paper"))

    @property
    def is_confirmable(self) -> bool:
        return self.is_filled_online and not self.is_signed_on_paper

    @property
    def statement(self) -> dict[str, str]:
        """The statement of truth of a form that is filled in online."""
        return dict(self.described.get("statement", _STATEMENT))

    @property
    def questions(self) -> tuple[str, ...]:
        """The questions that exist only for this form."""
        return tuple(self.described.get("questions", ()))

    @property
    def layout(self) -> str | None:
        """The SHA-256 of the redrawn blank into which the answers are printed."""
        return self.described.get("layout")

    @property
    def is_own_id(self) -> bool:
        return bool(self.described.get("is_own_id"))

    @property
    def is_representative_id(self) -> bool:
        """Whether it is the ID card of the applying company's legal representative."""
        return bool(self.described.get("is_representative_id"))

    @property
    def is_split(self) -> bool:
        """Whether it is a compound material whose parts are asked for instead. What provides it provides them all."""
        return bool(self.described.get("is_split"))

    @property
    def part_of(self) -> str | None:
        return self.described.get("part_of")

    @property
    def own_in(self) -> tuple[str, ...]:
        """The situations in which it is the applicant's, if it is somebody else's in the others."""
        return tuple(self.described.get("own_in", ()))

    def in_situation(self, situation: object) -> Document:
        """Return the document with the holder that it has in this situation. An unknown one waives nothing."""
        if not self.own_in or situation in self.own_in:
            return self
        waivers = ("is_own_id", "is_representative_id", "own_in")
        plain = {key: value for key, value in self.described.items() if key not in waivers}
        return Document.of(plain | {"holder": "other"})

    @property
    def may_be_absent(self) -> bool:
        """Whether applicants may say why they do not have it, and file without it."""
        return bool(self.described.get("may_be_absent")) and self.source == "applicant"

    @property
    def is_own_licence(self) -> bool:
        """Whether the applicant's business licence suffices."""
        return self.holder == "applicant" and BUSINESS_LICENCE in self.proofs and self.source == "applicant"

    @property
    def is_required(self) -> bool:
        """Whether it is required whenever it is asked for."""
        return bool(self.described.get("required") or self.described.get("required_then"))

    @property
    def depends_on_answers(self) -> bool:
        return bool(self.asked_if or self.for_each)


@dataclass(frozen=True, slots=True)
class ApplicableDocument:
    document: Document
    row: Row | None

    @property
    def code(self) -> str:
        """The code under which its files are stored."""
        return f"{self.document.code}--{self.row.id}" if self.row else self.document.code

    @property
    def described(self) -> dict[str, Any]:
        """Its description as an ordinary document, which depends on nothing."""
        plain = {key: value for key, value in self.document.described.items() if key not in _DOCUMENT_RULES}
        name = {"name": self.row.label(plain["name"])} if self.row else {}
        return plain | name | {"code": self.code, "required": self.document.is_required}


@dataclass(frozen=True, slots=True)
class Form:
    questions: Mapping[str, Question]
    documents: tuple[Document, ...] = ()
    application: FiledApplication | None = None
    """If these questions are what an office grants, the application that they may compute with."""
    licence_type: str | None = None
    """The type of the electronic licence that the applicant chooses. Only one on paper has to be handed in."""

    @classmethod
    def of(cls, item: Mapping[str, Any]) -> Form:
        """Return the form of an item's description. It may lack any of `form`, `layout` and `documents`."""
        order = (name for section in item.get("layout") or () for name in section["fields"])
        documents = tuple(map(Document.of, item.get("documents") or ()))
        licence_type = item["result"]["code"] if held_licence.is_in(item) and item["result"]["electronic"] else None
        return cls(questions_of(item.get("form") or {}, order), documents, licence_type=licence_type)

    @property
    def groups(self) -> list[Question]:
        return [each for each in self.questions.values() if each.kind == "rows"]

    def question(self, key: str) -> Question | None:
        """Return the question of a name, of a cell's key, or of `group.column`."""
        name, *rest = key.replace(".", "--").split("-", 2)
        found = self.questions.get(name)
        return found.columns.get("".join(rest[1:])) if found and rest else found

    def evaluate(self, answers: Mapping[str, Any]) -> Scope:
        if self.application is None:
            return Scope(self.questions, answers)
        return _GrantedScope(
            self.questions, answers, _FiledScope(self.application.form.questions, self.application.answers)
        )

    def walk(self, answers: Mapping[str, Any]) -> Iterator[Answer]:
        """Yield every question in the order of the layout. A group is followed by the cells of its rows."""
        return self.evaluate(answers).walk()

    def rows(self, group: str, answers: Mapping[str, Any]) -> list[Row]:
        return [each.row for each in Scope(self.questions, answers).rows(group) if each.row]

    def asked(self, answers: Mapping[str, Any]) -> dict[str, Any]:
        """Return the answers without those that are not asked, and with fresh computed values. Unknown names stay."""
        return self.evaluate(answers).asked()

    def documents_for(self, answers: Mapping[str, Any]) -> list[ApplicableDocument]:
        """Return the documents that these answers ask for, required or not. An unknown value waives none."""
        form = Scope(self.questions, answers)
        documents = [document.in_situation(form.get(_SITUATION)) for document in self.documents]
        return [
            ApplicableDocument(document, scope.row)
            for document in documents
            if not document.for_each or form.get(document.for_each)
            for scope in (form.rows(document.for_each) if document.for_each else [form])
            if scope.may_meet(document.asked_if) and not self._is_chosen_instead(document, form)
        ]

    def _is_chosen_instead(self, document: Document, form: Scope) -> bool:
        if self.licence_type not in document.proofs or document.for_each or document.holder not in (None, "applicant"):
            return False
        is_asked = self.questions[held_licence.QUESTION].asked_if.is_met(form)
        return is_asked and form.get(held_licence.QUESTION) != held_licence.PAPER


@dataclass(frozen=True, slots=True)
class FiledApplication:
    form: Form
    answers: Mapping[str, Any]


class Scope:
    """The answers of a form or of one row, as conditions and computations read them: a hidden question has no answer.

    Each value is evaluated once, on demand, so the order of questions does not matter.
    """

    def __init__(
        self,
        questions: Mapping[str, Question],
        given: Mapping[str, Any],
        outer: Scope | None = None,
        row: Row | None = None,
    ) -> None:
        self._questions, self._given, self._outer, self.row = questions, given, outer, row
        self._values: dict[str, Any] = {}
        self._totals: dict[str, Value] = {}
        self._gaps: dict[str, Gap] = {}
        self._rows: dict[str, list[Scope]] = {}

    def get(self, name: str) -> Any:
        if (question := self._questions.get(name)) is None:
            return (self._outer or self._given).get(name)
        if name not in self._values:
            # this ends a circle in an item that is being validated
            self._values[name] = None
            if self._is_asked(question):
                self._values[name] = self._value(question)
            elif self._is_group_asked() and self.may_meet(question.asked_if):
                self._gaps[name] = Gap.UNKNOWN
            else:
                self._gaps[name] = Gap.UNASKED
        return self._values[name]

    def rows(self, name: str) -> list[Scope]:
        if name not in self._rows:
            group, given = self._questions[name], self._given.get(name)
            self._rows[name] = [
                type(self)(group.columns, cells, self, Row(group, str(cells["id"]), index))
                for index, cells in enumerate(with_row_ids(given) if isinstance(given, list) else ())
                if isinstance(cells, dict)
            ]
        return self._rows[name]

    def walk(self) -> Iterator[Answer]:
        for name, question in self._questions.items():
            value = self.get(name) if question.computed else self._given.get(name)
            gap = self._gaps.get(name) if question.computed else None
            is_required = self._is_required(question)
            yield Answer(question, value, self._is_asked(question), is_required, self.row, gap, self._needs_entry(name))
            for row in self.rows(name) if question.columns else ():
                yield from row.walk()

    def asked(self) -> dict[str, Any]:
        kept = dict(self._given)
        for name, question in self._questions.items():
            if not self._is_asked(question) or (question.computed and self.get(name) is None):
                kept.pop(name, None)
            elif question.computed:
                kept[name] = self.get(name)
            elif question.columns and self.rows(name):
                rows = iter(self.rows(name))
                kept[name] = [next(rows).asked() if isinstance(each, dict) else each for each in kept[name]]
        return kept

    def may_meet(self, condition: Condition) -> bool:
        """Return whether a condition is met, or could be if unknown values were known."""
        if condition.is_met(self):
            return True
        unknown = [name for name in condition.names if self._is_unknown(name)]
        return bool(unknown) and condition.without(unknown).is_met(self)

    def _is_unknown(self, name: str) -> bool:
        if self._outer and name not in self._questions:
            return self._outer._is_unknown(name)
        return self.get(name) is None and self._gaps.get(name) is Gap.UNKNOWN

    def _needs_entry(self, name: str) -> bool:
        return False

    def _is_group_asked(self) -> bool:
        return not (self._outer and self.row and self._outer.get(self.row.group.name) is None)

    def _is_asked(self, question: Question) -> bool:
        return self._is_group_asked() and (not question.asked_if or question.asked_if.is_met(self))

    def _is_required(self, question: Question) -> bool:
        return question.is_required or any(
            (question.asked_if and not each.is_else) or each.applies(self) for each in question.requirements
        )

    def _value(self, question: Question) -> Any:
        if not question.computed:
            return self._given.get(question.name)
        result = self._compute(question, *question.computed)
        if isinstance(result, Gap):
            self._gaps[question.name] = result
            return None
        return decimals.canonical(decimals.rounded(result, question.schema), question.schema)

    def _compute(self, question: Question, operation: str, operands: list[str]) -> Value:
        values = []
        for operand, power in zip(operands, self.conversion_powers(question), strict=True):
            value = self.operand(operand)
            values.append(value.scaleb(power, decimals.EXACT) if isinstance(value, Decimal) else value)
        result = arithmetic.compute(operation, values)
        if result is Gap.UNKNOWN:
            read = {self.operand(operand) for operand in operands if decimals.number_of(operand) is None}
            if read == {Gap.UNASKED}:
                return Gap.UNASKED
        return result

    def conversion_powers(self, question: Question) -> list[int]:
        """Return the power of ten by which each operand of a computed question is multiplied."""
        operation, operands = question.computed or ("", [])
        if not question.schema.get(unit_conversion.CONVERT_UNITS):
            return [0] * len(operands)
        units = [unit_conversion.find_unit(self._find_schema(operand)) for operand in operands]
        return unit_conversion.conversion_powers(operation, unit_conversion.find_unit(question.schema), units)

    def _find_schema(self, operand: str) -> Mapping[str, Any]:
        name, _, column = operand.partition(".")
        if self._outer and (column or name not in self._questions):
            return self._outer._find_schema(operand)
        question = self._questions.get(name)
        if question and column:
            # in a flattened form, only the cells have the schema of their column
            question = question.columns.get(column) or self._questions.get(next(iter(self.cell_keys(operand)), ""))
        return question.schema if question else {}

    def operand(self, operand: str) -> Value:
        """Return the number that a constant, a question or `group.column` stands for, or why there is none."""
        if (constant := decimals.number_of(operand)) is not None:
            return constant
        if self._outer and operand not in self._questions:
            return self._outer.operand(operand)
        if "." in operand:
            return self._total(operand)
        answer = self.get(operand)
        if (question := self._questions.get(operand)) and question.kind == "rows":
            return self._count_rows(operand, answer)
        if answer in (None, ""):
            return self._gaps.get(operand) or self._gap_if_blank(operand)
        number = decimals.number_of(answer)
        return Gap.PENDING if number is None else number

    def _count_rows(self, name: str, rows: object) -> Value:
        if rows and isinstance(rows, list):
            return Decimal(len(rows))
        gap = self._gaps.get(name) or self._gap_if_blank(name)
        return Decimal(0) if gap is Gap.LEFT_OUT else gap

    def _gap_if_blank(self, name: str) -> Gap:
        question = self._questions.get(name)
        if question and (question.is_required or any(rule.applies(self) for rule in question.requirements)):
            return Gap.PENDING
        return Gap.LEFT_OUT

    def cell_keys(self, operand: str) -> list[str]:
        """Return the keys of the cells of `group.column` in a flattened form, where a group has the ids of its rows."""
        name, _, column = operand.partition(".")
        rows = self.get(name)
        if not isinstance(rows, list):
            return []
        return [cell_key(name, row, column) for row in rows if isinstance(row, str)]

    def _total(self, operand: str) -> Value:
        if operand not in self._totals:
            name, _, column = operand.partition(".")
            group = self._questions.get(name)
            cells: list[Value]
            if not self.get(name):
                cells = [self._gaps.get(name) or self._gap_if_blank(name)]
            elif group and group.columns:
                cells = [row.operand(column) for row in self.rows(name)]
            else:
                cells = [self.operand(key) for key in self.cell_keys(operand)]
            self._totals[operand] = arithmetic.compute("sum", cells)
        return self._totals[operand]


class _FiledScope(Scope):
    """A filed application. What it lacks is unknown, because nobody is still typing."""

    def operand(self, operand: str) -> Value:
        value = super().operand(operand)
        question = self._questions.get(operand)
        if question and question.computed and isinstance(value, Decimal):
            # releases up to 0.5 may have filed another value or none, and then this one has passed no limit
            return value if value == decimals.number_of(self._given.get(operand)) else Gap.UNKNOWN
        return Gap.UNKNOWN if value is Gap.PENDING else value


class _GrantedScope(Scope):
    """What an office grants. The officer enters a value that is unknown, and other formulas go on with it."""

    def _needs_entry(self, name: str) -> bool:
        return self._gaps.get(name) is Gap.UNKNOWN

    def _value(self, question: Question) -> Any:
        value = super()._value(question)
        return self._given.get(question.name) if self._needs_entry(question.name) else value

    def operand(self, operand: str) -> Value:
        value = super().operand(operand)
        return Gap.PENDING if value is Gap.UNKNOWN and self._needs_entry(operand) else value
