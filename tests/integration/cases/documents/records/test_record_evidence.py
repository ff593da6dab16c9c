"""A register's record joins one application, and only the person and the deciding department read it."""

import json
import re
import uuid
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.filing import document_offers
from gateway.pages.home.service_guide import ServiceGuide
from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    ActionNotAllowed,
    InvalidInput,
    NotFound,
    NotPermitted,
    SignInTooOld,
    StepUpRequired,
)
from onehall.contracts.records.protocol import Period
from services.cases.catalogue.form_library import load_library
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_reader import ItemFile
from services.cases.catalogue.source.joint_proposal import complete
from services.cases.item_editing.additions.queries import list_changes
from tests.support.cases.additions import API_OFFICER
from tests.support.cases.bundles import bundle_source
from tests.support.cases.erasures import erase, find_key
from tests.support.cases.linking import SUPERVISOR, guide
from tests.support.cases.record_evidence import (
    BALANCE,
    EMPLOYER,
    Withdrawals,
    list_readers,
    list_stand_ins,
    state_balance,
)
from tests.support.cases.records import RecordDriver
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import make_gateway_client
from tests.support.gateway.item_editing import HEADERS, PageForm, ReplicaRpc

ABOVE = {"amount": "482000.00", "period": "once"}


@pytest.fixture(scope="module")
def services(cases_database):
    return Withdrawals(cases_database)


@pytest.fixture
def person(services, register):
    register.change = state_balance
    services.connect(register.url)
    yield services.for_new_person()
    RecordDriver(services.database).delete_registers()


@pytest.fixture
def retiree(person):
    return person.given(item="linked", record="m-1")


def shows_balance(response):
    return BALANCE in json.dumps(response, default=str)


def test_in_a_draft_only_the_person_consents_and_reads(person):
    draft = person.begin(**person.answers)
    for who, actor in list_stand_ins(person).items():
        assert person.read_offer(draft, actor) is None, who
        with pytest.raises((NotPermitted, StepUpRequired)):
            person.consent(draft, actor=actor)

    draft = person.fetch()
    for actor in list_readers(person):
        assert shows_balance(person.read_offer(draft, actor)), actor
    for who, actor in list_stand_ins(person).items():
        offer = person.read_offer(draft, actor)
        assert (offer["is_settled"], offer["evidence"]["is_withheld"], offer["choices"]) == (True, True, []), who
        assert not shows_balance(person.call("get_draft", draft, actor=actor)), who

    person.sql("UPDATE registries SET at_counter = false")
    assert person.read_offer(draft, person.at_counter)["evidence"]["is_withheld"]


def test_in_a_case_and_its_package_only_the_person_and_the_department_read(person):
    number = person.submit(person.fetch())
    for actor in [*list_readers(person), SUPERVISOR]:
        assert shows_balance(person.call("list_evidence", number, actor=actor)), actor
    others = list_stand_ins(person) | {
        "clerk": Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre"),
        "program": Actor("feed", "feed", department="agriculture", scopes=("cases",)),
    }
    for who, actor in others.items():
        (evidence,) = person.call("list_evidence", number, actor=actor)["items"]
        assert (evidence["status"], evidence["is_withheld"], evidence["fields"]) == ("used", True, {}), who
        assert not shows_balance(person.read_case(number, actor)), who
    assert not shows_balance([person.history(number), person.call("list_own_evidence", None, 20)])
    assert not any(BALANCE in str(body) for body in person.sql("SELECT body FROM outbox"))

    person.act(number, "not_accept", note="材料不符")
    archive = Actor("archive", "archive", department="agriculture", scopes=("cases:archive",))
    for actor in (SUPERVISOR, archive):
        assert shows_balance(person.call("export_case", number, actor=actor))
    for actor in (*others.values(), replace(archive, department="tax")):
        with pytest.raises((NotPermitted, NotFound)):
            person.call("export_case", number, actor=actor)


def test_no_view_of_a_case_shows_its_record_or_balance_to_anybody_else(person):
    number = person.submit(person.fetch())
    person.call("object_to_evidence", {"number": number}, person.record, ["balance"], f"不是{BALANCE}")
    staff = {
        "clerk": Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre"),
        "another department": replace(SUPERVISOR, department="tax"),
        "operator": Actor("olga", "web", roles=("operator", "auditor")),
        "program": Actor("feed", "feed", department="agriculture", scopes=("cases",)),
        "system without the case": Actor("erp", "erp", department="agriculture", scopes=("cases:work",)),
        "another person": replace(person.citizen, subject="eve"),
    }
    views = [
        ("list_evidence", number),
        ("get_case", number),
        ("list_documents", {"number": number}),
        ("get_result_draft", number),
        ("get_disputable", {"number": number}, person.record),
        ("list_own_evidence", None, 20),
        ("list_own_objections",),
    ]

    def list_showing(actor):
        showing = []
        for view in views:
            with suppress(ActionNotAllowed, NotPermitted, NotFound, StepUpRequired):
                if shows_balance(person.call(*view, actor=actor)):
                    showing.append(view[0])
        return showing

    assert {"list_evidence", "get_result_draft"} <= set(list_showing(SUPERVISOR))
    assert {"list_evidence", "get_disputable", "list_own_objections"} <= set(list_showing(person.citizen))
    others = list_stand_ins(person) | staff
    assert {who: list_showing(actor) for who, actor in others.items()} == {who: [] for who in others}


