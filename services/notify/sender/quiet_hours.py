"""Decides when messages wait: some are sent only after a person's quiet hours, and some only in the morning.

Quiet hours are a person's own choice. The night is the same for everybody. It is needed because many time limits end at
midnight, and cause messages then.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from chassis.util import clock
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import BY_HAND, SILENT_CHANNELS
from services.notify.kinds.definition import AtNight
from services.notify.kinds.table import kind_of
from services.notify.kinds.topics import ACTION, DIGEST, DIGESTS, WORK_DIGEST
from services.notify.preferences.domain import QuietHours
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.night_hours import Night

STAFF: Final = "staff"
"""The kind of deliveries that go to the group chat of a department's staff."""

JUST_NOW: Final = timedelta(minutes=15)
"""For this time after an event, a notification of it is also sent at night. The person who has caused the event is
surely still awake."""

QUIET, NIGHT = "quiet", "night"
"""The reasons why a delivery waits: for the end of quiet hours, or for the end of the night. A later notification of
the same case may overtake a delivery that waits for quiet hours, but not one that waits for the morning."""


class Quiet(Exception):
    """Raised when a message must not be sent before `until`. `reason` is `QUIET` for the recipient's quiet hours, or
    `NIGHT`."""

    def __init__(self, until: datetime, reason: str) -> None:
        super().__init__(until, reason)
        self.until = until
        self.reason = reason


def require_awake(claim: Claim, night: Night | None, now: datetime | None = None) -> None:
    """Raise `Quiet` if a message has to wait for the end of the recipient's quiet hours, or for the morning."""
    now = now or clock.now()
    quiet = QuietHours.of(claim.quiet) if claim.quiet and _waits_in_quiet_hours(claim) else None
    morning = _morning(claim, night, now)
    if quiet and night and morning and _fill_the_day(quiet, night, claim, morning):
        # this person is awake at night
        morning = None
    until = quiet.over_at(now) if quiet else None
    if until is not None and (morning is None or until > morning):
        raise Quiet(until, QUIET)
    if morning is not None:
        raise Quiet(morning, NIGHT)


def _fill_the_day(quiet: QuietHours, night: Night, claim: Claim, morning: datetime) -> bool:
    """Whether the night and the quiet hours together cover the whole day, so that a message would wait for ever."""
    until = quiet.over_at(morning)
    return until is not None and night.over_at(until, _zone_of(claim)) is not None


def _morning(claim: Claim, night: Night | None, now: datetime) -> datetime | None:
    if claim.waits_until is not None:
        # otherwise the notifications of a case would not be sent in order
        return claim.waits_until
    if night is None or not _waits_at_night(claim, now):
        return None
    return night.over_at(now, _zone_of(claim))


def _zone_of(claim: Claim) -> str | None:
    # staff get the list of escalations when their offices open, whatever time zone they have chosen
    return None if claim.event == WORK_DIGEST else claim.zone


def _waits_at_night(claim: Claim, now: datetime) -> bool:
    """Whether a message waits for the morning if it is night now. One-time codes, security notices and letters never
    do."""
    rule = AtNight.WAITS if claim.event in DIGESTS else kind_of(claim.event).at_night
    if (
        claim.delivery_type.kind not in (NOTIFICATION, DIGEST, STAFF)
        or claim.delivery_type.channel in BY_HAND
        or rule is AtNight.URGENT
    ):
        return False
    # the row may be younger than its event, if another channel has failed before
    is_late = now - (claim.happened_at or claim.created_at) >= JUST_NOW
    if is_late or rule is AtNight.WAITS:
        return True
    return rule is AtNight.SILENT and claim.delivery_type.channel not in SILENT_CHANNELS


def _waits_in_quiet_hours(claim: Claim) -> bool:
    is_loud = claim.delivery_type.kind == NOTIFICATION and claim.delivery_type.channel not in BY_HAND
    return claim.event in DIGESTS or (is_loud and kind_of(claim.event).topic != ACTION)
