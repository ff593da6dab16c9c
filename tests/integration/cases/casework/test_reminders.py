"""An applicant is reminded once of what they still have to do, at the right time, and only if it is still necessary."""

import json
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import WardCasesHeld
from services.cases.casework import case_file
from services.cases.casework.applicant_contact import commands as contact_commands
from services.cases.casework.applicant_questions.commands import answer_question, ask_applicant
from services.cases.casework.progress import standing as case_standing
from services.cases.casework.reminders import commands as reminders
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import deadline_timers, ward_holds
from services.cases.documents.results import commands as results
from services.cases.documents.results.domain import REVOCATION_REASONS
from services.cases.documents.results.issuance import RENEWAL
from services.cases.lists import worklist
from tests.support.cases.driver import CLERK, NOW, OFFICER, SUPERVISOR, Driver
from tests.support.cases.transactions import opened

CATALOGUE = shipped()
NOTIFY = Actor("notify", "notify", scopes=("contacts",))
TIMERS = (
    (reminders.ANSWER, "on_answer_due"),
    (reminders.FETCHING, "on_fetching_due"),
    (RENEWAL, "on_renewal_due"),
    (reminders.APPLYING, "on_applying_due"),
)


class Hall(Driver):
    """A citizen who gets reminders. Its methods also act for the staff who work on their cases."""

    timers = TIMERS

    def wait_for(self, day, item="residence-permit"):
        with opened(self.database, actor=self.citizen, now=NOW) as tx:
            reminders.plan_applying(tx, item, day)

    def reminders_sent(self):
        query = text("SELECT body FROM outbox WHERE routing_key LIKE 'reminder.%' AND body LIKE :account ORDER BY id")
        with self.database.transaction() as session:
            bodies = session.execute(query, {"account": f"%{self.citizen.subject}%"}).scalars()
            return [(event["type"], event["data"].get("until")) for event in map(json.loads, bodies)]

    def report(self, number, *, is_reached, at=NOW, actor=NOTIFY):
        with opened(self.database, actor=actor, now=at) as tx:
            for each in contact_commands.list_affected(tx, {number: is_reached}):
                contact_commands.record_delivery(tx, each, is_reached=is_reached)

    def record_call(self, number, outcome, note=None, at=NOW, actor=OFFICER, about=None):
        with opened(self.database, actor=actor, now=at) as tx:
            contact_commands.record_call(tx, number, outcome, "Called.", note, about)

    def call_about(self, number, reported=None, *, is_needed=True):
        """Return what the case's page asks staff to phone about, after a report if there is one."""
        if reported:
            self.do(contact_commands.update_call_task, number, reported, is_needed=is_needed, actor=NOTIFY)
        call = self.do(case_file.get_case_file, number, actor=OFFICER)["call"]
        assert (number in self.to_call()) == bool(call)
        return call and call["about"]

    def state_on(self, number, day):
        """Run the clock of a case on this day. Return its status and the applicant's last day."""
        with opened(self.database, now=morning(day)) as tx:
            case = deadline_timers.pass_time(tx, job_scheduler.Due(number, tx.now, {}))
            contact_commands.follow_clock(tx, case)
        return case.status, case.answer_by

    def calls_requested(self, number):
        query = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'work.call-wanted%' AND body LIKE :number")
        with self.database.transaction() as session:
            return session.execute(query, {"number": f"%{number}%"}).scalar_one()

    def to_call(self):
        with opened(self.database, actor=OFFICER, now=NOW) as tx:
            work = worklist.list_work(tx, "to-call", None, None, None)
        assert work["counts"]["to-call"] == len(work["items"])
        return [each["number"] for each in work["items"] if each["needs_call"]]

    def statuses(self, *numbers, actor=NOTIFY):
        with opened(self.database, actor=actor) as tx:
            return case_standing.list_standing(tx, list(numbers))


@pytest.fixture
def hall(cases_database):
    return Hall(cases_database)


def morning(day):
    """Return the time at which it is nine in the morning in China on this day."""
    return datetime(day.year, day.month, day.day, 1, tzinfo=UTC)


CORRECTION = {"missing": [{"document": "ground-proof"}], "until": "2026-03-20"}


