"""The rules of duplicate detection: answers that count only once (`counts_once` of a service item). This module uses no
database."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from onehall.contracts.invoice_codes import find_code_question
from onehall.contracts.questions import MAX_ROWS, cell_key, kind_of
from services.cases.catalogue.counted_questions import list_counting_rules, list_replaced_questions
from services.cases.rules.counted_answers import may_have_code, normalize_counted, read_invoice
from services.cases.rules.invoice_identity import is_code_and_number

_TEXT_VERSION: Final = 4
"""The version of `Counted.text`. Raise it whenever this module or `rules.counted_answers` makes another text of the
same answers: older cases are then read again."""
_SEPARATOR: Final = re.compile("[,，、;；和及\n]")
_MIN_NUMBER_LENGTH: Final = 6
_BEFORE_CODE: Final = "\1"
_ANY_CODE: Final = "*"


@dataclass(frozen=True, slots=True)
class Counted:
    """Answers that together count only once. `answers` are the keys of their fields or cells. `text` is the same
    for all spellings of the same answers, and for no others."""

    answers: tuple[str, ...]
    text: str
    is_invoice: bool = False
    """They identify something other than a person."""

    def list_stored_texts(self) -> list[str]:
        """Hashes can only be tested for equality. So an invoice with a code is also stored as "with any code"."""
        number, _, code = self.text.partition(_BEFORE_CODE)
        if code:
            return [self.text, number + _BEFORE_CODE + _ANY_CODE]
        return [self.text]

    def list_searched_texts(self) -> list[str]:
        """Return the stored texts of the same answers: equal numbers match, unless both have codes that differ."""
        number, _, code = self.text.partition(_BEFORE_CODE)
        if code:
            return [self.text, number]
        if self.is_invoice:
            return [self.text, number + _BEFORE_CODE + _ANY_CODE]
        return [self.text]


def counted_in(item: Mapping[str, Any], form: Mapping[str, Any]) -> Iterator[Counted]:
    """Yield the answers in a form that count only once. `item` is the description of the service item."""
    for each in list_counting_rules(item):
        what = _name_series(item, each)
        for answers in (*_by_row(item, each["answers"], form), *_by_listed_number(item, each["answers"], form)):
            for text in _list_texts(item, answers, form):
                yield Counted(tuple(answers), f"{what}\0{text}", _is_invoice(item, each))


def _list_texts(item: Mapping[str, Any], answers: Mapping[str, Any], form: Mapping[str, Any]) -> list[str]:
    """An invoice has a text for each of its readings."""
    key = next(iter(answers))
    if len(answers) > 1 or not may_have_code(_field_of(item, key)):
        values = [normalize_counted(answer, _field_of(item, name)) for name, answer in answers.items()]
        return ["\0".join(values)] if any(values) else []
    texts = []
    for invoice in read_invoice(answers[key], _find_code(item, key, form)):
        if invoice.code:
            texts.append(invoice.number + _BEFORE_CODE + invoice.code)
        else:
            texts.append(invoice.number)
    return texts


def _find_code(item: Mapping[str, Any], key: str, form: Mapping[str, Any]) -> object:
    """Return the answer to the question for the code of the invoice whose number has this key, if there is one."""
    name, *cell = key.split("-")
    fields = item.get("form", {}).get("properties", {})
    if not cell:
        return form.get(find_code_question(fields, name) or "")
    code_column = find_code_question(fields[name]["items"]["properties"], cell[-1])
    if code_column is None:
        return None
    for row in form[name][:MAX_ROWS]:
        if isinstance(row, dict) and cell_key(name, row.get("id", ""), cell[-1]) == key:
            return row.get(code_column)
    return None


def list_invoice_series(item: Mapping[str, Any]) -> dict[str, int]:
    """Return how many answers make up an invoice, by the name under which the item counts it."""
    rules = list_counting_rules(item)
    return {_name_series(item, rule): len(rule["answers"]) for rule in rules if _is_invoice(item, rule)}


def asks_part_of_invoice(item: Mapping[str, Any], filed: Mapping[str, Any]) -> bool:
    """Return whether the `filed` version asks only some of the questions that now make up one of the item's invoices.
    The same invoice then has another text."""
    for rule in list_counting_rules(item):
        asked = [_find_question(filed, name) is not None for name in rule["answers"]]
        if _is_invoice(item, rule) and any(asked) and not all(asked):
            return True
    return False


def restate_invoices(counted: Iterable[Counted], series: Mapping[str, int]) -> Iterator[Counted]:
    """Yield invoices as other questions would have counted them (`list_invoice_series`)."""
    for invoice in counted:
        values = invoice.text.split("\0")[1:]
        for name, length in series.items():
            if invoice.is_invoice and length == len(values):
                yield replace(invoice, text="\0".join((name, *values)))


def _name_series(item: Mapping[str, Any], rule: Mapping[str, Any]) -> str:
    """Equal answers to different questions are not the same, unless the items say so."""
    return rule.get("shared_as") or "/".join((item["code"], *rule["answers"]))


def _is_invoice(item: Mapping[str, Any], rule: Mapping[str, Any]) -> bool:
    for name in rule["answers"]:
        field = _find_question(item, name)
        if not field or kind_of(field) != "id-number":
            return True
    return False


def _find_question(item: Mapping[str, Any], name: str) -> Mapping[str, Any] | None:
    """`name` is that of a question, or of a column (`invoices.number`)."""
    group, _, column = name.partition(".")
    field: Mapping[str, Any] | None = item.get("form", {}).get("properties", {}).get(group)
    if field and column:
        field = field.get("items", {}).get("properties", {}).get(column)
    return field


def _by_row(item: Mapping[str, Any], names: Sequence[str], form: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the answers by their keys: once, or for each row if some names are columns (`invoices.number`)."""
    columns = {name: name.partition(".")[2] for name in names if "." in name}
    if not columns:
        yield {name: form.get(name) for name in names}
        return
    group = next(iter(columns)).partition(".")[0]
    if _find_question(item, group) is None:
        # this item asks for a text in place of the table, and the form is of another district or version
        return
    # the form may be a draft, or of a version in which this was no group
    for row in form[group][:MAX_ROWS] if isinstance(form.get(group), list) else ():
        if isinstance(row, dict) and any(row.get(column) not in (None, "") for column in columns.values()):
            cells = {name: (cell_key(group, row.get("id", ""), each), row.get(each)) for name, each in columns.items()}
            yield dict(cells.get(name, (name, form.get(name))) for name in names)


