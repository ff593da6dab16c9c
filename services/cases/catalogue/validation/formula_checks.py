"""Finds valid formulas and units that probably give a wrong value, or none.

These are not among `item_rules`, because a published item with such a formula must still be closed and restored.
"""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, Final

from onehall.contracts.questions import Form, Question, decimals
from onehall.contracts.questions.unit_conversion import (
    CONVERT_UNITS,
    CURRENCIES,
    MONEY_IN_TITLE,
    conversion_powers,
    find_unit,
    split_unit,
)
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.item_questions import walk_questions
from services.cases.catalogue.validation.error_messages import item_error

UNCONVERTED: Final = "units-unconverted"
OTHER_MEASURES: Final = "units"
PERHAPS_CONVERTED: Final = "units-perhaps-converted"
CONVERTED_TWICE: Final = "units-converted-twice"
UNASKED_OPERAND: Final = "operand-unasked"
LEFT_OVER: Final = "units-left-over"
UNIT_IN_TITLE: Final = "unit-in-title"
_REFUSED: Final = (UNCONVERTED, OTHER_MEASURES, UNIT_IN_TITLE)
"""The problems for which a new version is refused."""

# Other words in brackets may be notes, as in 职工（男）, or count things that can be added, such as 台 and 套.
_MEASURE_IN_TITLE: Final = re.compile(
    r"\((?:单位:)?(周?年|个?月|周|天|日|小时|分钟|[千厘毫]?米|公里|平方米|m2|平方公里|亩|公顷|立方米|升|吨|千?克|公?斤)\)"
)
_SYNONYMS: Final = {
    "周年": "年",
    "个月": "月",
    "日": "天",
    "公里": "千米",
    "m2": "平方米",
    "公斤": "千克",
    "港币": "港元",
}
_DIMENSIONS: Final = (
    CURRENCIES,
    ("年", "月", "周", "天", "小时", "分钟"),
    ("千米", "米", "厘米", "毫米"),
    ("平方公里", "公顷", "亩", "平方米"),
    ("立方米", "升"),
    ("吨", "千克", "斤", "克"),
)
_MONTHS_OF_YEAR: Final = "12"


@dataclass(frozen=True, slots=True)
class FormulaProblem:
    kind: str
    question: Question
    error: ItemError


def find_problems(description: Mapping[str, Any]) -> Iterator[FormulaProblem]:
    # a bundle has copies of its parts' formulas, which only the parts can correct
    copied = {name for part in description.get("parts", ()) for name in part["fields"].values()}
    for path, question, readable in walk_questions(description):
        if path.split(".")[3] in copied:
            continue
        if stated := _find_other_unit_in_title(question):
            error = item_error(description["code"], path, UNIT_IN_TITLE, stated=stated, unit=find_unit(question.schema))
            yield FormulaProblem(UNIT_IN_TITLE, question, error)
        if not question.computed:
            continue
        operation, operands = question.computed
        units = [find_unit(read.schema) if read else "" for read in map(readable.question, operands)]
        if kind := _check_units(question, operation, operands, units):
            named = ", ".join(sorted({*units, find_unit(question.schema)} - {""}))
            yield FormulaProblem(
                kind, question, item_error(description["code"], f"{path}.x-computed", kind, units=named)
            )
        if measures := _list_clashing_measures(question, operation, operands, readable):
            error = item_error(description["code"], f"{path}.x-computed", OTHER_MEASURES, units=", ".join(measures))
            yield FormulaProblem(OTHER_MEASURES, question, error)
        if measures := _list_left_over_measures(question, operation, operands, readable):
            error = item_error(description["code"], f"{path}.x-computed", LEFT_OVER, units=", ".join(measures))
            yield FormulaProblem(LEFT_OVER, question, error)
        if path.startswith("$.form") and (name := _find_unasked_operand(question, operation, operands, readable)):
            error = item_error(description["code"], f"{path}.x-computed", UNASKED_OPERAND, field=name)
            yield FormulaProblem(UNASKED_OPERAND, question, error)


def list_errors(description: Mapping[str, Any]) -> list[ItemError]:
    return [problem.error for problem in find_problems(description) if problem.kind in _REFUSED]


def list_warnings(description: Mapping[str, Any]) -> list[ItemError]:
    return [problem.error for problem in find_problems(description) if problem.kind not in _REFUSED]


def require_converted_units(description: Mapping[str, Any]) -> None:
    if errors := list_errors(description):
        raise BrokenCatalogue(errors)


