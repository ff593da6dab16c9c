"""An officer asks for an opinion and keeps the case: over a real PostgreSQL."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.casework.consultations import commands as opinions
from services.cases.casework.consultations import queries as opinion_queries
from services.cases.core import store
from services.cases.core.handling import notes
from services.cases.documents.requirements import queries as documents
from services.cases.lists import next_case, worklist
from services.cases.lists import queries as lists
from tests.support.cases.driver import CLERK, NOW
from tests.support.cases.second_officer import Department

UNTIL = "2026-03-03"
OTHERS = "market-regulation"


class ConsultingOffice(Department):
    """An office with an open case, on which another department or a colleague is asked for an opinion."""

    def __init__(self, database):
        super().__init__(database)
        self.expert = self.appoint(department=OTHERS)
        for each in (self.approver, self.colleague, self.expert):
            self.work(each)
        self.number = self.file(at=NOW)

    def work(self, officer, shown=None):
        return self.do(worklist.list_work, shown, None, None, officer.subject[:4], actor=officer, at=NOW)

    def ask(self, to=OTHERS, question="Is there a licence?", until=UNTIL):
        return self.do(opinions.ask, self.number, to, question, until, actor=self.approver, at=NOW)

    def give(self, opinion, actor=None, answer="There is none."):
        self.do(opinions.give, self.number, opinion, answer, actor=actor or self.expert, at=NOW)

    def seen_by(self, actor):
        return self.read_case(self.number, actor, at=NOW).get("opinions", [])

    def case(self):
        with self.database.transaction() as session:
            return store.load_case(session, self.number)

    def notices(self):
        """Return the notices about the case: the type, the department and the account."""
        found = text("SELECT body FROM outbox WHERE routing_key LIKE 'work.opinion%' AND body LIKE :number ORDER BY id")
        with self.database.transaction() as session:
            bodies = session.execute(found, {"number": f"%{self.number}%"}).scalars()
            return [(each.type, each.data.department, each.data.account) for each in map(Envelope.from_json, bodies)]

    def pass_day(self, opinion):
        due = Due(opinion, NOW, {"number": self.number})
        self.do(opinions.expire, due, actor=SYSTEM, at=NOW + timedelta(days=8))


@pytest.fixture
def office(cases_database):
    return ConsultingOffice(cases_database)


def test_a_question_changes_neither_the_case_nor_its_clock_nor_who_has_it(office):
    office.act(office.number, "claim", office.approver, at=NOW)
    before = office.case()
    office.give(office.ask())
    assert office.case() == before


def test_another_department_reads_the_case_until_it_has_answered(office):
    with pytest.raises(NotFound):
        office.read_case(office.number, office.expert, at=NOW)
    opinion = office.ask()
    [request] = office.seen_by(office.expert)
    assert (request["question"], request["may_give"], request["may_end"]) == ("Is there a licence?", True, False)
    office.give(opinion)
    with pytest.raises(NotFound):
        office.read_case(office.number, office.expert, at=NOW)
    [given] = office.seen_by(office.approver)
    assert (given["answer"], given["outcome"], given["department"]) == ("There is none.", "given", OTHERS)


def test_who_is_asked_can_read_and_do_nothing_else(office):
    office.ask()
    file = office.read_case(office.number, office.expert, at=NOW)
    assert file["case"]["form"]
    assert (file["actions"], file["notes"], file["decisions"]) == ([], [], [])
    for action in ("claim", "accept", "release", "request_correction"):
        with pytest.raises(NotPermitted):
            office.act(office.number, action, office.expert, versions="*", note="x", at=NOW)
    with pytest.raises(NotPermitted):
        office.do(notes.add_note, office.number, "x", actor=office.expert, at=NOW)
    with pytest.raises(NotPermitted):
        office.do(opinions.ask, office.number, "civil-affairs", "x", UNTIL, actor=office.expert, at=NOW)


def test_the_applicant_finds_who_was_asked_in_the_access_log_and_not_the_question(office):
    office.ask()
    office.read_case(office.number, office.expert, at=NOW)
    found = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :viewer")
    with office.database.transaction() as session:
        [body] = session.execute(found, {"viewer": f"%{office.expert.subject}%"}).scalars()
    access = Envelope.from_json(body).data
    assert (access.account, access.number, access.role, access.department) == (
        office.citizen.subject,
        office.number,
        "officer",
        OTHERS,
    )
    assert office.seen_by(office.citizen) == []


def test_a_colleague_is_asked_by_name_and_alone(office):
    opinion = office.ask(office.colleague.subject)
    assert office.notices() == [("work.opinion-wanted", "civil-affairs", office.colleague.subject)]
    [request] = office.seen_by(office.colleague)
    assert (request["is_for_me"], request["may_give"], request["asked_by"]) == (True, True, office.approver.subject[:4])
    with pytest.raises(NotPermitted):
        office.give(opinion, office.third)
    office.give(opinion, office.colleague)
    [given] = office.seen_by(office.approver)
    assert given["ended_by"] == office.colleague.subject[:4]


def test_the_adviser_finds_the_question_in_their_worklist_and_the_asker_is_notified(office):
    opinion = office.ask()
    listed = office.work(office.expert, "opinions")
    [row] = [each for each in listed["items"] if each["number"] == office.number]
    assert row["opinion"]["until"] == UNTIL
    assert listed["counts"]["opinions"] >= 1
    assert office.number not in [each["number"] for each in office.work(office.approver, "opinions")["items"]]
    assert office.number not in [each["number"] for each in office.work(office.expert)["items"]]
    office.give(opinion)
    assert office.number not in [each["number"] for each in office.work(office.expert, "opinions")["items"]]
    assert office.notices() == [
        ("work.opinion-wanted", OTHERS, "-"),
        ("work.opinion-ended", OTHERS, "-"),
        ("work.opinion-given", "civil-affairs", office.approver.subject),
    ]


@pytest.mark.parametrize("is_missed", [False, True])
def test_whoever_has_the_case_by_then_learns_how_a_question_ended(office, is_missed):
    """The officer who has asked gives the case to a colleague, who has to decide it."""
    office.act(office.number, "claim", office.approver, at=NOW)
    opinion = office.ask()
    to = {"to": office.colleague.subject}
    office.act(office.number, "assign", office.approver, details=to, versions="*", at=NOW)
    office.pass_day(opinion) if is_missed else office.give(opinion)
    assert office.notices()[-1][1:] == ("civil-affairs", office.colleague.subject)


def test_the_list_of_questions_is_paginated(office):
    numbers = [office.number]
    office.ask()
    for _ in range(2):
        office.number = office.file(at=NOW)
        numbers.append(office.number)
        office.ask()
    found, cursor = [], None
    while True:
        page = office.do(worklist.list_work, "opinions", cursor, 2, None, actor=office.expert, at=NOW)
        found += [each["number"] for each in page["items"]]
        cursor = page["next"]
        if cursor is None:
            break
    assert len(found) == len(set(found))
    assert set(numbers) <= set(found)


def test_after_the_last_day_the_case_is_hidden_again(office):
    opinion = office.ask()
    office.pass_day(opinion)
    with pytest.raises(NotFound):
        office.read_case(office.number, office.expert, at=NOW)
    with pytest.raises(ActionNotAllowed):
        office.give(opinion)
    assert office.seen_by(office.approver)[0]["outcome"] == "missed"
    assert office.notices()[-1] == ("work.opinion-missed", "civil-affairs", office.approver.subject)
    # the event may come again
    office.pass_day(opinion)
    assert len(office.notices()) == 3


def test_a_question_that_is_taken_back_hides_the_case_from_its_department_alone(office):
    opinion, other = office.ask(), office.ask(office.colleague.subject)
    with pytest.raises(NotPermitted):
        office.do(opinions.end, office.number, other, actor=office.expert, at=NOW)
    office.do(opinions.end, office.number, opinion, actor=office.approver, at=NOW)
    with pytest.raises(NotFound):
        office.read_case(office.number, office.expert, at=NOW)
    # both were asked at the same moment, so either may come first
    assert sorted(each["may_give"] for each in office.seen_by(office.colleague)) == [False, True]


@pytest.mark.parametrize("action", ["withdraw", "not_accept"])
def test_questions_end_with_the_case(office, action):
    opinion = office.ask()
    actor = office.citizen if action == "withdraw" else office.approver
    office.act(office.number, action, actor, note="because", at=NOW)
    with pytest.raises(NotFound):
        office.read_case(office.number, office.expert, at=NOW)
    with pytest.raises(ActionNotAllowed):
        office.give(opinion)
    assert office.number not in [each["number"] for each in office.work(office.expert, "opinions")["items"]]
    assert office.seen_by(office.approver)[0]["outcome"] == "ended"
    with pytest.raises(ActionNotAllowed):
        office.ask()


def test_asking_and_answering_are_idempotent(office):
    opinion = office.ask()
    assert office.ask() == opinion
    office.give(opinion)
    office.give(opinion)
    assert len(office.notices()) == 3
    with pytest.raises(ActionNotAllowed):
        office.give(opinion, answer="There is one after all.")


@pytest.mark.parametrize(
    ("kwargs", "pointer"),
    [
        ({"to": "nobody"}, "/to"),
        ({"to": ""}, "/to"),
        ({"question": " "}, "/question"),
        ({"until": ""}, "/until"),
        ({"until": "2026-02-30"}, "/until"),
        ({"until": "2026-03-02"}, "/until"),
        ({"until": "2028-03-02"}, "/until"),
    ],
)
def test_a_wrong_question_names_the_field_and_asks_nobody(office, kwargs, pointer):
    with pytest.raises(InvalidInput) as refused:
        office.ask(**kwargs)
    assert refused.value.faults[0]["pointer"] == pointer
    assert office.notices() == []
    assert office.case().advisers is None


def test_only_who_works_on_the_case_asks(office):
    office.act(office.number, "claim", office.colleague, at=NOW)
    with pytest.raises(NotPermitted):
        office.ask()
    for stranger, error in ((CLERK, NotPermitted), (office.citizen, NotPermitted), (office.expert, NotFound)):
        with pytest.raises(error):
            office.do(opinions.ask, office.number, OTHERS, "x", UNTIL, actor=stranger, at=NOW)


def test_the_applicant_is_never_asked_about_their_own_case(office):
    office.citizen = Actor(office.expert.subject, "web", acr=3)
    office.number = office.file(at=NOW)
    opinion = office.ask()
    with pytest.raises(NotPermitted):
        office.give(opinion)
    assert office.seen_by(office.expert) == []
    assert office.number not in [each["number"] for each in office.work(office.expert, "opinions")["items"]]


def test_the_page_offers_colleagues_and_departments_that_work_here(office):
    options = office.do(opinion_queries.get_request_form, office.number, actor=office.approver, at=NOW)
    assert OTHERS in options["departments"]
    offered = [each["subject"] for each in options["colleagues"]]
    assert office.colleague.subject in offered
    assert office.approver.subject not in offered
    assert options["until"] > NOW.date().isoformat()


def test_who_is_asked_may_see_the_documents(office):
    with pytest.raises(NotFound):
        office.do(documents.list_documents, {"number": office.number}, actor=office.expert, at=NOW)
    office.ask()
    assert office.do(documents.list_documents, {"number": office.number}, actor=office.expert, at=NOW)["asked"]


@pytest.mark.parametrize("end", ["taken back", "withdrawn", "missed", "answered"])
def test_the_adviser_is_notified_when_the_question_ends(office, end):
    opinion = office.ask()
    {
        "taken back": lambda: office.do(opinions.end, office.number, opinion, actor=office.approver, at=NOW),
        "withdrawn": lambda: office.act(office.number, "withdraw", office.citizen, at=NOW),
        "missed": lambda: office.pass_day(opinion),
        "answered": lambda: office.give(opinion),
    }[end]()
    assert office.notices().count(("work.opinion-ended", OTHERS, "-")) == 1


def test_the_suggested_deadline_is_not_after_that_of_the_case(office):
    def offered(days):
        at = NOW + timedelta(days=days)
        return office.do(opinion_queries.get_request_form, office.number, actor=office.approver, at=at)["until"]

    assert office.case().due_on.isoformat() == offered(0) == offered(1) == "2026-03-03"
    assert offered(2) == "2026-03-05"
    office.do(
        opinions.ask, office.number, OTHERS, "Why?", offered(1), actor=office.approver, at=NOW + timedelta(days=1)
    )


def test_an_opinion_is_not_due_after_its_case_unless_that_is_overdue(office):
    with pytest.raises(InvalidInput) as refused:
        office.ask(until="2026-03-04")
    assert refused.value.faults == [{"pointer": "/until", "rule": "withinLimit", "value": UNTIL}]
    assert office.do(opinion_queries.get_request_form, office.number, actor=office.approver, at=NOW)["latest"] == UNTIL
    # a Saturday
    office.do(
        opinions.ask, office.number, OTHERS, "Why?", "2026-03-07", actor=office.approver, at=NOW + timedelta(days=2)
    )
    assert [each["until"] for each in office.seen_by(office.approver)] == ["2026-03-09"]


def test_next_case_skips_a_case_that_waits_for_an_opinion(office):
    def reaches(officer):
        seen = [""]
        while (number := office.do(next_case.get_next_work, seen[-1], actor=officer, at=NOW)) not in (None, *seen):
            seen.append(number)
        return office.number in seen

    opinion = office.ask(office.colleague.subject)
    assert (reaches(office.approver), reaches(office.colleague)) == (False, True)
    office.give(opinion, office.colleague)
    assert reaches(office.approver)


def test_an_officer_who_has_only_opened_the_list_of_cases_is_offered_by_name(office):
    new = office.appoint()
    office.do(lists.list_cases, None, 1, {}, "Zhao Min", actor=new, at=NOW)
    offered = office.do(opinion_queries.get_request_form, office.number, actor=office.approver, at=NOW)["colleagues"]
    assert {"subject": new.subject, "name": "Zhao Min"} in offered
