"""After a "no", people hold a dated document that says where to go. A late acceptance gains no days."""

import io
from dataclasses import replace
from datetime import timedelta

import pytest
from pypdf import PdfReader

from chassis.domain import places_file
from gateway.i18n import CATALOGUES
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound
from services.cases.casework.progress.standing import list_standing
from services.cases.city.cross_region.city_directory import Places
from services.cases.diagnostics import missing_reviewers
from services.notify.domain import Form
from services.notify.rendering import CaseState, Topic, render_as
from tests.support.cases.result_drafts import CHINESE, Office, service
from tests.support.cases.served_case import claims_of
from tests.support.checks.case_packages import open_package
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import bearer

TERMS = {"promised_days": 10, "statutory_days": 20}
VISIT = {"name": "到场", "by": "applicant", "in_person": True}
ITEMS = [
    service("rent", name="租房补贴申领", documents={"lease": {"name": "租赁合同", "required": False}}),
    service("stall", name="摊位设置许可", kind="licence", **TERMS),
    service("imported", guide={"phone": "020-55550101、020-55550102"}),
    service("visit", kind="licence", handling="visit", steps=[VISIT, "审批"], **TERMS),
    service("tax", review_first=True, **TERMS),
    service("delegated", authority="public-security", **TERMS),
]
KNOWN = Places.of(places_file.read(places_file.SHIPPED_FILE))
OFFICE = ("market-regulation", "511602")
UNKNOWN = replace(KNOWN, issuers=KNOWN.issuers | {OFFICE: replace(KNOWN.issuers[OFFICE], reviewer=None)})
NAMED = "向广安市广安区人民政府申请行政复议"
SENDER = Actor("notify", "notify", scopes=("contacts",))


class Desk(Office):
    places = KNOWN
    note = "摊位不在本区"
    marked_read = ()

    async def answer(self, call):
        if call.name == "rating.list_encounters":
            return {"items": []}
        if call.name == "notify.mark_cases_read":
            self.marked_read = list(call.args[0])
            return 0
        return await super().answer(call)

    def end(self, action, item="stall"):
        number = self.apply(item)
        self.act(number, action)
        return number

    def sign_in_as_citizen(self, channel="web"):
        self.rpc.answers["identity.get_web_session"] = session_of(channel, sub=self.citizen.subject)
        self.client.cookies.set(f"onehall_{channel}", self.citizen.subject)

    def read_notice(self, number):
        """Return the text of the newest notice's PDF."""
        sequence = self.read_case(number)["notices"][-1]["sequence"]
        pdf = self.client.get(f"/cases/{number}/notices/{sequence}", headers=CHINESE).raise_for_status().content
        return "".join("".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf)).pages).split())

    def read_remedy(self, number):
        return "".join(self.printed(number)["parts"][-1]["lines"])

    def wait(self, days):
        self.now += timedelta(days=days)

    def accept(self, number):
        due = self.act(number, "accept")["due"]
        return due["on"], due["statutory_on"]


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database, ITEMS)


def test_a_refusal_keeps_the_authority_of_its_day_in_document_page_email_and_letter(desk):
    number = desk.end("accept_and_refuse")
    desk.places = UNKNOWN
    assert NAMED in desk.read_remedy(number)
    assert "https://review.example.org/" in desk.read_remedy(number)
    desk.sign_in_as_citizen()
    assert NAMED in desk.open(number).text
    assert NAMED in desk.open(f"{number}/result").text
    remedy = desk.do(list_standing, [number], actor=SENDER)[number]["remedy"]
    topic = Topic("case.refused", number, "stall", case_state=CaseState("closed", remedy=remedy))
    own = {"subject": "结果", "body": "已有结果"}
    for form, count in ((Form.MAIL, 1), (Form.PAPER, 1), (Form.SHORT, 0)):
        for template in (None, own):
            assert render_as(form, topic, "zh-Hans", {}, "", "", template, True).body.count(NAMED) == count


def test_an_unknown_authority_is_not_guessed_and_is_reported(desk, monkeypatch):
    desk.places = UNKNOWN
    remedy = desk.read_remedy(desk.end("accept_and_refuse"))
    assert "六十日内申请行政复议" in remedy
    assert "0826-5550120" in remedy
    assert NAMED in desk.read_remedy(desk.end("accept_and_refuse", "delegated"))
    monkeypatch.setattr(missing_reviewers, "is_demo", lambda: False)
    (before,) = missing_reviewers.find(desk.catalogue, UNKNOWN)
    (after,) = missing_reviewers.find(desk.catalogue, KNOWN)
    assert before.values["count"] == after.values["count"] + 1


def test_the_guide_supplies_the_phone_that_the_directory_lacks(desk):
    desk.places = replace(UNKNOWN, offices=(), halls={})
    number = desk.end("not_accept", "imported")
    assert desk.read_case(number)["contacts"]["office"]["phone"] == "020-55550101"
    assert "请致电020-55550101询问" in desk.read_notice(number)


def test_an_acceptance_without_last_days_names_the_awaited_step(desk):
    assert "您完成“到场”后，才计算办理时限" in desk.read_notice(desk.end("accept", "visit"))


def test_a_late_acceptance_says_that_the_awaited_step_pauses_the_limit(desk):
    number = desk.apply("visit")
    desk.wait(21)
    desk.act(number, "accept")
    notice = desk.read_notice(number)
    assert "依法视为受理日期2026年3月2日" in notice
    assert "现暂停计时，您完成“到场”后继续计算" in notice
    assert "才计算" not in notice


def test_review_first_offers_no_direct_suit(desk):
    remedy = desk.read_remedy(desk.end("accept_and_refuse", "tax"))
    assert "十五日内" in remedy
    assert "六个月" not in remedy


