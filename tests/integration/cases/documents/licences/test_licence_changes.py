"""After one change of the holder, each licence that states the old value gets its application."""

import random
import uuid
from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import NotPermitted
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.links.model import Links, ResultLink
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents.results import store as results
from services.cases.documents.results.queries import list_certificates
from services.cases.filing.drafts.licence_changes import list_licence_changes, prepare_licence_changes
from services.cases.filing.drafts.queries import get_draft, list_drafts
from tests.support.cases.driver import Driver
from tests.support.checks.sql_counter import counting
from tests.support.gateway.item_editing import HEADERS, PageForm
from tests.support.gateway.sessions import signed_in

OFFICER = Actor("eve", "web", roles=("officer",), department="market-regulation")
GUIDE = {"department": "market-regulation", "region": "511602", "promised_days": 5, "statutory_days": 10}
GUIDE |= {"generated": True, "audience": "any", "documents": {"own": {"name": "营业执照", "optional": True}}}
PERSON = {"name": "李桂芳", "is_name_confirmed": True, "documents": [["id_number", "11010519491231002X"]]}
PERSON |= {"verification": {"method": "counter", "at": "2026-01-01T00:00:00+00:00"}}
COMPANY = {"name": "示例餐饮有限公司", "address": "幸福路5号", "representative": "王建国", "is_deregistered": False}


def service(code, name, effect, licence="cn-food-business-licence", **keys):
    links = Links(results={code: ResultLink((("", effect),), licence, is_unlimited=True)})
    return ServiceItem(compile_item(GUIDE | {"code": code, "name": name} | keys, code, online=True, links=links))


def written(effect, fields, **keys):
    result = {"code": "shop-permit", "name": "店铺证", "form": "certificate", "electronic": True}
    source = GUIDE | {"code": effect, "name": effect, "generated": False, "documents": {}} | keys
    source["result"] = result | {"effect": effect, "fields": fields}
    return ServiceItem(compile_item(source, effect, online=True))


SITUATIONS = [{"code": "name", "name": "变更名称"}, {"code": "seat", "name": "变更住所"}]
CATALOGUE = Catalogue(
    [
        service("food", "核发", "issues"),
        service("lost", "补办", "replaces"),
        service("scope", "范围变更", "replaces", documents={"plan": "布局图"}, situations=SITUATIONS),
        service("change", "登记事项变更", "replaces", documents={}),
        service("renew", "延续", "renews"),
        service("mine", "采矿", "issues", "cn-mining-licence", guide={"phone": "0826-123"}),
    ]
)


class Holder(Driver):
    catalogue = CATALOGUE
    now = None
    officer = OFFICER
    note = "理由"

    def example(self, item, **answers):
        return super().example(item, **answers | {"credit_code": None})

    def __init__(self, database):
        super().__init__(database, Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=2))
        self.account = dict(PERSON)

    def approve(self, number):
        self.act(number, "accept")
        self.approve_anyway(number, granted={"licence_number": number})
        return f"{number}-1"

    def get(self, item, **answers):
        return self.approve(self.file(item, **answers))

    def list(self):
        return {found["number"]: found for found in self.do(list_licence_changes, self.account)["items"]}

    def prepare(self, chosen):
        return self.do(prepare_licence_changes, self.account, chosen)["failed"]

    def answers(self, number):
        return self.do(get_draft, self.list()[number]["draft"]["id"])["draft"]["form"]


@pytest.fixture
def company(cases_database):
    holder = Holder(cases_database)
    holder.citizen = replace(holder.citizen, subject=f"company:{uuid.uuid4()}", act="bob")
    holder.account |= {"company": COMPANY | {"credit_code": str(random.randrange(10**17, 10**18))}, "agent": PERSON}
    return holder


