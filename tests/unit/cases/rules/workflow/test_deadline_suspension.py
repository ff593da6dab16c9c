"""Nobody is late while somebody else is awaited, and everybody has at least one whole working day.

Random lives of a case are played with corrections, pauses, missing photos, late answers, reopenings and new days off.
The model keeps its own list of working days, and counts how much time each side has had.
"""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta, timezone
from typing import Any

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, precondition, rule

from cli.upgrade.deadline_replay import recount
from onehall.contracts.actors import Actor
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules.workflow import actions, automatic_changes, deadlines
from services.cases.rules.workflow.action_context import Details, Missing
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure

CHINA = timezone(timedelta(hours=8))
# the calendar begins long before the filing, because the deadline of a late case is counted backwards
FIRST, LAST = date(2025, 3, 1), date(2028, 1, 1)
DAYS = [FIRST + timedelta(days=n) for n in range((LAST - FIRST).days)]

CITIZEN = Actor(subject="alice", client="web")
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
ITEM = shipped().get("elderly-card").description
PROCEDURES = [
    Procedure.of(ITEM | {"promised_days": promised, "statutory_days": statutory, "day_unit": "working"})
    for promised, statutory in ((0, 1), (1, 3), (3, 20))
]

DEPARTMENT, APPLICANT, OTHERS = "department", "applicant", "others"
TURNS = {
    "submitted": DEPARTMENT,
    "accepted": DEPARTMENT,
    "correction_requested": APPLICANT,
    "provisionally_accepted": APPLICANT,
    "suspended": OTHERS,
}
LATE = {"case.overdue", "case.escalated"}


def local(at: datetime) -> date:
    return at.astimezone(CHINA).date()


class WorkingDays:
    """The days on which people work. The office may announce that it is closed on some of them."""

    def __init__(self) -> None:
        self.open = {day for day in DAYS if day.weekday() < 5}

    def is_working(self, day: date) -> bool:
        return day in self.open

    def knows(self, year: int) -> bool:
        return True

    def between(self, start: date, end: date) -> int:
        """Return on how many days people work after `start`, up to and including `end`."""
        return sum(start < day <= end for day in self.open)

    def after(self, start: date, count: int) -> date:
        return sorted(day for day in self.open if day > start)[count - 1]


