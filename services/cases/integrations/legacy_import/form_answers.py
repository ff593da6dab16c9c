"""Builds the form of a case from the data of a legacy system. That system asked other questions, so answers may be
missing."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from chassis.domain.working_days import day_of
from chassis.formats.spreadsheets.cells import plain_code, word
from onehall.contracts.identity_documents import birth_date, recognized
from onehall.contracts.questions import kind_of
from services.cases.catalogue.applicant_facts import BIRTH_DATE, ID_NUMBER, MARK, NAME, PHONE, POSTAL_ADDRESS, Known
from services.cases.documents.prefilling.form_fill import fill, fitting
from services.cases.integrations.legacy_import import value_parsers
from services.cases.integrations.legacy_import.empty_value_markers import is_no_answer
from services.cases.integrations.legacy_import.legacy_case import LegacyCase
from services.cases.rules import validation

_SOURCE: Final = "former-system"
_ROUNDED_NUMBER: Final = re.compile(r"[0-9](?:\.[0-9]+)?E\+[0-9]{2}", re.IGNORECASE)
_YES: Final = ("是", "有", "true", "1", "yes", "y")
_NO: Final = ("否", "无", "false", "0", "no", "n")


def answers_of(legacy: LegacyCase, errors: list[str]) -> dict[str, Any]:
    """Return the answers that the item's form accepts. Add to `errors` what the files say and the form refuses."""
    item, given = legacy.item, dict[str, Any]()
    fields: Mapping[str, Any] = item.description["form"]["properties"]
    for name, raw in legacy.answers.items():
        if name not in fields:
            errors.append(f"form.{name}: {item.code} has no such field. Its fields are {', '.join(fields)}")
            continue
        if _is_date(fields[name], raw) and is_no_answer(raw, is_birth="birth" in name):
            continue
        if isinstance(raw, str) and _ROUNDED_NUMBER.fullmatch(raw):
            errors.append(f"form.{name}: a spreadsheet has rounded this number; export it as text")
            continue
        found = fitting(item, name, _meant(fields[name], raw))
        if found is None:
            errors.append(f"form.{name}: {item.code} does not accept this answer{_choices(fields[name])}")
        else:
            given |= found
    known = Known(_SOURCE, dict(_facts(legacy)))
    filled = {name: value for name, (value, _) in fill(item, [known], given, None).items()}
    return validation.only_asked(filled | given, item.validator)


def _facts(legacy: LegacyCase) -> Iterator[tuple[str, Any]]:
    cells = legacy.row.values
    yield NAME, legacy.name
    yield ID_NUMBER, legacy.document
    document = recognized(legacy.document)
    if document and (born := birth_date(*document)):
        yield BIRTH_DATE, born.isoformat()
    # the phone may be that of somebody who has applied for the applicant
    contact = value_parsers.name(str(cells.get("contact_name", legacy.name)))
    if "contact_mobile" in cells and contact and is_same_name(contact, legacy.name):
        yield PHONE, plain_code(str(cells["contact_mobile"]))
    if "address" in cells:
        yield POSTAL_ADDRESS, cells["address"]


def _is_date(field: Mapping[str, Any], value: object) -> bool:
    return kind_of(field) == "date" and isinstance(value, str)


def _meant(field: Mapping[str, Any], raw: Any) -> Any:
    """Return the answer for a word that the form shows for it, such as `female` for 女."""
    if not isinstance(raw, str):
        return raw
    if _is_date(field, raw) and (at := value_parsers.moment(raw)):
        return day_of(at).isoformat()
    if field.get(MARK) in (PHONE, ID_NUMBER):
        return plain_code(raw)
    if kind_of(field) == "yes-no":
        return True if raw.casefold() in _YES else False if raw.casefold() in _NO else raw
    labels: Mapping[str, Mapping[str, str]] = field.get("x-labels", {})
    return next((code for code, names in labels.items() if word(raw) in map(word, names.values())), raw)


def _choices(field: Mapping[str, Any]) -> str:
    choices = field.get("enum")
    return f"; explain their words in `values`: {', '.join(map(str, choices))}" if choices else ""
