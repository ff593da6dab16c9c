"""Passwords and one-time codes leave the machine only over TLS, unless the operator switches it off."""

from __future__ import annotations

import asyncio
import os
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Sink

from services.notify.channels.base import Unavailable
from services.notify.channels.mail import Mail, MailSettings
from services.notify.channels.smpp import SmppSettings
from tests.support.repository import ROOT
from tests.support.servers.debian_servers import free_port

KNOWN: dict[str, Any] = {"environment": "production", "base_url": "https://hall.example"}
SENDER = "no-reply@hall.example"
HOSTS = [
    ("smtp.example", True),
    ("relay", True),
    ("10.20.0.5", True),
    ("127.example", True),
    ("127.0.0.1", False),
    ("::1", False),
    ("localhost", False),
    ("mail-sink", False),
]


@pytest.fixture
def plain_server(monkeypatch: pytest.MonkeyPatch) -> Iterator[int]:
    """Yield the port of a mail server without TLS, to which every host name leads."""
    server = Controller(Sink(), hostname="127.0.0.1", port=free_port())
    server.start()
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *arguments: resolve("127.0.0.1", *arguments))
    yield server.port
    server.stop()


def greet(port: int, **more: Any) -> None:
    settings = MailSettings(smtp_host="smtp.example", smtp_port=port, mail_from=SENDER, **KNOWN, **more)
    asyncio.run(Mail(settings).check_health())


def test_a_mail_server_without_tls_is_used_only_if_the_operator_says_so(
    plain_server: int, caplog: pytest.LogCaptureFixture
) -> None:
    with pytest.raises(Unavailable, match="SMTPNotSupportedError"):
        greet(plain_server)
    assert "ONEHALL_SMTP_STARTTLS=false" in caplog.text
    greet(plain_server, smtp_starttls=False)


@pytest.mark.parametrize(("host", "is_encrypted"), HOSTS)
def test_the_sender_and_alertmanager_have_the_same_default(host: str, is_encrypted: bool, tmp_path: Path) -> None:
    assert MailSettings(smtp_host=host, mail_from=SENDER, **KNOWN).requires_starttls is is_encrypted
    given = {"ONEHALL_SMTP_HOST": host, "ONEHALL_SMTP_PORT": "25", "ONEHALL_MAIL_FROM": SENDER}
    given |= {"ONEHALL_ALERTS_TO": SENDER, "PATH": os.environ["PATH"]}
    # `true` stands for Alertmanager, so the script only writes the configuration
    subprocess.run(["sh", ROOT / "deploy/prometheus/alertmanager.sh", "true", tmp_path], env=given, check=True)
    receivers = yaml.safe_load((tmp_path / "alertmanager.yml").read_text())["receivers"]
    assert receivers[-1]["email_configs"][0]["require_tls"] is is_encrypted


@pytest.mark.parametrize(
    ("host", "chosen", "is_encrypted"),
    [("smsc.example", None, True), ("smsc.example", False, False), ("127.0.0.1", None, False), ("::1", True, True)],
)
def test_an_smsc_on_another_machine_needs_tls(host: str, chosen: bool | None, is_encrypted: bool) -> None:
    assert SmppSettings(smpp_host=host, smpp_tls=chosen, **KNOWN).requires_tls is is_encrypted


@pytest.mark.parametrize("file", [".env.example", "deploy/k8s/base/onehall.env"])
def test_no_example_switches_tls_off(file: str) -> None:
    assert "TLS=false" not in (ROOT / file).read_text()
