"""Reports to the access log (audit log) who has read ratings and messages that people gave under their names
(`chassis.domain.audit_log`).

For anonymous ratings nothing is reported, because the entry would be in the author's own access log and connect the
rating to the author.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.audit_log import CLERK, DataAccess, record_all, viewer_of
from onehall.contracts import access
from onehall.contracts.events import OpinionViewed
from onehall.contracts.regions import is_competent
from services.rating.feedback_tickets.domain import MESSAGE, Ticket
from services.rating.transaction import Transaction

_OFFICER: Final = "officer"


def log_rating_access(
    tx: Transaction, number: str, applicant: str, department: str, region: str, item: str, township: str | None
) -> None:
    """Report to the access log that the actor reads the ratings of a case that were given under a name. Clerks may read
    these ratings of every department."""
    is_officers = is_competent(tx.actor, department, region, item, township)
    role = next((each for each in tx.actor.roles_here if each == CLERK or is_officers), _OFFICER)
    _log_access(tx, [(applicant, access.RATING, number)], role)


def log_ratings_access(tx: Transaction, seen: Sequence[tuple[str, str]]) -> None:
    """Report to the access log that an officer of the competent department reads a list of ratings that were given
    under a name. `seen` has the case and the author of each."""
    _log_access(tx, [(applicant, access.RATING, number) for number, applicant in seen])


def log_ticket_access(tx: Transaction, ticket: Ticket) -> None:
    """Report to the access log that the actor reads a message, or the department's work on a bad rating."""
    if ticket.is_anonymous:
        return
    what, number = (access.MESSAGE, ticket.id) if ticket.kind == MESSAGE else (access.RECTIFICATION, ticket.number)
    if ticket.asker is not None:
        _log_access(tx, [(ticket.asker, what, number or "-")])


def log_messages_access(tx: Transaction, messages: Sequence[Ticket]) -> None:
    """Report to the access log that the actor reads a list of messages. The list shows the beginning of each message,
    which may be the whole text."""
    _log_access(tx, [(message.asker, access.MESSAGE, message.id) for message in messages if message.asker is not None])


def _log_access(tx: Transaction, seen: Sequence[tuple[str, str, str]], role: str = _OFFICER) -> None:
    """Report accesses to people's data to the access log, except those to one's own. `role` is the role in which staff
    read.

    `seen` has for each access the author's account, the kind of data, and its number.
    """
    accesses = []
    for account, what, number in seen:
        viewer = viewer_of(tx.actor, account, lambda: role)
        if viewer is not None:
            accesses.append(DataAccess(viewer, account, what, number, viewer.purpose))
    record_all(tx.session, OpinionViewed, tx.actor, accesses, tx.now)
