"""A licence names the kind of holder that its type has, and each situation says whose documents are asked for."""

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.document_kinds import make_own_type
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.links.model import Link, Links, ResultLink, Target
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.documents.results.queries import get_result
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.documents.verification import verify
from tests.support.cases.driver import Driver
from tests.support.cases.for_whom import say_for_whom
from tests.support.cases.linking import LinkDriver
from tests.support.factories.companies import new_credit_code
from tests.support.factories.id_numbers import new_id_number

CARD = "cn-disability-card"
GUIDE = {"department": "civil-affairs", "region": "511602", "promised_days": 5, "statutory_days": 10}
GUIDE |= {"name": "办证", "generated": True, "audience": "any"}
LINKS = {
    Target("居民身份证"): Link(("resident-identity-card",), "applicant"),
    Target("残疾人证", "cancel"): Link((CARD,), "applicant"),
}
MEMBER = {"full_name": "李桂芳", "id_number": "11010519491231002X"}
WORKER = {"full_name": "王铁柱", "id_number": "440524188001010014"}
PERSON = {"name": "李桂芳", "is_name_confirmed": True, "documents": [["id_number", MEMBER["id_number"]]]}
PERSON |= {"verification": {"method": "counter", "at": "2026-01-01T00:00:00+00:00"}}
COMPANY = {"name": "青竹有限公司", "address": "幸福路5号", "representative": "王建国", "is_deregistered": False}
OWN_TYPES = {
    "city-production": make_own_type("city-production", in_all_languages("生产许可证"), "company"),
    "city-guard": make_own_type("city-guard", in_all_languages("保安员证"), "person"),
}


def service(code, effect, licence=CARD, is_printed=True, **keys):
    family = ResultLink((("", effect),), licence, is_printed=is_printed)
    links = Links(LINKS, OWN_TYPES, results={code: family}, may_limit_to_situations=True)
    return ServiceItem(compile_item(GUIDE | {"code": code} | keys, code, online=True, links=links))


SERVICES = [
    service("card", "issues"),
    service("renew", "renews"),
    service("firms", "issues", audience="organisation"),
    service("drugs", "issues", "cn-drug-business-licence"),
    service("production", "issues", "city-production"),
    service("guard", "issues", "city-guard"),
    service("deed", "issues", "cn-property-certificate", is_printed=False),
    service(
        "cancel",
        "ends",
        situations=[{"code": "own", "name": "本人申请"}, {"code": "dead", "name": "持证人死亡"}],
        documents={"id": "居民身份证", "card": "残疾人证"},
    ),
]


class Applicant(Driver):
    catalogue = Catalogue(SERVICES)
    now = None
    note = None
    account = PERSON

    def apply(self, item, **answers):
        number = self.file(item, form=MEMBER | answers)
        self.act(number, "accept")
        return number

    def approve(self, number, **details):
        self.approve_anyway(number, granted={"licence_number": number, "valid_until": "2099-01-31"}, **details)
        return self.do(get_result, number)

    def list_warnings(self, number):
        with pytest.raises(InvalidInput) as asked:
            self.approve(number, confirmed=[])
        return [fault["value"] for fault in asked.value.faults]

    def verify(self, result):
        return self.do(verify, ResultKeys("k" * 43), result["code"])


@pytest.fixture
def person(cases_database):
    return Applicant(cases_database, Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3))


@pytest.fixture
def company(person):
    return person.given(
        citizen=replace(person.citizen, subject=f"company:{uuid.uuid4()}", act="bob"),
        account=PERSON | {"company": COMPANY | {"credit_code": new_credit_code()}, "agent": PERSON},
    )


def list_values(result):
    return [field["value"] for field in result["fields"]]


@pytest.mark.parametrize("named", [MEMBER, WORKER], ids=["member", "employee"])
def test_a_persons_licence_names_the_person_if_a_company_applies(company, named):
    result = company.approve(company.apply("card", **named))
    assert (result["form"], result["named"]) == ("certificate", named["full_name"])
    assert list_values(result)[0] == named["full_name"]
    assert {named["id_number"], COMPANY["name"]} <= set(list_values(result))
    verified = company.verify(result)
    assert (verified["holder"], verified["fields"]) == (named["full_name"][0] + "**", [])


