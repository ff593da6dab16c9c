"""The work on a case over a real PostgreSQL: races, versions, deadlines, and where nothing is left behind."""

import json
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import Engine, event, text

from chassis.domain.calendars import WEEKDAYS_EVERYWHERE, Mainland, Override, UniformCalendars
from chassis.domain.working_days import WEEKDAYS, add_days, count_days, end_of, start_of
from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    ELSEWHERE,
    ActionNotAllowed,
    CaseChanged,
    InvalidInput,
    NotFound,
    NotPermitted,
    VersionNeeded,
)
from services.cases.casework import case_file
from services.cases.casework.action_options import load_options
from services.cases.casework.progress import standing as case_standing
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.core import store
from services.cases.core.handling import assignable_officers, deadline_timers, notes
from services.cases.lists import bulk_assignment, next_case, officers, worklist
from services.cases.rules.workflow import states
from services.cases.rules.workflow.action_rules import ACTIONS
from tests.support.cases.driver import CLERK, DECISIONS, NOW, OFFICER
from tests.support.cases.places import read_places
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import transaction
from tests.support.cases.workflow import FOREIGNER, citizen, nothing_due, work
from tests.support.servers.processes import SLOW

__all__ = ("citizen", "nothing_due", "work")

COLLEAGUE = Actor(subject="erin", client="web", roles=("officer",), department="civil-affairs")
UNPUBLISHED = UniformCalendars(Mainland())


@pytest.mark.bad_input("two officers who decide at once")
def test_of_two_decisions_on_one_version_one_wins_and_the_other_gets_a_conflict(work):
    number = work.file()
    version = work.act(number, "accept", CLERK)["sequence"]
    start = threading.Barrier(2)

    def decide(actor, action):
        start.wait()
        try:
            return work.act(number, action, actor, versions=[version])["decision"]
        except CaseChanged as error:
            return error.args[:2]

    with ThreadPoolExecutor(2) as pool:
        outcomes = list(pool.map(decide, (OFFICER, COLLEAGUE), ("approve", "refuse")))
    assert outcomes.count((number, version + 2)) == 1
    assert len(work.outbox(number)) == 4


@pytest.mark.bad_input("an action by the wrong department")
def test_another_department_may_not_act_and_changes_nothing(work):
    number = work.file()
    with pytest.raises(NotPermitted):
        work.act(number, "accept", FOREIGNER)
    assert work.events(number) == ["case.submitted"]


def decide(work, number, actor, name, versions="*", **kwargs):
    with work.database.transaction() as session:
        tx = transaction(session, actor, NOW, calendars=WEEKDAYS_EVERYWHERE, places=EVERYWHERE_ONE_REGION)
        return act_as_staff(tx, number, name, versions=versions, **kwargs)


@pytest.mark.parametrize(("name", "decision"), [("accept_and_approve", "approved"), ("accept_and_refuse", "refused")])
def test_a_decision_in_one_go_has_every_step_in_the_history_and_its_note_once(work, name, decision):
    number = work.file()
    assert decide(work, number, OFFICER, name, note="because", versions=[1])["decision"] == decision
    found = [(entry["event"], entry["note"]) for entry in work.history(number)]
    assert found[1:] == [("case.accepted", None), (f"case.{decision}", "because"), ("case.closed", None)]
    assert [row.sequence for row in work.outbox(number)] == [1, 2, 3, 4]


@pytest.mark.parametrize("action", DECISIONS)
def test_a_decision_needs_the_version_that_the_officer_has_read(work, action):
    number = work.file()
    if action in ("approve", "refuse"):
        work.act(number, "accept", OFFICER)
    before = work.events(number)
    with pytest.raises(VersionNeeded):
        work.act(number, action, OFFICER, versions=None)
    assert work.events(number) == before


def test_a_decision_in_one_go_is_atomic(work, cases_database):
    number = work.file()
    for actor, name, kwargs, error in (
        (OFFICER, "accept_and_refuse", {}, InvalidInput),
        (OFFICER, "accept_and_approve", {"details": {"seen": []}}, InvalidInput),
        (OFFICER, "accept_and_approve", {"versions": [7]}, CaseChanged),
        (CLERK, "accept_and_approve", {}, NotPermitted),
        (FOREIGNER, "accept_and_approve", {}, NotPermitted),
    ):
        with pytest.raises(error):
            decide(work, number, actor, name, **kwargs)
    work.act(number, "claim", COLLEAGUE)
    with pytest.raises(NotPermitted):
        decide(work, number, OFFICER, "accept_and_approve")
    assert work.events(number) == ["case.submitted", "case.assigned"]
    work.act(number, "request_correction", COLLEAGUE)
    with pytest.raises(ActionNotAllowed) as refused:
        decide(work, number, COLLEAGUE, "accept_and_approve")
    assert "release" in refused.value.args[2]


def given(database, number):
    """Return everybody who got a notice that this case is now assigned to them. Each is an officer's account, or a
    department."""
    query = text("SELECT body FROM outbox WHERE body LIKE :given AND body LIKE :number ORDER BY id")
    with database.transaction() as session:
        rows = session.execute(query, {"given": '%"work.given"%', "number": f"%{number}%"}).scalars().all()
    found = [json.loads(row)["data"] for row in rows]
    return [each["account"] if each["account"] != "-" else each["department"] for each in found]


