"""Messages that can wait until the morning do not ring anybody's phone at night."""

from __future__ import annotations

from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from services.notify.kinds.definition import AtNight
from services.notify.kinds.table import KINDS
from services.notify.kinds.topics import DIGEST
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.night_hours import NEVER, Night, require_hours
from services.notify.sender.quiet_hours import NIGHT, QUIET, Quiet, require_awake

CITY = "Asia/Shanghai"
NIGHT_OF_THE_CITY = Night.of("22:00-08:00", CITY)


def at(clock: str, zone: str = CITY) -> datetime:
    return datetime.fromisoformat(f"2026-06-02T{clock}").replace(tzinfo=ZoneInfo(zone)).astimezone(UTC)


def claim(event: str, now: datetime, channel: str = "mail", age: int = 0, **more: object) -> Claim:
    written = now - timedelta(minutes=age)
    about = ("1", event, "wang", channel, "N-1", "elderly-card", 1, written, now + timedelta(minutes=1))
    return Claim(*about, None, **more)  # type: ignore[arg-type]


def waits(delivery: Claim, now: datetime, night: Night | None = NIGHT_OF_THE_CITY) -> tuple[datetime, str] | None:
    try:
        require_awake(delivery, night, now)
    except Quiet as quiet:
        return quiet.until, quiet.reason
    return None


RINGING = ("sms", "push", "wechat", "staff-robots")


@pytest.mark.parametrize("channel", ["mail", *RINGING])
@pytest.mark.parametrize("event", ["case.lapsed", "draft.expired", "reminder.answer-due", "case.escalated", DIGEST])
def test_automatic_events_wait_until_morning_on_every_channel(event: str, channel: str) -> None:
    for clock, morning in (("00:00", "08:00"), ("07:59", "08:00"), ("08:00", None), ("21:59", None)):
        assert waits(claim(event, at(clock), channel), at(clock)) == (morning and (at(morning), NIGHT))
    assert waits(claim(event, at("22:00"), channel), at("22:00")) == (at("08:00") + timedelta(days=1), NIGHT)


def test_an_officer_who_works_late_makes_no_phone_ring() -> None:
    evening, night = at("19:30"), at("23:00")
    for event in [kind.name for kind in KINDS.values() if kind.at_night is AtNight.SILENT]:
        for channel in RINGING:
            assert waits(claim(event, evening, channel), evening) is None
            assert waits(claim(event, night, channel), night) == (at("08:00") + timedelta(days=1), NIGHT)
        # a mail can be sent at night, because people read it when they want. But one that is already late can wait
        assert waits(claim(event, night), night) is None
        assert waits(claim(event, at("02:00"), age=60), at("02:00")) == (at("08:00"), NIGHT)


@pytest.mark.parametrize(
    ("event", "channel"),
    [
        ("code.issued", "code-sms"),
        ("code.issued", "code-mail"),
        ("account.security-changed", "notice-sms"),
        ("account.security-changed", "notice-mail"),
        ("account.details-claimed", "mail"),
        # an operator tries a text, and wants to see it now
        ("case.lapsed", "test-mail"),
        # an officer prints the letter in the morning anyway
        ("case.lapsed", "letter"),
    ],
)
def test_what_is_urgent_or_rings_nowhere_never_waits(event: str, channel: str) -> None:
    assert waits(claim(event, at("03:00"), channel, age=60), at("03:00")) is None


def test_own_action_is_confirmed_at_once_but_waits_if_delayed() -> None:
    now = at("23:59")
    for channel in ("mail", "sms", "push"):
        assert waits(claim("case.submitted", now, channel), now) is None
    later = now + timedelta(hours=2)
    morning = at("08:00") + timedelta(days=1)
    # the mail server was down, or the mail bounced and a text message is sent instead
    for delivery in (
        claim("case.submitted", later, age=120),
        claim("case.submitted", later, "sms", happened_at=now),
    ):
        assert waits(delivery, later) == (morning, NIGHT)


def test_a_digest_that_is_late_waits_too() -> None:
    assert waits(claim(DIGEST, at("02:00"), "digest-mail", age=300), at("02:00")) == (at("08:00"), NIGHT)


def test_the_night_is_that_of_the_time_zone_that_a_person_has_chosen() -> None:
    noon = at("12:00")
    assert waits(claim("case.lapsed", noon, zone="America/New_York"), noon) == (at("08:00", "America/New_York"), NIGHT)
    midnight = at("00:30")
    assert waits(claim("case.lapsed", midnight, zone="Europe/Berlin"), midnight) is None


def test_longer_quiet_hours_of_a_person_count_for_what_they_may_put_off() -> None:
    quiet = {"from": "21:00", "until": "10:00", "zone": CITY}
    now = at("00:00")
    assert waits(claim("case.accepted", now, quiet=quiet), now) == (at("10:00"), QUIET)
    assert waits(claim("case.lapsed", now, quiet=quiet), now) == (at("08:00"), NIGHT)


@pytest.mark.slow
@given(st.times(), st.times(), st.times(), st.sampled_from(["mail", "sms", "digest-mail"]))
def test_all_quiet_hours_end_even_those_of_whoever_sleeps_by_day(
    begins: time, ends: time, clock: time, channel: str
) -> None:
    assume(f"{begins:%H:%M}" != f"{ends:%H:%M}")
    quiet = {"from": f"{begins:%H:%M}", "until": f"{ends:%H:%M}", "zone": CITY}
    happened = now = at(f"{clock:%H:%M}")
    event = DIGEST if channel == "digest-mail" else "case.accepted"
    while wait := waits(claim(event, now, channel, happened_at=happened, quiet=quiet, zone=CITY), now):
        assert now < wait[0] <= happened + timedelta(days=2)
        now = wait[0]


def test_night_hours_can_be_disabled() -> None:
    assert waits(claim("case.lapsed", at("00:00")), at("00:00"), Night.of(NEVER, CITY)) is None


@pytest.mark.parametrize("hours", ["22-8", "22:00", "24:00-08:00", "22:00-22:00", "22:00 - 08:00", "no"])
def test_invalid_night_hours_are_rejected(hours: str) -> None:
    with pytest.raises(ValueError, match=r"22:00-08:00|another time"):
        require_hours(hours)
