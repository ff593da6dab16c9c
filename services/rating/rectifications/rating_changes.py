"""Begins, changes or ends a rectification, the work that follows a bad rating, when a rating is new or has changed."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, time

from services.rating.pictures import commands as pictures
from services.rating.rating_record import GOOD, Opinion
from services.rating.rectifications import counters, domain, events, store
from services.rating.rectifications.commands import take
from services.rating.rectifications.domain import BEGIN, DISMISSED, LOWER, MARK, MARKED, RAISE, RAISED, UNVERIFIED
from services.rating.rectifications.store import Rated
from services.rating.tickets import commands as matters
from services.rating.tickets.domain import RECTIFICATION, Matter, Step
from services.rating.transaction import Transaction


def follow(tx: Transaction, opinion: Opinion, before: Opinion | None) -> Matter | None:
    """Begin a rectification, the department's work, if a rating needs one. If the rating has changed and needs none any
    more, end it, unless the department has verified the rating already.

    The history names the author of the rating as the actor, in the role of a citizen. Return the rectification that is
    open afterwards, or None.
    """
    tx = tx.acting_as(replace(tx.actor, roles=(), department=None))
    words = tx.settings.rectification_words
    wanted = domain.first_step(opinion, words)
    matter = _lock_open(tx, opinion) if before is not None else None
    work = None
    if matter is not None:
        work = _change(tx, matter, opinion, wanted)
    elif wanted is not None and (before is None or domain.first_step(before, words) != wanted):
        work = _begin(tx, opinion, wanted)
    pictures.keep(tx, opinion, before, work)
    return work


def _lock_open(tx: Transaction, opinion: Opinion) -> Matter | None:
    found = store.find_of_opinion(tx.session, opinion.id, is_open=True)
    matter = matters.lock(tx, RECTIFICATION, found) if found else None
    return matter if matter and matter.closed_at is None else None


def _change(tx: Transaction, matter: Matter, opinion: Opinion, wanted: Step | None) -> Matter | None:
    """Change an open rectification because its rating has changed. Return the rectification that is open afterwards, or
    None."""
    was_bad = store.list_rated(tx.session, [matter.id])[matter.id].score not in GOOD
    store.change(tx.session, matter.id, opinion.score, opinion.reasons)
    # a changed rating replaces the earlier text, so that must not stay in the history
    store.take_back_texts(tx.session, matter.id, ("begin", "change", "lower"))
    work: Matter | None = None
    if matter.status in UNVERIFIED and (wanted is None or (wanted == MARK and was_bad)):
        # a rating whose text was only marked has never been a rectification
        outcome = DISMISSED if matter.status == MARKED else RAISED
        take(tx, matter, "raise", RAISE, opinion.comment, outcome=outcome)
        if wanted is not None:
            work = _begin(tx, opinion, wanted)
    elif matter.status == MARKED and wanted == BEGIN:
        work = take(tx, matter, "lower", LOWER, opinion.comment)
    else:
        # the work continues, with the new text of the rating
        same = Step((), matter.status, (), keeps_limit=True)
        work = matters.take(tx, matter, "change", same, role=tx.actor.role, text=opinion.comment)
    return work


def _begin(tx: Transaction, opinion: Opinion, first: Step) -> Matter:
    # for an anonymous rating, only the month may be known
    at = datetime.combine(opinion.month, time(), UTC) if opinion.is_anonymous else tx.now
    matter = Matter(
        id=matters.new_id(),
        kind=RECTIFICATION,
        topic="rating",
        status=first.to,
        region=opinion.region,
        created_at=at,
        changed_at=at,
        department=opinion.department,
        item=opinion.item,
        hall=opinion.hall,
        number=opinion.number,
        asker=opinion.rater,
        is_anonymous=opinion.is_anonymous,
        channel=opinion.channel,
        window=opinion.window,
    )
    begun = matters.begin(tx, matter, first, role=tx.actor.role, text=opinion.comment)
    if opinion.is_anonymous:
        store.date_entries(tx.session, begun.id, at)
    store.add(tx.session, Rated(begun.id, opinion.id, opinion.score, opinion.month, opinion.reasons))
    events.tell(tx, begun, "begin", score=opinion.score if opinion.id == opinion.number else 0)
    if domain.is_begun(begun):
        counters.count(tx, begun, begun, "begin")
    return begun
