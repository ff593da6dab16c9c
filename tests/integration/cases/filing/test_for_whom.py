"""Applicants say for whom they apply, and where a service without a bank question is to pay."""

import json
import re
import uuid
from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.core.beneficiary_name import list_masked_names
from services.cases.core.store import load_case
from tests.support.cases.bundles import bundle_source
from tests.support.cases.driver import LiveDriver
from tests.support.gateway.applicant_client import Filled
from tests.support.gateway.fakes import make_gateway_client, web_session
from tests.support.gateway.item_editing import HEADERS, ReplicaRpc, staff_client

PARENT = {"full_name": "李桂芳", "id_number": "11010519491231002X"}
CHILD = {"full_name": "李小雨", "id_number": with_check_digit("11010520150601002")}
ACCOUNT = {
    "name": PARENT["full_name"],
    "is_name_confirmed": True,
    "documents": [["id_number", PARENT["id_number"]]],
    "phone": "+8613912340987",
}
PAYEE = {"number": "6222020200112233445", "holder": "李桂芳"}
COMPANY = Actor(f"company:{uuid.uuid4()}", "web", act="bob", acr=2)
GUARDIAN = Actor(str(uuid.uuid4()), "web", act="bob", acr=2)
WARD_AT_COUNTER = replace(GUARDIAN, channel="hall", visitor="mother")
AGENT = replace(GUARDIAN, mandate=Mandate(item="travel"))
OFFICER = Actor("searcher", "web", roles=("officer",), department="civil-affairs")
FOR_PERSONS = ["self", "child", "newborn", "adult", "deceased"]
FOR_COMPANIES = {"audience": "organisation", "applicant": ["company_name", "credit_code"]}
SOURCES = {
    "travel": {"name": "旅游签注签发", "audience": "any"},
    "funeral": {"name": "丧葬补助金申领"},
    "fund": {"name": "提取公积金", "result": {"effect": "pays", "benefit": "fund-withdrawal-closing"}},
    "oath": {"name": "宣誓登记", "agents": False},
    "meals": {"name": "助餐服务", "relations": ["self", "adult"]},
    "volunteer": {"name": "志愿者登记", "relations": ["self"]},
    "burial": {"name": "安葬登记", "relations": ["deceased"]},
    "advice": {"name": "政策咨询", "result": {"effect": "decides"}},
    "sign": {"name": "招牌备案", **FOR_COMPANIES},
    "training": {"name": "培训补贴申领", **FOR_COMPANIES},
}


@pytest.fixture(scope="module")
def replica(cases_database, tmp_path_factory):
    city = LiveDriver(cases_database)
    common = {"department": "civil-affairs", "region": "511602", "promised_days": 5, "statutory_days": 20}
    folder = tmp_path_factory.mktemp("items")
    services = [{"code": code} | common | source for code, source in SOURCES.items()]
    bundle = bundle_source([{"item": "funeral"}, {"item": "travel", "needs": ["funeral"]}])
    for source in (*services, bundle):
        (folder / f"{source['code']}.yaml").write_text(json.dumps(source))
    report = check_files(sorted(folder.iterdir()), [])
    city.apply(publishing.plan_files(cases_database, report.files))
    return city.replica


@pytest.fixture
def city(cases_database, replica):
    return LiveDriver(cases_database, replica=replica)


class Applicant:
    """Uses the pages without scripts."""

    def __init__(self, city, url):
        known = {"identity.get_web_session": web_session(sub=city.citizen.subject), "identity.get_known_facts": ACCOUNT}
        rpc = ReplicaRpc(city.replica, known)
        del rpc.answers["cases.get_start"]
        self.client = make_gateway_client(rpc)
        self.client.cookies.set("onehall_web", "w-1")
        self.page = self.client.get(url, headers=HEADERS)

    def fields(self, form="application"):
        return Filled(self.page.text, form).fields

    def send(self, form="application", **typed):
        url = re.search(rf' id="{form}"[^>]* action="([^"]+)"', self.page.text)[1].replace("/check", "/submit")
        self.page = self.client.post(url, data=self.fields(form) | typed, headers=HEADERS, follow_redirects=True)
        return self.page.status_code

    @property
    def place(self):
        return self.page.url.path.rpartition("/")[2]


