"""The gateway notifies `identity` that it has started."""

import asyncio
from types import SimpleNamespace

from contracts.errors import ServiceUnavailable
from gateway import startup_report


def test_a_start_before_identity_is_told_soon_and_then_ever_more_rarely(monkeypatch):
    pauses = []

    async def pause(seconds):
        pauses.append(seconds)

    async def call(*_):
        if len(pauses) < 7:
            raise ServiceUnavailable("identity")

    monkeypatch.setattr(startup_report, "asyncio", SimpleNamespace(sleep=pause))
    asyncio.run(startup_report.note_start(SimpleNamespace(by=lambda _: SimpleNamespace(call=call))))
    assert pauses == [1, 2, 4, 8, 16, 30, 30]
