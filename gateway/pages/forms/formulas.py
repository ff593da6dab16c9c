"""What `static/numbers.js` needs to show a computed value while people type. Only `cases` computes what is filed."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from functools import cache
from typing import Any, TypedDict

from gateway.pages.forms.field_names import html_name
from onehall.contracts.questions import Form, arithmetic, decimals
from onehall.contracts.questions.arithmetic import Gap, Value


class Operand(TypedDict):
    """`saved`, `rest` and `blank` are a number or a `Gap`."""

    name: str
    saved: str
    """The value to use if the page has no field of this name."""
    rest: str
    """In the total of a column, the sum of the other rows. Otherwise it is empty."""
    blank: str
    """The value of the field while it is empty."""
    power: int
    """The power of ten that converts its unit."""
    is_constant: bool


class Formula(TypedDict):
    operation: str
    operands: list[Operand]
    places: int
    keeps_zeros: bool


def formulas_of(form: Form, answers: Mapping[str, Any]) -> dict[str, Formula]:
    """Return the formula of each computed question of a flattened form."""
    computed = [(each, *each.computed) for each in form.questions.values() if each.computed]
    if not computed:
        return {}
    groups = {group.name for group in (form.application.form if form.application else form).groups}
    scope = form.evaluate(answers)
    needed = {answer.key for answer in scope.walk() if answer.is_required or answer.needs_entry}

    @cache
    def read_column(name: str) -> dict[str, Value]:
        return {key: scope.operand(key) for key in scope.cell_keys(name)}

    def describe_operand(name: str, power: int, row: str) -> Operand:
        rest = ""
        own_cell = f"{row}-{name.partition('.')[2]}"
        if "." in name and own_cell in read_column(name):
            others = [value for key, value in read_column(name).items() if key != own_cell]
            rest = _spell(arithmetic.compute("sum", others))
            name = own_cell
        return Operand(
            # rows are added on other pages, so their number is always the saved one
            name="" if name in groups else html_name(name),
            saved=_spell(scope.operand(name)),
            rest=rest,
            blank=_spell(Gap.PENDING if name in needed else Gap.LEFT_OUT),
            power=power,
            is_constant=decimals.number_of(name) is not None,
        )

    return {
        question.name: Formula(
            operation=operation,
            operands=[
                describe_operand(name, power, question.name.rpartition("-")[0])
                for name, power in zip(operands, scope.conversion_powers(question), strict=True)
            ],
            places=decimals.places_of(question.schema),
            keeps_zeros="." in decimals.canonical(Decimal(1), question.schema),
        )
        for question, operation, operands in computed
    }


def _spell(value: Value) -> str:
    return value.value if isinstance(value, Gap) else f"{value:f}"
