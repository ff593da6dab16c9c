"""The fake mail server of a local platform. It accepts every email over SMTP and stores it as a file in a Maildir
folder. No email leaves this machine."""

from __future__ import annotations

import asyncio
from functools import lru_cache
from itertools import count
from mailbox import Maildir
from pathlib import Path

from aiosmtpd.smtp import SMTP, Envelope, Session

_ADDRESSES = 100


class MaildirHandler:
    """Stores each email as a file, exactly as it was received.

    The handler that comes with aiosmtpd would parse each email and wait for the disk, which takes longer than sending
    the email.
    """

    def __init__(self, folder: Path) -> None:
        Maildir(folder, create=True)
        self._folder = folder
        self._numbers = count(1)

    async def handle_EHLO(  # noqa: N802  aiosmtpd's name
        self, server: SMTP, session: Session, envelope: Envelope, hostname: str, responses: list[str]
    ) -> list[str]:
        """Announce pipelining: several commands may be sent at once, as most mail servers do (RFC 2920)."""
        session.host_name = hostname
        return [responses[0], "250-PIPELINING", *responses[1:]]

    async def handle_DATA(self, server: SMTP, session: Session, envelope: Envelope) -> str:  # noqa: N802  aiosmtpd's name
        name = f"{asyncio.get_running_loop().time():.6f}.{next(self._numbers)}.localhost"
        written = self._folder / "tmp" / name
        written.write_bytes(envelope.original_content or b"")
        written.rename(self._folder / "new" / name)
        return "250 OK"


class _Server(SMTP):
    """aiosmtpd takes longer to parse an address than to receive an email, and a local platform has few addresses."""

    def __init__(self, handler: MaildirHandler) -> None:
        super().__init__(handler, enable_SMTPUTF8=True, hostname="localhost")
        self._getaddr = lru_cache(_ADDRESSES)(super()._getaddr)  # type: ignore[method-assign]


async def serve(host: str, port: int, folder: Path) -> asyncio.Server:
    handler = MaildirHandler(folder)
    return await asyncio.get_running_loop().create_server(lambda: _Server(handler), host, port)
