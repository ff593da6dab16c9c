"""A case waits in a step of its applicant, wherever the procedure has it."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted, VersionNeeded
from services.cases.rules.workflow import actions
from services.cases.rules.workflow.action_context import Details
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from tests.support.cases.decisions import CLERK, NOW, OFFICER, filed

APPLICANT = Actor(subject="alice", client="web")
ROLES = {"apply": "applicant", "pay": "applicant", "sign": "applicant", "correct": "applicant", "accept": "clerk"}
ROLES |= {"check": "platform", "issue": "platform", "done": "platform"}


def procedure(graph: str) -> Procedure:
    """Read steps such as `apply>accept accept>pay,correct`. Those that are not in `ROLES` are an officer's."""
    following = {code: codes.split(",") for code, codes in (each.split(">") for each in graph.split())}
    codes = dict.fromkeys([*following, *(code for each in following.values() for code in each)])
    steps = [{"code": code, "role": ROLES.get(code, "officer"), "next": following.get(code, [])} for code in codes]
    return Procedure.of({"department": "civil-affairs", "steps": steps, "promised_days": 10, "statutory_days": 20})


PAID = procedure("apply>accept accept>correct,pay correct>accept pay>decide decide>issue,refuse")


def begun(workflow: Procedure) -> Case:
    return actions.in_first_step(actions.begun(filed(), workflow), workflow)


def act(case: Case, actor: Actor, name: str, workflow: Procedure = PAID, days: int = 0, **more: Any) -> Case:
    more = {"note": "because", "versions": None if actor is APPLICANT else "*"} | more
    return actions.act(case, actor, name, at=NOW + timedelta(days=days), procedure=workflow, **more).case


@pytest.mark.parametrize(
    ("graph", "steps"),
    [
        ("apply>accept accept>correct,pay correct>accept pay>decide decide>issue,refuse", "accept PAY decide"),
        ("apply>accept accept>visit visit>pay pay>sign sign>decide decide>issue", "accept visit PAY SIGN decide"),
        ("apply>pay pay>accept accept>correct,decide correct>accept decide>issue", "PAY accept decide"),
        ("apply>accept accept>decide decide>pay,refuse pay>issue", "accept decide PAY issue"),
        ("apply>accept accept>pay pay>count count>pay,decide decide>issue", "accept PAY count decide"),
        ("apply>accept accept>visit visit>check check>decide decide>issue,refuse", "accept visit decide"),
        ("apply>check check>accept accept>decide decide>issue", "accept decide"),
        ("apply>accept accept>correct,decide correct>apply decide>issue", "accept decide"),
        ("apply>accept accept>decide decide>correct,refuse,grant correct>decide", "accept decide"),
        ("apply>accept accept>decide decide>issue,refuse issue>post post>done", "accept decide"),
    ],
)
def test_an_approval_comes_after_every_step(graph: str, steps: str) -> None:
    """`steps` has those in capitals in which the case waits for the applicant."""
    workflow, seen = procedure(graph), list[str]()
    case = begun(workflow)
    while case.decision is None:
        assert len(seen) < len(workflow.steps)
        seen.append(str(case.step).upper() if case.awaits_applicant else str(case.step))
        actor = APPLICANT if case.awaits_applicant else OFFICER
        allowed = [*actions.allowed_actions(OFFICER, case, workflow)]
        name = next(each for each in ("approve", "accept", "finish_step") if each in allowed)
        case = act(case, actor, name, workflow, versions=[case.sequence])
    assert (" ".join(seen), case.decision) == (steps, "approved")


@pytest.mark.parametrize("actor", [APPLICANT, CLERK, OFFICER])
def test_the_clock_waits_until_somebody_confirms_the_step(actor: Actor) -> None:
    waiting = act(begun(PAID), OFFICER, "accept")
    assert (waiting.status, waiting.clock_from, waiting.promised_left) == ("accepted", None, 10)
    with pytest.raises(ActionNotAllowed):
        act(waiting, OFFICER, "approve")
    confirmed = act(waiting, actor, "finish_step", days=28)
    assert (confirmed.step, confirmed.due_on) == ("decide", NOW.date() + timedelta(days=42))


def test_a_correction_does_not_start_the_clock_of_a_case_that_waits() -> None:
    asked = act(act(begun(PAID), OFFICER, "accept"), OFFICER, "request_correction")
    with pytest.raises(ActionNotAllowed):
        act(asked, APPLICANT, "finish_step")
    assert act(asked, APPLICANT, "correct").awaits_applicant


def test_an_applicant_neither_finishes_a_step_of_staff_nor_chooses_the_next() -> None:
    workflow = procedure("apply>accept accept>pay pay>visit,decide visit>decide decide>issue")
    waiting = act(begun(workflow), OFFICER, "accept", workflow)
    with pytest.raises(InvalidInput):
        act(waiting, APPLICANT, "finish_step", workflow, details=Details(to="decide"))
    with pytest.raises(NotPermitted):
        act(act(waiting, APPLICANT, "finish_step", workflow), APPLICANT, "finish_step", workflow)


def test_an_officer_can_end_a_case_whose_applicant_never_confirms() -> None:
    assert act(act(begun(PAID), OFFICER, "accept"), OFFICER, "refuse").decision == "refused"


@pytest.mark.parametrize("step", ["accept", "apply", None])
def test_a_case_that_an_earlier_release_accepted_is_not_sent_back(step: str | None) -> None:
    running = replace(begun(PAID), status="accepted", step=step)
    assert "finish_step" not in actions.allowed_actions(APPLICANT, running, PAID)
    assert act(running, OFFICER, "approve").decision == "approved"


@pytest.mark.parametrize(
    ("graph", "later"),
    [
        ("apply>accept accept>visit visit>pay pay>decide decide>issue,refuse", "pay"),
        ("apply>accept accept>visit visit>pay,decide pay>decide decide>issue,refuse", None),
        ("apply>accept accept>visit visit>decide decide>visit,issue", None),
    ],
)
def test_only_a_step_that_will_come_is_announced(graph: str, later: str | None) -> None:
    workflow = procedure(graph)
    assert workflow.awaited_later("visit", "accepted") == workflow.steps.get(later or "")


def test_a_retry_cannot_confirm_two_steps_of_the_applicant() -> None:
    workflow = procedure("apply>accept accept>pay pay>sign sign>decide decide>issue")
    waiting = act(begun(workflow), OFFICER, "accept", workflow)
    with pytest.raises(VersionNeeded):
        act(waiting, APPLICANT, "finish_step", workflow)
    assert act(waiting, APPLICANT, "finish_step", workflow, versions=[waiting.sequence]).step == "sign"
    assert act(waiting, APPLICANT, "withdraw", workflow).status == "withdrawn"