def file(city, item, for_whom, form=PARENT, key=None):
    return city.call("submit_application", item, form, key, options={"for_whom": for_whom}, account=ACCOUNT)["number"]


@pytest.mark.parametrize(
    ("item", "actor", "question"),
    [
        ("travel", None, {"choices": FOR_PERSONS, "has_account": False}),
        ("funeral", None, {"choices": FOR_PERSONS, "has_account": True}),
        ("medical-reimbursement", None, {"choices": FOR_PERSONS, "has_account": False}),
        ("oath", None, {"choices": ["self", "deceased"], "has_account": False}),
        ("travel", COMPANY, {"choices": ["self", "employee", "deceased"], "has_account": False}),
        ("training", COMPANY, {"choices": ["self", "named-employee", "deceased"], "has_account": True}),
        ("meals", None, {"choices": ["self", "adult"], "has_account": False}),
        ("elderly-card", None, {"choices": ["self", "adult"], "has_account": False}),
        ("volunteer", None, None),
        ("travel", GUARDIAN, None),
        ("funeral", WARD_AT_COUNTER, {"choices": ["self", "newborn", "adult", "deceased"], "has_account": True}),
        ("travel", AGENT, {"choices": FOR_PERSONS, "has_account": False}),
        ("burial", GUARDIAN, {"choices": ["deceased"], "has_account": False}),
        ("sign", COMPANY, None),
        ("birth", None, None),
        ("newborn-insurance", None, None),
    ],
)
def test_what_a_service_asks(city, item, actor, question):
    assert city.call("get_start", item, ACCOUNT, actor=actor)["for_whom"] == question


def test_the_choice_is_needed_and_costs_no_further_page(city):
    person = Applicant(city, "/items/travel/apply")
    assert person.send() == 422
    person.send(forWhom="self")
    assert person.place == "check"
    assert person.send(forWhom="") == 422
    person.send(forWhom="self")
    case = city.call("get_case", person.place)
    assert case["for_whom"] == {"relation": "self"}
    assert case["form"].keys() == {*PARENT, "id_document", "telephone"}


def test_the_question_precedes_the_sections_and_describes_its_choices(city):
    form = Applicant(city, "/items/funeral/apply").page.text.partition('id="application"')[2]
    question, _, sections = form.partition("<h2")
    assert all(text in question for text in ('id="forWhom-option-hint"', "家人或他人", 'name="concernedName"'))
    assert 'name="forWhom"' not in sections
    assert 'name="full_name"' in sections


def test_a_page_without_the_question_files_an_unknown_answer(city):
    person = Applicant(city, "/items/travel/apply")
    for _ in ("questions", "check"):
        assert person.send(_for_whom=[], _asked=list(PARENT)) == 200
    assert "for_whom" not in city.call("get_case", person.place)


def test_a_parents_name_and_number_are_never_filed_for_a_child(city):
    person = Applicant(city, "/items/travel/apply")
    assert person.send(forWhom="child") == 422
    assert person.fields()["full_name"] == person.fields()["id_number"] == [""]
    assert "姓名（子女或被监护人）" in person.page.text
    assert person.send(**PARENT) == 422
    person.send(**CHILD)
    person.send()
    case = city.call("get_case", person.place)
    assert case["for_whom"] == {"relation": "child"}
    assert case["form"].items() >= (CHILD | {"telephone": "13912340987"}).items()


def test_an_unverified_parents_typed_number_is_emptied_too(city):
    typed = {"forWhom": "self", "id_number": PARENT["id_number"]}
    draft = city.call("begin_draft", str(uuid.uuid4()), "travel", ACCOUNT | {"documents": []}, typed)["id"]
    assert city.call("save_draft", draft, None, {"forWhom": "child"}, None)["form"].keys().isdisjoint(PARENT)


