"""A signed print counts only for the answers that it shows, and officers are told when it lacks."""

import re
import uuid
from dataclasses import replace

import pytest

from chassis.domain.for_whom import ACCOUNT_REQUEST
from onehall.contracts.errors import InvalidInput, NotFound, VersionNeeded
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.transaction import Transaction
from tests.support.cases.online_forms import FORM, UNANSWERED, FormDriver, make_item
from tests.support.gateway.form_prints import print_text
from tests.support.gateway.item_editing import HEADERS, PageForm

SIGNED = {"signed_on_paper": True}
CAUSE = {"cause": {"title": "类别", "choices": {"quit": "辞职", "fired": "辞退"}}}
OPTIONAL = {name: {"title": title, "optional": True} for name, title in (("employer", "原单位"), ("reason", "原因"))}
DEAD = {"dead": {"title": "死者身份证号码", "kind": "id-number", "known": "somebody-else"}}
IF_FIRED = {"if": {"cause": "fired"}}
AGENT = DEAD["dead"] | {"title": "代办人身份证号码", "optional": True}
WITH_AGENT = {"死者": DEAD, "情况": {"reason": "申请理由", "agent": AGENT}}
WITH_SPOUSE = {"情况": {"reason": "申请理由", "spouse": AGENT | {"title": "配偶身份证号码"}}}
OPTIONAL_BLANK = {"questions": ["dead"], "optional": True}


def make_item_with_conditional_agent():
    description = make_item("urn", OPTIONAL_BLANK, name="骨灰补助", kind="benefit", asks=WITH_AGENT).description
    rule = {"if": {"properties": {"reason": {"const": "代办"}}}, "then": {"required": ["agent"]}}
    return ServiceItem(description | {"form": description["form"] | rule})


class SigningDriver(FormDriver):
    catalogue = Catalogue(
        [
            make_item("online"),
            make_item("signed", SIGNED),
            make_item("later", {"needed": "acceptance"}),
            make_item("optional", SIGNED, asks={"情况": OPTIONAL}),
            make_item("company", SIGNED, audience="organisation"),
            make_item("stated", result={"fields": ["employer"]}),
            make_item("funeral", {"questions": ["dead"]}, name="丧葬补助", kind="benefit", asks={"死者": DEAD}),
            make_item("burial", {"questions": ["dead"]}, name="安葬补助", kind="benefit", asks={"死者": DEAD}),
            make_item("wake", {"questions": ["reason", "agent"]}, name="治丧补助", kind="benefit", asks=WITH_AGENT),
            make_item("widow", {"questions": ["reason", "spouse"]}, name="遗属补助", kind="benefit", asks=WITH_SPOUSE),
            make_item("grave", OPTIONAL_BLANK, name="墓地补助", kind="benefit", asks=WITH_AGENT),
            make_item_with_conditional_agent(),
            make_item("optional-form", {"optional": True}, asks={"情况": OPTIONAL}, result={"fields": ["employer"]}),
            make_item("perhaps-stated", asks={"情况": OPTIONAL}, result={"fields": ["employer"]}),
            make_item("anybody", audience="any"),
            make_item("if-fired", IF_FIRED | {"questions": []}, asks={"情况": CAUSE}),
            make_item("circular", IF_FIRED | {"questions": ["cause"]}, asks={"情况": CAUSE}),
        ]
    )

    def list_missing(self, number):
        return self.read_case(number)["documents"]["missing"]


@pytest.fixture
def city(cases_database):
    return SigningDriver(cases_database)


@pytest.mark.parametrize("client", ["web", "portal"])
def test_a_colleague_neither_reads_nor_files_the_print_with_another_members_details(city, client):
    first = replace(city.citizen, subject=f"company:{uuid.uuid4()}", act="li", client=client)
    second = replace(first, act="zhao")
    draft = city.begin("company", first, **city.example("company"))
    file = city.upload({"draft": draft}, FORM, first)
    assert city.listed({"draft": draft}, first)["missing"] == []
    assert city.listed({"draft": draft}, second)["missing"] == [FORM]
    with pytest.raises(NotFound):
        city.call("get_attachment", file, actor=second)


