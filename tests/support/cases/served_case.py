"""One case over a real PostgreSQL, with the pages and the API in front of it."""

import uuid
from datetime import timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases.casework import case_file, one_step_decision
from services.cases.casework.step_records.commands import save_step_record
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.handling import assignable_officers
from services.cases.integrations.case_system_officials import commands as officials
from tests.support.cases.attachments import ENTRYPOINTS, Hall
from tests.support.cases.step_rules import item_with
from tests.support.cases.transactions import opened
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import bearer, web_session

FAILED = {"passed": False, "defects": "犬舍没有围栏"}


class Office(Hall):
    """A department of its own with the officers Dan and Eve, and a case that was filed on Monday, 2 March."""

    _get_case_file = staticmethod(case_file.get_case_file)
    _get_step_records = staticmethod(case_file.get_step_records)
    _get_answer_changes = staticmethod(case_file.get_answer_changes)
    _save_step_record = staticmethod(save_step_record)
    _save_own_name = staticmethod(assignable_officers.save_own_name)
    _save_step_record_for_official = staticmethod(officials.save_step_record_for_official)
    _hand_in_for_official = staticmethod(officials.hand_in_for_official)

    def __init__(self, database, **changes):
        self.department = f"d{uuid.uuid4().hex[:8]}"
        item = item_with(department=self.department, **changes)
        super().__init__(database, catalogue=Catalogue([item]))
        self.dan, self.eve = (
            Actor(f"{name}-{self.department}", "web", roles=("officer",), department=self.department)
            for name in ("dan", "eve")
        )
        self.number = self.do("submit_case", self.actor, item.code, item.description["example"])["number"]
        self.do("save_own_name", self.eve, "Eve")

    def do(self, method, actor, *args, **named):
        command = method if callable(method) else getattr(self, f"_{method}", ENTRYPOINTS.get(method))
        with opened(self.database, actor=actor, now=self.now, catalogue=self.catalogue) as tx:
            return command(tx, *args, **named)

    def _act_on_case(self, tx, number, action, note, form, details, versions):
        return one_step_decision.act_or_decide(
            tx, number, action, note=note, form=form, details=details, versions=versions
        )

    def act(self, action, actor=None, **details):
        return self.do("act_on_case", actor or self.dan, self.number, action, "so", None, details, "*")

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
