"""Who gets the print of a form, and whose confirmation stands where on it."""

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotFound
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.paper_forms.layout_store import add_layout, hash_layout
from services.cases.core.store import save_form
from tests.support.cases.archive import Archive
from tests.support.cases.attachments import OTHER_OFFICER
from tests.support.cases.online_forms import FORM, STATEMENT, FormDriver, make_item
from tests.support.gateway.fakes import bearer
from tests.support.gateway.form_prints import LAYOUT, join_letters, print_text, read_letters

REDRAWN = {"layout": hash_layout(LAYOUT)}
EMPTY_PLACES = "申请人签字：年月日房东签字：年月日机关盖章："
ID_NUMBER = "11010519491231002X"
OTHER_NUMBER = "440524188001010014"


def make_application():
    item = make_item("application", {"questions": ["reason"]})
    item.description["form"]["properties"]["reason"]["x-added"] = True
    return item


class PrintDriver(FormDriver, Archive):
    catalogue = Catalogue(
        [
            make_item("online", REDRAWN),
            make_item("signed", REDRAWN | {"signed_on_paper": True}),
            make_item("company", REDRAWN, audience="organisation"),
            make_item("plain"),
            make_application(),
            make_item("anybody", REDRAWN, audience="any"),
        ]
    )
    now = FormDriver.now

    def print_case(self, number, actor=None):
        return print_text(self.call("get_case_print", number, FORM, actor=actor or self.officer))


@pytest.fixture
def city(cases_database):
    driver = PrintDriver(cases_database)
    driver.do(lambda tx: add_layout(tx.session, LAYOUT))
    return driver


def test_page_and_api_give_the_form_with_the_confirmation_only_at_the_applicants_place(city):
    number = city.file_confirmed(full_name="王芳")
    path = f"/cases/{number}/forms/{FORM}/print"
    response = city.client.get(path)
    text = join_letters(read_letters(response.content))

    assert response.headers["cache-control"] == "no-store"
    assert city.client.get(f"/api/v1{path}", headers=bearer(sub=city.sub)).content == response.content
    assert f"申请人签字：在线确认：王芳2026年3月2日17:30申请编号{number}2026年3月2日房东签字：年月日机关盖章：" in text
    assert text.count("在线确认") == 1


def test_without_a_layout_the_answers_are_listed_above_the_statement(city):
    number = city.file_confirmed("plain", full_name="王芳", reason="裁员")
    assert f"失业原因裁员{STATEMENT}在线确认：王芳" in city.print_case(number)


def test_an_application_names_the_deceased_but_not_above_a_confirmation_for_another_one(city):
    answers = city.example("application")
    father = {"relation": "deceased", "person": {"name": "王德福", "id_number": OTHER_NUMBER}}
    number = city.call(
        "submit_application", "application", answers, options={"confirmations": [FORM], "for_whom": father}
    )["number"]
    assert f"已去世的人王德福{OTHER_NUMBER}" in city.print_case(number)

    city.request_answer(number)
    city.correct(number, answers, for_whom={"relation": "deceased", "person": {"name": "李长顺"}})
    assert "李长顺" not in city.print_case(number)


@pytest.mark.parametrize(
    ("prefix", "agent", "item", "name", "expected"),
    [
        ("", "li", "online", "李明", "代办人李明"),
        ("company:", "li", "anybody", "李明", "企业经办人李明"),
        ("", None, "online", "王母", "提交人王芳"),
        ("", None, "company", "王芳", "提交人王芳"),
    ],
    ids=["agent", "member", "for-a-parent", "for-a-typed-company"],
)
def test_anybody_else_confirms_at_the_foot_in_their_own_name(city, *, prefix, agent, item, name, expected):
    actor = replace(city.citizen, subject=f"{prefix}{uuid.uuid4()}", act=agent)
    text = city.print_case(city.file_confirmed(item, actor, full_name=name))

    assert EMPTY_PLACES in text
    assert f"{STATEMENT}在线确认：{expected}（以其本人名义）" in text


@pytest.mark.parametrize("own_number", [ID_NUMBER, OTHER_NUMBER])
def test_who_files_for_a_namesake_leaves_their_place_empty(city, own_number):
    city.account["documents"] = [["id_number", own_number]]
    text = city.print_case(city.file_confirmed(full_name="王芳"))
    assert (EMPTY_PLACES in text) == (own_number != ID_NUMBER)


