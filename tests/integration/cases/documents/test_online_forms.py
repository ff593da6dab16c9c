"""Confirmed answers replace a form, and count only for the person and the answers that they were given for."""

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.errors import CaseChanged, InvalidInput, NotFound, VersionNeeded
from services.cases.core.store import load_case
from services.cases.documents.confirmations import store
from services.cases.documents.confirmations.record import hash_answers
from services.cases.documents.requirements.loaders import load_for_case, load_for_item
from tests.support.cases.online_forms import FORM, STATEMENT, UNANSWERED, FormDriver
from tests.support.gateway.fakes import bearer
from tests.support.gateway.item_editing import HEADERS, PageForm


@pytest.fixture
def city(cases_database):
    return FormDriver(cases_database)


def list_missing(city, number):
    """Pages and lists load the checklist in different ways."""
    missing = city.read_case(number)["documents"]["missing"]
    assert city.do(lambda tx: load_for_case(tx, load_case(tx.session, number))).missing == missing
    return missing


def list_confirmations(city, number):
    return city.do(lambda tx: store.list_for_case(tx, load_case(tx.session, number)))


def at_counter(city):
    return replace(city.citizen, client="hall", channel="hall", act="carol", acr=3)


def test_the_page_files_without_an_upload_once_the_statement_is_ticked(city):
    draft = city.begin(**city.example())
    page = city.client.get(f"/drafts/{draft}/check").text
    fields = PageForm(page, "application").fields
    assert "本人承诺&lt;以上&gt;" in page
    assert 'type="file"' not in page
    assert "_confirm" not in fields
    refused = city.client.post(f"/drafts/{draft}/submit", data=fields, headers=HEADERS)
    assert (refused.status_code, "并勾选确认" in refused.text) == (422, True)
    filed = city.client.post(f"/drafts/{draft}/submit", data=fields | {"_confirm": FORM}, headers=HEADERS)
    assert "提交人 王芳" in city.client.get(filed.headers["location"]).text


def test_the_record_has_the_person_the_words_and_the_answers_and_is_encrypted(city):
    number = city.file_confirmed()
    (given,) = list_confirmations(city, number)
    assert (given.person, given.name, given.capacity, given.assurance) == (city.sub, "王芳", "applicant", 2)
    assert given.statement["zh-Hans"] == STATEMENT
    assert given.digest == hash_answers(city.do(lambda tx: load_case(tx.session, number)), city.example())
    assert city.sub.encode() not in b"".join(city.sql("SELECT content FROM form_confirmations"))
    assert list_missing(city, number) == []


@pytest.mark.parametrize(("prefix", "capacity"), [("", "agent"), ("company:", "member")])
def test_agents_and_members_confirm_in_their_own_name(city, prefix, capacity):
    actor = replace(city.citizen, subject=f"{prefix}{uuid.uuid4()}", act="li")
    (given,) = list_confirmations(city, city.file_confirmed("anybody", actor))
    assert (given.account, given.person, given.name, given.capacity) == (actor.subject, "li", "李明", capacity)


def test_no_press_counts_at_a_counter_below_the_citys_level_or_for_signed_paper(city):
    for file in (
        lambda: city.file_confirmed(actor=at_counter(city)),
        city.given(needed_assurance=3).file_confirmed,
        lambda: city.file_confirmed("signed"),
    ):
        with pytest.raises(InvalidInput, match="confirmable"):
            file()


def test_nobody_files_with_neither_confirmed_answers_nor_an_upload(city):
    for answers in ({}, UNANSWERED):
        with pytest.raises(InvalidInput, match=f"/documents/{FORM}"):
            city.file(**answers)
    with pytest.raises(InvalidInput, match="/form/employer"):
        city.file_confirmed(**UNANSWERED)
    with pytest.raises(InvalidInput, match="unconfirmed"):
        city.call("submit_application", "later", city.example(), options={"confirmations": []})


