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

from chassis.db import deduplication
from chassis.db.database import Session
from chassis.messaging import outbox
from contracts import access
from contracts.actors import OWN_CLIENTS, Actor
from contracts.events import DataViewed

ONE_LOOK: Final = timedelta(minutes=10)
"""If somebody opens the same data again within this time, there is no second entry in the access log."""

ONE_LOOK_OF_A_PROGRAM: Final = timedelta(days=1)
"""If an API client reads the same data again within this time, there is no second entry in the access log. Clients read
data very often, and an entry for each read would hide the accesses of people from the citizen."""

CLERK: Final = "clerk"
_PROGRAMS: Final = (access.PROGRAM, access.PARTNER, access.CLIENT)


@dataclass(frozen=True, slots=True)
class Viewer:
    """Somebody who accesses a citizen's data, with their role and the usual purpose of this role."""

    subject: str
    role: str
    purpose: str


@dataclass(frozen=True, slots=True)
class Look:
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


def tell(session: Session, event: type[DataViewed], actor: Actor, look: Look, now: datetime) -> None:
    """Report one access to the access log, unless the same access was reported a short time ago. `event` is the type of
    event that this service uses for it."""
    tell_all(session, event, actor, [look], now)


def tell_all(session: Session, event: type[DataViewed], actor: Actor, looks: Sequence[Look], now: datetime) -> None:
    """Report several accesses of one person to the access log, as `tell` does, but without an SQL statement for
    each."""
    if actor.act is None and any(look.viewer.role == CLERK for look in looks):
        actor = actor.as_staff(CLERK)
    by_key = {_key(actor, look): look for look in looks}
    claimed = set[bytes]()
    for window in (ONE_LOOK, ONE_LOOK_OF_A_PROGRAM):
        keys = [key for key, look in by_key.items() if _window(look) == window]
        claimed |= deduplication.claim(session, keys, window, now)
    outbox.add_alone(session, [_event(event, actor, look) for key, look in by_key.items() if key in claimed], actor)


def _window(look: Look) -> timedelta:
    return ONE_LOOK_OF_A_PROGRAM if look.viewer.role in _PROGRAMS else ONE_LOOK


def _key(actor: Actor, look: Look) -> bytes:
    about = look.number if look.number != "-" else look.account
    return deduplication.key_of("look", look.viewer.subject, actor.client, actor.channel, about, look.what, look.why)


def _event(event: type[DataViewed], actor: Actor, look: Look) -> DataViewed:
    return event(
        look=str(uuid.uuid4()),
        account=look.account,
        viewer=look.viewer.subject,
        client=actor.client or "-",
        role=look.viewer.role,
        department=actor.department or "-",
        what=look.what,
        number=look.number,
        purpose=look.why,
        hall=actor.counter or "-",
    )
