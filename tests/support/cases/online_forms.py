"""Services whose forms are filled in online, and a driver with their pages."""

from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.attachments import Hall
from tests.support.gateway.fakes import web_session

FORM = "application"
STATEMENT = "本人承诺<以上>内容真实有效。"
UNANSWERED = {"employer": None, "reason": None}


def make_source(code, form=None, **keys):
    document = {"name": "申领表", "filled_online": True, "statement": STATEMENT, "questions": list(UNANSWERED)}
    source = {
        "code": code,
        "name": "失业登记",
        "department": "civil-affairs",
        "region": "511602",
        "promised_days": 3,
        "statutory_days": 10,
        "asks": {"情况": {"employer": "原单位", "reason": "失业原因"}},
        "documents": {FORM: document | (form or {})},
    }
    return source | keys


def make_item(code, form=None, **keys):
    return ServiceItem(compile_source(make_source(code, form, **keys), online=True)[0] | {"version": 1})


class FormDriver(Hall):
    catalogue = Catalogue(
        [
            make_item("online", {"may_be_absent": True}),
            make_item("signed", {"signed_on_paper": True}),
            make_item("anybody", audience="any"),
            make_item("later", {"needed": "acceptance"}),
            make_item("typed", {"questions": []}),
        ]
    )
    item = "online"
    assurance = 2
    needed_assurance = 1
    versions = ANY_VERSION

    def __init__(self, database):
        super().__init__(database)
        self.account = {"name": "王芳", "documents": [], "agent": {"name": "李明"}}
        self.rpc.answers["identity.get_web_session"] = web_session(sub=self.sub)
        self.client.cookies.set("onehall_web", "w-1")

    def context(self, at):
        return super().context(at) | {"confirmation_assurance": self.needed_assurance}

    def file_confirmed(self, item="online", actor=None, **answers):
        return self.call(
            "submit_application", item, self.example(item, **answers), options={"confirmations": [FORM]}, actor=actor
        )["number"]

    def file_uploaded(self, item, actor=None, **answers):
        draft = self.begin(item, actor, **self.example(item, **answers))
        self.upload({"draft": draft}, FORM, actor)
        return self.call("submit_from_draft", draft, actor=actor)["case"]["number"]

    def request_answer(self, number):
        self.act(number, "request_correction", missing=[{"field": "full_name"}])

    def correct(self, number, form, actor=None, **details):
        return self.act(number, "correct", actor or self.citizen, form=form, **details)
