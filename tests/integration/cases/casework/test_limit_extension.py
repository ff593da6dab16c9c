"""A supervisor extends a time limit once, as its service's rule allows. No recount loses the days, no lateness goes."""

import io
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from pypdf import PdfReader

from chassis.domain.working_days import WEEKDAYS, Weekdays
from cli.upgrade.deadline_replay import recount
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from services.cases.core import store
from services.cases.rules.workflow import automatic_changes, deadlines
from tests.support.cases.result_drafts import CHINESE, SUPERVISOR, Office, service
from tests.support.gateway.channels import session_of

TERMS = {"kind": "licence", "promised_days": 5, "statutory_days": 20}
ITEMS = [
    service("stall", name="摊位设置许可", **TERMS),
    service("fair", day_unit="calendar", **TERMS),
    service("rent", kind="benefit", statutory_days=20),
    service("food", kind="licence"),
    service("shop", kind="licence", extension_days=3, extension_rule="《市场主体登记管理条例》第十九条"),
]
REASON = "需要等待消防部门的现场核查意见"
BEFORE = ("2026-03-09", "2026-03-30")
AFTER = ("2026-03-23", "2026-04-13")


class WithHoliday(Weekdays):
    def is_working(self, day):
        return day != date(2026, 3, 18) and super().is_working(day)


class Desk(Office):
    note = REASON

    async def answer(self, call):
        if call.name == "rating.list_encounters":
            return {"items": []}
        if call.name == "notify.mark_cases_read":
            return 0
        return await super().answer(call)

    def accept(self, item="stall"):
        number = self.apply(item)
        self.act(number, "accept")
        return number

    def extend(self, item="stall"):
        number = self.accept(item)
        self.act(number, "extend_limit")
        return number

    def last_days(self, number):
        due = self.read_case(number)["case"]["due"]
        return due["on"], due["statutory_on"]

    def go_to(self, month, day):
        self.now = datetime(2026, month, day, 2, tzinfo=UTC)
        self.pass_time(self.now)

    def is_offered(self, number, actor=SUPERVISOR):
        return "extend_limit" in self.read_case(number, actor)["actions"]

    def events(self, number):
        return [entry["event"] for entry in self.history(number)]

    def read_notice(self, number):
        sequence = self.read_case(number)["notices"][-1]["sequence"]
        pdf = self.client.get(f"/cases/{number}/notices/{sequence}", headers=CHINESE).raise_for_status().content
        return "".join("".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf)).pages).split())

    def open_as_applicant(self, number):
        self.rpc.answers["identity.get_web_session"] = session_of("web", sub=self.citizen.subject)
        self.client.cookies.set("onehall_web", self.citizen.subject)
        return self.open(number).text


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database, ITEMS)


def test_the_page_asks_for_the_reason_and_the_applicant_reads_it_with_the_new_days(desk):
    number = desk.accept()
    assert desk.last_days(number) == BEFORE
    assert 'value="extend_limit"' in desk.open(number).text

    def post(**fields):
        posted = {"action": "extend_limit", "_version": "2", **fields}
        return desk.client.post(f"/cases/{number}/actions", data=posted, headers=CHINESE)

    assert "只能延期一次" in post().text
    for reason, error in (("", "请填写理由"), ("同意", "需要延期的原因")):
        assert error in post(sure="yes", **{"extend_limit.reason": reason}).text
    assert desk.last_days(number) == BEFORE
    for _ in range(2):
        assert post(sure="yes", **{"extend_limit.reason": REASON}).status_code == 303
    assert desk.last_days(number) == AFTER
    assert desk.history(number)[-1]["details"] == {
        "moved_by": "extension",
        "due_on": AFTER[0],
        "statutory_due_on": AFTER[1],
    }
    notice = desk.read_notice(number)
    for words in ("延长办理期限告知书", "第四十二条", "延长10个工作日", REASON, "2026年3月23日", "2026年4月13日"):
        assert words in notice
    page = desk.open_as_applicant(number)
    for words in ("办理期限已延长，最迟到2026年4月13日", "延长了办理期限", REASON):
        assert words in page


def test_the_rule_of_the_service_sets_the_longest_extension_and_the_notice_cites_it(desk):
    number, shorter = desk.accept("shop"), desk.accept("shop")
    for details, error in (({"days": 4}, "maximum"), ({"days": 0}, "minimum"), ({"rule": "别的规定"}, "/rule")):
        with pytest.raises(InvalidInput, match=error):
            desk.act(number, "extend_limit", **details)
    assert desk.act(number, "extend_limit")["due"]["statutory_on"] == "2026-03-19"
    assert desk.act(shorter, "extend_limit", days=1)["due"]["statutory_on"] == "2026-03-17"
    notice = desk.read_notice(number)
    assert "依照《市场主体登记管理条例》第十九条，经本机关负责人批准，办理期限延长3个工作日" in notice
    assert "行政许可法" not in notice


@pytest.mark.parametrize("item", ["food", "rent"])
def test_without_a_rule_the_supervisor_enters_the_days_and_the_rule(desk, item):
    number = desk.accept(item)
    before = desk.last_days(number)
    with pytest.raises(InvalidInput) as refused:
        desk.act(number, "extend_limit")
    assert [fault["pointer"] for fault in refused.value.faults] == ["/days", "/rule"]

    def post(days, rule):
        posted = {"action": "extend_limit", "_version": "2", "sure": "yes", "extend_limit.reason": REASON}
        posted |= {"extend_limit.days": days, "extend_limit.rule": rule}
        return desk.client.post(f"/cases/{number}/actions", data=posted, headers=CHINESE)

    page = post("五", "《某某条例》第八条")
    assert page.status_code == 422
    for kept in ('href="#days"', 'value="五"', 'value="《某某条例》第八条"', REASON):
        assert kept in page.text
    assert 'href="#rule"' in post("5", "").text
    assert desk.last_days(number) == before
    assert post("５", "《某某条例》第八条").status_code == 303
    assert desk.last_days(number)[0] == "2026-03-16"
    assert "依照《某某条例》第八条，经本机关负责人批准，办理期限延长5个工作日" in desk.read_notice(number)
    assert "某某条例" not in str(desk.history(number))


