"""The use cases of rating a closed case: the applicant is invited, is reminded, and rates it. Each function does the
work of one transaction."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from datetime import timedelta
from typing import Any

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import CaseAlreadyRated
from onehall.contracts.events import CaseClosed, CaseReopened, RatingGiven, RatingInvited, RatingReminded
from services.rating import default_ratings, domain, rated_parts, store
from services.rating.domain import RatedCase
from services.rating.encounters import pending_anonymous_ratings
from services.rating.encounters import store as encounters
from services.rating.encounters.rating_content import RatingContent
from services.rating.rating_record import Office, Opinion
from services.rating.rating_side_effects import follow
from services.rating.transaction import Transaction
from services.rating.views import rating_view

REMINDER = "rating-reminder"


def invite_to_rate(tx: Transaction, envelope: Envelope) -> None:
    """Invite the applicant of a closed case to rate it, and schedule one reminder. Do nothing if the case is rated
    already.

    If the case was reopened and is decided again, they are only reminded, because they had an invitation already.
    """
    closed = envelope.data
    assert isinstance(closed, CaseClosed)  # noqa: S101 - on_event selects by type
    case = RatedCase.from_event(closed)
    sequence = store.insert_invitation(tx.session, case, tx.now)
    if sequence is not None:
        system = replace(SYSTEM, channel=envelope.channel)
        outbox.add(tx.session, RatingInvited(**asdict(case)), sequence=sequence, actor=system)
    elif not store.is_unrated(tx.session, case.number):
        return
    remind_at = tx.now + timedelta(days=tx.settings.rating_reminder_days)
    job_scheduler.at(tx.session, remind_at, REMINDER, case.number, {"channel": envelope.channel})
    default_ratings.plan(tx, case)


def wait_for_decision(tx: Transaction, envelope: Envelope) -> None:
    """Cancel the reminder to rate a case that was reopened, and stop counting it as fairly satisfied. It can be rated
    when it is decided again."""
    reopened = envelope.data
    assert isinstance(reopened, CaseReopened)  # noqa: S101 - on_event selects by type
    job_scheduler.cancel(tx.session, REMINDER, reopened.number)
    default_ratings.pause(tx, RatedCase.from_event(reopened))


def remind_to_rate(tx: Transaction, due: Due) -> None:
    """Remind the applicant to rate a closed case, unless they have done so in the meantime. There is only one
    reminder."""
    reminded = store.save_reminder(tx.session, due.key)
    if reminded is not None:
        case, sequence = reminded
        system = replace(SYSTEM, channel=due.data["channel"])
        outbox.add(tx.session, RatingReminded(**asdict(case)), sequence=sequence, actor=system)


def rate_case(tx: Transaction, case: Mapping[str, Any], score: object, comment: object) -> dict[str, Any]:
    """Save the rating of a closed case. There can be only one. The event about it contains only the score, so the
    comment stays in this service."""
    rated = domain.require_ratable(case, tx.actor)
    given, text = domain.require_score(score), domain.require_comment(comment)
    rated = replace(rated, responsible=_find_closing_department(tx, rated))
    save_closing(tx, rated, given, text)
    encounter, hall = encounters.mark_closing(tx.session, rated)
    rated_parts.save(tx, case)
    opinion = named_opinion(tx, rated, RatingContent(given, text))
    follow(tx, replace(opinion, encounter=encounter, hall=hall, served_at=Office(rated.responsible, rated.region)))
    default_ratings.take_back(tx, rated.number)
    return rating_view(rated.number, given, text, tx.now)


def _find_closing_department(tx: Transaction, case: RatedCase) -> str:
    """Return who has closed the case. `case` names the department that has it today."""
    closing = encounters.find_closing(tx.session, case.number)
    if closing is None:
        # its event has not arrived, so it was closed a moment ago
        return case.department
    recorded: str | None = closing.responsible
    return recorded or tx.handovers.responsible(closing.department, closing.region, case.item, closing.at)


def save_closing(tx: Transaction, case: RatedCase, score: int, comment: str | None) -> None:
    """Save the rating of a closed case, and add the event about it. Raise `CaseAlreadyRated` if the case has a rating
    already."""
    job_scheduler.cancel(tx.session, REMINDER, case.number)
    default_ratings.cancel(tx, case.number)
    if pending_anonymous_ratings.is_rated(tx, case.number):
        raise CaseAlreadyRated(case.number)
    sequence = store.save_rating(tx, case, score=score, comment=comment, channel=tx.actor.channel, at=tx.now)
    if sequence is None:
        raise CaseAlreadyRated(case.number)
    citizen = replace(tx.actor, roles=())
    outbox.add(tx.session, RatingGiven(**asdict(case), score=score), sequence=sequence, actor=citizen)


def named_opinion(tx: Transaction, case: RatedCase, content: RatingContent) -> Opinion:
    """Return the rating that the applicant gives to a closed case under their name, in the form that other modules use.

    It is the applicant's even if they were not signed in, so that the department's answer reaches them.
    """
    return Opinion(
        id=case.number,
        score=content.score,
        department=case.department,
        region=case.region,
        month=tx.today.replace(day=1),
        channel=tx.actor.channel,
        is_anonymous=False,
        item=case.item,
        window=content.window,
        number=case.number,
        rater=case.applicant,
        reasons=content.reasons,
        comment=content.comment,
        about=content.about,
        township=case.township,
    )