@pytest.mark.slow
def test_a_missing_document_is_reminded_of_three_days_before(hall):
    number = hall.file()
    hall.act(number, "request_correction", CLERK, details=CORRECTION)
    hall.pass_time(morning(date(2026, 3, 17)) - timedelta(seconds=1))
    assert hall.reminders_sent() == []
    for hours in (0, 24):
        hall.pass_time(morning(date(2026, 3, 17)) + timedelta(hours=hours))
    assert hall.reminders_sent() == [("reminder.answer-due", "2026-03-20")]


def test_who_has_answered_is_not_reminded(hall):
    number = hall.file()
    hall.act(number, "request_correction", CLERK, details={"missing": [{"text": "call us"}], "until": "2026-03-20"})
    hall.act(number, "correct", hall.citizen)
    hall.pass_time(morning(date(2026, 3, 17)))
    assert hall.reminders_sent() == []


def test_a_result_that_nobody_fetches_is_reminded_of_after_a_week(hall):
    # a newer permit replaces the older one, so the one that is still there is filed last
    fetched, number = hall.file(), hall.file()
    for each in (number, fetched):
        hall.act(each, "accept", CLERK)
        hall.approve_anyway(each)
    hall.act(fetched, "deliver", CLERK, details={"way": "counter"})
    hall.pass_time(morning(date(2026, 3, 9)))
    assert hall.reminders_sent() == [("reminder.result-waiting", "-")]


def test_nobody_is_asked_to_fetch_a_result_that_was_revoked(hall):
    number = hall.file()
    hall.act(number, "accept", CLERK)
    hall.approve_anyway(number)
    with opened(hall.database, actor=OFFICER, now=NOW) as tx:
        results.revoke_result(tx, number, REVOCATION_REASONS[0], "It was issued by mistake.")
    hall.pass_time(morning(date(2026, 3, 9)))
    assert hall.reminders_sent() == []


def test_an_expiring_certificate_gets_a_reminder_unless_it_was_revoked(hall, cases_database):
    other = Hall(cases_database)
    for each in (hall, other):
        each.number = each.file()
        each.act(each.number, "accept", CLERK)
        each.approve_anyway(each.number)
        each.act(each.number, "deliver", CLERK, details={"way": "counter"})
    until = hall.statuses(hall.number)[hall.number]["valid_until"]
    other.act(other.number, "reopen", SUPERVISOR, versions="*")
    hall.pass_time(morning(date.fromisoformat(until) - timedelta(days=30)))
    assert hall.reminders_sent() == [("reminder.certificate-ending", until)]
    assert other.reminders_sent() == []


def test_an_applicant_who_was_too_early_is_notified_once_on_the_day(hall):
    for _ in range(2):
        hall.wait_for("2026-05-01")
    hall.pass_time(morning(date(2026, 5, 1)) - timedelta(seconds=1))
    assert hall.reminders_sent() == []
    for hours in (0, 24):
        hall.pass_time(morning(date(2026, 5, 1)) + timedelta(hours=hours))
    assert hall.reminders_sent() == [("reminder.apply-now", None)]


def test_who_has_applied_on_that_day_gets_no_reminder_to_apply(hall):
    hall.wait_for("2026-05-01")
    hall.file(at=morning(date(2026, 5, 1)))
    hall.pass_time(morning(date(2026, 5, 1)))
    assert hall.reminders_sent() == []


@pytest.mark.parametrize("has_applied", [False, True], ids=["nobody has applied", "the mother has applied"])
def test_who_waits_for_two_people_gets_a_reminder_for_each(hall, has_applied):
    mother, father = date(2026, 5, 1), date(2026, 8, 3)
    for day in (father, mother):
        hall.wait_for(day.isoformat())
    hall.pass_time(morning(mother))
    assert hall.reminders_sent() == [("reminder.apply-now", None)]
    if has_applied:
        hall.file(at=morning(mother + timedelta(days=1)))
    hall.pass_time(morning(father))
    assert hall.reminders_sent() == [("reminder.apply-now", None)] * 2


def test_applying_earlier_for_another_person_keeps_the_reminder(hall):
    hall.wait_for("2026-08-03")
    hall.file(at=morning(date(2026, 3, 3)))
    hall.pass_time(morning(date(2026, 8, 3)))
    assert hall.reminders_sent() == [("reminder.apply-now", None)]


def test_the_number_of_reminders_to_apply_is_limited_per_person(hall):
    for number in range(reminders.MAX_WAITING):
        hall.wait_for(f"2027-01-{number + 1:02}")
    with pytest.raises(InvalidInput):
        hall.wait_for("2027-02-01")


