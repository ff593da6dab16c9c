"""What `static/numbers.js` needs to show a computed value while people type. Only `cases` computes what is filed."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from functools import cache
from typing import Any, TypedDict

from onehall.contracts.questions import Form, cell_key, decimals


class Operand(TypedDict):
    name: str
    saved: str
    """The value to use if the page has no field of this name."""
    rest: str
    """In the total of a column, the sum of the other rows."""


class Formula(TypedDict):
    operation: str
    operands: list[Operand]
    places: int
    keeps_zeros: bool


def formulas_of(form: Form, answers: Mapping[str, Any]) -> dict[str, Formula]:
    """Return the formula of each computed question of a flattened form."""
    computed = [(each, *each.computed) for each in form.questions.values() if each.computed]
    values = form.asked(answers) if computed else {}

    @cache
    def column_of(group: str, column: str) -> dict[str, Decimal | None]:
        # an approval reads the rows of the filed form, which are not flattened
        return {
            (key := cell_key(group, row["id"] if isinstance(row, dict) else row, column)): decimals.number_of(
                row.get(column) if isinstance(row, dict) else values.get(key)
            )
            for row in values.get(group) or ()
        }

    def operand(name: str, row: str) -> Operand:
        if decimals.number_of(name) is not None:
            return Operand(name="", saved=name, rest="")
        group, _, column = name.partition(".")
        if not column:
            return Operand(name=name, saved=str(values.get(name, "")), rest="")
        cells = column_of(group, column)
        own = f"{row}-{column}" if f"{row}-{column}" in cells else ""
        rest = decimals.compute("sum", [value for key, value in cells.items() if key != own])
        return Operand(name=own, saved=str(values.get(own, "")), rest="" if rest is None else f"{rest:f}")

    return {
        question.name: Formula(
            operation=operation,
            operands=[operand(each, question.name.rpartition("-")[0]) for each in operands],
            places=decimals.places_of(question.schema),
            keeps_zeros="." in decimals.canonical(Decimal(1), question.schema),
        )
        for question, operation, operands in computed
    }