class Waiting(RuleBasedStateMachine):
    case: Case

    @initialize(procedure=st.sampled_from(PROCEDURES), hour=st.integers(0, 23))
    def file(self, procedure: Procedure, hour: int) -> None:
        self.office, self.procedure = WorkingDays(), procedure
        self.now = datetime(2026, 3, 2, hour, 59, tzinfo=CHINA).astimezone(UTC)
        filed = Case(
            number="202603020000000018", item="elderly-card", item_version=1, department="civil-affairs",
            region="511602", kind="public-service", applicant="alice", channel="web",
            submitted_at=self.now, updated_at=self.now,
        )  # fmt: skip
        self.case = actions.begun(filed, procedure, self.office)
        self.history = [("case.submitted", self.now)]
        self.since, self.is_announced = local(self.now), False
        self.begin(min(procedure.acceptance.days or 1, 5))

    def begin(self, days: int) -> None:
        """The department gets a new limit of so many working days, but of one at least."""
        self.left = max(days, 1)

    @rule(hours=st.sampled_from([1, 5, 9, 15, 24, 48, 100, 300]))
    def wait(self, hours: int) -> None:
        until = self.now + timedelta(hours=hours)
        while (moment := deadlines.next_moment(self.case, self.office)) and moment <= until:
            # check at the very moment, and a second before it
            assert self.pass_time(moment - timedelta(seconds=1)) is None
            self.now = max(self.now, moment)
            change = self.pass_time(moment)
            assert change is not None
            self.require_fair(change.events[0].type)
            self.take(change)
        self.now = until

    def pass_time(self, at: datetime) -> Any:
        return automatic_changes.pass_time(self.case, at, procedure=self.procedure, calendar=self.office)

    def require_fair(self, event: str) -> None:
        """Check that whoever is late now was awaited, and had at least one whole working day since then."""
        whole = self.office.between(self.since, local(self.now) - timedelta(days=1))
        if event in LATE:
            assert TURNS[self.case.status] == DEPARTMENT, "somebody else is awaited"
            assert whole >= 1
        elif event == "case.lapsed":
            assert TURNS[self.case.status] == APPLICANT
            assert whole >= 1

    @rule(choice=st.integers(0, 1000), to=st.integers(1, 12), is_named=st.booleans())
    def act(self, choice: int, to: int, is_named: bool) -> None:
        turns = [(actor, name) for actor in (OFFICER, CITIZEN) for name in self.possible(actor)]
        if turns:
            actor, name = turns[choice % len(turns)]
            self.do(actor, name, until=local(self.now) + timedelta(days=to) if is_named else None)

    @precondition(lambda self: self.case.status == "accepted")
    @rule(is_asked=st.booleans(), hours=st.integers(0, 60))
    def pause(self, is_asked: bool, hours: int) -> None:
        """The clock is paused for some hours, whatever time of the day it is."""
        if not is_asked or "request_correction" not in self.possible(OFFICER):
            self.do(OFFICER, "suspend")
            self.wait(hours)
            self.do(OFFICER, "resume")
            return
        self.do(OFFICER, "request_correction")
        self.wait(hours)
        self.do(CITIZEN, "correct")

    def do(self, actor: Actor, name: str, until: date | None = None) -> None:
        details = {
            "accept_provisionally": Details(missing=(Missing(document="photo"),), until=until),
            "request_correction": Details(missing=(Missing(text="a page"),), until=until),
            "suspend": Details(reason="hearing"),
        }
        change = actions.act(
            self.case, actor, name, at=self.now, note="because", details=details.get(name, Details()), versions="*",
            procedure=self.procedure, calendar=self.office,
        )  # fmt: skip
        self.count(change.case)
        self.take(change)

    def possible(self, actor: Actor) -> list[str]:
        modelled = {
            "accept",
            "accept_provisionally",
            "not_accept",
            "request_correction",
            "correct",
            "supply",
            "suspend",
        }
        modelled |= {"resume", "approve", "reopen"}
        return sorted(modelled.intersection(actions.allowed_actions(actor, self.case, self.procedure)))

    def count(self, after: Case) -> None:
        """Count for the department only the days on which it was awaited."""
        before, today = self.case, local(self.now)
        was, now = TURNS.get(before.status), TURNS.get(after.status)
        if was == DEPARTMENT and before.due_on is not None:
            used, is_late = self.office.between(self.since, today), today > before.due_on
            # the day on which something else begins was no whole day
            self.left = min(self.left - used, -1) if is_late else max(self.left - used, 1)
        if before.status == "provisionally_accepted" or after.status in ("accepted", "provisionally_accepted"):
            is_the_same = before.status in ("accepted", "suspended", "correction_requested")
            if not is_the_same:
                self.begin(self.procedure.promised_days or 0)
        elif before.status in ("not_accepted", "lapsed"):
            self.begin(min(self.procedure.acceptance.days or 1, 5))
        if was != now or after.status != before.status:
            self.since = today

    def take(self, change: Any) -> None:
        self.history += [(event.type, self.now) for event in change.events]
        self.case = change.case

    @precondition(lambda self: self.case.status in TURNS)
    @rule(ahead=st.integers(-7, 9))
    def announce(self, ahead: int) -> None:
        """Announce that a day is off, or that people work on it. This may be known only afterwards."""
        self.office.open ^= {local(self.now) + timedelta(days=ahead)}
        before, self.is_announced = self.case, True
        self.take(automatic_changes.follow_calendar(before, self.now, procedure=self.procedure, calendar=self.office))
        for name in ("due_on", "statutory_due_on", "answer_by"):
            was, is_now = getattr(before, name), getattr(self.case, name)
            if was is not None and is_now < was:
                assert name != "answer_by", "the applicant knows this day"
                assert self.office.between(local(self.now), is_now) >= 1

    @invariant()
    def the_clock_runs_exactly_while_the_department_is_awaited(self) -> None:
        assert (self.case.clock_from is not None) == (TURNS.get(self.case.status) == DEPARTMENT)

    @invariant()
    def the_last_day_is_the_one_that_the_model_counts(self) -> None:
        if self.case.clock_from is None or self.is_announced or self.left < 0:
            return
        assert self.case.due_on == self.office.after(self.since, self.left)

    @invariant()
    def replaying_the_history_gives_the_same_case(self) -> None:
        """What was counted step by step is also what follows from the whole history."""
        if self.case.status in TURNS and not self.is_announced:
            change = recount(
                self.case, self.history, self.now, procedure=self.procedure, calendar=self.office, rules=deadlines.RULES
            )
            assert change.case == self.case


Waiting.TestCase.settings = settings(stateful_step_count=25, deadline=None)
TestWaiting = pytest.mark.slow(Waiting.TestCase)


def test_late_case_stays_late_if_its_first_days_are_declared_days_off() -> None:
    """Found by the state machine: counting the late days backwards passes the day of the filing."""
    state = Waiting()
    state.file(PROCEDURES[0], hour=0)
    state.announce(ahead=0)
    state.wait(hours=96)
    state.announce(ahead=-3)
    state.do(OFFICER, "request_correction")
    state.do(CITIZEN, "correct")
    assert state.case.due_on is not None
    assert state.office.between(state.case.due_on, local(state.now)) == 3
    assert deadlines.due_state(state.case) == "escalated"
