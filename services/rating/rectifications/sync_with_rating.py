"""Begins, changes or ends a rectification, the work that follows a bad rating, when a rating is new or has changed."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, time

from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets.domain import RECTIFICATION, Step, Ticket
from services.rating.pictures import commands as pictures
from services.rating.rating_record import GOOD, Opinion
from services.rating.rectifications import counters, domain, events, staff_notices, store
from services.rating.rectifications.commands import take
from services.rating.rectifications.domain import BEGIN, DISMISSED, LOWER, MARK, MARKED, RAISE, RAISED, UNVERIFIED
from services.rating.rectifications.store import Rated
from services.rating.transaction import Transaction


def follow(tx: Transaction, opinion: Opinion, before: Opinion | None) -> Ticket | None:
    """Begin a rectification, the department's work, if a rating needs one. If the rating has changed and needs none any
    more, end it, unless the department has verified the rating already.

    The history names the author of the rating as the actor, in the role of a citizen. Return the rectification that is
    open afterwards, or None.
    """
    tx = tx.acting_as(replace(tx.actor, roles=(), department=None))
    words = tx.settings.rectification_words
    needed_step = domain.first_step(opinion, words)
    ticket = _lock_open(tx, opinion) if before is not None else None
    work = None
    if ticket is not None:
        work = _change(tx, ticket, opinion, needed_step)
    elif needed_step is not None and (before is None or domain.first_step(before, words) != needed_step):
        work = _begin(tx, opinion, needed_step)
    pictures.keep(tx, opinion, before, work)
    return work


def _lock_open(tx: Transaction, opinion: Opinion) -> Ticket | None:
    found = store.find_of_opinion(tx.session, opinion.id, is_open=True)
    ticket = tickets.lock(tx, RECTIFICATION, found) if found else None
    return ticket if ticket and ticket.closed_at is None else None


def _change(tx: Transaction, ticket: Ticket, opinion: Opinion, needed_step: Step | None) -> Ticket | None:
    """Change an open rectification because its rating has changed. Return the rectification that is open afterwards, or
    None."""
    was_bad = store.list_rated(tx, [ticket.id])[ticket.id].score not in GOOD
    store.change(tx.session, ticket.id, opinion.score, opinion.reasons)
    # a changed rating replaces the earlier text, so that must not stay in the history
    store.take_back_texts(tx.session, ticket.id, ("begin", "change", "lower"))
    work: Ticket | None = None
    if ticket.status in UNVERIFIED and (needed_step is None or (needed_step == MARK and was_bad)):
        # a rating whose text was only marked has never been a rectification
        outcome = DISMISSED if ticket.status == MARKED else RAISED
        take(tx, ticket, "raise", RAISE, opinion.comment, outcome=outcome)
        if needed_step is not None:
            work = _begin(tx, opinion, needed_step)
    elif ticket.status == MARKED and needed_step == BEGIN:
        work = take(tx, ticket, "lower", LOWER, opinion.comment)
    else:
        # the work continues, with the new text of the rating
        same = Step((), ticket.status, (), keeps_limit=True)
        work = tickets.take(tx, ticket, "change", same, role=tx.actor.role, text=opinion.comment)
    return work


def _begin(tx: Transaction, opinion: Opinion, first: Step) -> Ticket:
    # for an anonymous rating, only the month may be known
    at = datetime.combine(opinion.month, time(), UTC) if opinion.is_anonymous else tx.now
    ticket = Ticket(
        id=tickets.new_id(),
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
        township=opinion.township,
    )
    ticket = replace(ticket, counted_for=ticket.find_responsible(tx.places.successors))
    begun = tickets.begin(tx, ticket, first, role=tx.actor.role, text=opinion.comment)
    if opinion.is_anonymous:
        store.date_entries(tx.session, begun.id, at)
    store.add(tx.session, Rated(begun.id, opinion.id, opinion.score, opinion.month, opinion.reasons))
    events.emit(tx, begun, "begin", score=opinion.score if opinion.id == opinion.number else 0)
    staff_notices.notify(tx, begun, "begin")
    if domain.is_begun(begun):
        counters.count(tx, begun, begun, "begin")
    return begun
