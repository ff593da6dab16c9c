"""Reassigns the reviews that a handover has left with the rated department, which must not review itself."""

from __future__ import annotations

from dataclasses import replace

from onehall.contracts.successors import Successors
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import inherited_work, store
from services.rating.feedback_tickets.domain import RECTIFICATION, Ticket
from services.rating.rectifications import commands, domain
from services.rating.transaction import Transaction


def reassign_reviews(tx: Transaction) -> None:
    """Give each to the other reviewing department. Without one, the rated department goes on with its work."""
    successors = tx.places.successors
    for listed in store.list_under_review(tx.session, RECTIFICATION):
        if not _is_own_review(listed, successors):
            continue
        ticket = tickets.lock(tx, RECTIFICATION, listed.id)
        if not _is_own_review(ticket, successors):
            continue
        reviewer = domain.reviewer_of(
            ticket, successors, tx.settings.reviewing_department, tx.settings.second_reviewing_department
        )
        if reviewer:
            reassigned = replace(ticket, reviewer=reviewer)
            store.save(tx.session, reassigned)
            inherited_work.notify_new_reviewer(tx, reassigned)
        else:
            # the history says "sent back" for an appeal, too, because nobody has refused it
            commands.take(tx, ticket, "return", domain.BACK_FROM_REVIEW[ticket.status], reviewer=None)


def _is_own_review(ticket: Ticket, successors: Successors) -> bool:
    if ticket.status not in domain.BACK_FROM_REVIEW or ticket.reviewer is None:
        return False
    rated = successors.current(ticket.department or "", ticket.region, ticket.item)
    return successors.current(ticket.reviewer, ticket.region) == rated
