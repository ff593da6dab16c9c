"""The workbook by which a department pays. Only its first sheet has what was granted, so nobody has to filter."""

from __future__ import annotations

from collections.abc import Sequence

from starlette.responses import Response

from chassis.formats.xlsx import workbooks
from gateway.files.download_names import dated_attachment
from gateway.i18n import Catalogue
from gateway.pages.offers.layout import title_with_unit
from gateway.questions.answer_text import answer_in_words
from gateway.web.page import Page
from onehall.contracts.responses.offers import ExportedRow, Field


class Table:
    """Collects rows, whose columns may differ because cases were filed under several versions of a form."""

    def __init__(self, name: str, translate: Catalogue) -> None:
        self._name = name
        self._translate = translate
        keys = (
            "list-offer.line",
            "list-offer.name",
            "list-offer.number",
            "list-offer.state",
            "list-offer.case",
            "list-offer.has-account",
        )
        self._headings = [translate(key) for key in keys]
        self._columns: dict[tuple[str, str], int] = {}
        self._rows: list[list[workbooks.Cell]] = []
        self._statements: list[str] = []

    def add(self, row: ExportedRow, fields: Sequence[Field]) -> None:
        translate = self._translate
        values = {self._find_column(field): self._to_cell(field) for field in fields}
        state = translate.word("offer-state", row["state"])
        if row["state"] == "granted" and not row["answers"]:
            state = translate("list-offer.withheld")
        has_account = translate("form.yes" if row["has_account"] else "form.no")
        first: list[workbooks.Cell] = [row["line"], row["name"], row["number"], state, row["case"], has_account]
        self._rows.append([*first, *map(values.get, range(len(self._columns)))])
        stated = [translate.pick(field["title"]) for field in fields if field.get("is_statement")]
        self._statements.append(translate("list.comma").join(stated))

    def to_sheet(self) -> workbooks.Sheet:
        """Statements are named in a last column, because a mark in the cell would spoil a card number."""
        headings = [*self._headings, *(title for _, title in self._columns)]
        if not any(self._statements):
            return workbooks.Sheet(headings, self._rows, self._name)
        rows = [
            [*row, *[None] * (len(headings) - len(row)), stated]
            for row, stated in zip(self._rows, self._statements, strict=True)
        ]
        return workbooks.Sheet([*headings, self._translate("statement.column")], rows, self._name)

    def _find_column(self, field: Field) -> int:
        title = title_with_unit(self._translate.pick(field["title"]), self._translate.pick(field.get("unit")))
        return self._columns.setdefault((field["name"], title), len(self._columns))

    def _to_cell(self, field: Field) -> workbooks.Cell:
        if field["format"] == "amount":
            return workbooks.Amount(field["value"])
        return answer_in_words(field | {"unit": None}, self._translate)


async def send_workbook(page: Page, *sheets: workbooks.Sheet) -> Response:
    name = dated_attachment("offers", page.state.zone, "xlsx")
    headers = {"Cache-Control": "no-store", "Content-Disposition": name}
    return Response(await workbooks.workbook(*sheets), media_type=workbooks.MEDIA_TYPE, headers=headers)
