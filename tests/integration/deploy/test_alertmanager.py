"""Alerts reach somebody: Debian's Alertmanager, started as Compose and a local platform start it, writes real mails."""

from __future__ import annotations

import json
import os
import shutil
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from email import message_from_bytes, policy
from email.message import EmailMessage
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import mkdtemp
from threading import Thread
from typing import Any

import httpx2
import pytest
import trustme
from aiosmtpd.smtp import SMTP, Envelope, Session

from cli.local.state import ROOT
from deploy.check import prometheus
from tests.support.fakes.smtp import Controller
from tests.support.servers.debian_servers import free_port, require_installed, running
from tests.support.servers.processes import wait_until

PROGRAM = Path(shutil.which("prometheus-alertmanager") or "/usr/bin/prometheus-alertmanager")
TO = "on-call@hall.example"


class Post:
    """The mails that a mail server has received from Alertmanager, and the alerts that it has posted to a webhook
    (`webhooks`) and to the heartbeat monitor (`heartbeats`)."""

    def __init__(self) -> None:
        self.mails: list[EmailMessage] = []
        self.webhooks: list[dict[str, Any]] = []
        self.heartbeats: list[dict[str, Any]] = []

    async def handle_DATA(self, _server: SMTP, _session: Session, envelope: Envelope) -> str:  # noqa: N802
        assert envelope.rcpt_tos == [TO]
        self.mails.append(message_from_bytes(envelope.content or b"", policy=policy.default))  # type: ignore[arg-type]
        return "250 OK"


@pytest.fixture
def post() -> Post:
    return Post()


