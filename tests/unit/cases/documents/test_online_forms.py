"""The rules of forms that are filled in online, for items, bundles and automatic approval."""

from datetime import date

import pytest

from onehall.contracts.actors import Actor
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source import joint_proposal
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.validation import item_rules, joint_items
from services.cases.core.grounds.domain import Check
from services.cases.core.holdings.index import hides_person
from services.cases.documents.confirmations.record import find_capacity, make_check_code
from services.cases.documents.requirements import checklist, ways
from services.cases.filing.application_payload import Application
from services.cases.filing.automatic.requirements import Proofs, check_application, list_proofs
from services.cases.filing.joint.application_checks import prepare
from tests.support.cases.online_forms import FORM, make_item


@pytest.mark.parametrize(
    ("form", "unread", "passes"), [({}, [], False), ({"optional": True}, [], False), ({}, [FORM], True)]
)
def test_confirmed_answers_prove_no_more_than_an_upload(form, unread, passes):
    item = make_item("instant", form, automatic={"unread": unread})
    answers = item.description["example"]
    lines = checklist.build(item.description, answers, ways.Facts(records={ways.CONFIRMED: ways.always([FORM])}))
    proofs = list_proofs(lines, item, Catalogue([item]))
    verdicts = check_application(item, answers, item.automatic, proofs, date(2026, 3, 2))
    assert (lines.missing, bool(verdicts[Check.DOCUMENTS].outcome)) == ([], passes)


@pytest.mark.parametrize("form", [{"questions": ["unknown"]}, {"source": "platform"}, {"is_own_id": True}])
def test_only_the_applicants_form_with_known_questions_can_be_marked(form):
    assert item_rules.errors_of(make_item("right").description) == []
    assert len(item_rules.errors_of(make_item("wrong", form).description)) == 1


def test_a_partner_confirms_for_nobody():
    assert find_capacity(Actor("partner:bank", "bank", acr=2), 1) is None


def test_in_a_bundle_the_form_stays_an_upload_and_its_questions_are_not_asked():
    parts = {code: make_item(code).description for code in ("one", "two")}
    source = {"code": "both", "name": "一件事", "department": "civil-affairs", "region": "511602"}
    source |= {"promised_days": 3, "statutory_days": 10, "parts": [{"item": code} for code in parts]}
    bundle = compile_item(joint_proposal.complete(source, parts), "both", online=True) | {"version": 1}
    items = [bundle, *parts.values()]
    assert list(joint_items.errors_of(items)) == []
    assert not any("employer" in name for name in bundle["form"]["properties"])
    catalogue = Catalogue([ServiceItem(item) for item in items])
    filing = prepare(catalogue, Actor("ann", "web", acr=2), Application("both", bundle["example"]))
    lines = checklist.build(filing.description, {}, ways.Facts(is_filed=False)).lines
    assert [line.bring for line in lines] == ["bring", "bring"]


def test_the_check_code_tells_colleagues_nothing_about_a_masked_number():
    item = make_item("online")
    forms = [{"id_number": f"{start}199001011234"} for start in ("511602", "110101")]
    assert len({make_check_code(item, "company:1", form) for form in forms}) == 1
    assert len({make_check_code(item, "ann", form) for form in forms}) == 2


AMOUNT = {"title": "金额", "kind": "amount"}


@pytest.mark.parametrize(
    ("question", "keys"),
    [
        ({"kind": "date"}, {"result": {"validity": {"until": "asked"}}}),
        ({"rows": {"plate": "车牌号"}}, {"result": {"annex": ["asked.plate"]}}),
        ({}, {"counts_once": [{"answers": ["asked"]}]}),
        (AMOUNT, {"result": {"asks": {"paid": AMOUNT | {"schema": {"x-at-most": "asked"}}}}}),
        (AMOUNT, {"result": {"asks": {"paid": AMOUNT | {"product": ["asked", 2]}}}}),
    ],
    ids=["last-day", "annex", "counts-once", "limit", "formula"],
)
def test_an_uploaded_blank_does_not_answer_what_an_approval_needs(question, keys):
    asks = {"情况": {"asked": {"title": "问题"} | question, "reason": "原因"}}
    item = make_item("permit", {"questions": ["asked", "reason"]}, asks=asks, automatic={"unread": [FORM]}, **keys)
    answers = {name: answer for name, answer in item.description["example"].items() if name not in asks["情况"]}
    verdicts = check_application(item, answers, item.automatic, Proofs(uploads={FORM: True}), date(2026, 3, 2))
    assert (item.list_unanswered(answers), verdicts[Check.DOCUMENTS].outcome) == (["asked"], None)


def test_an_approval_needs_the_answer_that_says_whether_there_is_a_last_day():
    asks = {
        "term": {"title": "类型", "choices": {"short": "临时", "long": "长期"}},
        "until": {"title": "截止日期", "kind": "date", "if": {"term": "short"}},
    }
    item = make_item("permit", {"questions": list(asks)}, asks={"情况": asks}, result={"validity": {"until": "until"}})
    own = {name: answer for name, answer in item.description["example"].items() if name not in asks}
    assert [item.list_unanswered(own | answers) for answers in ({}, {"term": "long"})] == [["term"], []]


DEAD = {"dead": {"title": "死者身份证号码", "kind": "id-number", "known": "somebody-else"}}


def test_a_case_from_before_the_blank_had_questions_hides_whom_it_paid_for():
    today = make_item("funeral", {"questions": ["dead"]}, kind="benefit", asks={"死者": DEAD})
    before = make_item("funeral", kind="benefit", documents={FORM: "申领表"})
    hidden = [hides_person(Catalogue([today]), item, item.description["example"], None) for item in (before, today)]
    assert hidden == [True, False]


@pytest.mark.parametrize(("on_blank", "answers", "is_hidden"), [(["cause"], {}, True), ([], {"cause": "ill"}, False)])
def test_an_upload_hides_only_a_number_that_may_be_asked(on_blank, answers, is_hidden):
    asks = {"cause": {"title": "类别", "choices": {"ill": "患病", "died": "死亡"}}}
    asks["dead"] = DEAD["dead"] | {"if": {"cause": "died"}}
    item = make_item("aid", {"questions": [*on_blank, "dead"]}, kind="benefit", asks={"情况": asks})
    assert hides_person(Catalogue([item]), item, answers, None) == is_hidden
