"""The gateway notifies `identity` that it has started."""

import asyncio
from types import SimpleNamespace

from gateway.server import startup_report
from onehall.contracts.errors import ServiceUnavailable


def test_startup_report_is_retried_with_exponential_backoff(monkeypatch):
    pauses = []

    async def pause(seconds):
        pauses.append(seconds)

    async def call(*_):
        if len(pauses) < 7:
            raise ServiceUnavailable("identity")

    monkeypatch.setattr(startup_report, "asyncio", SimpleNamespace(sleep=pause))
    asyncio.run(startup_report.report_startup(SimpleNamespace(by=lambda _: SimpleNamespace(call=call))))
    assert pauses == [1, 2, 4, 8, 16, 30, 30]