def test_colleagues_share_a_clients_blank_but_not_the_print_of_a_case(city):
    first = replace(city.citizen, subject=f"company:{uuid.uuid4()}", act="li", client="portal")
    second = replace(first, act="zhao")
    draft = city.begin("anybody", first, **city.example("anybody", **UNANSWERED))
    city.upload({"draft": draft}, FORM, first)
    assert city.listed({"draft": draft}, second)["missing"] == []
    blank = city.upload({"number": city.call("submit_from_draft", draft, actor=first)["case"]["number"]}, FORM, first)
    assert city.call("get_attachment", blank, actor=second)
    printed = city.upload({"number": city.file_confirmed("anybody", first)}, FORM, first)
    with pytest.raises(NotFound):
        city.call("get_attachment", printed, actor=second)


def test_who_files_for_a_parent_is_not_called_the_applicant(city):
    page = city.client.get(f"/cases/{city.file_confirmed(full_name='王母')}").text
    assert re.findall(r"(\w+) 王芳 于", page) == ["提交人"]


def test_a_print_from_before_the_forms_first_answer_is_outdated_too(city):
    draft = city.begin("signed", **city.example(**UNANSWERED))
    city.upload({"draft": draft}, FORM)
    city.call("save_draft", draft, None, city.example(), None)
    assert city.listed({"draft": draft})["missing"] == [FORM]


def test_a_clerk_cannot_have_seen_the_print_of_answers_that_are_not_saved_yet(city):
    number = city.file_uploaded("signed")
    city.act(number, "request_correction", missing=[{"document": FORM}, {"field": "reason"}])
    clerk = replace(city.citizen, client="hall", channel="hall", act="carol", acr=3)
    city.correct(number, city.example(reason="裁员"), clerk, seen=[FORM])
    assert city.list_missing(number) == [FORM]


def test_a_form_that_is_requested_on_paper_has_a_place_to_sign(city):
    number = city.file_confirmed()
    city.act(number, "request_correction", missing=[{"document": FORM}])
    text = print_text(city.call("get_case_print", number, FORM))
    assert ("签字：" in text, "在线确认" in text) == (True, False)


def test_staff_may_request_a_form_that_a_correction_has_made_necessary(city):
    number = city.file("if-fired", cause="quit")
    city.request_answer(number)
    city.correct(number, city.example("if-fired", cause="fired"))
    assert city.list_missing(number) == [FORM]
    assert city.act(number, "request_correction", missing=[{"document": FORM}])["answer_by"]


def test_the_answer_on_which_a_form_depends_cannot_be_left_out_with_it(city):
    with pytest.raises(InvalidInput, match="/form/cause"):
        city.file("circular", cause=None)


def test_a_correction_confirms_no_answers_that_it_has_neither_sent_nor_read(city):
    number = city.file_uploaded("online")
    city.request_answer(number)
    with pytest.raises(VersionNeeded):
        city.correct(number, None, confirmations=[FORM])


def test_a_client_without_warnings_approves_a_case_whose_blank_the_office_has_on_paper(city):
    number = city.file("later", replace(city.citizen, client="portal"), **UNANSWERED)
    city.act(number, "accept")
    assert city.act(number, "approve")["status"] == "closed"


@pytest.mark.parametrize("details", [{"confirmed": ["unverified"]}, {}])
def test_an_approval_warns_that_the_changed_answers_are_not_signed(city, details):
    number = city.file_uploaded("signed")
    city.act(number, "accept")
    city.request_answer(number)
    city.correct(number, city.example(reason="裁员"))
    with pytest.raises(InvalidInput, match="form-missing"):
        city.act(number, "approve", **details)
    city.upload({"number": number}, FORM)
    assert city.act(number, "approve", **details)["status"] == "closed"


