"""Quiet hours and digests follow the person's local time, also across midnight and daylight saving time (DST)
changes."""

from __future__ import annotations

from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.notify.preferences.domain import DAY, WEEK, QuietHours, next_digest

BERLIN = ZoneInfo("Europe/Berlin")
SHANGHAI = ZoneInfo("Asia/Shanghai")


def at(zone: ZoneInfo, text: str, fold: int = 0) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=zone, fold=fold).astimezone(UTC)


@pytest.mark.parametrize(
    ("hours", "now", "over"),
    [
        (("22:00", "07:00"), "2026-06-01T21:59", None),
        (("22:00", "07:00"), "2026-06-01T22:00", "2026-06-02T07:00"),
        (("22:00", "07:00"), "2026-06-02T00:00", "2026-06-02T07:00"),
        (("22:00", "07:00"), "2026-06-02T06:59", "2026-06-02T07:00"),
        (("22:00", "07:00"), "2026-06-02T07:00", None),
        (("12:00", "14:00"), "2026-06-01T13:00", "2026-06-01T14:00"),
        (("12:00", "14:00"), "2026-06-01T23:00", None),
        (("00:00", "06:00"), "2026-06-01T00:00", "2026-06-01T06:00"),
        (("18:00", "00:00"), "2026-06-01T18:00", "2026-06-02T00:00"),
        (("18:00", "00:00"), "2026-06-02T00:00", None),
    ],
)
@pytest.mark.parametrize("zone", [SHANGHAI, BERLIN], ids=str)
def test_quiet_hours_end_by_local_time(zone: ZoneInfo, hours: tuple[str, str], now: str, over: str | None) -> None:
    quiet = QuietHours(*map(time.fromisoformat, hours), zone)
    assert quiet.over_at(at(zone, now)) == (over and at(zone, over))


def test_night_with_a_dst_change_ends_at_the_same_local_hour() -> None:
    quiet = QuietHours(time(22), time(7), BERLIN)
    for evening, morning, hours in (
        ("2026-03-28T22:00", "2026-03-29T07:00", 8),
        ("2026-10-24T22:00", "2026-10-25T07:00", 10),
    ):
        begins, ends = at(BERLIN, evening), at(BERLIN, morning)
        assert ends - begins == timedelta(hours=hours)
        assert quiet.over_at(begins) == ends


def test_an_hour_that_the_clock_shows_twice_is_quiet_both_times() -> None:
    quiet = QuietHours(time(22), time(2, 30), BERLIN)
    first, second = (at(BERLIN, "2026-10-25T02:10", fold) for fold in (0, 1))
    assert second - first == timedelta(hours=1)
    assert quiet.over_at(second) == at(BERLIN, "2026-10-25T02:30", 1)


moments = st.integers(0, 3 * 366 * 24 * 60).map(
    lambda minutes: datetime(2025, 1, 1, tzinfo=UTC) + timedelta(minutes=minutes)
)
clocks = st.times().map(lambda clock: clock.replace(second=0, microsecond=0))
zones = st.sampled_from(
    [SHANGHAI, BERLIN, *map(ZoneInfo, ("America/St_Johns", "Pacific/Chatham", "Australia/Lord_Howe"))]
)


@given(moments, clocks, clocks, zones)
def test_quiet_hours_always_end_within_a_day(now: datetime, begins: time, ends: time, zone: ZoneInfo) -> None:
    over = QuietHours(begins, ends, zone).over_at(now)
    assert over is None or now < over <= now + timedelta(hours=25)


@given(moments, st.sampled_from([DAY, WEEK]), zones)
def test_a_digest_comes_in_the_morning_and_soon_enough(now: datetime, rhythm: str, zone: ZoneInfo) -> None:
    due = next_digest(rhythm, now, zone)
    assert due.astimezone(zone).time() == time(8)
    assert now < due <= now + timedelta(days=7 if rhythm == WEEK else 1, hours=1)
    assert rhythm == DAY or due.astimezone(zone).weekday() == 0
