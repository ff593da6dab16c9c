"""The result of an imported service says what it is about, or its officer says that there is nothing to state."""

from dataclasses import replace

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.links.model import Links, ResultLink
from tests.support.cases.additions import Department
from tests.support.cases.linking import guide
from tests.support.cases.result_drafts import Office, service, translate
from tests.support.gateway.item_editing import PageForm

SITE = "北街5号张三名下的二层铺面"
TICK = {"result.no_subject": "1"}
NEEDED = translate("result-draft.subject-needed")
RECORDED = translate("grounds.warning.no-subject")


def imported(code, effect=None, **keys):
    link = ResultLink((("", effect),), "cn-nurse-licence", is_unlimited=True)
    return service(code, Links(results={code: link}) if effect else None, generated=True, **keys)


def with_words(item, question):
    form = item.description["form"]
    asked = {question: form["properties"]["remark"]}
    return ServiceItem(item.description | {"form": form | {"properties": form["properties"] | asked}})


ITEMS = [
    imported("plain"),
    imported("pension", kind="benefit"),
    imported("award", kind="award"),
    imported("nurse", "issues"),
    imported("nurse-renewal", "renews"),
    imported("nurse-end", "ends"),
    service("written"),
    with_words(imported("asked"), "application_subject"),
    with_words(imported("asked-freely"), "application_text"),
]
LINES = {"plain": "result.granted_line", "nurse": "granted.licence_particulars"}


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS).given(supplies=())


def number_licence(number):
    return {"granted.licence_number": number}


def list_warnings(office, number):
    return office.call("get_case_file", number, actor=office.officer)["result"]["grounds"]["warnings"]


@pytest.mark.parametrize(("item", "nothing"), [("plain", ""), ("plain", "无"), ("nurse", " "), ("nurse", "/")])
def test_the_page_asks_for_the_subject_at_its_field_and_prints_it(office, item, nothing):
    number = office.apply(item)
    entries = number_licence(number) if item == "nurse" else {}
    refused = office.press(number, entries | {LINES[item]: nothing})
    assert (refused.status_code, NEEDED in refused.text) == (422, True)
    assert f'href="#{LINES[item]}"' in refused.text

    assert office.press(number, {LINES[item]: SITE}, refused).status_code == 303
    assert SITE in office.rows(number).values()
    assert "no-subject" not in list_warnings(office, number)
    assert SITE not in str(office.call("get_verification", office.printed(number)["code"]))


def test_a_missing_number_and_a_missing_subject_are_named_together(office):
    refused = office.press(office.apply("nurse"))
    assert 'href="#granted.licence_number"' in refused.text
    assert NEEDED in refused.text


def test_the_tick_is_recorded_unless_the_line_is_filled_in(office):
    bare, stated = office.apply("plain"), office.apply("plain")
    assert office.press(bare, TICK).status_code == 303
    assert RECORDED in office.open(bare).text
    assert office.press(stated, TICK | {"result.granted_line": SITE}).status_code == 303
    assert RECORDED not in office.open(stated).text


def test_the_tick_is_kept_when_another_value_is_refused(office):
    refused = office.press(office.apply("nurse"), TICK)
    assert NEEDED not in refused.text
    assert "result.no_subject" in PageForm(refused.text, "acts").fields


def test_a_client_that_reads_no_draft_confirms_a_warning(office):
    client = replace(office.officer, client="office-app")
    number = office.apply("plain")
    with pytest.raises(InvalidInput, match="no-subject"):
        office.act(number, "accept_and_approve", client)
    office.act(number, "accept_and_approve", client, confirmed=["no-subject"])
    assert list_warnings(office, number) == ["no-subject"]


@pytest.mark.parametrize(("item", "question"), [("asked", "application_subject"), ("asked-freely", "application_text")])
def test_the_applicants_words_are_offered_and_never_printed_by_themselves(office, item, question):
    number = office.apply(item, **{question: SITE})
    assert office.draft(number)["subject"] == {"pointer": "/result/granted_line", "words": SITE}
    page = office.open(number)
    assert translate("result-draft.use-words") in page.text
    assert office.press(number, page=page).status_code == 422
    assert office.press(number, TICK).status_code == 303
    assert SITE not in str(office.printed(number))


@pytest.mark.parametrize("item", ["pension", "nurse-end", "written"])
def test_payments_cancellations_and_written_services_need_no_subject(office, item):
    number = office.apply(item)
    assert "subject" not in office.draft(number)
    assert "result.no_subject" not in office.open(number).text


def test_an_award_says_what_it_is_for_because_it_may_state_no_sum(office):
    number = office.apply("award")
    title_only = {"no_sum": True, "concerns_nobody": True}
    assert office.approve(number, **title_only) == {"/confirmed": "confirm"}
    assert office.approve(number, granted_line="见义勇为先进个人", **title_only) == {}
    assert office.draft(office.apply("pension"))["asks"]["granted_line"] == "folded"


def test_a_renewal_inherits_the_subject_and_cannot_lose_it_unnoticed(office):
    first = office.apply("nurse")
    assert office.press(first, number_licence(first) | {"granted.licence_particulars": SITE}).status_code == 303
    renewal = office.apply("nurse-renewal", first)
    checked = {"result.checked": "1"}
    assert NEEDED in office.press(renewal, checked | {"granted.licence_particulars": ""}).text
    assert office.press(renewal, checked | {"granted.licence_particulars": SITE}).status_code == 303
    assert SITE in office.rows(renewal).values()


def test_only_the_applicant_also_holds_for_cases_that_were_filed_before(cases_database):
    department = Department(cases_database, [guide("kiln", "砖窑生产许可")]).given(supplies=())
    number = department.apply_for("kiln", department.become_citizen() | {"application_subject": SITE})
    with pytest.raises(InvalidInput, match="no-subject"):
        department.approve(number, confirmed=["unverified"])
    department.confirm("kiln", is_about_applicant_only="1")
    department.approve(number, confirmed=["unverified"])
