"""Uploads and approves lists of offers, and confirms them as the people on them."""

import re
import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

from chassis.db import job_scheduler
from chassis.util import clock
from onehall.contracts.actors import Actor
from services.cases.catalogue.cache import load as load_catalogue
from services.cases.catalogue.data_import.importer import ListReader
from tests.support.cases.driver import LiveDriver
from tests.support.cases.transactions import transaction
from tests.support.factories.city_workbooks import workbook
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.fakes import make_gateway_client, web_session
from tests.support.gateway.item_editing import HEADERS, ReplicaRpc

OFFICER = Actor("otto", "web", roles=("officer",), department="civil-affairs")
EDITOR = replace(OFFICER, subject="edda", roles=("officer", "editor"))
SUPERVISOR = replace(OFFICER, subject="susi", roles=("officer", "supervisor"))
AT_COUNTER = {"client": "hall", "channel": "hall", "act": "carol", "checks": ("id-number",)}
ITEM = "heating"
CARD = "6222020200112230"
AMOUNT = {"title": "补贴金额", "kind": "amount"}
LAST_DAY = (clock.now().date() + timedelta(days=30)).isoformat()


class OfferDriver(LiveDriver):
    officer = OFFICER
    note = "理由"
    versions = "*"

    def publish_subsidy(self, code, amount=AMOUNT, *, asks_for_card=True):
        guide = "实施编码,事项名称,事项类型,实施主体,行政区划代码,法定办结时限,承诺办结时限\n"
        guide += f"{code},取暖补贴{code},行政给付,民政局,511602,20个工作日,5个工作日\n"
        source = ListReader().read([("list.csv", guide.encode())]).sources[0]
        source |= {
            "automatic": {"listed": True, "assurance": 2},
            "result": {"name": "核定书", "effect": "pays", "asks": {"amount": amount}},
        }
        if asks_for_card:
            source["asks"] = {"收款": {"card": {"title": "银行卡号", "kind": "bank-card"}}}
        self.publish(source)

    def run(self, work, *arguments):
        with self.database.transaction() as session:
            return work(session, *arguments)

    def upload(self, *people, item=ITEM, is_matched=True, **changes):
        version = self.call("get_listed_item", item, actor=EDITOR)["version"]
        new = {"id": str(uuid.uuid4()), "item": item, "item_version": version, "title": "冬季", "last_day": LAST_DAY}
        rows = [
            person.row | {"line": line, "account": person.actor.subject if is_matched else None}
            for line, person in enumerate(people, 2)
        ]
        self.call("save_offer_rows", new | {"row_count": len(rows)} | changes, rows, actor=EDITOR)
        return new["id"]

    def offer(self, *people, **options):
        offer_list = self.upload(*people, **options)
        self.call("approve_offer_list", offer_list, None, actor=OFFICER)
        return offer_list

    def read(self, offer_list):
        return self.call("get_offer_list", offer_list, actor=OFFICER)

    def check(self, offer_list):
        self.call("check_offer_list", offer_list, actor=OFFICER)
        return self.call("get_offer_list_review", offer_list, actor=OFFICER)

    def case_file(self, case):
        return self.call("get_case_file", case["number"], actor=OFFICER)

    def run_jobs(self, name, handler, later):
        now = clock.now() + later
        catalogue = self.run(load_catalogue)

        def handle(session, due):
            handler(transaction(session, now=now, catalogue=catalogue), due)

        return job_scheduler.run_due(self.database, "cases", name, handle, now)


class Person:
    def __init__(self, city, amount="600"):
        self.city = city
        self.actor = Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3)
        self.row = {"name": "陈大山", "number": new_id_number(), "is_company": False, "granted": {"amount": amount}}
        self.form = {"full_name": "陈大山", "id_number": self.row["number"], "card": CARD}
        self.account = dict.fromkeys(("phone", "email", "postal_address", "language")) | {
            "name": "陈大山",
            "is_name_confirmed": True,
            "documents": [["id_number", self.row["number"]]],
            "verification": {"method": "counter", "at": clock.now().isoformat()},
        }

    def act_for(self, code):
        self.actor = replace(self.actor, subject=f"company:{code}", act=self.actor.subject)
        self.account["company"] = {
            "credit_code": code,
            "name": "青山公司",
            "address": "路1号",
            "is_deregistered": False,
        }
        self.account["agent"] = {"name": "陈大山", "verification": self.account["verification"]}
        self.row |= {"name": "青山公司", "number": code, "is_company": True}
        return self

    def call(self, method, *arguments, **options):
        return self.city.call(method, *arguments, actor=self.actor, **options)

    def offers(self):
        return [offer["listed"][0]["value"] for offer in self.call("get_offers", self.account)["offers"]]

    def todos(self):
        return [todo["kind"] for todo in self.call("get_overview", None)["waiting"] if todo["kind"] != "fetch"]

    def begin(self, item=ITEM):
        return self.city.begin(item, self.actor, **self.form)

    def file(self, draft=None):
        return self.call("submit_from_draft", draft or self.begin(), account=self.account)["case"]


def open_pages(city, actor, accounts=None):
    session = web_session(roles=list(actor.roles), department=actor.department, sub=actor.subject)
    answers = {"identity.get_web_session": session, "identity.get_listed_accounts": accounts or {}}
    client = make_gateway_client(ReplicaRpc(city.replica, answers))
    client.cookies.set("onehall_web", "w-1")
    client.request = partial(client.request, headers=HEADERS | {"Accept-Language": "zh-Hans"})
    return client


def post_list(client, rows, **typed):
    content = rows if isinstance(rows, bytes) else workbook(名单=[["姓名", "身份证号", "补贴金额"], *rows])
    form = {"title": "冬季", "last_day": LAST_DAY} | typed
    return client.post(f"/department/offers/new/{ITEM}", data=form, files={"file": ("list.xlsx", content)})


def continue_with(client, page, **typed):
    """Send the page's hidden fields, which hold the file and the earlier answers."""
    form = {"title": "冬季", "last_day": LAST_DAY}
    for name, value in re.findall(
        r'<input type="hidden" name="(sealed_table|unread_section|choice[^"]+)" value="([^"]*)"', page.text
    ):
        form.setdefault(name, []).append(value)
    return client.post(f"/department/offers/new/{ITEM}", data=form | typed, files={"file": ("", b"")})


def keep_all(page):
    return dict.fromkeys(re.findall(r'name="unread_section" value="([^"]+)"', page.text), "keep")
