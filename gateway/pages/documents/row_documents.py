"""Relates documents to the rows for which they are asked."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from gateway.web.masking import is_identifier
from onehall.contracts.questions import Form, conditional_documents
from onehall.contracts.questions.form import Row


def rows_of_documents(item: dict[str, Any], answers: Mapping[str, Any]) -> dict[str, Row]:
    """Return the row of each document that has one, by the document's code. `item` is resolved."""
    if "document_rules" not in item:
        return {}
    return {
        each.code: each.row
        for each in Form.of(conditional_documents.unresolved(item)).documents_for(answers)
        if each.row
    }


def owners_of_documents(item: dict[str, Any], answers: Mapping[str, Any]) -> dict[str, str]:
    """Return the first line of text in each document's row, usually a name: nobody remembers who 股东 7 is.

    Only pages add it, because the names of documents also go into notifications.
    """
    owners: dict[str, str] = {}
    for code, row in rows_of_documents(item, answers).items():
        cells = answers[row.group.name][row.index]
        for name, column in row.group.columns.items():
            if column.kind == "text" and cells.get(name) and not is_identifier(name, column.schema):
                owners.setdefault(code, str(cells[name]))
    return owners
