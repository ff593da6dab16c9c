"""An IMAP client (RFC 3501) for the bounce mailbox, to which undelivered mails are returned."""

from __future__ import annotations

import imaplib
import socket
import ssl
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import cache
from typing import Any

from pydantic import Field, SecretStr, model_validator

from onehall.contracts.certificates import system_authorities
from services.notify.channels.mail import MailSettings

TURN_SECONDS = 60.0
"""How long a connection to the mailbox may last. After this time it is cut, whatever the server is doing."""

_TIMEOUT_SECONDS = 10
_MAX_BYTES = 131_072
"""How many bytes of a mail are read at most. This is enough, because a report is at the beginning of its mail."""


class BounceSettings(MailSettings):
    imap_host: str = Field(default="", description="the server with the mailbox of `ONEHALL_BOUNCE_ADDRESS`")
    imap_port: int = Field(default=993, ge=1, le=65535, description="the port of `ONEHALL_IMAP_HOST`")
    imap_tls: bool = Field(default=True, description="`false`: without encryption, for a server on the same machine")
    imap_user: str = Field(default="", description="the user of the mailbox")
    imap_password: SecretStr = Field(default=SecretStr(""), description="the password of `ONEHALL_IMAP_USER`")
    imap_folder: str = Field(
        default="INBOX",
        pattern=r"^[ -~]+$",
        description="the folder with the bounces, as the server spells it",
    )

    @model_validator(mode="after")
    def _require_address(self) -> BounceSettings:
        if self.imap_host and not self.bounce_address:
            raise ValueError("ONEHALL_IMAP_HOST needs ONEHALL_BOUNCE_ADDRESS")
        return self


class MailboxUnavailable(Exception):
    """Raised when the mailbox cannot be read now. The argument is for the log, and contains nothing from the mails."""


class Mailbox:
    """A folder of the mailbox that is open for reading. Mails that were handled are marked as seen. Every method may
    raise `MailboxUnavailable`."""

    def __init__(self, imap: imaplib.IMAP4) -> None:
        self._imap = imap

    def list_unseen(self) -> Sequence[str]:
        [found] = self._command("SEARCH", "UNSEEN")
        return (found or b"").decode().split()

    def read(self, uid: str) -> bytes:
        """Return the beginning of a mail, without marking it as seen. Return nothing (`b""`) if somebody has deleted
        the mail, or if the server cannot read it."""
        status, parts = self._imap.uid("FETCH", uid, f"(BODY.PEEK[]<0.{_MAX_BYTES}>)")
        return next((part[1] for part in parts if isinstance(part, tuple)), b"") if status == "OK" else b""

    def mark_seen(self, uids: Sequence[str]) -> None:
        self._command("STORE", ",".join(uids), "+FLAGS.SILENT", r"(\Seen)")

    def _command(self, *command: str) -> list[Any]:
        status, response = self._imap.uid(*command)
        if status != "OK":
            raise MailboxUnavailable(f"{command[0]} {status}")
        return response


@contextmanager
def open_mailbox(settings: BounceSettings) -> Iterator[Mailbox]:
    """Sign in to the mail server and open the folder with the bounces. Errors of the server or the connection are
    raised as `MailboxUnavailable`, also those inside the `with` block."""
    imap = None
    try:
        imap = _connect(settings)
        imap.login(settings.imap_user, settings.imap_password.get_secret_value())
        if "ID" in imap.capabilities:
            # NetEase's servers (163.com, 126.com) open no folder for a client that does not identify itself (RFC 2971)
            imap.xatom("ID", '("name" "OneHall")')
        folder = settings.imap_folder.replace("\\", "\\\\").replace('"', '\\"')
        status, _ = imap.select(f'"{folder}"')
        if status != "OK":
            raise MailboxUnavailable(f"SELECT {status}")
        yield Mailbox(imap)
        imap.logout()
    except (imaplib.IMAP4.error, OSError) as error:
        raise MailboxUnavailable(type(error).__name__) from error
    finally:
        if imap is not None:
            imap.shutdown()


@cache
def _authorities() -> ssl.SSLContext:
    """Return the certificate authorities that we trust. They are read only once, because a connection is opened every
    minute. The SSL context of `chassis.net.ca_bundle` is not shared, because HTTP clients set their protocol in it."""
    return system_authorities()


def _connect(settings: BounceSettings) -> imaplib.IMAP4:
    if settings.imap_tls:
        tls = _authorities()
        return _EncryptedConnection(settings.imap_host, settings.imap_port, ssl_context=tls, timeout=_TIMEOUT_SECONDS)
    return _Connection(settings.imap_host, settings.imap_port, timeout=_TIMEOUT_SECONDS)


class _Connection(imaplib.IMAP4):
    """An IMAP connection that is cut after `TURN_SECONDS`. imaplib waits at most ten seconds for each piece of a
    response, but a server could send pieces for ever."""

    def open(self, *where: Any, **settings: Any) -> None:
        super().open(*where, **settings)
        self._timer = threading.Timer(TURN_SECONDS, self._cut)
        self._timer.daemon = True
        self._timer.start()

    def shutdown(self) -> None:
        self._timer.cancel()
        with suppress(OSError):
            super().shutdown()

    def _cut(self) -> None:
        with suppress(OSError):
            # not `SSLSocket.shutdown`, which would first remove what the reading thread uses
            socket.socket.shutdown(self.sock, socket.SHUT_RDWR)


class _EncryptedConnection(_Connection, imaplib.IMAP4_SSL):
    pass
