"""A clerk finds the booking of a caller without an account by their phone number, however it is written."""

import pytest

from chassis.domain.responses.bookings import Caller
from gateway.pages.counter.booking_list import _is_caller


@pytest.mark.parametrize(
    ("saved", "search", "is_found"),
    [
        ("13800000000", "+86 138-0000-0000", True),
        ("13800000000", "0086 138 0000 0000", True),
        ("8613800000000", "13800000000", True),
        ("08262222222", "(0826) 2222222", True),
        ("+85261234567", "00852 6123 4567", True),
        ("13800000000", "13800000001", False),
        ("08262222222", "2222222", False),
    ],
)
def test_a_caller_is_found_by_any_spelling_of_the_number(saved: str, search: str, is_found: bool) -> None:
    assert _is_caller(Caller(name="王小明", phone=saved), search) == is_found
