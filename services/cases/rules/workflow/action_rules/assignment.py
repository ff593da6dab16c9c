"""Changing which officer or department works on a case."""

from __future__ import annotations

from typing import Final

from onehall.contracts import events
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault
from services.cases.rules.workflow import step_rules
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.base_action import EITHER, Action, Fields, check_choice
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.effects import handled_by, handler_of, is_delegated
from services.cases.rules.workflow.event_details import handover_fields
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.roles import is_competent, is_officer
from services.cases.rules.workflow.states import OFFICER, STAFF, SUPERVISOR, TAKE_BACK, TRANSITIONS


class Claim(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        is_in_own_step = procedure.step(case.step, case.status).role != OFFICER or is_officer(actor, case)
        return case.assignee is None and is_in_own_step

    def is_repeated(self, case: Case, actor: Actor) -> bool:
        return (case.status, self.name) in TRANSITIONS and case.assignee == actor.assignee

    def is_for_filing_hall(self) -> bool:
        return False

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return {"assignee": context.actor.hand}


class Assign(Action):
    def check(self, context: ActionContext) -> list[Fault]:
        if step_rules.is_barred(context.details.to or "", context.case, context.procedure):
            return [Fault(pointer="/to", rule="anotherOfficer", value=True)]
        return [] if context.details.to else [Fault(pointer="/to", rule="required", value=True)]

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return _taken_from_system(context.case) | {"assignee": context.details.to}


class Release(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return case.assignee == actor.hand or (case.assignee is not None and is_officer(actor, case))

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return _taken_from_system(context.case) | {"assignee": None}


def _taken_from_system(case: Case) -> Fields:
    """Return the fields of a case that somebody takes from a department's system, if it has the case now."""
    return {"system": None} if case.is_with_system else {}


class ChangeDepartment(Action):
    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return handover_fields(context, moved)


class Delegate(ChangeDepartment):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return bool(self.list_choices(case, procedure))

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return [code for code in procedure.step(case.step, case.status).delegates if code != case.handled_by]

    def check(self, context: ActionContext) -> list[Fault]:
        return check_choice(context.details.to, "/to", self.list_choices(context.case, context.procedure))

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return handled_by(context.case, handler_of(moved, str(context.details.to)))


class HandBack(ChangeDepartment):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return is_delegated(case, procedure)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return handled_by(context.case, handler_of(moved, context.procedure.department_of(context.step)))


class TakeBack(ChangeDepartment):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return case.handler is not None and actor.has_role(SUPERVISOR) and is_competent(actor, case)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        """The step stays, with its record and its least duration. The competent department now does it itself."""
        return handled_by(context.case, None)

    def history_details(self, context: ActionContext, moved: Case) -> Fields:
        return {"taken_back": True}


RULES: Final[tuple[Action, ...]] = (
    Claim("claim", STAFF, (events.CaseAssigned,), separates_duties=True),
    Assign("assign", (OFFICER,), (events.CaseAssigned,), details=("to",), is_work=False, needs_version=True),
    Release("release", STAFF, (events.CaseReleased,), is_work=False, needs_version=True),
    Delegate(
        "delegate",
        (OFFICER,),
        (events.CaseDelegated,),
        details=("to",),
        of_step=True,
        needs_note=True,
        needs_version=True,
    ),
    HandBack("hand_back", (OFFICER,), (events.CaseHandedBack,), at=EITHER, is_work=False, needs_version=True),
    TakeBack(
        TAKE_BACK, (OFFICER,), (events.CaseHandedBack,), at=EITHER, is_work=False, needs_note=True, needs_version=True
    ),
)
