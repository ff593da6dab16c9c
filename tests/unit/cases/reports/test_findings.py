"""For whom a step waits, and how long. Who may list the cases of a finding."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from chassis.domain.working_days import WEEKDAYS
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from onehall.contracts.successors import Handover, HandoverHistory, HandoverPeriod, Successors
from services.cases.catalogue.handovers import Handovers
from services.cases.catalogue.yaml_loader import shipped
from services.cases.lists import filters
from services.cases.lists.queries import scope_of
from services.cases.reports.findings.domain import Key, read_key
from services.cases.reports.findings.slow_steps import list_slow_steps, slow_steps
from services.cases.rules.workflow.procedure import Procedure

OFFICE = "civil-affairs"
MONDAY = datetime(2026, 3, 2, 2, tzinfo=UTC)
STEPS = [
    {"code": "accept", "role": "clerk", "days": 1, "next": ["review"]},
    {"code": "review", "role": "officer", "days": 3, "next": ["visit", "decide"]},
    {"code": "visit", "role": "officer", "department": "fire-brigade", "days": 3, "next": ["decide"]},
    {"code": "decide", "role": "officer", "days": 2, "next": ["refuse"]},
    {"code": "refuse", "role": "officer", "next": []},
]
PROCEDURE = Procedure.of({"department": OFFICE, "steps": STEPS})
PHOTO = {"missing": [{"document": "photo"}]}


def slow(*entries):
    """Return the slow steps of a case. `entries` are pairs of an event and its day, perhaps with details."""
    history = [
        SimpleNamespace(event=event, at=MONDAY + timedelta(days=day), details=details[0] if details else None)
        for event, day, *details in (("case.submitted", 0), ("case.accepted", 0), *entries)
    ]
    return [tuple(each)[:4] for each in slow_steps(history, OFFICE, PROCEDURE, WEEKDAYS)]


@pytest.mark.parametrize(
    ("entries", "found"),
    [
        ([("case.approved", 3)], []),
        ([("case.approved", 4)], [("review", "staff", "", 4)]),
        ([("case.approved", 7)], [("review", "staff", "", 5)]),
        ([("case.assigned", 30)], []),
        ([("case.suspended", 1), ("case.resumed", 28), ("case.approved", 30)], []),
        ([("case.correction-requested", 1, PHOTO), ("case.corrected", 28), ("case.approved", 30)], []),
        (
            [("case.correction-requested", 1, {"missing": [{"field": "name"}]}), ("case.withdrawn", 8)],
            [("review", "applicant", "", 6)],
        ),
        (
            [
                ("case.evidence-requested", 1, {"document": "photo", "giver": "hospital"}),
                ("case.evidence-answered", 8, {"document": "photo"}),
                ("case.approved", 9),
            ],
            [("review", "register", "hospital", 7)],
        ),
        (
            [
                ("case.evidence-requested", 0, {"document": "photo", "giver": "hospital"}),
                ("case.evidence-overdue", 1, {"document": "photo", "giver": "hospital"}),
                ("case.evidence-answered", 14, {"document": "photo"}),
                ("case.approved", 15),
            ],
            [("review", "register", "hospital", 11)],
        ),
        (
            [("case.delegated", 1, {"giver": OFFICE, "taker": "police"}), ("case.approved", 8)],
            [("review", "department", "police", 6)],
        ),
        (
            [("case.step-finished", 1, {"step": "review", "next_step": "visit"}), ("case.refused", 8)],
            [("visit", "department", "fire-brigade", 5)],
        ),
        (
            [("case.approved", 0), ("case.reopened", 14), ("case.approved", 18)],
            [("review", "staff", "", 4)],
        ),
        ([("case.transferred", 14, {"giver": "x", "taker": OFFICE}), ("case.approved", 15)], []),
    ],
    ids=[
        *("in time", "late", "a weekend is no work", "not finished", "a hearing", "a document is a finding of its own"),
        *(
            "an answer",
            "a register",
            "a register that answers too late",
            "delegated",
            "another department's step",
            "only since the reopening",
            "transferred",
        ),
    ],
)
def test_a_slow_step_names_for_whom_it_waited(entries, found):
    assert slow(*entries) == found


@pytest.mark.parametrize(
    "text", ["2026-11.slow.card.review.staff", "2026-11.counter.card", "2026-11.document.card.photo.not-accepted"]
)
def test_finding_key_round_trips(text):
    key = read_key(text)
    assert isinstance(key, Key)
    assert str(key) == text


def test_a_head_who_also_works_at_a_counter_lists_the_cases_of_a_finding():
    """Clerks see the cases of all departments, but a finding counts those of one."""
    what = filters.read({"found": "2026-11.slow.residence-permit.decide.staff"})
    head = Actor(subject="head", client="web", roles=("clerk", "officer", "supervisor"), department=OFFICE)
    assert scope_of(head, what).columns == {"department": OFFICE}
    assert scope_of(head, filters.read({})).columns == {}
    with pytest.raises(NotPermitted):
        scope_of(Actor(subject="clerk", client="web", roles=("clerk",)), what)


@pytest.mark.parametrize(
    ("successor", "merged_on", "awaited"),
    [
        ("heir", 60, ("department", "fire")),
        (OFFICE, 60, ("department", "fire")),
        ("heir", -1, ("department", "heir")),
        (OFFICE, -1, ("staff", "")),
    ],
)
def test_a_slow_step_names_the_department_that_had_it_then(successor, merged_on, awaited):
    description = shipped().get("residence-permit").description
    steps = [step | {"department": "fire"} if step["code"] == "decide" else step for step in description["steps"]]
    handover = Handover("fire", "", "", successor)
    item = Handovers(Successors([handover])).apply(description | {"department": OFFICE, "steps": steps})
    periods = HandoverHistory([HandoverPeriod(handover, MONDAY + timedelta(days=merged_on), None)])
    history = [
        SimpleNamespace(event=event, at=MONDAY + timedelta(days=day), details=None)
        for event, day in (("case.submitted", 0), ("case.accepted", 0), ("case.approved", 30))
    ]
    case = SimpleNamespace(department=OFFICE, region="511602", item=item.code)
    [step] = list_slow_steps(case, history, item, WEEKDAYS, periods)
    assert (step.awaited, step.whom) == awaited
