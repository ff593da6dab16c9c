"""The workbook by which a department pays. Its first sheet has only what can be paid, so nobody has to filter."""

from __future__ import annotations

from collections.abc import Sequence

from starlette.responses import Response

from chassis.domain.responses.offers import ExportedRow, Field
from chassis.formats.xlsx import workbooks
from gateway.files.download_names import dated_attachment
from gateway.i18n import Catalogue
from gateway.questions.answer_table import AnswerTable
from gateway.questions.unconfirmed_warnings import describe_unconfirmed
from gateway.web.page import Page


class Table:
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
        self._table = AnswerTable([translate(key) for key in keys], translate)

    def add(self, row: ExportedRow, fields: Sequence[Field]) -> None:
        translate = self._translate
        state = translate.word("offer-state", row["state"])
        if row.get("is_unreadable"):
            state = translate("granted-kind.unreadable")
        elif row["state"] == "granted" and not row["answers"]:
            state = translate("list-offer.withheld")
        has_account = translate("form.yes" if row["has_account"] else "form.no")
        if row["unconfirmed"]:
            warnings = describe_unconfirmed(row["unconfirmed"], translate)
            state = f"{translate('granted-kind.unconfirmed')}\n{warnings}"
        self._table.add([row["line"], row["name"], row["number"], state, row["case"], has_account], fields)

    def to_sheet(self) -> workbooks.Sheet:
        return self._table.to_sheet(self._name)


class ListWorkbook:
    def __init__(self, translate: Catalogue) -> None:
        self._granted = Table(translate.word("offer-state", "granted"), translate)
        self._others = Table(translate("list-offer.not-granted"), translate)
        self._to_check = Table(translate("granted-column.unconfirmed"), translate)

    def add(self, rows: Sequence[ExportedRow]) -> None:
        for row in rows:
            if row["unconfirmed"]:
                self._to_check.add(row, [*row["granted"], *row["answers"]])
            elif row["state"] == "granted":
                self._granted.add(row, [*row["granted"], *row["answers"]])
            else:
                self._others.add(row, row["listed"])

    def to_sheets(self) -> list[workbooks.Sheet]:
        sheets = [self._granted.to_sheet(), self._others.to_sheet()]
        unconfirmed = self._to_check.to_sheet()
        if unconfirmed.rows:
            sheets.append(unconfirmed)
        return sheets


async def send_workbook(page: Page, *sheets: workbooks.Sheet) -> Response:
    name = dated_attachment("offers", page.state.zone, "xlsx")
    headers = {"Cache-Control": "no-store", "Content-Disposition": name}
    return Response(await workbooks.workbook(*sheets), media_type=workbooks.MEDIA_TYPE, headers=headers)
