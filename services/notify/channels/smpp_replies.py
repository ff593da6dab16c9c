"""Reads people's replies from an SMSC, and joins the parts of a long one."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from services.notify.channels.smpp_receipts import Delivered, content_of, decode, is_reply

WAIT_SECONDS: Final = 30.0
"""How long the parts of a reply wait for the others, which may be lost or reach another replica."""

_HAS_HEADER: Final = 0x40
_JOINING_HEADERS: Final = (b"\x05\x00\x03", b"\x06\x08\x04")
"""The beginnings of the headers that join parts, with a reference of one byte and of two (3GPP TS 23.040, 9.2.3.24).
Both end with the number of parts and the number of this part."""


@dataclass(frozen=True, slots=True)
class _LongReply:
    sender: str
    header: bytes
    coding: int


class ReplyJoiner:
    """Calls `on_reply` with the sender's number and the text of each reply."""

    def __init__(self, on_reply: Callable[[str, str], None]) -> None:
        self._on_reply = on_reply
        self._parts: dict[_LongReply, dict[int, bytes]] = {}

    def add(self, sender: str, received: Delivered) -> None:
        if not is_reply(received):
            return
        header, content = b"", content_of(received)
        if received.esm_class & _HAS_HEADER and content:
            header, content = content[: content[0] + 1], content[content[0] + 1 :]
        if not header.startswith(_JOINING_HEADERS):
            self._on_reply(sender, decode(content, received.data_coding))
            return
        total, position = header[-2:]
        reply = _LongReply(sender, header[:-1], received.data_coding)
        if reply not in self._parts:
            self._parts[reply] = {}
            asyncio.get_running_loop().call_later(WAIT_SECONDS, self._finish, reply)
        self._parts[reply][position] = content
        if len(self._parts[reply]) == total:
            self._finish(reply)

    def _finish(self, reply: _LongReply) -> None:
        parts = self._parts.pop(reply, {})
        # a later part alone may begin with a digit that is no score
        if 1 in parts:
            content = b"".join(parts[position] for position in sorted(parts))
            self._on_reply(reply.sender, decode(content, reply.coding))
