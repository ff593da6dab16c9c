"""A city with imported guides, whose links are confirmed on the real pages and with a command."""

import uuid

from chassis.util import clock
from onehall.contracts.actors import Actor
from services.cases.catalogue.source import publishing
from tests.support.cases.city import Replica
from tests.support.gateway.item_editing import HEADERS, staff_client
from tests.support.servers.command_line import call_command

OPERATOR = Actor("olga", "web", roles=("operator",))
SUPERVISOR = Actor("sue", "web", roles=("officer", "supervisor"), department="agriculture")
COMPANY = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act="bob", acr=2)
PERSON = Actor("ann", "web", scopes=("cases",), acr=2)


def guide(code, name, *materials, department="agriculture"):
    source = {"code": code, "name": name, "department": department, "region": "511602", "audience": "any"}
    documents = {f"m-{number}": material for number, material in enumerate(materials)}
    return source | {"generated": True, "promised_days": 3, "statutory_days": 9, "documents": documents}


class City:
    def __init__(self, database, guides, command="links"):
        self.command = command
        self.database = database
        self.replica = Replica(database, base_url="http://localhost:8000")
        self.pages = staff_client(self.replica, None, ("operator",))
        self.apply(publishing.plan_import(database, guides))
        self.apply(publishing.plan_opening(database, [source["code"] for source in guides], online=True))

    def apply(self, plan):
        with self.database.transaction() as session:
            return publishing.apply(session, plan, clock.now()).codes

    def call(self, actor, method, *arguments, **options):
        self.replica.call("refresh_catalogue")
        return self.replica.call(method, *arguments, actor=actor, **options)

    def document(self, code, index=0):
        return self.call(PERSON, "get_item", code)["documents"][index]

    def row(self, state, name, actor=OPERATOR):
        (group,) = self.call(actor, "list_document_links", state, name)["groups"]
        (row,) = group["rows"]
        return row["id"]

    def post(self, path, fields):
        return self.pages.post(f"/department/document-links{path}", data=fields, headers=HEADERS)

    def run(self, *arguments):
        environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": self.database.url}
        return call_command(environment, "catalogue", self.command, *arguments)

    def file(self, actor, code, method="submit_case"):
        return self.call(actor, method, code, self.call(actor, "get_item", code)["example"], documents=[])["number"]
