"""The report in words. The page and the PDF both print this, so they cannot disagree."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final
from zoneinfo import ZoneInfo

from chassis.domain.rating_publication import find_completion
from chassis.domain.working_days import day_of
from gateway.pages.report.attention import Concern, choose_concerns
from gateway.pages.report.figures import ALL, DECIDED, EXTERNAL, FILED, GOOD_RATE, KEY, LATE, ON_TIME, RATED, Figure
from gateway.pages.report.indicators import list_indicators
from gateway.pages.report.queries import Report, Row
from gateway.pages.report.trends import Trend, draw_trend, read_history

MAX_BARS: Final = 8


@dataclass(frozen=True, slots=True)
class Cell:
    """A figure beside that of the month before. `direction` is `up`, `down` or empty, and `verdict` is `better`,
    `worse` or empty."""

    value: str
    before: str
    direction: str
    verdict: str


@dataclass(frozen=True, slots=True)
class Tile:
    name: str
    cell: Cell


@dataclass(frozen=True, slots=True)
class KeyFigure(Tile):
    """`values` has one text for each of the report's `months`."""

    values: list[str]
    trend: Trend


@dataclass(frozen=True, slots=True)
class TableRow:
    name: str
    region: str
    cells: list[Cell]


@dataclass(frozen=True, slots=True)
class Table:
    title: str
    heading: str
    rows: list[TableRow]


@dataclass(frozen=True, slots=True)
class Bar:
    name: str
    percent: float
    cell: Cell


@dataclass(frozen=True, slots=True)
class Unranked:
    """A row whose share is published only as a bound, such as "≥69%"."""

    name: str
    bound: str


@dataclass(frozen=True, slots=True)
class Chart:
    title: str
    note: str
    bars: list[Bar]
    unranked_note: str
    unranked: list[Unranked]


@dataclass(frozen=True, slots=True)
class Definition:
    name: str
    text: str


@dataclass(frozen=True, slots=True)
class IndicatorRow:
    name: str
    value: str
    before: str
    definition: str


@dataclass(frozen=True, slots=True)
class Content:
    """`columns` name the cells of `total` and of every row. `first_month` and `last_month` label the trends."""

    title: str
    period: str
    summary: list[str]
    records: str
    warnings: list[str]
    key_figures: list[KeyFigure]
    other_figures: list[Tile]
    indicator_columns: list[str]
    indicators: list[IndicatorRow]
    months: list[str]
    first_month: str
    last_month: str
    concerns: list[Concern]
    concerns_note: str
    columns: list[str]
    total: TableRow
    ratings_note: str
    charts: list[Chart]
    tables: list[Table]
    definitions: list[Definition]
    as_of: str


def write_content(report: Report, zone: ZoneInfo) -> Content:
    translate = report.translate
    months = list(report.history)
    total = report.total
    groups = {"department": report.departments, "region": report.list_regions()}
    # a region's own services alone would repeat the total
    if len(groups["region"]) == 1 and not groups["region"][0].region:
        groups["region"] = []
    charts = [_draw(report, figure, kind, rows) for figure in (ON_TIME, GOOD_RATE) for kind, rows in groups.items()]
    concerns = choose_concerns(report)
    return Content(
        title=name_report(report),
        period=report.name_month(report.month),
        summary=_summarise(report),
        records=_summarise_records(report),
        warnings=_list_warnings(report),
        key_figures=[_write_key_figure(total, figure, report) for figure in KEY],
        other_figures=[
            Tile(translate(figure.label), _compare(total, figure, report))
            for figure in report.columns
            if figure not in KEY
        ],
        indicator_columns=[
            translate("report.indicator"),
            report.name_month(report.month),
            translate("report.before"),
            translate("report.definition"),
        ],
        indicators=_write_indicators(report),
        months=[report.name_month(month) for month in months],
        first_month=translate.short_month(months[0]),
        last_month=translate.short_month(months[-1]),
        concerns=concerns,
        concerns_note=_write_concerns_note(report, concerns),
        columns=[translate(figure.label) for figure in report.columns],
        total=_write_row(total, report),
        ratings_note=_write_ratings_note(report),
        charts=[chart for chart in charts if chart.bars or chart.unranked_note],
        tables=[
            Table(
                translate(f"figures.by-{kind}"), translate(f"figures.{kind}"), [_write_row(row, report) for row in rows]
            )
            for kind, rows in groups.items()
            if rows
        ],
        definitions=_list_definitions(report),
        as_of=translate("report.as-of", at=translate.moment(report.cases["as_of"], zone)),
    )


def name_report(report: Report) -> str:
    if report.cases["region"] is None:
        return report.translate("report.title")
    return report.translate("report.title-in-region", region=report.region_name)


def _summarise(report: Report) -> list[str]:
    """Return a line about the month, and one about today."""
    total = report.total
    counts = {figure.name: total.current.format(figure) for figure in (FILED, DECIDED, LATE)}
    lines = [report.translate("report.summary", decided_late=f"{total.current.decided_late:,}", **counts)]
    if report.is_recent and total.open:
        lines.append(report.translate("report.summary-open", open=f"{total.open:,}", overdue=f"{total.open_overdue:,}"))
    return lines


