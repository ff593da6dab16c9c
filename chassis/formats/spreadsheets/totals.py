"""Compares the totals that a sheet states with the rows that are read."""

from __future__ import annotations

from decimal import Decimal
from typing import Final, NamedTuple

from chassis.formats.spreadsheets import amounts
from chassis.formats.spreadsheets.layouts import Column
from chassis.formats.spreadsheets.review import Total

_TOLERANCE: Final = Decimal("0.000001")
"""Spreadsheets add binary fractions, so their sums may be off in the last digits."""


class _Stated(NamedTuple):
    line: int
    number: Decimal
    is_partial: bool
    sum_above: Decimal
    alternative: Decimal | None


class ColumnSum:
    """A total may stand below its rows or above them. A subtotal, or one of several totals, covers only some rows."""

    def __init__(self, column: Column) -> None:
        self._column = column
        self._sum = Decimal(0)
        self._stated: list[_Stated] = []

    def add(self, number: Decimal) -> None:
        self._sum += number

    def state(self, line: int, number: Decimal, *, is_partial: bool, alternative: Decimal | None = None) -> None:
        """The rows may add up to the `alternative` instead: a list of 2户5人 has two rows or five."""
        self._stated.append(_Stated(line, number, is_partial, self._sum, alternative))

    def spell(self) -> str:
        return amounts.spell(self._sum)

    def compare(self) -> list[Total]:
        """Return the totals of the whole sheet, and all that disagree."""
        whole = [stated for stated in self._stated if not stated.is_partial]
        parts = [stated for stated in self._stated if stated.is_partial]
        totals = []
        for index, stated in enumerate(whole):
            sums = [self._sum] if len(whole) == 1 else [*self._list_sums(whole, index), self._sum]
            totals.append(self._compare(stated, sums))
        for index, stated in enumerate(self._stated):
            if stated.is_partial:
                total = self._compare(stated, self._list_sums(self._stated, index))
                totals += [total] if not total["agrees"] or (len(parts) == 1 and not whole) else []
        return totals

    def _list_sums(self, totals: list[_Stated], index: int) -> list[Decimal]:
        """Return the sums since the total before, up to the next one, and of all rows above."""
        above = totals[index].sum_above
        before = totals[index - 1].sum_above if index else Decimal(0)
        after = totals[index + 1].sum_above if index + 1 < len(totals) else self._sum
        return [above - before, after - above, above]

    def _compare(self, stated: _Stated, sums: list[Decimal]) -> Total:
        if stated.alternative is not None and stated.alternative in filter(None, sums):
            stated = stated._replace(number=stated.alternative)
        agrees = any(abs(summed - stated.number) < _TOLERANCE for summed in sums)
        summed = stated.number if agrees else next(filter(None, sums), Decimal(0))
        return Total(
            title=self._column.title,
            line=stated.line,
            stated=amounts.spell(stated.number),
            summed=amounts.spell(summed),
            unit=self._column.unit,
            agrees=agrees,
        )
