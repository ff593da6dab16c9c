"""Reads rectifications, the work that follows bad ratings: the worklist of a department, a single one for staff, and
what the author of the rating may see."""

from __future__ import annotations

from datetime import date
from typing import Any

from chassis.domain.working_days import add_days
from onehall.contracts.errors import NotFound
from services.rating import access_log, rated_parts
from services.rating import domain as ratings
from services.rating.feedback_tickets import queries as tickets
from services.rating.feedback_tickets import staff_names
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import ASKER, RECTIFICATION, REVIEWER, Ticket, parties_of
from services.rating.feedback_tickets.views import ticket_view
from services.rating.pictures.queries import with_pictures
from services.rating.rectifications import domain, store
from services.rating.rectifications.views import rater_view, staff_view, with_rating
from services.rating.transaction import Transaction


def list_rectifications(
    tx: Transaction, shown: str | None, cursor: str | None, limit: int | None, name: str | None = None
) -> dict[str, Any]:
    """List the rectifications, the work after bad ratings, that the officer's department has to do or to review. `name`
    is the officer's own name, which is saved for their colleagues."""
    page = tickets.list_work(tx, RECTIFICATION, shown, cursor, limit, view=lambda ticket: ticket)
    listed: list[Ticket] = page["items"]
    staff_names.save_name(tx, name)
    names = staff_names.names_of(tx, listed)
    rated = store.list_rated(tx, [ticket.id for ticket in listed])
    items = []
    for ticket in listed:
        row = with_rating(ticket_view(tx, ticket), rated[ticket.id])
        row["assigned_name"] = names.get(ticket.handler or "")
        # the handler works for the rated department, so nobody has taken the review
        if REVIEWER in parties_of(tx.actor, ticket):
            row["is_assigned"] = False
        items.append(row)
    return page | {"items": items}


def get_rectification(tx: Transaction, rectification: str) -> dict[str, Any]:
    """Return a rectification as the actor may see it, either as staff of a department that works on it, or as the
    author of the rating. Raise `NotFound` for everybody else."""
    ticket = ticket_store.load(tx.session, rectification) if ratings.is_name(rectification) else None
    if ticket is None or ticket.kind != RECTIFICATION:
        raise NotFound(RECTIFICATION, str(rectification)[:64])
    parties = parties_of(tx.actor, ticket, rated_parts.load_joint_item(tx, ticket.number))
    if parties == {ASKER} and domain.is_begun(ticket):
        return _for_rater(tx, ticket)
    if not parties or ASKER in parties:
        raise NotFound(RECTIFICATION, ticket.id)
    return _for_staff(tx, ticket)


def get_rectification_of_case(tx: Transaction, number: str) -> dict[str, Any]:
    found = store.find_of_case(tx.session, number) if ratings.is_name(number) else None
    if found is None:
        raise NotFound(RECTIFICATION, str(number)[:64])
    return get_rectification(tx, found)


def get_for_rater(tx: Transaction, opinion: str) -> dict[str, Any] | None:
    """Return the rectification that followed a rating, as the author of the rating may see it. Return None if there was
    none.

    The caller must have checked that the reader is the author of the rating, for example by its code.
    """
    found = store.find_of_opinion(tx.session, opinion)
    ticket = ticket_store.load(tx.session, found) if found else None
    return _for_rater(tx, ticket) if ticket and domain.is_begun(ticket) else None


def describe_after(tx: Transaction, ticket: Ticket, action: str) -> dict[str, Any]:
    """Return a rectification after a bad rating, as the person who has just acted on it may see it. They see it even if
    they can do nothing more with it, for example because it is another department's turn now."""
    return _for_rater(tx, ticket) if action in domain.OF_RATER else _for_staff(tx, ticket)


def answer_day(tx: Transaction, ticket: Any) -> date | None:
    """Return the last day on which the author of a rating gets an answer. Return None if they have one, or if there is
    no time limit.

    `ticket` has the `status`, `due_on` and `region` of a rectification. If the department has not verified the rating
    yet, the time for the answer is added to the time for verifying.
    """
    if ticket.due_on is None:
        return None
    if ticket.status == domain.OPEN:
        return add_days(tx.calendars.of(ticket.region), ticket.due_on, tx.settings.rectification_answer_days)
    return ticket.due_on if ticket.status in (domain.VERIFIED, domain.TO_ANSWER) else None


def _for_staff(tx: Transaction, ticket: Ticket) -> dict[str, Any]:
    settings = tx.settings
    reviewer = domain.reviewer_of(
        ticket, tx.places.successors, settings.reviewing_department, settings.second_reviewing_department
    )
    described = tickets.described(tx, ticket, domain.steps_for(reviewer))
    access_log.log_ticket_access(tx, ticket)
    return with_pictures(tx, staff_view(described, store.list_rated(tx, [ticket.id])[ticket.id]))


def _for_rater(tx: Transaction, ticket: Ticket) -> dict[str, Any]:
    rated = store.list_rated(tx, [ticket.id])[ticket.id]
    shown = rater_view(ticket, ticket_store.list_entries(tx, ticket.id), rated)
    answered_by = None if ticket.is_anonymous else answer_day(tx, ticket)
    shown["department"] = ticket.find_responsible(tx.places.successors)
    return with_pictures(tx, shown | {"answer_by": answered_by.isoformat() if answered_by else None})
