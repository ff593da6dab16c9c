"""A signed print counts only for the answers that it shows, and officers are told when it lacks."""

import re
import uuid
from dataclasses import replace

import pytest

from onehall.contracts.errors import InvalidInput, NotFound, VersionNeeded
from services.cases.catalogue.in_memory import Catalogue
from tests.support.cases.online_forms import FORM, UNANSWERED, FormDriver, make_item
from tests.support.gateway.form_prints import print_text
from tests.support.gateway.item_editing import HEADERS, PageForm

SIGNED = {"signed_on_paper": True}
CAUSE = {"cause": {"title": "类别", "choices": {"quit": "辞职", "fired": "辞退"}}}
IF_FIRED = {"if": {"cause": "fired"}}


class SigningDriver(FormDriver):
    catalogue = Catalogue(
        [
            make_item("online"),
            make_item("signed", SIGNED),
            make_item("company", SIGNED, audience="organisation"),
            make_item("if-fired", IF_FIRED | {"questions": []}, asks={"情况": CAUSE}),
            make_item("circular", IF_FIRED | {"questions": ["cause"]}, asks={"情况": CAUSE}),
        ]
    )

    def list_missing(self, number):
        return self.read_case(number)["documents"]["missing"]


@pytest.fixture
def city(cases_database):
    return SigningDriver(cases_database)


def test_a_colleague_neither_reads_nor_files_the_print_with_another_members_details(city):
    first = replace(city.citizen, subject=f"company:{uuid.uuid4()}", act="li")
    second = replace(first, act="zhao")
    draft = city.begin("company", first, **city.example("company"))
    file = city.upload({"draft": draft}, FORM, first)
    assert city.listed({"draft": draft}, first)["missing"] == []
    assert city.listed({"draft": draft}, second)["missing"] == [FORM]
    with pytest.raises(NotFound):
        city.call("get_attachment", file, actor=second)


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


def test_an_approval_warns_that_the_changed_answers_are_not_signed(city):
    number = city.file_uploaded("signed")
    city.act(number, "accept")
    city.request_answer(number)
    city.correct(number, city.example(reason="裁员"))
    with pytest.raises(InvalidInput, match="form-missing"):
        city.act(number, "approve", confirmed=["unverified"])
    city.upload({"number": number}, FORM)
    assert city.act(number, "approve", confirmed=["unverified"])["status"] == "closed"


def test_the_page_corrects_a_case_whose_form_was_uploaded_on_the_blank(city):
    number = city.file_uploaded("online", replace(city.citizen, client="portal"), **UNANSWERED)
    city.request_answer(number)
    url = f"/cases/{number}/correct"
    fields = PageForm(city.client.get(url).text, "correction").fields | {"full_name": "张薇"}
    assert city.client.post(url, data=fields, headers=HEADERS).status_code == 303
    assert city.list_missing(number) == []
