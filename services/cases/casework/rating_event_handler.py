"""Event handler that adds the citizen's rating to the history of the case."""

from __future__ import annotations

from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseRated, CaseRatingChanged, RatingChanged, RatingGiven
from services.cases.core import store
from services.cases.core.external_cases import store as external_cases
from services.cases.core.locking_and_history import require_case
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import actions
from services.cases.rules.workflow.case import Case


def handle_rating(tx: Transaction, envelope: Envelope) -> None:
    """Enter a new or changed rating into the shared history of its case, and notify the case's subscribers."""
    rating = envelope.data
    assert isinstance(rating, RatingGiven | RatingChanged)  # noqa: S101 - on_event selects by type
    locked = store.lock_case(tx.session, rating.number)
    if locked is None and external_cases.is_external(tx.session, rating.number):
        # the history of an external case has only what its site has reported
        return
    case = require_case(locked, rating.number)
    if isinstance(rating, RatingGiven):
        enter_rating(tx, case, rating.score, envelope.channel)
    else:
        change = actions.rate(case, rating.score, CaseRatingChanged, channel=envelope.channel, at=tx.now)
        store.save_change(tx, change)


def enter_rating(tx: Transaction, case: Case, score: int, channel: str) -> Case:
    """Add a rating to the history of the locked case, unless the history has it already.

    A bad rating also causes an event about its rectification. If that event arrives first, its handler has added the
    rating.
    """
    if store.has_entry(tx.session, case.number, CaseRated.type):
        return case
    change = actions.rate(case, score, channel=channel, at=tx.now)
    store.save_change(tx, change)
    return change.case
