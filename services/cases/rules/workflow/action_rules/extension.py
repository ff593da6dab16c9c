"""Extending the time limit of a case once, as far as the rule of its service allows (`extension_terms`)."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from onehall.contracts import events
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault
from onehall.contracts.events.limits import EXTENSION
from services.cases.rules.workflow import deadlines
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.base_action import EITHER, Action, Fields
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.roles import is_competent
from services.cases.rules.workflow.states import EXTEND_LIMIT, OFFICER, SUPERVISOR


class ExtendLimit(Action):
    def filter_roles(self, actor: Actor, case: Case, case_roles: Collection[str]) -> list[str]:
        """The law gives this decision to the head of the authority, also while another department has the case."""
        if not actor.has_role(SUPERVISOR) or not is_competent(actor, case):
            return []
        return super().filter_roles(actor, case, case_roles)

    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        """A limit cannot pass while the clock is stopped, and a notice could name no last day."""
        if case.is_extended:
            return False
        return case.clock_from is not None and not case.is_beyond_statute

    def check(self, context: ActionContext) -> list[Fault]:
        terms = context.procedure.extension_terms
        days = context.details.days
        errors = []
        if days is None:
            if not terms.is_settled:
                errors.append(Fault(pointer="/days", rule="required", value=True))
        elif days < 1:
            errors.append(Fault(pointer="/days", rule="minimum", value=1))
        elif days > terms.max_days:
            errors.append(Fault(pointer="/days", rule="maximum", value=terms.max_days))
        if terms.is_settled and context.details.rule:
            errors.append(Fault(pointer="/rule", rule="additionalProperties", value=False))
        if not terms.is_settled and not context.details.rule:
            errors.append(Fault(pointer="/rule", rule="required", value=True))
        return errors

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        extension = context.procedure.extension_terms.choose(context.details.days, context.details.rule)
        return deadlines.extended(moved, extension.days, context.procedure, context.calendar, context.at)

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        fields: Fields = {"moved_by": EXTENSION}
        if moved.promised_extension:
            fields["due_on"] = iso(moved.due_on)
        if moved.statutory_extension:
            fields["statutory_due_on"] = iso(moved.statutory_due_on)
        return fields


RULES: Final[tuple[Action, ...]] = (
    ExtendLimit(
        EXTEND_LIMIT,
        (OFFICER,),
        (events.CaseLimitMoved,),
        details=("days", "rule"),
        at=EITHER,
        is_work=False,
        needs_note=True,
        is_adverse=True,
    ),
)
