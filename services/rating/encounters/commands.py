"""The use cases of rating an encounter, one of the times when somebody was served. A rating can be changed for a day.
Each function does the work of one transaction."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from datetime import datetime
from typing import Any

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts.encounters import CLOSING, EXTERNAL_CHANNEL, EXTERNAL_SEQUENCE, is_encounter
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import CaseAlreadyRated, Fault, InvalidInput, NotFound, NotPermitted, RatingStands
from onehall.contracts.events import (
    ApplicantJoined,
    CaseEvent,
    DeliveryUndone,
    DocumentsUndone,
    EncounterRated,
    EncounterRatingChanged,
    ExternalCaseClosed,
    RatingChanged,
)
from services.rating import default_ratings, rated_parts
from services.rating.domain import RatedCase
from services.rating.encounters import answer_codes, domain, pending_anonymous_ratings, store
from services.rating.encounters.anonymous_commands import change_anonymous, rate_anonymously
from services.rating.encounters.case_rating_commands import named_opinion, save_closing
from services.rating.encounters.coercion_flags import Origin, find_pressure, find_raised, mark
from services.rating.encounters.domain import Encounter
from services.rating.encounters.rating_content import RatingContent, require_content
from services.rating.encounters.views import named_view
from services.rating.pictures.commands import of_change, require_pictures
from services.rating.pictures.views import pictures_view
from services.rating.rating_record import Office, Opinion
from services.rating.rating_side_effects import follow
from services.rating.rectifications.queries import answer_day
from services.rating.transaction import Transaction


def save_encounter(tx: Transaction, envelope: Envelope) -> None:
    """Save a new entry in the history of a case as an encounter, if the applicant was served in it. It joins the public
    statistics at night."""
    event = envelope.data
    assert isinstance(event, CaseEvent)  # noqa: S101 - on_event selects by type
    if not is_encounter(event.type, event.to_data()):
        return
    case = RatedCase.from_event(event)
    encounter = Encounter(
        case, envelope.sequence, event.type, envelope.channel, envelope.time, case.region, envelope.hall
    )
    store.save(tx.session, encounter, tx.now)


def save_external_closing(tx: Transaction, envelope: Envelope) -> None:
    """Save the closing of an external case. It counts in no statistics, but hides who has rated anonymously."""
    event = envelope.data
    assert isinstance(event, ExternalCaseClosed)  # noqa: S101 - on_event selects by type
    case = RatedCase.from_event(event)
    at = datetime.fromisoformat(event.closed_at)
    encounter = Encounter(case, EXTERNAL_SEQUENCE, CLOSING, EXTERNAL_CHANNEL, at, case.region, is_external=True)
    store.save(tx.session, encounter, tx.now)


def forget_encounter(session: Session, envelope: Envelope) -> None:
    """Forget an encounter that a counter has entered by mistake."""
    event = envelope.data
    assert isinstance(event, DeliveryUndone | DocumentsUndone)  # noqa: S101 - on_event selects by type
    store.forget(session, event.number, event.entry)


def join_applicant(session: Session, envelope: Envelope) -> None:
    """Give a case to another account of its applicant, so that they can rate it with this account, and read what the
    department answers to a rating that they gave before."""
    event = envelope.data
    assert isinstance(event, ApplicantJoined)  # noqa: S101 - on_event selects by type
    store.change_applicant(session, event.number, event.former, event.applicant)


def rate_encounter(
    tx: Transaction, shown: Mapping[str, Any], sequence: int | None, given: Mapping[str, Any], origin: Origin
) -> dict[str, Any]:
    """Save the rating of an encounter, one of the times when the applicant of a case was served. There can be only one.
    Without a `sequence`, the closed case as a whole is rated. Whoever is not signed in gets a `code` for the answer."""
    rater = domain.require_rater(shown, tx.actor)
    encounter = domain.require_encounter(shown, sequence)
    is_anonymous = given.get("is_anonymous", False)
    if type(is_anonymous) is not bool:
        raise InvalidInput([Fault(pointer="/is_anonymous", rule="type", value="boolean")])
    content = require_content(given, encounter.contact, is_anonymous=is_anonymous)
    pictures = require_pictures(given.get("pictures"))
    if is_anonymous:
        return rate_anonymously(tx, encounter, content, rater, origin, pictures)
    _save(tx, encounter, content)
    rated_parts.save(tx, shown)
    opinion = replace(_opinion(tx, encounter, content), pictures=pictures)
    mark(tx, opinion, find_pressure(tx, opinion, origin))
    followed = follow(tx, opinion)
    if encounter.is_closing:
        default_ratings.take_back(tx, encounter.case.number)
    given_now = named_view(encounter.case.number, encounter.sequence, content, tx.now)
    if rater is None:
        given_now["code"] = answer_codes.issue(tx, encounter)
    day = answer_day(tx, followed) if followed else None
    return given_now | pictures_view(encounter.rating, pictures) | {"answer_by": day.isoformat() if day else None}


def change_rating(
    tx: Transaction, shown: Mapping[str, Any], sequence: int | None, given: Mapping[str, Any]
) -> dict[str, Any]:
    """Change a rating. This is possible for a day after it was given. Somebody who is not signed in, and has only the
    code of the case, cannot do this."""
    rater = domain.require_rater(shown, tx.actor)
    if rater is None:
        raise NotPermitted("change_rating")
    encounter = domain.require_encounter(shown, sequence)
    rating = store.lock_rating(tx, encounter)
    if rating is None:
        if sequence is None:
            raise NotFound("rating", encounter.case.number)
        return change_anonymous(tx, encounter, given, rater)
    if not domain.is_changeable(rating.rated_at, tx.now):
        raise RatingStands(encounter.case.number)
    content = require_content(given, encounter.contact, is_anonymous=False)
    kept, known = of_change(tx, encounter.rating, given.get("pictures"))
    opinion = replace(_opinion(tx, encounter, content), pictures=kept)
    before = replace(_opinion(tx, encounter, rating.said), pictures=known)
    if opinion != before:
        changes = store.change_rating(tx, encounter, content)
        event = _event(RatingChanged if encounter.is_closing else EncounterRatingChanged, encounter, content)
        outbox.add(tx.session, event, sequence=changes, actor=replace(tx.actor, roles=()))
        mark(tx, opinion, find_raised(content.score, rating.said.score))
        follow(tx, opinion, before)
    changed = named_view(encounter.case.number, encounter.sequence, content, rating.rated_at)
    return changed | pictures_view(encounter.rating, opinion.pictures)


def _save(tx: Transaction, encounter: Encounter, content: RatingContent) -> None:
    """Save a rating that the applicant gives under their name, and add the event about it."""
    if encounter.is_closing:
        save_closing(tx, encounter.case, content.score, content.comment)
        store.save_details(tx.session, encounter, content)
    _claim(tx, encounter)
    if not encounter.is_closing:
        store.add_rating(tx, encounter, content, tx.actor.channel, tx.now)
        event = _event(EncounterRated, encounter, content)
        outbox.add(tx.session, event, sequence=1, actor=replace(tx.actor, roles=()))


def _claim(tx: Transaction, encounter: Encounter) -> None:
    """Mark a service encounter as rated, so that nobody can rate it again. Raise `CaseAlreadyRated` if it was rated
    before."""
    if not encounter.is_closing and pending_anonymous_ratings.is_rated(tx, encounter.rating):
        raise CaseAlreadyRated(encounter.case.number)
    if not store.claim(tx.session, encounter, tx.now):
        raise CaseAlreadyRated(encounter.case.number)


def _event(
    event_class: type[EncounterRated | EncounterRatingChanged | RatingChanged],
    encounter: Encounter,
    content: RatingContent,
) -> CaseEvent:
    facts: dict[str, Any] = asdict(encounter.case) | {"score": content.score}
    return event_class(**facts if encounter.is_closing else facts | {"encounter": encounter.sequence})


def _opinion(tx: Transaction, encounter: Encounter, content: RatingContent) -> Opinion:
    opinion = named_opinion(tx, encounter.case, content)
    served_at = Office(encounter.case.responsible, encounter.region)
    return replace(
        opinion,
        id=encounter.rating,
        encounter=encounter.sequence,
        hall=encounter.hall,
        served_at=served_at,
        is_external=encounter.is_external,
    )