@pytest.mark.no_retry
@pytest.mark.parametrize("own_number", [ID_NUMBER, OTHER_NUMBER])
def test_a_member_prints_a_cases_id_number_only_if_it_is_their_own(city, own_number):
    member = replace(city.citizen, subject=f"company:{uuid.uuid4()}", act="li", scopes=("cases",))
    number = city.file_confirmed("anybody", member)
    city.account["documents"] = [["id_number", own_number]]
    assert (ID_NUMBER in city.print_case(number, member)) == (own_number == ID_NUMBER)


def test_drafts_paper_for_signing_and_other_answers_have_no_confirmation(city):
    path = f"/drafts/{city.begin(**city.example())}/forms/{FORM}/print"
    responses = [city.client.get(path), city.client.get(f"/api/v1{path}", headers=bearer(sub=city.sub))]
    drafts = [join_letters(read_letters(response.content)) for response in responses]
    changed = city.file_confirmed(full_name="王芳")
    city.do(lambda tx: save_form(tx, changed, city.example(full_name="王芳", reason="辞职")))
    to_sign = city.print_case(city.file_uploaded("signed"))

    for text in (*drafts, to_sign, city.print_case(changed)):
        # the blank does not ask for it, so the landlord does not read it
        assert (ID_NUMBER in text) == (text != to_sign)
        assert EMPTY_PLACES in text
        assert "在线确认" not in text


@pytest.mark.no_retry
def test_a_print_has_the_readers_and_the_access_log_of_an_upload(city):
    number = city.file_confirmed()
    draft = city.begin()
    agent = replace(city.citizen, act="bob", mandate=Mandate(item="online"))
    for stranger in (Actor("stranger", "web"), OTHER_OFFICER, replace(agent, mandate=Mandate(item="plain"))):
        for entrypoint, owner in (("get_case_print", number), ("get_draft_print", draft)):
            with pytest.raises(NotFound):
                city.call(entrypoint, owner, FORM, actor=stranger)
    with pytest.raises(NotFound):
        city.call("get_case_print", number, "photo")
    [exported] = city.call("list_own_cases", None, None)["items"]
    assert [form["document"] for form in exported["downloads"]["forms"]] == [FORM]
    city.call("get_case_print", number, FORM)
    city.call("get_case_print", number, FORM, "complaint", actor=city.officer)
    city.call("get_draft_print", draft, FORM, actor=agent)

    bodies = city.sql("SELECT body FROM outbox WHERE body LIKE :account", account=f"%{city.sub}%")
    accesses = [Envelope.from_json(body).data for body in bodies if '"data.viewed"' in body]
    assert {(access.viewer, access.what, access.purpose) for access in accesses} == {
        ("dan", "document", "complaint"),
        ("bob", "document", "on-behalf"),
    }


@pytest.mark.no_retry
def test_a_colleague_does_not_read_the_members_id_number(city):
    member = replace(city.citizen, subject=f"company:{uuid.uuid4()}", act="li", scopes=("cases",))
    colleague = replace(member, act="zhao")
    number = city.file_confirmed("anybody", member)
    draft = city.begin("anybody", member, **city.example("anybody"))

    assert ID_NUMBER in city.print_case(number)
    assert "*" * 14 + "002X" in city.print_case(number, colleague)
    assert ID_NUMBER in print_text(city.call("get_draft_print", draft, FORM, actor=member))
    assert ID_NUMBER not in print_text(city.call("get_draft_print", draft, FORM, actor=colleague))


def test_the_case_file_has_each_confirmed_version_and_marks_the_outdated(city):
    number = city.file_confirmed(reason="辞职")
    path = f"/cases/{number}/forms/{FORM}/print"
    city.request_answer(number)
    city.correct(number, city.example(reason="裁员"), confirmations=[FORM])
    second = city.client.get(path).content
    city.act(number, "withdraw", city.citizen)
    package = city.fetch(number)

    assert package.files["forms/002.pdf"] == second
    assert ["已失效" in package.read(f"forms/00{index}.pdf") for index in (1, 2)] == [True, False]
    assert "辞职" in package.read("forms/001.pdf")
    assert "裁员" in package.read("forms/002.pdf")
    assert "在线确认" in package.read("forms/002.pdf")
