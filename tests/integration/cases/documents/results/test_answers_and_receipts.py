"""An enquiry ends with an answer that only the person reads, and a report with a receipt. Neither is "approved"."""

import html
import io
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zipfile import ZipFile

import pytest

from onehall.contracts.actors import Mandate
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.catalogue.links.model import Links, ResultLink
from services.cases.catalogue.validation.automatic_rules import list_obstacles
from tests.support.cases.driver import CLERK
from tests.support.cases.result_drafts import CHINESE, Office, service, translate
from tests.support.cases.served_case import claims_of
from tests.support.checks.case_packages import open_package
from tests.support.factories.id_numbers import new_id_number
from tests.support.factories.sample_files import PDF
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import web_session
from tests.support.gateway.item_editing import PageForm

SECRET = "累计缴费186个月"
NOBODY = {"result.concerns_nobody": "1"}
TYPED = {"result.granted_line": SECRET} | NOBODY
SITUATIONS = [{"code": "look", "name": "查询档案"}, {"code": "move", "name": "转出档案"}]


def confirmed(code, effects, **keys):
    return service(code, Links(results={code: ResultLink(tuple(effects.items()))}), generated=True, **keys)


ITEMS = [
    confirmed("proof", {"": "answers"}, name="出具缴费证明", kind="benefit"),
    confirmed("report", {"": "acknowledges"}, name="存款账户账号报告"),
    confirmed("filing", {"": "acknowledges"}, name="集体合同备案", automatic={"assurance": 3}),
    confirmed("archive", {"look": "answers", "move": "decides"}, situations=SITUATIONS),
]


@pytest.fixture
def office(cases_database):
    office = Office(cases_database, ITEMS)
    office.rpc.answers["rating.list_encounters"] = {"items": []}
    office.rpc.answers["notify.mark_cases_read"] = 0
    return office


def answer(office):
    number = office.apply("proof")
    assert office.press(number, TYPED).status_code == 303
    return number


def at_counter(citizen, *checks):
    return replace(citizen, client="hall", channel="hall", act=CLERK.subject, checks=checks)


def browse(office, actor, path):
    office.rpc.answers["identity.get_web_session"] = web_session(**claims_of(actor) | {"acr": str(actor.acr)})
    office.client.cookies.set("onehall_web", f"{actor.subject}-{actor.acr}")
    return office.client.get(path, headers=CHINESE)


def find_approvals(text):
    return re.findall(".{0,12}(?:准予|批准|决定书|领取证照).{0,12}", text.rpartition("<main")[2])


def test_no_client_closes_an_enquiry_without_an_answer(office):
    number = office.apply("proof")
    assert (
        translate("rule.answerOrFile") in office.press(number, NOBODY | {"result.granted_line": " ", "note": "好"}).text
    )
    with pytest.raises(InvalidInput, match="answerOrFile"):
        office.act(number, "accept_and_approve")
    automatic = confirmed("proof", {"": "answers"}, automatic={"assurance": 3})
    assert "answer" in list_obstacles(automatic, automatic.automatic)


def test_an_answer_is_printed_for_the_person_and_may_be_asked_again(office):
    answer(office)
    number = answer(office)
    printed = office.printed(number)
    assert (printed["title"], dict(printed["rows"])["查询结果"]) == ("查询结果告知书", SECRET)
    assert SECRET in str(office.call("get_result", number, actor=at_counter(office.citizen, "id-number")))
    assert SECRET not in str(office.call("get_verification", printed["code"]))
    assert office.call("list_certificates", None, None, actor=office.citizen)["items"] == []


def test_a_file_is_an_answer_and_only_its_download_delivers_it(office):
    number = office.apply("proof")
    posted = PageForm(office.open(number).text, "acts").fields | NOBODY | {"action": "accept_and_approve"}
    sent = office.client.post(f"/cases/{number}/actions", data=posted, files={"result_file": ("proof.pdf", PDF)})
    assert sent.status_code == 303
    assert browse(office, replace(office.citizen, acr=2), f"/cases/{number}/result/file").status_code == 303
    office.call("note_result_download", number, "zh-Hans", "0" * 64, office.call("get_result", number)["result"])
    assert office.call("get_result", number)["delivered_by"] is None
    assert browse(office, office.citizen, f"/cases/{number}/result/file").content == PDF
    assert office.call("get_result", number)["delivered_by"] == "download"
    page = browse(office, office.citizen, f"/cases/{number}").text
    assert re.search(f'class="govuk-button[^"]*" href="/cases/{number}/result"', page)


