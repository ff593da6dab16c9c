"""A decision in one call does exactly what the same person could do step by step, and nothing more."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceError
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules.workflow import actions
from services.cases.rules.workflow.one_step_decision_path import DECISIONS, actions_to
from services.cases.rules.workflow.permissions import ANY_VERSION
from services.cases.rules.workflow.procedure import Procedure
from tests.support.cases.decisions import CLERK, NOW, OFFICER, filed

ELSEWHERE = replace(OFFICER, department="market-regulation")


def step(code: str, role: str, *following: str, **more: Any) -> dict[str, Any]:
    return {"code": code, "role": role, "next": list(following), **more}


def procedure(*steps: dict[str, Any]) -> Procedure:
    return Procedure.of({"department": "civil-affairs", "steps": [step("apply", "applicant", "accept"), *steps]})


SHORT = procedure(step("accept", "clerk", "decide"), step("decide", "officer", "issue"), step("issue", "platform"))
LONG = procedure(
    step("accept", "clerk", "look"),
    step("look", "officer", "decide"),
    step("decide", "officer", "issue"),
    step("issue", "platform"),
)
BY_ANOTHER = procedure(
    step("accept", "clerk", "look"),
    step("look", "officer", "decide", department="market-regulation"),
    step("decide", "officer", "issue"),
    step("issue", "platform"),
)
WITH_A_CHOICE = procedure(
    step("accept", "clerk", "look"),
    step("look", "officer", "short", "long"),
    step("short", "officer", "issue"),
    step("long", "officer", "issue"),
    step("issue", "platform"),
)


@pytest.mark.parametrize(
    ("workflow", "acts"),
    [
        (SHORT, ["accept", "approve"]),
        (LONG, []),
        (BY_ANOTHER, []),
        (WITH_A_CHOICE, []),
    ],
)
def test_one_step_approval_needs_the_decision_to_follow_the_acceptance(workflow: Procedure, acts: list[str]) -> None:
    assert actions_to("accept_and_approve", OFFICER, filed(), workflow) == acts


def test_one_step_approval_skips_no_step_of_an_accepted_case() -> None:
    assert actions_to("accept_and_approve", OFFICER, filed(status="accepted", step="look"), LONG) == []
    assert actions_to("accept_and_approve", OFFICER, filed(status="accepted", step="decide"), LONG) == ["approve"]


def test_the_competent_department_refuses_without_finishing_steps() -> None:
    assert actions_to("accept_and_refuse", OFFICER, filed(), LONG) == ["accept", "refuse"]
    inspected = filed(status="accepted", step="look", handler=ELSEWHERE.department)
    assert actions_to("accept_and_refuse", ELSEWHERE, inspected, BY_ANOTHER) == []


def test_provisionally_accepted_case_cannot_be_approved_before_its_documents_arrive() -> None:
    case = filed(status="provisionally_accepted", step="look")
    assert actions_to("accept_and_approve", OFFICER, case, LONG) == []
    assert actions_to("accept_and_refuse", OFFICER, case, LONG) == ["refuse"]


@pytest.mark.parametrize("name", DECISIONS)
@pytest.mark.parametrize("item", ["residence-permit", "elderly-card", "birth-registration", "sole-trader"])
def test_each_act_is_allowed_when_its_turn_comes(name: str, item: str) -> None:
    described = shipped().get(item)
    officer = replace(OFFICER, department=described.department)
    case = filed(department=described.department)
    acts = actions_to(name, officer, case, described.procedure)
    assert acts
    for act in acts:
        kwargs: Any = {"at": NOW, "note": "because", "procedure": described.procedure, "versions": ANY_VERSION}
        case = actions.act(case, officer, act, **kwargs).case
    assert case.decision == {"approve": "approved", "refuse": "refused"}[DECISIONS[name]]


@pytest.mark.parametrize(
    ("actor", "changed"),
    [
        (CLERK, {}),
        (ELSEWHERE, {}),
        (replace(OFFICER, subject="alice"), {}),
        (OFFICER, {"assignee": "erin"}),
        (OFFICER, {"status": "suspended"}),
        (OFFICER, {"status": "closed", "decision": "approved"}),
        (OFFICER, {"status": "correction_requested"}),
    ],
)
def test_who_could_not_do_it_step_by_step_cannot_do_it_at_once(actor: Actor, changed: dict[str, Any]) -> None:
    case = filed(**changed)
    assert actions_to("accept_and_approve", actor, case, SHORT) == []
    kwargs: Any = {"at": NOW, "note": None, "procedure": SHORT}
    with pytest.raises(ServiceError):
        actions.act(actions.act(case, actor, "accept", **kwargs).case, actor, "approve", **kwargs)
