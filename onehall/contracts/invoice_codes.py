"""How a form names the question that asks for an invoice's code."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

CODE_OF: Final = "x-code-of"
"""Its value is the name of the question, or of the column in the same table, that asks for the invoice's number."""


def find_code_question(fields: Mapping[str, Any], number_question: str) -> str | None:
    """`fields` are the schemas of a form's questions, or of a table's columns."""
    for name, field in fields.items():
        if field.get(CODE_OF) == number_question:
            return name
    return None


def list_invoice_questions(fields: Mapping[str, Any]) -> list[str]:
    """Return the questions for codes, and those for their numbers."""
    names = []
    for name, field in fields.items():
        if CODE_OF in field:
            names += [name, field[CODE_OF]]
    return names


def find_columns(item: Mapping[str, Any], group: str) -> Mapping[str, Any]:
    """Return the schemas of a table's columns. `item` is the description of a service item."""
    table = item.get("form", {}).get("properties", {}).get(group, {})
    columns: Mapping[str, Any] = table.get("items", {}).get("properties", {})
    return columns