def test_every_door_is_closed_to_other_readers_of_the_case(office):
    number = office.apply("proof")
    assert office.press(number, TYPED | {"note": SECRET}).status_code == 303
    own = office.citizen
    assert office.call("get_result", number, actor=own)["reason"] == SECRET
    for reader in (
        replace(own, acr=2),
        replace(own, acr=2, client="kiosk", channel="kiosk"),
        replace(own, client="bank-app", scopes=("cases",)),
        replace(own, act="guardian"),
        replace(own, act="agent", mandate=Mandate(item="proof")),
        at_counter(own, "code", "counter"),
        at_counter(own, "authority"),
        CLERK,
    ):
        for method, *arguments in (
            ("get_result",),
            ("download_result", "zh-Hans"),
            ("download_result_file",),
            ("download_sealed_result",),
        ):
            with pytest.raises(NotPermitted, match="answer-withheld"):
                office.call(method, number, *arguments, actor=reader)
        assert SECRET not in str(office.call("get_case_file", number, actor=reader))
    lower = replace(own, acr=2)
    assert SECRET not in str(office.call("list_own_cases", None, None, actor=lower))
    for reader, is_linked in ((own, True), (lower, False)):
        [exported] = office.call("list_own_cases", None, None, actor=reader)["items"]
        assert bool(exported["downloads"]["result"]) == is_linked
    for reader, reason in ((lower, "level"), (replace(CLERK, client="web", channel="web"), "no-visit")):
        for door in ("result", "result.pdf", "result/file", "result/sealed"):
            assert browse(office, reader, f"/cases/{number}/{door}").headers["location"] == f"/cases/{number}"
        assert translate(f"answer-withheld.{reason}") in html.unescape(browse(office, reader, f"/cases/{number}").text)


@pytest.mark.parametrize("channel", ["web", "kiosk"])
def test_a_withheld_answer_has_its_reason_in_place_of_a_link(office, channel):
    waiting, delivered = answer(office), answer(office)
    office.call("note_result_download", delivered, "zh-Hans", "0" * 64, office.call("get_result", delivered)["result"])
    assert office.call("get_result", delivered)["delivered_by"] == "download"
    office.rpc.answers["identity.get_web_session"] = session_of(channel, sub=office.citizen.subject, acr="2")
    office.client.cookies.set(f"onehall_{channel}", office.citizen.subject)
    base = "/kiosk" if channel == "kiosk" else ""
    for number in (waiting, delivered):
        page = office.client.get(f"{base}/cases/{number}", headers=CHINESE).raise_for_status().text
        assert translate("answer-withheld.level") in page
        assert f"/cases/{number}/result" not in page
        from_list = office.client.get(f"{base}/cases/{number}/result")
        assert (from_list.status_code, from_list.headers.get("location")) == (303, f"{base}/cases/{number}")


def test_the_officer_is_told_if_the_filer_cannot_read_the_answer(office):
    assert office.draft(office.apply("proof"))["notes"] == []
    office.citizen = replace(office.citizen, acr=2)
    assert translate("answer.at-counter") in office.open(office.apply("proof")).text


@pytest.mark.parametrize("warning", ["other-person", "unverified"])
def test_only_a_counter_hands_out_an_answer_that_may_be_about_somebody_else(office, warning):
    if warning == "unverified":
        office.account = {"name": "陈大山", "is_name_confirmed": False, "documents": [], "verification": None}
    number = office.apply("proof", id_number=new_id_number())
    result = {"digest": office.draft(number)["digest"], "granted_line": SECRET, "concerns_nobody": True}
    with pytest.raises(InvalidInput, match=warning):
        office.act(number, "accept_and_approve", result=result)
    office.act(number, "accept_and_approve", result=result, confirmed=[warning])
    with pytest.raises(NotPermitted):
        office.call("get_result", number, actor=office.citizen)
    assert office.call("get_result", number, actor=at_counter(office.citizen, "id-number"))["may_concern_another"]


def test_every_caller_says_whether_an_answer_concerns_somebody_else(office):
    number = office.apply("proof")
    assert translate("answer.note-readers") in office.open(number).text
    assert translate("rule.personOrNobody") in office.press(number, {"result.granted_line": SECRET}).text
    assert office.approve(number, replace(office.officer, client="office-app"), granted_line=SECRET) == {
        "/result/concerned/name": "personOrNobody"
    }


