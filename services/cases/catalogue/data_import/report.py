"""What an import has to tell its operator: errors, warnings, skipped rows, and how columns and words were read."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from chassis.formats.spreadsheets.review import Review
from chassis.util.english_templates import TemplateCatalogue

MESSAGES = TemplateCatalogue(Path(__file__).with_name("zh-Hans.po"))


class Line(NamedTuple):
    """A line of a file or sheet. Number 0 stands for the whole of it."""

    table: str
    number: int

    def __str__(self) -> str:
        return f"{self.table}:{self.number}"


class BrokenList(ValueError):
    """The list has errors, so nothing was imported."""

    def __init__(self, errors: list[tuple[Line, str]]) -> None:
        super().__init__(len(errors))
        self.errors = errors


class Heading(NamedTuple):
    """A column of a table, ours that it is read as (None if it is ignored), and the number of its cells with a text."""

    text: str
    column: str | None
    filled: int


@dataclass(slots=True)
class Report:
    """Messages are English templates, which are translated into the operator's `language`.

    `directory_warnings` concern no single line. `readings` has the lines of each column, written word and meaning.
    `reviews` are by the names of their tables. `is_partial` says that hidden rows were left out. Advice names the
    fields of the page if the list `is_uploaded`, and else the options of the command.
    """

    language: str = "en"
    is_uploaded: bool = False
    errors: list[tuple[Line, str]] = field(default_factory=list)
    skipped: list[tuple[Line, str]] = field(default_factory=list)
    warnings: dict[str, set[Line]] = field(default_factory=lambda: defaultdict(set))
    directory_warnings: list[str] = field(default_factory=list)
    has_new_departments: bool = False
    headings: dict[str, list[Heading]] = field(default_factory=dict)
    reviews: dict[str, Review] = field(default_factory=dict)
    is_partial: bool = False
    has_unreadable_cells: bool = False
    readings: dict[tuple[str, str, str], set[Line]] = field(default_factory=lambda: defaultdict(set))

    def text(self, template: str, **values: object) -> str:
        return MESSAGES.translate(template, self.language).format(**values)

    def name_defaults(self, assignment: str = "") -> str:
        """Return the name of the place where the operator supplies a missing value."""
        if self.is_uploaded:
            return self.text("“Supply what the list lacks”")
        return f"--set {assignment}".strip()

    def name_mapping(self) -> str:
        """Return the name of the place where the operator explains headings and words."""
        if self.is_uploaded:
            return self.text("“Other headings and words”")
        return "--columns"

    def error(self, line: Line, template: str, **values: object) -> None:
        self.errors.append((line, self.text(template, **values)))

    def skip(self, line: Line, template: str, **values: object) -> None:
        self.skipped.append((line, self.text(template, **values)))

    def warn(self, line: Line, template: str, **values: object) -> None:
        self.warnings[self.text(template, **values)].add(line)

    def warn_of_directory(self, template: str, **values: object) -> None:
        self.directory_warnings.append(self.text(template, **values))

    def note_reading(self, line: Line, column: str, written: str, meaning: str) -> None:
        self.readings[column, written, meaning].add(line)

    def require_no_errors(self) -> None:
        if self.errors:
            raise BrokenList(sorted(self.errors, key=lambda error: error[0]))


def group_lines(messages: Iterable[tuple[Line, str]]) -> dict[str, set[Line]]:
    """Return the lines of each message, because one unknown word may be in a thousand rows."""
    lines = defaultdict(set)
    for line, text in messages:
        lines[text].add(line)
    return lines
