"""Anonymizes ratings: detaches anonymous ratings from their encounters, the times when their authors were served.

This happens in the night after the last day on which a rating could be changed. From then on, the department can read
and answer it, and it counts in the public statistics of the month of this night.

A rating keeps only those facts about its encounter, such as the hall, that enough people share. "Enough" is the
smallest count that the public statistics show. If fewer people were served in the whole department, the rating is held
back until there are more.

A rating is detached on time even if its comment is unreadable. That comment is then lost, because keeping its bytes
would keep the link.
"""

from __future__ import annotations

import random
from dataclasses import replace
from datetime import timedelta
from typing import Final

from chassis.domain.text_placeholders import UNREADABLE
from onehall.contracts.actors import Actor
from services.rating import default_ratings
from services.rating.encounters import anonymity_hold, anonymous_store, burst_detection, pending_anonymous_ratings
from services.rating.encounters.anonymity_sets import AnonymitySets, find_anonymity_sets
from services.rating.encounters.anonymous_store import AnonymousRating, opinion_of, with_new_request_ids
from services.rating.encounters.coercion_flags import mark
from services.rating.encounters.pending_anonymous_ratings import PendingRating
from services.rating.encounters.rating_content import contacts_behind, generalizations_of
from services.rating.encounters.score_reasons import HANDLING
from services.rating.pictures import store as pictures
from services.rating.rating_record import Office, Opinion
from services.rating.rating_side_effects import follow
from services.rating.transaction import Transaction

BATCH_SIZE: Final = 500
"""How many anonymous ratings one transaction handles at most."""

_WAIT_FOR_KEY: Final = timedelta(days=7)


def detach(tx: Transaction) -> bool:
    """Remove the connection between anonymous ratings and their service encounters, as soon as nobody can change the
    ratings any more. This happens in random order. Return whether there are more for another transaction."""
    burst_detection.forget_refused(tx)
    held = anonymity_hold.list_all(tx)
    due = [each for each in pending_anonymous_ratings.list_due(tx) if not _waits_for_key(tx, each)]
    anonymity_sets = find_anonymity_sets(tx, [*held, *due, *(_inherited(tx, each) for each in (*held, *due))])
    ready = [each.rating.id for each in (*held, *due) if disclosed_form(tx, each, anonymity_sets) is not None]
    chosen = set(random.sample(ready, min(len(ready), BATCH_SIZE)))
    late = set(ready) - chosen
    # a rating may have been changed since the list was read, so use the rows as they are now
    taken = pending_anonymous_ratings.take(tx, [each.rating.id for each in due if each.rating.id not in late])
    disclosed = {
        each: disclosed_form(tx, each, anonymity_sets) for each in (*held, *taken) if each.rating.id not in late
    }
    detached = [(each, rating) for each, rating in disclosed.items() if rating is not None]
    random.shuffle(detached)
    anonymity_hold.add(tx, [each for each in taken if disclosed[each] is None])
    anonymity_hold.remove(tx, [each for each in held if disclosed.get(each) is not None])
    pending_anonymous_ratings.mark(tx, [each.encounter for each in taken if each.encounter is not None])
    pictures.pass_on(tx.session, {each.rating.id: rating.id for each, rating in detached})
    sent = pictures.list_of_opinions(tx.session, [rating.id for _, rating in detached])
    with with_new_request_ids():
        for each, rating in detached:
            opinion = opinion_of(rating, each.channel if anonymity_sets.hide_channel(each, rating) else "")
            if rating.department != each.rating.department:
                # the successor must answer, but has not served
                opinion = replace(opinion, served_at=Office("", rating.region))
            opinion = replace(opinion, pictures=tuple(sent.get(rating.id, ())), is_external=each.is_external)
            _publish(tx, each, rating, opinion)
    # leave out places where few cases were closed, because the changed count would show who has rated
    closings = [
        each for each, _ in detached if anonymity_sets.hide(each, _without_item_and_hall(each.rating), [HANDLING])
    ]
    default_ratings.take_out(tx, [each.encounter for each in closings if each.encounter is not None])
    return bool(late)


def _waits_for_key(tx: Transaction, pending: PendingRating) -> bool:
    """Detaching loses an unreadable comment for good. The wait is short, because the row still names its author."""
    return pending.rating.said.comment == UNREADABLE and tx.now < pending.until + _WAIT_FOR_KEY


def disclosed_form(tx: Transaction, each: PendingRating, anonymity_sets: AnonymitySets) -> AnonymousRating | None:
    """Return an anonymous rating in the form in which others may read it, with a new id. Return None if it has to be
    held back, because too few people could have given it."""
    rating = replace(each.rating, id=anonymous_store.new_id(), month=tx.today.replace(day=1))
    if rating.place is not None:
        return rating
    vaguest = _without_item_and_hall(rating)
    inherited = replace(vaguest, department=_inherited(tx, each).rating.department)
    for disclosed in (rating, replace(rating, hall=None), vaguest, inherited):
        if anonymity_sets.hide(each, disclosed):
            content = next(
                content
                for content in generalizations_of(rating.said)
                if anonymity_sets.hide(each, disclosed, contacts_behind(content))
            )
            return replace(disclosed, said=content)
    return None


def _inherited(tx: Transaction, pending: PendingRating) -> PendingRating:
    """A closed office serves nobody any more, so its last ratings can only hide among those of its successor."""
    successor = tx.places.successors.current(pending.rating.department, pending.rating.region)
    return replace(pending, rating=replace(pending.rating, department=successor))


def _without_item_and_hall(rating: AnonymousRating) -> AnonymousRating:
    return replace(rating, item=None, hall=None)


def _publish(tx: Transaction, each: PendingRating, rating: AnonymousRating, opinion: Opinion) -> None:
    """Save an anonymous rating without its encounter, and handle it like any new rating: it is counted, marked for the
    auditor if needed, and the department has to work on a bad one."""
    anonymous_store.add(tx, rating, each.code_hash)
    mark(tx, opinion, each.pressure)
    follow(tx.acting_as(Actor(subject="", client="", channel=opinion.channel)), opinion)
