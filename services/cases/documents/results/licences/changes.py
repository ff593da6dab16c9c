"""Compares the answers of a change with what its licence states."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from chassis.domain.responses.results import AnnexView, StatedField
from onehall.contracts.doubts.words import is_placeholder
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import approval, values
from services.cases.documents.results.stated_details import select_annex
from services.cases.documents.results.views import annex_view, describe_values


@dataclass(frozen=True, slots=True)
class Changes:
    fields: list[StatedField]
    """The fields that are changed or added, with their new values."""
    tables: list[dict[str, str]]
    """The titles of the annex's tables that are changed or added."""
    removed_fields: list[str]
    removed_tables: list[dict[str, str]]


def list_unused(tx: Transaction, item: ServiceItem, licence: Licence, answers: Mapping[str, Any]) -> list[str]:
    """Return the fields for which the form has a new value that another question overrules, or makes ambiguous."""
    before = approval.load_stated(tx, licence)
    used = _read_values(before) | _read_values(approval.apply_answers(tx, item, licence, answers))
    unused: set[tuple[str, str]] = set()
    for name, field in values.list_fields(item, granted_in(item.description)).items():
        if name in answers and values.match(before.schemas, {name: field}):
            unused |= _read_values(approval.apply_answers(tx, item, licence, {name: answers[name]})) - used
    return sorted({name for name, _ in unused})


def list_misquoted(
    tx: Transaction, item: ServiceItem, licence: Licence, answers: Mapping[str, Any], changes: Changes
) -> list[str]:
    """Return the numbers that only the office changes, if the form has neither the old one nor the new one."""
    before = approval.load_stated(tx, licence)
    asked = values.list_fields(item)
    quoting = {name: asked[name] for name in approval.list_quoting(tx, item, licence)}
    used = _read_values(before) | {(field["name"], read_value(field)) for field in changes.fields}
    return sorted(name for name, _ in _read_values(values.update(before, quoting, answers)) - used)


def list_placeholders(item: ServiceItem, answers: Mapping[str, Any], changes: Changes | None) -> list[str]:
    """Return where a new licence would state an answer such as 不变. 无 can also mean that a detail has ended, so only
    an officer can tell. A licence on paper has no `changes`: all that its successor states is new."""
    texts = (answer.value for answer in item.form.walk(answers) if answer.question.kind in ("text", "long-text"))
    placeholders = [text for text in texts if isinstance(text, str) and is_placeholder(text)]
    tables = select_annex(item, answers)
    if changes is None:
        fields = domain.stated(item.description.get("result", {}), answers)
    else:
        fields = {field["name"]: field["value"] for field in changes.fields}
        titles = [title["zh-Hans"] for title in changes.tables]
        tables = [table for table in tables if table["schema"]["x-title"]["zh-Hans"] in titles]
    names = [name for name, value in fields.items() if value in placeholders]
    if any(cell in placeholders for table in tables for row in table["rows"] for cell in row.values()):
        names.append("annex")
    return names


def _read_values(stated: values.Stated) -> set[tuple[str, str]]:
    return {(field["name"], read_value(field)) for field in describe_values(stated.schemas, stated.values)}


def list_changed_tables(item: ServiceItem, licence: Licence, answers: Mapping[str, Any]) -> list[dict[str, str]]:
    before = {table["title"]["zh-Hans"]: _read_rows(table) for table in annex_view(licence.content)}
    after = annex_view(replace(licence.content, annex=select_annex(item, answers)))
    return [table["title"] for table in after if _read_rows(table) != before.get(table["title"]["zh-Hans"])]


def _read_rows(table: AnnexView) -> list[list[str]]:
    return [list(map(read_value, row)) for row in table["rows"]]


def read_value(field: StatedField) -> str:
    """Each service has its own codes for choices, so their labels are compared."""
    value = str(field["value"])
    label = field["labels"].get(value, {}).get("zh-Hans", value)
    return f"{label}{field.get('unit', {}).get('zh-Hans', '')}"
