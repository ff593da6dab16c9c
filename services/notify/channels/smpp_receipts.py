"""Parses the SMPP delivery receipts in which an SMSC (short message centre) says whether an SMS has arrived.

Each SMSC writes the text of a receipt differently (SMPP 3.4, appendix B), and some write none. So the id and the state
of the message are taken from the optional parameters if these have them, and otherwise from the text.
"""

from __future__ import annotations

import re
from typing import NamedTuple, Protocol

import smpp34

from services.notify.channels.sms_segments import UCS2

_TYPE, _RECEIPT = 0x3C, 0x04
"""`_TYPE` selects the bits of `esm_class` that say what a short message centre has sent. `_RECEIPT` is their value for
a receipt."""

_REFERENCE, _PAYLOAD, _NUMBER = 0x001E, 0x0424, 0x0427
"""The numbers of the optional parameters `receipted_message_id`, `message_payload` and `message_state` (SMPP 3.4,
section 5.3.2)."""

_STATES = ("", "ENROUTE", "DELIVRD", "EXPIRED", "DELETED", "UNDELIV", "ACCEPTD", "UNKNOWN", "REJECTD")
"""The states of a message, as the text of a receipt names them. In the parameter `message_state`, a state is a number:
its position in this list."""
_ARRIVED = ("DELIVRD", "DELIVER", "DELIVERED", "SUCCESS")
_UNDECIDED = (
    *("", "UNKNOWN", "OK", "ENROUTE", "ACCEPTD", "ACCEPTED", "ACKED", "BUFFRED", "BUFFERED"),
    *("PENDING", "QUEUED", "SCHEDULED", "SENDING", "SENT", "SUBMITTED", "WAITING"),
)
"""The states that say neither that a message has arrived nor that it is lost. All others are failures, for which each
provider has its own words and numbers, such as `REJECT`, `MK:0012` or `2:10`."""

_ID = re.compile(r"\bid:\s*([^\s:]+)", re.IGNORECASE)
_STATE = re.compile(r"\bstat:\s*(?!err:|text:)([0-9a-z_:-]{1,16})", re.IGNORECASE)
_ERROR = re.compile(r"\berr:\s*([0-9a-z]{1,8})\b", re.IGNORECASE)


class Delivered(Protocol):
    """A `deliver_sm`, the message in which a short message centre sends a receipt or a person's reply."""

    @property
    def esm_class(self) -> int: ...
    @property
    def data_coding(self) -> int: ...
    @property
    def short_message(self) -> bytes: ...
    @property
    def tlvs(self) -> list[smpp34.Tlv]: ...


class Report(NamedTuple):
    """Says whether a text message has arrived, as a receipt reports it. `reference` is the id that the short message
    centre has given to the message. `reason` is None if it has arrived."""

    reference: str
    reason: str | None


def read(received: Delivered) -> Report | None:
    """Read a receipt. Return None for something else than a receipt, and if our message is still on its way."""
    if received.esm_class & _TYPE != _RECEIPT:
        return None
    more = {each.tag: each.value for each in received.tlvs}
    text = decode(content_of(received), received.data_coding)
    reference = more.get(_REFERENCE, b"").rstrip(b"\0").decode("latin-1") or _found(_ID, text)
    number = int.from_bytes(more.get(_NUMBER, b""), "big")
    state = _find_final_state(number, _found(_STATE, text).upper())
    if not reference or state is None:
        return None
    if state in _ARRIVED:
        return Report(reference, None)
    error = _found(_ERROR, text)
    return Report(reference, f"{state} {error}" if error.strip("0") else state)


def is_reply(received: Delivered) -> bool:
    """Whether a person has sent this, and not the short message centre itself."""
    return not received.esm_class & _TYPE


def content_of(received: Delivered) -> bytes:
    more = {each.tag: each.value for each in received.tlvs}
    return received.short_message or more.get(_PAYLOAD, b"")


def _find_final_state(number: int, written: str) -> str | None:
    """Return the state that the parameter `message_state` or else the text names, or None if it is not final."""
    state = _STATES[number] if number < len(_STATES) else ""
    # the parameter has no number for a provider's own state
    if state in ("", "UNKNOWN"):
        state = written
    # as an error code, zero means that there is none
    if state in _UNDECIDED or not state.strip("0"):
        return None
    return state


def decode(content: bytes, coding: int) -> str:
    return content.decode("utf-16-be" if coding == UCS2 else "latin-1", "replace")


def _found(pattern: re.Pattern[str], text: str) -> str:
    found = pattern.search(text)
    return found[1] if found else ""
