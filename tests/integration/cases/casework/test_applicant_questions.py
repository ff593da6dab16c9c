"""Staff ask an applicant without a correction, and read the answer: pages and API, over a real PostgreSQL."""

import pytest
from sqlalchemy import text

from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.filters import EventFilter, matches
from services.cases.core.handling import assignable_officers
from services.cases.lists.my_cases.at_counter import get_counter
from services.cases.lists.my_cases.queries import list_by_state
from tests.support.cases.served_case import ServedCase
from tests.support.factories.sample_files import PDF, picture

pytestmark = pytest.mark.no_retry

QUESTION = "门牌号是2号还是12号？"
CLERK = Actor("carol", "web", roles=("clerk",))


class AskingOffice(ServedCase):
    def question(self, text=QUESTION, actor=None, **more):
        return self.api(actor or self.dan, "POST", "questions", json={"text": text, **more})

    def reply(self, text="12号", actor=None, **more):
        return self.api(actor or self.citizen, "POST", "answer", json={"text": text, **more})

    def add_photo(self, actor=None):
        return self.api(actor or self.citizen, "POST", "answer/photos", files={"file": ("door.png", picture("PNG"))})

    def thread(self):
        return [(each["actor"], each["note"]) for each in self.api(self.dan, "GET", "questions").json()["items"]]

    def case(self):
        return self.call("get_case_file", self.number, actor=self.dan)["case"]


@pytest.fixture
def office(cases_database):
    return AskingOffice(cases_database)


def test_a_question_stops_no_clock_and_leaves_the_correction(office):
    before = office.case()
    office.question()
    changed = {key for key, value in office.case().items() if value != before.get(key)}
    assert changed == {"sequence", "question", "tasks"}
    office.reply()
    assert office.act("claim")["question"] == "answered"
    assert "question" not in office.act("request_correction")


@pytest.mark.parametrize(
    ("is_asked", "reply", "mark"), [(False, "12号", "answered"), (False, None, None), (True, "12号", "asked")]
)
def test_the_reply_to_a_correction_is_a_new_answer_but_closes_no_question(office, is_asked, reply, mark):
    office.act("request_correction")
    if is_asked:
        office.question()
    office.call("act_on_case", office.number, "correct", reply, None, {}, "*")
    assert office.case().get("question") == mark


def test_an_answer_by_phone_is_not_shown_as_a_visit_to_the_counter(office):
    office.question()
    office.call(
        "answer_question", office.number, "12号", actor=Actor("carol", "hall", channel="hall", roles=("clerk",))
    )
    for reader, label in ((office.citizen, ">工作人员代录</span>"), (office.dan, "· 工作人员代录")):
        shown = office.page(reader).text
        assert label in shown
        assert "大厅窗口" not in shown


def test_an_open_question_is_a_to_do_at_home_and_at_the_counter(office):
    office.question()
    assert [each["kind"] for each in office.do(list_by_state)["waiting"]] == ["question"]
    visit = Actor(office.citizen.subject, "hall", channel="hall", act="carol")
    assert [each["next"] for each in office.do(get_counter, actor=visit)] == ["answer"]
    office.call("answer_question", office.number, "12号", actor=visit)
    assert office.do(list_by_state)["waiting"] == []


def test_its_events_have_no_text_and_reach_only_who_names_them(office):
    office.question()
    office.reply()
    with office.database.transaction() as session:
        rows = session.execute(text("SELECT * FROM outbox WHERE routing_key LIKE 'question.%'")).all()
    assert {row.routing_key.split(".")[1] for row in rows} == {"asked", "answered"}
    for row in rows:
        assert not any(form in str(row) for form in ("号", "u53f7"))
        assert not matches(EventFilter().patterns, row.routing_key)
        assert matches(EventFilter(types=("question.asked", "question.answered")).patterns, row.routing_key)


def test_who_works_on_the_case_asks_and_any_clerk_enters_an_answer(office):
    office.act("claim")
    stranger = Actor("nobody", "web")
    assert [office.question(actor=each).status_code for each in (office.eve, office.citizen, stranger)] == [
        403,
        403,
        404,
    ]
    office.question()
    assert office.reply(actor=stranger).status_code == office.add_photo(CLERK).status_code == 404
    office.page(CLERK, "/answer", data={"reply.text": "<b>12</b>", "_question": office.case()["sequence"]})
    shown = office.page(office.citizen).text
    assert "工作人员代录" in shown
    assert "&lt;b&gt;12" in shown


