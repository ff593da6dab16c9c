"""Reviews the guardianships that migration 0064 lets rest, because releases up to 1.0 recorded them without a proof."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Final

from chassis.db.database import Database, Session
from cli.common.identity_context import identity_call
from cli.upgrade.conversion import Batch, Conversion
from cli.upgrade.scheduled_jobs import take_jobs
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotFound
from services.identity.core import store as identity_store
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import domain, guardianships, store
from services.identity.delegation.mandates.domain import Mandate

JOB: Final = "review-guardianship"

_LONGEST_FOR_ADULTS: Final = domain.MAX_LIFETIME + timedelta(days=1)
"""The last day counts in full."""


class ReviewGuardianships(Conversion):
    name = "review-guardianships"
    service = "identity"

    def __init__(self, database: Database) -> None:
        super().__init__(database)
        self._call = replace(identity_call(), actor=SYSTEM)

    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        resting = take_jobs(session, JOB, cursor)
        if not resting:
            return None
        for guardianship in resting:
            review(self._call.within(session), guardianship)
        return Batch(resting[-1], len(resting))


def review(tx: Transaction, guardianship: str) -> None:
    """Resume a resting guardianship if the ward is a child. Otherwise tell both people, and hold the ward's cases.

    The migration cannot tell children from adults, because ID numbers are encrypted.
    """
    try:
        mandate = guardianships.lock(tx, guardianship)
    except NotFound:
        return
    if mandate.rests_since is None:
        return
    born = guardianships.find_birth_date(tx, mandate.principal)
    if born is not None and not domain.is_adult(born, tx.now):
        store.resume(tx.session, mandate, min(mandate.ends_at, domain.majority(born)))
    elif born is None and _is_account_of_child(tx, mandate):
        store.resume(tx.session, mandate, mandate.ends_at)
    else:
        guardianships.announce_waiting(tx, mandate)
        guardianships.announce_hold(tx, mandate.principal)


def _is_account_of_child(tx: Transaction, mandate: Mandate) -> bool:
    account = identity_store.get_account(tx.session, mandate.principal)
    return account is not None and _is_recorded_for_child(mandate) and guardianships.is_opened_for_ward(tx, account)


def _is_recorded_for_child(mandate: Mandate) -> bool:
    return mandate.ends_at - mandate.created_at > _LONGEST_FOR_ADULTS