def test_assigning_a_case_notifies_the_assignee_and_claiming_does_not(work, cases_database):
    number = work.file()
    with cases_database.transaction() as session:
        assignable_officers.remember(transaction(session, COLLEAGUE, NOW))
        assignable_officers.remember(transaction(session, OFFICER, NOW))
    work.act(number, "claim", OFFICER)
    work.act(number, "release", OFFICER, versions="*")
    work.act(number, "assign", OFFICER, details={"to": "dan"}, versions="*")
    assert given(cases_database, number) == []
    work.act(number, "assign", OFFICER, details={"to": "erin"}, versions="*")
    work.act(number, "assign", OFFICER, details={"to": "erin"}, versions="*")
    assert given(cases_database, number) == ["erin"]
    work.given(places=read_places()).act(number, "transfer", OFFICER, details={"to": "market-regulation"}, versions="*")
    assert given(cases_database, number) == ["erin", "market-regulation"]


def test_a_case_is_given_to_a_colleague_of_the_department_only(work, cases_database):
    number = work.file()
    version = work.act(number, "accept", CLERK)["sequence"]
    with cases_database.transaction() as session:
        for officer in (COLLEAGUE, FOREIGNER, CLERK):
            assignable_officers.remember(transaction(session, officer, NOW))
    for stranger in ("eve", "carol", "nobody"):
        with pytest.raises(InvalidInput):
            work.act(number, "assign", OFFICER, details={"to": stranger}, versions=[version])
    with cases_database.transaction() as session:
        assignable_officers.remember(transaction(session, replace(OFFICER, subject=work.citizen.subject), now=NOW))
    with pytest.raises(InvalidInput):
        # nobody can work on a case of their own
        work.act(number, "assign", OFFICER, details={"to": work.citizen.subject}, versions=[version])
    work.act(number, "assign", OFFICER, details={"to": "erin"}, versions=[version])
    with pytest.raises(NotPermitted):
        work.act(number, "approve", OFFICER)
    assert work.approve_anyway(number, COLLEAGUE)["decision"] == "approved"
    bodies = "".join(str(bytes(body) if isinstance(body, memoryview) else body) for _, body in work.outbox(number))
    assert "erin" not in bodies, "events name no person"


def test_what_is_missing_is_listed_with_its_day_and_stays_out_of_the_event(work):
    number = work.file()
    missing = [{"document": "photo", "text": "blurred"}, {"field": "address"}]
    case = work.act(number, "request_correction", CLERK, note=None, details={"missing": missing, "until": "2026-03-14"})
    # the 14th is a Saturday, so the deadline ends on Monday
    assert case["answer_by"] == "2026-03-16"
    assert work.history(number)[-1]["details"] == {"until": "2026-03-16", "missing": missing}
    assert "blurred" not in str(work.outbox(number)[-1])


def test_reasons_are_stored_separately_from_the_missing_list(work):
    """Released versions of the departments' library cannot read a missing thing with a field that they do not know."""
    number = work.file()
    missing = [{"document": "photo", "reason": "unreadable"}, {"field": "address"}]
    work.act(number, "request_correction", CLERK, details={"missing": missing})
    details = work.history(number)[-1]["details"]
    assert details["missing"] == [{"document": "photo"}, {"field": "address"}]
    assert details["reasons"] == {"photo": "unreadable"}


def test_the_reason_other_needs_a_note(work):
    number, missing = work.file(), [{"document": "photo", "reason": "other"}]
    with pytest.raises(InvalidInput) as refused:
        work.act(number, "request_correction", CLERK, note=None, details={"missing": missing})
    assert [error["pointer"] for error in refused.value.faults] == ["/note"]
    work.act(number, "request_correction", CLERK, note="It shows somebody else.", details={"missing": missing})


@pytest.mark.bad_input("a deadline for the applicant that is invalid, in the past, or over a year ahead")
@pytest.mark.parametrize(
    ("details", "pointer"),
    [
        ({"missing": [{"document": "photo", "reason": "ugly"}]}, "/missing/0/reason"),
        ({"missing": [{"field": "address", "reason": "expired"}]}, "/missing/0/document"),
        ({"until": "2026-02-30"}, "/until"),
        ({"until": 5}, "/until"),
        ({"until": "2026-03-02"}, "/until"),
        ({"missing": [{}]}, "/missing/0"),
        ({"missing": [{"document": "x" * 65}]}, "/missing/0/document"),
        ({"missing": [{"text": "x"}] * 51}, "/missing"),
        ({"missing": "photo"}, "/missing"),
        ({"when": "soon"}, "/when"),
        ([], ""),
    ],
)
def test_bad_details_are_named_and_change_nothing(work, details, pointer):
    number = work.file()
    with pytest.raises(InvalidInput) as refused:
        work.act(number, "request_correction", CLERK, details=details)
    assert [error["pointer"] for error in refused.value.faults] == [pointer]
    assert work.events(number) == ["case.submitted"]


def test_a_correction_that_does_not_come_lapses_after_its_last_day(work):
    number = work.file()
    work.act(number, "request_correction", CLERK, details={"until": "2026-03-16"})
    assert work.next_at(number) == start_of(date(2026, 3, 17))
    assert work.pass_time(start_of(date(2026, 3, 17)) - timedelta(seconds=1)) == 0
    assert work.pass_time(start_of(date(2026, 3, 17))) == 1
    assert work.events(number)[-1] == "case.lapsed"
    assert work.history(number)[-1]["actor"] == "system"
    assert work.next_at(number) is None
    with pytest.raises(ActionNotAllowed):
        work.act(number, "correct", work.citizen)


