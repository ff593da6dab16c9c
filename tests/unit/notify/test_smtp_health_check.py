"""SMTP health check: while there is nothing to send, the sender checks the mail server: seldom while it works, and soon
again after a failure."""

from __future__ import annotations

import asyncio

import pytest

from chassis.observability import dependency_health
from services.notify.channels.base import Away
from services.notify.sender import smtp_health_check

PART = dependency_health.provider("test-mail")


class Server:
    name = "test-mail"

    def __init__(self, answers: list[str]) -> None:
        self.answers, self.looks = answers, 0
        self.is_seen_to_work = asyncio.Event()

    async def look(self) -> None:
        answer = self.answers[min(self.looks, len(self.answers) - 1)]
        self.looks += 1
        if answer != "there":
            raise Away(answer)
        self.is_seen_to_work.set()


def test_after_a_failure_it_is_looked_at_again_soon(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(smtp_health_check, "AGAIN_SECONDS", 0.0)
    server = Server(["refuses-connections", "refuses-connections", "there"])

    async def play() -> None:
        task = asyncio.create_task(smtp_health_check.keep_looking([server]))
        async with asyncio.timeout(10):
            await server.is_seen_to_work.wait()
            for _ in range(20):
                await asyncio.sleep(0)
        task.cancel()

    asyncio.run(play())
    assert server.looks == 3, "a server that works is not checked again so soon"
    sight = dependency_health.seen()[PART]
    assert sight is not None
    assert sight.fault is None
