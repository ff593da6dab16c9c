"""Cursor pagination: cursors stay valid between releases, and invalid ones are refused."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from chassis.util.pagination import decode_time_and_id, encode, encode_time_and_id
from onehall.contracts.errors import InvalidInput

ID = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"
RELEASED = {
    0: "WyIyMDI2LTExLTI0VDAyOjAzOjA0KzAwOjAwIiwgIjFkN2MxYzUyLTdiNWUtNGYwYi05YTM5LTBmNmYzYzJhOWU3MSJd",
    500: "WyIyMDI2LTExLTI0VDAyOjAzOjA0LjAwMDUwMCswMDowMCIsICIxZDdjMWM1Mi03YjVlLTRmMGItOWEzOS0wZjZmM2MyYTllNzEiXQ==",
}
"""Cursors that `identity` of release 761f833 has made, by the microseconds of their time."""


@pytest.mark.parametrize(("microsecond", "cursor"), RELEASED.items())
def test_cursors_of_identity_are_read_and_written_in_the_released_format(microsecond: int, cursor: str) -> None:
    at = datetime(2026, 11, 24, 2, 3, 4, microsecond, UTC)
    assert decode_time_and_id(cursor) == (at, ID)
    assert encode_time_and_id(at, ID) == cursor


def test_the_first_page_has_no_cursor() -> None:
    assert decode_time_and_id(None) is None


@pytest.mark.parametrize(
    "key",
    ["", "x", "[]", "[1, 2]", '["2026-11-24", 2]', f'["0001-01-01T00:00+08:00", "{ID}"]', "[" * 100_000],
    ids=["empty", "no JSON", "no members", "no time", "no UUID", "before the year 1", "deeply nested"],
)
def test_an_invalid_cursor_is_refused(key: str) -> None:
    with pytest.raises(InvalidInput):
        decode_time_and_id(encode(key))
