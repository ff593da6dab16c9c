"""The relay collects events only while commits come faster than it reads them."""

from datetime import UTC, datetime, timedelta

import pytest

from chassis.relay.outbox_model import Row
from chassis.relay.publisher import BATCH, MAX_PAUSE, PAUSE_EACH, pause_after

NOW = datetime(2026, 3, 2, tzinfo=UTC)


@pytest.mark.parametrize(
    ("transactions", "events_each", "seconds"),
    [(0, 0, 0), (1, 1, 0), (1, 20, 0), (2, 2, PAUSE_EACH), (100, 1, MAX_PAUSE), (BATCH, 1, 0)],
)
def test_the_pause_after_a_read(transactions: int, events_each: int, seconds: float) -> None:
    rows = []
    for number in range(transactions):
        rows += [Row(number, "id", "case.submitted", "{}", NOW + timedelta(microseconds=number))] * events_each
    assert pause_after(rows) == seconds
