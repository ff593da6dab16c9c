"""A request for government information ends with a reply, and the officer's ground decides its remedy."""

from dataclasses import replace

import pytest

from chassis.domain.remedies import describe_remedy
from gateway.pages.cases.status_text import for_applicant
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.casework.progress.standing import list_standing
from services.cases.catalogue.family_proposals import is_named_as_information_request
from services.cases.catalogue.links.model import Links, ResultLink
from tests.support.cases.result_drafts import CHINESE, Office, service, translate
from tests.support.gateway.fakes import bearer
from tests.support.gateway.item_editing import PageForm

TITLE = "政府信息公开申请答复书"
REPLY = {"result.granted_line": "监测数据见附页"}
ANSWERS = Links(results={"confirmed": ResultLink((("", "answers"),))})
ITEMS = [
    service("imported", name="申请环保信息公开", generated=True),
    service("confirmed", ANSWERS, name="政府信息依申请公开", generated=True),
    service("ticked", name="依申请公开政府信息", review_first=True),
    service("by-law", name="环境资料索取", legal_basis="《中华人民共和国政府信息公开条例》第二十七条"),
    service("dog", name="养犬登记"),
]


@pytest.fixture
def office(cases_database):
    office = Office(cases_database, ITEMS)
    office.rpc.answers["rating.list_encounters"] = {"items": []}
    return office


def read_remedy(office, number):
    parts = {part["title"]: "".join(part["lines"]) for part in office.printed(number)["parts"]}
    return parts.get(translate("result.review"))


def refuse(office, number, typed):
    url = f"/cases/{number}/actions"
    fields = PageForm(office.open(number).text, "acts").fields | {"action": "accept_and_refuse"}
    question = office.client.post(url, data=fields, headers=CHINESE).text
    marker = {"_withholding.refused": "1"} if 'name="_withholding.refused"' in question else {}
    posted = fields | marker | {"accept_and_refuse.reason": "见所选依据", "sure": "yes"} | typed
    return office.client.post(url, data=posted, headers=CHINESE)


@pytest.mark.parametrize("item", ["imported", "confirmed", "ticked", "by-law"])
def test_the_ground_of_a_refusal_decides_whether_a_review_comes_first(office, item):
    secret, missing = office.apply(item), office.apply(item)
    unanswered = refuse(office, secret, {})
    assert (unanswered.status_code, translate("rule.withholdingNeeded") in unanswered.text) == (422, True)
    assert refuse(office, secret, {"withholding.refused": "third-party"}).status_code == 303
    assert refuse(office, missing, {"withholding.refused": "not-existing"}).status_code == 303
    assert office.printed(secret)["title"] == TITLE
    assert "不予公开：涉及第三方商业秘密" in office.printed(secret)["lines"][0]
    remedy = read_remedy(office, secret)
    assert ("应当先" in remedy, "复议期满之日起十五日" in remedy, "六个月" in remedy) == (True, True, False)
    assert ("应当先" in read_remedy(office, missing), "六个月" in read_remedy(office, missing)) == (False, True)


@pytest.mark.parametrize("item", ["imported", "confirmed"])
def test_a_partial_disclosure_is_a_reply_with_a_remedy_that_needs_no_level(office, item):
    number = office.apply(item)
    assert translate("rule.answerOrFile") in office.press(number, {"withholding.approved": "internal"}).text
    assert translate("rule.withholdingNeeded") in office.press(number, REPLY).text
    assert office.press(number, REPLY | {"withholding.approved": "internal"}).status_code == 303
    printed = office.printed(number)
    assert (printed["title"], dict(printed["rows"])["答复内容"]) == (TITLE, "监测数据见附页")
    assert "准予" not in str(printed)
    assert "应当先" in read_remedy(office, number)
    assert "要先申请行政复议" in office.client.get(f"/cases/{number}/result", headers=CHINESE).text
    assert office.call("get_result", number, actor=replace(office.citizen, acr=1))["collection"] == "answer"


def test_the_details_of_a_result_have_its_remedy(office):
    number = office.apply("imported")
    assert refuse(office, number, {"withholding.refused": "third-party"}).status_code == 303
    response = office.client.get(f"/api/v1/cases/{number}/result/details", headers=bearer(sub=office.citizen.subject))
    remedy = response.raise_for_status().json()["remedy"]
    assert (remedy["withholding"], remedy["review_first"]) == ("third-party", True)


def test_a_reply_about_a_named_person_is_handed_out_at_a_counter(office):
    number = office.apply("imported")
    typed = REPLY | {"withholding.approved": "none", "result.concerned.name": "李四"}
    assert office.press(number, typed).status_code == 303
    with pytest.raises(NotPermitted):
        office.call("get_result", number, actor=office.citizen)


def test_the_note_of_a_reply_about_a_named_person_is_in_the_reply_alone(office):
    number = office.apply("imported")
    result = {"digest": office.draft(number)["digest"], "granted_line": "见附页", "concerned": {"name": "李四"}}
    office.act(number, "accept_and_approve", note="李四欠缴罚款", result=result, withholding="none")
    assert "李四欠缴罚款" in str(office.call("get_result", number, actor=office.officer))
    assert "李四欠缴罚款" not in str(office.call("get_case_file", number, actor=office.citizen))


