"""One case over a real PostgreSQL, with the pages and the API in front of it."""

import uuid
from datetime import timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue
from tests.support.cases.attachments import Hall
from tests.support.cases.driver import CaseDriver
from tests.support.cases.step_rules import item_with
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import bearer, web_session

FAILED = {"passed": False, "defects": "犬舍没有围栏"}


class ServedCase(CaseDriver, Hall):
    """A department of its own with the officers Dan and Eve, and a case that was filed on Monday, 2 March."""

    note = "so"
    versions = "*"

    def __init__(self, database, **changes):
        super().__init__(database)
        self.department = f"d{uuid.uuid4().hex[:8]}"
        item = item_with(department=self.department, **changes)
        self.catalogue, self.item = Catalogue([item]), item.code
        self.dan, self.eve = (
            Actor(f"{name}-{self.department}", "web", roles=("officer",), department=self.department)
            for name in ("dan", "eve")
        )
        self.officer = self.dan
        self.number = self.file()
        self.call("save_own_name", "Eve", actor=self.eve)

    def refused(self, action, actor=None, **details):
        with pytest.raises(InvalidInput) as error:
            self.act(action, actor, **details)
        return {each["rule"]: each["value"] for each in error.value.faults}

    def api(self, actor, method, path, **sent):
        path = path if path.startswith("/") else f"/cases/{self.number}/{path}"
        return self.client.request(method, f"/api/v1{path}", headers=bearer(**claims_of(actor)), **sent)

    def upload(self, actor, step, **fields):
        return self.api(actor, "POST", f"steps/{step}/files", files={"file": ("scan.pdf", PDF)}, data=fields)

    def record(self, actor, form=FAILED, **more):
        return self.api(actor, "PUT", "steps/inspect/record", json={"form": form, **more})

    def page(self, actor, path="", **sent):
        self.rpc.answers["identity.get_web_session"] = web_session(**claims_of(actor))
        self.client.cookies.set("onehall_web", str(uuid.uuid4()))
        send = self.client.post if sent else self.client.get
        return send(f"/cases/{self.number}{path}", headers={"Accept-Language": "zh-CN"}, **sent)

    def go_to(self, step):
        self.act("accept")
        if step != "inspect":
            self.record(self.dan).raise_for_status()
            self.photo = self.upload(self.dan, "inspect").json()["id"]
            self.act("finish_step")
        if step == "pay":
            self.now += timedelta(days=8)
            self.act("finish_step")
        return self


def claims_of(actor):
    of_system = {"client_id": actor.client, "scope": " ".join(actor.scopes)} if actor.scopes else {}
    return {"sub": actor.subject, "roles": list(actor.roles), "department": actor.department} | of_system
