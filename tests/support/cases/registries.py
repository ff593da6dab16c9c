"""Fixtures for cases that get evidence from registries."""

from __future__ import annotations

import asyncio
import threading
import uuid
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
from sqlalchemy import select, text

from cli.local.fakes.evidence_registries import BIRTHS, HOSPITAL_SECRET
from cli.local.fakes.population_registry import CLIENT_ID, Register, make_server
from onehall.contracts.actors import Actor
from onehall.contracts.evidence import ANSWER_SCOPE
from services.cases.catalogue.registry_kinds import kind_of
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.evidence import applicant_decisions, consent, queries
from services.cases.documents.evidence import commands as evidence
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.documents.evidence_sources import agreement_commands
from services.cases.documents.evidence_sources import commands as sources
from services.cases.documents.evidence_sources.agreements import Terms
from services.cases.documents.evidence_sources.tables import registry_questions
from services.cases.documents.registries.answer_delivery import deliver
from services.cases.documents.registries.worker import RegistryWorker
from tests.support.cases.driver import Driver
from tests.support.cases.transactions import opened, transaction
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.servers.processes import SLOW

CATALOGUE = shipped()
HOSPITAL, DOCUMENT = "city-hospital", "birth-certificate"
EXAMPLE = CATALOGUE.get("birth-registration").description["example"]
OFFICER = Actor(subject="olive", client="web", roles=("officer",), department="civil-affairs")
PROGRAM = Actor(subject="org-h", client="org-h", organisation=HOSPITAL, scopes=(ANSWER_SCOPE,))
KIND, ITEM = "birth-medical-certificate", "birth-registration"
MOTHER = BIRTHS["Z510000001"]["mother_id_number"]
KNOWN = agreement_commands.known_in(CATALOGUE)
CIPHER = CIPHERS.questions
HOUR = timedelta(hours=1)


class Hall(Driver):
    """The people and clients of these tests: a citizen, a hospital with a register and an agreement, and the process
    that asks the register. `now` is the time for all of them."""

    item = ITEM

    def __init__(self, database, url, register):
        super().__init__(database)
        self.url, self.register = url, register
        self.now = datetime.now(UTC)
        self.heard = []
        self.name = f"h-{uuid.uuid4().hex[:10]}"
        self.secrets = {self.name: HOSPITAL_SECRET}

    def example(self, item=None, **answers):
        return super().example(item, **{"birth_certificate_number": "Z510000001"} | answers)

    def opens(self):
        return partial(opened, self.database, now=self.now)

    def add_register(self, **fields):
        described = {"owner": HOSPITAL, "url": f"{self.url}/hospital", "client_id": CLIENT_ID, "kinds": [KIND]}
        with self.database.transaction() as session:
            sources.add_registry(session, KNOWN, self.name, **(described | fields), plain=True, now=self.now)

    def agree(self, fields=None, reference="R 1", hours=10_000):
        terms = Terms({KIND: fields}, (ITEM,), self.now, self.now + hours * HOUR)
        with self.database.transaction() as session:
            agreement_commands.add_agreement(session, KNOWN, HOSPITAL, reference, terms, self.now)

    def end(self):
        with self.database.transaction() as session:
            agreement_commands.end_agreement(session, HOSPITAL, "R 1", self.now)

    def consent(self, case):
        with self.database.transaction() as session:
            return consent.consent(
                transaction(session, self.citizen, id_number=self.id_number, now=self.now), case, DOCUMENT
            )["id"]

    def ask(self, number="Z510000001", **answers):
        return self.consent(self.file(birth_certificate_number=number, **answers))

    def decide(self, case, action, reason=None):
        with self.database.transaction() as session:
            return applicant_decisions.decide(
                transaction(session, self.citizen, self.now), case, DOCUMENT, action, reason
            )

    def answer(self, known, case, actor, fields):
        payload = {"number": case, "result": "provided", "fields": fields}
        with self.database.transaction() as session:
            return evidence.answer(transaction(session, actor, id_number=self.id_number, now=self.now), known, payload)

    def seen(self, case, actor=None):
        with self.database.transaction() as session:
            found = queries.list_of_case(transaction(session, actor or self.citizen, id_number=self.id_number), case)
        return next((each for each in found if each["document"] == DOCUMENT), None)

    def status(self, known):
        with self.database.transaction() as session:
            return evidence_store.load(session, CIPHERS.evidence, known)[0].status

    def asker(self):
        def hand_on(session, asked, answer):
            self.heard.append((asked.evidence, answer.result, dict(answer.fields)))
            return deliver(transaction(session, id_number=self.id_number, now=self.now), asked, answer)

        return RegistryWorker(
            self.database, CIPHER, self.secrets, hand_on, partial(kind_of, CATALOGUE), lambda: self.now
        )

    def work(self, *askers):
        async def run():
            working = askers or (self.asker(),)
            sent = await asyncio.gather(*(asker.send_due() for asker in working))
            for asker in working:
                await asker.close()
            return sum(sent)

        return asyncio.run(run())

    def row(self, known):
        found = select(registry_questions).where(registry_questions.c.evidence == known)
        with self.database.transaction() as session:
            return session.execute(found.order_by(registry_questions.c.asks.desc())).first()


@contextmanager
def serving(register):
    """Yield the URL at which these registers are served."""
    server = make_server("127.0.0.1", 0, register)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_address[1]}"
    server.shutdown()
    server.server_close()
    thread.join(SLOW)


@pytest.fixture(scope="module")
def local_registers():
    register = Register()
    with serving(register) as url:
        yield register, url


@pytest.fixture
def hall(cases_database, local_registers):
    register, url = local_registers
    hall = Hall(cases_database, url, register)
    hall.add_register()
    hall.agree()
    yield hall
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM registry_questions"))
        session.execute(text("DELETE FROM registries"))
        session.execute(text("DELETE FROM source_agreements"))
    # nobody is asked for the rest, so no case waits for it
    release_uncovered(hall.opens())
