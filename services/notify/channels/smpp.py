"""Sends SMS through an SMSC (a short message centre), or an operator's gateway, that speaks SMPP 3.4.

One connection stays open, for messages in one direction and receipts in the other. The library asks every half minute
whether the other side is still there (`enquire_link`), and ends the connection if it is not. Then a new one is opened.
"""

from __future__ import annotations

import asyncio
import logging
import uuid
from collections.abc import Callable
from contextlib import suppress

import smpp34
from pydantic import Field, SecretStr

from chassis.config.settings import ProcessSettings
from chassis.net.tls_default import is_tls_default
from services.notify.channels import smpp_receipts
from services.notify.channels.base import (
    Message,
    NotSent,
    QueueFull,
    Receipt,
    Refused,
    Unanswered,
    Unavailable,
    Unexplained,
)
from services.notify.channels.smpp_receipt_matching import ReceiptMatcher
from services.notify.channels.smpp_replies import ReplyJoiner
from services.notify.channels.sms_segments import joining_header, split

log = logging.getLogger(__name__)


class SmppSettings(ProcessSettings):
    smpp_host: str = Field(
        default="",
        description=(
            "the host of your own SMSC ([text messages](docs/operate/connect/text-messages.md)), which must speak "
            "SMPP 3.4. Without it, no SMSC is used"
        ),
    )
    smpp_port: int = Field(default=2775, ge=1, le=65535, description="the SMSC's port")
    smpp_tls: bool | None = Field(
        default=None,
        description=(
            "`false`: send the password and text messages without encryption. If it is not set, TLS and a valid "
            "certificate are required, except on loopback"
        ),
    )
    smpp_system_id: str = Field(default="", max_length=15, description="the account at the SMSC")
    smpp_password: SecretStr = Field(default=SecretStr(""), description="the password of `ONEHALL_SMPP_SYSTEM_ID`")
    smpp_system_type: str = Field(default="", max_length=12, description="the system type, if the SMSC requires one")
    smpp_sender: str = Field(
        default="", max_length=20, description="what phones show as the sender: a number, or up to 11 letters"
    )
    smpp_signature: str = Field(
        default="",
        description=(
            "the signature that mobile operators require before each text, such as `【一网通办】`. Leave it "
            "empty if your SMS gateway adds it"
        ),
    )
    smpp_takes_replies: bool = Field(
        default=False,
        description=(
            "`true`: people can reply to `ONEHALL_SMPP_SENDER`. Invitations to rate then say how to rate with a reply"
        ),
    )
    smpp_window: int = Field(
        default=10, ge=1, le=100, description="how many messages may wait for the SMSC's response at a time"
    )
    smpp_a_minute: int | None = Field(
        default=None, ge=1, description="how many messages the SMSC accepts in a minute; a long message counts once"
    )

    @property
    def requires_tls(self) -> bool:
        if self.smpp_tls is None:
            return is_tls_default(self.smpp_host)
        return self.smpp_tls


_CONNECT_MILLISECONDS = 5_000
_SECONDS = 10.0
_UNBIND_SECONDS = 2.0
_PAUSES = (1.0, 2.0, 5.0, 10.0, 30.0)
"""The backoff in seconds between attempts to connect. The last value repeats."""

_WITH_RECEIPT, _WITHOUT_RECEIPT = 1, 0
"""The values of `registered_delivery`, which says whether we want a receipt for a text message."""
_HAS_HEADER = 0x40
"""The value of `esm_class` for a part of a longer text. It means that the part begins with a header, by which the phone
joins the parts."""

_NUMBER_REFUSED = (0x01, 0x0B, 0x50, 0x51)
"""Error codes that concern only this message, because of its length or its phone number: `ESME_RINVMSGLEN`,
`ESME_RINVDSTADR`, `ESME_RINVDSTTON`, `ESME_RINVDSTNPI`."""

_UNAVAILABLE = (0x04, 0x05, 0x0A, 0x0D, 0x0E, 0x0F, 0x48, 0x49, 0x53, 0x58)
"""Error codes that concern all messages. They are about our connection, account or sender, or mean that we send too
many messages: `ESME_RTHROTTLED`."""

_QUEUE_FULL = 0x14
"""`ESME_RMSGQFUL`. Many SMSCs have a queue for each recipient, which fills while the phone is switched off."""


