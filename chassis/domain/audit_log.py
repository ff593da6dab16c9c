"""The audit log of data access (the "access log"): reports who has accessed a citizen's data, in the transaction that
reads the data.

Accesses by the person themselves are not reported. A list that shows no form, note, name or text does not count as an
access, and neither does a refusal, which shows nothing.
"""

from __future__ import annotations

import uuid
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from chassis.db import cooldown_keys
from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts import access
from onehall.contracts.actors import OWN_CLIENTS, Actor
from onehall.contracts.events import DataViewed

DEDUPLICATION_WINDOW: Final = timedelta(minutes=10)
"""If somebody opens the same data again within this time, there is no second entry in the access log."""

CLIENT_DEDUPLICATION_WINDOW: Final = timedelta(days=1)
"""If an API client reads the same data again within this time, there is no second entry in the access log. Clients read
data very often, and an entry for each read would hide the accesses of people from the citizen."""

CLERK: Final = "clerk"
_NEVER_DEDUPLICATED: Final = (access.CASE_FILE, access.ERASURE)
_CLIENT_ROLES: Final = (access.PROGRAM, access.PARTNER, access.CLIENT)


@dataclass(frozen=True, slots=True)
class Viewer:
    """Somebody who accesses a citizen's data, with their role and the usual purpose of this role."""

    subject: str
    role: str
    purpose: str


@dataclass(frozen=True, slots=True)
class DataAccess:
    """An access to the data of `account`, for the access log. `what` and `why` are codes of `contracts.access`.
    `number` names the case or message, and is `-` if there is none."""

    viewer: Viewer
    account: str
    what: str
    number: str
    why: str


def viewer_of(actor: Actor, account: str, role_of: Callable[[], str]) -> Viewer | None:
    """Return who accesses the data of this account, for the access log. Return None if it is the person themselves, on
    one of the platform's own channels. `role_of` returns the role in which staff see the data."""
    delegate = delegate_of(actor)
    if delegate is not None:
        return delegate
    if actor.subject == account:
        return None if actor.client in OWN_CLIENTS else client_of(actor)
    if actor.subject == actor.client:
        return Viewer(actor.client, access.PARTNER if actor.is_partner else access.PROGRAM, access.AUTOMATIC)
    role = role_of()
    return Viewer(actor.subject, role, access.COUNTER if role == CLERK else access.HANDLING)


def delegate_of(actor: Actor) -> Viewer | None:
    """Return who acts for the person, such as a clerk at a counter, or None if the person acts themselves."""
    if actor.act is None:
        return None
    at_counter = actor.channel == "hall"
    if at_counter:
        return Viewer(actor.act, CLERK, access.COUNTER)
    return Viewer(actor.act, access.AGENT, access.ON_BEHALF)


def client_of(actor: Actor) -> Viewer:
    return Viewer(actor.client, access.CLIENT, access.CONSENTED)


def record(session: Session, event: type[DataViewed], actor: Actor, data_access: DataAccess, now: datetime) -> None:
    """Report one access to the access log, unless the same access was reported a short time ago. `event` is the type of
    event that this service uses for it."""
    record_all(session, event, actor, [data_access], now)


def record_all(
    session: Session, event: type[DataViewed], actor: Actor, accesses: Sequence[DataAccess], now: datetime
) -> None:
    """Report several accesses of one person to the access log, as `record` does, but without an SQL statement for
    each."""
    if actor.act is None and any(data_access.viewer.role == CLERK for data_access in accesses):
        actor = actor.as_staff(CLERK)
    by_key = {_key(actor, data_access): data_access for data_access in accesses}
    claimed = {key for key, data_access in by_key.items() if data_access.what in _NEVER_DEDUPLICATED}
    for window in (DEDUPLICATION_WINDOW, CLIENT_DEDUPLICATION_WINDOW):
        keys = [key for key, data_access in by_key.items() if key not in claimed and _window(data_access) == window]
        claimed |= cooldown_keys.claim(session, keys, window, now)
    outbox.add_alone(
        session, [_event(event, actor, data_access) for key, data_access in by_key.items() if key in claimed], actor
    )


def _window(data_access: DataAccess) -> timedelta:
    return CLIENT_DEDUPLICATION_WINDOW if data_access.viewer.role in _CLIENT_ROLES else DEDUPLICATION_WINDOW


def _key(actor: Actor, data_access: DataAccess) -> bytes:
    about = data_access.number if data_access.number != "-" else data_access.account
    return cooldown_keys.key_of(
        "look", data_access.viewer.subject, actor.client, actor.channel, about, data_access.what, data_access.why
    )


def _event(event: type[DataViewed], actor: Actor, data_access: DataAccess) -> DataViewed:
    return event(
        look=str(uuid.uuid4()),
        account=data_access.account,
        viewer=data_access.viewer.subject,
        client=actor.client or "-",
        role=data_access.viewer.role,
        department=actor.department or "-",
        what=data_access.what,
        number=data_access.number,
        purpose=data_access.why,
        hall=actor.counter or "-",
    )
