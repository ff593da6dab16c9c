"""The progress of a case for a clerk who has only its number. Numbers can be counted through, so it names nobody."""

from __future__ import annotations

from datetime import timedelta
from typing import Final

from chassis.db import rate_limits
from chassis.db.cooldown_keys import key_of
from chassis.db.rate_limits import Bucket, Rule
from chassis.domain.responses.progress import ProgressView
from onehall.contracts import access
from onehall.contracts.errors import NotFound
from services.cases.casework.progress.queries import describe_progress
from services.cases.core import store as case_store
from services.cases.core.access_log import log_access, log_clerk_access
from services.cases.core.transaction import Transaction
from services.cases.documents.results.rate_limits import too_many
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles

PROGRESS_CLERK: Final = Rule("progress-clerk", 30, timedelta(minutes=1))
"""The rate limit for cases of other halls whose progress one clerk reads."""


def get_progress_by_number(tx: Transaction, number: str) -> ProgressView:
    """Return the progress to whoever may open the case, and to the clerks of other halls. Raise `TooManyAttempts`."""
    case = case_store.load_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", number)
    if roles.is_beyond_reach(tx.actor, case):
        bucket = Bucket(PROGRESS_CLERK, key_of(tx.actor.subject).hex())
        if exceeded := rate_limits.take(tx.session, [bucket], tx.now):
            raise too_many(exceeded)
        log_clerk_access(tx, case, access.HISTORY)
    else:
        roles.require_visible(tx.actor, case)
        log_access(tx, case, access.HISTORY)
    return describe_progress(tx, case)