def test_a_system_asks_on_the_cases_that_it_has(office):
    system = Actor("system", "system", department=office.department, scopes=("cases", WORK_SCOPE))
    by = {"actor": system, "official": {"id": "7", "name": "王"}}
    office.do(assignable_officers.remember, actor=system)
    assert office.question(**by).status_code == 403
    office.act("assign", to="system")
    office.question(**by)
    office.reply(**by)
    assert office.thread() == [("officer", QUESTION), ("officer", "12号")]


def test_bad_input_and_second_presses_add_nothing(office):
    assert office.reply().status_code == office.add_photo().status_code == 409
    for send in (office.question, office.reply):
        assert [send(each).status_code for each in (" ", "长" * 2001, "好", "好")] == [422, 422, 204, 204]
    assert office.thread() == [("officer", "好"), ("citizen", "好")]
    assert [office.question(str(n)).status_code for n in range(10)] == [204] * 9 + [422]


def test_an_answer_that_comes_too_late_stays_on_the_page(office):
    office.question()
    form = {"_question": office.case()["sequence"], "reply.text": "是十二号"}
    office.question("几单元？")
    outdated = office.page(office.citizen, "/answer", data=form)
    office.act("not_accept")
    ended = office.page(office.citizen, "/answer", data=form)
    assert [(each.status_code, "是十二号" in each.text) for each in (outdated, ended)] == [(412, True), (409, True)]
    assert office.question().status_code == 409


def test_a_photo_is_private_until_the_answer_and_then_stays(office):
    office.question()
    refused = office.page(
        office.citizen, "/answer", data={"reply.text": "是十二号"}, files={"_files": ("lease.pdf", PDF)}
    )
    assert (refused.status_code, "是十二号" in refused.text) == (422, True)
    wrong, kept, _ = (f"/documents/{office.add_photo().json()['id']}" for _ in range(3))
    assert office.add_photo().status_code == 422
    office.api(office.citizen, "DELETE", wrong).raise_for_status()
    assert office.api(office.dan, "GET", kept).status_code == 404
    assert office.api(office.dan, "GET", "questions").json()["unsent_photos"] == []
    office.reply(None).raise_for_status()
    assert office.api(office.dan, "GET", kept).status_code == 200
    assert office.api(office.citizen, "DELETE", kept).status_code == 409
    assert office.page(office.dan).text.count('alt="door.png"') == 2


def test_an_answer_takes_a_photo_as_large_as_a_phone_makes_it(office):
    office.question()
    photo = ("door.jpg", picture("JPEG") + bytes(2_000_000))
    answer = {"reply.text": "12号", "_question": office.case()["sequence"]}
    assert office.page(office.citizen, "/answer", data=answer, files={"_files": photo}).status_code == 303
    assert 'alt="door.jpg"' in office.page(office.dan).text


def test_the_applicant_reads_the_open_question_before_the_answered_ones(office):
    office.question()
    office.reply()
    office.question("几单元？")
    hers, theirs = office.page(office.citizen).text, office.page(office.dan).text
    assert hers.index("几单元？") < hers.index("发送回复") < hers.index(QUESTION)
    assert theirs.index(QUESTION) < theirs.index("几单元？")


@pytest.mark.parametrize(
    ("button", "after"),
    [
        ({"_ask": "1"}, ("submitted", "asked")),
        ({"sure": "yes"}, ("correction_requested", None)),
        ({}, ("submitted", None)),
    ],
)
def test_a_correction_without_a_tick_warns_and_offers_a_question(office, button, after):
    form = {"action": "request_correction", "note": QUESTION, "_version": "1"}
    assert "改为询问申请人" in office.page(office.dan, "/actions", data=form).text
    assert office.case()["sequence"] == 1
    office.page(office.dan, "/actions", data=form | {"_confirmed": "nothing-listed"} | button)
    assert (office.case()["status"], office.case().get("question")) == after
