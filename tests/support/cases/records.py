"""Looks up records in a sample register, through the entrypoints of `cases` and the real worker."""

import asyncio
import uuid
from dataclasses import replace
from datetime import timedelta

from chassis.util import clock
from onehall.contracts.actors import Actor
from services.cases.documents.records import registers
from services.cases.documents.registries.record_worker import RecordWorker
from tests.support.cases.driver import SUPERVISOR, Driver
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number
from tests.support.fakes.record_register import SECRET

SOCIAL = "social-insurance"
FUND = "provident-fund"
MEDICAL = "medical-insurance"
TABLES = "record_enquiries proof_seals record_proofs record_counts clerk_enquiries record_types abandoned_seals"
OPERATOR = Actor("olga", "web", roles=("operator",))
AUDITOR = Actor("audrey", "web", roles=("auditor",))


class RecordDriver(Driver):
    has_seals = False
    ciphers = CIPHERS

    def __init__(self, database):
        super().__init__(database)
        self.now = clock.now()
        self.number = new_id_number()
        self.account = {"name": "陈大山", "documents": [["id_number", self.number]]}
        clerk = str(uuid.uuid4())
        self.clerk = replace(self.citizen, client="hall", channel="hall", act=clerk, checks=("id-number",), hall="east")

    def context(self, at):
        return super().context(at) | {"has_seals": self.has_seals, "ciphers": self.ciphers}

    def connect(self, name, url, *types, owner="civil-affairs", **options):
        connection = registers.Connection(name, owner, url, "onehall", types, **options)
        with self.database.transaction() as session:
            registers.connect(session, connection, [owner], plain=True, now=self.now)

    def delete_registers(self):
        """Other tests share the database, and expect a city without records."""
        for table in (*TABLES.split(), "registries WHERE kinds = '{}'"):
            self.sql(f"DELETE FROM {table}")  # noqa: S608

    def switch_counter(self, is_on):
        self.call("set_counter_enquiries", "social", is_on, actor=SUPERVISOR)

    def later(self, **time):
        self.now += timedelta(**time)

    def make_worker(self, secret=SECRET):
        return RecordWorker(self.database, self.ciphers, {"social": secret, "fund": secret}, lambda: self.now)

    def send(self, secret=SECRET):
        async def run():
            worker = self.make_worker(secret)
            sent = await worker.send_due()
            await worker.close()
            return sent

        return asyncio.run(run())

    def ask(self, record_type=SOCIAL, period=None, actor=None):
        return self.call("start_enquiry", record_type, self.account, period, actor=actor)

    def read(self, enquiry, actor=None):
        return self.call("get_enquiry", enquiry["id"], actor=actor)

    def look_up(self, record_type=SOCIAL, period=None, actor=None):
        enquiry = self.ask(record_type, period, actor)
        self.send()
        return self.read(enquiry, actor)

    def prove(self, shows_values=False):
        return self.call("issue_proof", self.look_up()["id"], shows_values)

    def describe_register(self):
        return {row["name"]: row for row in self.call("list_record_registers", actor=OPERATOR)}["social"]

    def list_events(self, event):
        found = "SELECT body::json->'data' FROM outbox WHERE body::json->>'type' = :event AND body ~ :who"
        return self.sql(found, event=event, who=self.citizen.subject)