def test_a_correction_that_came_does_not_lapse(work):
    number = work.file()
    work.act(number, "request_correction", CLERK, details={"until": "2026-03-16"})
    work.act(number, "correct", work.citizen, at=NOW + timedelta(days=3))
    work.pass_time(start_of(date(2026, 3, 17)))
    assert "case.lapsed" not in work.events(number)


def test_deadline_events_are_emitted_once_across_replicas(work):
    number = work.file()
    work.act(number, "accept", CLERK)
    # the case has three days, until 5 March
    start = threading.Barrier(4)

    def run_clock(_):
        start.wait()
        return work.pass_time(start_of(date(2026, 3, 6)))

    with ThreadPoolExecutor(4) as pool:
        assert sum(pool.map(run_clock, range(4))) == 1
    assert work.events(number)[2:] == ["case.overdue"]
    for _ in range(2):
        work.pass_time(start_of(date(2026, 4, 1)))
    assert work.events(number)[2:] == ["case.overdue", "case.escalated", "case.escalated", "case.overdue"]
    assert [sequence for sequence, _ in work.outbox(number)] == [1, 2, 3, 4, 5, 6]


def test_the_deadline_timer_skips_a_locked_case_and_retries(work, cases_database):
    number = work.file()
    moment = start_of(date(2026, 3, 30))
    with cases_database.transaction() as session:
        session.execute(text("SELECT FROM cases WHERE number = :number FOR UPDATE"), {"number": number})
        assert work.pass_time(moment) == 1
        assert work.next_at(number) == moment + timedelta(seconds=1)
    assert work.events(number) == ["case.submitted"]
    work.pass_time(moment + timedelta(seconds=1))
    assert work.events(number)[1] == "case.overdue"


def warned(database, number):
    """Return the notices that say that this case is escalated. Each is a pair: its type, and the account or department
    that got it."""
    query = text("SELECT body FROM outbox WHERE routing_key LIKE 'work.escalat%' AND body LIKE :number ORDER BY id")
    with database.transaction() as session:
        found = [json.loads(body) for body in session.execute(query, {"number": f"%{number}%"}).scalars()]
    return [
        (each["type"], each["data"]["department" if each["data"]["account"] == "-" else "account"]) for each in found
    ]


def test_the_assignee_is_warned_a_day_before_escalation_and_notified_of_it(work, cases_database):
    number, free = work.file(), work.file()
    for each in (number, free):
        work.act(each, "accept", CLERK)
    work.act(number, "claim", OFFICER)
    work.pass_time(start_of(date(2026, 3, 6)) - timedelta(seconds=1))
    assert warned(cases_database, number) == []
    for day in (6, 7, 8, 12):
        work.pass_time(start_of(date(2026, 3, day)))
    assert warned(cases_database, number) == [("work.escalating", "dan"), ("work.escalated", "dan")]
    # the case is assigned to nobody, so the department gets one notice. After that, the supervisor is responsible
    assert warned(cases_database, free) == [("work.escalating", "civil-affairs")]
    assert not any(event.startswith("work.") for event in work.events(number)), "the applicant is not told of it"


def test_who_resumes_a_late_case_is_warned_and_has_a_whole_working_day_before_it_is_escalated(work, cases_database):
    late, early = work.file(), work.file()
    for number in (late, early):
        work.act(number, "accept", CLERK)
        work.act(number, "claim", OFFICER)
    work.act(early, "suspend", OFFICER, details={"reason": "hearing"})
    # the case has three days, until 5 March
    work.pass_time(start_of(date(2026, 3, 6)))
    work.act(late, "suspend", OFFICER, start_of(date(2026, 3, 6)), details={"reason": "hearing"})
    assert warned(cases_database, late) == [("work.escalating", "dan")]
    monday = start_of(date(2026, 3, 16)) + timedelta(hours=10)
    for number in (late, early):
        work.act(number, "resume", OFFICER, monday)
    assert warned(cases_database, late) == [("work.escalating", "dan")]
    work.pass_time(start_of(date(2026, 3, 17)))
    assert warned(cases_database, late) == [("work.escalating", "dan")] * 2
    assert warned(cases_database, early) == []
    work.pass_time(start_of(date(2026, 3, 18)))
    assert warned(cases_database, late)[2:] == [("work.escalated", "dan")]


def test_a_correction_on_the_last_evening_leaves_a_whole_working_day(work):
    number = work.file()
    work.act(number, "accept", CLERK)
    work.act(number, "request_correction", OFFICER, at=NOW + timedelta(days=3))
    monday_evening = datetime(2026, 3, 9, 15, 59, tzinfo=UTC)
    assert work.act(number, "correct", work.citizen, at=monday_evening)["due"]["on"] == "2026-03-10"
    work.pass_time(end_of(date(2026, 3, 10)) - timedelta(seconds=1))
    assert "case.overdue" not in work.events(number)
    work.pass_time(end_of(date(2026, 3, 10)))
    assert "case.overdue" in work.events(number)


def test_nobody_is_late_while_a_photo_is_awaited(work):
    number = work.file()
    details = {"missing": [{"document": "photo"}], "until": "2026-03-16"}
    accepted = work.act(number, "accept_provisionally", OFFICER, details=details)
    assert (accepted["due"]["state"], accepted["due"]["days_left"]) == ("stopped", 3)
    work.pass_time(end_of(date(2026, 3, 16)) - timedelta(seconds=1))
    assert work.events(number)[2:] == []
    counter = replace(work.citizen, client="hall", channel="hall", act="carol")
    supplied = work.act(number, "supply", counter, at=NOW + timedelta(days=14), details={"seen": ["photo"]})
    assert (supplied["due"]["state"], supplied["due"]["on"]) == ("running", "2026-03-19")