def test_a_colleague_is_asked_again_and_gets_no_facts_of_the_first_member(city):
    draft = city.call("begin_draft", str(uuid.uuid4()), "travel", ACCOUNT, {"forWhom": "employee"}, actor=COMPANY)["id"]
    colleague = replace(COMPANY, act="eve")
    assert city.call("get_draft", draft, actor=colleague)["for_whom"]["answers"] == {}
    for choice in ("employee", "self"):
        saved = city.call("save_draft", draft, None, {"forWhom": choice}, None, actor=colleague)
        assert saved["form"].keys().isdisjoint(PARENT)


def test_another_choice_on_the_last_page_is_shown_before_it_is_filed(city):
    person = Applicant(city, "/items/travel/apply")
    person.send(forWhom="child", **CHILD)
    assert person.send(forWhom="self") == 409
    assert "办理对象已更改" in person.page.text
    person.send()
    assert city.call("get_case", person.place)["form"].items() >= PARENT.items()


def test_a_dead_person_and_an_account_are_filed_shown_and_corrected(city):
    person = Applicant(city, "/items/funeral/apply")
    person.send(forWhom="deceased")
    assert person.send(concernedName="李<大山>", payeeAccount="6222 0202 0011 2233 445") == 422
    person.send(payeeHolder=PAYEE["holder"])
    person.send()
    number = person.place
    given = {"relation": "deceased", "person": {"name": "李<大山>"}, "account": PAYEE}
    assert city.call("get_case", number)["for_whom"] == given
    assert "李&lt;大山&gt;" in person.page.text
    assert PAYEE["number"] not in person.page.text

    city.act(number, "request_correction")
    Applicant(city, f"/cases/{number}/correct").send("correction", concernedName="李大山")
    assert city.call("get_case", number)["for_whom"] == given | {"person": {"name": "李大山"}}
    page = staff_client(city.replica, "civil-affairs").get(f"/cases/{number}", headers=HEADERS).text
    assert all(text in page for text in ("已去世的人 · 李大山", PAYEE["number"], "提交后有改动"))
    assert "李&lt;大山&gt;" in page.partition('id="changes"')[2].partition("</section>")[0]


def test_a_benefit_that_is_paid_by_transfer_is_not_filed_without_an_account(city):
    person = Applicant(city, "/items/fund/apply")
    assert person.send(forWhom="self") == 422
    assert "银行账号：请填写此项" in person.page.text
    person.send(payeeAccount=PAYEE["number"], payeeHolder=PAYEE["holder"])
    person.send()
    number = person.place
    assert city.call("get_case", number)["for_whom"]["account"] == PAYEE

    with pytest.raises(InvalidInput, match="/for_whom/account/number"):
        file(city, "fund", None)
    city.act(number, "request_correction")
    assert "银行账号（选填）" not in re.sub(r"<[^>]*>|\s", "", Applicant(city, f"/cases/{number}/correct").page.text)
    with pytest.raises(InvalidInput, match="/for_whom/account/number"):
        city.act(number, "correct", city.citizen, for_whom={"relation": "self"})


def test_a_page_asks_for_the_account_that_the_draft_of_an_api_client_lacks(city):
    draft = city.begin("fund", replace(city.citizen, client="portal"), **PARENT)
    person = Applicant(city, f"/drafts/{draft}/check")
    assert person.send() == 422
    person.send(payeeAccount=PAYEE["number"], payeeHolder=PAYEE["holder"])
    assert city.call("get_case", person.place)["for_whom"]["account"] == PAYEE


def test_the_last_page_of_any_other_payment_warns_of_an_empty_account(city):
    person = Applicant(city, "/items/funeral/apply")
    person.send(forWhom="self")
    assert "还没有填写收款账户" in person.page.text
    person.send()
    assert city.call("get_case", person.place)["for_whom"] == {"relation": "self"}


