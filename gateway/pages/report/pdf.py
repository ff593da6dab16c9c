"""The report as a PDF. Its first page is enough for a reader with two minutes."""

from __future__ import annotations

from dataclasses import asdict
from zoneinfo import ZoneInfo

from gateway.pages.report.content import write_content
from gateway.pages.report.queries import Report
from gateway.printing import printer, templates
from gateway.printing.typesetting import script_of


async def to_pdf(report: Report, zone: ZoneInfo) -> bytes:
    """Raise `RenderingFailed`."""
    translate = report.translate
    year, month = map(int, report.month.split("-"))
    data = {
        **script_of(translate),
        **asdict(write_content(report, zone)),
        "site": translate("site.name"),
        "day": {"year": year, "month": month, "day": 1},
        "words": {
            "attention": translate("report.attention"),
            "responsible": translate("report.responsible"),
            "key-figures": translate("report.key-figures"),
            "other-figures": translate("report.other-figures"),
            "indicators": translate("report.indicators"),
            "history": translate("report.history"),
            "month": translate("figures.month"),
            "before": translate("report.before"),
            "charts": translate("report.charts"),
            "table-note": translate("report.table-note"),
            "definitions": translate("figures.definitions"),
        },
    }
    return await printer.render(data, templates.LEADER_REPORT)
