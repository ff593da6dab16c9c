"""Sends mails over SMTP. Connections are pooled, and stay open while there are mails to send."""

from __future__ import annotations

import asyncio
import logging
import smtplib
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from typing import Self

from pydantic import Field, SecretStr, model_validator

from chassis.config.settings import ProcessSettings
from chassis.net.tls_default import is_tls_default
from onehall.contracts.certificates import system_authorities
from services.notify.channels.base import Interrupted, Message, NotSent, Refused, Unanswered, Unavailable
from services.notify.channels.bounce_address import bounce_address
from services.notify.channels.mail_mime import address_of, compose
from services.notify.channels.smtp_connection import RESPONSE_SECONDS, SmtpConnection, TlsSmtpConnection
from services.notify.channels.smtp_errors import classify_recipient_refusal, classify_response, classify_sender_refusal

log = logging.getLogger(__name__)

_UNCHECKED_SECONDS = 2.0
"""How long a connection may be idle and still be used without a check. After a longer time, it is tried first, because
the server may have closed it."""

_IDLE_SECONDS = 10.0
"""After how many seconds a connection that is not used is closed."""

_TLS_PORT = 465

_NON_ASCII_OPTIONS = ("SMTPUTF8", "BODY=8BITMIME")
"""SMTP options that are sent with a mail if one of its addresses is not ASCII (RFC 6531, section 3.4). The server must
support them."""


class MailSettings(ProcessSettings):
    smtp_host: str = Field(description="the mail server")
    smtp_port: int = Field(default=25, ge=1, le=65535, description="the mail server's port")
    smtp_user: str = Field(default="", description="the user name, if the mail server requires a login")
    smtp_password: SecretStr = Field(default=SecretStr(""), description="the password of `ONEHALL_SMTP_USER`")
    smtp_starttls: bool | None = Field(
        default=None,
        description=(
            "`false`: send the password and emails without encryption. If it is not set, STARTTLS and a valid "
            "certificate are required, except with implicit TLS, on loopback and for Compose's `mail-sink`"
        ),
    )
    smtp_tls: bool | None = Field(
        default=None,
        description=(
            "`true`: encrypt with implicit TLS, and check the server's certificate. If it is not set, this is done on "
            "port 465 only"
        ),
    )
    mail_from: str = Field(
        pattern=r"@[^@\s]+$|@[^@\s]+>$", description="the sender that people see, an email address or `Name <address>`"
    )
    bounce_address: str = Field(
        default="",
        pattern=r"^$|^[A-Za-z0-9._-]+@[A-Za-z0-9.-]+$",
        description=(
            "the email address for bounces ([how](docs/operate/connect/email.md#bounces)). The mailbox of "
            "`bounces@hall.example` must also "
            "accept emails to `bounces+…@hall.example`. Without it, bounces go to `ONEHALL_MAIL_FROM`"
        ),
    )
    smtp_connections: int = Field(
        default=4, ge=1, le=100, description="how many connections to the mail server may be open at the same time"
    )
    mail_a_minute: int | None = Field(
        default=None, ge=1, description="how many emails the mail server accepts in a minute, if it has such a limit"
    )

    @model_validator(mode="after")
    def _require_one_encryption(self) -> Self:
        if self.smtp_tls and self.smtp_starttls:
            raise ValueError("ONEHALL_SMTP_TLS and ONEHALL_SMTP_STARTTLS: set one of them to `false`")
        return self

    @property
    def is_encrypted_at_once(self) -> bool:
        """Whether a connection uses TLS from its first byte on, instead of switching to it later (RFC 8314, section
        3.3)."""
        return self.smtp_port == _TLS_PORT if self.smtp_tls is None else self.smtp_tls

    @property
    def requires_starttls(self) -> bool:
        """Whether a connection that begins without TLS must switch to it."""
        if self.smtp_starttls is None:
            return is_tls_default(self.smtp_host)
        return self.smtp_starttls


