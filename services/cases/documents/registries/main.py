"""`python -m services.cases.registries`: the worker that queries registries for evidence and records until SIGTERM."""

from __future__ import annotations

import asyncio
from functools import partial

from chassis.config import settings
from chassis.crypto.key_ids import ids_of
from chassis.db import deadlines, schema_check, startup_log
from chassis.db.database import Database, Session
from chassis.db.pg_listener import Listener
from chassis.keys import service_key
from chassis.observability import dependency_health, logs, tracing
from chassis.util import clock
from onehall.contracts.actors import SYSTEM
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.core.encryption import ciphers_of
from services.cases.documents.evidence_sources.domain import ClaimedQuestion
from services.cases.documents.registries.adapter import Answer
from services.cases.documents.registries.kind_lookup import KindLookup
from services.cases.documents.registries.record_worker import RecordWorker
from services.cases.documents.registries.settings import RegistrySettings
from services.cases.documents.registries.worker import RegistryWorker

_CONNECTIONS = 3


async def run(database: Database, configuration: RegistrySettings) -> None:
    other = configuration.other_cases_key
    ciphers = ciphers_of(configuration.cases_key.get_secret_value(), other.get_secret_value() if other else None)
    catalogue = LiveCatalogue()

    def hand_on(session: Session, claimed: ClaimedQuestion, answer: Answer) -> bool:
        # imported here, because these load much of `cases`, which is not needed until a register has answered
        from services.cases.core.transaction import Transaction
        from services.cases.documents.registries.answer_delivery import deliver

        read_catalogue = partial(catalogue.current, database)
        tx = Transaction(session, SYSTEM, clock.now(), ciphers, read_catalogue)
        return deliver(tx, claimed, answer)

    dependency_health.expect(*map(dependency_health.register, configuration.secret_of))
    kinds = KindLookup(database, catalogue)
    worker = RegistryWorker(database, ciphers.questions, configuration.secret_of, hand_on, kinds.find)
    records = RecordWorker(database, ciphers, configuration.secret_of)
    listener = Listener(database.url, "registry_questions", worker.wake)
    listener.add("record_enquiries", records.wake)
    listening = asyncio.create_task(listener.run())
    others = [records] if configuration.secret_of else []
    await worker.serve(configuration.http_host, configuration.http_port, beside=others)
    listening.cancel()
    await worker.close()
    await records.close()


def main() -> None:
    logs.configure("registries-cases")
    configuration = settings.load(RegistrySettings)
    deadlines.enforce()
    schema_check.enforce("cases")
    service_key.require_at_start("cases", ids_of(configuration.cases_key, configuration.other_cases_key))
    startup_log.record_start(RegistrySettings, "cases")
    with tracing.exporting("registries-cases"):
        asyncio.run(run(Database(settings.database_url("cases"), _CONNECTIONS), configuration))