def test_in_a_bundle_a_record_joins_only_its_own_part(person):
    person.publish(guide("move", "档案转移", "调档函", department="commerce") | {"audience": "individual"})
    parts = {code: person.catalogue.get(code).description for code in ("linked", "move")}
    source = complete(bundle_source([{"item": code} for code in parts]), parts)
    person.apply(publishing.plan_files(person.database, [ItemFile(Path("bundle"), source, {}, {"restaurant": source})]))
    person = person.given(item="restaurant", record="m-1")
    person.answers = person.example(full_name="陈大山", id_number=person.answers["id_number"])
    draft = person.fetch()
    for who, actor in list_stand_ins(person).items():
        assert not shows_balance(person.call("get_draft", draft, actor=actor)), who
    for document in person.call("get_draft", draft)["documents"]["missing"]:
        assert document != "m-1"
        person.upload({"draft": draft}, document)
    joint = person.call(
        "submit_joint_application", "restaurant", person.answers, draft, options={"for_whom": person.name_account()}
    )
    numbers = {part["item"]: part["number"] for part in joint["parts"]}

    assert shows_balance(person.read_case(numbers["linked"]))
    assert not shows_balance(person.read_case(numbers["move"], replace(SUPERVISOR, department="commerce")))
    assert person.sql("SELECT number FROM evidence WHERE applicant = :who", who=person.citizen.subject) == [
        numbers["linked"]
    ]


def test_only_what_the_form_names_is_stored_and_no_amount_is_prefilled(person, register):
    draft = person.fetch()
    (request,) = register.requests
    assert (request["purpose"], len(Period(**request["period"]).list_months())) == ("application", 6)
    assert "base" not in person.read_offer(draft)["evidence"]["fields"]
    saved = person.call("get_draft", draft)["draft"]
    assert (saved["form"]["last_employer"], saved["sources"]["last_employer"]) == (EMPLOYER, "register")
    assert not shows_balance(saved)
    assert person.sql("SELECT content FROM record_enquiries") == [None]

    person.consent(draft, "upload")
    assert "last_employer" not in person.call("get_draft", draft)["draft"]["form"]
    assert person.sql("SELECT content FROM evidence WHERE draft = CAST(:id AS uuid)", id=draft) == [None]


@pytest.mark.parametrize(("channel", "first"), [("web", "/items/plain/apply"), ("kiosk", "/kiosk/apply/plain")])
def test_the_first_page_asks_for_consent_before_the_question_that_the_record_answers(
    person, monkeypatch, channel, first
):
    monkeypatch.setattr(document_offers, "POLL_DELAYS", ())
    session = session_of(channel, sub=person.citizen.subject, acr="3") | {"subject": person.citizen.subject}
    account = person.account | {"phone": "13800138000", "is_name_confirmed": True, "verification": None}
    rpc = ReplicaRpc(person.replica, {"identity.get_web_session": session, "identity.get_known_facts": account})
    del rpc.answers["cases.get_start"]
    client = make_gateway_client(rpc)
    client.cookies.set(f"onehall_{channel}", "s-1")

    def press(url):
        page = client.get(url, follow_redirects=True).raise_for_status().text
        form = "application" if channel == "web" else "record-consent"
        action = re.search(f'id="{form}" method="post" action="([^"]+)"', page)[1]
        offer = {"_offer": re.search('name="_offer"[^>]* value="([^"]+)"', page)[1]}
        return client.post(action, data=PageForm(page, form).fields | offer, headers=HEADERS).headers["location"]

    waiting = press(first)
    person.run_worker()
    page = client.get(press(waiting)).text
    assert EMPLOYER in page
    assert "已根据您的“住房公积金缴存记录”填好" in page


def test_erasing_a_prefilled_answer_erases_it_in_the_record_too(person):
    number = person.submit(person.fetch())
    person.act(number, "not_accept", note="材料不符")
    erase(person, number, find_key(person, number, EMPLOYER))
    package = person.call("export_case", number, actor=SUPERVISOR)
    assert (EMPLOYER in str(package), shows_balance(package)) == (False, True)
    assert EMPLOYER not in person.open(f"/cases/{number}")


