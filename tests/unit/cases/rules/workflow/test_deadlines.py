"""Deadlines are counted in the working days of the region. No day is lost or won by an edit, a suspension or a
restart."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.domain.calendars import Mainland, Override, Published, read_overrides
from chassis.domain.working_days import LOCAL, WEEKDAYS, add_days, count_days, day_of, end_of
from services.cases.rules.workflow import deadlines
from services.cases.rules.workflow.actions import begun
from services.cases.rules.workflow.automatic_changes import pass_time
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import CALENDAR, WORKING, standard

MAINLAND = Mainland()
PROCEDURE = replace(standard("civil-affairs"), promised_days=5, statutory_days=20)

calendars = st.sampled_from([WEEKDAYS, MAINLAND, Published().of("810000"), Published().of("710000")])
days = st.dates(date(2024, 1, 1), date(2026, 6, 30))


def at(day, hour=10):
    return datetime(day.year, day.month, day.day, hour, tzinfo=LOCAL).astimezone(UTC)


def create_case(day, status="accepted", procedure=PROCEDURE, calendar=WEEKDAYS):
    case = Case(
        number="202603020000000018", item="x", item_version=1, department="civil-affairs", region="511602",
        kind="licence", applicant="alice", channel="web", submitted_at=at(day), updated_at=at(day), status=status,
    )  # fmt: skip
    step = procedure.step(None, status)
    return replace(case, **deadlines.started(case, step, procedure, calendar, at(day)))


@pytest.mark.parametrize(
    ("start", "count", "end"),
    [
        # the Spring Festival of 2026: 15 to 23 February are days off, but Saturday, 14 February, and Saturday, 28
        # February, are working days
        ("2026-02-13", 1, "2026-02-14"),
        ("2026-02-13", 2, "2026-02-24"),
        ("2026-02-27", 1, "2026-02-28"),
        ("2026-03-06", 1, "2026-03-09"),
        ("2026-03-07", 0, "2026-03-09"),
        ("2026-03-09", 0, "2026-03-09"),
        ("2026-03-10", -2, "2026-03-06"),
    ],
)
def test_days_are_counted_as_they_are_worked(start, count, end):
    assert add_days(MAINLAND, date.fromisoformat(start), count) == date.fromisoformat(end)


@given(calendars, days, st.integers(0, 60))
def test_count_days_is_the_inverse_of_add_days(calendar, start, count):
    end = add_days(calendar, start, count)
    assert calendar.is_working(end)
    assert count_days(calendar, start, end) == count or (count == 0 and not calendar.is_working(start))


PAUSES = st.lists(st.tuples(st.integers(0, 20), st.integers(0, 30)), max_size=6)


@pytest.mark.slow
@given(calendars, days, st.sampled_from([WORKING, CALENDAR]), st.integers(1, 30), PAUSES)
def test_remaining_days_survive_any_number_of_suspensions(calendar, start, unit, limit, pauses):
    procedure = replace(PROCEDURE, unit=unit, promised_days=limit, statutory_days=limit + 10)
    case, today = create_case(start, procedure=procedure, calendar=calendar), start
    running = 0
    for worked, days_suspended in pauses:
        stop = today + timedelta(days=worked)
        running += count_days(calendar, today, stop, unit)
        if stop > case.due_on:
            return
        due = case.due_on
        suspended = replace(case, status="suspended", **deadlines.stopped(case, procedure, calendar, at(stop)))
        # the last day was not whole, so one day is left
        assert suspended.promised_left == max(limit - running, 1) or unit == CALENDAR
        assert deadlines.next_moment(suspended, calendar) is None
        today = stop + timedelta(days=days_suspended)
        case = replace(suspended, status="accepted", **deadlines.resumed(suspended, procedure, calendar, at(today)))
        assert case.due_on >= due
        assert count_days(calendar, today, case.due_on) >= 1, "there is always one whole working day"
        if days_suspended == 0 and calendar.is_working(stop) and stop < due:
            assert case.due_on == due, "a suspension that ends on the same day does not move the limit"
    assert count_days(calendar, today, case.due_on, unit) == max(limit - running, 1) or unit == CALENDAR


def test_suspension_over_a_weekend_gains_no_day():
    friday, saturday, monday = date(2026, 3, 6), date(2026, 3, 7), date(2026, 3, 9)
    case = replace(create_case(date(2026, 2, 27)), promised_left=0, clock_from=friday, due_on=friday)
    for _ in range(3):
        suspended = replace(
            case, status="suspended", **deadlines.stopped(case, PROCEDURE, WEEKDAYS, at(case.clock_from))
        )
        assert suspended.promised_left == 1
        case = replace(suspended, status="accepted", **deadlines.resumed(suspended, PROCEDURE, WEEKDAYS, at(saturday)))
        assert case.due_on == monday


@given(days, st.integers(1, 15), st.integers(1, 40), st.integers(0, 40))
def test_overdue_case_stays_overdue_after_a_suspension(start, limit, late, days_suspended):
    procedure = replace(PROCEDURE, promised_days=limit)
    case = create_case(start, procedure=procedure)
    stop = case.due_on + timedelta(days=late)
    suspended = replace(case, status="suspended", **deadlines.stopped(case, procedure, WEEKDAYS, at(stop)))
    today = stop + timedelta(days=days_suspended)
    resumed = replace(suspended, status="accepted", **deadlines.resumed(suspended, procedure, WEEKDAYS, at(today)))
    assert resumed.due_on < today


@given(days, st.lists(st.integers(1, 400), max_size=40))
def test_deadline_events_are_emitted_once_and_in_order_whenever_checked(start, hours):
    case, now, events = create_case(start), at(start), []
    for passed in hours:
        now += timedelta(hours=passed)
        # a process that was down checks late, and a process that runs checks at each moment
        while change := pass_time(case, now, procedure=PROCEDURE):
            events += change.events
            case = change.case
        moment = deadlines.next_moment(case, WEEKDAYS)
        assert moment is None or moment > now
    words = [(event.type, getattr(event, "limit", getattr(event, "level", None))) for event in events]
    assert len(words) == len(set(words))
    promised = [word for word in words if word[1] != "statutory"]
    order = [("case.due-soon", None), ("case.overdue", "promised"), ("case.escalated", 1), ("case.escalated", 2)]
    assert promised == [word for word in order if word in promised]
    if ("case.escalated", 1) in promised:
        assert ("case.overdue", "promised") in promised
    if now >= end_of(case.due_on):
        assert ("case.overdue", "promised") in promised, "a case becomes overdue whether or not somebody has claimed it"
    else:
        assert ("case.overdue", "promised") not in promised


def test_an_unassigned_case_that_nobody_takes_up_is_escalated():
    case = begun(create_case(date(2026, 3, 2), "submitted"), PROCEDURE)
    assert (case.assignee, case.due_on) == (None, date(2026, 3, 9))
    events = []
    while change := pass_time(case, at(date(2026, 3, 31)), procedure=PROCEDURE):
        events += change.events
        case = change.case
    assert [event.type for event in events] == ["case.overdue", "case.escalated", "case.escalated", "case.overdue"]
    assert [event.role for event in events[1:3]] == ["supervisor", "operator"]


@given(calendars, days, st.integers(0, 10), st.integers(1, 10))
def test_officers_are_warned_on_the_last_working_day_before_the_next_escalation(calendar, start, late, more):
    case = create_case(start, calendar=calendar)
    rules = deadlines.Rules(
        escalations=(deadlines.Escalation(late, "officer"), deadlines.Escalation(late + more, "supervisor"))
    )
    begins = deadlines.last_day_begins(case, calendar, rules)
    assert calendar.is_working(day_of(begins))
    escalated_at = end_of(day_of(begins))
    stages = [
        deadlines.stage_reached(case, calendar, rules, at) for at in (escalated_at - timedelta(seconds=1), escalated_at)
    ]
    assert stages == [deadlines.OVERDUE + 1, deadlines.OVERDUE + 2]
    only_officers = replace(rules, escalations=rules.escalations[:1])
    assert deadlines.last_day_begins(case, calendar, only_officers) is None


def test_an_answer_before_midnight_leaves_the_next_working_day():
    tuesday, thursday, friday = (date(2026, 3, day) for day in (10, 12, 13))
    asked = replace(create_case(date(2026, 3, 3)), due_on=tuesday, statutory_due_on=tuesday)
    asked = replace(
        asked, status="correction_requested", **deadlines.stopped(asked, PROCEDURE, WEEKDAYS, at(tuesday, 9))
    )
    evening = at(thursday, 23)
    corrected = replace(asked, status="accepted", **deadlines.resumed(asked, PROCEDURE, WEEKDAYS, evening))
    assert (corrected.due_on, corrected.statutory_due_on) == (friday, friday)
    assert pass_time(corrected, end_of(thursday), procedure=PROCEDURE).events[0].type == "case.due-soon"


def test_a_late_case_is_not_escalated_on_the_day_on_which_its_applicant_answers():
    late = replace(create_case(MONDAY), due_on=MONDAY, due_stage=deadlines.OVERDUE)
    tuesday, friday = (date(2026, 3, day) for day in (3, 6))
    asked = replace(late, status="correction_requested", **deadlines.stopped(late, PROCEDURE, WEEKDAYS, at(tuesday)))
    corrected = replace(asked, status="accepted", **deadlines.resumed(asked, PROCEDURE, WEEKDAYS, at(friday, 23)))
    assert pass_time(corrected, end_of(friday), procedure=PROCEDURE) is None
    escalated = pass_time(corrected, end_of(date(2026, 3, 9)), procedure=PROCEDURE)
    assert [event.type for event in escalated.events] == ["case.escalated"]


def test_deadline_of_one_calendar_day_does_not_end_at_the_weekend():
    friday = date(2026, 3, 6)
    case = create_case(friday, procedure=replace(PROCEDURE, unit=CALENDAR, promised_days=1, statutory_days=10))
    assert (case.due_on, case.statutory_due_on) == (date(2026, 3, 9), date(2026, 3, 16))


def test_a_case_filed_before_midnight_has_the_next_day():
    case = create_case(date(2026, 3, 2), "submitted", replace(PROCEDURE, steps={
        code: replace(step, days=0) for code, step in PROCEDURE.steps.items()
    }))  # fmt: skip
    assert case.due_on == date(2026, 3, 3)
    assert case.statutory_due_on == date(2026, 3, 9)


@pytest.mark.parametrize(
    ("start", "last"),
    [
        (date(2026, 2, 13), date(2026, 2, 27)),
        (date(2027, 1, 29), date(2027, 2, 4)),
        (date(2027, 9, 14), date(2027, 9, 22)),
        (date(2027, 9, 30), date(2027, 10, 13)),
    ],
)
def test_five_working_days_include_the_announced_make_up_days(start, last):
    assert add_days(MAINLAND, start, 5) == last
    assert MAINLAND.knows(last.year)


def test_a_year_that_is_not_published_falls_back_and_is_known_later():
    start = date(2099, 12, 25)
    assert not MAINLAND.knows(2100)
    assert MAINLAND.is_working(date(2099, 12, 30))
    assert not MAINLAND.is_working(date(2100, 1, 1)), "New Year's Day is a holiday by law"
    case = create_case(start, calendar=MAINLAND)
    assert case.is_due_tentative
    known = Mainland(Override(years=frozenset({2099, 2100}), off=frozenset({date(2099, 12, 28)})))
    later = replace(case, **deadlines.recalculated(case, PROCEDURE, known, at(start)))
    assert (later.is_due_tentative, later.due_on) == (False, case.due_on + timedelta(days=1))
    assert (later.promised_left, later.clock_from) == (case.promised_left, case.clock_from)


class Announced:
    """A calendar in which the weekdays are working days, except for announced changes. `off` are days on which nobody
    works, and `working` are other days on which people work."""

    def __init__(self, off=(), working=()):
        self.off, self.working = off, working

    def is_working(self, day):
        return day in self.working or (WEEKDAYS.is_working(day) and day not in self.off)

    def knows(self, year):
        return True


MONDAY = date(2026, 3, 2)


@pytest.mark.parametrize(
    ("today", "calendar", "due_on"),
    [
        (MONDAY, Announced(off=[date(2026, 3, 4)]), date(2026, 3, 10)),
        (date(2026, 3, 9), Announced(off=[date(2026, 3, 9)]), date(2026, 3, 10)),
        (date(2026, 3, 10), Announced(off=[date(2026, 3, 4)]), date(2026, 3, 9)),
        (MONDAY, Announced(working=[date(2026, 3, 7)]), date(2026, 3, 7)),
        (date(2026, 3, 9), Announced(working=[date(2026, 3, 7)]), date(2026, 3, 9)),
        (date(2026, 3, 8), Announced(working=[date(2026, 3, 7), date(2026, 3, 8)]), date(2026, 3, 9)),
    ],
    ids=[
        *("a day off", "today off", "what has passed stays", "a working day", "nobody is late by a calendar"),
        "a whole day is left",
    ],
)
def test_deadline_moves_with_the_calendar(today, calendar, due_on):
    case = create_case(MONDAY)
    assert case.due_on == date(2026, 3, 9)
    assert deadlines.recalculated(case, PROCEDURE, calendar, at(today))["due_on"] == due_on


@pytest.mark.parametrize(
    ("days", "calendar", "last"),
    [
        (5, Announced(off=[date(2026, 3, 4)]), date(2026, 3, 10)),
        (5, Announced(working=[date(2026, 3, 7)]), date(2026, 3, 9)),
        (None, Announced(off=[date(2026, 3, 4)]), date(2026, 3, 9)),
        (None, Announced(off=[date(2026, 3, 9)]), date(2026, 3, 10)),
    ],
    ids=["a day more", "never earlier", "a day that staff have named", "which is off"],
)
def test_the_applicants_last_day_only_moves_later(days, calendar, last):
    asked = {"answer_by": date(2026, 3, 9), "answer_from": days and MONDAY, "answer_days": days}
    case = replace(create_case(MONDAY), status="correction_requested", clock_from=None, **asked)
    assert deadlines.recalculated(case, PROCEDURE, calendar, at(MONDAY))["answer_by"] == last


def test_a_case_is_due_soon_again_when_that_is_true_again():
    due_soon = replace(create_case(MONDAY), due_stage=deadlines.DUE_SOON)
    thursday = at(date(2026, 3, 5))
    off = Announced(off=[date(2026, 3, 4)])
    assert deadlines.recalculated(due_soon, PROCEDURE, off, thursday)["due_stage"] == 0
    assert "due_stage" not in deadlines.recalculated(due_soon, PROCEDURE, WEEKDAYS, thursday)


def test_unmoved_deadline_is_not_due_soon_again():
    due_soon = replace(create_case(MONDAY), due_stage=deadlines.DUE_SOON)
    asked = replace(
        due_soon,
        status="correction_requested",
        **deadlines.stopped(due_soon, PROCEDURE, WEEKDAYS, at(date(2026, 3, 6))),
    )
    wednesday = at(date(2026, 3, 11))
    corrected = replace(asked, status="accepted", **deadlines.resumed(asked, PROCEDURE, WEEKDAYS, wednesday))
    assert "due_stage" not in deadlines.recalculated(corrected, PROCEDURE, WEEKDAYS, wednesday)


def test_an_announced_day_overrides_the_library(tmp_path):
    file = tmp_path / "days.yaml"
    file.write_text(
        "CN: {years: [2031], holidays: [2031-01-02], working: [2031-01-04]}\nHK: {holidays: [2026-03-03]}\n"
    )
    published = Published(file)
    mainland, hong_kong = published.of("511602"), published.of("810000")
    assert (mainland.knows(2031), mainland.knows(2032)) == (True, False)
    assert (mainland.is_working(date(2031, 1, 2)), mainland.is_working(date(2031, 1, 4))) == (False, True)
    assert (hong_kong.is_working(date(2026, 3, 3)), mainland.is_working(date(2026, 3, 3))) == (False, True)


def test_days_of_a_file_are_read_in_every_spelling_that_people_write(tmp_path):
    file = tmp_path / "days.yaml"
    file.write_text("CN:\n  years: 2031\n  holidays: ['2031-01-02', 2031/1/3, 2031年1月6日]\n  working:\n", "gb18030")
    off = frozenset(date(2031, 1, day) for day in (2, 3, 6))
    assert read_overrides(file) == {"CN": Override(frozenset({2031}), off)}


@pytest.mark.parametrize(
    "content",
    ["- 2031-01-01", "XX: {}", "CN: [1]", "CN: {days: []}", "CN: {holidays: [2027-02-30]}", "CN: {years: ['2031']}",
     "CN: {holidays: [2031-01-02], working: [2031-01-02]}"],
)  # fmt: skip
def test_a_file_with_a_day_that_does_not_exist_is_refused(tmp_path, content):
    file = tmp_path / "days.yaml"
    file.write_text(content)
    with pytest.raises(ValueError, match=r"days\.yaml"):
        read_overrides(file)


@pytest.mark.parametrize(
    ("region", "day", "is_worked"),
    [
        ("810000", date(2026, 4, 3), False),  # Good Friday is a general holiday, but not yet one for employers
        ("810000", date(2026, 4, 11), False),  # a Saturday
        ("810000", date(2026, 4, 8), True),
        ("820000", date(2026, 11, 2), False),  # All Souls' Day
        ("820000", date(2026, 12, 21), False),  # in place of a Sunday
        ("820000", date(2026, 12, 31), True),  # offices close at noon
        ("820000", date(2026, 12, 30), True),
        ("710000", date(2026, 2, 20), False),
    ],
)
def test_hong_kong_macao_and_taiwan_have_their_own_holidays(region, day, is_worked):
    assert Published().of(region).is_working(day) is is_worked


@pytest.mark.parametrize(
    ("filed", "days", "today", "promised_day", "ends"),
    [
        # in calendar days the limit ends on a Saturday, and people are told the Friday
        ("2026-03-05", 2, "2026-03-05", "2026-03-06", "2026-03-07"),
        ("2026-03-05", 3, "2026-03-06", "2026-03-06", "2026-03-08"),
        # nobody is told a day that is over, and who waits in vain was told the Friday
        ("2026-03-05", 2, "2026-03-07", "2026-03-07", "2026-03-07"),
        ("2026-03-05", 2, "2026-03-09", "2026-03-06", "2026-03-07"),
        # the whole Spring Festival is off
        ("2026-02-12", 9, "2026-02-12", "2026-02-14", "2026-02-21"),
        ("2026-03-05", 4, "2026-03-05", "2026-03-09", "2026-03-09"),
    ],
)
def test_answer_is_promised_for_a_working_day_and_the_deadline_stays(filed, days, today, promised_day, ends):
    procedure = replace(PROCEDURE, promised_days=days, unit=CALENDAR)
    case = create_case(date.fromisoformat(filed), procedure=procedure, calendar=MAINLAND)
    assert case.due_on == date.fromisoformat(ends)
    assert deadlines.answer_day(case, MAINLAND, at(date.fromisoformat(today))) == date.fromisoformat(promised_day)


@given(calendars, days, st.integers(1, 90), st.integers(0, 120))
def test_promised_answer_is_never_later_than_the_deadline(calendar, day, count, later):
    case = create_case(day, procedure=replace(PROCEDURE, promised_days=count, unit=CALENDAR), calendar=calendar)
    promised_day = deadlines.answer_day(case, calendar, at(day + timedelta(days=later)))
    assert day < promised_day <= case.due_on
    assert calendar.is_working(promised_day) or promised_day == case.due_on
    assert deadlines.answer_day(replace(case, clock_from=None), calendar, at(day)) is None