def test_an_answer_that_the_approval_needs_can_be_requested_after_the_first_correction(city):
    portal = replace(city.citizen, client="portal")
    number = city.file_uploaded("stated", portal, **UNANSWERED)
    city.request_answer(number)
    city.correct(number, None, portal)
    again = city.read_case(number, city.officer)["again"]
    assert {thing.get("field") or thing["text"] for thing in again} == {"full_name", "employer", ACCOUNT_REQUEST}
    city.act(number, "request_correction", missing=[{"field": "employer"}])
    city.correct(number, city.example("stated"), confirmations=[FORM])
    assert city.act(number, "accept_and_approve", confirmed=["unread-form"])["status"] == "closed"


def test_a_payment_warns_if_only_the_upload_says_whom_it_is_for(city):
    city.act(city.file_confirmed("funeral"), "accept_and_approve", confirmed=["unverified"])
    number = city.file_uploaded("funeral", replace(city.citizen, client="portal"), dead=None)
    with pytest.raises(InvalidInput, match="history-unknown"):
        city.act(number, "accept_and_approve", confirmed=["unverified"])
    assert city.approve_anyway(number, action="accept_and_approve")["status"] == "closed"


def test_earlier_payments_are_unknown_once_one_was_made_on_an_upload(city):
    relative = replace(city.citizen, subject=str(uuid.uuid4()), client="portal")
    first = city.file_uploaded("burial", relative, dead=None, id_number="110101189001010147")
    second = city.file_confirmed("burial")

    def is_checked(number):
        return city.read_case(number, city.officer)["earlier_cases"]["is_complete"]

    assert is_checked(second)
    was_first_checked = is_checked(first)
    city.approve_anyway(first, action="accept_and_approve")
    with pytest.raises(InvalidInput, match="history-unknown"):
        city.act(second, "accept_and_approve", confirmed=["unverified"])
    assert (was_first_checked, is_checked(second)) == (False, False)
    assert city.approve_anyway(second, action="accept_and_approve")["status"] == "closed"


def test_an_optional_number_on_an_upload_does_not_make_later_claims_unknown(city):
    relative = replace(city.citizen, subject=str(uuid.uuid4()), client="portal")
    city.approve_anyway(city.file_uploaded("wake", relative, reason=None, agent=None), action="accept_and_approve")
    assert city.read_case(city.file_confirmed("wake"), city.officer)["earlier_cases"]["is_complete"]


@pytest.mark.parametrize(
    ("item", "question", "answers"),
    [
        ("widow", "spouse", {"reason": None}),
        ("grave", "dead", {"agent": "11010519491231002X"}),
        ("urn", "dead", {"agent": "11010519491231002X"}),
    ],
)
def test_an_optional_number_on_an_upload_counts_unless_a_required_one_was_typed(city, item, question, answers):
    relative = replace(city.citizen, subject=str(uuid.uuid4()), client="portal")
    city.approve_anyway(city.file_uploaded(item, relative, **answers, **{question: None}), action="accept_and_approve")
    later = city.file_confirmed(item, **{question: "110101189001010147"})
    assert not city.read_case(later, city.officer)["earlier_cases"]["is_complete"]


def test_an_optional_form_is_unread_only_if_it_was_handed_in(city):
    portal = replace(city.citizen, client="portal")
    draft = city.begin("optional-form", portal, **city.example("optional-form", **UNANSWERED))
    without = city.call("submit_from_draft", draft, actor=portal)["case"]["number"]
    assert city.act(without, "accept_and_approve", confirmed=["unverified"])["status"] == "closed"
    with pytest.raises(InvalidInput, match="unread-form"):
        city.act(city.file_uploaded("optional-form", portal, **UNANSWERED), "accept_and_approve", confirmed=[])


def test_an_approval_warns_of_an_optional_answer_that_only_the_upload_may_have(city):
    portal = replace(city.citizen, client="portal")
    number = city.file_uploaded("perhaps-stated", portal, **UNANSWERED)
    city.request_answer(number)
    city.correct(number, None, portal)
    with pytest.raises(InvalidInput, match="unread-form"):
        city.act(number, "accept_and_approve", confirmed=["unverified"])
    again = city.read_case(number, city.officer)["again"]
    assert {thing.get("field") or thing["text"] for thing in again} == {"full_name", "employer", ACCOUNT_REQUEST}
    assert city.approve_anyway(number, action="accept_and_approve")["status"] == "closed"