def _by_listed_number(
    item: Mapping[str, Any], names: Sequence[str], form: Mapping[str, Any]
) -> Iterator[dict[str, Any]]:
    """A stored case or an API client may list the numbers of a table's column in one text."""
    group, _, column = names[0].partition(".")
    if len(names) > 1 or not column:
        return
    for name in list_replaced_questions(item, group):
        if isinstance(form.get(name), str):
            for number in _split_numbers(form[name]):
                yield {name: number}


def _split_numbers(text: str) -> list[str]:
    """A blank or a slash separates long numbers. A short piece, such as a year, counts only with the rest."""
    numbers: list[str] = []
    for part in _SEPARATOR.split(text):
        words = part.replace("/", " ").split()
        long_words = [word for word in words if len(word) >= _MIN_NUMBER_LENGTH]
        numbers += _join_codes(long_words)
        if long_words != words:
            numbers.append(part)
    return [number for number in numbers if any(map(str.isdigit, number))]


def _join_codes(words: Sequence[str]) -> list[str]:
    """On its own, a code would match every other invoice of its batch."""
    invoices: list[str] = []
    for word in words:
        if invoices and is_code_and_number(invoices[-1], word):
            invoices[-1] += f" {word}"
        else:
            invoices.append(word)
    return invoices


def _field_of(item: Mapping[str, Any], key: str) -> Mapping[str, Any]:
    """Look a schema up without building the item's `Form`, since a backfill does this for every case."""
    name, *cell = key.split("-")
    field: Mapping[str, Any] = item.get("form", {}).get("properties", {}).get(name, {})
    return field["items"]["properties"][cell[-1]] if cell else field


def rule_of(item: Mapping[str, Any]) -> str:
    """Return a short hash of the item's `counts_once`. It changes when the item names other answers."""
    rules = json.dumps([_TEXT_VERSION, list_counting_rules(item)], sort_keys=True)
    return hashlib.sha256(rules.encode()).hexdigest()[:8]
