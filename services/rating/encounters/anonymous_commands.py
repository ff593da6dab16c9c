"""Saves anonymous ratings. Their authors can change them for a day, and nobody else sees them until `anonymization`
removes the connection to the encounter, the time when the author was served.

Nothing else is saved in the database. So an encounter that was rated anonymously looks as if it was not rated.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.util import readable_codes
from onehall.contracts.errors import CaseAlreadyRated, NotFound, RatingStands
from services.rating.encounters import anonymous_store, burst_detection, pending_anonymous_ratings, store
from services.rating.encounters.anonymous_store import AnonymousRating, opinion_of
from services.rating.encounters.coercion_flags import Origin, find_pressure, find_raised
from services.rating.encounters.domain import CHANGEABLE, Encounter
from services.rating.encounters.pending_anonymous_ratings import PendingRating
from services.rating.encounters.rating_content import RatingContent, require_content
from services.rating.encounters.score_reasons import reasons_for
from services.rating.encounters.views import anonymous_view
from services.rating.pictures import commands as pictures
from services.rating.transaction import Transaction


def rate_anonymously(
    tx: Transaction,
    encounter: Encounter,
    content: RatingContent,
    rater: str | None,
    origin: Origin,
    pictures: tuple[str, ...],
) -> dict[str, Any]:
    """Save an anonymous rating of a service encounter. There can be only one. Return it with the code by which its
    author finds the department's answer."""
    case = encounter.case
    if is_rated(tx, encounter):
        raise CaseAlreadyRated(case.number)
    month = tx.today.replace(day=1)
    rating = AnonymousRating(
        anonymous_store.new_id(), content, case.responsible, encounter.region, month, case.item, encounter.hall
    )
    return save(tx, rating, readable_codes.new(), origin, pictures, encounter=encounter, rater=rater)


def save(
    tx: Transaction,
    rating: AnonymousRating,
    code: str,
    origin: Origin,
    sent: tuple[str, ...],
    *,
    encounter: Encounter | None = None,
    rater: str | None = None,
) -> dict[str, Any]:
    """Save an anonymous rating of a service encounter or of a venue. Return it with the code by which its author finds
    the department's answer. This code cannot be read again later."""
    opinion = opinion_of(rating, tx.actor.channel)
    found = find_pressure(tx, opinion, origin)
    burst = burst_detection.kind_in(each.kind for each in found)
    # an auditor reviews the whole burst, so its ratings need no marks of their own
    signs = () if burst else tuple(found)
    until = tx.now + CHANGEABLE
    saved = PendingRating(rating, anonymous_store.hash_of(code), None, rater, tx.actor.channel, until, signs)
    if encounter is not None:
        saved = replace(saved, encounter=encounter.rating, is_external=encounter.is_external)
    pending_anonymous_ratings.add(tx, saved)
    if burst:
        burst_detection.hold(tx.session, rating.id, burst)
    pictures.keep(tx, replace(opinion, pictures=sent), None, None)
    return anonymous_view(rating) | {"code": code, "held": burst_detection.WAITING if burst else None}


def change_anonymous(tx: Transaction, encounter: Encounter, given: Mapping[str, Any], rater: str) -> dict[str, Any]:
    """Change an anonymous rating. Nobody can read it from the account, so what `given` leaves out stays, and is not
    returned."""
    known = pending_anonymous_ratings.lock_of_rater(tx, encounter.rating, rater)
    if known is None:
        number = encounter.case.number
        raise RatingStands(number) if is_rated(tx, encounter) else NotFound("rating", number)
    content = require_content(given, encounter.contact, is_anonymous=True)
    kept, sent = pictures.of_change(tx, known.rating.id, given.get("pictures"))
    changed = replace(known.rating, said=_keep_omitted(known.rating.said, content, given, encounter.contact))
    if changed != known.rating or kept != sent:
        found = (*known.pressure, *find_raised(content.score, known.rating.said.score))
        pending_anonymous_ratings.change(tx, replace(known, rating=changed, pressure=found))
        opinion = opinion_of(changed, known.channel)
        pictures.keep(tx, replace(opinion, pictures=kept), replace(opinion, pictures=sent), None)
    return anonymous_view(replace(changed, said=content))


def _keep_omitted(
    earlier: RatingContent, content: RatingContent, given: Mapping[str, Any], contact: str
) -> RatingContent:
    if "comment" not in given:
        content = replace(content, comment=earlier.comment)
    if "about" not in given:
        content = replace(content, about=earlier.about)
    if "reasons" not in given:
        fitting = tuple(reason for reason in reasons_for(contact, content.score) if reason in earlier.reasons)
        content = replace(content, reasons=fitting)
    return content


def is_rated(tx: Transaction, encounter: Encounter) -> bool:
    """Return whether a service encounter was rated, anonymously or under a name."""
    return pending_anonymous_ratings.is_rated(tx, encounter.rating) or store.is_rated(tx.session, encounter)
