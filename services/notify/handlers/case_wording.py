"""Chooses the text of a notification about a case. Most events have a text of their own name, and some have several."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from onehall.contracts.envelope import Envelope
from onehall.contracts.events import (
    AppointmentNear,
    CaseApproved,
    CaseLimitMoved,
    CaseReopened,
    CaseResultRevoked,
    CaseResumed,
    CaseSuspended,
    Event,
)
from onehall.contracts.events.limits import EXTENSION
from services.notify.handlers.events import ABSENT, read_day
from services.notify.kinds.table import (
    APPOINTMENT_MADE,
    APPOINTMENT_MOVED,
    APPOINTMENT_OFF,
    LIMIT_EXTENDED,
    OF_OUTCOMES,
    REOPENED_RESTORED,
    REOPENED_REVOKED,
    REQUESTS,
    REVOKED_RESTORED,
)


class Wording(NamedTuple):
    """`kind` names a row of `services.notify.kinds.table`, and `day` is the day that its text states."""

    kind: str
    day: date | None


def choose_wording(envelope: Envelope) -> Wording:
    event = envelope.data
    if isinstance(event, CaseSuspended) and event.appointment != ABSENT:
        kind = APPOINTMENT_MADE if event.called_off == ABSENT else APPOINTMENT_MOVED
        return Wording(kind, read_day(event.appointment))
    if isinstance(event, CaseSuspended | CaseResumed) and event.called_off != ABSENT:
        return Wording(APPOINTMENT_OFF, read_day(event.called_off))
    return Wording(_choose_kind(event), find_due_day(envelope))


def _choose_kind(event: Event) -> str:
    if isinstance(event, CaseApproved) and f"case.{event.outcome}" in OF_OUTCOMES:
        return f"case.{event.outcome}"
    if isinstance(event, CaseLimitMoved) and event.moved_by == EXTENSION:
        return LIMIT_EXTENDED
    # The remaining texts say which certificate is valid now.
    if isinstance(event, CaseReopened) and event.revoked != ABSENT:
        return REOPENED_REVOKED if event.restored == ABSENT else REOPENED_RESTORED
    if isinstance(event, CaseResultRevoked) and event.restored != ABSENT:
        return REVOKED_RESTORED
    return event.type


def find_due_day(envelope: Envelope) -> date | None:
    """Return the last day for an answer, if the event asks the applicant for one, or the day of their appointment.
    Return None for other events, and for older events that do not contain this day."""
    if envelope.type in REQUESTS or envelope.type == AppointmentNear.type:
        return read_day(getattr(envelope.data, "until", ABSENT))
    return None
