"""The base class for the RPC and event entrypoints of the service `rating`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from chassis.db.database import Session
from chassis.domain import places_file
from chassis.domain.calendars import published
from chassis.domain.city_replica import COPY
from chassis.domain.places import Places
from chassis.domain.regional_service import RegionalService
from chassis.keys.service_key import ServiceKey
from chassis.messaging import successor_routing
from chassis.runtime.rpc_delegation import RpcWith
from chassis.util import clock
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.successors import HandoverHistory
from services.rating.encryption import ciphers_in
from services.rating.settings import RatingSettings
from services.rating.transaction import Transaction

KEY = ServiceKey("rating")


class RatingBase(RegionalService):
    settings_class = RatingSettings
    settings: RatingSettings

    @property
    def places(self) -> Places:
        """The directory that `cases` has announced, unless a places file is set. Until the first announcement, it is
        the shipped one."""
        if self.settings.places_file is None and COPY.places is not None:
            return COPY.places
        return _places_in(self.settings.places_file or places_file.SHIPPED_FILE)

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
        KEY.require_checked()
        calendars = published(self.settings.calendar_file)
        successor_routing.route_to_successors(session, self.places.successors)
        handovers = COPY.handover_history or HandoverHistory()
        ciphers = ciphers_in(self.settings)
        return Transaction(session, actor, clock.now(), calendars, self.settings, ciphers, self.places, handovers)


@cache
def _places_in(file: Path) -> Places:
    return Places.of(places_file.read(file))


rpc_in_transaction = RpcWith(RatingBase.transaction)
"""Makes an RPC method, in one line, from a command or query of `rating`."""
