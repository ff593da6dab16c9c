"""What an importer declares about its table: the columns, and what tells a row from a remark."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from chassis.formats.spreadsheets.cells import word
from chassis.formats.spreadsheets.footers import is_footer, is_note, is_total
from chassis.formats.spreadsheets.marks import Mark, get_marks
from chassis.formats.spreadsheets.review import Reason

WITH_REMARK: Final = 1_000
USUAL: Final = 2_000
SIMILAR: Final = 3_000
"""The ranks of headings that are not spelled as declared. The lowest rank wins."""
MAX_HEADING: Final = 100
_REMARK: Final = re.compile(r"\(.*\)|\[.*\]|【.*】|[★※]|/[十百千万亿]*元$")


@dataclass(frozen=True, slots=True)
class Column:
    """A column that an importer reads. `title` names it in the review.

    `headings` are its spellings, the best first. They also match with a remark or a unit in brackets. `usual` and
    `similar` are patterns for a whole heading as `cells.word` spells it. A usual heading is taken if no other could be
    meant. A similar one is only offered to the person. A declared heading wins over both, except for amounts.

    An `amount` is converted to `unit`, such as 元 or 万元. A `number` has another `unit`, or none. The
    totals of both are compared. In a `code` and a `text`, digits that a spreadsheet has lost are a fault; `is_valid`
    says whether a code that ends in zeros is whole. On a page, a `text` is what its cell shows. The cells of `any` are
    not examined.

    With `skips_zero`, a row is left out if all such columns have 0. With `repeats`, several columns may have the
    heading, and `SheetReader.indexes` lists them all. A price has no total, and holds for each row over which it is
    merged. A column that `belongs_to` an earlier one is only looked for once that one is found.
    """

    key: str
    title: str
    headings: Sequence[str] = ()
    usual: str = ""
    similar: str = ""
    is_required: bool = False
    kind: Literal["any", "text", "code", "amount", "number", "month"] = "any"
    unit: str = ""
    is_valid: Callable[[str], bool] | None = None
    skips_zero: bool = False
    repeats: bool = False
    is_price: bool = False
    belongs_to: str = ""


def _may_have_other_unit(column: Column, heading: str) -> bool:
    """Return whether the remark in a heading may be a unit that cannot be converted, as in 面积（亩）."""
    remark = "".join(_REMARK.findall(heading)).strip("()[]【】★※").removeprefix("单位")
    if column.kind == "number":
        return remark not in ("", word(column.unit))
    period = remark.partition("/")[2]
    is_other_period = bool(period) and "/" in column.unit and period != column.unit.partition("/")[2]
    return column.kind == "amount" and (is_other_period or bool(re.search("[a-z$€£]|^[角分]$", remark)))


class Match(NamedTuple):
    """The heading in the sheet's column `at` may mean the importer's column `key`."""

    rank: int
    key: str
    at: int


def prefer_last(match: Match) -> Match:
    """Rank declared headings from the right, for the commands that read the last of several."""
    return match._replace(rank=-match.at) if match.rank < WITH_REMARK else match


class Layout:
    """One kind of table. An importer that knows more about its headings or rows overrides the methods.

    With `may_lack_headings`, a sheet without any known heading has the columns in their declared order.
    """

    reads_ditto = True
    """Whether 同上 means the cell above."""
    asks_about_unknown_marks = False
    """Whether the person confirms that nothing is hidden or struck through, if the file does not tell us."""
    counted = ""
    """The key of the column that names a row, if a stated number of people or companies is that of the rows."""

    def __init__(self, columns: Sequence[Column], *, may_lack_headings: bool = False) -> None:
        self.columns = {column.key: column for column in columns}
        self.may_lack_headings = may_lack_headings
        self._required = [column.key for column in columns if column.is_required]
        self._spellings: dict[str, list[tuple[int, str]]] = {}
        for column in columns:
            for rank, heading in enumerate(dict.fromkeys(map(word, column.headings))):
                self._spellings.setdefault(heading, []).append((rank, column.key))

    def fits(self, sheet_name: str) -> bool:
        """Return whether a sheet with this name may have this table."""
        return True

    def match(self, headings: Sequence[str]) -> Iterator[Match]:
        """Yield what each heading may mean. Keys must be those of `columns`."""
        for at, heading in enumerate(headings):
            if spelled := word(heading[:MAX_HEADING]):
                yield from (Match(rank, key, at) for rank, key in self._match_heading(spelled))

    def _match_heading(self, spelled: str) -> Iterator[tuple[int, str]]:
        bare = _REMARK.sub("", spelled)
        if spelled in self._spellings:
            yield from self._spellings[spelled]
        elif bare in self._spellings:
            for rank, key in self._spellings[bare]:
                yield SIMILAR if _may_have_other_unit(self.columns[key], spelled) else WITH_REMARK + rank, key
        else:
            for column in self.columns.values():
                if column.usual and re.fullmatch(column.usual, bare):
                    yield SIMILAR if _may_have_other_unit(column, spelled) else USUAL, column.key
                elif column.similar and (re.fullmatch(column.similar, bare) or re.fullmatch(column.similar, spelled)):
                    yield SIMILAR, column.key

    def may_mean_any(self, heading: str) -> bool:
        """Return whether the person is asked if an unknown heading means an optional column that the sheet lacks."""
        return False

    def rank(self, matches: Sequence[Match]) -> tuple[int, bool, int]:
        """Return the sort key among possible headings: those that name more columns are more likely right."""
        keys = {match.key for match in matches}
        sure = {match.key for match in matches if match.rank < SIMILAR}
        return len(sure), bool(keys) and keys.issuperset(self._required), len(keys)

    def is_continuation(self, values: Mapping[str, str]) -> bool:
        """Return whether a row only adds details to the one above."""
        return False

    def narrow(
        self, column: Column, matches: Sequence[Match], headings: Sequence[str], chosen: Mapping[str, Sequence[int]]
    ) -> list[Match]:
        """Return those of all matches that may be this column. `chosen` has the indexes of the columns before it."""
        return [match for match in matches if match.key == column.key]

    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        """Return why a line is no row of the table, or None if it is one. `values` are its filled cells, by key."""
        if is_total(cells):
            return "total"
        # a remark that is merged over the table has its text in each column
        is_merged = any(Mark.FROM_LEFT in get_marks(cell) for cell in values.values())
        is_complete = bool(values) and not is_merged and all(key in values for key in self._required)
        if is_note(cells) or (not is_complete and is_footer(cells)):
            return "footer"
        return None if values else "empty"

    def may_end_table(self, cells: Sequence[str]) -> bool:
        """Return whether the person is asked about the rows below this skipped line, which may say 以下人员停发."""
        return False

    def is_shifted(self, cells: Sequence[str], width: int) -> bool:
        """Return whether a line of a text file has its cells in the wrong columns, as an unquoted 1,200 makes it."""
        return any(map(str.strip, cells[width:]))