def test_a_warning_is_not_lost_while_the_case_is_locked(work, cases_database):
    number = work.file()
    work.act(number, "accept", CLERK)
    work.act(number, "claim", OFFICER)
    moment = start_of(date(2026, 3, 6))
    with cases_database.transaction() as session:
        session.execute(text("SELECT FROM cases WHERE number = :number FOR UPDATE"), {"number": number})
        work.pass_time(moment)
    assert warned(cases_database, number) == []
    work.pass_time(moment + timedelta(seconds=1))
    assert warned(cases_database, number) == [("work.escalating", "dan")]


def test_the_status_of_an_overdue_case_has_the_days_late_and_the_assignee(work, cases_database):
    named, unnamed, free, early = (work.file() for _ in range(4))
    work.act(named, "claim", OFFICER)
    work.act(unnamed, "claim", COLLEAGUE)
    work.pass_time(start_of(date(2026, 3, 10)))
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET due_stage = 0 WHERE number = :early"), {"early": early})
        assignable_officers.remember(transaction(session, OFFICER))
        assignable_officers.save_name(transaction(session, OFFICER), "Li Na")
        notify = Actor("notify", "notify", scopes=("contacts",))
        tx = transaction(session, notify, start_of(date(2026, 3, 11)), calendars=WEEKDAYS_EVERYWHERE)
        statuses = case_standing.list_standing(tx, [named, unnamed, free, early])
    found = [(each.get("late_days"), each.get("officer", "-")) for each in map(statuses.get, (named, unnamed, free))]
    # cases of elderly cards have to be accepted within three working days
    late = count_days(WEEKDAYS, date.fromisoformat(statuses[named]["due_on"]), date(2026, 3, 11))
    assert found == [(late, "Li Na"), (late, ""), (late, None)]
    assert [(statuses[number]["assignee"], statuses[number]["handled_by"]) for number in (named, free)] == [
        ("dan", "civil-affairs"),
        (None, "civil-affairs"),
    ]
    assert "late_days" not in statuses[early]


def test_officers_with_the_same_name_are_distinguished_by_username(work, cases_database):
    number = work.file()
    work.act(number, "accept", CLERK)
    work.act(number, "claim", OFFICER)
    twins = {OFFICER: "wang.wei", COLLEAGUE: "wangwei2"}
    with cases_database.transaction() as session:
        for officer, username in twins.items():
            assignable_officers.remember(transaction(session, officer))
            assignable_officers.save_name(transaction(session, officer), "王伟", username)
        tx = transaction(session, COLLEAGUE)
        named = {each["subject"]: each["name"] for each in worklist.list_work(tx, *[None] * 4)["colleagues"]}
        shown = assignable_officers.names_of(tx, [OFFICER.subject])
        options = load_options(tx, store.load_case(session, number), ["assign"], None)
        choice = [each["name"] for each in options.colleagues]
        # other tests name the same officers
        session.rollback()
    assert [named[each.subject] for each in twins] == ["王伟 (wang.wei)", "王伟 (wangwei2)"]
    assert shown == {OFFICER.subject: "王伟 (wang.wei)"}
    assert {"王伟 (wang.wei)", "王伟 (wangwei2)"} <= set(choice)


def test_another_departments_case_is_forbidden_for_officers_and_not_found_for_others(work, cases_database):
    number = work.file()

    def refusal(actor):
        with cases_database.transaction() as session, pytest.raises((NotFound, NotPermitted)) as raised:
            case_file.get_case_file(transaction(session, actor), number, tells=True)
        return raised.value

    assert ELSEWHERE in refusal(FOREIGNER).args
    assert isinstance(refusal(Actor(subject="stranger", client="web")), NotFound)


def test_a_suspended_case_keeps_the_time_it_had(work):
    number = work.file()
    due = work.act(number, "accept", CLERK)["due"]
    assert (due["state"], due["on"]) == ("running", "2026-03-05")
    stopped = work.act(number, "suspend", OFFICER, NOW + timedelta(days=1), details={"reason": "hearing"})
    assert stopped["due"] == {
        "state": "stopped", "on": None, "statutory_on": None, "days_left": 2, "is_tentative": False
    }  # fmt: skip
    assert work.next_at(number) is None
    assert work.act(number, "resume", OFFICER, NOW + timedelta(days=14))["due"]["on"] == "2026-03-18"


def test_a_tentative_deadline_is_recalculated_when_the_years_calendar_is_published(work, cases_database):
    now = datetime(2099, 12, 28, tzinfo=UTC)
    number = work.given(calendars=UNPUBLISHED).file(at=now)
    announced = Override(years=frozenset(range(2026, 2101)), off=frozenset({date(2099, 12, 29)}))

    def due(calendars):
        with cases_database.transaction() as session:
            deadline_timers.recalculate_deadlines(transaction(session, now=now, calendars=calendars), number)
            return case_file.get_case(transaction(session, work.citizen), number)["due"]

    found = [due(calendars) for calendars in (UNPUBLISHED, UniformCalendars(Mainland(announced)))]
    assert [(each["on"], each["is_tentative"]) for each in found] == [("2099-12-29", True), ("2099-12-30", False)]
    assert work.events(number) == ["case.submitted", "case.limit-moved"]