def test_an_extension_after_the_promised_day_names_the_new_last_day(desk):
    in_time, late = desk.extend(), desk.accept()
    assert "extended_to" not in desk.read_case(in_time)["case"]["due"]
    desk.go_to(3, 12)
    assert desk.act(late, "extend_limit")["due"]["extended_to"] == AFTER[1]


def test_only_a_supervisor_of_the_department_extends_and_only_with_a_reason(desk):
    number = desk.accept()
    officer = replace(SUPERVISOR, subject="olaf", roles=("officer",))
    clerk = Actor("carol", "hall", "hall", roles=("clerk", "supervisor"), department=SUPERVISOR.department)
    for actor in (officer, clerk, desk.citizen):
        assert not desk.is_offered(number, actor)
        with pytest.raises(NotPermitted):
            desk.act(number, "extend_limit", actor)
    with pytest.raises(InvalidInput):
        desk.given(note=" ").act(number, "extend_limit")
    desk.act(number, "claim", officer)
    assert desk.act(number, "extend_limit")["due"]["is_extended"]


def test_it_is_for_a_running_case_once_and_before_its_statutory_limit_has_passed(desk):
    suspended, late = desk.accept(), desk.accept()
    desk.act(suspended, "suspend", reason="hearing")
    refused = [desk.apply("stall"), desk.extend(), suspended]
    for number in refused:
        assert not desk.is_offered(number)
        with pytest.raises(ActionNotAllowed):
            desk.act(number, "extend_limit")
    desk.now = datetime(2026, 3, 30, 15, 59, tzinfo=UTC)
    assert desk.is_offered(late)
    # no timer has reported it yet
    desk.now = datetime(2026, 3, 30, 16, 0, tzinfo=UTC)
    assert not desk.is_offered(late)
    with pytest.raises(ActionNotAllowed):
        desk.act(late, "extend_limit")


def test_reminders_follow_the_new_days(desk):
    number = desk.accept()
    desk.go_to(3, 6)
    assert desk.act(number, "extend_limit")["due"]["state"] == "running"
    desk.go_to(3, 18)
    assert desk.events(number)[2:] == ["case.due-soon", "case.limit-moved"]
    desk.go_to(3, 23)
    assert desk.events(number)[4:] == ["case.due-soon"]
    desk.go_to(4, 13)
    assert "statutory" not in [entry.get("details", {}).get("limit") for entry in desk.history(number)]
    desk.go_to(4, 14)
    assert desk.history(number)[-1]["details"] == {"due_on": AFTER[1], "limit": "statutory"}


def test_a_broken_promise_stays_broken(desk):
    number = desk.accept()
    desk.go_to(3, 10)
    assert desk.act(number, "extend_limit")["due"]["state"] == "overdue"
    assert desk.last_days(number) == (BEFORE[0], AFTER[1])
    assert "due_on" not in desk.history(number)[-1]["details"]
    assert "承诺办结日期" not in desk.read_notice(number)
    desk.act(number, "suspend", reason="hearing")
    assert desk.act(number, "resume")["due"]["state"] == "overdue"
    assert desk.last_days(number) == (BEFORE[0], AFTER[1])


def test_a_limit_in_calendar_days_gains_ten_working_days(desk):
    assert desk.last_days(desk.accept("fair")) == ("2026-03-07", "2026-03-22")
    number = desk.extend("fair")
    assert desk.last_days(number) == ("2026-03-20", "2026-04-03")
    desk.act(number, "suspend", reason="hearing")
    desk.go_to(3, 5)
    desk.act(number, "resume")
    assert desk.last_days(number) == ("2026-03-23", "2026-04-06")


@pytest.mark.parametrize("interruption", ["suspension", "correction", "reopening"])
def test_the_days_survive_and_cannot_be_had_again(desk, interruption):
    number = desk.extend()
    if interruption == "suspension":
        desk.act(number, "suspend", reason="hearing")
        desk.go_to(3, 3)
        desk.act(number, "resume")
    elif interruption == "correction":
        desk.act(number, "request_correction")
        desk.go_to(3, 3)
        desk.act(number, "correct", desk.citizen)
    else:
        desk.act(number, "refuse")
        desk.go_to(3, 3)
        desk.act(number, "reopen")
    assert desk.last_days(number) == ("2026-03-24", "2026-04-14")
    assert not desk.is_offered(number)


def test_the_days_survive_a_new_calendar_another_region_and_a_replay(desk):
    number = desk.extend()
    case = desk.do(lambda tx: store.load_case(tx.session, number))
    procedure = desk.catalogue.get("stall").procedure
    options = {"procedure": procedure, "calendar": WithHoliday()}
    history = [(entry["event"], desk.now) for entry in desk.history(number)]
    for change in (
        automatic_changes.follow_calendar(case, desk.now, **options),
        automatic_changes.follow_region(case, desk.now, previous=WEEKDAYS, **options),
        recount(case, history, desk.now, rules=deadlines.RULES, **options),
    ):
        assert (change.case.due_on, change.case.statutory_due_on) == (date(2026, 3, 24), date(2026, 4, 14))
        assert change.events[0].moved_by == "-"
