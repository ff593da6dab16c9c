"""Makes Excel workbooks (.xlsx).

This needs much more of a processor than a page: 50,000 rows take five to ten seconds. So a subprocess does it
(`writer_process.py`), and nobody else waits.
"""

from __future__ import annotations

import asyncio
import json
import sys
from collections.abc import AsyncIterable, AsyncIterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime, time
from pathlib import Path
from typing import Any, Final, NamedTuple, cast

from chassis.formats import temp_dirs
from chassis.formats.xlsx.cell_types import AMOUNT, DAY, PRECISE_SHARE, QUANTITY, SHARE, TIME


class Share(float):
    """A part of a whole, such as 0.25. The workbook shows it as a percentage."""


class Amount(float):
    """A sum of money. The workbook shows at least two decimals."""


class Quantity(float):
    """A number that somebody has entered. The workbook shows its decimals, and no comma, since it may be a year."""


Cell = str | int | float | date | datetime | None
"""A text stays a text, whatever it looks like. A time is written without its time zone, because workbooks know none."""

Row = Sequence[Cell]
Line = Mapping[str, Any] | Sequence[Row]
"""What the process gets: the name and the headings of the next sheet, or rows of the present one."""

MEDIA_TYPE: Final = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_ROOT: Final = Path(__file__).parents[3]
_BATCH_SIZE: Final = 500
_BEFORE_THE_FIRST_DAY: Final = date(1899, 12, 30).toordinal()
_SECONDS_PER_DAY: Final = 24 * 60 * 60

_SHORT: Final = 2_000
"""A workbook with at most so many rows is ready in less than a second. It does not wait for longer ones."""

# a process that writes a long workbook needs up to 100 MB in the folder for temporary files
_SLOTS: Final = asyncio.Semaphore(2)
_SHORT_SLOTS: Final = asyncio.Semaphore(2)


class Sheet(NamedTuple):
    """A table of a workbook. People read its `name` on the tab, where Excel allows 31 characters."""

    headings: Sequence[str]
    rows: Sequence[Row]
    name: str


async def workbook(*sheets: Sheet) -> bytes:
    async def lines() -> AsyncIterator[Line]:
        for headings, rows, name in sheets:
            yield {"name": name, "headings": headings}
            for begin in range(0, len(rows), _BATCH_SIZE):
                yield rows[begin : begin + _BATCH_SIZE]

    return await _build(lines())


async def long_workbook(headings: Sequence[str], parts: AsyncIterable[Sequence[Row]], name: str) -> bytes:
    """Return a workbook whose rows arrive in parts, so that they are never all in memory. If getting them fails, there
    is no workbook."""

    async def lines() -> AsyncIterator[Line]:
        yield {"name": name, "headings": headings}
        async for rows in parts:
            yield rows

    return await _build(lines())


async def _build(lines: AsyncIterator[Line]) -> bytes:
    begun, is_short = await _begin(lines)
    async with _SHORT_SLOTS if is_short else _SLOTS:
        with temp_dirs.folder() as folder:
            return await _run_process(folder, begun, lines)


async def _run_process(folder: str, begun: Sequence[Line], others: AsyncIterator[Line]) -> bytes:
    command = (sys.executable, "-m", "chassis.formats.xlsx.writer_process")
    # the environment of the gateway is left out, since it has passwords
    process = await asyncio.create_subprocess_exec(
        *command, cwd=_ROOT, env={"TMPDIR": folder}, stdin=asyncio.subprocess.PIPE, stdout=asyncio.subprocess.PIPE
    )
    try:
        return await _exchange(process, begun, others)
    finally:
        if process.returncode is None:
            with suppress(ProcessLookupError):
                process.kill()
            await process.wait()


async def _begin(lines: AsyncIterator[Line]) -> tuple[list[Line], bool]:
    """Read lines until they have more than `_SHORT` rows. Return these lines, and whether the input has ended."""
    begun, count = [], 0
    async for line in lines:
        begun.append(line)
        count += 0 if isinstance(line, Mapping) else len(line)
        if count > _SHORT:
            return begun, False
    return begun, True


async def _exchange(process: asyncio.subprocess.Process, begun: Sequence[Line], others: AsyncIterator[Line]) -> bytes:
    stdin, stdout = cast(asyncio.StreamWriter, process.stdin), cast(asyncio.StreamReader, process.stdout)
    # if the process has ended, its code says so below
    with suppress(BrokenPipeError, ConnectionResetError):
        for line in begun:
            await _send(stdin, line)
        async for line in others:
            await _send(stdin, line)
        stdin.close()
    content = await stdout.read()
    if code := await process.wait():
        raise RuntimeError(f"the process that writes workbooks has ended with {code}")
    return content


async def _send(stdin: asyncio.StreamWriter, line: Line) -> None:
    stdin.write(await asyncio.to_thread(_encode, line))
    await stdin.drain()


def _encode(line: Line) -> bytes:
    if isinstance(line, Mapping):
        return f"{json.dumps(line)}\n".encode()
    # row by row, because `json.dumps` holds the GIL until it returns
    rows = [json.dumps([_sent(cell) for cell in row]) for row in line]
    return f"[{','.join(rows)}]\n".encode()


def _sent(cell: Cell) -> Any:
    """Return a cell as `writer_process.write` takes it. For a workbook, a day is a number."""
    if isinstance(cell, datetime):
        seconds = (datetime.combine(date.min, cell.time()) - datetime.combine(date.min, time())).total_seconds()
        return [TIME, cell.toordinal() - _BEFORE_THE_FIRST_DAY + round(seconds) / _SECONDS_PER_DAY]
    if isinstance(cell, date):
        return [DAY, cell.toordinal() - _BEFORE_THE_FIRST_DAY]
    if isinstance(cell, Amount):
        return [AMOUNT, cell]
    if isinstance(cell, Quantity):
        return [QUANTITY, cell]
    if isinstance(cell, Share):
        # one late case among thousands must not read as none
        is_near_end = 0 < cell < 0.001 or 0.999 < cell < 1
        return [PRECISE_SHARE if is_near_end else SHARE, cell]
    return cell