def _check_units(question: Question, operation: str, operands: list[str], units: list[str]) -> str | None:
    powers = conversion_powers(operation, find_unit(question.schema), units)
    converts = question.schema.get(CONVERT_UNITS)
    if not any(powers) or converts is False:
        return None
    needed = Decimal(1).scaleb(powers[0])
    factors = _constant_factors(operation, operands)
    if converts:
        return CONVERTED_TWICE if needed in factors else None
    if needed in factors:
        return None
    # from 万元 to 元, a factor of 1,000 may be a tenth with the conversion in it, but one of 0.1 cannot
    if any((factor - 1) * (needed - 1) > 0 for factor in factors):
        return PERHAPS_CONVERTED
    return UNCONVERTED


def _list_clashing_measures(question: Question, operation: str, operands: list[str], readable: Form) -> list[str]:
    """Return the units of terms that cannot be added or compared, such as years and months. A whole number has its
    unit only in its title, where `item_rules` does not look."""
    if operation in ("product", "quotient"):
        return []
    terms = [term for term in map(readable.question, operands) if term]
    if operation != "share":
        terms.append(question)
    declared = set()
    in_titles = set()
    for term in terms:
        if unit := find_unit(term.schema):
            declared.add(split_unit(unit)[1])
        elif measure := _find_measure_in_title(term):
            in_titles.add(measure)
    measures = {_SYNONYMS.get(unit, unit) for unit in declared | in_titles} - {""}
    return sorted(measures) if in_titles and len(measures) > 1 else []


def _list_left_over_measures(question: Question, operation: str, operands: list[str], readable: Form) -> list[str]:
    """Return the units of one dimension that do not cancel, as in 元/月 × 年. That can be meant: severance pay is a
    month's wage for each year."""
    if operation not in ("product", "quotient") or question.schema.get(CONVERT_UNITS) is False:
        return []
    exponents: Counter[str] = Counter()
    exponents.subtract(_count_measures(question))
    for index, term in enumerate(map(readable.question, operands)):
        if term and operation == "quotient" and index:
            exponents.subtract(_count_measures(term))
        elif term:
            exponents.update(_count_measures(term))
    for dimension in _DIMENSIONS:
        left = [measure for measure in dimension if exponents[measure]]
        is_converted = left == ["年", "月"] and _MONTHS_OF_YEAR in operands
        if left and sum(exponents[measure] for measure in left) == 0 and not is_converted:
            return left
    return []


def _count_measures(question: Question) -> Counter[str]:
    """Return the exponent of each measure: 万元/年 has 1 for 元, and -1 for 年."""
    unit = find_unit(question.schema) or _find_measure_in_title(question)
    measures = [_SYNONYMS.get(measure, measure) for measure in split_unit(unit)[1].split("/")]
    exponents = Counter(measures[:1])
    exponents.subtract(measures[1:])
    return exponents


def _find_measure_in_title(question: Question) -> str:
    found = _MEASURE_IN_TITLE.search(unicodedata.normalize("NFKC", question.title.get("zh-Hans", "")))
    return found[1] if found else ""


def _find_other_unit_in_title(question: Question) -> str | None:
    """An amount without a unit is in yuan whatever its title says, so nobody knows which unit the applicant meant."""
    unit = decimals.unit_of(question.schema)
    found = MONEY_IN_TITLE.search(question.title.get("zh-Hans", ""))
    if unit and found and split_unit(found[1].partition("/")[0]) != split_unit(unit.partition("/")[0]):
        return found[1]
    return None


def _constant_factors(operation: str, operands: list[str]) -> list[Decimal]:
    constants = [decimals.number_of(operand) for operand in operands]
    if operation == "quotient" and constants[1]:
        constants[1] = 1 / constants[1]
    if operation not in ("product", "quotient"):
        return []
    return [abs(constant) for constant in constants if constant]


def _find_unasked_operand(question: Question, operation: str, operands: list[str], readable: Form) -> str | None:
    """Return an operand that cannot count as 0, and that is hidden from some who are asked the rest of the formula."""
    if operation == "sum":
        return None
    names = [operand.partition(".")[0] for operand in operands]
    conditions = {name: readable.questions[name].asked_if for name in names if name in readable.questions}
    needed = operands[:1] if operation == "difference" else operands
    for name in needed:
        if name not in conditions:
            continue
        own = conditions[name].without(question.asked_if.names)
        if any(own.without(other.names) for other in conditions.values()):
            return name
    return None
