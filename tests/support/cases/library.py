"""A city whose linked documents come from the demo's library, with the real worker."""

import asyncio
import uuid
from dataclasses import replace
from datetime import date
from functools import partial

from chassis.util import clock
from cli.local.fakes.evidence_registries import LIBRARY_SECRET
from onehall.contracts.actors import Actor
from services.cases.catalogue import cache
from services.cases.documents.registries.answer_delivery import deliver
from services.cases.documents.registries.kind_lookup import KindLookup
from services.cases.documents.registries.worker import RegistryWorker
from tests.support.cases.driver import LiveDriver
from tests.support.cases.transactions import transaction
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.command_line import call_command

OFFICER = Actor("olive", "web", roles=("officer",), department="agriculture")


def guide(code, *materials, **more):
    source = {"code": code, "name": f"{code}登记", "department": "agriculture", "region": "511602", "audience": "any"}
    documents = {f"m-{number}": material for number, material in enumerate(materials)}
    return source | {"generated": True, "promised_days": 3, "statutory_days": 9, "documents": documents} | more


class LibraryDriver(LiveDriver):
    def __init__(self, database, register, url):
        super().__init__(database)
        self.library = register.others["/library"]
        self.url = f"{url}/library"

    def run(self, *arguments):
        environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": self.database.url}
        return call_command(environment, "registry", *arguments)[0]

    def ask_library(self):
        def hand_on(session, question, answer):
            return deliver(transaction(session), question, answer)

        async def work():
            secrets = {"library": LIBRARY_SECRET}
            kinds = KindLookup(self.database, cache.LiveCatalogue())
            worker = RegistryWorker(self.database, CIPHERS.questions, secrets, hand_on, kinds.find)
            await worker.send_due()
            await worker.close()

        asyncio.run(work())

    def requests(self, number):
        listed = self.replica.call("list_evidence_requests", None, 50, actor=OFFICER)["items"]
        return [request for request in listed if request["number"] == number]


class Applicant:
    """The fake library knows those who were born in 1891, and fails for 1892."""

    def __init__(self, city, item, born=1891, acr=2):
        self.subject = str(uuid.uuid4())
        self.item = item
        self.citizen = Actor(self.subject, "web", scopes=("cases",), acr=acr)
        self.at_counter = replace(self.citizen, client="hall", channel="hall", act="carol", checks=("id-number",))
        self.call = partial(city.replica.call, actor=self.citizen)
        self.form = {"full_name": "陈大山", "id_number": new_id_number(date(born, 1, 1)), "telephone": "13800000000"}
        self.account = dict.fromkeys(("phone", "email", "postal_address", "language")) | {
            "name": "陈大山",
            "is_name_confirmed": True,
            "documents": [["id_number", self.form["id_number"]]],
            "verification": {"method": "registry", "at": clock.now().isoformat()},
        }
        self.draft = str(uuid.uuid4())
        self.form = self.call("get_item", item)["example"] | self.form
        self.call("save_draft", self.draft, item, self.form, 0)

    def choose(self, choices, **options):
        return self.call("choose_documents", self.draft, choices, self.account, **options)

    def documents(self, **options):
        return self.call("list_documents", {"draft": self.draft}, **options)

    def file(self, **options):
        filed = self.call("submit_from_draft", self.draft, options=options, account=self.account)
        return filed["case"]["number"]

    def upload(self, document):
        file = self.call("begin_attachment", {"draft": self.draft}, document, "scan.jpg", 3)
        checked = {"media_type": "image/jpeg", "sha256": "0" * 64}
        self.call("receive_part", file["id"], 0, "000000000000-0123456789abcdef", 3, True, checked)

    def statuses(self, number):
        return [evidence["status"] for evidence in self.call("list_evidence", number)["items"]]