class Mail:
    """Sends mails through the mail server that the settings name. Each connection has a thread, because smtplib blocks
    while it waits for a response."""

    name = "mail"
    sends_notifications = True

    def __init__(self, settings: MailSettings) -> None:
        self._settings = settings
        self.max_concurrent = settings.smtp_connections
        self.per_minute = settings.mail_a_minute
        # twice as many, because codes do not wait for the connections of other mails
        self._threads = ThreadPoolExecutor(2 * self.max_concurrent, thread_name_prefix="smtp")
        self._idle: list[tuple[SmtpConnection, float]] = []
        self._closing: asyncio.TimerHandle | None = None

    async def send(self, message: Message) -> None:
        loop = asyncio.get_running_loop()
        if self._closing is None:
            self._closing = loop.call_later(_IDLE_SECONDS, self._close_idle, loop)
        await loop.run_in_executor(self._threads, self._send, message)

    async def check_health(self) -> None:
        """Health check of the mail server: connect, and end the connection again. Raise `Unavailable` if the server
        does not respond, or refuses our account."""
        await asyncio.get_running_loop().run_in_executor(self._threads, self._greet)

    def _greet(self) -> None:
        smtp = self._open()
        try:
            smtp.ehlo_or_helo_if_needed()
        except smtplib.SMTPHeloError as error:
            raise Unavailable(f"greeting {error.smtp_code}") from error
        except (smtplib.SMTPException, OSError) as error:
            raise Unavailable(type(error).__name__) from error
        finally:
            _quit(smtp)

    async def close(self) -> None:
        if self._closing is not None:
            self._closing.cancel()
        for smtp, _ in self._idle:
            _quit(smtp)
        self._idle.clear()
        self._threads.shutdown()

    def _close_idle(self, loop: asyncio.AbstractEventLoop) -> None:
        """Close the connections that were idle for too long. This repeats itself as long as there are idle
        connections."""
        # the newest connection is always used first, so the oldest ones are in front
        while self._idle and time.monotonic() - self._idle[0][1] >= _IDLE_SECONDS:
            self._threads.submit(_quit, self._idle.pop(0)[0])
        self._closing = loop.call_later(_IDLE_SECONDS, self._close_idle, loop) if self._idle else None

    def _send(self, message: Message) -> None:
        mail = compose(self._settings.mail_from, message)
        smtp = self._connection()
        try:
            deliver(smtp, self._envelope_sender(message.id), message.address, mail)
        except Unavailable, Interrupted:
            smtp.close()
            raise
        except NotSent:
            self._idle.append((smtp, time.monotonic()))
            raise
        except BaseException:
            smtp.close()
            raise
        self._idle.append((smtp, time.monotonic()))

    def _envelope_sender(self, delivery_id: str) -> str:
        """Return the address to which this mail bounces if it cannot be delivered. Without the setting
        `bounce_address`, it is the sender that people see."""
        address = self._settings.bounce_address
        return bounce_address(address, delivery_id) if address else address_of(self._settings.mail_from)

    def _connection(self) -> SmtpConnection:
        try:
            smtp, since = self._idle.pop()
        except IndexError:
            return self._open()
        # some servers hang up after they have refused a mail
        if smtp.sock is not None and time.monotonic() - since < _UNCHECKED_SECONDS:
            return smtp
        try:
            if smtp.noop()[0] == 250:
                return smtp
        except smtplib.SMTPException, OSError:
            pass
        smtp.close()
        return self._open()

    def _open(self) -> SmtpConnection:
        settings = self._settings
        smtp: SmtpConnection | None = None
        try:
            if settings.is_encrypted_at_once:
                smtp = TlsSmtpConnection(
                    settings.smtp_host, settings.smtp_port, timeout=RESPONSE_SECONDS, context=self._tls
                )
            else:
                smtp = SmtpConnection(settings.smtp_host, settings.smtp_port, timeout=RESPONSE_SECONDS)
                if settings.requires_starttls:
                    self._start_tls(smtp)
            if settings.smtp_user:
                smtp.login(settings.smtp_user, settings.smtp_password.get_secret_value())
        except (smtplib.SMTPException, OSError) as error:
            if smtp is not None:
                smtp.close()
            raise Unavailable(_describe_failure(error)) from error
        return smtp

    def _start_tls(self, smtp: SmtpConnection) -> None:
        try:
            smtp.starttls(context=self._tls)
        except smtplib.SMTPNotSupportedError:
            log.warning("the mail server offers no STARTTLS: enable it there, or set ONEHALL_SMTP_STARTTLS=false")
            raise

    @cached_property
    def _tls(self) -> ssl.SSLContext:
        return system_authorities()


def _describe_failure(error: Exception) -> str:
    """Return the error code for a connection that could not be opened. If the server has refused, it has the reply
    code, which shows operators that the server runs."""
    if not isinstance(error, smtplib.SMTPResponseException) or error.smtp_code < 400:
        return type(error).__name__
    step = "login" if isinstance(error, smtplib.SMTPAuthenticationError) else "greeting"
    return f"{step} {error.smtp_code}"


def deliver(smtp: SmtpConnection, sender: str, recipient: str, mail: bytes) -> None:
    """Send a mail over an open connection. Return when the server has accepted it (code 250), and raise `NotSent`
    otherwise."""
    try:
        smtp.sendmail(sender, recipient, mail, () if f"{sender}{recipient}".isascii() else _NON_ASCII_OPTIONS)
    except smtplib.SMTPRecipientsRefused as error:
        raise classify_recipient_refusal(*next(iter(error.recipients.values()))) from error
    except smtplib.SMTPSenderRefused as error:
        raise classify_sender_refusal(error.smtp_code, error.smtp_error) from error
    except smtplib.SMTPHeloError as error:
        # the server refuses us, whatever the mail is
        raise Unavailable(f"greeting {error.smtp_code}") from error
    except smtplib.SMTPResponseException as error:
        if smtp.has_mail and not 400 <= error.smtp_code < 600:
            # a garbled reply to the whole mail is no refusal
            raise Unanswered(str(error.smtp_code)) from error
        raise classify_response(error.smtp_code, error.smtp_error) from error
    except smtplib.SMTPNotSupportedError as error:
        # the address is outside ASCII and the server has no SMTPUTF8 (RFC 6531)
        raise Refused("SMTPUTF8") from error
    except (smtplib.SMTPServerDisconnected, OSError) as error:
        raise (Unanswered if smtp.has_mail else Interrupted)(type(error).__name__) from error


def _quit(smtp: smtplib.SMTP) -> None:
    try:
        smtp.quit()
    except smtplib.SMTPException, OSError:
        smtp.close()
