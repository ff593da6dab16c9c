"""Excel workbooks: openpyxl and LibreOffice read each cell as what it is."""

import asyncio
import io
import shutil
import tempfile
from collections.abc import AsyncIterator
from datetime import date, datetime
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.worksheet.worksheet import Worksheet

from chassis.formats import temp_dirs
from chassis.formats.xlsx.workbooks import Cell, Row, Share, Sheet, long_workbook, workbook
from onehall.contracts.errors import ServiceUnavailable
from tests.support.checks.workbooks import by_libreoffice, opened

TEXTS = [
    *("202603020000000015", "007", "1,5", "12%", "1E5", "2026-11-02", "11/2", "TRUE", "#N/A", "nan"),
    *("=1+1", '=HYPERLINK("https://evil.example","x")', "+86 571 1234", "-1", "@SUM(A1)", "＝1", "'quoted"),
    *("https://example.org/a?b=1&c=2", "mailto:a@example.org", "internal:Sheet1!A1", "{=1}"),
    *(" two  spaces ", "first\nsecond", "<b>&amp;</b>", "𠮷野家 🙂", "长" * 300),
]
NOON = datetime.fromisoformat("2026-11-02 12:30:59")
VALUES: list[Cell] = [0, 1234567, -3, 2.5, date(2026, 11, 2), NOON, Share(0.123), None]


def made(headings: list[str], *rows: Row) -> bytes:
    return asyncio.run(workbook(Sheet(headings, rows, "Rows")))


def require_cells(sheet: Worksheet) -> None:
    texts = [cell for (cell,) in sheet.iter_rows(min_row=2, max_col=1)]
    assert [cell.value for cell in texts] == TEXTS
    assert {cell.data_type for cell in texts} == {"s"}
    assert not any(cell.hyperlink for cell in texts)
    values = [cell for (cell,) in sheet.iter_rows(min_row=2, min_col=2, max_col=2)][: len(VALUES)]
    assert [cell.value for cell in values] == [*VALUES[:4], datetime.fromisoformat("2026-11-02"), *VALUES[5:]]
    assert [cell.data_type for cell in values] == [*"nnnn", *"dd", *"nn"]
    assert values[1].number_format == "#,##0"
    assert values[6].number_format == "0.0%"


def all_cells() -> list[Row]:
    values = VALUES + [None] * (len(TEXTS) - len(VALUES))
    return list(zip(TEXTS, values, strict=True))


def test_a_share_is_not_displayed_as_all_or_none_unless_it_is() -> None:
    formats = {0: "0.0%", 0.0004: "0.00%", 0.001: "0.0%", 0.999: "0.0%", 0.9995: "0.00%", 0.9999: "0.00%", 1: "0.0%"}
    sheet = opened(made(["share"], *([Share(share)] for share in formats)))
    assert {cell.value: cell.number_format for (cell,) in sheet.iter_rows(min_row=2)} == formats


def test_cells_keep_their_values_and_types() -> None:
    require_cells(opened(made(["=text", "value"], *all_cells())))


@pytest.mark.long
def test_libreoffice_reads_the_same(tmp_path: Path) -> None:
    sheet = by_libreoffice(made(["=text", "value"], *all_cells(), ["_x0041_"]), tmp_path)
    assert sheet.cell(sheet.max_row, 1).value == "_x0041_", "this is how workbooks write the letter A"
    sheet.delete_rows(sheet.max_row)
    require_cells(sheet)


