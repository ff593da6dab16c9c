"""Writes entries to the audit log, with deduplication, in the same transaction that reads the data."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import fields
from datetime import timedelta

from chassis.db import deduplication
from chassis.db.database import Session
from contracts.envelope import Envelope
from contracts.events import DataViewed
from services.identity.audit_log import store
from services.identity.audit_log.domain import Entry, Look
from services.identity.transaction import Transaction

ONE_LOOK = timedelta(minutes=10)
"""If the same person views the same data again within this time, the access log gets no second entry."""

A_DAY = timedelta(days=1)
"""If an API client reads the same data again within this time, the access log gets no second entry. Clients read data
every few minutes. With an entry for each time, citizens would not find those about people."""


_PARTS = tuple(field.name for field in fields(Look))


def remembered_as(look: Look) -> bytes:
    """Return the key under which the table `recently` remembers that the access log has an entry like this."""
    return deduplication.key_of("look", *(getattr(look, part) or "" for part in _PARTS))


def note_look(tx: Transaction, look: Look) -> None:
    note_looks(tx, [look])


def note_looks(tx: Transaction, looks: Sequence[Look], window: timedelta = ONE_LOOK) -> None:
    """Add an entry to the access log for each of these data accesses. If the log got the same entry within the time
    `window`, it gets no second one."""
    by_key = {remembered_as(look): look for look in looks}
    claimed = deduplication.claim(tx.session, by_key, window, tx.now)
    store.append(tx.session, [Entry(str(uuid.uuid4()), tx.now, by_key[key]) for key in sorted(claimed)])


def note_act(tx: Transaction, look: Look) -> None:
    """Add an entry to the access log, even if it has the same entry already. This is for actions that all count, for
    example getting a token to act for the citizen."""
    store.append(tx.session, [Entry(str(uuid.uuid4()), tx.now, look)])


def take_over_look(session: Session, envelope: Envelope) -> None:
    """Add an entry to the access log because another service has reported by an event that somebody viewed data.
    Idempotent: if the event is delivered twice, there is still only one entry."""
    viewed = envelope.data
    assert isinstance(viewed, DataViewed)  # noqa: S101 - on_event hands out by type
    look = Look(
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
    store.append(session, [Entry(viewed.look, envelope.time, look)])


def _given(part: str) -> str | None:
    return None if part == "-" else part