def test_a_wechat_session_does_not_read_what_a_record_has_filled_in(person):
    silent = replace(person.citizen, acr=2, is_silent=True)
    draft = person.fetch()
    with pytest.raises(SignInTooOld):
        person.call("get_draft", draft, actor=silent)
    assert EMPLOYER not in str(person.read_case(person.submit(draft), silent))


def test_a_typed_answer_stays(person):
    draft = person.fetch(last_employer="我写的单位")
    assert person.call("get_draft", draft)["draft"]["form"]["last_employer"] == "我写的单位"


def test_a_register_serves_applications_only_once_it_is_enabled(person, register):
    draft = person.begin(**person.answers)
    person.connect(register.url, for_applications=None)
    assert person.read_offer(draft)
    person.connect(register.url, for_applications=False)
    assert person.read_offer(draft) is None
    with pytest.raises(InvalidInput, match=r"evidence\.choice"):
        person.consent(draft)


def test_the_guide_promises_a_record_only_if_its_register_serves_applications(person, register):
    assert "我们替您取，不用您带：住房公积金缴存记录" in person.open("/items/plain")
    assert "同意调取后免提交" in person.open("/items/linked")
    person.connect(register.url, for_applications=False)
    assert person.call("get_item", "linked")["spared"] == {}
    item = person.call("get_item", "plain")
    lists = ServiceGuide(item, [], CATALOGUES["zh-Hans"]).split_documents(item["documents"])
    assert lists.fetched == lists.unprovided == []


def test_a_department_learns_that_a_form_uses_a_record_also_if_its_copy_is_older(person):
    assert "还会调取“住房公积金缴存记录”" in person.open("/department/additions/plain")
    form = load_library()["fund-withdrawal-closing"].form
    (change,) = list_changes(replace(form, record={}))
    assert (change["kind"], change["title"]["zh-Hans"]) == ("added", "住房公积金缴存记录")


def test_a_linked_record_spares_its_material_for_one_case(retiree):
    assert [document["code"] for document in retiree.describe("linked")["documents"]] == ["m-0", "m-1"]
    draft = retiree.fetch()
    assert retiree.call("get_draft", draft)["documents"]["missing"] == ["m-0"]
    number = retiree.submit(draft)
    assert retiree.call("list_documents", {"number": number})["fetched"] == ["m-1"]

    again = retiree.begin(**retiree.answers)
    assert retiree.read_offer(again)["evidence"] is None
    with pytest.raises(InvalidInput, match="/documents/m-1"):
        retiree.submit(again)


@pytest.mark.parametrize("trouble", ["not-found", "another person's", "silence"])
def test_whatever_does_not_arrive_leads_to_the_upload(retiree, register, trouble):
    draft = retiree.begin(**retiree.answers)
    assert retiree.consent(draft) == ["m-1"]
    if trouble == "silence":
        retiree.sql("UPDATE evidence SET due_at = now() WHERE status = 'asked'")
    else:
        wrong = {"result": "not-found"} if trouble == "not-found" else {"holder": {"name": "别人"}}
        register.change = lambda response: response.update(wrong)
        retiree.run_worker()
    offer = retiree.read_offer(draft)
    assert offer["evidence"]["status"] == {"not-found": "not-found", "silence": "overdue"}.get(trouble, "needs-citizen")
    level_2 = replace(retiree.citizen, acr=2)
    assert retiree.read_offer(draft, level_2) is None
    assert len(retiree.call("list_own_evidence", None, 20, True)["items"]) == 1
    assert retiree.call("list_own_evidence", None, 20, True, actor=level_2)["items"] == []
    assert retiree.call("get_draft", draft)["documents"]["missing"] == ["m-0", "m-1"]
    retiree.upload({"draft": draft}, "m-1")
    assert retiree.call("list_evidence", retiree.submit(draft))["items"] == []


def test_a_response_after_the_withdrawal_of_the_consent_is_dropped(person):
    draft = person.begin(**person.answers)
    person.consent(draft)
    person.consent(draft, "upload")
    person.run_worker()
    assert person.sql("SELECT content FROM evidence WHERE draft = CAST(:id AS uuid)", id=draft) == [None]


def test_an_application_for_a_relative_has_no_record(retiree):
    draft = str(uuid.uuid4())
    retiree.call("begin_draft", draft, "linked", None, {"forWhom": "self"})
    assert retiree.read_offer(draft)
    retiree.call("save_draft", draft, None, {"forWhom": "adult"}, None)
    assert retiree.read_offer(draft) is None


def test_what_a_record_has_filled_in_is_emptied_for_a_relative(person):
    draft = str(uuid.uuid4())
    person = person.given(item="for-others")
    person.call("begin_draft", draft, person.item, None, person.answers | {"forWhom": "self"})
    person.consent(draft)
    person.run_worker()
    person.call("choose_documents", draft, {})
    assert person.call("get_draft", draft)["draft"]["form"]["last_employer"] == EMPLOYER
    person.call("save_draft", draft, None, {"forWhom": "adult"}, None)
    assert "last_employer" not in person.call("get_draft", draft)["draft"]["form"]


