"""Saves the rating that an applicant gives to a closed case under their name."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from typing import Any

from chassis.db import job_scheduler
from chassis.messaging import outbox
from onehall.contracts.errors import CaseAlreadyRated
from onehall.contracts.events import RatingGiven
from services.rating import default_ratings, domain, rated_parts, store
from services.rating.domain import RatedCase
from services.rating.encounters import pending_anonymous_ratings
from services.rating.encounters import store as encounters
from services.rating.encounters.invitations import REMINDER
from services.rating.encounters.rating_content import RatingContent
from services.rating.rating_record import Office, Opinion
from services.rating.rating_side_effects import follow
from services.rating.transaction import Transaction
from services.rating.views import rating_view


def rate_case(tx: Transaction, case: Mapping[str, Any], score: object, comment: object) -> dict[str, Any]:
    """Save the rating of a closed case. There can be only one. The event about it contains only the score, so the
    comment stays in this service."""
    rated = domain.require_ratable(case, tx.actor)
    content = RatingContent(domain.require_score(score), domain.require_comment(comment))
    rated = replace(rated, responsible=_find_closing_department(tx, rated))
    save_closing(tx, rated, content.score, content.comment)
    encounter, hall = encounters.mark_closing(tx.session, rated)
    rated_parts.save(tx, case)
    opinion = named_opinion(tx, rated, content)
    follow(tx, replace(opinion, encounter=encounter, hall=hall, served_at=Office(rated.responsible, rated.region)))
    default_ratings.take_back(tx, rated.number)
    return rating_view(rated.number, content.score, content.comment, tx.now)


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