def listed(work, actor, shown=None, cursor=None, limit=None, at=NOW, assigned=None):
    with work.database.transaction() as session:
        return worklist.list_work(
            transaction(session, actor, at),
            shown=shown,
            cursor=cursor,
            limit=limit,
            name="Officer Dan",
            assigned=assigned,
        )


def test_a_worklist_holds_what_the_department_handles_and_first_what_can_be_done_now(work, cases_database):
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET status = 'withdrawn', status_before_correction = NULL, decision = NULL"))
        session.execute(text("DELETE FROM declaration_checks"))
    late, early = work.file(at=NOW + timedelta(days=7)), work.file()
    undated, passed, closed = work.file(), work.file(), work.file()
    work.act(closed, "accept", CLERK)
    work.approve_anyway(closed, OFFICER)
    work.act(early, "claim", CLERK)
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET due_on = NULL WHERE number = :number"), {"number": undated})
        values = {"number": passed, "handler": "market-regulation"}
        session.execute(text("UPDATE cases SET handler = :handler WHERE number = :number"), values)
    seen, cursor = [], None
    while True:
        page = listed(work, OFFICER, cursor=cursor, limit=1)
        seen += page["items"]
        cursor = page["next"]
        if cursor is None:
            break
    assert [case["number"] for case in seen] == [late, undated, early], "a colleague has the case that is due first"
    assert [case["assigned"] for case in seen] == ["nobody", "nobody", "colleague"]
    assert [case["number"] for case in listed(work, OFFICER, "unassigned")["items"]] == [late, undated]
    assert listed(work, OFFICER, "mine")["items"] == []
    work.act(undated, "request_correction", CLERK)
    assert [case["number"] for case in listed(work, OFFICER, "waiting")["items"]] == [undated]
    none = {"mine": 0, "overdue": 0, "to-call": 0, "to-check": 0, "to-confirm": 0, "opinions": 0}
    none["to-erase"] = 0
    counts = listed(work, OFFICER)["counts"]
    assert counts.pop("done") >= 1
    assert counts == none | {"unassigned": 2, "waiting": 1, "to-prepare": 1}, "the closed case's card goes by post"
    [first, *_] = listed(work, OFFICER, at=NOW + timedelta(days=300))["items"]
    assert (first["number"], first["working_days_left"] < 0, first["lacking"]) == (late, True, 2)
    assert [case["number"] for case in listed(work, FOREIGNER)["items"]] == [passed]
    for stranger in (CLERK, work.citizen):
        with pytest.raises(NotPermitted):
            listed(work, stranger)
    with pytest.raises(InvalidInput):
        listed(work, OFFICER, "nonsense")
    with pytest.raises(InvalidInput):
        listed(work, OFFICER, cursor="x")


def test_a_corrected_case_is_marked_until_an_officer_works_on_it(work):
    number = work.file()
    work.act(number, "claim", OFFICER)

    def is_marked():
        page = listed(work, OFFICER)
        rows = page["items"]
        while page["next"]:
            page = listed(work, OFFICER, cursor=page["next"])
            rows += page["items"]
        return next(row for row in rows if row["number"] == number).get("has_new_correction", False)

    work.act(number, "request_correction", OFFICER)
    assert not is_marked()
    corrected = work.act(number, "correct", work.citizen)
    assert is_marked()
    work.act(number, "release", OFFICER, versions=[corrected["sequence"]])
    work.act(number, "claim", OFFICER)
    assert is_marked()
    work.act(number, "accept", OFFICER)
    assert not is_marked()


def test_waiting_cases_come_last_in_the_worklist_however_old_their_deadline(work, cases_database):
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET status = 'withdrawn', status_before_correction = NULL, decision = NULL"))
    in_correction, suspended, theirs, mine, free = (work.file(at=NOW + timedelta(days=day)) for day in range(5))
    undated = work.file()
    work.act(in_correction, "request_correction", CLERK)
    work.act(suspended, "accept", CLERK)
    work.act(suspended, "suspend", OFFICER, details={"reason": "hearing"})
    work.act(theirs, "claim", COLLEAGUE)
    work.act(mine, "claim", OFFICER)
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET due_on = NULL WHERE number = :number"), {"number": undated})
    in_order = [mine, free, undated, theirs, in_correction, suspended]
    for size in (1, 2, 4, 100):
        seen, cursor = [], None
        while cursor is not None or not seen:
            page = listed(work, OFFICER, cursor=cursor, limit=size)
            seen += [case["number"] for case in page["items"]]
            cursor = page["next"]
        assert seen == in_order, size
    assert listed(work, COLLEAGUE)["items"][0]["number"] == theirs
    assert [case["number"] for case in listed(work, OFFICER, "mine")["items"]] == [mine]
    with cases_database.transaction() as session:
        tx = transaction(session, OFFICER, NOW)
        first, cursor = worklist.list_numbers(tx, {}, 4)
        rest, end = worklist.list_numbers(tx, {"cursor": cursor}, 4)
    assert ([*first, *rest], end) == (in_order, None), "what is assigned from a list is in the same order"


def done(work, actor, at=NOW, **kwargs):
    page = listed(work, actor, "done", at=at, **kwargs)
    return [(each["number"], each["event"], each["at"]) for each in page["items"]], page


