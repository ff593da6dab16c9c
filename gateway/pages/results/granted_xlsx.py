"""The workbook of granted cases. Only its first sheet has new grants, so nobody has to filter before paying."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Final

from chassis.domain.responses.granted_cases import GrantedRow, GrantedRows, PaidAccount
from chassis.domain.responses.offers import Field
from chassis.formats.xlsx.workbooks import Amount, Cell, Sheet
from gateway.i18n import Catalogue
from gateway.questions.answer_table import AnswerTable
from gateway.questions.unconfirmed_warnings import describe_unconfirmed

_BEFORE_FIELDS: Final = ("kind", "unconfirmed", "case", "document", "issued-on", "revoked-on", "end-reason", "corrects")
_AFTER_FIELDS: Final = (
    *("situation", "concerned-name", "concerned-number", "granted-line", "valid-from", "valid-until"),
    *("amount", "period", "first-month", "last-month"),
    *("account-holder", "expected-holder", "account", "bank", "entered-by", "account-note"),
)
COLUMNS: Final = (*_BEFORE_FIELDS, *_AFTER_FIELDS)


class GrantedWorkbook:
    def __init__(self, translate: Catalogue) -> None:
        self._translate = translate
        self._new = _Table("granted-cases.sheet-new", translate)
        self._apart = _Table("granted-cases.sheet-apart", translate)

    def add(self, batch: GrantedRows) -> None:
        for row in batch["rows"]:
            if "collection" in row:
                # These words fit approvals, too, which other situations of the service may have.
                self._translate = self._translate.reworded(row["collection"])
        translate = self._translate
        for number in batch["withheld"]:
            self._apart.add({"kind": translate("granted-kind.withheld"), "case": number}, [])
        for row in batch["rows"]:
            cells = _make_cells(row, translate)
            if row["kind"] == "new":
                self._new.add(cells, row["fields"])
            else:
                self._apart.add(cells | {"kind": translate.word("granted-kind", row["kind"])}, row["fields"])

    def to_sheets(self) -> tuple[Sheet, Sheet]:
        return self._new.to_sheet(self._translate), self._apart.to_sheet(self._translate)


class _Table:
    """A sheet has only the columns that its rows use, so that the table of a licence has none about money."""

    def __init__(self, name_key: str, translate: Catalogue) -> None:
        self._name_key = name_key
        self._fields = AnswerTable([], translate)
        self._rows: list[Mapping[str, Cell]] = []
        self._used = {"case", "document", "issued-on"}

    def add(self, cells: Mapping[str, Cell], fields: Sequence[Field]) -> None:
        filled = {column: cell for column, cell in cells.items() if cell not in (None, "")}
        self._used.update(filled)
        self._rows.append(filled)
        self._fields.add([], fields)

    def to_sheet(self, translate: Catalogue) -> Sheet:
        stated = self._fields.to_sheet(translate(self._name_key, count=len(self._rows)))
        before = [column for column in _BEFORE_FIELDS if column in self._used]
        after = [column for column in _AFTER_FIELDS if column in self._used]
        rows = [
            [*map(cells.get, before), *values, *map(cells.get, after)]
            for cells, values in zip(self._rows, stated.rows, strict=True)
        ]
        title = partial(translate.word, "granted-column")
        return Sheet([*map(title, before), *stated.headings, *map(title, after)], rows, stated.name)


def _make_cells(row: GrantedRow, translate: Catalogue) -> dict[str, Cell]:
    cells: dict[str, Cell] = {
        "unconfirmed": describe_unconfirmed(row["unconfirmed"], translate),
        "case": row["case"],
        "document": row["document"],
        "issued-on": _parse_day(row["issued_on"]),
        "revoked-on": _parse_day(row["revoked_on"]),
        "end-reason": row["end_reason"] and translate.word("revocation", row["end_reason"]),
        "corrects": row["corrects"],
        "situation": translate.pick(row["situation"]),
        "concerned-name": row["concerned_name"],
        "concerned-number": row["concerned_number"],
        "granted-line": row["granted_line"],
        "valid-from": _parse_day(row["valid_from"]),
        "valid-until": _parse_day(row["valid_until"]),
    }
    if payment := row["payment"]:
        cells["amount"] = Amount(payment["amount"])
        cells["period"] = translate.word("granted-period", payment["period"])
        cells["first-month"] = payment["first_month"]
        cells["last-month"] = payment["last_month"]
    if account := row["account"]:
        cells["account-holder"] = account["holder"]
        cells["expected-holder"] = account["expected_holder"]
        cells["account"] = account["number"]
        cells["bank"] = account["bank"]
        cells["entered-by"] = translate.word("granted-entered-by", account["entered_by"] or "unknown")
        cells["account-note"] = _describe_doubts(account, translate)
    if row["lacks_account"]:
        cells["account-note"] = translate("granted-cases.no-account")
    return cells


def _describe_doubts(account: PaidAccount, translate: Catalogue) -> str:
    notes = []
    if not account["holder"]:
        notes.append(translate("granted-cases.unchecked-holder"))
    if account["is_half_replaced"]:
        notes.append(translate("granted-cases.half-replaced"))
    if account["is_statement"]:
        notes.append(translate("granted-cases.unseen-account"))
    return "\n".join(notes)


def _parse_day(iso: str | None) -> date | None:
    return date.fromisoformat(iso) if iso else None