class Smpp:
    """Sends SMS over SMPP. `on_receipt` is called with each receipt, and `on_reply` with each reply of a person and the
    number from which it came. `start` opens the connection. Without it, the connection is opened for the first
    message."""

    name = "smpp"
    sends_notifications = True

    def __init__(
        self, settings: SmppSettings, on_receipt: Callable[[Receipt], None], on_reply: Callable[[str, str], None]
    ) -> None:
        self.max_concurrent = settings.smpp_window
        self.per_minute = settings.smpp_a_minute
        self._settings = settings
        self._ids = ReceiptMatcher(lambda report: on_receipt(Receipt(None, self.name, report.reason, report.reference)))
        self._replies = ReplyJoiner(on_reply)
        # codes have slots of their own in `Route`, but the SMSC counts all messages together
        self._window = asyncio.Semaphore(self.max_concurrent)
        self._connecting: asyncio.Task[smpp34.Smsc] | None = None
        self._session: smpp34.Smsc | None = None
        self._listening: asyncio.Task[None] | None = None

    async def send(self, message: Message) -> str | None:
        """Send a text message to a number in E.164 format with `+`. A long text is sent in several parts. Return the
        id that the short message centre gave to the last part, because the receipt for this part counts for all."""
        self.start()
        how_to_reply = f"\n{message.how_to_reply}" if self._settings.smpp_takes_replies and message.how_to_reply else ""
        coding, parts = split(self._settings.smpp_signature + message.text.body + how_to_reply)
        # the same at every attempt, so that a phone can join parts of two attempts
        shared = uuid.UUID(message.id).bytes[0]
        reference = None
        for number, part in enumerate(parts, 1):
            header = joining_header(shared, len(parts), number) if len(parts) > 1 else b""
            try:
                reference = await self._submit(message.address, coding, header, part, number == len(parts))
            except NotSent as error:
                if number == 1 or isinstance(error, Refused):
                    raise
                # the earlier parts are on their way, and each retry sends them again
                raise Unanswered(error.reason) from error
        return reference

    def start(self) -> None:
        """Open the connection and keep it open, so that receipts arrive even while nothing is sent."""
        if self._listening is None:
            self._listening = asyncio.create_task(self._listen())

    async def close(self) -> None:
        for task in (self._listening, self._connecting):
            if task is not None:
                task.cancel()
        if self._session is not None:
            with suppress(TimeoutError):
                await asyncio.wait_for(self._session.unbind(), _UNBIND_SECONDS)
        self._ids.flush()

    async def _listen(self) -> None:
        attempts = 0
        while True:
            try:
                session = await self._open()
                attempts = 0
                await self._receive(session)
                log.warning("the connection to the SMSC has ended; connecting again")
            except Unavailable as error:
                log.warning("there is no connection to the SMSC, so text messages wait; trying again: %s", error.reason)
            await asyncio.sleep(_PAUSES[min(attempts, len(_PAUSES) - 1)])
            attempts += 1

    async def _submit(self, number: str, coding: int, header: bytes, part: bytes, is_last: bool) -> str | None:
        sender = self._settings.smpp_sender
        ton, npi = _kind_of(sender)
        async with self._window:
            session = await self._open()
            try:
                async with asyncio.timeout(_SECONDS):
                    response = await session.submit_sm(
                        number.removeprefix("+"),
                        header + part,
                        source_addr=sender.removeprefix("+"),
                        source_addr_ton=ton,
                        source_addr_npi=npi,
                        esm_class=_HAS_HEADER if header else 0,
                        data_coding=coding,
                        registered_delivery=_WITH_RECEIPT if is_last else _WITHOUT_RECEIPT,
                    )
            except (smpp34.SmppError, TimeoutError) as error:
                raise Unanswered(type(error).__name__) from error
        if not response.is_success:
            raise _failure(response.command_status)
        if response.message_id:
            self._ids.add_message(response.message_id, number)
        return response.message_id or None

    async def _open(self) -> smpp34.Smsc:
        if self._session is not None:
            return self._session
        if self._connecting is None or self._connecting.done():
            self._connecting = asyncio.create_task(self._connect())
        # all messages wait for the same attempt. If they tried one after the other, the last one would be sent after
        # its lease
        return await asyncio.shield(self._connecting)

    async def _connect(self) -> smpp34.Smsc:
        settings = self._settings
        client = smpp34.Client(
            settings.smpp_host,
            settings.smpp_port,
            settings.smpp_system_id,
            settings.smpp_password.get_secret_value(),
            system_type=settings.smpp_system_type,
            tls=settings.requires_tls,
            window_size=settings.smpp_window,
            connect_timeout_ms=_CONNECT_MILLISECONDS,
        )
        try:
            self._session = await client.connect()
        except smpp34.SmppError as error:
            await client.stop()
            # the library reports a refused account in the same way as a missing response
            raise Unavailable("NoAnswer" if "timed out" in str(error) else "NoConnection") from error
        return self._session

    async def _receive(self, session: smpp34.Smsc) -> None:
        """Handle the receipts and replies that arrive, until the connection ends."""
        while isinstance(received := await session.next(), smpp34.DeliverSmEvent):
            if report := smpp_receipts.read(received):
                self._ids.add_receipt(report, received.source_addr)
            elif self._settings.smpp_takes_replies:
                self._replies.add(received.source_addr, received)
        self._session = None


def _kind_of(sender: str) -> tuple[int, int]:
    """Return the type and the numbering plan of the sender's number, as SMPP wants them (version 3.4, sections 5.2.5
    and 5.2.6)."""
    if sender.startswith("+"):
        return 1, 1
    if sender.isdecimal():
        return 0, 1
    return (5, 0) if sender else (0, 0)


def _failure(status: int) -> NotSent:
    code = f"0x{status:02X}"
    if status in _NUMBER_REFUSED:
        return Refused(code)
    if status == _QUEUE_FULL:
        return QueueFull(code)
    if status in _UNAVAILABLE:
        return Unavailable(code)
    # an SMSC may have codes of its own for errors that others have about the number or the text
    return Unexplained(code)
