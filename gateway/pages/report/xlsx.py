"""The report as an Excel workbook, with numbers that a spreadsheet can calculate with."""

from __future__ import annotations

from collections.abc import Sequence
from zoneinfo import ZoneInfo

from chassis.formats.xlsx.workbooks import Cell, Share, Sheet, workbook
from gateway.pages.report.content import write_content
from gateway.pages.report.figures import ALL, EXTERNAL, KEY, Figure, Value
from gateway.pages.report.indicators import list_indicators
from gateway.pages.report.queries import Report, Row
from gateway.pages.report.trends import read_history


async def to_xlsx(report: Report, zone: ZoneInfo) -> bytes:
    translate = report.translate
    content = write_content(report, zone)
    headings = [
        translate("report.attention"),
        translate("report.responsible"),
        translate("report.count"),
        translate("mend.unit"),
        translate("mend.why"),
    ]
    concerns: list[Sequence[Cell]] = [
        (concern.title, concern.responsible, concern.count, concern.unit, " ".join(concern.reasons))
        for concern in content.concerns
    ]
    if report.awaits_ratings(report.month):
        concerns.append((content.concerns_note, None, None, None, None))
    notes = [
        *((content.period, text) for text in (*content.summary, content.records, content.as_of) if text),
        *((definition.name, definition.text) for definition in content.definitions),
    ]
    return await workbook(
        Sheet(headings, concerns, translate("report.attention")),
        _make_sheet(report, "department", report.departments),
        _make_sheet(report, "region", report.list_regions()),
        Sheet([content.title, translate("figures.definitions")], notes, translate("figures.definitions")),
        # last, because programs that read the workbook may count on the positions of the others
        _make_history_sheet(report),
        _make_indicator_sheet(report, content.indicator_columns),
    )


def _make_sheet(report: Report, kind: str, rows: Sequence[Row]) -> Sheet:
    translate = report.translate
    months = [translate.month(month) for month in (report.month, report.cases["previous_month"])]
    headings = [translate(f"figures.{kind}")]
    headings += [f"{translate(figure.label)} {month}" for figure in ALL for month in months]
    if report.is_recent:
        headings += [translate("figures.open"), translate("report.overdue")]
    has_external = EXTERNAL in report.columns
    if has_external:
        headings += [f"{translate(EXTERNAL.label)} {month}" for month in months]
    lines = []
    for row in (report.total, *rows):
        cells: list[Cell] = [row.name]
        cells += [_to_cell(month.read(figure), figure) for figure in ALL for month in (row.current, row.previous)]
        if report.is_recent:
            cells += [row.open, row.open_overdue]
        if has_external:
            cells += [row.current.cases["external"], row.previous.cases["external"]]
        lines.append(cells)
    return Sheet(headings, lines, translate(f"figures.by-{kind}"))


def _make_history_sheet(report: Report) -> Sheet:
    translate = report.translate
    histories = {figure: read_history(report, figure) for figure in KEY}
    lines = []
    for month in report.history:
        cells: list[Cell] = [report.name_month(month)]
        cells += [_to_cell(histories[figure][month], figure) for figure in KEY]
        lines.append(cells)
    headings = [translate("figures.month"), *(translate(figure.label) for figure in KEY)]
    return Sheet(headings, lines, translate("report.history"))


def _make_indicator_sheet(report: Report, headings: Sequence[str]) -> Sheet:
    lines: list[Sequence[Cell]] = []
    for indicator in list_indicators(report):
        value = _to_cell(indicator.value, indicator.figure)
        before = _to_cell(indicator.before, indicator.figure)
        lines.append((indicator.name, value, before, indicator.definition))
    return Sheet(headings, lines, report.translate("report.indicators"))


def _to_cell(value: Value, figure: Figure) -> Cell:
    """A limit is a text, so that no formula takes it for the value."""
    if value.sign:
        return value.format(figure)
    if value.number is not None and figure.unit == "share":
        return Share(value.number)
    return value.number
