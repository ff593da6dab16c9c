"""CSV export (RFC 4180) of a list of cases, streamed page by page: the whole list is never in memory."""

from __future__ import annotations

from collections.abc import AsyncIterator, Mapping
from datetime import datetime
from typing import Any, Final
from zoneinfo import ZoneInfo

from chassis.formats.spreadsheets.csv_writer import Identifier, lines, write_file
from gateway.i18n import Catalogue
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from onehall.contracts.actors import Actor

COLUMNS: Final = (
    *("number", "item", "item_name", "department", "handled_by", "region", "kind", "channel", "status", "decision"),
    *("submitted_at", "updated_at", "due", "due_on", "statutory_due_on", "answer_by"),
)
_TIMES: Final = ("submitted_at", "updated_at")


Pages = AsyncIterator[list[dict[str, Any]]]


async def stream(pages: Pages, translate: Catalogue, zone: ZoneInfo) -> AsyncIterator[bytes]:
    """Yield the list of cases as lines of a CSV file.

    If an RPC fails, the download is aborted, so that nobody takes a part for the whole list.
    """
    yield write_file([COLUMNS])
    async for rows in pages:
        yield lines([cells(row, translate, zone) for row in rows]).encode()


async def read_pages(rpc: Rpc, actor: Actor, filters: Mapping[str, Any], begin: str | None, end: str | None) -> Pages:
    """Yield the pages of the list from the cursor `begin` to the cursor `end`, or to the end of the list."""
    cursor, is_over = begin, False
    while not is_over:
        page = await rpc.by(actor).call(cases.list_case_rows, dict(filters), cursor, end)
        yield page["items"]
        cursor, is_over = page["next"], page["next"] is None


def cells(row: Mapping[str, Any], translate: Catalogue, zone: ZoneInfo) -> list[object]:
    values = {name: row.get(name) for name in COLUMNS} | {"item_name": translate.pick(row.get("item_name"))}
    values |= {name: _local(str(values[name]), zone) for name in _TIMES if values[name]}
    return [Identifier(values.pop("number")), *values.values()]


def _local(iso: str, zone: ZoneInfo) -> str:
    """Return a time in the region's time zone, in the one format that every spreadsheet reads as a time. Spreadsheets
    know no time zones: in UTC, a case that was filed before eight in the morning would have the date of the day
    before."""
    return datetime.fromisoformat(iso).astimezone(zone).strftime("%Y-%m-%d %H:%M:%S")
