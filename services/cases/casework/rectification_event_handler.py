"""Event handler that adds the rectification after a bad rating to the history of the case."""

from __future__ import annotations

from onehall.contracts.actors import STAFF_ROLES, SYSTEM_SUBJECT, Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import RectificationClosed, RectificationEvent, RectificationOpened
from onehall.contracts.events.rectifications import HISTORY_OF, ReviewEvent
from services.cases.casework.rating_event_handler import enter_rating
from services.cases.core import store
from services.cases.core.external_cases import store as external_cases
from services.cases.core.locking_and_history import add_history_entry, require_case
from services.cases.core.transaction import Transaction


def handle_rectification(tx: Transaction, envelope: Envelope) -> None:
    """Enter one step of a rectification into the shared history of the rated case, and notify the case's
    subscribers."""
    step = envelope.data
    assert isinstance(step, RectificationEvent)  # noqa: S101 - on_event selects by type
    locked = store.lock_case(tx.session, step.number)
    if locked is None and external_cases.is_external(tx.session, step.number):
        external_cases.mark_rectified(tx.session, step.number)
        if isinstance(step, ReviewEvent) and step.reviewer != "-":
            external_cases.save_reviewer(tx.session, step.number, step.reviewer)
        return
    case = require_case(locked, step.number)
    if isinstance(step, RectificationOpened) and step.score:
        # the rating and its rectification are published together, and this event may be handled first
        case = enter_rating(tx, case, step.score, envelope.channel)
    outcome = {"outcome": step.outcome} if isinstance(step, RectificationClosed) else {}
    add_history_entry(tx, case, HISTORY_OF[type(step)], _actor_of(envelope, case.applicant), **outcome)


def _actor_of(envelope: Envelope, applicant: str) -> Actor:
    """Return who acted. For staff, the event has only the role, not the account."""
    if envelope.actor in STAFF_ROLES:
        return Actor("", client="", channel=envelope.channel, roles=(envelope.actor,))
    subject = SYSTEM_SUBJECT if envelope.actor == SYSTEM_SUBJECT else applicant
    return Actor(subject, client="", channel=envelope.channel)
