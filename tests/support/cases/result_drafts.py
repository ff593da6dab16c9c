"""An office whose officer reads drafts of results on the real page, and posts its form as a browser would."""

import uuid

from gateway.i18n import CATALOGUES
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import NO_SUBJECT
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from tests.support.cases.attachments import Hall
from tests.support.cases.served_case import claims_of
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.fakes import web_session
from tests.support.gateway.item_editing import PageForm

SUPERVISOR = Actor("eve", "web", roles=("officer", "supervisor"), department="market-regulation")
CHINESE = {"Accept-Language": "zh-CN"}
translate = CATALOGUES["zh-Hans"]


def service(code, links=None, **keys):
    terms = {"department": "market-regulation", "region": "511602", "promised_days": 5, "statutory_days": 10}
    linked = {"links": links} if links else {}
    return ServiceItem(compile_item({"code": code, "name": code, **terms, **keys}, code, online=True, **linked))


class Office(Hall):
    officer = SUPERVISOR
    assurance = 3
    versions = "*"

    def __init__(self, database, items):
        super().__init__(database)
        self.catalogue = Catalogue(items)
        self.become("陈大山")
        self.rpc.answers["rating.list_encounters"] = {"items": []}
        self.open_session()

    def open_session(self):
        self.rpc.answers["identity.get_web_session"] = web_session(**claims_of(self.officer))
        self.client.cookies.set("onehall_web", str(uuid.uuid4()))

    def become(self, name):
        """Go on as a new, verified citizen."""
        self.citizen = Actor(str(uuid.uuid4()), "web", acr=3)
        self.form = {"full_name": name, "id_number": new_id_number()}
        self.account = {
            "name": name,
            "is_name_confirmed": True,
            "documents": [["id_number", self.form["id_number"]]],
            "verification": {"method": "counter", "at": "2026-01-01T00:00:00+00:00"},
        }

    def apply(self, item, about=None, **answers):
        if "held_licence" in self.catalogue.get(item).form.questions:
            answers["held_licence"] = f"{about}-1" if about else "paper"
        return self.file(item, form=self.form | answers)

    def open(self, number):
        return self.client.get(f"/cases/{number}", headers=CHINESE).raise_for_status()

    def press(self, number, typed=(), page=None):
        """Approve on the page. The status is 303 if that has worked."""
        fields = PageForm((page or self.open(number)).text, "acts").fields
        if NO_SUBJECT in self.supplies:
            fields["result.no_subject"] = "1"
        posted = fields | dict(typed) | {"action": "accept_and_approve"}
        return self.client.post(f"/cases/{number}/actions", data=posted, headers=CHINESE)

    def draft(self, number, actor=None):
        return self.call("get_result_draft", number, actor=actor or self.officer)

    def approve(self, number, actor=None, granted=None, **edits):
        """Approve the current draft with its notes, and return the rule of each error by its pointer."""
        draft = self.draft(number, actor)
        result = {"digest": draft["digest"], **edits}
        try:
            self.act(number, "accept_and_approve", actor, result=result, granted=granted, confirmed=draft["notes"])
        except InvalidInput as error:
            return {fault["pointer"]: fault["rule"] for fault in error.faults}
        return {}

    def printed(self, number):
        return template_data(self.call("download_result", number, "zh-Hans"), translate, "https://hall.example")

    def rows(self, number):
        return dict(self.printed(number)["rows"])
