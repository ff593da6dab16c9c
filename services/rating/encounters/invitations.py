"""Invites the applicant of a closed case to rate it, and reminds them once. `case_rating_commands` saves the rating.

Each function does the work of one transaction.
"""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import timedelta

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseClosed, CaseReopened, ExternalCaseClosed, RatingInvited, RatingReminded
from onehall.contracts.events.external_cases import INVITATION_WANTED
from services.rating import default_ratings, store
from services.rating.domain import RatedCase
from services.rating.transaction import Transaction

REMINDER = "rating-reminder"


def invite_to_rate(tx: Transaction, envelope: Envelope) -> None:
    """Invite the applicant of a closed case to rate it. `notify` turns the event into a message."""
    closed = envelope.data
    assert isinstance(closed, CaseClosed)  # noqa: S101 - on_event selects by type
    case = RatedCase.from_event(closed)
    # If the case was reopened and is decided again, the applicant has had an invitation, and is only reminded.
    if _invite_once(tx, case, envelope.channel) or store.is_unrated(tx.session, case.number):
        _await_rating(tx, case, envelope.channel)


def invite_to_rate_external(tx: Transaction, envelope: Envelope) -> None:
    """Invite the applicant of a case that another site has closed. No reminder and no default rating follow."""
    closed = envelope.data
    assert isinstance(closed, ExternalCaseClosed)  # noqa: S101 - on_event selects by type
    if closed.invitation == INVITATION_WANTED:
        _invite_once(tx, RatedCase.from_event(closed), envelope.channel)


def _invite_once(tx: Transaction, case: RatedCase, channel: str) -> bool:
    """Return False if the applicant was invited before, or has rated."""
    sequence = store.insert_invitation(tx.session, case, tx.now)
    if sequence is None:
        return False
    outbox.add(tx.session, RatingInvited(**asdict(case)), sequence=sequence, actor=replace(SYSTEM, channel=channel))
    return True


def _await_rating(tx: Transaction, case: RatedCase, channel: str) -> None:
    """Schedule the reminder, and the default rating that counts if the applicant gives none."""
    remind_at = tx.now + timedelta(days=tx.settings.rating_reminder_days)
    job_scheduler.at(tx.session, remind_at, REMINDER, case.number, {"channel": channel})
    default_ratings.plan(tx, case)


def remind_to_rate(tx: Transaction, due: Due) -> None:
    """Remind the applicant to rate a closed case, unless they have done so in the meantime."""
    reminded = store.save_reminder(tx.session, due.key)
    if reminded is None:
        return
    case, sequence = reminded
    system = replace(SYSTEM, channel=due.data["channel"])
    outbox.add(tx.session, RatingReminded(**asdict(case)), sequence=sequence, actor=system)


def wait_for_decision(tx: Transaction, envelope: Envelope) -> None:
    """Cancel the reminder to rate a case that was reopened, and stop counting its default rating. It can be rated when
    it is decided again."""
    reopened = envelope.data
    assert isinstance(reopened, CaseReopened)  # noqa: S101 - on_event selects by type
    job_scheduler.cancel(tx.session, REMINDER, reopened.number)
    default_ratings.pause(tx, RatedCase.from_event(reopened))
