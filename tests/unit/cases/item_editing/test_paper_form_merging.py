"""What a checked form adds to a service, and what it leaves alone."""

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.paper_form_compiler import merge_forms
from services.cases.catalogue.validation import item_rules
from services.cases.item_editing.paper_forms import proposals, publication
from tests.support.cases.paper_forms import FORM, make_guide, make_proposal

SITUATIONS = [{"code": "new", "name": "新办"}, {"code": "old", "name": "延续"}]


def checked(written):
    proposal = proposals.require_savable(written)
    assert proposals.list_problems(proposal) == []
    return proposals.make_form(proposal)


def compile_with(source, *written):
    forms = {f"m-{number}": checked(proposal) for number, proposal in enumerate(written)}
    description = compile_item(source, source["code"], online=True, links=Links(forms={source["code"]: forms}))
    assert item_rules.errors_of(description) == []
    return ServiceItem(description)


def test_a_guide_keeps_its_questions_and_its_other_documents():
    source = make_guide("养殖申请表", "居民身份证")
    before = compile_with(source)
    after = compile_with(source, make_proposal(statement="营业执照属实", pasted_documents=["配偶照片", "居民身份证"]))
    form, card, photo = after.documents
    kept = {
        name: field for name, field in after.description["form"]["properties"].items() if name not in form.questions
    }
    assert kept == before.description["form"]["properties"]
    assert after.is_generated
    assert card.described == before.documents[1].described
    assert (photo.name["zh-Hans"], photo.is_required) == ("配偶照片", False)


def test_questions_have_the_conditions_of_their_document_and_their_part():
    written = make_proposal({"is_new": {"title": "是否新建", "kind": "yes-no"}}, opinion="applicant")
    written["parts"][1]["condition"] = {"is_new": True}
    item = compile_with(make_guide({"name": "申请表", "if": {"situation": ["new"]}}, situations=SITUATIONS), written)
    first, second = item.online_forms[0].questions
    assert item.form.questions[second].schema["x-show-if"] == {"situation": ["new"], first: [True]}


def test_two_forms_share_known_facts_but_no_other_answer():
    written = make_proposal(
        {
            "home": {"title": "住址", "known": "address"},
            "spouse": {"title": "配偶姓名", "known": "somebody-else"},
            "ponds": {"title": "池塘", "rows": {"area": {"title": "面积", "kind": "decimal"}}},
            "total": {"title": "合计", "sum": ["ponds.area"]},
            "lease": {"title": "租期", "kind": "period"},
        }
    )
    first, second = compile_with(make_guide("申请表", "登记表"), written, written).online_forms
    assert (len(first.questions), len(second.questions)) == (6, 5)
    assert set(first.questions).isdisjoint(second.questions)


@pytest.mark.parametrize(
    ("keys", "refusal"),
    [
        ({"optional": True}, "form-optional"),
        ({"for_each": "ponds"}, "form-for-each"),
        ({"filled_online": True}, "form-own-questions"),
        ({"may_be_declared": True}, "form-other-way"),
        ({"is_form": False}, "form-material-gone"),
    ],
)
def test_a_document_that_cannot_take_the_form_stays_as_it_is(keys, refusal):
    merged = merge_forms(make_guide({"name": "申请表"} | keys), {FORM: checked(make_proposal())})
    assert (merged.refusals, merged.sections, merged.documents) == ({FORM: refusal}, [], {})


def test_a_form_removes_no_obstacle_to_automatic_approval():
    source = make_guide(applicant=False, automatic={"unread": [FORM]})
    links = Links(forms={source["code"]: {FORM: checked(make_proposal())}})
    assert "automatically" in publication.check_item(source, source["code"], links, set())["en"]


@pytest.mark.parametrize(
    ("changes", "is_on_paper"),
    [
        ({}, False),
        ({"signed_on_paper": True}, True),
        ({"seal": "other"}, True),
        ({"seal": "other", "opinion": "dropped"}, False),
        ({"seal": None, "opinion": "dropped"}, False),
    ],
)
def test_paper_is_needed_on_demand_or_if_somebody_else_signs_a_printed_part(changes, is_on_paper):
    assert compile_with(make_guide(), make_proposal(**changes)).online_forms[0].is_signed_on_paper is is_on_paper