def test_a_revocation_names_the_authority(desk):
    number = desk.end("accept_and_approve", "tax")
    desk.call("revoke_result", number, "error", "录入有误", actor=desk.officer)
    desk.sign_in_as_citizen()
    assert NAMED in desk.open(number).text


def test_a_non_acceptance_has_a_document_that_a_reopening_withdraws(desk):
    number = desk.end("not_accept")
    desk.wait(1)
    text = desk.read_notice(number)
    for words in ("不予受理决定书", "陈大山", "摊位不在本区", NAMED, "2026年3月2日", "未加盖电子印章"):
        assert words in text
    with pytest.raises(NotFound):
        desk.call("get_notice", number, 2, actor=Actor("stranger", "web"))
    with pytest.raises(NotFound):
        desk.call("get_notice", number, 1)
    desk.sign_in_as_citizen()
    assert NAMED in desk.open(number).text
    desk.act(number, "reopen")
    assert "已于2026年3月3日重新办理" in desk.read_notice(number)
    assert NAMED not in desk.open(number).text


def test_closed_cases_leave_their_news_to_the_next_count(desk):
    refused = [desk.end("accept_and_refuse") for _ in range(2)]
    desk.sign_in_as_citizen()
    for number in refused:
        desk.open(number)
    assert not desk.marked_read
    desk.client.get("/cases").raise_for_status()
    assert desk.marked_read == refused


def test_a_kiosk_prints_a_notice_and_saves_none(desk):
    number = desk.end("not_accept")
    desk.sign_in_as_citizen("kiosk")
    page = desk.client.get(f"/kiosk/cases/{number}", headers=CHINESE).text
    path = f"/kiosk/print/notices/{number}/2"
    assert f'action="{path}"' in page
    assert NAMED in page
    assert 'href="https://review.example.org/"' not in page
    assert "data:image/png" in desk.client.post(path, data={"acting": ""}).text
    assert desk.client.get(f"/kiosk/cases/{number}/notices/2").status_code == 303


def test_a_request_lists_everything_and_the_case_file_has_each_notice(desk):
    number = desk.apply("rent")
    missing = [{"document": "lease", "reason": "expired"}, {"field": "full_name"}, {"text": "现场照片"}]
    desk.act(number, "request_correction", missing=missing)
    text = desk.read_notice(number)
    for words in ("补正告知书", "1.租赁合同（已经过期）", "2.姓名", "3.现场照片", "2026年3月16日"):
        assert words in text
    desk.act(number, "withdraw", desk.citizen)
    headers = bearer(**claims_of(desk.officer)) | CHINESE
    package = open_package(desk.client.get(f"/api/v1/cases/{number}/package", headers=headers))
    assert "现场照片" in package.read("notices/2.pdf")


def test_a_decision_in_one_step_keeps_its_acceptance_and_says_so_in_the_event(desk):
    number = desk.end("accept_and_approve", "tax")
    assert "受理通知书" in desk.read_notice(number)
    events = desk.sql("SELECT CAST(to_jsonb(outbox) AS text) FROM outbox WHERE subject = :n AND sequence = 2", n=number)
    assert "case.accepted" in events[0]
    assert "approved" in events[0]


@pytest.mark.parametrize(
    ("item", "days", "promised", "statutory"),
    [
        ("stall", 7, "2026-03-23", "2026-04-06"),
        ("stall", 8, "2026-03-16", "2026-03-30"),
        ("stall", 21, "2026-03-24", "2026-03-30"),
        ("stall", 28, "2026-03-31", "2026-03-30"),
        ("stall", 40, "2026-04-13", "2026-03-30"),
        ("tax", 21, "2026-04-06", "2026-04-20"),
    ],
)
def test_a_licence_that_is_accepted_late_gains_no_days(desk, item, days, promised, statutory):
    number = desk.apply(item)
    desk.wait(days)
    assert desk.accept(number) == (promised, statutory)
    assert "case.limit-moved" not in [entry["event"] for entry in desk.history(number)]


@pytest.mark.parametrize(("asked_after", "deemed_on"), [(7, "2026-03-12"), (8, "2026-03-02")])
def test_only_a_timely_request_begins_the_five_days_again(desk, asked_after, deemed_on):
    number = desk.apply("stall")
    desk.wait(asked_after)
    desk.act(number, "request_correction")
    desk.wait(3)
    desk.act(number, "correct", desk.citizen)
    desk.wait(14)
    assert desk.read_case(number)["deemed_on"] == deemed_on
    assert "可能构成程序违法" in desk.open(number).text


def test_a_late_request_does_not_pause_the_statutory_limit(desk):
    number = desk.apply("stall")
    desk.wait(8)
    desk.act(number, "request_correction")
    desk.wait(7)
    desk.act(number, "correct", desk.citizen)
    assert desk.accept(number) == ("2026-03-18", "2026-03-30")


def test_a_reopening_begins_the_five_days_again(desk):
    number = desk.end("not_accept")
    desk.wait(21)
    desk.act(number, "reopen")
    assert "deemed_on" not in desk.read_case(number)
    desk.wait(14)
    assert desk.accept(number)[1] == "2026-04-20"
    assert "依法视为受理日期2026年3月23日" in desk.read_notice(number)


def test_a_translation_says_so_before_it_introduces_its_content(desk):
    printed = desk.call("download_result", desk.end("accept_and_approve", "tax"), "en") | {"has_seal": True}
    note, opening = template_data(printed, CATALOGUES["en"], "https://hall.example")["lines"]
    assert note.startswith("This is a translation")
    assert opening.endswith(":")
