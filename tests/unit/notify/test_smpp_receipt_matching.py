"""Some SMSCs write the ids in their receipts differently from those in their responses."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.notify.channels.smpp_receipt_matching import ReceiptMatcher
from services.notify.channels.smpp_receipts import Report

Write = Callable[[int], str]

KINDS: dict[str, tuple[Write, Write]] = {
    "decimal": (str, str),
    "hexadecimal": ("{:x}".format, "{:x}".format),
    "decimal in receipts": ("{:X}".format, str),
    "decimal in receipts, with zeros": ("{:016x}".format, "{:020d}".format),
    "hexadecimal in receipts": (str, "{:x}".format),
    "with zeros in receipts": (str, "{:010d}".format),
}
"""The kinds of SMSC (the servers from which phones get text messages). For each kind, the first function writes the ids
of messages in responses, and the second one in receipts."""

WANG, LI = "+8613800000001", "+85251230002"


class Smsc:
    """An SMSC, from which phones get text messages. It writes the ids of messages in its responses and receipts as its
    kind does."""

    def __init__(self, kind: str) -> None:
        self.received: list[str] = []
        self.ids = ReceiptMatcher(lambda report: self.received.append(report.reference))
        self.response_id, self.receipt = KINDS[kind]

    def give(self, number: int, phone: str = WANG) -> None:
        self.ids.add_message(self.response_id(number), phone)

    def report(self, number: int, phone: str = WANG) -> None:
        self.ids.add_receipt(Report(self.receipt(number), None), phone.removeprefix("+"))


@pytest.mark.parametrize("kind", KINDS)
@given(first=st.integers(1_000, 2**48), order=st.permutations(range(12)))
def test_each_receipt_names_its_own_message(kind: str, first: int, order: list[int]) -> None:
    smsc = Smsc(kind)
    for number in range(12):
        smsc.give(first + number)
    for number in order:
        smsc.report(first + number)
    assert sorted(smsc.received) == sorted(smsc.response_id(first + number) for number in order)


@pytest.mark.parametrize("kind", KINDS)
def test_small_numbers_are_read_in_several_ways_and_mean_one_message(kind: str) -> None:
    smsc = Smsc(kind)
    for number in range(1, 41):
        smsc.give(number)
    for number in range(1, 41):
        smsc.report(number)
    assert smsc.received == [smsc.response_id(number) for number in range(1, 41)]


def test_phone_number_disambiguates_two_messages() -> None:
    smsc = Smsc("decimal in receipts")
    smsc.give(0x1F, WANG)
    smsc.give(0x31, LI)
    smsc.report(0x1F, WANG)
    assert smsc.received == ["1F"], "31 in the receipt is the decimal form of 1F"


def test_a_receipt_that_could_mean_two_messages_waits_for_another_one() -> None:
    smsc = Smsc("decimal in receipts")
    smsc.give(0x1F)
    smsc.give(0x31)
    smsc.report(0x1F)
    assert smsc.received == []
    smsc.report(0x31)
    assert smsc.received == ["1F", "31"]


@pytest.mark.parametrize("kind", ["decimal", "hexadecimal", "decimal in receipts", "hexadecimal in receipts"])
def test_receipts_of_another_process_are_matched_once_the_id_format_is_known(kind: str) -> None:
    """Our own messages show how an SMSC writes ids. Then we also find the messages of other processes, and those that
    were sent before this process was last started."""
    smsc = Smsc(kind)
    smsc.report(0xABCDE)
    smsc.report(0xABCDF)
    assert smsc.received == []
    smsc.give(0xABCE0)
    smsc.report(0xABCE0)
    assert smsc.received == [smsc.response_id(number) for number in (0xABCDE, 0xABCDF, 0xABCE0)]


def test_receipt_that_overtakes_the_response_waits_for_it() -> None:
    smsc = Smsc("decimal in receipts")
    smsc.report(0xBEEF)
    smsc.give(0xBEEF)
    assert smsc.received == ["BEEF"]


def test_no_receipt_is_lost_that_stays_unclear() -> None:
    smsc = Smsc("decimal")
    for number in range(100_000, 102_500):
        smsc.report(number)
    smsc.ids.flush()
    assert smsc.received == [str(number) for number in range(100_000, 102_500)]


@pytest.mark.parametrize("reference", ["m-1", "0118Z-0122I", "6f1c2b9e-0000-4000-8000-000000000001", "5:7", "9" * 65])
def test_non_numeric_id_is_used_unchanged(reference: str) -> None:
    smsc = Smsc("decimal")
    smsc.ids.add_receipt(Report(reference, "EXPIRED"), "")
    assert smsc.received == [reference]
