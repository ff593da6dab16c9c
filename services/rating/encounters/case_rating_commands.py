"""Saves the rating that an applicant gives to a closed case under their name."""

from __future__ import annotations

from dataclasses import asdict, replace

from chassis.db import job_scheduler
from chassis.messaging import outbox
from onehall.contracts.errors import CaseAlreadyRated
from onehall.contracts.events import RatingGiven
from services.rating import default_ratings, store
from services.rating.domain import RatedCase
from services.rating.encounters import pending_anonymous_ratings
from services.rating.encounters.invitations import REMINDER
from services.rating.encounters.rating_content import RatingContent
from services.rating.rating_record import Opinion
from services.rating.transaction import Transaction


def save_closing(tx: Transaction, case: RatedCase, score: int, comment: str | None) -> None:
    """Save the rating of a closed case, and add the event about it. Raise `CaseAlreadyRated` if the case has a rating
    already. The event contains only the score, so the comment stays in this service."""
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
