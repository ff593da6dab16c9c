"""Sending through a mail server that requires encryption and a login."""

from __future__ import annotations

import asyncio
import datetime as dt
import ipaddress
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from aiosmtpd.smtp import AuthResult, LoginPassword
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from pydantic import SecretStr, ValidationError

from services.notify.channels.base import Message, Unavailable
from services.notify.channels.mail import Mail, MailSettings
from services.notify.rendering import Text
from tests.support.fakes.smtp import Controller

AT = dt.datetime(2026, 3, 4, tzinfo=dt.UTC)
USER, PASSWORD = "onehall", "right"


class Mailbox:
    def __init__(self) -> None:
        self.senders: list[tuple[str, bool]] = []

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        is_encrypted = server.transport.get_extra_info("ssl_object") is not None
        self.senders.append((session.auth_data.login.decode(), is_encrypted))
        return "250 OK"


def authenticate(server: Any, session: Any, envelope: Any, mechanism: str, given: Any) -> AuthResult:
    is_right = isinstance(given, LoginPassword) and given.password == PASSWORD.encode()
    # without `handled=False`, aiosmtpd does not answer a wrong password at all
    return AuthResult(success=is_right, handled=False, auth_data=given)


@pytest.fixture(scope="module")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A self-signed certificate for 127.0.0.1, with its key in the same file."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "mail server of a test")])
    now = dt.datetime.now(dt.UTC)
    signed = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(1)
        .not_valid_before(now - dt.timedelta(days=1))
        .not_valid_after(now + dt.timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))]), critical=False)
        .sign(key, hashes.SHA256())
    )
    path = tmp_path_factory.mktemp("tls") / "server.pem"
    private = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    path.write_bytes(signed.public_bytes(serialization.Encoding.PEM) + private)
    return path


@pytest.fixture
def mailbox() -> Mailbox:
    return Mailbox()


@contextmanager
def serving(mailbox: Mailbox, certificate: Path, *, is_encrypted_at_once: bool) -> Iterator[int]:
    """Run a mail server that only accepts encrypted mails, and yield its port. The encryption begins with the first
    byte, or with the command STARTTLS."""
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(certificate)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    tls: dict[str, Any] = {"tls_context": context, "require_starttls": True, "auth_required": True}
    if is_encrypted_at_once:
        # without this, aiosmtpd accepts a login only after STARTTLS
        tls = {"ssl_context": context, "auth_require_tls": False}
    controller = Controller(mailbox, hostname="127.0.0.1", port=port, authenticator=authenticate, **tls)
    controller.start()
    try:
        yield port
    finally:
        controller.stop()


@pytest.fixture(params=[False, True], ids=["starttls", "tls"])
def settings(request: Any, mailbox: Mailbox, certificate: Path) -> Iterator[MailSettings]:
    """The settings for sending mails through a server that only accepts encrypted mails, after a login. Each test runs
    twice, once for each kind of encryption."""
    with serving(mailbox, certificate, is_encrypted_at_once=request.param) as port:
        yield settings_of(port, smtp_tls=request.param, smtp_starttls=not request.param)


def settings_of(port: int, **more: Any) -> MailSettings:
    known = {"environment": "local", "base_url": "https://hall.example", "mail_from": "no-reply@hall.example"}
    login = {"smtp_user": USER, "smtp_password": PASSWORD}
    return MailSettings(smtp_host="127.0.0.1", smtp_port=port, smtp_connections=1, **known | login | more)


def send(settings: MailSettings) -> None:
    async def send_one() -> None:
        mail = Mail(settings)
        try:
            await mail.send(Message("id", "wang@example.org", "en", Text("1", "2"), AT, "case.accepted"))
        finally:
            await mail.close()

    asyncio.run(send_one())


def test_mail_is_sent_over_tls_with_authentication(
    settings: MailSettings, mailbox: Mailbox, certificate: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The server has a certificate that the city has signed itself."""
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    send(settings)
    assert mailbox.senders == [(USER, True)]


@pytest.mark.slow
def test_failed_authentication_counts_as_an_outage(
    settings: MailSettings, mailbox: Mailbox, certificate: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    with pytest.raises(Unavailable):
        send(settings.model_copy(update={"smtp_password": SecretStr("wrong")}))
    assert mailbox.senders == []


def test_untrusted_certificate_gets_no_password(settings: MailSettings, mailbox: Mailbox) -> None:
    with pytest.raises(Unavailable, match="SSLCertVerificationError"):
        send(settings)
    assert mailbox.senders == []


@pytest.mark.parametrize(
    ("port", "more", "is_encrypted_at_once"),
    [
        (465, {}, True),
        # settings for port 587, in which only the port was changed
        (465, {"smtp_starttls": True}, True),
        (465, {"smtp_tls": False, "smtp_starttls": True}, False),
        (587, {"smtp_starttls": True}, False),
        (25, {}, False),
        (2465, {"smtp_tls": True}, True),
    ],
)
def test_tls_mode_defaults_from_the_port(port: int, more: dict[str, bool], is_encrypted_at_once: bool) -> None:
    assert settings_of(port, **more).is_encrypted_at_once is is_encrypted_at_once


def test_tls_and_starttls_together_are_rejected_at_startup() -> None:
    with pytest.raises(ValidationError, match="ONEHALL_SMTP_TLS and ONEHALL_SMTP_STARTTLS: set one of them to `false`"):
        settings_of(465, smtp_tls=True, smtp_starttls=True)
