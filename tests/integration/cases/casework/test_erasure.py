"""Two officers can erase a file or a text. It is gone everywhere, and the gap is named."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest
import yaml

from chassis.domain.text_placeholders import ERASED
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from services.cases.lists import worklist
from tests.support.cases.driver import CLERK, OFFICER, SUPERVISOR, Driver
from tests.support.cases.erasures import ask, colleague_of, erase, find_key
from tests.support.cases.joint import INSURANCE, OFFICERS, REGISTRATION, Birth
from tests.support.cases.result_drafts import CHINESE, Office, service
from tests.support.cases.second_officer import Department
from tests.support.cases.served_case import FAILED, ServedCase, claims_of
from tests.support.cases.step_rules import SOURCE
from tests.support.checks.case_packages import open_package
from tests.support.factories.sample_files import picture
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import bearer

SECRET = "邻居王五患有肺结核"
ITEMS = [service("rent", name="租房补贴申领", documents={"lease": {"name": "租赁合同", "required": False}})]


class Desk(Office):
    note = None

    def apply_with_card(self):
        number = self.apply("rent")
        self.sub = self.citizen.subject
        return number, self.send(picture(), f"cases/{number}", "王五.png", "lease").raise_for_status().json()["id"]

    def sign_in(self, actor):
        self.rpc.answers["rating.list_encounters"] = {"items": []}
        self.rpc.answers["notify.mark_cases_read"] = 0
        self.rpc.answers["identity.get_web_session"] = session_of("web", **claims_of(actor))
        self.client.cookies.set("onehall_web", actor.subject)

    def post(self, number, **fields):
        return self.client.post(f"/cases/{number}/erasures", data=fields, headers=CHINESE, follow_redirects=True)


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database, ITEMS)


def list_to_erase(driver, officer):
    work = driver.do(worklist.list_work, "to-erase", None, 100, None, actor=officer)
    assert work["counts"]["to-erase"] == len(work["items"])
    return [case["number"] for case in work["items"]]


def test_a_file_of_an_ended_case_is_erased_on_the_pages_and_leaves_a_gap(desk):
    number, file = desk.apply_with_card()
    desk.approve_anyway(number, action="accept_and_approve")
    issued = desk.printed(number)
    desk.sign_in(desk.officer)
    assert f"/cases/{number}/erasures" in desk.open(number).text
    assert f"?target=file.{file}" in desk.open(f"{number}/erasures").text
    assert "请选择原因" in desk.post(number, _target=f"file.{file}").text
    assert 'value="confirm"' not in desk.post(number, _target=f"file.{file}", reason="other-person").text

    colleague = colleague_of(desk.officer)
    desk.sign_in(colleague)
    assert "有清除文件或文字的请求待确认" in desk.open(number).text
    page = desk.open(f"{number}/erasures").text
    assert f"/documents/{file}/pages/1" in page
    assert "未撤销的办理结果、其他申请中复用的副本和备份仍会保留" in page
    assert desk.client.get(f"/documents/{file}/small").status_code == 200
    (request,) = desk.call("get_erasures", number, actor=colleague)["erasures"]
    for _ in range(2):
        assert "已清除。" in desk.post(number, does="confirm", request=request["id"]).text
    assert desk.post(number, does="keep", request=request["id"]).status_code == 409

    for reader in (colleague, desk.citizen):
        desk.sign_in(reader)
        page = desk.open(number).text
        assert page.count("“租赁合同”的文件") == page.count("含有他人的个人信息") == 1
        assert "王五" not in page
        for view in ("", "/small", "/pages/1"):
            assert desk.client.get(f"/documents/{file}{view}").status_code == 404
    assert desk.printed(number) == issued
    package = open_package(desk.client.get(f"/api/v1/cases/{number}/package", headers=bearer(**claims_of(colleague))))
    (gap,) = package.record["erasures"]
    assert (gap["asked_by"]["account"], gap["confirmed_by"]["account"]) == (desk.officer.subject, colleague.subject)
    assert "含有他人的个人信息" in package.text
    assert "提交的一个文件已于" in package.text
    assert "王五" not in package.text + str(package.record)


def test_the_bytes_leave_the_store_although_a_gateway_dies_while_removing_them(desk):
    number, file = desk.apply_with_card()
    erase(desk, number, f"file.{file}")
    while desk.call("take_unwanted", actor=Actor("system", "onehall")):
        pass
    assert file in desk.objects
    desk.now += timedelta(hours=1)
    for _ in desk.sql("SELECT id FROM attachments WHERE checking_until IS NOT NULL"):
        desk.work()
    assert file not in desk.objects
    assert desk.sql("SELECT id FROM attachments WHERE number = :number", number=number) == []


def test_it_takes_two_officers_of_the_department(cases_database):
    driver = Driver(cases_database)
    number = driver.file()
    file = driver.upload({"number": number}, "identity-card")
    with pytest.raises(InvalidInput):
        driver.call("request_erasure", number, f"file.{file}", "", actor=OFFICER)
    with pytest.raises(ActionNotAllowed):
        ask(driver, driver.file(), f"file.{file}")
    request = ask(driver, number, f"file.{file}", SUPERVISOR)
    assert number in list_to_erase(driver, OFFICER)
    assert number not in list_to_erase(driver, OFFICERS["medical-insurance"])
    for actor in (
        SUPERVISOR,
        replace(SUPERVISOR, client="hall", channel="hall"),
        CLERK,
        driver.citizen,
        OFFICERS["medical-insurance"],
        replace(OFFICER, represents=(driver.citizen.subject,)),
        Actor("own-system", "own-system", department=OFFICER.department, scopes=("cases:work",)),
    ):
        with pytest.raises((NotFound, NotPermitted)):
            driver.call("confirm_erasure", number, request, actor=actor)
    driver.call("drop_erasure", number, request, actor=OFFICER)
    with pytest.raises(ActionNotAllowed):
        driver.call("confirm_erasure", number, request, actor=OFFICER)
    assert number not in list_to_erase(driver, OFFICER)
    assert driver.call("get_attachment", file)["id"] == file

    erase(driver, number, f"file.{file}")
    with pytest.raises(CaseChanged):
        driver.act(number, "accept", versions=[1])


def test_the_photo_of_a_certificate_stays_although_it_was_issued_after_the_request(cases_database):
    driver = Driver(cases_database)
    number = driver.file()
    photo = driver.upload({"number": number}, "photo", name="me.png", media_type="image/png")
    request = ask(driver, number, f"file.{photo}")
    driver.act(number, "accept")
    driver.act(number, "approve")
    with pytest.raises(ActionNotAllowed, match="printed"):
        driver.call("confirm_erasure", number, request, actor=SUPERVISOR)


def test_a_shared_file_stays_until_each_part_has_erased_it(cases_database):
    birth = Birth(cases_database)
    birth.file()
    file = birth.upload({"joint": birth.number}, "parents-identity-cards")
    unshared = birth.upload({"joint": birth.number}, "household-register")
    first, second = (birth.parts()[item]["number"] for item in (REGISTRATION, INSURANCE))
    insurer = OFFICERS["medical-insurance"]
    with pytest.raises(ActionNotAllowed):
        ask(birth, second, f"file.{unshared}", insurer)

    birth.call("drop_erasure", first, erase(birth, first, f"file.{file}"), actor=OFFICER)
    assert second not in list_to_erase(birth, insurer)
    erase(birth, first, f"file.{file}")
    assert second in list_to_erase(birth, insurer)
    (proposal,) = birth.call("get_erasures", second, actor=insurer)["erasures"]
    with pytest.raises(ActionNotAllowed):
        birth.call("confirm_erasure", second, proposal["id"], actor=insurer)
    assert birth.call("get_attachment", file, actor=insurer)["id"] == file
    assert birth.history(first)[-1]["event"] == "case.submitted"

    erase(birth, second, f"file.{file}", insurer)
    for number in (first, second):
        assert birth.history(number)[-1]["details"]["erased"]["document"] == "parents-identity-cards"
    erase(birth, first, f"file.{unshared}")
    for erased in (file, unshared):
        with pytest.raises(NotFound):
            birth.call("get_attachment", erased)


def test_a_text_leaves_history_notice_notes_and_search_and_the_case_goes_on(desk):
    number = desk.apply("rent")
    desk.act(number, "request_correction", note=SECRET, missing=[{"text": f"{SECRET}的证明"}])
    for note in (SECRET, SECRET, "已电话联系"):
        desk.call("add_note", number, note, actor=desk.officer)
    page = desk.open(f"{number}/erasures?target={find_key(desk, number, SECRET)}").text
    assert "将一并清除" in page
    assert "须另行清除" in page

    erase(desk, number, find_key(desk, number, SECRET))
    assert len(desk.history(number)) == 2, "the applicant learns nothing of internal notes"
    erase(desk, number, "entry.2")

    for table in ("case_history", "case_notes", "erasures"):
        rows = desk.sql(f"SELECT to_json({table}) FROM {table} WHERE number = :number", number=number)  # noqa: S608
        assert "王五" not in str(rows)
    words = desk.sql("SELECT words FROM case_notes WHERE number = :number ORDER BY id", number=number)
    assert list(map(bool, words)) == [False, False, True]
    assert desk.sql("SELECT count(content) FROM case_texts WHERE number = :number", number=number) == [1]
    assert [note["text"] for note in desk.read_case(number)["notes"]] == [ERASED, ERASED, "已电话联系"]
    notice = desk.call("get_notice", number, 2)
    assert notice["note"] == notice["missing"][0]["text"] == desk.history(number)[1]["note"] == ERASED
    desk.sign_in(desk.citizen)
    assert ERASED in desk.open(number).text

    desk.act(number, "correct", desk.citizen, note="已补交")
    desk.approve_anyway(number, action="accept_and_approve")
    export = desk.call("export_case", number, True, actor=desk.officer)
    assert "王五" not in json.dumps(export, ensure_ascii=False)
    assert [gap["place"]["kind"] for gap in export["record"]["erasures"]] == ["entry"]
    assert [gap["place"]["kind"] for gap in export["internal"]["erasures"]] == ["note"]


def test_an_issued_refusal_keeps_its_reason(desk):
    number = desk.apply("rent")
    desk.act(number, "accept_and_refuse", note=SECRET)
    issued = desk.printed(number)
    assert (
        "已出具的办理结果中也有这段文字" in desk.open(f"{number}/erasures?target={find_key(desk, number, SECRET)}").text
    )
    erase(desk, number, find_key(desk, number, SECRET))
    assert SECRET not in str(desk.history(number))
    assert SECRET in str(issued)
    assert desk.printed(number) == issued


def test_a_question_and_its_opinion_are_erased_separately(cases_database):
    office = Department(cases_database)
    number = office.file()
    list_to_erase(office, office.colleague)
    asked = (number, office.colleague.subject, SECRET, "2026-03-03")
    opinion = office.call("ask_for_opinion", *asked, actor=office.officer)
    office.call("give_opinion", number, opinion, "属实", actor=office.colleague)
    for text, left in ((SECRET, "属实"), ("属实", ERASED)):
        erase(office, number, find_key(office, number, text))
        (shown,) = office.read_case(number)["opinions"]
        assert (shown["question"], shown["answer"]) == (ERASED, left)


def test_a_request_to_reopen_loses_its_text_with_its_entry_and_ends_without_one(cases_database):
    office = Department(cases_database)
    number = office.approve()
    office.call("ask_second_officer", number, "reopen", None, SECRET, "*", actor=office.officer)
    erase(office, number, find_key(office, number, SECRET))
    assert office.request_of(number, office.colleague) is None
    assert office.sql("SELECT at FROM case_file_changes WHERE number = :number", number=number), "archives learn of it"

    reopening = office.call("ask_second_officer", number, "reopen", None, SECRET, "*", actor=office.officer)
    request = ask(office, number, find_key(office, number, SECRET))
    office.call("confirm_for_colleague", number, reopening["id"], actor=office.colleague)
    office.call("confirm_erasure", number, request, actor=office.colleague)
    assert office.history(number)[-1]["details"]["erased"]["event"] == "case.reopened"
    assert office.sql("SELECT count(content) FROM case_texts WHERE number = :number", number=number) == [0]


def test_the_request_of_an_officer_who_has_left_must_be_made_again(desk):
    number, file = desk.apply_with_card()
    gone = replace(desk.officer, subject=f"gone-{number}")
    request = ask(desk, number, f"file.{file}", gone)
    desk.sql("INSERT INTO staff_posts (account, roles, changed_at) VALUES (:gone, '{}', now())", gone=gone.subject)
    with pytest.raises(ActionNotAllowed, match="lapsed"):
        desk.call("confirm_erasure", number, request, actor=desk.officer)
    desk.sign_in(desk.officer)
    page = desk.open(f"{number}/erasures").text
    assert 'value="confirm"' not in page
    assert 'value="ask"' in page
    erase(desk, number, f"file.{file}")
    assert desk.client.get(f"/documents/{file}").status_code == 404


@pytest.fixture
def inspected(cases_database):
    """A case whose inspection is recorded as not passed, and is not finished yet."""
    inspection = yaml.safe_load(SOURCE)["steps"][0] | {"not_passed": {"if": {"passed": False}}}
    office = ServedCase(cases_database, steps=[inspection, "审批"])
    office.act("accept")
    office.record(office.dan).raise_for_status()
    office.upload(office.dan, "inspect").raise_for_status()
    return office


def test_the_reason_for_overriding_a_warning_leaves_the_case_file_with_its_note(inspected):
    number = inspected.number
    inspected.act("finish_step")
    inspected.act("approve", confirmed=["not-passed", "unverified", "print-reason"], confirmed_reason=SECRET)
    erase(inspected, number, find_key(inspected, number, SECRET))
    export = inspected.call("export_case", number, True, actor=inspected.dan)
    assert export["record"]["results"][0]["grounds"]["reason"] == ERASED
    assert SECRET not in str(export)
    assert [gap["place"]["kind"] for gap in export["record"]["erasures"]] == ["approval-reason"]
    assert "仍予批准的理由" in inspected.page(inspected.dan, "/erasures").text


def test_a_finished_record_loses_its_text_and_keeps_its_finding(inspected):
    number = inspected.number
    targets = inspected.call("get_erasures", number, actor=inspected.dan)["targets"]
    assert FAILED["defects"] not in str(targets), "it could change between the request and the confirmation"
    inspected.act("finish_step")
    erase(inspected, number, find_key(inspected, number, FAILED["defects"]))
    (record,) = inspected.api(inspected.dan, "GET", "steps").json()["items"]
    assert record["form"] == {"passed": False, "defects": ERASED}
    assert "环节记录" in inspected.page(inspected.dan, "/erasures").text
    with pytest.raises(InvalidInput, match="confirm"):
        inspected.act("approve", confirmed=["unverified"])


def test_an_erased_document_and_photo_of_an_accepted_case_are_missing_again(cases_database):
    driver = Driver(cases_database)
    number = driver.file()
    card = driver.upload({"number": number}, "identity-card")
    photo = driver.upload({"number": number}, "photo", name="me.png", media_type="image/png")
    driver.act(number, "accept")
    for file in (card, photo):
        erase(driver, number, f"file.{file}")
    assert "identity-card" in driver.read_case(number)["documents"]["missing"]
    with pytest.raises(InvalidInput, match="photo"):
        driver.given(supplies=()).act(number, "approve")
