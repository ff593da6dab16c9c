"""Puts the placeholder into a copy of a form's answers, of a result's fields, or of a person."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from dataclasses import replace
from typing import Any

from chassis.domain.responses.records import Record
from chassis.domain.text_placeholders import ERASED
from services.cases.casework.erasure.protection import Value
from services.cases.core.for_whom.domain import ConcernedPerson
from services.cases.documents.evidence.domain import Content


def erase_value(answers: Mapping[str, Any], value: Value) -> dict[str, Any]:
    """A cell is erased in every row that has its text, because a correction may have moved the rows."""
    erased = dict(answers)
    answer = answers.get(value.name)
    if value.column is None and answer == value.text:
        erased[value.name] = ERASED
    elif value.column and isinstance(answer, list):
        erased[value.name] = [erase_value(row, Value(value.column, value.text)) for row in answer]
    return erased


def erase_equal(values: Mapping[str, Any], text: str) -> dict[str, Any]:
    return {name: ERASED if value == text else value for name, value in values.items()}


def erase_in_evidence(content: Content, text: str) -> Content:
    erased = replace(content, keys=erase_equal(content.keys, text), fields=erase_equal(content.fields, text))
    if content.asked_by == text:
        erased = replace(erased, asked_by=ERASED)
    if content.picked:
        picked = content.picked.copy()
        picked["fields"] = erase_equal(picked["fields"], text)
        erased = replace(erased, picked=picked)
    if content.record:
        erased = replace(erased, record=_erase_in_record(content.record, text))
    return erased


def _erase_in_record(record: Record, text: str) -> Record:
    """Amounts and days stay, because pages format them and a reopened case compares its payment with the balance."""
    erased = deepcopy(record)
    if record["holder"] == text:
        erased["holder"] = ERASED
    if record["document_number"] == text:
        erased["document_number"] = ERASED
    for entry in erased["fields"]:
        if entry["format"] == "text" and entry["value"] == text:
            entry["value"] = ERASED
    for row in erased["rows"]:
        for index, column in enumerate(record["columns"]):
            if column["format"] == "text" and row[index] == text:
                row[index] = ERASED
    return erased


def erase_in_person(person: ConcernedPerson | None, text: str) -> ConcernedPerson | None:
    if person is None:
        return None
    return ConcernedPerson(**erase_equal({"name": person.name, "id_number": person.id_number}, text))


def list_person_texts(person: ConcernedPerson | None) -> dict[str, str]:
    if person is None:
        return {}
    if person.id_number is None:
        return {"name": person.name}
    return {"name": person.name, "id_number": person.id_number}