@pytest.fixture
def alertmanager(post: Post, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """Start Alertmanager, and yield its URL."""
    mail = Controller(post, hostname="127.0.0.1", port=free_port())
    with running_alertmanager(post, mail, monkeypatch) as url:
        yield url


@contextmanager
def running_alertmanager(
    post: Post, mail: Controller, monkeypatch: pytest.MonkeyPatch, **settings: str
) -> Iterator[str]:
    """Start Alertmanager with these settings, and the servers to which it sends. Normally it waits for more alerts of
    the same kind before it sends any. Here it does not."""
    require_installed("prometheus-alertmanager", PROGRAM)

    class WebhookHandler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            payload = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            (post.heartbeats if self.path.endswith("/heart") else post.webhooks).append(payload)
            self.send_response(200)
            self.end_headers()

        def log_message(self, *_: object) -> None: ...

    # not in pytest's own folder, which only root may open
    whole = Path(mkdtemp(prefix="onehall-alerts-"))
    own, port, folder = whole / "rules", free_port(), whole / "state"
    shutil.copytree(ROOT / "deploy" / "prometheus", own)
    configuration = own / "alertmanager.yml"
    configuration.write_text(configuration.read_text().replace("group_wait: 30s", "group_wait: 1s"))
    folder.mkdir()
    if "SSL_CERT_FILE" in settings:
        settings["SSL_CERT_FILE"] = shutil.copy(settings["SSL_CERT_FILE"], whole)
    receiver = ThreadingHTTPServer(("127.0.0.1", 0), WebhookHandler)
    Thread(target=receiver.serve_forever, daemon=True).start()
    mail.start()
    settings = {
        "ONEHALL_ALERTS_TO": TO,
        "ONEHALL_ALERTS_URL": f"http://127.0.0.1:{receiver.server_port}/",
        "ONEHALL_ALERTS_HEARTBEAT_URL": f"http://127.0.0.1:{receiver.server_port}/heart",
        "ONEHALL_MAIL_FROM": "City Hall's watch <noreply@hall.example>",
        "ONEHALL_SMTP_HOST": "127.0.0.1",
        "ONEHALL_SMTP_PORT": str(mail.port),
        **settings,
    }
    for name, value in settings.items():
        monkeypatch.setenv(name, value.replace("RECEIVER", f"127.0.0.1:{receiver.server_port}"))
    command = ["sh", own / "alertmanager.sh", PROGRAM, folder]
    command += [f"--web.listen-address=127.0.0.1:{port}", "--cluster.listen-address="]
    url = f"http://127.0.0.1:{port}"
    try:
        with running(command, whole, folder / "alertmanager.yml", lambda: is_ready(url)):
            yield url
    finally:
        mail.stop()
        receiver.shutdown()
        receiver.server_close()
        shutil.rmtree(whole)


def version() -> tuple[int, ...]:
    output = subprocess.run([PROGRAM, "--version"], capture_output=True, text=True, check=True).stdout
    return tuple(int(part) for part in output.split()[2].split(".")[:2])


def is_ready(url: str) -> bool:
    try:
        return httpx2.get(f"{url}/-/ready").is_success
    except httpx2.TransportError:
        return False


def fire(url: str, alert: str, **labels: str) -> None:
    """Send an alert as Prometheus does."""
    rule = next(rule for rule in prometheus.alerts(ROOT) if rule["alert"] == alert)
    labels = {"alertname": alert, "severity": rule["labels"]["severity"], **labels}
    annotations = {"summary": f"{alert} of {labels.get('process', 'all')}", "runbook": rule["annotations"]["runbook"]}
    sent = [{"labels": labels, "annotations": annotations, "startsAt": datetime.now(UTC).isoformat()}]
    httpx2.post(f"{url}/api/v2/alerts", json=sent).raise_for_status()


@pytest.mark.slow
def test_an_alert_sends_one_mail_with_the_process_and_the_runbook(alertmanager: str, post: Post) -> None:
    fire(alertmanager, "ProcessMissing", process="relay-cases")
    wait_until("a mail has come", lambda: post.mails)
    wait_until("the address has got it, too", lambda: post.webhooks)
    # only the first alert is reported, because the others follow from it
    fire(alertmanager, "NoRelayLeader", process="relay-cases", source="cases")
    fire(alertmanager, "MailPending", process="sender-notify")
    wait_until("the next mail has come", lambda: len(post.mails) > 1)

    first, second = post.mails
    assert first["Subject"] == "ProcessMissing of relay-cases"
    assert first.get_body(("html",)) is None
    text = first.get_body(("plain",))
    assert text is not None
    assert "What to do: docs/operate/run/runbook.md#processmissing" in text.get_content()
    assert second["Subject"] == "MailPending of sender-notify"
    assert post.webhooks[0]["commonLabels"]["process"] == "relay-cases"


@pytest.mark.slow
def test_the_heartbeat_reaches_only_its_monitor_also_through_a_proxy(
    post: Post, monkeypatch: pytest.MonkeyPatch
) -> None:
    mail = Controller(post, hostname="127.0.0.1", port=free_port())
    # these hosts do not exist, and the receiver acts as the proxy
    urls = {
        "ONEHALL_ALERTS_URL": "http://alerts.invalid/",
        "ONEHALL_ALERTS_HEARTBEAT_URL": "http://watch.invalid/heart",
    }
    proxy = {"http_proxy": "", "HTTP_PROXY": "http://RECEIVER", "no_proxy": "127.0.0.1"}
    with running_alertmanager(post, mail, monkeypatch, **urls, **proxy) as alertmanager:
        fire(alertmanager, "AlertingWorks")
        wait_until("it is heard", lambda: post.heartbeats)
        fire(alertmanager, "ProcessMissing", process="relay-cases")
        wait_until("a mail and a webhook have come", lambda: post.mails and post.webhooks)
    assert [mail["Subject"] for mail in post.mails] == ["ProcessMissing of relay-cases"]
    assert {each["commonLabels"]["alertname"] for each in post.webhooks} <= {"ProcessMissing"}


@pytest.mark.slow
@pytest.mark.parametrize("is_usual_port", [True, False])
def test_a_mail_server_with_implicit_tls_gets_the_mail(
    is_usual_port: bool, post: Post, webhook_ca: trustme.CA, webhook_ca_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Tencent's and Alibaba's mail servers do so. The sender has a Chinese name, as in most halls."""
    require_installed("prometheus-alertmanager", PROGRAM)
    if is_usual_port and os.geteuid() != 0:
        pytest.skip("only root may listen on port 465")
    if not is_usual_port and version() < (0, 31):
        pytest.skip("before version 0.31, Alertmanager begins with TLS on port 465 only")
    encryption = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    webhook_ca.issue_cert("127.0.0.1").configure_cert(encryption)
    mail = Controller(post, hostname="127.0.0.1", port=465 if is_usual_port else free_port(), ssl_context=encryption)
    sender = {"ONEHALL_MAIL_FROM": "市民服务中心 <noreply@hall.example>", "SSL_CERT_FILE": str(webhook_ca_file)}
    # on port 465 people often keep the setting for port 587
    encrypted = {"ONEHALL_SMTP_STARTTLS": "true"} if is_usual_port else {"ONEHALL_SMTP_TLS": "true"}
    with running_alertmanager(post, mail, monkeypatch, **sender, **encrypted) as url:
        fire(url, "ProcessMissing", process="relay-cases")
        wait_until("a mail has come", lambda: post.mails)
    assert post.mails[0]["From"] == "noreply@hall.example"
