"""Matches each case of a legacy system to a service item."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.formats.spreadsheets.cells import plain_code, word
from services.cases.catalogue.in_memory import LANGUAGES, Catalogue, ServiceItem
from services.cases.integrations.legacy_import.column_mapping import Columns

_CODES: Final = ("task_code", "local_task_code")
_COLUMNS: Final = (*_CODES, "task_name")


class ItemMatcher:
    """The items of the catalogue, by the codes and names that the legacy system has for them."""

    def __init__(self, catalogue: Catalogue, columns: Columns) -> None:
        self._catalogue = catalogue
        self._columns = columns
        self._known: dict[tuple[str, ...], ServiceItem | str] = {}
        online = [item for item in catalogue.all() if item.is_online and not item.is_joint]
        self._named: dict[str, list[ServiceItem]] = {}
        for item in online:
            for name in {word(item.name[language]) for language in LANGUAGES if language in item.name}:
                self._named.setdefault(name, []).append(item)

    def find(self, cells: Mapping[str, Any]) -> ServiceItem | str:
        """Return the item of a case, or the reason why there is none."""
        key = tuple(str(cells.get(column, "")) for column in _COLUMNS)
        if key not in self._known:
            self._known[key] = self._find(dict(zip(_COLUMNS, key, strict=True)))
        return self._known[key]

    def _find(self, cells: Mapping[str, str]) -> ServiceItem | str:
        shown = next((text for text in (cells["task_name"], *(cells[name] for name in _CODES)) if text), "")
        if not shown:
            return "the service is not named: fill in task_code (实施编码) or task_name (事项名称)"
        explained = next(
            (self._columns.items[word(text)] for text in cells.values() if word(text) in self._columns.items), None
        )
        codes = [explained] if explained else [plain_code(cells[name]) for name in _CODES]
        known = [self._catalogue.get(code) for code in codes if code and code in self._catalogue]
        fitting = [item for item in known if item.is_online and not item.is_joint]
        named = self._named.get(word(cells["task_name"]), []) if not explained else []
        if fitting:
            return fitting[0]
        if len(named) == 1:
            return named[0]
        if named:
            here = f"may be any of {', '.join(sorted(item.code for item in named))}; name one"
        else:
            here = f"{'cannot be applied for' if known else 'is not known'} here; publish it, or name its item"
        return f"the service {shown[:60]!r} {here} in `items` of the file of --columns"
