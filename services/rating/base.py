"""The base class for the RPC and event entrypoints of the service `rating`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from chassis.db.database import Session
from chassis.domain import places_file
from chassis.domain.actor_region import RegionalService
from chassis.domain.calendars import published
from chassis.domain.places import Places
from chassis.runtime.rpc_delegation import RpcWith
from chassis.util import clock
from contracts.actors import SYSTEM, Actor
from services.rating.settings import RatingSettings
from services.rating.transaction import Transaction


class RatingBase(RegionalService):
    settings_class = RatingSettings
    settings: RatingSettings

    @property
    def places(self) -> Places:
        return Places.of(places_file.read(self.settings.places_file or places_file.SHIPPED_FILE))

    @contextmanager
    def transaction(self) -> Iterator[Transaction]:
        """Open a database transaction for an RPC call, and yield its context. The actor is the caller."""
        with self.database.transaction() as session:
            yield self._transaction(session, self.actor)

    def within(self, session: Session) -> Transaction:
        """Return the context for an event handler. Its database transaction is open already, and the actor is the
        platform."""
        return self._transaction(session, SYSTEM)

    def _transaction(self, session: Session, actor: Actor) -> Transaction:
        calendars = published(self.settings.calendar_file)
        return Transaction(session, actor, clock.now(), calendars, self.settings, self.places)


rpc_in_transaction = RpcWith(RatingBase.transaction)
"""Makes an RPC method, in one line, from a command or query of `rating`."""
