"""The download of granted cases begins before their rows are read."""

from __future__ import annotations

import asyncio
from typing import Any

import httpx2
import pytest
from starlette.types import Message, Receive, Scope, Send

from chassis.domain.responses.granted_cases import BATCH_SIZE
from onehall.contracts.errors import NotPermitted
from tests.support.gateway.sessions import signed_in

URL = "/work/granted/export.xlsx?item=dog&from=2026-11-01&until=2026-11-30"
FOUND = {"item_name": {"zh-Hans": "养犬登记"}, "numbers": [str(number) for number in range(BATCH_SIZE + 1)]}
NO_ROWS: dict[str, Any] = {"rows": [], "withheld": []}


def download(batches: list[Any], steps: list[str]) -> None:
    """Add to `steps` each batch that is read, and what the browser gets."""

    def read_rows(*_: object) -> object:
        steps.append("rows")
        batch = batches.pop(0)
        if isinstance(batch, Exception):
            raise batch
        return batch

    _, gateway = signed_in({"cases.list_granted_cases": FOUND, "cases.list_granted_rows": read_rows}, roles=["officer"])

    async def app(scope: Scope, receive: Receive, send: Send) -> None:
        async def record(message: Message) -> None:
            if message["type"] == "http.response.start":
                steps.append(str(message["status"]))
            else:
                steps.append("content" if message.get("more_body") else "end")
            await send(message)

        await gateway.app(scope, receive, record)

    client = httpx2.AsyncClient(transport=httpx2.ASGITransport(app), base_url=gateway.base_url, cookies=gateway.cookies)
    asyncio.run(client.get(URL))


def test_the_browser_gets_the_headers_before_the_first_row_is_read() -> None:
    steps: list[str] = []
    download([NO_ROWS, NO_ROWS], steps)
    assert steps == ["200", "rows", "rows", "content", "end"]


def test_a_failure_aborts_the_download_so_that_no_part_looks_like_the_whole() -> None:
    steps: list[str] = []
    with pytest.raises(RuntimeError):
        download([NO_ROWS, NotPermitted("export_cases")], steps)
    assert steps == ["200", "rows", "rows"]
