"""A department that confirms additions to its imported guides on the real pages, and decides their cases."""

import json
import uuid
from dataclasses import replace

from gateway.i18n import CATALOGUES
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.actors import Actor
from tests.support.cases.linking import SUPERVISOR, LinkDriver
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client
from tests.support.servers.command_line import call_command

URL = "/department/additions"
API_OFFICER = replace(SUPERVISOR, client="back-office")


class Department(LinkDriver):
    officer = SUPERVISOR
    versions = "*"

    def __init__(self, database, guides):
        super().__init__(database, guides)
        self.pages = staff_client(self.replica, SUPERVISOR.department, SUPERVISOR.roles)

    def in_department(self, department):
        pages = staff_client(self.replica, department, SUPERVISOR.roles)
        return self.given(pages=pages, officer=replace(SUPERVISOR, department=department))

    def open(self, path):
        self.refresh()
        return self.pages.get(path, headers={"Accept-Language": "zh-CN"}).raise_for_status().text

    def send(self, path, fields):
        return self.pages.post(f"{URL}{path}", data=fields, headers=HEADERS)

    def read_form(self, code, form=None):
        query = "" if form is None else f"?form={form}"
        return PageForm(self.open(f"{URL}/{code}{query}"), "additions").fields | {"confirm": "1"}

    def confirm(self, code, form=None, **fields):
        response = self.send(f"/{code}", self.read_form(code, form) | fields)
        assert response.status_code == 303, response.text.partition("govuk-error-summary")[2][:600]

    def list_suggestions(self):
        rows = self.call("list_department_items", actor=self.officer)["items"]
        return {row["code"]: list(row.get("suggestions", ())) for row in rows}

    def run_catalogue(self, *arguments):
        environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": self.database.url}
        status, output, errors = call_command(environment, "catalogue", *map(str, arguments))
        assert status == 0, errors
        return output + errors

    def publish_bundle(self, folder, code, *parts):
        source = {"code": code, "name": f"{code}一件事", "summary": "一次办", "department": "agriculture"}
        source |= {"region": "511602", "parts": [{"item": part} for part in parts]}
        (folder / f"{code}.yaml").write_text(json.dumps(source, ensure_ascii=False), "utf-8")
        self.run_catalogue("publish", folder / f"{code}.yaml")

    def become_citizen(self, client="web"):
        """Go on as a new citizen, and return the answers about them."""
        self.citizen = Actor(str(uuid.uuid4()), client, scopes=("cases",), acr=3)
        return {"full_name": "陈大山", "id_number": new_id_number()}

    def name_account(self, **for_whom):
        """Return `for_whom` with an account that no other case has."""
        return for_whom | {"account": {"number": f"62{uuid.uuid4().int % 10**17:017}", "holder": "陈大山"}}

    def apply_for(self, code, answers, uploads=(), **options):
        draft = self.begin(code, **answers)
        for document in uploads:
            self.upload({"draft": draft}, document, name="scan.png", media_type="image/png")
        return self.call("submit_application", code, answers, draft, options=options)["number"]

    def approve(self, number, granted=None, confirmed=(), **edits):
        """Approve the current draft with its notes. `confirmed` has further warnings."""
        draft = self.call("get_result_draft", number, actor=self.officer)
        result = {"digest": draft["digest"], **edits}
        confirmed = [*draft["notes"], *confirmed]
        self.act(number, "accept_and_approve", note=None, granted=granted or {}, result=result, confirmed=confirmed)

    def read_rows(self, number):
        printed = self.call("download_result", number, "zh-Hans")
        return dict(template_data(printed, CATALOGUES["zh-Hans"], "https://hall.example")["rows"])
