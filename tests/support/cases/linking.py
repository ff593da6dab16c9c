"""A city with imported guides, whose links are confirmed on the real pages and with a command."""

import uuid

from onehall.contracts.actors import Actor
from tests.support.cases.driver import LiveDriver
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


class LinkDriver(LiveDriver):
    def __init__(self, database, guides, command="links"):
        super().__init__(database, PERSON)
        self.command = command
        self.pages = staff_client(self.replica, None, ("operator",))
        self.publish(*guides)

    def call(self, entrypoint, /, *arguments, **options):
        self.refresh()
        return super().call(entrypoint, *arguments, **options)

    def document(self, code, index=0):
        return self.call("get_item", code, actor=PERSON)["documents"][index]

    def row(self, state, name, actor=OPERATOR):
        (group,) = self.call("list_document_links", state, name, actor=actor)["groups"]
        (row,) = group["rows"]
        return row["id"]

    def post(self, path, fields):
        return self.pages.post(f"/department/document-links{path}", data=fields, headers=HEADERS)

    def run(self, *arguments):
        environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": self.database.url}
        return call_command(environment, "catalogue", self.command, *arguments)