def test_a_service_only_for_oneself_files_that_unasked_and_refuses_no_request(city):
    person = Applicant(city, "/items/volunteer/apply")
    assert "forWhom" not in person.page.text
    person.send()
    person.send()
    assert city.call("get_case", person.place)["for_whom"] == {"relation": "self"}
    number = file(city, "volunteer", {"relation": "child"}, CHILD)
    assert city.call("get_case", number)["for_whom"] == {"relation": "child"}


@pytest.mark.parametrize("path", [["self"], ["deceased"], ["adult"], [None, "adult"], [None, "self"]])
@pytest.mark.parametrize("first", [{"forWhom": "child", **CHILD}, {"forWhom": "newborn", "concernedName": "李小雨"}])
def test_nothing_of_the_previous_person_stays_in_a_draft(city, first, path):
    typed = first | {"payeeAccount": PAYEE["number"], "payeeHolder": "李小雨"}
    draft = city.call("begin_draft", str(uuid.uuid4()), "funeral", ACCOUNT, typed)["id"]
    assert city.call("get_draft", draft)["for_whom"]["answers"]["payeeAccount"] == PAYEE["number"]
    for choice in path:
        saved = city.call("save_draft", draft, None, {"forWhom": choice}, None)
    assert not saved["form"].items() & CHILD.items()
    assert city.call("get_draft", draft)["for_whom"]["answers"] == {"forWhom": path[-1]}


def test_nothing_of_the_previous_person_stays_in_a_correction(city):
    number = file(city, "funeral", {"relation": "child", "account": PAYEE}, CHILD)
    city.act(number, "request_correction")
    person = Applicant(city, f"/cases/{number}/correct")
    assert person.send("correction", forWhom="") == 409
    assert person.send("correction", forWhom="self") == 409
    assert [person.fields("correction")[name] for name in (*CHILD, "payeeAccount")] == [[""]] * 3
    person.send("correction", **PARENT, payeeAccount=PAYEE["number"], payeeHolder=PAYEE["holder"])
    assert city.call("get_case", number)["for_whom"] == {"relation": "self", "account": PAYEE}


def test_a_company_names_a_dead_employee_beside_the_form(city):
    city.citizen = COMPANY
    with pytest.raises(InvalidInput):
        file(city, "travel", {"relation": "deceased"}, CHILD)
    number = file(city, "travel", {"relation": "deceased", "person": {"name": "李大山"}})
    page = staff_client(city.replica, "civil-affairs").get(f"/cases/{number}", headers=HEADERS).text
    assert "已去世的人 · 李大山" in page
    city.act(number, "accept_and_approve")
    (row,) = city.call("get_result", number)["particulars"]
    assert (row["title"]["zh-Hans"], row["value"]) == ("已故职工", "李大山")


def test_a_service_that_pays_nothing_takes_no_account(city):
    form = city.call("get_item", "elderly-card")["example"]
    with pytest.raises(InvalidInput) as refused:
        file(city, "elderly-card", {"account": PAYEE}, form)
    assert [fault["pointer"] for fault in refused.value.faults] == ["/for_whom/account"]


def test_a_correction_without_the_member_keeps_the_answer(city):
    number = file(city, "travel", {"relation": "child"}, CHILD)
    city.act(number, "request_correction")
    city.act(number, "correct", city.citizen, form=CHILD | {"remark": "已补"})
    assert city.call("get_case", number)["for_whom"] == {"relation": "child"}


def test_each_part_of_a_bundle_gets_what_it_would_ask(city):
    given = {"relation": "child", "account": PAYEE}
    joint = city.call("submit_joint_application", "restaurant", CHILD, options={"for_whom": given}, account=ACCOUNT)
    city.approve_anyway(joint["parts"][0]["number"], action="accept_and_approve")
    parts = city.call("get_joint_case", joint["number"])["parts"]
    assert [city.call("get_case", part["number"])["for_whom"] for part in parts] == [given, {"relation": "child"}]


