"""An SMSC (the server from which phones get text messages) on this machine. It uses the library `smpp34`. Tests can cut
or encrypt the connections to it."""

from __future__ import annotations

import asyncio
import socket
import ssl
import threading
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from typing import Any

import smpp34
from pydantic import SecretStr

from services.notify.channels.base import Receipt
from services.notify.channels.smpp import Smpp, SmppSettings
from services.notify.channels.sms_segments import UCS2
from tests.support.servers.asyncio_servers import close

PARTS = 0x40


@dataclass(frozen=True, slots=True)
class Submitted:
    """A part of a text message, as the SMSC has received it. Long messages have several parts."""

    id: str
    sender: str
    kind: int
    recipient: str
    esm_class: int
    coding: int
    wants_receipt: bool
    content: bytes


class Smsc:
    """The SMSC. It runs in a thread, as if it were a remote machine.

    It refuses some messages with a status code. `answers` has these codes by the recipient's number, and `filtered` by
    a word in the message. `id_of` is a function that returns the id of the nth message.
    """

    def __init__(self, tls: ssl.SSLContext | None = None) -> None:
        self.answers: dict[str, int] = {}
        self.filtered: dict[str, int] = {}
        self.id_of: Callable[[int], str] = "m-{}".format
        self.received: list[Submitted] = []
        self.accounts: list[str] = []
        self._bound: list[smpp34.Esme] = []
        self._lines: set[asyncio.StreamWriter] = set()
        self._tls = tls
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever)
        self._thread.start()
        self.port: int = self._run(self._open())

    def stop(self) -> None:
        self._run(self._close())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def cut(self) -> None:
        """Close all connections without a reason, as if the network were interrupted."""

        async def cut() -> None:
            for line in self._lines:
                line.close()

        self._run(cut())

    def report(
        self, text: str = "", tlvs: dict[int, bytes] | None = None, esm_class: int = 0x04, phone: str = "8613800000001"
    ) -> None:
        """Send a receipt over the newest connection, and wait until the client has accepted it."""
        more = [smpp34.Tlv(tag, value) for tag, value in (tlvs or {}).items()]

        async def deliver() -> bool:
            response = await self._bound[-1].deliver_sm(
                "10690000", text.encode("latin-1"), source_addr=phone, esm_class=esm_class, tlvs=more
            )
            return response.is_success

        assert self._run(deliver())

    def provider(
        self, take: Callable[[Receipt], None] = print, hear: Callable[[str, str], None] = print, **changes: Any
    ) -> Smpp:
        settings = {
            "environment": "local",
            "base_url": "https://hall.example",
            "smpp_host": "127.0.0.1",
            "smpp_port": self.port,
            "smpp_system_id": "onehall",
            "smpp_password": SecretStr("secret"),
            "smpp_sender": "10690000",
        }
        return Smpp(SmppSettings(**settings | changes), take, hear)

    def _run(self, work: Coroutine[Any, Any, Any]) -> Any:
        return asyncio.run_coroutine_threadsafe(work, self._loop).result(30)

    async def _open(self) -> int:
        with socket.create_server(("127.0.0.1", 0)) as free:
            inner: int = free.getsockname()[1]
        self._server = smpp34.Server("127.0.0.1", inner)
        await self._server.start()
        self._answering = asyncio.create_task(self._answer())

        async def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            async with _closing(writer):
                there, back = await asyncio.open_connection("127.0.0.1", inner)
                async with _closing(back):
                    self._lines |= {writer, back}
                    await asyncio.gather(_pass_on(reader, back), _pass_on(there, writer))
                    self._lines -= {writer, back}

        self._listener = await asyncio.start_server(connect, "127.0.0.1", 0, ssl=self._tls)
        outer: int = self._listener.sockets[0].getsockname()[1]
        return outer

    async def _close(self) -> None:
        self._listener.close()
        self._answering.cancel()
        await self._server.stop()
        # a connection that was opened a moment ago may start its task only now
        while others := asyncio.all_tasks() - {asyncio.current_task()}:
            for line in self._lines:
                line.close()
            await asyncio.wait(others, timeout=0.1)

    async def _answer(self) -> None:
        while True:
            event = await self._server.next()
            if isinstance(event, smpp34.Esme):
                self._bound.append(event)
                self.accounts.append(event.system_id)
            elif isinstance(event, smpp34.SubmitSmEvent):
                self._take(event)

    def _take(self, event: smpp34.SubmitSmEvent) -> None:
        message_text = event.short_message.decode("utf-16-be" if event.data_coding == UCS2 else "latin-1", "replace")
        filtered = next((status for word, status in self.filtered.items() if word in message_text), 0)
        if status := self.answers.get(event.destination_addr, filtered):
            event.reject(status)
            return
        submitted = Submitted(
            self.id_of(len(self.received) + 1),
            event.source_addr,
            event.source_addr_ton,
            event.destination_addr,
            event.esm_class,
            event.data_coding,
            event.registered_delivery == 1,
            event.short_message,
        )
        self.received.append(submitted)
        event.accept(submitted.id)


async def _pass_on(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    async with _closing(writer):
        while data := await reader.read(65_536):
            writer.write(data)
            await writer.drain()


@asynccontextmanager
async def _closing(writer: asyncio.StreamWriter) -> AsyncIterator[None]:
    """Close this connection at the end, even if the other side has cut it or never answered."""
    with suppress(OSError):
        try:
            yield
        finally:
            await close(writer)
