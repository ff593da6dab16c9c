"""A formula in words, and a worked example by which an editor sees whether its units are right."""

from __future__ import annotations

from decimal import Decimal
from typing import Any, Final

from chassis.domain.question_kinds import OPERATIONS, get_kind
from gateway.i18n import DEFAULT
from gateway.pages.item_editor.conditions import Questions, kind_of
from gateway.pages.item_editor.fields import Editing, chinese
from onehall.contracts.questions import Form, decimals, unit_conversion

_SIGNS: Final = {"sum": " + ", "difference": " − ", "product": " × ", "quotient": " ÷ ", "share": " ÷ "}


def describe_formula(e: Editing, question: dict[str, Any], earlier: Questions) -> str:
    """Return a text such as `= 缴存基数 × 缴存比例`. It is empty unless the question has a whole formula."""
    words = []
    for operand in _list_operands(question, earlier):
        title = chinese(_find_question(operand, earlier).get("title"))
        if title and "." in operand:
            group = _find_question(operand.partition(".")[0], earlier)
            title = e.t("editor.total-of", rows=chinese(group.get("title")), column=title)
        elif "rows" in _find_question(operand, earlier):
            title = e.t("editor.count-of", rows=title)
        words.append(title or operand)
    return f"= {_SIGNS[kind_of(question)].join(words)}" if words else ""


def work_example(e: Editing, question: dict[str, Any], earlier: Questions) -> str:
    """Return a text such as `5000 元 × 12% = 600.00 元`, computed by the code that computes a filing."""
    fields = {}
    answers = {}
    terms = []
    for index, operand in enumerate(_list_operands(question, earlier)):
        read = _find_question(operand, earlier)
        field = fields[f"operand{index}"] = _describe_number(read, _siblings(operand, earlier))
        number = answers[f"operand{index}"] = _pick_sample(read, field, index) if read else operand
        terms.append(decimals.with_unit(number, unit_conversion.find_unit(field)))
    if not terms:
        return ""
    operation = kind_of(question)
    result = _describe_number(question, earlier) | {"x-computed": {operation: list(fields)}}
    result.setdefault(unit_conversion.CONVERT_UNITS, question.get("convert_units"))
    value = Form.of({"form": {"properties": fields | {"result": result}}}).asked(answers).get("result")
    shown = "—" if value is None else decimals.with_unit(value, unit_conversion.find_unit(result))
    return e.t("editor.worked-example", example=f"{_SIGNS[operation].join(terms)} = {shown}")


def _list_operands(question: dict[str, Any], earlier: Questions) -> list[str]:
    """Return nothing while the formula is incomplete."""
    operation = kind_of(question)
    if operation not in OPERATIONS:
        return []
    operands = [_as_text(operand) for operand in question.get(operation, ())]
    is_whole = operation == "sum" or len(operands) == 2 or (operation == "product" and len(operands) > 2)
    is_known = all(_find_question(name, earlier) or decimals.number_of(name) is not None for name in operands)
    return operands if is_whole and is_known else []


def _find_question(operand: str, questions: Questions) -> dict[str, Any]:
    name, _, column = operand.partition(".")
    found = questions.get(name, {})
    if column:
        found = found.get("rows", {}).get(column, {})
    return found if isinstance(found, dict) else {}


def _siblings(operand: str, questions: Questions) -> Questions:
    """Return what an operand may itself compute with. It is left out, which ends any circle in a draft."""
    name, _, column = operand.partition(".")
    if column:
        return _siblings(column, _find_question(name, questions).get("rows", {}))
    return {code: question for code, question in questions.items() if code != name}


def _describe_number(question: dict[str, Any], earlier: Questions) -> dict[str, Any]:
    """Return the kind, unit and decimal places that the compiler gives to a question."""
    field: dict[str, Any] = {}
    for operand in map(str, question.get("sum", question.get("difference", ()))):
        if first := _find_question(operand, earlier):
            field = _describe_number(first, _siblings(operand, earlier))
            break
    field["x-title"] = {DEFAULT: chinese(question.get("title"))}
    if get_kind(question.get("kind")).is_decimal:
        field["x-kind"] = question["kind"]
    if unit := chinese(question.get("unit", "%" if "share" in question else "")):
        field["x-unit"] = {DEFAULT: unit}
    if question.get("decimals") in range(7):
        field["x-decimals"] = question["decimals"]
    elif unit.startswith("万"):
        field.setdefault("x-decimals", 4)
    return field


def _pick_sample(question: dict[str, Any], field: dict[str, Any], index: int) -> str:
    if decimals.number_of(example := _as_text(question.get("example"))):
        return example
    power, base = unit_conversion.split_unit(unit_conversion.find_unit(field))
    if power < 0:
        return "12"
    number = 2 if index else 5
    return str(number * 1000 if base == "元" and not power else number)


def _as_text(value: object) -> str:
    return f"{Decimal(str(value)):f}" if isinstance(value, float) else str(value)
