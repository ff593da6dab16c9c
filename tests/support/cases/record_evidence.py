"""People who apply for withdrawals from the housing fund, with the real worker and a sample register."""

import asyncio
from dataclasses import replace

from chassis.util import clock
from onehall.contracts.actors import Mandate
from services.cases.core.encryption import ciphers_of
from services.cases.documents.records import registers
from services.cases.documents.registries.record_worker import RecordWorker
from tests.support.cases.additions import Department
from tests.support.cases.linking import guide
from tests.support.cases.records import FUND
from tests.support.factories.encryption_keys import KEY
from tests.support.fakes.record_register import SECRET

EXTRA = "cn-record-provident-fund"
BALANCE = "48200.00"
EMPLOYER = "示例青禾食品有限公司"
_NAME = "解除劳动关系提取住房公积金"
_PERSONS = {"audience": "individual"}


def state_balance(response):
    response["fields"] |= {"balance": BALANCE, "employer": EMPLOYER, "base": "7777.00"}


def list_stand_ins(person):
    """Return those who may work on the person's application, but not read their record."""
    citizen = person.citizen
    return {
        "level 2": replace(citizen, acr=2),
        "agent": replace(citizen, act="bob", mandate=Mandate(item=person.item)),
        "guardian": replace(citizen, act="bob"),
        "client without the scope": replace(citizen, client="wallet"),
        "written authority": replace(person.at_counter, checks=("authority",), acr=2),
        "visit without the card": replace(person.at_counter, checks=("code",)),
    }


def list_readers(person):
    citizen = person.citizen
    return [
        citizen,
        replace(citizen, client="app-pages", channel="app"),
        replace(citizen, client="kiosk", channel="kiosk"),
        replace(citizen, client="wallet", scopes=("cases", "records")),
        person.at_counter,
    ]


class Withdrawals(Department):
    """Two services have the ready-made form. In `linked`, the material `m-1` is linked to the record, too."""

    item = "plain"
    record = EXTRA

    def __init__(self, database):
        guides = [
            guide("plain", _NAME, "解除劳动合同证明") | _PERSONS | {"relations": ["self"]},
            guide("linked", "正常退休提取住房公积金", "退休审批表", "住房公积金缴存证明") | _PERSONS,
            guide("for-others", _NAME, "解除劳动合同证明") | _PERSONS,
        ]
        super().__init__(database, guides)
        assert self.post("", {"row": self.row("sure", "住房公积金缴存证明")}).status_code == 303
        self.confirm("plain")
        self.confirm("linked")
        self.confirm("for-others")
        self.typed = self.example(last_employer=None)

    def connect(self, url, for_applications=True):
        connection = registers.Connection("fund", "agriculture", url, "onehall", [FUND], 4, None, for_applications)
        with self.database.transaction() as session:
            registers.connect(session, connection, ["agriculture"], plain=True, now=clock.now())
            registers.save_counter_switch(session, "fund", is_on=True)

    def for_new_person(self):
        person = self.given()
        person.answers = self.typed | person.become_citizen()
        person.account = {"name": "陈大山", "documents": [["id_number", person.answers["id_number"]]]}
        person.at_counter = replace(person.citizen, client="hall", channel="hall", act="carol", checks=("id-number",))
        return person

    def run_worker(self):
        async def run():
            worker = RecordWorker(self.database, ciphers_of(KEY), {"fund": SECRET})
            await worker.send_due()
            await worker.close()

        asyncio.run(run())

    def consent(self, draft, choice=None, actor=None):
        return self.call("choose_documents", draft, {self.record: choice}, self.account, actor=actor)

    def fetch(self, **answers):
        """Begin a draft, consent, and poll once the register has responded. Return the draft."""
        draft = self.begin(**self.answers | answers)
        self.consent(draft)
        self.run_worker()
        self.call("choose_documents", draft, {})
        return draft

    def read_offer(self, draft, actor=None):
        offers = self.call("get_draft", draft, actor=actor)["documents"].get("offers", [])
        return next((offer for offer in offers if offer["document"] == self.record), None)

    def submit(self, draft, **answers):
        self.upload({"draft": draft}, "m-0")
        form = {"last_employer": "示例厂"} | self.call("get_draft", draft)["draft"]["form"] | answers
        return self.call("submit_application", self.item, form, draft, options={"for_whom": self.name_account()})[
            "number"
        ]
