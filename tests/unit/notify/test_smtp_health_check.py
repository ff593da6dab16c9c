"""SMTP health check: while there is nothing to send, the sender checks the mail server: seldom while it works, and soon
again after a failure."""

from __future__ import annotations

import asyncio

import pytest

from chassis.observability import dependency_health
from services.notify.channels.base import Unavailable
from services.notify.sender import smtp_health_check

PART = dependency_health.provider("test-mail")


class Server:
    name = "test-mail"

    def __init__(self, answers: list[str]) -> None:
        self.answers, self.checks = answers, 0
        self.is_seen_to_work = asyncio.Event()

    async def check_health(self) -> None:
        outcome = self.answers[min(self.checks, len(self.answers) - 1)]
        self.checks += 1
        if outcome != "there":
            raise Unavailable(outcome)
        self.is_seen_to_work.set()


def test_health_check_is_retried_soon_after_a_failure(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(smtp_health_check, "AGAIN_SECONDS", 0.0)
    server = Server(["refuses-connections", "refuses-connections", "there"])

    async def scenario() -> None:
        task = asyncio.create_task(smtp_health_check.run_health_checks([server]))
        async with asyncio.timeout(10):
            await server.is_seen_to_work.wait()
            for _ in range(20):
                await asyncio.sleep(0)
        task.cancel()

    asyncio.run(scenario())
    assert server.checks == 3, "a server that works is not checked again so soon"
    observation = dependency_health.statuses()[PART]
    assert observation is not None
    assert observation.fault is None
