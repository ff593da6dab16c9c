"""Reads the column mapping (`--columns`): the file that explains a legacy system's columns and words."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from chassis.formats.spreadsheets.cells import word
from chassis.util import yaml_files
from services.cases.integrations.legacy_import.export_layouts import ANSWER, KNOWN, STATE
from services.cases.integrations.legacy_import.status_mapping import STATES, state

_PARTS: Final = ("columns", "items", "values", "always", "documents")


class BrokenColumns(ValueError):
    """The file cannot be used. The arguments are its errors."""


@dataclass(frozen=True, slots=True)
class Columns:
    """Translates the columns and words of a legacy system into ours.

    - `columns` maps its columns to ours, or to `form.` and a field of the item's form.
    - `items` maps its codes or names of services to the codes of items here.
    - `values` maps its words in one of our columns to known ones.
    - `always` has values of columns that its list does not have.
    - `documents` maps the names of its files to the codes of an item's documents.
    """

    columns: Mapping[str, str] = field(default_factory=dict)
    items: Mapping[str, str] = field(default_factory=dict)
    values: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    always: Mapping[str, str] = field(default_factory=dict)
    documents: Mapping[str, str] = field(default_factory=dict)

    def meant(self, name: str) -> str | None:
        """Return our name for a column of the legacy system, or None if it is unknown. A name that begins with `form.`
        stays as it is."""
        plain = name.strip()
        return plain if plain.startswith(ANSWER) else self.columns.get(word(name))

    def completed(self, values: dict[str, Any], *, is_case: bool) -> dict[str, Any]:
        """Return the values of a row, translated into our words. The row of a case also gets the values in `always`."""
        if is_case:
            values = {**self.always, **values}
        for column, words in self.values.items():
            cell = values.get(column)
            if isinstance(cell, str) and word(cell) in words:
                values[column] = words[word(cell)]
        return values


def read(path: Path) -> Columns:
    """Read the file. Raise `BrokenColumns` with everything that is wrong."""
    try:
        mapping = yaml_files.read(path)
    except ValueError as error:
        raise BrokenColumns(str(error)) from error
    errors = list(_errors_in(mapping))
    if errors:
        raise BrokenColumns(*(f"{path}: {message}" for message in errors))
    parts = {name: mapping.get(name) or {} for name in _PARTS}
    return Columns(
        columns=_by_word(parts["columns"]),
        items=_by_word(parts["items"]),
        values={column: _by_word(words) for column, words in parts["values"].items()},
        always={name: str(value) for name, value in parts["always"].items()},
        documents=_by_word(parts["documents"]),
    )


def _by_word(mapping: Mapping[Any, Any]) -> dict[str, str]:
    return {word(str(theirs)): str(ours) for theirs, ours in mapping.items()}


def _errors_in(mapping: object) -> list[str]:
    if not isinstance(mapping, dict) or not mapping:
        return [f"it must have at least one of these parts: {', '.join(_PARTS)}"]
    errors = [f"`{name}` is no part of it. Its parts are {', '.join(_PARTS)}" for name in mapping if name not in _PARTS]
    parts = {name: mapping.get(name) or {} for name in _PARTS}
    lists = parts | {f"values: {name}": words for name, words in _items(parts["values"])}
    errors += [f"`{name}` must be lines `theirs: ours`" for name, part in lists.items() if not isinstance(part, dict)]
    states = [ours for _, ours in _items(dict(_items(parts["values"])).get(STATE))]
    errors += [f"`{each}` is no state. States are {', '.join(STATES)}" for each in states if state(str(each)) is None]
    named = [ours for _, ours in _items(parts["columns"])]
    named += [name for part in ("values", "always") for name, _ in _items(parts[part])]
    known = f"Columns are {', '.join(sorted(KNOWN))}, and form. with a field of the item"
    unknown = [name for name in map(str, named) if name not in KNOWN and not name.startswith(ANSWER)]
    return errors + [f"there is no column `{name}`. {known}" for name in unknown]


def _items(part: Any) -> list[tuple[Any, Any]]:
    return list(part.items()) if isinstance(part, dict) else []
