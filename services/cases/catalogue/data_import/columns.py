"""The columns and words that an import knows, and those that its operator explains with `--columns` and `--set`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.formats.spreadsheets.cells import word
from chassis.formats.spreadsheets.review import Choices
from chassis.util import yaml_files
from services.cases.catalogue.data_import.report import Line, Report
from services.cases.catalogue.data_import.site_mapping import MappedSite, read_sites
from services.cases.catalogue.text_cleanup import plain_text

IGNORE: Final = "ignore"
_PARTS: Final = ("columns", "values", "always")


@cache
def _vocabulary() -> Any:
    return yaml_files.read_shipped(Path(__file__).with_name("vocabulary.yaml"))


def list_columns() -> list[str]:
    return list(_vocabulary()["columns"])


def headings_of(column: str) -> list[str]:
    """Return the headings that a column may have besides its own name. The first is the usual Chinese one."""
    return str(_vocabulary()["columns"][column]).split()


@cache
def known_headings() -> dict[str, tuple[int, str]]:
    """Return the rank and the column of each heading. The lowest rank of a column is read."""
    return {
        word(heading): (rank, column)
        for column in _vocabulary()["columns"]
        for rank, heading in enumerate([column, *headings_of(column)])
    }


@cache
def known_words(code_list: str) -> dict[str, str]:
    """Return the meaning of each word and code of a code list."""
    meanings = _vocabulary()["words"][code_list]
    return {word(each): meaning for meaning, words in meanings.items() for each in (meaning, *words.split())}


@cache
def labels(code_list: str) -> dict[str, str]:
    """Return each meaning of a code list with its Chinese word."""
    return {meaning: f"{words.split()[0]} ({meaning})" for meaning, words in _vocabulary()["words"][code_list].items()}


@dataclass(frozen=True, slots=True)
class ColumnMapping:
    """`columns` maps headings to our columns, `values` the words in a column to known ones, and `always` has the values
    of empty cells and missing columns. `sites` are the other sites that handle some of the services.

    `choices` are the answers on the page, and None for the command, which leaves out hidden and struck rows only with
    `skips_marked`.
    """

    columns: Mapping[str, str] = field(default_factory=dict)
    values: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    always: Mapping[str, str] = field(default_factory=dict)
    choices: Choices | None = None
    skips_marked: bool = False
    sites: Sequence[MappedSite] = ()

    def find_column(self, heading: str) -> tuple[int, str] | None:
        """Return the rank and the column of a heading."""
        spelled = word(heading)
        if spelled in self.columns:
            return -1, self.columns[spelled]
        return known_headings().get(spelled.rstrip("0123456789一二三四五六七八九十") if "材料" in spelled else spelled)

    def explain(self, column: str, text: str) -> str:
        return self.values[column].get(word(text), text) if column in self.values else text


class _TextLoader(yaml_files.StrictLoader):
    """Keeps every value as a text. YAML would read the code `010` as 8, and `no` as false."""

    yaml_implicit_resolvers: dict[Any, Any] = {}  # noqa: RUF012 - PyYAML's own attribute


def read_mapping(
    path: Path | None, always: Mapping[str, str], report: Report, content: bytes | None = None
) -> ColumnMapping:
    """Read the file of `--columns`, and add the values of `--set`. Raise `BrokenList`."""
    line = Line(path.name if path else "", 0)
    parts: Any = {}
    try:
        parts = yaml_files.read(path, _TextLoader, content) if path else {}
    except ValueError as error:
        report.errors.append((line, str(error)))
    sites: list[MappedSite] = []
    if isinstance(parts, dict) and "external" in parts:
        sites = read_sites(parts.pop("external"), line, report)
    if not isinstance(parts, dict) or not all(
        name in _PARTS and _has_depth(part, 2 if name == "values" else 1) for name, part in parts.items()
    ):
        report.error(
            line,
            "its parts are columns (HEADING: COLUMN), values (COLUMN: WORD: MEANING), always (COLUMN: VALUE)"
            " and external (a list of sites)",
        )
    report.require_no_errors()
    columns: dict[str, str] = {}

    def column_of(name: str, line: Line = line) -> str:
        if found := ColumnMapping(columns).find_column(name):
            return found[1]
        near = known_headings()[get_close_matches(word(name), known_headings(), 1, 0)[0]][1]
        report.error(line, "there is no column {name}; the nearest is {near}", name=name, near=label_of(near))
        return IGNORE

    columns |= {
        word(theirs): IGNORE if ours in (IGNORE, "忽略") else column_of(ours)
        for theirs, ours in parts.get("columns", {}).items()
    }
    values = {
        column_of(name): {word(theirs): ours for theirs, ours in words.items()}
        for name, words in parts.get("values", {}).items()
    }
    given = {column_of(name): value for name, value in parts.get("always", {}).items()}
    given |= {column_of(name, Line("--set", 0)): value for name, value in always.items()}
    report.require_no_errors()
    defaults = {name: plain_text(text) for name, text in given.items() if name != IGNORE}
    return ColumnMapping(columns, values, defaults, sites=sites)


def label_of(column: str) -> str:
    return f"{column} ({headings_of(column)[0]})"


def _has_depth(part: object, depth: int) -> bool:
    if not depth:
        return isinstance(part, str)
    return isinstance(part, dict) and all(_has_depth(each, depth - 1) for each in part.values())
