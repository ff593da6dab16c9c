"""Compares answers that count only once (`counts_once`), however they are spelled."""

from __future__ import annotations

import json
import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from onehall.contracts.invoice_codes import find_code_question
from onehall.contracts.questions import MAX_ROWS, Form, Question, kind_of
from onehall.contracts.questions.decimals import EXACT, number_of
from services.cases.rules import invoice_identity
from services.cases.rules.invoice_identity import Invoice

COUNTS_ONCE: Final = "countsOnce"
_AROUND_NUMBER: Final = re.compile(
    r"^(?:[\u4e00-\u9fff]{0,6}?(?:编号|編號|号码|號碼|票号|票號|单号|單號))?(?:number|no|nr|第)?0*(?=[0-9])"
    r"|(?<=[0-9])[号號]$"
)
"""Matches what people put around a number or leave out: a label such as "No." or 第…号, and leading zeros."""
_DIGITS: Final = re.compile(r"\d+")


def find_repeated_cells(
    form: Form, counted: Sequence[Mapping[str, Any]], answers: Mapping[str, Any]
) -> Iterator[tuple[list[Any], int]]:
    """Yield the path of each cell that repeats an earlier row, with the position of that row. The answers may be
    invalid, as in a draft."""
    for entry in counted:
        names = [name.split(".") for name in entry["answers"] if "." in name]
        if not names or not isinstance(rows := answers.get(names[0][0]), list):
            continue
        group = form.questions[names[0][0]]
        columns = [group.columns[column] for _, column in names]
        if len(columns) == 1 and may_have_code(columns[0].schema):
            repeats = _find_repeated_invoices(group, columns[0], rows)
        else:
            repeats = _find_equal_rows(columns, rows)
        for index, earlier in repeats:
            yield [group.name, index, columns[-1].name], earlier + 1


def _find_equal_rows(columns: Sequence[Question], rows: Sequence[Any]) -> Iterator[tuple[int, int]]:
    seen: dict[tuple[str, ...], list[int]] = {}
    for index, row in enumerate(rows):
        if not isinstance(row, dict):
            continue
        key = tuple(normalize_counted(row.get(column.name), column.schema) for column in columns)
        if not any(key):
            continue
        for earlier in seen.setdefault(key, []):
            if not any(_are_split_differently(row.get(c.name), rows[earlier].get(c.name)) for c in columns):
                yield index, earlier
                break
        seen[key].append(index)


def _find_repeated_invoices(group: Question, column: Question, rows: Sequence[Any]) -> Iterator[tuple[int, int]]:
    code_column = find_code_question(group.schema["items"]["properties"], column.name)
    seen: dict[str, list[tuple[int, Invoice]]] = {}
    for index, row in enumerate(rows[:MAX_ROWS]):
        if not isinstance(row, dict):
            continue
        answer = row.get(column.name)
        readings = read_invoice(answer, row.get(code_column))
        repeated = []
        for invoice in readings:
            for earlier, other in seen.get(invoice.number, ()):
                if invoice.may_be(other) and not _are_split_differently(answer, rows[earlier].get(column.name)):
                    repeated.append(earlier)
        if repeated:
            yield index, min(repeated)
        for invoice in readings:
            seen.setdefault(invoice.number, []).append((index, invoice))


def may_have_code(field: Mapping[str, Any]) -> bool:
    """Return whether the answers to a question can be the number of an invoice."""
    return (
        kind_of(field) != "id-number" and not get_kind(field.get("x-kind")).is_decimal and field.get("type") != "array"
    )


def read_invoice(answer: object, code_answer: object) -> list[Invoice]:
    """Return the readings of an invoice (`invoice_identity`). `code_answer` is from the code's own question."""
    number = normalize_answer(answer)
    if not number:
        return []
    readings = [Invoice(number, invoice_identity.read_code(code_answer))]
    if readings[0].code:
        # another claim may have both in one field, or each in the other's field
        joined = f"{code_answer} {answer}"
        readings.append(Invoice(normalize_answer(joined)))
        readings += invoice_identity.split_code(joined)
    if isinstance(answer, str):
        readings += invoice_identity.split_code(answer)
    return list(dict.fromkeys(readings))


def _are_split_differently(one: object, other: object) -> bool:
    """The parking spaces 1-11 and 11-1 have the same digits. That is enough to warn staff, but not to refuse a form."""
    if normalize_answer(one) != normalize_answer(other):
        return False
    ours = [part.lstrip("0") for part in _DIGITS.findall(unicodedata.normalize("NFKC", str(one)))]
    theirs = [part.lstrip("0") for part in _DIGITS.findall(unicodedata.normalize("NFKC", str(other)))]
    return len(ours) == len(theirs) and ours != theirs


def normalize_counted(answer: object, field: Mapping[str, Any]) -> str:
    if get_kind(field.get("x-kind")).is_decimal and (number := number_of(answer)) is not None:
        return f"{number.normalize(EXACT):f}"
    return normalize_answer(sorted(answer, key=str) if isinstance(answer, list) else answer)


def normalize_answer(answer: object) -> str:
    """Return an answer without what people write differently: upper and lower case, full-width characters, blanks,
    hyphens and other signs, a label before a number, and its leading zeros.

    A number keeps its sign and its point, since 12.5 is not 125."""
    if isinstance(answer, float) and answer.is_integer():
        answer = int(answer)
    if answer is not None and not isinstance(answer, str):
        return json.dumps(answer, sort_keys=True)
    # `casefold` may undo the first normalisation
    text = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", answer or "").casefold())
    return _AROUND_NUMBER.sub("", "".join(filter(str.isalnum, text)))