@pytest.mark.parametrize("day", ["2026-03-02", "soon", "2226-03-02", ""])
def test_a_reminder_needs_a_valid_date_in_the_near_future(hall, day):
    with pytest.raises(InvalidInput):
        hall.wait_for(day)


def test_the_case_status_names_what_is_missing_and_the_deadline(hall):
    number = hall.file()
    hall.act(number, "request_correction", CLERK, details=CORRECTION)
    statuses = hall.statuses(number, "202600000000000", "nonsense\0")
    documents = {each["code"]: each["name"] for each in CATALOGUE.get("residence-permit").description["documents"]}
    assert set(statuses) == {number}
    assert statuses[number]["missing"] == [documents["ground-proof"]]
    assert (statuses[number]["status"], statuses[number]["answer_by"]) == ("correction_requested", "2026-03-20")


def test_only_the_notify_client_may_list_case_statuses_and_in_limited_batches(hall):
    number = hall.file()
    person = Actor("erin", "web", roles=("operator",), scopes=("contacts",))
    for actor in (person, hall.citizen, Actor("notify", "notify", scopes=("codes",))):
        with pytest.raises(NotPermitted):
            hall.statuses(number, actor=actor)
    with pytest.raises(InvalidInput):
        hall.statuses(*[number] * (case_standing.MAX_CASES + 1))


# Requests that reach nobody

WAITS = "correction_requested"


@pytest.mark.parametrize(("outcome", "note"), [("informed", None), ("attempted", "Monday and Tuesday, no answer")])
def test_a_case_does_not_lapse_until_the_call_is_recorded(hall, outcome, note):
    number = hall.file()
    hall.act(number, "request_correction", details=CORRECTION)
    for _ in range(2):
        hall.report(number, is_reached=False)
    assert (hall.calls_requested(number), number in hall.to_call()) == (1, True)
    phone = CATALOGUE.get("residence-permit").description["example"]["telephone"]
    assert hall.read_case(number)["call"]["phone"] == phone
    assert "call" not in hall.read_case(number, hall.citizen)

    assert hall.state_on(number, date(2026, 3, 23)) == (WAITS, date(2026, 4, 6))
    assert hall.calls_requested(number) == 2, "the officer is asked again"

    for _ in range(2):
        hall.record_call(number, outcome, note, at=morning(date(2026, 4, 1)))
    assert [each["text"] for each in hall.read_case(number)["notes"]] == [f"Called.\n{note}" if note else "Called."]
    hall.report(number, is_reached=False)
    assert number not in hall.to_call(), "a reminder that fails changes nothing"
    assert hall.state_on(number, date(2026, 4, 15)) == (WAITS, date(2026, 4, 15))
    assert hall.state_on(number, date(2026, 4, 16)) == ("lapsed", None)


def test_a_wards_case_does_not_lapse_until_the_guardian_has_had_the_whole_time(hall):
    def hold(until):
        with hall.database.transaction() as session:
            ward_holds.hold_cases(session, WardCasesHeld("notice", hall.citizen.subject, until))

    somebody_else = Hall(hall.database)
    held, other = hall.file(), somebody_else.file()
    for number in (held, other):
        hall.act(number, "request_correction", details=CORRECTION)
    hold("2026-12-31")
    assert hall.state_on(other, date(2026, 3, 23)) == ("lapsed", None)
    assert hall.state_on(held, date(2026, 3, 23)) == (WAITS, date(2026, 4, 6))
    hold("2026-04-05")
    hold("2026-12-31")
    assert hall.state_on(held, date(2026, 4, 7)) == (WAITS, date(2026, 4, 21))
    assert hall.state_on(held, date(2026, 4, 22)) == ("lapsed", None), "an event that comes late prolongs nothing"


def test_a_late_delivery_restarts_the_deadline_and_a_timely_one_does_not(hall):
    late, in_time = hall.file(), hall.file()
    for each in (late, in_time):
        hall.act(each, "request_correction", details=CORRECTION)
    hall.report(late, is_reached=False)
    for each in (late, in_time):
        hall.report(each, is_reached=True, at=morning(date(2026, 3, 18)))
    assert hall.state_on(in_time, date(2026, 3, 21)) == ("lapsed", None)
    assert hall.state_on(late, date(2026, 3, 21)) == (WAITS, date(2026, 4, 1))
    assert hall.state_on(late, date(2026, 4, 2)) == ("lapsed", None)