def test_a_client_from_before_the_mark_states_that_the_form_is_absent(city):
    client = replace(city.citizen, client="portal")
    draft = city.begin("online", client, **city.example(**UNANSWERED))
    city.call("save_absent_documents", draft, {FORM: "没有"}, actor=client)
    number = city.call("submit_from_draft", draft, actor=client)["case"]["number"]
    assert (list_missing(city, number), city.read_case(number)["documents"]["absent"]) == ([], {FORM: "没有"})
    city.request_answer(number)
    city.correct(number, city.example())
    assert 'name="_confirm"' in city.client.get(f"/cases/{number}").text


def test_pages_take_no_statement_of_absence_instead_of_the_tick(city):
    draft = city.begin(**city.example())
    for level in (3, 1):
        city.needed_assurance = level
        assert "_absent" not in city.client.get(f"/drafts/{draft}/check").text
    assert "不是人人都有" not in city.client.get("/items/online").text
    city.call("save_absent_documents", draft, {FORM: "没有"})
    with pytest.raises(InvalidInput, match="unconfirmed"):
        city.call("submit_from_draft", draft, options={"confirmations": []})


def test_the_api_confirms_only_the_revision_of_a_draft_that_was_read(city):
    draft = city.begin(**city.example())
    revision = city.call("save_draft", draft, None, {"reason": "裁员"}, None)["revision"]

    def submit(**more):
        body = {"confirmations": [FORM], **more}
        return city.client.post(f"/api/v1/drafts/{draft}/submission", json=body, headers=bearer(sub=city.sub))

    assert [submit().status_code, submit(revision=revision - 1).status_code] == [422, 412]
    number = submit(revision=revision).json()["number"]
    assert submit(revision=revision).json()["number"] == number
    assert len(list_confirmations(city, number)) == 1


def test_a_correction_is_confirmed_again_on_its_page(city):
    number = city.file_confirmed()
    city.request_answer(number)
    url = f"/cases/{number}/correct"
    fields = PageForm(city.client.get(url).text, "correction").fields | {"reason": "裁员"}
    refused = city.client.post(url, data=fields, headers=HEADERS)
    assert (refused.status_code, "并勾选确认" in refused.text) == (422, True)
    assert city.client.post(url, data=fields | {"_confirm": FORM}, headers=HEADERS).status_code == 303
    assert [(given.sequence, given.is_current) for given in list_confirmations(city, number)] == [(1, False), (3, True)]
    assert list_missing(city, number) == []


def test_after_a_clerks_correction_only_the_applicant_can_confirm_what_they_have_read(city):
    number = city.file_confirmed()
    city.request_answer(number)
    version = city.correct(number, city.example(reason="裁员"), at_counter(city))["sequence"]
    assert list_missing(city, number) == [FORM]
    for actor, versions, error in (
        (city.officer, [version], NotFound),
        (at_counter(city), [version], InvalidInput),
        (city.citizen, [version - 1], CaseChanged),
        (city.citizen, "*", VersionNeeded),
    ):
        with pytest.raises(error):
            city.call("confirm_forms", number, [FORM], versions, None, actor=actor)
    fields = PageForm(city.client.get(f"/cases/{number}").text, "confirmations").fields | {"_confirm": FORM}
    for _ in range(2):
        assert city.client.post(f"/cases/{number}/confirmations", data=fields, headers=HEADERS).status_code == 303
    assert (list_missing(city, number), len(list_confirmations(city, number))) == ([], 2)


def test_an_officer_who_requests_the_form_gets_signed_paper(city):
    number = city.file_confirmed()
    city.act(number, "request_correction", missing=[{"document": FORM}])
    assert list_missing(city, number) == [FORM]
    assert f"/forms/{FORM}/print" in city.client.get(f"/cases/{number}/correct").text
    for form in (None, city.example(reason="裁员")):
        with pytest.raises(InvalidInput):
            city.correct(number, form, confirmations=[FORM])
    city.upload({"number": number}, FORM)
    city.correct(number, city.example())
    assert list_missing(city, number) == []