def test_officers_read_what_they_have_done_today_and_supervisors_count_the_same(work, office):
    supervisor, me, colleague, _ = office
    approved, in_correction, accepted, before = (work.file(at=NOW - timedelta(days=1)) for _ in range(4))
    work.act(before, "accept", me, at=NOW - timedelta(days=1))
    with work.database.transaction() as session:
        tx = transaction(session, me, NOW, calendars=WEEKDAYS_EVERYWHERE, places=EVERYWHERE_ONE_REGION)
        act_as_staff(tx, approved, "accept_and_approve", note="because", versions=[1])
    later, last = NOW + timedelta(minutes=5), NOW + timedelta(minutes=9)
    work.act(in_correction, "request_correction", me, at=later)
    work.act(accepted, "claim", me, at=last)
    work.act(accepted, "accept", me, at=last)
    work.act(in_correction, "correct", work.citizen, at=last)
    mine = [
        (accepted, "case.accepted", "2026-03-02T02:09:00Z"),
        (in_correction, "case.correction-requested", "2026-03-02T02:05:00Z"),
        (approved, "case.approved", "2026-03-02T02:00:00Z"),
    ]
    found, page = done(work, me, last)
    assert (found, page["counts"]["done"]) == (mine, 3)
    assert set(page["items"][0]) == {"number", "item_name", "submitted_at", "event", "at"}, "nothing of the applicant"
    first, page = done(work, me, last, limit=2)
    assert first + done(work, me, last, limit=2, cursor=page["next"])[0] == mine
    assert done(work, supervisor, last, assigned=me.subject)[0] == mine
    shown = {each["subject"]: each["done_today"] for each in listed(work, supervisor, at=last)["colleagues"]}
    assert (shown[me.subject], shown[colleague.subject]) == (3, 0)
    assert done(work, me, NOW + timedelta(days=1))[0] == []
    with pytest.raises(NotPermitted):
        done(work, colleague, last, assigned=me.subject)
    with pytest.raises(InvalidInput):
        done(work, supervisor, last, assigned=FOREIGNER.subject)


def test_every_staff_action_counts_as_done_except_assignments_and_returns():
    acts = {each.type for act in ACTIONS.values() if set(act.by) & set(states.STAFF) for each in act.events}
    assert acts - set(officers.DONE) == {
        "case.assigned",
        "case.released",
        "case.closed",
        "case.limit-moved",
        "step.returned",
        "collection.announced",
    }


def test_staff_read_the_names_of_colleagues_of_their_own_department_only(work):
    number = work.file()
    listed(work, COLLEAGUE)
    work.act(number, "claim", COLLEAGUE)
    with work.database.transaction() as session:
        notes.add_note(transaction(session, COLLEAGUE, NOW), number, "The lease is short")

    def shown(actor):
        with work.database.transaction() as session:
            file = case_file.get_case_file(transaction(session, actor, NOW), number)
        by = [entry.get("actor_name") for entry in file["history"]]
        return file["assigned"], file["assigned_name"], by, [note["name"] for note in file["notes"]]

    assert shown(OFFICER) == ("colleague", "Officer Dan", [None, "Officer Dan"], ["Officer Dan"])
    assert shown(COLLEAGUE)[:3] == ("me", None, [None, None])
    assert shown(CLERK) == ("colleague", None, [None, None], [None])
    assert shown(work.citizen) == (None, None, [None, None], [])
    assert {case["assigned_name"] for case in listed(work, OFFICER)["items"] if case["number"] == number} == {
        "Officer Dan"
    }
    assert "Officer Dan" not in str(work.events(number))


def test_claiming_a_case_is_idempotent(work):
    number = work.file()
    claimed = work.act(number, "claim", OFFICER, note=None, versions=[1])
    assert work.act(number, "claim", OFFICER, note=None, versions=[1]) == claimed
    with pytest.raises(CaseChanged):
        work.act(number, "claim", COLLEAGUE, note=None, versions=[1])
    work.act(number, "withdraw", work.citizen)
    with pytest.raises(ActionNotAllowed):
        work.act(number, "claim", OFFICER, note=None)


def test_the_next_case_is_due_behind_this_one_and_in_no_colleagues_hands(work, cases_database):
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET status = 'withdrawn', status_before_correction = NULL, decision = NULL"))
    first, ended, third, theirs, mine, passed, stopped = (work.file(at=NOW + timedelta(days=n)) for n in range(7))
    work.act(ended, "withdraw", work.citizen)
    work.act(theirs, "claim", COLLEAGUE)
    work.act(mine, "claim", OFFICER)
    with cases_database.transaction() as session:
        values = {"number": passed, "handler": "market-regulation"}
        session.execute(text("UPDATE cases SET handler = :handler WHERE number = :number"), values)
        session.execute(text("UPDATE cases SET clock_from = NULL WHERE number = :number"), {"number": stopped})

    def following(after, actor=OFFICER, is_first=False):
        with cases_database.transaction() as session:
            return next_case.get_next_work(transaction(session, actor), after, is_first)

    assert [following(each) for each in (first, ended, third, theirs)] == [third, third, mine, mine]
    assert [following(each) for each in (mine, stopped, "", "a\0")] == [first] * 4, (
        "the search starts again from the top"
    )
    assert [following(each, is_first=True) for each in (third, first)] == [first, third], (
        "the first case comes next, unless it is the current one"
    )
    assert following(first, FOREIGNER) == passed, "the place of another department's case does not count"
    assert following(passed, FOREIGNER) is None
    assert following(first, replace(OFFICER, region="650100")) is None
    assert following(first, replace(OFFICER, subject=work.citizen.subject)) is None, (
        "nobody works on a case of their own"
    )
    for stranger in (CLERK, work.citizen, replace(OFFICER, act="carol")):
        with pytest.raises(NotPermitted):
            following(first, stranger)


