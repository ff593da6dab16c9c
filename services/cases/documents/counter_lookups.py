"""Limits, counts and notifies a clerk's lookups of records, proofs and officers' answers.

A clerk can type any ID number, so nothing proves that the person is there. These measures make misuse visible.
"""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.db import cooldown_keys
from chassis.domain.working_days import day_of, start_of
from chassis.messaging import outbox
from onehall.contracts.errors import TooManyAttempts
from onehall.contracts.events import RecordReadAtCounter
from onehall.contracts.successors import ANY_REGION
from services.cases.core.transaction import Transaction

CLERK_DAILY_LIMIT: Final = 100
VISIT: Final = timedelta(minutes=10)

_COUNT: Final = text(
    """
    INSERT INTO clerk_enquiries AS known (day, clerk, hall, enquiries) VALUES (:day, :clerk, :hall, 1)
    ON CONFLICT (day, clerk) DO UPDATE SET enquiries = known.enquiries + 1, hall = :hall RETURNING enquiries
    """
)
_SWITCHES: Final = text(
    "SELECT owner, region, record_types, at_counter FROM registries"
    " WHERE ended_at IS NULL AND cardinality(record_types) > 0"
)


def note_lookup(tx: Transaction, record_id: str, person: str | None) -> None:
    """Count it once a visit, and notify the account `person`. Raise `TooManyAttempts` beyond the clerk's limit."""
    if not _is_first_in_visit(tx, record_id):
        return
    today = day_of(tx.now)
    count = tx.session.execute(_COUNT, {"day": today, "clerk": tx.actor.hand, "hall": tx.actor.hall}).scalar_one()
    if count > CLERK_DAILY_LIMIT:
        until_tomorrow = start_of(today + timedelta(days=1)) - tx.now
        raise TooManyAttempts(int(until_tomorrow.total_seconds()) + 1)
    if person is not None and _is_first_in_visit(tx, person):
        outbox.add_alone(tx.session, [RecordReadAtCounter(str(uuid.uuid4()), person)], tx.actor)


def _is_first_in_visit(tx: Transaction, about: str) -> bool:
    key = cooldown_keys.key_of("record", tx.actor.hand, about)
    return bool(cooldown_keys.claim(tx.session, [key], VISIT, tx.now))


def are_lookups_off(tx: Transaction, department: str, record_type: str | None) -> bool:
    """The register of the type decides. Without one, lookups are off if the department has closed all its registers."""
    switches = []
    for register in tx.session.execute(_SWITCHES):
        if record_type in register.record_types:
            return not register.at_counter
        if tx.places.successors.current(register.owner, register.region or ANY_REGION) == department:
            switches.append(register.at_counter)
    return bool(switches) and not any(switches)
