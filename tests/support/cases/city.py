"""Runs entrypoints of `cases` in the process of a test, as a replica that has just started."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from pydantic import SecretStr

from chassis.db.database import Database
from chassis.runtime.service import ANONYMOUS
from onehall.contracts.actors import Actor
from services.cases import city_entrypoints
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.city.cache import LiveCity
from services.cases.core import base
from services.cases.hall_queue import booking_service
from services.cases.service import CasesService
from services.cases.settings import CasesSettings
from tests.support.factories.encryption_keys import KEY


def make_settings(**settings: Any) -> CasesSettings:
    fields: dict[str, Any] = {"environment": "local", "cases_key": SecretStr(KEY)} | settings
    # a transaction hashes all settings, also those for connections that a test does not make
    fields = {name: None for name, each in CasesSettings.model_fields.items() if each.is_required()} | fields
    return CasesSettings.model_construct(**fields)


class Replica:
    """`settings` are fields of `CasesSettings`."""

    def __init__(self, database: Database, **settings: Any) -> None:
        self.database, self.settings = database, make_settings(**settings)
        self._memory = {"CATALOGUE": LiveCatalogue(), "CITY": LiveCity()}

    @contextmanager
    def as_this_process(self) -> Iterator[None]:
        with pytest.MonkeyPatch.context() as patch:
            for module in (base, city_entrypoints):
                for name, value in self._memory.items():
                    patch.setattr(module, name, value)
            patch.setattr(booking_service, "CITY", self._memory["CITY"])
            yield

    def call(self, method: str, *arguments: Any, actor: Actor = ANONYMOUS, **options: Any) -> Any:
        worker = CasesService()
        worker.database, worker.settings, worker.caller = self.database, self.settings, actor
        with self.as_this_process():
            return getattr(worker, method)(*arguments, **options)