def test_one_press_prepares_each_change_and_each_is_decided_by_itself(company):
    seat = company.get("food")
    shop = company.get("food", company_address="北街9号")
    mine = company.get("mine")
    assert company.list() == {}
    company.account["company"] |= {"name": "青竹有限公司", "address": "青竹路1号"}
    _, pages = signed_in(
        {
            "cases.list_certificates": lambda *_: company.do(list_certificates, None, 20, company.account),
            "cases.list_licence_changes": lambda _: company.do(list_licence_changes, company.account),
            "cases.prepare_licence_changes": lambda _, chosen: {"failed": company.prepare(chosen)},
        }
    )
    assert "3 份证照" in pages.get("/certificates").text
    page = pages.get("/certificates/changes").text
    assert "0826-123" in page
    assert "补办" not in page
    for _ in range(2):
        pages.post(
            "/certificates/changes", data=PageForm(page, "changes").fields | {"number": [seat, shop]}, headers=HEADERS
        )
    assert [draft["item"] for draft in company.do(list_drafts)["items"]] == ["change", "change"]
    assert [company.answers(number)["company_address"] for number in (seat, shop)] == ["青竹路1号", "北街9号"]
    assert company.answers(shop)["what_changes"] == "企业名称：示例餐饮有限公司 → 青竹有限公司"

    case = company.file("change", **company.answers(seat))
    assert f"/cases/{case}" in pages.get("/certificates/changes").text
    company.approve(case)
    assert company.list().keys() == {shop, mine}


def test_a_renewal_stays_outdated_and_a_second_move_updates_the_draft(company):
    first = company.get("food")
    company.account["company"] |= {"address": "青竹路1号"}
    renewed = company.get("renew", held_licence=first)
    assert company.list().keys() == {renewed}
    company.prepare({renewed: "scope"})
    assert company.answers(renewed)["situation"] == "seat"
    company.account["company"] |= {"address": "青竹路2号"}
    assert company.list()[renewed]["draft"]["is_stale"]
    company.prepare({renewed: ""})
    assert company.answers(renewed)["what_changes"] == "企业住所：幸福路5号 → 青竹路2号"


def test_only_a_persons_own_verified_name_counts(cases_database):
    person = Holder(cases_database)
    own = person.get("food")
    person.get("food", full_name="李小芳")
    person.get("food", id_number="440524188001010014")
    person.account["name"] = "李芳"
    assert person.list().keys() == {own}
    assert person.prepare({own: "renew"}) == {own: "not-offered"}
    person.prepare({own: "scope"})
    assert person.answers(own)["full_name"] == "李芳"
    _, document = person.list()[own]["draft"]["lacking"]
    assert document["zh-Hans"] == "布局图"
    person.account["verification"] = None
    assert person.list() == {}
    person.citizen = replace(person.citizen, act="bob", mandate=Mandate(case="1"))
    for request in (person.list, lambda: person.prepare({})):
        with pytest.raises(NotPermitted):
            request()


def test_more_licences_take_no_more_statements(company):
    counts = []
    for name in ("甲有限公司", "乙有限公司"):
        number = company.get("food")
        company.account["company"] |= {"name": name}
        company.prepare({number: "scope"})
        with counting(company.database) as statements:
            assert len(company.list()) == len(counts) + 1
        counts.append(len(statements))
    assert counts[0] == counts[1]


def test_no_answer_puts_another_credit_code_on_a_companys_licence(company):
    company.catalogue = Catalogue(
        [
            written("issues", ["credit_code"], applicant=["company_name", "credit_code"]),
            written("replaces", ["full_name"], asks={"企业": {"q1": "统一社会信用代码"}}),
        ]
    )
    issued = company.file("issues")
    company.approve_anyway(issued, action="accept_and_approve")
    number = company.file("replaces", held_licence=f"{issued}-1", q1="91511602762974500G")
    company.approve_anyway(number, action="accept_and_approve")
    ((_, content),) = company.do(lambda tx: results.list_of_case(tx.session, tx.ciphers.results, number))
    assert content.fields["credit_code"] == company.account["company"]["credit_code"]
