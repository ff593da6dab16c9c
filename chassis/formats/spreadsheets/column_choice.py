"""Decides which column of a sheet is read as which of the importer's. Where several could be meant, it asks."""

from __future__ import annotations

from typing import Final

from chassis.formats.spreadsheets.cells import folded
from chassis.formats.spreadsheets.doubts import Doubts, offer
from chassis.formats.spreadsheets.headings import Headings
from chassis.formats.spreadsheets.layouts import SIMILAR, USUAL, WITH_REMARK, Column, Match
from chassis.formats.spreadsheets.marks import Mark, get_marks
from chassis.formats.spreadsheets.review import Option, SheetColumn

_MAX_SHOWN: Final = 60
_MAX_OPTIONS: Final = 40


def name_column(headings: Headings, at: int) -> SheetColumn:
    letters = ""
    number = at + 1
    while number:
        number, rest = divmod(number - 1, 26)
        letters = chr(ord("A") + rest) + letters
    return SheetColumn(letter=letters, heading=folded("".join(headings.texts[at : at + 1]))[:_MAX_SHOWN])


def has_mark(headings: Headings, at: int, mark: Mark) -> bool:
    """Return whether the lowest cell of a column's heading has the mark."""
    cells = [cell for _, row in headings.rows for cell in row[at : at + 1] if cell]
    return bool(cells) and mark in get_marks(cells[-1])


class ColumnChoice:
    def __init__(self, headings: Headings, doubts: Doubts) -> None:
        self._headings = headings
        self._doubts = doubts

    def choose(self) -> dict[str, list[int]]:
        """Return the indexes of each column that the sheet has. The first is read."""
        columns = self._headings.layout.columns
        if not self._headings.rows:
            return {key: [at] for at, key in enumerate(columns)} if self._headings.layout.may_lack_headings else {}
        indexes: dict[str, list[int]] = {}
        for key, column in columns.items():
            if column.belongs_to and column.belongs_to not in indexes:
                continue
            matches = self._headings.layout.narrow(column, self._headings.matches, self._headings.texts, indexes)
            if chosen := self._choose(column, sorted(matches)):
                indexes[key] = chosen
        return indexes

    def _choose(self, column: Column, matches: list[Match]) -> list[int]:
        if self._doubts.can_ask:
            matches = [match for match in matches if not self._is_unseen(match.at)] or matches
        if not matches:
            return self._ask(column, self._list_unknown(column)) if self._doubts.can_ask else []
        best = [match.at for match in matches if match.rank == matches[0].rank]
        # 姓名（户主） is no better than 老人姓名, but a command goes on reading it
        is_declared = matches[0].rank < (WITH_REMARK if self._doubts.can_ask else USUAL)
        rivals = best if is_declared and column.kind != "amount" else [match.at for match in matches]
        # a heading that is merged over two columns names them once
        rivals = [
            at for at in dict.fromkeys(rivals) if at == best[0] or not has_mark(self._headings, at, Mark.FROM_LEFT)
        ]
        is_sure = matches[0].rank < SIMILAR
        if is_sure and (column.repeats or len(rivals) == 1) and not self._needs_consent(best[0]):
            return best
        if not self._doubts.can_ask:
            self._ask(column, rivals)
            return best if is_sure else []
        return self._ask(column, rivals)

    def _is_unseen(self, at: int) -> bool:
        return has_mark(self._headings, at, Mark.HIDDEN_COLUMN) or has_mark(self._headings, at, Mark.STRUCK)

    def _needs_consent(self, at: int) -> bool:
        """A column that its owner does not see, or that could be two of ours, is not taken without asking."""
        meanings = {match.key for match in self._headings.matches if match.at == at and match.rank == USUAL}
        return self._doubts.can_ask and (self._is_unseen(at) or len(meanings) > 1)

    def _list_unknown(self, column: Column) -> list[int]:
        known = {match.at for match in self._headings.matches if match.rank < USUAL}
        unknown = {at: text for at, text in enumerate(self._headings.texts) if text.strip() and at not in known}
        return [at for at, text in unknown.items() if column.is_required or self._headings.layout.may_mean_any(text)]

    def _ask(self, column: Column, candidates: list[int]) -> list[int]:
        if not candidates:
            return []
        named = {at: name_column(self._headings, at) for at in sorted(candidates)[:_MAX_OPTIONS]}
        options = [Option(value=name["letter"], text=name["heading"]) for name in named.values()]
        chosen = self._doubts.ask("column", options if column.is_required else [*options, *offer("none")], column)
        return [at for at, name in named.items() if name["letter"] == chosen]