def test_a_message_that_still_waits_needs_no_call_and_lets_no_case_lapse(hall):
    stuck, sent = hall.file(), hall.file()
    for each in (stuck, sent):
        hall.act(each, "request_correction", details=CORRECTION)
        hall.report(each, is_reached=None)
    hall.report(sent, is_reached=True, at=NOW + timedelta(hours=20))
    assert (hall.calls_requested(stuck), stuck in hall.to_call()) == (0, False)
    assert hall.state_on(sent, date(2026, 3, 21)) == ("lapsed", None)
    assert hall.state_on(stuck, date(2026, 3, 21))[0] == WAITS
    assert (hall.calls_requested(stuck), stuck in hall.to_call()) == (1, True)


def test_a_call_counts_for_one_request_only(hall):
    number = hall.file()
    details = {"missing": [{"text": "a lease"}]}
    hall.act(number, "request_correction", details=details)
    hall.report(number, is_reached=False)
    hall.record_call(number, "informed")
    hall.act(number, "correct", hall.citizen)
    hall.act(number, "request_correction", details=details)
    hall.report(number, is_reached=False)
    assert number in hall.to_call()


@pytest.mark.parametrize(("seen", "is_held"), [(None, True), (["identity-card", "photo"], False)])
def test_a_provisional_acceptance_is_held_too_unless_the_applicant_was_at_the_counter(hall, seen, is_held):
    number = hall.file()
    if not seen:
        hall.upload({"number": number}, "identity-card")
        hall.upload({"number": number}, "photo")
    details = {"missing": [{"document": "ground-proof"}], "seen": seen}
    hall.act(number, "accept_provisionally", CLERK, details=details)
    hall.report(number, is_reached=False)
    assert hall.state_on(number, date(2026, 6, 1))[0] == ("provisionally_accepted" if is_held else "lapsed")


def test_only_the_sender_reports_and_only_staff_of_the_case_record_a_call(hall):
    number = hall.file()
    hall.act(number, "request_correction", details=CORRECTION)
    with pytest.raises(ActionNotAllowed):
        hall.record_call(number, "informed")
    with pytest.raises(NotPermitted):
        hall.report(number, is_reached=False, actor=hall.citizen)
    hall.report(number, is_reached=False)
    stranger = Actor(subject="eve", client="web", roles=("officer",), department="health")
    for actor, error in ((hall.citizen, NotPermitted), (stranger, NotFound)):
        with pytest.raises(error):
            hall.record_call(number, "informed", actor=actor)
    for outcome in ("attempted", "unreached"):
        with pytest.raises(InvalidInput):
            hall.record_call(number, outcome, " ")
    assert number in hall.to_call()


def test_each_unreached_question_is_a_call_task_until_it_is_told_or_answered(hall):
    number = hall.file()
    assert hall.call_about(number, "question") is None
    hall.do(ask_applicant, number, "Which floor?", actor=OFFICER)
    assert [hall.call_about(number, "question") for _ in range(2)] == ["question"] * 2
    assert hall.calls_requested(number) == 1
    for _ in range(2):
        hall.record_call(number, "informed", about="question")
    assert hall.call_about(number, "question") is None
    assert len(hall.do(case_file.list_notes, number, actor=OFFICER)["items"]) == 1
    hall.do(ask_applicant, number, "Which door?", actor=OFFICER)
    assert hall.call_about(number, "question") == "question"
    hall.do(answer_question, number, "The left one", actor=OFFICER)
    assert hall.call_about(number) is None


def test_an_unreached_decision_is_a_call_task_although_the_case_is_closed(hall):
    number = hall.file("elderly-card")
    hall.act(number, "accept")
    hall.do(ask_applicant, number, "Which floor?", actor=OFFICER)
    hall.call_about(number, "question")
    assert hall.act(number, "refuse")["status"] == "closed"
    assert hall.call_about(number, "question") is None
    assert hall.call_about(number, "decision") == "decision"
    assert hall.call_about(number, "decision", is_needed=False) is None
    hall.call_about(number, "decision")
    with pytest.raises(ActionNotAllowed):
        hall.record_call(number, "informed", about="question")
    with pytest.raises(NotPermitted):
        hall.do(contact_commands.list_reported, {number: True}, actor=OFFICER)
    hall.record_call(number, "attempted", "Monday and Tuesday", about="decision")
    assert hall.call_about(number) is None