def _summarise_records(report: Report) -> str:
    records = report.cases.get("records")
    if not records:
        return ""
    current = records["current"]
    previous = records["previous"]
    return report.translate(
        "report.records",
        enquiries=f"{current['enquiries']:,}",
        failed=f"{current['failed']:,}",
        proofs=f"{current['proofs']:,}",
        enquiries_before=f"{previous['enquiries']:,}",
        proofs_before=f"{previous['proofs']:,}",
    )


def _list_warnings(report: Report) -> list[str]:
    warnings = []
    if report.cases["is_counting"]:
        warnings.append(report.translate("figures.counting"))
    if report.ratings is None:
        warnings.append(report.translate("report.no-ratings"))
    return warnings


def _write_concerns_note(report: Report, concerns: Sequence[Concern]) -> str:
    """Only a complete report may say that there is no problem."""
    if report.awaits_ratings(report.month):
        return report.translate("report.concerns-pending", day=_format_completion(report))
    if concerns or _list_warnings(report):
        return ""
    return report.translate("report.no-concerns")


def _write_ratings_note(report: Report) -> str:
    notes = []
    if report.total.current.smallest_count > 1:
        notes.append(report.translate("report.ratings-note"))
    if report.awaits_ratings(report.month):
        notes.append(report.translate("report.ratings-pending", day=_format_completion(report)))
    if report.ratings:
        notes.append(report.translate("report.places-apart"))
    return " · ".join(notes)


def _format_completion(report: Report) -> str:
    return report.translate.day(day_of(find_completion(report.month)).isoformat())


def _write_key_figure(total: Row, figure: Figure, report: Report) -> KeyFigure:
    return KeyFigure(
        name=report.translate(figure.label),
        cell=_compare(total, figure, report),
        values=[value.format(figure) for value in read_history(report, figure).values()],
        trend=draw_trend(report, figure),
    )


def _write_indicators(report: Report) -> list[IndicatorRow]:
    rows = []
    for indicator in list_indicators(report):
        value = indicator.value.format(indicator.figure)
        before = indicator.before.format(indicator.figure)
        rows.append(IndicatorRow(indicator.name, value, before, indicator.definition))
    return rows


def _write_row(row: Row, report: Report) -> TableRow:
    return TableRow(row.name, row.region, [_compare(row, figure, report) for figure in report.columns])


def _compare(row: Row, figure: Figure, report: Report) -> Cell:
    """Counts have no trend until they are complete: on the 3rd, every department would seem to have collapsed."""
    value, before = row.current.read(figure), row.previous.read(figure)
    texts = (value.format(figure), before.format(figure))
    is_incomplete = report.awaits_ratings(report.month) if figure is RATED else report.is_partial
    is_too_early = figure.unit == "count" and is_incomplete
    now, then = value.span, before.span
    if now is None or then is None or now.overlaps(then) or is_too_early or len(set(texts)) == 1:
        return Cell(*texts, direction="", verdict="")
    change = now.middle - then.middle
    verdict = ""
    if figure.better:
        verdict = "better" if change * figure.better > 0 else "worse"
    return Cell(*texts, direction="up" if change > 0 else "down", verdict=verdict)


def _draw(report: Report, figure: Figure, kind: str, rows: Sequence[Row]) -> Chart:
    """Rank the rows with the lowest shares, the lowest first. A bound says more about the size of a department than
    about its work, so it gets neither a rank nor a length."""
    translate = report.translate
    bars = []
    unranked = []
    for row in rows:
        share = row.current.read(figure)
        if share.span is not None:
            bars.append(Bar(row.name, round(share.span.middle * 100, 2), _compare(row, figure, report)))
        elif share.number is not None:
            unranked.append(Unranked(row.name, share.format(figure)))
    unranked_note = translate("report.unranked") if unranked else ""
    if len(unranked) > MAX_BARS:
        # To name only some of them would be a ranking, too.
        unranked_note = translate("report.unranked-many", count=len(unranked))
        unranked = []
    return Chart(
        title=f"{translate(figure.label)} · {translate(f'figures.by-{kind}')}",
        note=translate("report.lowest", count=MAX_BARS, total=len(bars)) if len(bars) > MAX_BARS else "",
        bars=sorted(bars, key=lambda bar: bar.percent)[:MAX_BARS],
        unranked_note=unranked_note,
        unranked=sorted(unranked, key=lambda row: row.name),
    )


def _list_definitions(report: Report) -> list[Definition]:
    translate = report.translate
    figures = (*ALL, EXTERNAL) if EXTERNAL in report.columns else ALL
    keys = [
        *((figure.label, figure.definition) for figure in figures),
        ("figures.open", "figure-definition.open"),
        ("report.overdue", "figure-definition.overdue"),
        ("report.late-decisions", "figure-definition.late-decisions"),
        ("report.attention", "figure-definition.attention"),
        ("report.history", "figure-definition.history"),
        ("figures.department", "figure-definition.department"),
        ("figures.region", "figure-definition.region"),
    ]
    definitions = [Definition(translate(name), translate(text)) for name, text in keys]
    if report.ratings and report.ratings["smallest_count"] > 1:
        rounded = translate("report.rounded", count=report.ratings["smallest_count"])
        definitions.append(Definition(translate("report.ratings"), rounded))
    return definitions