@pytest.mark.parametrize(
    ("given", "pointer"),
    [
        ("child", "/for_whom"),
        ({"relation": "employee"}, "/for_whom/relation"),
        ({"relation": "child"}, "/form/id_number"),
        ({"relation": "self", "person": {"name": "李大山"}}, "/for_whom/person"),
        ({"relation": "deceased", "person": {"name": "山" * 101}}, "/for_whom/person/name"),
        ({"relation": "deceased", "person": {"name": "李大山", "id_number": "1"}}, "/for_whom/person/id_number"),
    ],
)
def test_a_bad_answer_files_nothing(city, given, pointer):
    with pytest.raises(InvalidInput) as refused:
        file(city, "travel", given)
    assert {fault["pointer"] for fault in refused.value.faults} == {pointer}
    assert city.sql("SELECT number FROM cases WHERE applicant = :who", who=city.citizen.subject) == []


def test_the_answer_is_part_of_an_idempotent_request(city):
    assert file(city, "funeral", {"account": PAYEE}, key="k") == file(city, "funeral", {"account": PAYEE}, key="k")
    with pytest.raises(IdempotencyKeyReused):
        file(city, "funeral", {"account": PAYEE | {"holder": "王建国"}}, key="k")


def test_a_missing_account_is_requested_after_another_correction_and_its_change_is_kept(city):
    number = file(city, "travel", None)
    officer = staff_client(city.replica, "civil-affairs")
    box = 'name="missing_text" value="收款账户"'
    assert box in officer.get(f"/cases/{number}", headers=HEADERS).text
    city.act(number, "request_correction")
    city.act(number, "correct", city.citizen)
    city.act(number, "request_correction", details={"missing": [{"text": "收款账户"}]})
    (todo,) = city.call("list_by_state")["waiting"]
    assert [name["en"] for name in todo["missing"]] == ["Account for the payment"]
    typed = {"payeeAccount": PAYEE["number"], "payeeHolder": PAYEE["holder"], "remark": "已补"}
    Applicant(city, f"/cases/{number}/correct").send("correction", **typed)
    assert city.call("get_case", number)["for_whom"] == {"account": PAYEE}
    change = city.call("get_answer_changes", number, None, actor=OFFICER)["items"][-1]
    assert (change["for_whom_before"], change["for_whom_after"]) == ({}, {"account": PAYEE})
    assert (change["before"].get("remark"), change["after"]["remark"]) == (None, "已补")


def test_twins_have_their_own_names_in_titles_and_mails(city):
    names = {
        file(city, "funeral", {"relation": "child", "person": {"name": name}}): name for name in ("李子安", "李子乐")
    }
    assert city.call("get_named", list(names)) == names
    assert {number: city.call("get_case", number)["named"] for number in names} == names
    assert {row["number"]: row["named"] for row in city.call("list_by_state")["under_way"]["items"]} == names
    with city.transaction() as tx:
        masked = list_masked_names(tx, [load_case(tx.session, number) for number in names])
    assert [masked[number] for number in names] == ["李*安", "李*乐"]


@pytest.mark.parametrize(("item", "serial"), [("funeral", 1), ("travel", 2), ("advice", 3)])
def test_competent_staff_find_a_case_by_the_person_whom_it_names(city, item, serial):
    typed = with_check_digit(f"1101052016070100{serial}")
    numbers = [
        file(city, item, {"relation": "child"}, CHILD | {"id_number": typed}),
        file(city, item, {"relation": "deceased", "person": {"name": "李大山", "id_number": typed}}),
    ]
    found = city.call("list_cases_of", "nobody", typed, actor=OFFICER)
    assert [row["number"] for row in found["items"]] == found["named_in"] == numbers[::-1]
    for other in (replace(OFFICER, department="public-security"), replace(OFFICER, client="own-system")):
        assert city.call("list_cases_of", "nobody", typed, actor=other)["items"] == []
    logged = "SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :number"
    for number in numbers:
        (body,) = city.sql(logged, number=f"%{number}%")
        access = json.loads(body)["data"]
        assert (access["viewer"], access["what"]) == (OFFICER.subject, "case")
        assert typed not in body
