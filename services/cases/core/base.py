"""The base class of the entrypoints in every area of `cases`."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache
from typing import Any

from chassis.db.database import Session
from chassis.domain.calendars import published
from chassis.domain.regional_service import RegionalService
from chassis.keys.service_key import ServiceKey
from chassis.messaging import successor_routing
from chassis.runtime.rpc_delegation import RpcWith
from chassis.util import clock
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.city import City
from onehall.contracts.identity_documents import ID_NUMBER
from onehall.contracts.identity_verification import Requirement
from services.cases.catalogue.cache import VERSIONS, LiveCatalogue
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cache import LiveCity
from services.cases.city.cross_region.city_directory import Places
from services.cases.core.encryption import ciphers_of
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.deadlines import Escalation, Rules
from services.cases.settings import CasesSettings

CATALOGUE = LiveCatalogue()
CITY = LiveCity()
KEY = ServiceKey("cases")


class CasesBase(RegionalService):
    settings_class = CasesSettings
    settings: CasesSettings

    @property
    def catalogue(self) -> Catalogue:
        city = CITY.current(self.database, self.settings)
        catalogue = CATALOGUE.current(self.database, city.referrals)
        catalogue.declared_names = city.places.departments
        return catalogue

    def _newest_catalogue(self) -> Catalogue:
        """Wait for the change that has woken a timer. Loading it apart would put all items into memory twice."""
        CATALOGUE.refresh(self.database, CITY.current(self.database, self.settings).referrals)
        return self.catalogue

    def _newest_places(self) -> Places:
        return CITY.refresh(self.database, self.settings).places

    @property
    def places(self) -> Places:
        return CITY.current(self.database, self.settings).places

    @property
    def verified_identity(self) -> Requirement | None:
        return CITY.current(self.database, self.settings).version.verified_identity

    @property
    def has_records(self) -> bool:
        return CITY.current(self.database, self.settings).has_records

    @property
    def city(self) -> City:
        return CITY.city(self.database, self.settings, self.catalogue)

    def _open_item(self, code: str, version: int | None) -> ServiceItem | None:
        """Return an item in the previous version that somebody has filled in, if its form can still be filed."""
        if version is None or code not in self.catalogue or self.catalogue.get(code).version == version:
            return None
        with self.transaction() as tx:
            if tx.catalogue.get(code).is_joint:
                # parts are filed under their published versions
                return tx.open_item(code, version)
            # staff read the words of the version that the client names, so no changed text has to stop it
            return VERSIONS.find_with_same_rules(tx.session, tx.catalogue, code, version)

    @contextmanager
    def transaction(
        self, id_number: str | None = None, account: Mapping[str, Any] | None = None
    ) -> Iterator[Transaction]:
        """Open a transaction for an RPC.

        The catalogue is read first, because an RPC that holds two connections at once could exhaust the pool.
        `id_number` and `account` are what `identity` has confirmed about the applicant. The account includes the ID
        number.
        """
        catalogue = self.catalogue
        with self.database.transaction() as session:
            known = id_number or (dict(account["documents"]).get(ID_NUMBER) if account else None)
            if account and (company := account.get("company")):
                # the account's documents are the handler's, whose records must not get into the company's case
                known = company["credit_code"]
            yield self._transaction(session, self.actor, lambda: catalogue, known, account)

    @contextmanager
    def transaction_of_filer(self, account: Mapping[str, Any] | None = None) -> Iterator[Transaction]:
        """Open a transaction for an RPC that partners may make, too (`roles.filer_of`)."""
        with self.transaction(account=account) as tx:
            yield tx.acting_as(roles.filer_of(tx.actor))

    def within(self, session: Session) -> Transaction:
        """Return the context (`Transaction`) for an event handler, which runs in the open transaction of `session`.

        The catalogue is read only if the handler needs it, because the first read takes a second connection.
        """
        return self._transaction(session, SYSTEM, cache(lambda: self.catalogue))

    def _transaction(
        self,
        session: Session,
        actor: Actor,
        read_catalogue: Callable[[], Catalogue],
        id_number: str | None = None,
        account: Mapping[str, Any] | None = None,
    ) -> Transaction:
        KEY.require_checked()
        city = CITY.within(session, self.settings)
        successor_routing.route_to_successors(session, city.places.successors)
        return Transaction(
            session=session,
            actor=actor,
            now=clock.now(),
            ciphers=ciphers_of(*self._cases_keys),
            read_catalogue=read_catalogue,
            calendars=published(self.settings.calendar_file),
            rules=_rules(self.settings),
            places=city.places,
            verified_identity=city.version.verified_identity,
            confirmation_assurance=self.settings.confirmation_assurance,
            has_seals=bool(self.settings.seal_url),
            front_office=self.settings.message_department,
            id_number=id_number,
            account=account,
        )

    @property
    def _cases_keys(self) -> tuple[str, str | None]:
        """Return the encryption key of `cases`. During a key rotation, also return the next or the previous key."""
        other = self.settings.other_cases_key
        return self.settings.cases_key.get_secret_value(), other.get_secret_value() if other else None


rpc_in_transaction = RpcWith(CasesBase.transaction)
"""Exposes a command or query of `cases` as an RPC method, in one line."""


rpc_of_filer = RpcWith(CasesBase.transaction_of_filer)
"""Makes an RPC method like `rpc_in_transaction`, which partners may call, too."""


@cache
def _rules(settings: CasesSettings) -> Rules:
    escalations = tuple(Escalation(each.days, each.role) for each in settings.escalations)
    return Rules(settings.due_soon_days, escalations, settings.answer_days)
