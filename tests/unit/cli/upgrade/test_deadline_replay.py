"""What follows for a case whose deadlines the previous release has counted, if much time has passed since."""

from dataclasses import replace
from datetime import UTC, date, datetime

from chassis.domain.working_days import WEEKDAYS
from cli.upgrade.deadline_replay import recount
from services.cases.rules.workflow import automatic_changes, deadlines
from services.cases.rules.workflow.actions import begun
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import WORKING, Procedure

PROCEDURE = Procedure.of({"department": "roads", "promised_days": 3, "statutory_days": 20, "day_unit": WORKING})


def at(day, hour=10):
    return datetime(2026, 3, day, hour - 8, tzinfo=UTC)


FILED = begun(
    Case(
        number="N-1", item="card", item_version=1, department="roads", region="511602", kind="public-service",
        applicant="alice", channel="web", submitted_at=at(2), updated_at=at(2),
    ),
    PROCEDURE,
)  # fmt: skip
CORRECTED = [("case.submitted", at(2)), ("case.correction-requested", at(9)), ("case.corrected", at(12, 23))]
SUPPLIED = [("case.submitted", at(2)), ("case.provisionally-accepted", at(2)), ("case.supplied", at(9))]


class DayOff:
    """A calendar in which only the weekdays are working days, and 11 March is a holiday."""

    def is_working(self, day):
        return WEEKDAYS.is_working(day) and day != date(2026, 3, 11)

    def knows(self, year):
        return True


def recounted(case, history, now, calendar=WEEKDAYS):
    return recount(case, history, now, procedure=PROCEDURE, calendar=calendar, rules=deadlines.RULES)


def test_no_event_is_emitted_for_a_new_due_date_that_has_passed():
    """An event about it would also say in the statistics that the case was not late."""
    stored = replace(
        FILED, clock_from=date(2026, 3, 12), promised_left=0, due_on=date(2026, 3, 12), due_stage=deadlines.OVERDUE
    )
    history = [*CORRECTED, ("case.overdue", at(13, 8))]
    events = recounted(stored, history, at(13)).events
    assert [event.due_on for event in events] == ["2026-03-13"]
    late = recounted(stored, history, at(17))
    assert (late.events, late.case.due_on, late.case.due_stage) == ((), date(2026, 3, 13), deadlines.OVERDUE)


def test_case_marked_overdue_too_early_is_marked_again_when_it_is_overdue():
    stored = replace(
        FILED, status="accepted", clock_from=date(2026, 3, 2), due_on=date(2026, 3, 5), due_stage=deadlines.OVERDUE
    )
    case = recounted(stored, [*SUPPLIED[:2], ("case.overdue", at(6, 8)), SUPPLIED[2]], at(16)).case
    assert case.due_on == date(2026, 3, 12)
    change = automatic_changes.pass_time(case, at(16), procedure=PROCEDURE)
    assert [event.type for event in change.events] == ["case.overdue"]


def test_the_applicants_last_day_follows_a_calendar_that_comes_with_the_release():
    asked = {"answer_by": date(2026, 3, 12), "answer_from": date(2026, 3, 5), "answer_days": 5}
    stored = replace(FILED, status="provisionally_accepted", clock_from=date(2026, 3, 2), **asked)
    change = recounted(stored, SUPPLIED[:2], at(9), DayOff())
    assert change.case.answer_by == date(2026, 3, 13)
    assert [event.until for event in change.events] == ["2026-03-13"]
