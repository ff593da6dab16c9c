"""Writes entries to the audit log, with deduplication, in the same transaction that reads the data."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import fields
from datetime import timedelta

from chassis.db import cooldown_keys
from chassis.db.database import Session
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import DataViewed
from services.identity.core.audit_log import store
from services.identity.core.audit_log.domain import DataAccess, Entry
from services.identity.core.transaction import Transaction

DEDUPLICATION_WINDOW = timedelta(minutes=10)
"""If the same person views the same data again within this time, the access log gets no second entry."""

CLIENT_DEDUPLICATION_WINDOW = timedelta(days=1)
"""If an API client reads the same data again within this time, the access log gets no second entry. Clients read data
every few minutes. With an entry for each time, citizens would not find those about people."""


_PARTS = tuple(field.name for field in fields(DataAccess))


def deduplication_key(data_access: DataAccess) -> bytes:
    """Return the key under which the table `recently` remembers that the access log has an entry like this."""
    return cooldown_keys.key_of("look", *(getattr(data_access, part) or "" for part in _PARTS))


def record_access(tx: Transaction, data_access: DataAccess) -> None:
    record_accesses(tx, [data_access])


def record_accesses(
    tx: Transaction, data_accesses: Sequence[DataAccess], window: timedelta = DEDUPLICATION_WINDOW
) -> None:
    """Add an entry to the access log for each of these data accesses. If the log got the same entry within the time
    `window`, it gets no second one."""
    by_key = {deduplication_key(data_access): data_access for data_access in data_accesses}
    claimed = cooldown_keys.claim(tx.session, by_key, window, tx.now)
    store.append(tx.session, [Entry(str(uuid.uuid4()), tx.now, by_key[key]) for key in sorted(claimed)])


def record_action(tx: Transaction, data_access: DataAccess) -> None:
    """Add an entry to the access log, even if it has the same entry already. This is for actions that all count, for
    example getting a token to act for the citizen."""
    record_actions(tx, [data_access])


def record_actions(tx: Transaction, data_accesses: Sequence[DataAccess]) -> None:
    store.append(tx.session, [Entry(str(uuid.uuid4()), tx.now, each) for each in data_accesses])


def record_from_event(session: Session, envelope: Envelope) -> None:
    """Add an entry to the access log because another service has reported by an event that somebody viewed data.
    Idempotent: if the event is delivered twice, there is still only one entry."""
    viewed = envelope.data
    assert isinstance(viewed, DataViewed)  # noqa: S101 - on_event hands out by type
    data_access = DataAccess(
        account=viewed.account,
        viewer=viewed.viewer,
        client=viewed.client,
        role=viewed.role,
        department=_given(viewed.department),
        channel=envelope.channel,
        what=viewed.what,
        number=_given(viewed.number),
        purpose=viewed.purpose,
        hall=_given(viewed.hall),
    )
    store.append(session, [Entry(viewed.look, envelope.time, data_access)])


def _given(part: str) -> str | None:
    return None if part == "-" else part
