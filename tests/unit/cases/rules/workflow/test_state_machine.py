"""Random lives of a case are compared step by step with a model. The model knows the law from the guide, and counts the
days itself.

The law is the table of docs/integrate/api/cases.md, which is written by hand; days are counted one by one. So the test
notices if a rule is missing in the code.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta, timezone
from typing import Any

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from onehall.contracts.actors import Actor
from onehall.contracts.collection import READY
from onehall.contracts.errors import CaseChanged, ServiceError, VersionNeeded
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules.workflow import actions, automatic_changes
from services.cases.rules.workflow.action_context import Details, Missing, Paper
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from tests.support.repository import ROOT

ROW = re.compile(r"\| `([a-z_]+)` \| ([a-z, ]+) \| ([a-z_`, ]+) \| (`[a-z_]+`|stays|as before) \| (`\w+\..+) \|")
OPEN = "submitted accepted provisionally_accepted correction_requested suspended"
ANY = f"{OPEN} not_accepted withdrawn lapsed closed"


@dataclass(frozen=True)
class Law:
    by: frozenset[str]
    becomes: str
    events: tuple[str, ...]


LAW = {
    (status, action): Law(frozenset(by.split(", ")), becomes.strip("`"), tuple(re.findall(r"`([a-z.-]+)`", events)))
    for action, by, before, becomes, events in ROW.findall((ROOT / "docs/integrate/api/cases.md").read_text())
    for status in re.sub("[`,]", "", before).replace("open", OPEN).replace("any", ANY).split()
}
ACTIONS = sorted({action for _, action in LAW} - {"lapse"})
RUNNING = {"submitted", "accepted"}
AWAITING = {"correction_requested", "provisionally_accepted"}
ELSEWHERE = {"transfer", "pass_on", "receive_papers", "return_papers"}
HANDED_AROUND = {"claim", "assign", "release", "delegate", "hand_back", "finish_step", "return_to_step"} | ELSEWHERE
HANDED_AROUND |= {"take_back"}
CARRIED = {
    ("at-hall", "pass_on"): "under-way",
    ("returned", "pass_on"): "under-way",
    ("under-way", "receive_papers"): "received",
    ("under-way", "return_papers"): "returned",
    ("received", "return_papers"): "returned",
    ("received", "transfer"): "under-way",
    ("result-under-way", "receive_papers"): "result-at-hall",
}
"""Where the papers of a case are after each action. The keys are where they were before, and the action. The case was
filed in another region (docs/staff/cross-region.md). Its result goes the other way."""
OF_EITHER_DEPARTMENT = {"hand_back", "take_back", "deliver", "reopen", "extend_limit"}
BY_WHOEVER_HAS_IT = {"accept", "accept_provisionally", "not_accept", "request_correction", "suspend", "resume"}
BY_WHOEVER_HAS_IT |= {"finish_step", "approve", "refuse", "delegate", "return_to_step"}
OF_A_STEP = BY_WHOEVER_HAS_IT - {"resume", "return_to_step"}
WITH_A_REASON = {"not_accept", "refuse", "suspend", "delegate", "reopen", "transfer", "return_papers", "return_to_step"}
WITH_A_VERSION = {"return_to_step", "finish_step", "assign", "release", "delegate", "hand_back", "reopen"} | ELSEWHERE
WITH_A_REASON |= {"take_back", "extend_limit"}
WITH_A_VERSION |= {"take_back", "approve", "refuse", "not_accept"}
OF_TIME = {"case.due-soon", "case.overdue", "case.escalated", "case.lapsed"}

CHINA = timezone(timedelta(hours=8))
START = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
HOME, OTHER = "civil-affairs", "market-regulation"
FAR_HALL = "chengdu-centre"
EXTENSION_DAYS = 10
CITIZEN = Actor(subject="alice", client="web")
PEOPLE = (
    CITIZEN,
    replace(CITIZEN, roles=("officer", "clerk"), department=HOME),
    Actor(subject="bob", client="web"),
    Actor(subject="carol", client="hall", channel="hall", roles=("clerk",)),
    Actor(subject="hal", client="hall", channel="hall", roles=("clerk",), hall=FAR_HALL),
    *(Actor(subject=name, client="web", roles=("officer",), department=HOME) for name in ("dan", "erin")),
    Actor(subject="sue", client="web", roles=("officer", "supervisor"), department=HOME),
    Actor(subject="eve", client="web", roles=("officer",), department=OTHER),
    Actor(subject="sam", client="web", roles=("operator",), department=HOME),
    Actor(subject="dept", client="dept", department=HOME, scopes=("cases",)),
)
TWO_STEPS = [
    {"code": "apply", "role": "applicant", "next": ["accept"]},
    {"code": "accept", "role": "clerk", "next": ["examine"], "days": 2},
    {"code": "examine", "role": "officer", "next": ["sign", "refuse"], "delegates": [OTHER]},
    {"code": "sign", "role": "officer", "next": ["issue", "refuse"], "delegates": [OTHER]},
    {"code": "issue", "role": "platform", "next": []},
    {"code": "refuse", "role": "officer", "next": []},
]
SHARED_STEPS = [
    {"code": "apply", "role": "applicant", "next": ["accept"]},
    {"code": "accept", "role": "clerk", "next": ["examine"], "actions": ["accept", "request_correction"]},
    {
        "code": "examine",
        "role": "officer",
        "department": OTHER,
        "next": ["sign"],
        "actions": ["finish_step", "suspend"],
    },
    {"code": "sign", "role": "officer", "next": ["issue", "refuse"], "actions": ["approve", "refuse"]},
    {"code": "issue", "role": "platform", "next": []},
    {"code": "refuse", "role": "officer", "next": []},
]
"""The steps of a procedure in which one step belongs to another department. The steps of clerks and officers say which
actions are allowed in them."""
ITEM = shipped().get("elderly-card").description
PROCEDURES = [
    Procedure.of(ITEM),
    Procedure.of(ITEM | {"steps": TWO_STEPS, "promised_days": 3, "statutory_days": 20, "day_unit": "working"}),
    Procedure.of(ITEM | {"steps": TWO_STEPS, "promised_days": 10, "statutory_days": 12, "day_unit": "calendar"}),
    Procedure.of(ITEM | {"steps": SHARED_STEPS, "promised_days": 5, "statutory_days": 9, "day_unit": "working"}),
]


def local(at: datetime) -> date:
    return at.astimezone(CHINA).date()


def days_behind(start: date, end: date, unit: str) -> int:
    """Count the days after `start`, up to and including `end`, one by one. Unless `unit` is `calendar`, Saturdays and
    Sundays do not count."""
    count = 0
    while start < end:
        start += timedelta(days=1)
        count += unit == "calendar" or start.weekday() < 5
    return count


def last_of(start: date, days: int, unit: str) -> date:
    """Return the last day of a limit that begins on `start`. It has at least one working day."""
    end = start
    while days_behind(start, end, unit) < days or days_behind(start, end, "working") < 1:
        end += timedelta(days=1)
    return end


class Life(RuleBasedStateMachine):
    case: Case
    procedure: Procedure

    @initialize(procedure=st.sampled_from(PROCEDURES), is_far=st.booleans())
    def file(self, procedure: Procedure, is_far: bool) -> None:
        self.now, self.procedure = START, procedure
        filed = Case(
            number="202603020000000018",
            item="elderly-card",
            item_version=1,
            department=HOME,
            region="511602",
            kind="public-service",
            applicant="alice",
            channel="web",
            submitted_at=START,
            updated_at=START,
            filed_hall=FAR_HALL if is_far else None,
            papers="at-hall" if is_far else None,
        )
        self.case = actions.begun(filed, procedure)
        self.history = list(actions.submitted(self.case, CITIZEN).entries)
        self.asked, self.announced, self.before_correction = 0, set(), ""
        self.begin_clock()

    def begin_clock(self) -> None:
        """Begin to count a time limit of the case. Remember how many days it has, and its last day."""
        self.left, self.announced = self.case.statutory_left, set()
        self.unit = "working" if self.case.status == "submitted" else self.procedure.unit
        self.run_clock()

    def run_clock(self) -> None:
        if self.left is not None and self.left > 0:
            self.last = last_of(local(self.now), self.left, self.unit)

    @rule(hours=st.sampled_from([0, 1, 7, 16, 24, 50, 120, 400]))
    def wait(self, hours: int) -> None:
        self.now += timedelta(hours=hours)
        while change := automatic_changes.pass_time(self.case, self.now, procedure=self.procedure):
            (event,) = change.events
            assert event.type in OF_TIME
            assert change.actor.role == "system"
            if event.type == "case.lapsed":
                assert self.case.status in AWAITING
                assert self.case.answer_by is not None
                assert local(self.now) > self.case.answer_by, "a case does not lapse before its last day is over"
                assert change.case.status == "lapsed"
            else:
                key = (event.type, event.to_data().get("limit"), event.to_data().get("level"))
                assert key not in self.announced, "each stage is announced once"
                self.announced.add(key)
                assert self.case.status in RUNNING, "no case becomes late while its clock is stopped"
                assert change.case.status == self.case.status
            self.take(change)

    @rule(
        actor=st.sampled_from(PEOPLE),
        action=st.sampled_from(ACTIONS),
        note=st.sampled_from([None, "because"]),
        version=st.sampled_from(["this", "this", "any", "old", "none"]),
        data=st.data(),
    )
    def act(self, actor: Actor, action: str, note: str | None, version: str, data: Any) -> None:
        self.attempt(actor, action, note, version, self.details(action, data))

    @rule(
        choice=st.integers(0, 1000),
        who=st.integers(0, 1000),
        note=st.sampled_from(["because", "because", None]),
        version=st.sampled_from(["this", "this", "this", "any", "old", "none"]),
        data=st.data(),
    )
    def do_what_is_offered(self, choice: int, who: int, note: str | None, version: str, data: Any) -> None:
        """Do something that is allowed in the present state of the case, and give what the action needs. Without this
        rule, most random actions would be refused, and the lives of cases would be short."""
        offered: dict[str, list[Actor]] = {}
        for actor in PEOPLE:
            for action in actions.allowed_actions(actor, self.case, self.procedure):
                offered.setdefault(action, []).append(actor)
        # choose an action after which nothing more can happen in only a tenth of the lives
        names = sorted(offered, key=lambda action: (action == "withdraw", action))
        names = names[:-1] if len(names) > 1 and choice % 10 and "withdraw" in offered else names
        if names:
            action = names[choice % len(names)]
            actor = offered[action][who % len(offered[action])]
            done = self.attempt(actor, action, note, version, self.details(action, data, right=True))
            needs = (action in WITH_A_REASON and note is None) or (action in WITH_A_VERSION and version == "none")
            assert done == (version != "old" and not needs), action

    def details(self, action: str, data: Any, *, right: bool = False) -> Details:
        choices = actions.choices(self.case, self.procedure)
        soon = local(self.now) + timedelta(days=data.draw(st.integers(1 if right else -2, 9)))
        until = data.draw(st.sampled_from([None, soon]))
        match action:
            case "accept_provisionally":
                known = choices[action] if right else [*choices[action], "nothing"]
                return Details(missing=(Missing(document=data.draw(st.sampled_from(known))),), until=until)
            case "request_correction":
                return Details(missing=(Missing(text="a page"),), until=until)
            case "suspend":
                return Details(reason="hearing" if right else data.draw(st.sampled_from(["hearing", "weather"])))
            case "finish_step" | "return_to_step" | "delegate":
                known = choices[action]
                wrong = [] if right else ["nowhere"]
                return Details(to=data.draw(st.sampled_from([*known, *wrong]))) if known or wrong else Details()
            case "extend_limit":
                return (
                    Details(days=EXTENSION_DAYS, rule="Article 1") if right or data.draw(st.booleans()) else Details()
                )
            case "assign":
                return Details(to="erin")
            case "deliver":
                return Details(way=data.draw(st.sampled_from(choices[action])))
            case "transfer" | "pass_on":
                return self.carried(action, data, right=right)
        return Details()

    def carried(self, action: str, data: Any, *, right: bool) -> Details:
        wrong = [] if right else [None, self.case.department]
        if action == "transfer":
            return Details(to=data.draw(st.sampled_from([OTHER if self.case.department == HOME else HOME, *wrong])))
        known = [*actions.choices(self.case, self.procedure)[action], *([] if right else ["nothing"])]
        return Details(papers=(Paper(data.draw(st.sampled_from(known)), "original"),))

    def attempt(self, actor: Actor, action: str, note: str | None, version: str, details: Details) -> bool:
        before = self.case
        read = {"this": [before.sequence], "any": "*", "old": [before.sequence - 1], "none": None}[version]
        offered = action in actions.allowed_actions(actor, before, self.procedure)
        try:
            change = actions.act(
                before, actor, action, at=self.now, note=note, details=details, versions=read, procedure=self.procedure
            )
        except ServiceError as error:
            if isinstance(error, CaseChanged):
                assert version == "old"
            if isinstance(error, VersionNeeded):
                assert version == "none"
            return False
        law = LAW[before.status, action]
        assert offered, "every allowed action must be among the offered ones"
        assert version != "old"
        assert version != "none" or action not in WITH_A_VERSION
        assert note or action not in WITH_A_REASON
        assert change.actor.role in law.by
        self.require_person(actor, action, change.actor.role)
        allowed = self.procedure.steps[before.step or ""].actions
        assert allowed is None or action in allowed or action not in OF_A_STEP, (
            "the item limits what can be done in each step"
        )
        events = law.events
        if action == "return_to_step" and change.case.handled_by != before.handled_by:
            events += ("case.handed-back" if change.case.handled_by == before.department else "case.delegated",)
        if (action, before.papers, before.decision) == ("receive_papers", "result-under-way", "approved"):
            is_known = before.delivered_by or before.collection == READY
            events += () if is_known else ("collection.announced",)
        assert tuple(event.type for event in change.events) == events
        assert change.case.status == self.expected(law, before)
        self.require_responsibility(action, details, before, change.case)
        self.require_papers(action, before, change.case)
        self.require_dates(action, details, before, change.case)
        self.require_outcome(action, before, change.case)
        self.keep_time(action, before, change)
        return True

    def require_person(self, actor: Actor, action: str, role: str) -> None:
        if role == "citizen":
            assert actor.subject == self.case.applicant
            return
        assert actor.subject != self.case.applicant, "nobody works on a case of their own"
        assert role in actor.roles
        if role == "officer":
            competent = {self.case.handled_by}
            competent |= {self.case.department} if action in OF_EITHER_DEPARTMENT else set()
            assert actor.department in competent
        if action in BY_WHOEVER_HAS_IT:
            assert self.case.assignee in (None, actor.subject), "only the person who has claimed a case may do this"

    def expected(self, law: Law, before: Case) -> str:
        if law.becomes == "as before":
            return self.before_correction
        return before.status if law.becomes == "stays" else law.becomes

    def require_responsibility(self, action: str, details: Details, before: Case, after: Case) -> None:
        """Check who is responsible for the case after an action: a department, and perhaps a person there."""
        if action in ("delegate", "hand_back", "finish_step", "reopen", "transfer"):
            assert after.assignee is None, "a case that moves on is no longer assigned to anybody"
        if action in ("accept", "accept_provisionally") and after.assignee is not None:
            assert (after.assignee, after.handled_by) == (before.assignee, before.handled_by)
        if action in ("hand_back", "finish_step", "return_to_step", "accept", "accept_provisionally"):
            assert after.handled_by == self.department_of_step(after)
        assert after.department == (details.to if action == "transfer" else before.department)
        match action:
            case "delegate":
                assert after.handled_by == details.to != before.handled_by
            case "hand_back":
                assert before.handled_by != self.department_of_step(before), "only a delegated case can be handed back"
            case "take_back":
                assert before.handled_by != after.handled_by == after.department
                assert (after.step, after.assignee) == (before.step, None)
            case "claim":
                assert before.assignee is None
                assert after.assignee is not None
            case "assign":
                assert after.assignee == details.to
            case "transfer":
                assert after.handled_by == after.department

    def department_of_step(self, case: Case) -> str:
        """Return the department to which the present step of the case belongs."""
        return self.procedure.steps[case.step or ""].department or case.department

    def require_papers(self, action: str, before: Case, after: Case) -> None:
        if action == "pass_on" and before.status == "closed":
            assert before.papers in ("at-hall", "under-way", "received", "returned"), "a result is passed on only once"
            assert after.papers == "result-under-way"
        elif (before.papers, action) in CARRIED:
            assert after.papers == CARRIED[str(before.papers), action]
        elif action == "reopen" and str(before.papers).startswith("result"):
            assert after.papers == "received", "a reopened case will have a new result to pass on"
        else:
            assert action not in ELSEWHERE - {"transfer"}, "papers that are not there cannot be passed on"
            assert after.papers == before.papers

    def require_dates(self, action: str, details: Details, before: Case, after: Case) -> None:
        if action == "request_correction":
            self.asked += 1
            self.before_correction = before.status
        if action in ("request_correction", "accept_provisionally"):
            assert after.answer_by is not None
            assert after.answer_by > local(self.now)
            assert details.until is None or after.answer_by >= details.until
            assert after.answer_by.weekday() < 5, "a last day that is a holiday moves to a working day"

    def require_outcome(self, action: str, before: Case, after: Case) -> None:
        match action:
            case "approve" | "refuse":
                assert after.decision == {"approve": "approved", "refuse": "refused"}[action]
                following = [self.procedure.steps[code].role for code in self.procedure.steps[before.step or ""].next]
                assert action == "refuse" or "platform" in following, "only the last step can approve a case"
            case "deliver":
                assert before.delivered_by is None, "a result is delivered only once"
            case "reopen":
                assert (after.decision, after.delivered_by) == (None, None)
                self.asked = 0 if before.decision == "approved" else self.asked

    def keep_time(self, action: str, before: Case, change: Any) -> None:
        after = change.case
        if action in HANDED_AROUND:
            clock = ("clock_from", "promised_left", "statutory_left", "due_on", "statutory_due_on", "due_stage")
            assert [getattr(after, name) for name in clock] == [getattr(before, name) for name in clock]
        was, runs = before.status in RUNNING, after.status in RUNNING
        if was and not runs:
            self.stop_clock()
        self.take(change)
        if action in ("accept", "accept_provisionally", "supply", "reopen"):
            self.begin_clock()
            if after.status != "submitted":
                assert self.left == self.procedure.statutory_days + after.statutory_extension
        elif action == "extend_limit":
            self.extend_clock()
        elif runs and not was:
            self.run_clock()

    def extend_clock(self) -> None:
        """The last day moves by working days, whatever the limit's unit. The new day is announced again."""
        later = last_of(self.last, EXTENSION_DAYS, "working")
        assert self.left is not None
        self.left += days_behind(self.last, later, self.unit)
        self.last = later
        self.announced = {key for key in self.announced if key[0] != "case.due-soon"}

    def stop_clock(self) -> None:
        """Remember how many days are left. Today is not whole, so there is one more day if it is the last one."""
        if self.left is not None and self.left > 0:
            left = days_behind(local(self.now), self.last, self.unit)
            self.left = max(min(left, self.left), 1) if local(self.now) <= self.last else -1

    def take(self, change: Any) -> None:
        assert change.case.sequence == self.case.sequence + len(change.events)
        self.history += change.entries
        self.case = change.case

    @rule(score=st.integers(1, 5))
    def rate(self, score: int) -> None:
        was_closed = any(event.type == "case.closed" for _, event in self.history)
        try:
            change = actions.rate(self.case, score, channel="web", at=self.now)
        except ServiceError:
            assert self.case.status != "closed"
            return
        assert was_closed or self.case.reopened_at is not None
        assert replace(change.case, sequence=0, updated_at=START) == replace(self.case, sequence=0, updated_at=START)
        self.take(change)

    @invariant()
    def nothing_of_the_history_is_lost(self) -> None:
        assert [sequence for sequence, _ in self.history] == list(range(1, self.case.sequence + 1))

    @invariant()
    def fields_are_consistent_with_the_status(self) -> None:
        case = self.case
        assert (case.decision is not None) == (case.status == "closed")
        assert (case.answer_by is not None) == (case.status in AWAITING)
        assert (case.clock_from is not None) == (case.status in RUNNING)
        assert case.step in self.procedure.steps
        assert self.asked <= 1, "staff name everything that is missing at once"
        assert case.delivered_by is None or case.status == "closed"
        assert (case.papers is None) == (case.filed_hall is None)

    @invariant()
    def the_days_that_were_promised_are_the_days_that_are_counted(self) -> None:
        """The days that are left stay the same while nobody may work, whatever was done in between."""
        case = self.case
        if self.left is None or case.status not in RUNNING | AWAITING | {"suspended"}:
            return
        assert case.statutory_left is not None
        if self.left < 0:
            assert case.statutory_left < 0, "a late case stays late"
        elif case.clock_from is None:
            assert case.statutory_left == self.left
        else:
            assert case.statutory_due_on == self.last


Life.TestCase.settings = settings(max_examples=150, stateful_step_count=40, deadline=None)
TestLife = pytest.mark.slow(Life.TestCase)
