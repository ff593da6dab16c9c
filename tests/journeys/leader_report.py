"""What a leader reads about the journeys: page, PDF and workbook count every case once, and name nobody."""

from __future__ import annotations

import io
from typing import Any

from openpyxl import Workbook, load_workbook
from pypdf import PdfReader

from tests.journeys.browser import Browser, translate
from tests.journeys.city import REGION, City
from tests.support.servers.processes import wait_until

_FILED = """
    SELECT to_char(submitted_at AT TIME ZONE 'Asia/Shanghai', 'YYYY-MM') AS month, count(*),
        count(*) FILTER (WHERE channel IN ('web', 'app'))
    FROM cases WHERE starts_with(region, %s) GROUP BY month ORDER BY month DESC LIMIT 1
"""
_ADDED = ("filed", "decided", "corrections", "documents_spared", "late")


def check_report(city: City, leader: Browser) -> None:
    [(month, filed, online)] = city.ledger.query("cases", _FILED, REGION)
    url = f"/report?month={month}"
    wait_until("the cases are counted", lambda: f"当月申报 {filed:,} 件" in leader.open(url).text)
    page = leader.open(url)
    pdf = PdfReader(io.BytesIO(_download(leader, f"/report.pdf?month={month}")))
    printed = "".join("".join(sheet.extract_text() for sheet in pdf.pages).split())
    assert f"当月申报{filed:,}件" in printed
    assert "东山镇" in printed

    # Documents are counted once a minute, and a few journeys take less.
    wait_until("the documents are counted", lambda: _count_spared(_open_workbook(leader, month)) is not None)
    book = _open_workbook(leader, month)
    for kind in ("department", "region"):
        columns = _read_columns(book[translate(f"figures.by-{kind}")])
        for figure in _ADDED:
            total, *rows = columns[translate(f"report-figure.{figure}")]
            assert total == sum(rows), f"{figure} by {kind}"
        assert columns[translate("report-figure.filed")][0] == filed
        assert columns[translate("report-figure.online_share")][0] == round(online / filed, 4)

    personal = city.ledger.query("cases", "SELECT number FROM cases")
    personal += city.ledger.query("identity", "SELECT name FROM accounts WHERE username LIKE %s", "user%")
    everything = f"{page.text}{printed}{[list(sheet.values) for sheet in book]}"
    assert [text for (text,) in personal if text and text in everything] == []


def _download(browser: Browser, url: str) -> bytes:
    return browser.http.get(url).raise_for_status().content


def _open_workbook(leader: Browser, month: str) -> Workbook:
    return load_workbook(io.BytesIO(_download(leader, f"/report.xlsx?month={month}")))


def _count_spared(book: Workbook) -> int | None:
    columns = _read_columns(book[translate("figures.by-department")])
    return columns[translate("report-figure.documents_spared")][0]


def _read_columns(sheet: Any) -> dict[str, list[Any]]:
    """Map each figure to its values in the report's month, whose column comes before that of the month before."""
    columns: dict[str, list[Any]] = {}
    for heading, *values in zip(*sheet.values, strict=True):
        columns.setdefault(heading.split()[0], values)
    return columns
