"""Runs the side effects of a rating, in the transaction that saves it: counts it, and begins the department's work on a
bad one."""

from __future__ import annotations

from services.rating.feedback_tickets.domain import Ticket
from services.rating.rating_record import Opinion
from services.rating.rectifications import sync_with_rating
from services.rating.statistics import counters
from services.rating.transaction import Transaction


def follow(tx: Transaction, opinion: Opinion, before: Opinion | None = None) -> Ticket | None:
    """Do what follows from a new or changed rating: count it, and begin, change or end the department's work on it.
    `before` is the rating before the change.

    Return the rectification (the department's work on a bad rating) that is open afterwards, if there is one.
    """
    work = sync_with_rating.follow(tx, opinion, before)
    counters.count_opinion(tx, opinion, before)
    return work