def test_a_case_that_is_corrected_to_be_for_a_relative_loses_the_record(retiree):
    number = retiree.submit(retiree.fetch())
    retiree.act(number, "request_correction", missing=[{"text": "是为谁申请的？"}])
    for_whom = retiree.name_account(relation="adult", person={"name": "陈老汉", "id_number": new_id_number()})
    retiree.act(number, "correct", retiree.citizen, for_whom=for_whom)
    assert retiree.call("list_documents", {"number": number})["fetched"] == []
    assert "balance" not in retiree.call("get_result_draft", number, actor=SUPERVISOR)


def test_a_form_about_somebody_else_gets_no_record(person):
    with pytest.raises(InvalidInput, match=r"evidence\.own"):
        person.fetch(id_number=new_id_number())
    number = person.submit(person.fetch(), id_number=new_id_number())
    (evidence,) = person.call("list_evidence", number, actor=SUPERVISOR)["items"]
    assert (evidence["status"], evidence["fields"]) == ("wanted", {})
    assert "未核验" in person.open(f"/cases/{number}")
    assert person.call("get_result_draft", number, actor=SUPERVISOR)["notes"] == ["balance-unchecked"]


def test_an_amount_above_the_balance_needs_the_officers_confirmation(person):
    number = person.submit(person.fetch())
    page = person.open(f"/cases/{number}")
    assert page.count("48,200.00") == 2, "it stands on the desk, and beside the amount"
    payment = {"result.payment.amount": ABOVE["amount"], "result.payment.period": "once"}
    fields = (
        PageForm(page, "acts").fields | payment | {"granted.fund_account": "closed", "action": "accept_and_approve"}
    )
    asked = person.pages.post(f"/cases/{number}/actions", data=fields, headers=HEADERS)
    assert f'name="_confirmed" value="above-balance:{Decimal(ABOVE["amount"]):.2f}"' in asked.text


@pytest.mark.parametrize("officer", [SUPERVISOR, API_OFFICER])
def test_only_the_code_with_its_amount_confirms_an_excess(person, officer):
    number = person.submit(person.fetch())
    office = person.given(officer=officer)
    warning = f"above-balance:{Decimal(ABOVE['amount']):.2f}"
    with pytest.raises(InvalidInput) as refused:
        office.approve(number, {"fund_account": "closed"}, ["above-balance:1.00"], payment=ABOVE, checked=True)
    assert [fault["value"] for fault in refused.value.faults] == [warning]
    office.approve(number, {"fund_account": "closed"}, [warning], payment=ABOVE)


def test_an_amount_in_granted_is_compared_with_the_balance_too(person):
    record = {"type": "provident-fund", "fields": ["balance"], "balance": "balance"}
    documents = {"m-0": "申请书", "fund": {"name": "住房公积金缴存证明", "holder": "applicant", "record": record}}
    result = {"effect": "pays", "concerns": "applicant", "asks": {"amount": {"title": "金额", "kind": "amount"}}}
    person.publish(
        guide("own-sum", "公积金提取") | {"audience": "individual", "documents": documents, "result": result}
    )
    answers = {name: person.answers[name] for name in ("full_name", "id_number")}
    person = person.given(item="own-sum", record="fund", answers=answers, officer=API_OFFICER)
    draft = person.fetch()
    person.upload({"draft": draft}, "m-0")
    number = person.call("submit_application", person.item, answers, draft)["number"]
    with pytest.raises(InvalidInput) as refused:
        person.act(number, "accept_and_approve", granted={"amount": "9000000"})
    assert [fault["value"] for fault in refused.value.faults] == ["above-balance:9000000.00"]
    assert person.act(number, "accept_and_approve", granted={"amount": BALANCE})["decision"] == "approved"


def test_the_balance_itself_needs_no_confirmation(person):
    number = person.submit(person.fetch())
    assert person.call("get_result_draft", number, actor=API_OFFICER)["balance"]["amount"] == BALANCE
    person.given(officer=API_OFFICER).approve(number, {"fund_account": "closed"}, payment=ABOVE | {"amount": BALANCE})
    assert person.call("get_case", number)["decision"] == "approved"


def test_a_record_costs_its_draft_two_statements_and_others_none(person):
    person.publish(guide("well", "水井维修", "维修登记表"))
    for item, expected in (("plain", 2), ("well", 0)):
        draft = person.begin(item)
        with counting(person.database) as statements:
            person.replica.call("get_draft", draft, actor=person.citizen)
        assert sum("FROM registries" in sql or "FROM evidence " in sql for sql in statements) == expected