def test_the_sheet_can_be_read_filtered_and_printed() -> None:
    sheet = opened(made(["办件编号", "n"], ["短", 1], ["长" * 20, 2], ["长" * 400, 3]))
    assert sheet["A1"].value == "办件编号"
    assert sheet.freeze_panes == "A2"
    assert sheet.auto_filter.ref == "A1:B4"
    assert sheet.column_dimensions["A"].width > 50 > 12 > sheet.column_dimensions["B"].width > 6
    assert (sheet["A2"].alignment.wrap_text, sheet["A4"].alignment.wrap_text) == (None, True)
    assert sheet.print_title_rows == "$1:$1"
    assert sheet.print_options.gridLines
    assert (sheet.page_setup.fitToHeight, sheet.page_setup.orientation) == (0, "landscape")
    assert opened(made(["办件编号"])).max_row == 1


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("a\x00b\x1b[31m\x0bc", "ab[31mc"),
        ("one\r\ntwo\tthree", "one\ntwo\tthree"),
        ("half \ud83d of it \ufffe\uffff", "half  of it "),
        ("x" * 40_000, "x" * 32_766 + "…"),
        ("🙂" * 20_000, "🙂" * 16_383 + "…"),
    ],
)
def test_no_text_breaks_the_file(text: str, read: str) -> None:
    assert opened(made([text], [text]))["A2"].value == read


def test_failing_row_source_aborts_the_export_and_its_process(monkeypatch: pytest.MonkeyPatch) -> None:
    started: list[Any] = []
    start = asyncio.create_subprocess_exec

    async def noted(*command: Any, **more: Any) -> Any:
        started.append(await start(*command, **more))
        return started[-1]

    async def parts() -> AsyncIterator[list[Row]]:
        for _ in range(5):
            yield [["1"]] * 1_000
        raise ServiceUnavailable("cases")

    monkeypatch.setattr(asyncio, "create_subprocess_exec", noted)
    with pytest.raises(ServiceUnavailable):
        asyncio.run(long_workbook(["number"], parts(), "Rows"))
    assert started[0].returncode is not None, "its process still runs"


def test_each_sheet_has_its_own_columns() -> None:
    file = asyncio.run(workbook(Sheet(["a"], [[1]] * 600, "件数"), Sheet(["b", "c"], [["x", 2]], "Days")))
    book = load_workbook(io.BytesIO(file))
    assert book.sheetnames == ["件数", "Days"]
    assert [sheet.auto_filter.ref for sheet in book] == ["A1:A601", "A1:B2"]
    assert [list(sheet.values)[1] for sheet in book] == [(1,), ("x", 2)]


@pytest.mark.slow
def test_a_short_workbook_does_not_wait_for_long_ones() -> None:
    more, begun = asyncio.Event(), asyncio.Semaphore(0)

    async def parts() -> AsyncIterator[list[Row]]:
        yield [["1"]] * 3_000
        begun.release()
        await more.wait()

    async def run() -> None:
        long_ones = [asyncio.create_task(long_workbook(["n"], parts(), "Rows")) for _ in range(2)]
        for _ in long_ones:
            await begun.acquire()
        third = asyncio.create_task(long_workbook(["n"], parts(), "Rows"))
        assert opened(await asyncio.wait_for(workbook(Sheet(["n"], [["1"]], "Rows")), 60)).max_row == 2
        assert begun.locked(), "the third long workbook has begun, too"
        more.set()
        assert [opened(made).max_row for made in await asyncio.gather(*long_ones, third)] == [3_001] * 3

    asyncio.run(run())


def test_a_cancelled_export_leaves_no_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))

    async def run() -> None:
        async def parts() -> AsyncIterator[list[Row]]:
            # the pipe takes only so much, so the process has written rows long before the end
            for _ in range(200):
                yield [["张三"]] * 1_000
                if any(file.is_file() and file.stat().st_size for file in tmp_path.rglob("*")):
                    export.cancel()

        export = asyncio.create_task(long_workbook(["name"], parts(), "Rows"))
        await export

    with pytest.raises(asyncio.CancelledError):
        asyncio.run(run())
    assert list(tmp_path.iterdir()) == []


def test_temp_dirs_of_a_killed_gateway_are_removed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    with temp_dirs.folder() as in_use:
        Path(in_use, "rows").write_text("张三")
        shutil.copytree(in_use, f"{in_use}-abandoned")
        temp_dirs.remove_abandoned()
        assert list(tmp_path.glob("*/*")) == [Path(in_use, "rows")]
