"""Reports to the access log (audit log) who has read ratings and messages that people gave under their names
(`chassis.domain.audit_log`).

For anonymous ratings nothing is reported, because the entry would be in the author's own access log and connect the
rating to the author.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.audit_log import CLERK, Look, tell_all, viewer_of
from contracts import access
from contracts.events import OpinionViewed
from contracts.regions import is_competent
from services.rating.tickets.domain import MESSAGE, Matter
from services.rating.transaction import Transaction

_OFFICER: Final = "officer"


def note_rating(tx: Transaction, number: str, applicant: str, department: str, region: str) -> None:
    """Report to the access log that the actor reads the ratings of a case that were given under a name. Clerks may read
    these ratings of every department."""
    is_officers = is_competent(tx.actor, department, region)
    role = next((each for each in tx.actor.roles_here if each == CLERK or is_officers), _OFFICER)
    _note(tx, [(applicant, access.RATING, number)], role)


def note_ratings(tx: Transaction, seen: Sequence[tuple[str, str]]) -> None:
    """Report to the access log that an officer of the competent department reads a list of ratings that were given
    under a name. `seen` has the case and the author of each."""
    _note(tx, [(applicant, access.RATING, number) for number, applicant in seen])


def note_matter(tx: Transaction, matter: Matter) -> None:
    """Report to the access log that the actor reads a message, or the department's work on a bad rating."""
    if matter.is_anonymous:
        return
    what, number = (access.MESSAGE, matter.id) if matter.kind == MESSAGE else (access.RECTIFICATION, matter.number)
    if matter.asker is not None:
        _note(tx, [(matter.asker, what, number or "-")])


def note_messages(tx: Transaction, messages: Sequence[Matter]) -> None:
    """Report to the access log that the actor reads a list of messages. The list shows the beginning of each message,
    which may be the whole text."""
    _note(tx, [(message.asker, access.MESSAGE, message.id) for message in messages if message.asker is not None])


def _note(tx: Transaction, seen: Sequence[tuple[str, str, str]], role: str = _OFFICER) -> None:
    """Report accesses to people's data to the access log, except those to one's own. `role` is the role in which staff
    read.

    `seen` has for each access the author's account, the kind of data, and its number.
    """
    looks = []
    for account, what, number in seen:
        viewer = viewer_of(tx.actor, account, lambda: role)
        if viewer is not None:
            looks.append(Look(viewer, account, what, number, viewer.purpose))
    tell_all(tx.session, OpinionViewed, tx.actor, looks, tx.now)
