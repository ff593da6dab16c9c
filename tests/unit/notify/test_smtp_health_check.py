"""SMTP health check: while there is nothing to send, the sender checks the mail server: seldom while it works, and soon
again after a failure."""

from __future__ import annotations

import asyncio

import pytest

from chassis.diagnostics import impact
from chassis.diagnostics.findings import Finding, State
from chassis.observability import dependency_health
from services.notify.channels.base import Unavailable
from services.notify.channels.mail import Mail, MailSettings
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


def advise(fault: str) -> str:
    return Finding(State.WRONG, "part-fails", {"part": "provider mail", "fault": fault}).find_remedy("en") or ""


def test_operators_are_not_advised_to_start_a_mail_server_that_answers() -> None:
    async def refuse(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(b"554 No service for you\r\n")
        writer.close()

    async def check() -> None:
        async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
            port = server.sockets[0].getsockname()[1]
            await Mail(MailSettings.model_construct(smtp_host="127.0.0.1", smtp_port=port)).check_health()

    with pytest.raises(Unavailable) as refused:
        asyncio.run(check())
    assert refused.value.reason == "greeting 554"
    for fault in (refused.value.reason, "login 535", "sender 553", "552"):
        assert advise(fault).startswith("The mail server is running")
        assert impact.error_text_of("provider mail", fault) == "part-fails.mail-refused"
    assert "certificate" in advise("SSLCertVerificationError")
    assert advise("ConnectionRefusedError").startswith("Start the mail server")
