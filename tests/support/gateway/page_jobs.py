"""A browser whose long work always becomes a page job. Jobs only run while one of its methods does."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from typing import Any

import httpx2
import pytest

from gateway.rpc.calls import Call
from gateway.web.page_jobs import runner
from tests.support.gateway.fakes import BASE, GatewayClient
from tests.support.servers.processes import SLOW

_HEADERS = {"User-Agent": "Mozilla/5.0", "Accept": "text/html", "Accept-Language": "en", "Origin": BASE}


def coming_from(path: str) -> dict[str, str]:
    return _HEADERS | {"Referer": BASE + path}


class JobBrowser:
    def __init__(self, client: GatewayClient, loop: asyncio.Runner, patch: pytest.MonkeyPatch) -> None:
        self.client = client
        self._loop = loop
        self._patch = patch
        self._may_go_on = asyncio.Event()

    async def send(self, method: str, url: str, **options: Any) -> httpx2.Response:
        return await self.client._request(method, url, {"headers": _HEADERS} | options)

    def run[Result](self, requests: Coroutine[Any, Any, Result]) -> Result:
        return self._loop.run(requests)

    def request(self, method: str, url: str, **options: Any) -> httpx2.Response:
        return self.run(self.send(method, url, **options))

    def get(self, url: str, **options: Any) -> httpx2.Response:
        return self.request("GET", url, **options)

    def begin(self, method: str, url: str, **options: Any) -> str:
        """Return the URL of the job."""
        location = self.request(method, url, **options).headers["location"]
        assert location.startswith("/work/jobs/")
        return location

    def hold_at(self, name: str, count: int) -> None:
        """Let this RPC wait from its call number `count` on, until `finish`."""
        rpc = self.client.state.rpc
        send = rpc.send
        calls = []

        async def send_later(call: Call) -> Any:
            if call.name == name:
                calls.append(call)
                if len(calls) >= count:
                    await self._may_go_on.wait()
            return await send(call)

        self._may_go_on.clear()
        self._patch.setattr(rpc, "send", send_later)

    def wait_for_progress(self, url: str, done: int, total: int) -> str:
        async def poll() -> str:
            while True:
                page = await self.client._request("GET", url, {"headers": _HEADERS})
                assert "refresh" in page.headers, page.text
                if re.search(f'<progress[^>]* value="{done}" max="{total}"', page.text):
                    return page.text
                await asyncio.wait(self.client.state.jobs, timeout=runner.REPORT_SECONDS)

        return self._loop.run(asyncio.wait_for(poll(), SLOW))

    def finish(self) -> None:
        self._may_go_on.set()
        self.wait_for_end()

    def wait_for_end(self) -> None:
        async def wait() -> None:
            await asyncio.gather(*self.client.state.jobs, return_exceptions=True)

        self._loop.run(asyncio.wait_for(wait(), SLOW))

    def stop_gateway(self) -> None:
        for task in self.client.state.jobs:
            task.cancel()
        self.wait_for_end()


@contextmanager
def browsing_jobs(client: GatewayClient) -> Iterator[JobBrowser]:
    with pytest.MonkeyPatch.context() as patch, asyncio.Runner() as loop:
        patch.setattr(runner, "QUICK_SECONDS", 0)
        patch.setattr(runner, "REPORT_SECONDS", 0.05)
        yield JobBrowser(client, loop, patch)