def test_a_changed_answer_asks_for_the_drafts_signed_print_again(city):
    draft = city.begin("signed", **city.example())
    city.upload({"draft": draft}, FORM)
    city.call("save_draft", draft, None, city.example(), None)
    assert city.listed({"draft": draft})["missing"] == []
    city.call("save_draft", draft, None, {"reason": "裁员"}, None)
    assert "请重新打印" in city.client.get(f"/drafts/{draft}/check").text
    with pytest.raises(InvalidInput, match=f"/documents/{FORM}"):
        city.call("submit_from_draft", draft)


@pytest.mark.parametrize("is_seen", [False, True])
def test_a_correction_asks_for_the_signed_print_again(city, is_seen):
    number = city.file("signed", at_counter(city), seen=[FORM]) if is_seen else city.file_uploaded("signed")
    assert list_missing(city, number) == []
    city.act(number, "accept")
    city.request_answer(number)
    city.upload({"number": number}, FORM)
    city.correct(number, city.example(reason="裁员"), at_counter(city) if is_seen else None, seen=[])
    assert list_missing(city, number) == [FORM]
    assert "签字后上传" in city.client.get(f"/cases/{number}").text
    city.act(number, "request_correction", missing=[{"document": FORM}])
    city.upload({"number": number}, FORM)
    city.correct(number, None)
    assert list_missing(city, number) == []


def test_a_signed_print_is_not_offered_for_another_application(city):
    city.file_uploaded("signed")
    assert city.call("list_earlier_files", {"draft": city.begin("signed", **city.example())}) == {}


@pytest.mark.parametrize("item", ["online", "signed", "typed"])
def test_a_client_from_before_the_mark_uploads_files_and_corrects(city, item):
    client = replace(city.citizen, client="portal")
    form = city.example(**({} if item == "typed" else UNANSWERED))
    draft = city.begin(item, client, full_name="张伟")
    assert city.listed({"draft": draft}, client)["missing"] == [FORM]
    city.upload({"draft": draft}, FORM, client)
    city.call("save_draft", draft, None, form, None, actor=client)
    number = city.call("submit_from_draft", draft, actor=client)["case"]["number"]
    city.request_answer(number)
    city.correct(number, form | {"full_name": "张薇"}, client)
    assert list_missing(city, number) == []


def test_a_form_that_is_uploaded_after_the_filing_cannot_be_confirmed_unanswered(city):
    number = city.file("later", **UNANSWERED)
    with pytest.raises(InvalidInput, match="/form/employer"):
        city.call("confirm_forms", number, [FORM], [1], None)
    assert list_missing(city, number) == [FORM]
    city.upload({"number": number}, FORM)
    assert list_missing(city, number) == []


def test_such_a_client_erases_no_answers_and_uploads_what_it_cannot_confirm(city):
    client = replace(city.citizen, client="portal")
    number = city.file_confirmed(reason="裁员")
    city.request_answer(number)
    form = city.example(full_name="张薇", **UNANSWERED)
    with pytest.raises(InvalidInput, match=f"/documents/{FORM}"):
        city.correct(number, form, client)
    city.upload({"number": number}, FORM, client)
    city.correct(number, form, client)
    assert (city.read_case(number)["case"]["form"]["reason"], list_missing(city, number)) == ("裁员", [])


@pytest.mark.parametrize(
    ("item", "bring", "words"), [("online", "spared", "不用提前准备"), ("signed", "bring", "填写后打印")]
)
def test_guide_and_booking_agree_on_what_to_prepare(city, item, bring, words):
    assert city.do(load_for_item, city.describe(item), city.sub, ()).lines[0].bring == bring
    assert words in city.client.get(f"/items/{item}").text


def test_the_officer_tells_an_outdated_print_by_its_check_code(city):
    draft = city.begin("signed", **city.example())
    outdated = city.call("get_draft_print", draft, FORM)["check_code"]
    city.call("save_draft", draft, None, {"reason": "裁员"}, None)
    current = city.call("get_draft_print", draft, FORM)["check_code"]
    city.upload({"draft": draft}, FORM)
    (form,) = city.read_case(city.call("submit_from_draft", draft)["case"]["number"])["documents"]["forms"]
    assert form["check_code"] == current != outdated
