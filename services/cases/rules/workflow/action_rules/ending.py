"""Ending a case without a decision, and reopening one that has ended."""

from __future__ import annotations

from typing import Final

from onehall.contracts import events
from onehall.contracts.actors import Actor
from services.cases.rules.workflow import states
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.base_action import EITHER, Action, Fields
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.effects import enter_step
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import CITIZEN, OFFICER, PARTNER, SUBMITTED, SYSTEM


class Withdraw(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return (case.status_before_correction or case.status) == SUBMITTED or self.roles_for(actor, case) != [PARTNER]


class Lapse(Action):
    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return {"until": iso(context.case.answer_by)}


class Reopen(Action):
    def effect(self, context: ActionContext, moved: Case) -> Fields:
        procedure = context.procedure
        step = procedure.step(moved.step, moved.status)
        if moved.status == SUBMITTED and not procedure.precedes_acceptance(step):
            step = procedure.acceptance
        again: Fields = {"decision": None, "delivered_by": None, "collection": None, "reopened_at": context.at}
        if context.case.decision == "approved":
            # a new round of correction begins: the review may have found something that nobody had asked for
            again["asked_at"] = None
        if context.case.papers in (states.RESULT_UNDER_WAY, states.RESULT_AT_HALL):
            # the hall has the old result, so the department has to send it the next one, too
            again["papers"] = states.RECEIVED
        if context.actor.assignee != context.case.system:
            # an officer has seen what is wrong, and the system may no longer exist
            again |= {"assignee": None, "system": None}
        return enter_step(context, step.code) | again


RULES: Final[tuple[Action, ...]] = (
    Withdraw("withdraw", (CITIZEN, PARTNER), (events.CaseWithdrawn,)),
    Lapse("lapse", (SYSTEM,), (events.CaseLapsed,)),
    Reopen(
        "reopen",
        (OFFICER,),
        (events.CaseReopened,),
        at=EITHER,
        is_work=False,
        needs_note=True,
        is_adverse=True,
        needs_version=True,
    ),
)
