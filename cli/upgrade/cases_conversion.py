"""The base of conversions that call the functions of `cases`."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import replace

from chassis.db.database import Database, Session
from chassis.messaging import successor_routing
from chassis.util import clock
from cli.common import cases_context
from cli.upgrade.conversion import Batch, Conversion
from services.cases.catalogue import cache
from services.cases.core.transaction import Transaction


class CasesConversion(Conversion):
    service = "cases"

    def __init__(self, database: Database) -> None:
        super().__init__(database)
        cases_context.claim_key(database)
        self._catalogue = cache.published(database)
        with database.transaction() as session:
            self._places = cases_context.load_places(session)

    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        successor_routing.route_to_successors(session, self._places.successors)
        tx = cases_context.make_transaction(session, self._catalogue, clock.now())
        return self.convert(replace(tx, places=self._places), cursor)

    @staticmethod
    @abstractmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        """See `Conversion.convert_batch`."""