def test_the_officer_confirms_that_the_member_is_the_holder(company):
    assert "member-as-holder" in company.list_warnings(company.apply("card"))


def test_a_company_that_has_said_who_holds_the_licence_has_only_the_drafts_note(company):
    number = say_for_whom(company, company.apply("card", id_number=new_id_number()), "employee")
    assert company.approve(number, confirmed=["employee:form"])["named"] == MEMBER["full_name"]


def test_the_member_does_not_hold_the_licence_of_an_employee_who_is_named_beside_the_form(company):
    assert company.approve(say_for_whom(company, company.apply("card"), "employee", "赵小梅"))["form"] == "decision"


def test_the_member_who_renews_an_employees_licence_does_not_become_its_holder(company):
    first = company.approve(company.apply("card", **WORKER))
    assert company.approve(company.apply("renew", held_licence=first["number"]))["named"] == WORKER["full_name"]


def test_an_employees_licence_is_found_by_their_number_after_the_member_has_renewed_it(company, person):
    worker = WORKER | {"id_number": new_id_number()}
    first = company.approve(company.apply("card", **worker))
    renewed = company.approve(company.apply("renew", held_licence=first["number"]))
    assert f"holds-licence:{renewed['number']}" in person.list_warnings(person.apply("card", **worker))
    assert "other-holder" not in company.list_warnings(company.apply("renew", held_licence=renewed["number"], **worker))


def test_an_employer_is_not_warned_of_the_licences_of_other_employees(company):
    company.approve(company.apply("card", **WORKER))
    case = company.apply("card", full_name="赵小梅", id_number=new_id_number())
    assert company.approve(case, confirmed=["unverified", "employee:form"])["named"] == "赵小梅"


def test_a_case_from_before_its_family_names_the_person(company):
    city = LinkDriver(company.database, [GUIDE | {"code": "early", "name": "残疾人证新办"}], "families")
    number = company.given(catalogue=city.catalogue).apply("early", application_subject="肢体残疾")
    city.run("--confirm", "残疾人证")
    today = company.given(catalogue=city.catalogue)
    today.approve_anyway(number)
    assert list_values(today.do(get_result, number))[0] == MEMBER["full_name"]


def test_a_form_that_asks_only_for_the_handler_leads_to_a_decision(company):
    number = company.apply("firms")
    assert "no-holder" in company.list_warnings(number)
    assert company.approve(number)["form"] == "decision"


def test_a_citys_own_licence_for_persons_names_the_employee(company):
    result = company.approve(company.apply("guard", **WORKER))
    assert (result["form"], result["named"]) == ("certificate", WORKER["full_name"])


@pytest.mark.parametrize("item", ["drugs", "production"])
def test_a_companys_licence_needs_a_company(person, item):
    number = person.apply(item)
    assert "no-holder" in person.list_warnings(number)
    assert person.approve(number)["form"] == "decision"
    assert person.approve(person.apply(item, company_name="青竹药房"))["form"] == "certificate"


def test_a_licence_that_is_not_printed_keeps_its_number_and_last_day(person):
    number = person.apply("deed")
    result = person.approve(number)
    assert (result["form"], result["valid_until"]) == ("decision", "2099-01-31")
    assert number in list_values(result)


@pytest.mark.parametrize(("situation", "missing"), [("own", []), ("dead", ["id", "card"])])
def test_the_own_cards_stand_in_only_where_the_holder_applies(person, situation, missing):
    card = person.approve(person.apply("card"))["number"]
    answers = MEMBER | {"situation": situation, "held_licence": card}
    draft = person.begin("cancel", **answers)
    assert person.call("get_draft", draft)["documents"]["missing"] == missing
    if missing:
        with pytest.raises(InvalidInput, match=r"/documents/id.*/documents/card"):
            person.file("cancel", form=answers)
    else:
        assert person.read_case(person.file("cancel", form=answers))["documents"]["missing"] == []