def test_nothing_of_the_applicant_is_printed_into_a_part_of_the_office():
    layout = proposals.make_layout(proposals.require_savable(make_proposal(seal="applicant")))
    assert [slot.question for slot in layout.slots] == ["who", "pond"]
    assert [signature.signer for signature in layout.signatures] == ["applicant", "office"]


@pytest.mark.parametrize("wrong", [{"kind": "choice"}, {"rows": 3}, {"title": ""}, {"if": {"gone": True}}])
def test_an_unfinished_question_is_saved_with_its_problem(wrong):
    proposal = proposals.require_savable(make_proposal({"fish": {"title": "品种"}, "pond": {"title": "池塘"} | wrong}))
    assert proposals.list_problems(proposal)[0]["keys"][:3] == ["asks", "main", "pond"]


@pytest.mark.parametrize("wrong", [{"parts": []}, {"layout": 1}, {"title": "\0"}, {"pasted_documents": ["照片"] * 51}])
def test_a_malformed_proposal_is_refused(wrong):
    with pytest.raises(InvalidInput):
        proposals.require_savable(make_proposal() | wrong)


def test_the_layout_says_which_signatures_depend_on_a_condition():
    written = make_proposal({"is_new": {"title": "是否新建", "kind": "yes-no"}}, seal="applicant", opinion="applicant")
    written["parts"][1]["condition"] = {"is_new": True}
    layout = proposals.make_layout(proposals.require_savable(written))
    assert [signature.conditional_part for signature in layout.signatures] == [(), (2, 3)]


@pytest.mark.parametrize(
    ("fact", "titles", "asked"),
    [
        ("address", ["原住址", "新住址"], ["原住址", "新住址"]),
        ("phone", ["固定电话", "移动电话"], ["固定电话", "移动电话"]),
        ("name", ["姓名", "姓名"], []),
    ],
)
def test_two_different_questions_of_a_form_never_share_an_answer(fact, titles, asked):
    questions = {f"q{number}": {"title": title, "known": fact} for number, title in enumerate(titles)}
    item = compile_with(make_guide(), make_proposal(questions))
    assert [item.form.questions[name].title["zh-Hans"] for name in item.online_forms[0].questions] == asked


@pytest.mark.parametrize("fact", ["address", "employer"])
def test_an_optional_question_does_not_stand_for_a_required_one(fact):
    question = {"title": "所在地", "known": fact}
    source = make_guide(asks={"情况": {"own": question | {"optional": True}}})
    assert compile_with(source, make_proposal({"place": question})).online_forms[0].questions


@pytest.mark.parametrize(
    ("form", "other", "is_online"),
    [
        ({"name": "设立申请表"}, "授权委托书", True),
        ({"name": "授权委托书"}, "照片", False),
        ({"name": "设立申请表"}, "变更申请表", False),
        ({"name": "设立申请表", "may_be_absent": False}, "变更申请表", True),
        ({"name": "申请表", "if": {"situation": ["new"]}}, {"name": "延续表", "if": {"situation": ["old"]}}, True),
        ({"name": "申请表", "if": {"situation": ["new"]}}, "登记表", False),
    ],
)
def test_nobody_must_answer_a_form_that_they_may_not_need(form, other, is_online):
    item = compile_with(make_guide({"may_be_absent": True} | form, other, situations=SITUATIONS), make_proposal())
    assert bool(item.online_forms) is is_online
    assert item.documents[0].may_be_absent is form.get("may_be_absent", True)


def test_the_phone_is_asked_once_although_the_service_lets_people_leave_it_out():
    written = make_proposal({"phone": {"title": "联系电话", "kind": "phone", "known": "phone"}})
    assert compile_with(make_guide(), written).online_forms[0].questions == ()