def test_a_reply_that_a_released_client_repeats_after_a_reopening_stays_a_reply(office):
    number = office.apply("imported")
    typed = REPLY | {"withholding.approved": "internal", "result.concerned.name": "李四"}
    assert office.press(number, typed).status_code == 303
    office.act(number, "reopen")
    office.act(number, "approve", replace(office.officer, client="city-app"))
    with pytest.raises(NotPermitted):
        office.call("get_result", number, actor=office.citizen)
    assert office.call("get_result", number, actor=office.officer)["remedy"]["review_first"]


def test_a_reply_grants_no_money(office):
    number = office.apply("imported")
    assert "result.payment.amount" not in office.open(number).text
    client = replace(office.officer, client="city-app")
    fee = {"amount": "100.00", "period": "once"}
    result = {"digest": office.draft(number, client)["digest"], "granted_line": "见附页", "payment": fee}
    with pytest.raises(InvalidInput, match="/result/payment"):
        office.act(number, "accept_and_approve", client, result=result, withholding="none")
    del result["payment"]
    with pytest.raises(InvalidInput, match="withholdingNeeded"):
        office.act(number, "accept_and_approve", client, result=result)


def test_the_officer_overrules_the_guess(office):
    refused, approved = office.apply("imported"), office.apply("imported")
    assert refuse(office, refused, {"withholding.refused": "not-applicable"}).status_code == 303
    assert office.press(approved, {"withholding.approved": "not-applicable"}).status_code == 303
    assert "应当先" not in read_remedy(office, refused)
    assert [office.printed(number)["title"] for number in (refused, approved)] == ["不予办理决定书", "准予办理决定书"]


def test_an_enquiry_that_was_taken_for_a_request_still_says_whom_it_concerns(office):
    number = office.apply("confirmed")
    typed = REPLY | {"withholding.approved": "not-applicable"}
    asked = office.press(number, typed)
    assert asked.status_code == 422
    assert 'name="result.concerns_nobody"' in asked.text
    assert office.press(number, typed | {"result.concerns_nobody": "yes"}, asked).status_code == 303


def test_other_services_ask_nothing(office):
    number = office.apply("dog")
    assert "withholding" not in office.open(number).text
    assert refuse(office, number, {}).status_code == 303
    assert "应当先" not in read_remedy(office, number)


def test_a_refusal_needs_its_ground(office):
    number = office.apply("imported")
    with pytest.raises(InvalidInput, match="enum"):
        office.act(number, "accept_and_refuse", note="不予公开", withholding="none")
    with pytest.raises(InvalidInput, match="withholdingNeeded"):
        office.act(number, "accept_and_refuse", note="不予公开")


def test_a_non_acceptance_names_both_orders_with_their_conditions(office):
    number = office.apply("imported")
    office.act(number, "not_accept", note="不予公开")
    remedy = office.do(list_standing, [number], actor=Actor("notify", "notify", scopes=("contacts",)))[number]["remedy"]
    words = "".join(describe_remedy(remedy, "zh-Hans").paragraphs)
    assert "第十四条至第十六条不予公开全部或者部分信息的，应当先" in words
    assert "其他情形，也可以" in words


def test_a_document_of_an_earlier_release_keeps_its_wording():
    assert len(describe_remedy({"review_first": True}, "zh-Hans").paragraphs) == 1


def test_what_an_office_publishes_anyway_is_no_request():
    assert not is_named_as_information_request("省供销合作联社政府信息公开指南")
    assert not is_named_as_information_request("信息公开年报查阅")


def test_the_officer_chooses_one_answer_and_clients_may_still_send_joined_ones(office):
    number = office.apply("imported")
    page = refuse(office, number, {}).text
    for answer in ("not-existing", "other-office", "repeated", "special-law", "needs-processing"):
        assert f'value="{answer}"' in page
    assert ("not-held" in page, "not-processed" in page) == (False, False)
    assert refuse(office, number, {"withholding.refused": "other-office"}).status_code == 303
    assert office.printed(number)["lines"][0].endswith("该信息不属于本机关负责公开（第三十六条第五项）。")
    for joined in ("not-held", "not-processed"):
        decided = office.act(office.apply("imported"), "accept_and_refuse", note="无法提供", withholding=joined)
        assert decided["decision"] == "refused"


def test_an_earlier_reply_is_not_described_as_a_payment(office):
    first, second = office.apply("imported"), office.apply("imported")
    assert office.press(first, REPLY | {"withholding.approved": "none"}).status_code == 303
    page = office.open(second).text
    assert f'id="earlier-{first}"' in page
    assert translate("earlier-cases.no-amount") not in page


@pytest.mark.parametrize(("item", "title"), [("imported", TITLE), ("confirmed", TITLE), ("dog", "准予办理决定书")])
def test_the_service_promises_the_document_that_ends_it(office, item, title):
    assert office.call("get_item", item)["result"]["name"]["zh-Hans"] == title


@pytest.mark.parametrize(("ground", "sentence"), [("not-existing", "已答复"), ("not-applicable", "没有批准这次申请")])
def test_the_applicant_reads_that_a_request_was_answered_without_the_information(office, ground, sentence):
    number = office.apply("imported")
    assert refuse(office, number, {"withholding.refused": ground}).status_code == 303
    assert sentence in for_applicant(office.call("get_case_file", number), translate)
