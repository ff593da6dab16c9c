"""A form, and what follows from its answers: the questions that it asks, computed values, and applicable documents.

Answers may be incomplete or invalid, as in a draft. Only `cases` decides whether they are valid.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from itertools import count
from typing import Any, Final

from onehall.contracts.questions import decimals
from onehall.contracts.questions.conditions import Condition
from onehall.contracts.questions.question import Question, questions_of

_DOCUMENT_RULES: Final = ("only_if", "only_within", "required_then", "for_each")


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
        asked_if = Condition(described.get("only_if", {}), described.get("only_within", {}))
        return cls(described["code"], described, asked_if, described.get("for_each"))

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

    @classmethod
    def of(cls, item: Mapping[str, Any]) -> Form:
        """Return the form of an item's description. It may lack any of `form`, `layout` and `documents`."""
        order = (name for section in item.get("layout") or () for name in section["fields"])
        return cls(questions_of(item.get("form") or {}, order), tuple(map(Document.of, item.get("documents") or ())))

    @property
    def groups(self) -> list[Question]:
        return [each for each in self.questions.values() if each.kind == "rows"]

    def question(self, key: str) -> Question | None:
        """Return the question of a name, of a cell's key, or of `group.column`."""
        name, *rest = key.replace(".", "--").split("-", 2)
        found = self.questions.get(name)
        return found.columns.get("".join(rest[1:])) if found and rest else found

    def walk(self, answers: Mapping[str, Any]) -> Iterator[Answer]:
        """Yield every question in the order of the layout. A group is followed by the cells of its rows."""
        return _Scope(self.questions, answers).walk()

    def rows(self, group: str, answers: Mapping[str, Any]) -> list[Row]:
        return [each.row for each in _Scope(self.questions, answers).rows(group) if each.row]

    def asked(self, answers: Mapping[str, Any]) -> dict[str, Any]:
        """Return the answers without those that are not asked, and with fresh computed values. Unknown names stay."""
        return _Scope(self.questions, answers).asked()

    def documents_for(self, answers: Mapping[str, Any]) -> list[ApplicableDocument]:
        """Return the documents that these answers ask for, required or not."""
        form = _Scope(self.questions, answers)
        return [
            ApplicableDocument(document, scope.row)
            for document in self.documents
            if not document.for_each or form.get(document.for_each)
            for scope in (form.rows(document.for_each) if document.for_each else [form])
            if document.asked_if.is_met(scope)
        ]


class _Scope:
    """The answers of a form or of one row, as conditions and computations read them: a hidden question has no answer.

    Each value is evaluated once, on demand, so the order of questions does not matter.
    """

    def __init__(
        self,
        questions: Mapping[str, Question],
        given: Mapping[str, Any],
        outer: _Scope | None = None,
        row: Row | None = None,
    ) -> None:
        self._questions, self._given, self._outer, self.row = questions, given, outer, row
        self._values: dict[str, Any] = {}
        self._totals: dict[str, Decimal | None] = {}
        self._rows: dict[str, list[_Scope]] = {}

    def get(self, name: str) -> Any:
        if (question := self._questions.get(name)) is None:
            return (self._outer or self._given).get(name)
        if name not in self._values:
            # this ends a circle in an item that is being validated
            self._values[name] = None
            if self._is_asked(question):
                self._values[name] = self._value(question)
        return self._values[name]

    def rows(self, name: str) -> list[_Scope]:
        if name not in self._rows:
            group, given = self._questions[name], self._given.get(name)
            self._rows[name] = [
                _Scope(group.columns, cells, self, Row(group, str(cells["id"]), index))
                for index, cells in enumerate(with_row_ids(given) if isinstance(given, list) else ())
                if isinstance(cells, dict)
            ]
        return self._rows[name]

    def walk(self) -> Iterator[Answer]:
        for name, question in self._questions.items():
            value = self.get(name) if question.computed else self._given.get(name)
            yield Answer(question, value, self._is_asked(question), self._is_required(question), self.row)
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

    def _is_asked(self, question: Question) -> bool:
        if self._outer and self.row and self._outer.get(self.row.group.name) is None:
            return False
        return not question.asked_if or question.asked_if.is_met(self)

    def _is_required(self, question: Question) -> bool:
        return question.is_required or any(
            (question.asked_if and not each.is_else) or each.applies(self) for each in question.requirements
        )

    def _value(self, question: Question) -> Any:
        if not question.computed:
            return self._given.get(question.name)
        operation, operands = question.computed
        result = decimals.compute(operation, [self._operand(each) for each in operands])
        return (
            None if result is None else decimals.canonical(decimals.rounded(result, question.schema), question.schema)
        )

    def _operand(self, operand: str) -> Decimal | None:
        if (constant := decimals.number_of(operand)) is not None:
            return constant
        return (self._outer or self).total(operand) if "." in operand else decimals.number_of(self.get(operand))

    def total(self, operand: str) -> Decimal | None:
        if operand not in self._totals:
            name, _, column = operand.partition(".")
            rows, group = self.get(name), self._questions.get(name)
            if group and group.columns:
                cells = [row.get(column) for row in self.rows(name)]
            else:
                # a flattened form has the ids of its rows, and `granted` reads the rows of a filed form
                cells = [
                    row.get(column) if isinstance(row, dict) else self.get(cell_key(name, row, column))
                    for row in (rows if isinstance(rows, list) else ())
                ]
            self._totals[operand] = decimals.compute("sum", [decimals.number_of(each) for each in cells])
        return self._totals[operand]