def test_each_situation_has_its_own_ending(office):
    assert office.approve(office.apply("archive", situation="look"), concerns_nobody=True) == {
        "/result/granted_line": "answerOrFile"
    }
    moved = office.apply("archive", situation="move")
    assert office.approve(moved) == {}
    assert office.printed(moved)["title"] == "准予办理决定书"


def test_an_automatic_receipt_says_when_the_filing_arrived_and_needs_no_level(office):
    number = office.apply("filing")
    office.citizen = replace(office.citizen, acr=1)
    printed = office.printed(number)
    assert printed["title"] == "备案回执"
    assert re.fullmatch(r"\d+年\d+月\d+日 \d\d:\d\d", dict(printed["rows"])["收到时间"])
    assert find_approvals(str(printed)) == []
    assert find_approvals(browse(office, office.citizen, f"/cases/{number}?submitted=1").text) == []


def test_a_receipt_without_documents_quotes_the_report_after_an_officer_has_read_it(office):
    text = "2026年工资专项集体合同"
    number = office.apply("filing", report_text=text)
    assert office.read_case(number)["case"]["status"] == "submitted"
    assert office.press(number).status_code == 303
    assert office.rows(number)["申报内容（申请人填写）"] == text
    assert text not in str(office.call("get_verification", office.printed(number)["code"]))


@pytest.mark.parametrize(("item", "status"), [("proof", "已答复"), ("report", "已出具回执")])
def test_no_page_and_no_document_speaks_of_an_approval(office, item, status):
    number = office.apply(item)
    texts = [office.open(number).text]
    assert office.press(number, TYPED).status_code == 303
    texts += [office.open(number).text, str(office.printed(number))]
    for path in (f"/items/{item}", f"/cases/{number}/result", f"/cases/{number}"):
        texts.append(browse(office, office.citizen, path).raise_for_status().text)
    assert status in texts[-1]
    assert [found for text in texts for found in find_approvals(text)] == []


def test_the_sheet_of_cases_calls_an_answer_answered(office):
    answer(office)
    workbook = ZipFile(io.BytesIO(office.client.get("/cases/export.xlsx", headers=CHINESE).content))
    cells = "".join(workbook.read(name).decode() for name in workbook.namelist())
    assert "已答复" in cells


def test_the_table_of_issued_results_calls_no_answer_approved(office):
    answer(office)
    day = office.now.date().isoformat()
    office.now += timedelta(days=1)
    query = {"item": "proof", "from": day, "until": day}
    workbook = ZipFile(
        io.BytesIO(office.client.get("/work/granted/export.xlsx", params=query, headers=CHINESE).content)
    )
    cells = "".join(workbook.read(name).decode() for name in workbook.namelist())
    assert (SECRET in cells, "准予" in cells) == (True, False)


@pytest.mark.parametrize("query", ["lang=en", "text-size=large"])
def test_another_language_or_text_size_never_approves(office, query):
    """The page of a warning posts the approval again, and the warning may have gone since."""
    number = office.apply("proof")
    posted = PageForm(office.open(number).text, "acts").fields | TYPED | {"action": "accept_and_approve"}
    page = office.client.post(f"/cases/{number}/actions?{query}", data=posted)
    assert (page.status_code, SECRET in page.text) == (200, True)
    assert office.read_case(number)["case"]["status"] == "submitted"


def test_the_counters_receipt_names_no_approval_for_an_answer(office):
    number = office.apply("archive", situation="look")
    assert office.press(number, TYPED).status_code == 303
    office.act(number, "deliver", way="counter")
    [path] = set(re.findall(r"/cases/\d+/receipts/\d+", office.open(number).text))
    assert find_approvals(office.client.get(path, headers=CHINESE).raise_for_status().text) == []


def test_the_archive_records_a_receipt_and_no_approval(office):
    # the other tests' cases end on earlier days
    office.now = datetime(2026, 9, 15, 2, tzinfo=UTC)
    office.apply("filing")
    supervisor = replace(office.officer, roles=("officer", "supervisor"))
    page = browse(office, supervisor, "/department/archive?ended_from=2026-09-15&ended_until=2026-09-15").text
    query = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', page))
    batch = office.client.get("/department/archive/batch", params=query, headers=CHINESE)
    package = open_package(batch)
    transfer_list = ZipFile(io.BytesIO(batch.content)).read("transfer-list.csv").decode()
    assert package.record["outcome"] == "acknowledged"
    for text in (package.text, transfer_list, page.partition("<table")[2]):
        assert find_approvals(text) == []
        assert "已出具回执" in text
