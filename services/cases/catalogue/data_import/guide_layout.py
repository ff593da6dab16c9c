"""Tells the reader of tables what a list of services looks like: its headings, and which lines are services."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from chassis.formats.spreadsheets.cells import word
from chassis.formats.spreadsheets.footers import is_footer, is_labelled
from chassis.formats.spreadsheets.layouts import WITH_REMARK, Column, Layout, Match
from chassis.formats.spreadsheets.review import Reason
from services.cases.catalogue.data_import.columns import IGNORE, ColumnMapping, known_words, label_of, list_columns

NAMES: Final = ("variant", "name", "main_item")
_REMARK: Final = re.compile(r"(.+?)[(\[【/](?:单位)?(.+?)[)\]】]?")
_LIMITS: Final = {"promised": "承诺时限", "statutory": "法定时限"}
_SUBHEADING: Final = re.compile("[(（]?[一二三四五六七八九十]+[、)）]")
_APPLICATION: Final = re.compile("[补新申换代开停续]办$")


def split_remark(heading: str) -> tuple[str, ...]:
    """Return both parts of a heading such as 承诺时限（工作日）, or nothing."""
    found = _REMARK.fullmatch(word(heading[:60]))
    return found.groups() if found else ()


class GuideLayout(Layout):
    """No column is required, because `--set` or a joined table may supply it."""

    def __init__(self, mapping: ColumnMapping) -> None:
        columns = {key: Column(key, label_of(key), repeats=key == "material") for key in list_columns()}
        columns["fee"] = Column("fee", label_of("fee"), kind="amount", unit="元", is_price=True)
        super().__init__(list(columns.values()))
        self._mapping = mapping

    def match(self, headings: Sequence[str]) -> Iterator[Match]:
        limit = ""
        for at, heading in enumerate(headings):
            if not heading.strip():
                continue
            # 单位 and 说明 belong to the time limit before them
            rank, key = self._find(heading) or self._find(limit + heading) or self._find_bare(heading)
            if key != IGNORE:
                yield Match(rank, key, at)
            limit = _LIMITS.get(key.partition("_")[0], "")

    def _find(self, heading: str) -> tuple[int, str] | None:
        return self._mapping.find_column(heading)

    def _find_bare(self, heading: str) -> tuple[int, str]:
        for part in reversed(split_remark(heading)):
            if found := self._find(part):
                return WITH_REMARK + found[0], found[1]
        return 0, IGNORE

    def is_continuation(self, values: Mapping[str, str]) -> bool:
        return values.keys().isdisjoint(NAMES)

    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        if not values:
            return "empty"
        kind = word(values.get("kind", ""))
        has_name = not self.is_continuation(values)
        has_region = re.fullmatch("[0-9]{6,12}", values.get("region", "").strip())
        texts = {cell.strip() for cell in cells} - {""}
        if len(texts) == 1 and has_name and ("department" in values or any(map(_SUBHEADING.match, texts))):
            return "footer" if is_footer(cells) else "subheading"
        if has_name and (has_region or (kind in known_words("kind") and not kind.isdigit())):
            return None
        # a material or an answer may end like a remark, and a department or 居住证补办 reads like a signature
        is_detail = not values.keys().isdisjoint(("material", "answer", "fee", "situation"))
        is_service = has_name and ("department" in values or any(map(_APPLICATION.search, texts)))
        if is_service or (is_detail and (len(texts) > 1 or len(values) == 1)):
            return "footer" if is_labelled(cells) else None
        return "footer" if is_footer(cells) else None