def test_an_answer_that_is_empty_online_or_that_no_result_needs_is_no_warning(city):
    for number in (
        city.file_confirmed("perhaps-stated", **UNANSWERED),
        city.file_uploaded("perhaps-stated", employer=None, reason="辞职"),
        city.file_uploaded("online", replace(city.citizen, client="portal"), **UNANSWERED),
    ):
        assert city.act(number, "accept_and_approve", confirmed=["unverified"])["status"] == "closed"


def test_the_page_corrects_a_case_whose_form_was_uploaded_on_the_blank(city):
    number = city.file_uploaded("online", replace(city.citizen, client="portal"), **UNANSWERED)
    city.request_answer(number)
    url = f"/cases/{number}/correct"
    fields = PageForm(city.client.get(url).text, "correction").fields | {"full_name": "张薇"}
    assert city.client.post(url, data=fields, headers=HEADERS).status_code == 303
    assert city.list_missing(number) == []


@pytest.mark.parametrize("is_named", [False, True])
def test_a_drafts_print_is_filed_only_with_the_drafts_answers(city, is_named):
    client = replace(city.citizen, client="portal")
    draft = city.begin("signed", client, **city.example())
    file = city.upload({"draft": draft}, FORM, client)
    source = {"options": {"documents": [file]}} if is_named else {"idempotency_key": draft}
    with pytest.raises(InvalidInput, match="/documents/"):
        city.call("submit_application", "signed", city.example(reason="裁员"), actor=client, **source)
    assert (
        city.list_missing(city.call("submit_application", "signed", city.example(), actor=client, **source)["number"])
        == []
    )


def test_an_uploaded_blank_is_filed_from_a_draft_with_other_answers(city):
    client = replace(city.citizen, client="portal")
    file = city.upload({"draft": city.begin("signed", client, full_name="张伟")}, FORM, client)
    filed = city.call(
        "submit_application", "signed", city.example(**UNANSWERED), options={"documents": [file]}, actor=client
    )
    assert city.list_missing(filed["number"]) == []


@pytest.mark.parametrize("reason", [None, "裁员"])
def test_a_print_whose_optional_questions_are_empty_is_outdated_by_a_correction(city, reason):
    number = city.file_uploaded("optional", **UNANSWERED)
    city.request_answer(number)
    city.correct(number, city.example(full_name="张薇", employer=None, reason=reason))
    assert city.list_missing(number) == [FORM]
    assert f"/forms/{FORM}/print" in city.client.get(f"/cases/{number}").text


def test_a_correction_does_not_confirm_the_answers_that_it_has_left_out(city):
    number = city.file_confirmed()
    city.request_answer(number)
    client = replace(city.citizen, client="portal")
    with pytest.raises(InvalidInput, match="/form/employer"):
        city.correct(number, city.example(full_name="张薇", **UNANSWERED), client, confirmations=[FORM])


@pytest.mark.parametrize(
    ("change", "missing"), [({"statement": "本人放弃其他待遇。"}, [FORM]), ({"layout": "a" * 64}, [FORM]), ({}, [])]
)
def test_a_new_version_outdates_a_print_only_if_the_form_has_changed(city, monkeypatch, change, missing):
    draft = city.begin("signed", **city.example())
    city.upload({"draft": draft}, FORM)
    (before,) = city.listed({"draft": draft})["forms"]
    newer = ServiceItem(make_item("signed", SIGNED | change).description | {"version": 2})
    versions = {1: city.catalogue.get("signed"), 2: newer}
    monkeypatch.setattr(Transaction, "item", lambda tx, code, version: versions[version])
    city.catalogue = Catalogue([newer])
    city.call("renew_draft", draft)
    listed = city.listed({"draft": draft})
    assert listed["missing"] == missing
    assert (listed["forms"][0]["check_code"] != before["check_code"]) == bool(missing)