def test_officers_who_take_the_next_case_at_the_same_moment_get_different_ones(work, cases_database):
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET status = 'withdrawn', status_before_correction = NULL, decision = NULL"))
    numbers = [work.file(at=NOW + timedelta(days=n)) for n in range(4)]
    officers = [replace(OFFICER, subject=f"next-{n}") for n in range(4)]
    barrier = threading.Barrier(4)

    def take(officer, after="", at=NOW):
        with cases_database.transaction() as session:
            return next_case.take_next_work(transaction(session, officer, at), after)

    def take_concurrently(officer):
        barrier.wait(SLOW)
        return take(officer)

    def reserved_by(number, reader=OFFICER):
        with cases_database.transaction() as session:
            return case_file.get_case_file(transaction(session, reader, NOW), number)["looked_at_by"]

    with ThreadPoolExecutor(4) as pool:
        taken = dict(zip(officers, pool.map(take_concurrently, officers), strict=True))
    assert sorted(taken.values()) == numbers
    first, second = sorted(officers, key=taken.__getitem__)[:2]
    assert take(OFFICER) is None
    assert take(first) == numbers[0], "the case that they have taken still comes first"
    assert reserved_by(numbers[0]) == first.subject
    assert reserved_by(numbers[0], first) is None
    assert work.events(numbers[0]) == ["case.submitted"], "taking a case makes no event that a citizen could read"
    work.act(numbers[0], "accept", first)
    assert reserved_by(numbers[0]) is None, "an action on the case ends the reservation"
    assert take(second, numbers[1]) == numbers[0]
    assert take(first, numbers[0]) == numbers[1], "taking the next case releases the one before"
    assert take(OFFICER, at=NOW + next_case.RESERVATION_TTL) == numbers[1], "the reservation ends by itself"


@pytest.fixture
def office(work):
    """A supervisor and three officers of one department. All of them have opened the worklist, because the department
    only knows officers who have."""
    people = [replace(OFFICER, subject=f"{name}-{uuid.uuid4()}") for name in ("head", "sick", "first", "second")]
    people[0] = replace(people[0], roles=("officer", "supervisor"))
    for officer in people:
        listed(work, officer)
    return people


def assign(work, actor, to, *chosen):
    with work.database.transaction() as session:
        return bulk_assignment.assign_cases(transaction(session, actor, NOW), to, *chosen)


def workload(work, supervisor, *officers):
    shown = {each["subject"]: each for each in listed(work, supervisor)["colleagues"]}
    return [(shown[each.subject]["open"], shown[each.subject]["done_today"]) for each in officers]


def test_a_sick_colleagues_cases_are_shared_evenly_and_each_assignee_is_notified_once(work, office):
    supervisor, sick, *takers = office
    to = [each.subject for each in takers]
    numbers = [work.file() for _ in range(5)]
    for number in numbers:
        work.act(number, "claim", sick)
    assert [case["number"] for case in listed(work, supervisor, assigned=sick.subject)["items"]] == numbers
    assert workload(work, supervisor, sick, *takers) == [(5, 0), (0, 0), (0, 0)]
    assert "open" not in listed(work, sick)["colleagues"][0], "only supervisors see the figures"
    unread = assign(work, supervisor, to, {numbers[4]: 1})
    assert unread == {"given": dict.fromkeys(to, 0), "left": [numbers[4]], "next": None}
    done = assign(work, supervisor, to, None, {"assigned": sick.subject})
    assert done == {"given": dict(zip(to, (3, 2), strict=True)), "left": [], "next": None}
    assert workload(work, supervisor, sick, *takers) == [(0, 0), (3, 0), (2, 0)]
    assert work.events(numbers[0]) == ["case.submitted", "case.assigned", "case.assigned"]
    with work.database.transaction() as session:
        found = [body for body in session.execute(text("SELECT body FROM outbox")).scalars() if "work.shared" in body]
    counts = {each["account"]: each["count"] for each in (json.loads(body)["data"] for body in found)}
    assert {account: counts[account] for account in to} == done["given"]
    again = assign(work, supervisor, to, None, {"assigned": takers[0].subject})
    assert again["given"] == dict.fromkeys(to, 0), "the colleagues already have these cases"
    work.act(numbers[0], "accept", takers[0])
    work.approve_anyway(numbers[0], takers[0])
    assert workload(work, supervisor, takers[0]) == [(2, 1)]


def test_the_worklist_can_have_the_newest_open_case_first(work, office):
    supervisor, officer, colleague = office[:3]
    oldest, closed, middle, newest = numbers = [work.file() for _ in range(4)]
    for number in numbers:
        work.act(number, "claim", officer)
    work.act(closed, "withdraw", work.citizen)
    with work.database.transaction() as session:
        tx = transaction(session, officer, NOW)
        first = worklist.list_work(tx, "mine", None, 2, None, sort="filed")
        rest = worklist.list_work(tx, "mine", first["next"], 2, None, sort="filed")
        with pytest.raises(InvalidInput):
            worklist.list_work(tx, "mine", None, 2, None, sort="name")
    assert [case["number"] for case in first["items"] + rest["items"]] == [newest, middle, oldest]
    from_second_page = {"assigned": officer.subject, "sort": "filed", "cursor": first["next"]}
    assign(work, supervisor, [colleague.subject], None, from_second_page)
    assert [case["number"] for case in listed(work, supervisor, assigned=colleague.subject)["items"]] == [oldest]


