"""Matches SMPP delivery receipts to the SMS that they are about.

An SMSC (short message centre) gives each message an id, and repeats it in the receipt. But some SMSCs write the same id
in another base there: decimal in the receipt and hexadecimal in the response to the message (Vonage), or the reverse.
Read in the wrong base, it may be the id of another message. So receipts wait until one of them fits the messages of
this process in only one way.
"""

from __future__ import annotations

import re
from collections import OrderedDict
from collections.abc import Callable
from typing import Final, NamedTuple

from services.notify.channels.smpp_receipts import Report

_MAX_GIVEN: Final = 20_000
_MAX_WAITING: Final = 1_000

_NUMERIC = re.compile(r"[0-9A-Fa-f]{1,64}")
_LETTER = re.compile(r"[A-Fa-f]")
_PHONE_DIGITS: Final = 8
"""How many digits at the end of two phone numbers must be equal for them to count as the same number. The digits before
them may differ, because they may have another prefix."""


class IdBases(NamedTuple):
    """How a short message centre writes the ids of messages: `in_receipt` is the base of the number in receipts, and
    `in_response` its base in the responses to our messages."""

    in_receipt: int
    in_response: int


_ALIKE: Final = IdBases(16, 16)
"""Says that the short message centre writes an id in the same way in responses and in receipts. Then it does not matter
in which base it is read."""
_ALL_BASES: Final = (_ALIKE, IdBases(10, 16), IdBases(16, 10))


class _Given(NamedTuple):
    id: str
    phone: str


class ReceiptMatcher:
    """Finds out which message each receipt is about. `take` is called with each receipt. Its id is then written as the
    short message centre wrote it when it accepted the message."""

    def __init__(self, take: Callable[[Report], None]) -> None:
        self._take = take
        self._given: OrderedDict[tuple[int, int | None], _Given] = OrderedDict()
        self._waiting: list[tuple[Report, str]] = []
        self._bases: IdBases | None = None
        self._has_letters = {"response": False, "receipt": False}
        # how the SMSC writes hexadecimal numbers: capitals, and zeros before them
        self._form = "x"
        self._width = 0

    def add_message(self, id_: str, phone: str) -> None:
        """Remember the id that the short message centre has given to a message, and the phone number to which it
        went."""
        if not _NUMERIC.fullmatch(id_):
            return
        for base in (10, 16):
            if (value := _value(id_, base)) is not None:
                self._given[base, value] = _Given(id_, phone[-_PHONE_DIGITS:])
        while len(self._given) > _MAX_GIVEN:
            self._given.popitem(last=False)
        self._detect_hex("response", id_)
        self._form = "X" if re.search("[A-F]", id_) else self._form
        self._width = len(id_) if id_.startswith("0") else self._width
        self._settle()

    def add_receipt(self, report: Report, phone: str) -> None:
        """Handle a receipt. It is passed on to `take` as soon as it is clear which message it means, which may be only
        after further receipts."""
        if _NUMERIC.fullmatch(report.reference):
            self._detect_hex("receipt", report.reference)
            self._waiting.append((report, phone[-_PHONE_DIGITS:]))
            self._settle(first=len(self._waiting) - 1)
            if len(self._waiting) > _MAX_WAITING:
                self.flush()
        else:
            self._take(report)

    def flush(self) -> None:
        """Pass on all receipts that still wait, with their ids unchanged. Most short message centres write an id in
        receipts as in their responses."""
        waiting, self._waiting = self._waiting, []
        for report, _ in waiting:
            self._take(report)

    def _detect_hex(self, where: str, id_: str) -> None:
        self._has_letters[where] |= bool(_LETTER.search(id_))
        if self._bases is None and all(self._has_letters.values()):
            self._bases = _ALIKE

    def _settle(self, first: int = 0) -> None:
        """Pass on the waiting receipts for which it is clear now which message they mean. One receipt may show in which
        base all others have to be read. Unless it does, those before the position `first` stay unclear."""
        for report, phone in self._waiting[first:]:
            if self._bases is None and len(fitting := self._fitting(report.reference, phone)) == 1:
                [self._bases] = fitting
        if self._bases is not None:
            first = 0
        waiting = self._waiting[first:]
        del self._waiting[first:]
        for report, phone in waiting:
            reference = self._find(report.reference, phone)
            if reference is None:
                self._waiting.append((report, phone))
            else:
                self._take(report._replace(reference=reference))

    def _fitting(self, reported: str, phone: str) -> dict[IdBases, _Given]:
        """Return the messages of this process that a receipt may mean, each with the way in which its id must be read
        for that. If some of them went to the phone number of the receipt, only these are returned."""
        found = {
            bases: given
            for bases in _ALL_BASES
            if (given := self._given.get((bases.in_response, _value(reported, bases.in_receipt))))
        }
        return {bases: given for bases, given in found.items() if given.phone == phone} or found

    def _find(self, reported: str, phone: str) -> str | None:
        if self._bases is not None:
            given = self._given.get((self._bases.in_response, _value(reported, self._bases.in_receipt)))
            return given.id if given else self._write(reported, self._bases)
        fitting = self._fitting(reported, phone)
        is_one = len({given.id for given in fitting.values()}) == 1
        # if no id has had a letter so far, all of them are taken for decimal numbers
        is_decimal = _ALIKE in fitting and not any(self._has_letters.values())
        return next(iter(fitting.values())).id if is_one or is_decimal else None

    def _write(self, reported: str, bases: IdBases) -> str:
        """Convert the id in a receipt to the form that it had in the short message centre's response to the message.
        This is for messages of other processes, whose responses this process does not know."""
        value = _value(reported, bases.in_receipt)
        if bases == _ALIKE or value is None:
            return reported
        return (str(value) if bases.in_response == 10 else format(value, self._form)).zfill(self._width)


def _value(digits: str, base: int) -> int | None:
    try:
        return int(digits, base)
    except ValueError:
        return None
