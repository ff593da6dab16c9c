"""The request context of this service's functions: who calls, when, and with which settings and keys. They get all this
as one argument.

Most functions need one transaction in the database, and get a `Transaction`. A function that checks a password or calls
another server gets a `Call` instead, and opens several transactions. So it holds no database connection while it waits.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property
from typing import Any

from chassis.db.database import Database, Session
from onehall.contracts.actors import Actor
from services.identity.core.key_derivation import Keys

Offload = Callable[..., Any]
"""A function that runs another, slow function in a thread of its own, so that other calls need not wait
(`chassis.runtime.run.offload`)."""


@dataclass(frozen=True, slots=True)
class Configuration:
    """The settings that the functions of this service depend on. `environment` is `local` or `production`.

    `recovery_waits` says how long a person must wait to recover their account: the first time is for one missing proof,
    the second for two. `dispute_deadline` is how soon auditors must answer a report about the access log.
    """

    environment: str
    base_url: str
    recovery_waits: tuple[timedelta, timedelta] = (timedelta(hours=24), timedelta(hours=72))
    dispute_deadline: timedelta = timedelta(days=15)


@dataclass(frozen=True)
class _Context:
    """What every function of this service can know about a call: who makes it (`actor`), when, and with which settings.
    The keys are loaded only when they are needed, because some commands do not have them."""

    actor: Actor
    now: datetime
    configuration: Configuration
    load_keys: Callable[[], Keys]

    @cached_property
    def keys(self) -> Keys:
        return self.load_keys()


@dataclass(frozen=True)
class Transaction(_Context):
    """The caller, the time, the settings and the keys for a function of this service, together with one open
    transaction in the database. All changes that are made with `session` are committed atomically."""

    session: Session


@dataclass(frozen=True)
class Call(_Context):
    """The caller, the time, the settings and the keys for a function of this service that opens several transactions in
    the database, one after the other. A function that needs only one gets a `Transaction` instead."""

    database: Database
    offload: Offload

    @contextmanager
    def transaction(self) -> Iterator[Transaction]:
        with self.database.transaction() as session:
            yield self.within(session)

    def within(self, session: Session) -> Transaction:
        """Return the `Transaction` for a transaction that is already open. Functions that handle events and timers need
        this."""
        return Transaction(self.actor, self.now, self.configuration, self.load_keys, session)