@pytest.mark.parametrize("to", [[], "x", ["nobody"], [FOREIGNER.subject], ["x"] * 21])
def test_cases_are_shared_among_officers_of_the_department_only(work, office, to):
    listed(work, FOREIGNER)
    with pytest.raises(InvalidInput):
        assign(work, office[0], to, None, {})


def test_who_may_assign_one_case_may_assign_many_and_a_hundred_at_most(work, office):
    number, to = work.file(), [office[1].subject]
    for wrong in ({}, {"x": 1}, {number: "1"}, dict.fromkeys(map(str, range(101)), 1)):
        with pytest.raises(InvalidInput):
            assign(work, office[0], to, wrong)
    for stranger in (CLERK, work.citizen):
        with pytest.raises(NotPermitted):
            assign(work, stranger, to, {number: 1})
    assert assign(work, office[2], to, {number: 1})["given"] == {to[0]: 1}
    assert given(work.database, number) == to, "the notice about a single case has its number"


def test_escalated_cases_are_on_the_worklists_of_both_departments_supervisors(work, cases_database):
    with cases_database.transaction() as session:
        session.execute(text("UPDATE cases SET status = 'withdrawn', status_before_correction = NULL, decision = NULL"))
    unassigned, passed, early = work.file(), work.file(), work.file(at=NOW + timedelta(days=60))
    with cases_database.transaction() as session:
        values = {"number": passed, "handler": "market-regulation"}
        session.execute(text("UPDATE cases SET handler = :handler WHERE number = :number"), values)
    supervisor, theirs = (replace(officer, roles=("officer", "supervisor")) for officer in (OFFICER, FOREIGNER))
    [due_on] = {case["due"]["on"] for case in listed(work, supervisor)["items"] if case["number"] == unassigned}
    ends = add_days(WEEKDAYS, date.fromisoformat(due_on), 1)
    work.pass_time(start_of(ends))
    assert listed(work, supervisor, "escalated")["counts"]["escalated"] == 0, (
        "officers have one more day before the case goes to supervisors"
    )
    work.pass_time(end_of(ends))
    for person, numbers in ((supervisor, [unassigned, passed]), (theirs, [passed])):
        page = listed(work, person, "escalated", at=end_of(ends))
        assert ([case["number"] for case in page["items"]], page["counts"]["escalated"]) == (numbers, len(numbers))
    assert "escalated" not in listed(work, OFFICER)["counts"], "only supervisors see this number"
    found = [
        json.loads(body)["data"] for _, body in work.outbox(passed) if json.loads(body)["type"] == "case.escalated"
    ]
    assert [(each["role"], each["department"], each["handler"]) for each in found] == [
        ("supervisor", "civil-affairs", "market-regulation")
    ]
    assert early not in [case["number"] for case in listed(work, supervisor, "escalated")["items"]]


def test_a_worklist_makes_no_more_queries_with_more_rows(work, cases_database):
    def queries_of():
        count = 0

        def counted(*_):
            nonlocal count
            count += 1

        event.listen(Engine, "before_cursor_execute", counted)
        try:
            listed(work, OFFICER)
        finally:
            event.remove(Engine, "before_cursor_execute", counted)
        return count

    work.file()
    listed(work, OFFICER)
    before = queries_of()
    for _ in range(5):
        work.file()
    assert queries_of() == before


@pytest.mark.bad_input("the same correction, withdrawal, note or answer, sent twice")
def test_a_note_that_is_sent_twice_is_saved_once_and_may_be_written_again(work, cases_database):
    number = work.file()
    for read in (0, 0, 1, None):
        with cases_database.transaction() as session:
            notes.add_note(transaction(session, OFFICER, NOW), number, "Called, no answer", read)
        with cases_database.transaction() as session:
            notes.add_note(transaction(session, COLLEAGUE, NOW), number, "Called, no answer", 10)
    with cases_database.transaction() as session:
        found = case_file.get_case_file(transaction(session, OFFICER), number)["notes"]
    assert sum(each["is_mine"] for each in found) == 3


def test_notes_are_for_staff_and_for_nobody_else(work, cases_database):
    number = work.file()
    with cases_database.transaction() as session:
        notes.add_note(transaction(session, OFFICER, NOW), number, " looks like the case of last week ")
    for stranger, error in ((work.citizen, NotPermitted), (FOREIGNER, NotFound), (Actor("p", "p"), NotFound)):
        with pytest.raises(error), cases_database.transaction() as session:
            notes.add_note(transaction(session, stranger, NOW), number, "x")
    for words in (None, "  ", "x" * 2_001, 5, "a\0"):
        with pytest.raises(InvalidInput), cases_database.transaction() as session:
            notes.add_note(transaction(session, OFFICER, NOW), number, words)
    for reader, seen in ((OFFICER, 1), (CLERK, 1), (work.citizen, 0)):
        with cases_database.transaction() as session:
            file = case_file.get_case_file(transaction(session, reader), number)
        assert len(file["notes"]) == seen
        assert ("last week" in str(file)) == bool(seen)
    assert "last week" not in str(work.outbox(number))
    assert work.events(number) == ["case.submitted"]
