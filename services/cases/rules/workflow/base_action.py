"""What the rules of all actions (`action_rules`) have in common."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.approval_wording import READS_AS_APPROVAL, reads_as_approval
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault
from onehall.contracts.events import CaseEvent
from services.cases.rules.workflow import step_rules
from services.cases.rules.workflow.action_context import ActionContext, Details
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.roles import is_clerk_at_counter, is_staff, roles_for_actions
from services.cases.rules.workflow.states import CITIZEN, CLERK, COUNTER, OFFICER, STAFF

HANDLER: Final = "handler"
EITHER: Final = "either"
COMPETENT: Final = "competent"

Fields = dict[str, Any]


@dataclass(frozen=True)
class Action:
    """The rule of an action: who may do it, and its events in order. A subclass adds what is special about it."""

    name: str
    by: tuple[str, ...]
    events: tuple[type[CaseEvent], ...]
    details: tuple[str, ...] = ()
    """The parts of `Details` that it accepts besides a note."""
    needs_note: bool = False
    is_adverse: bool = False
    """The note is the reason for a decision against the applicant, so it cannot just say "approved"."""
    needs_version: bool = False
    """The actor must name the version that they have read, because the status does not show whether somebody else has
    acted since."""
    brings_form: bool = False
    """It may come with a new form. It may also come without one, because perhaps only a document was missing."""
    decision: str | None = None
    at: str = HANDLER
    """Whose officers may do it: those of the department that handles the case now, those of the competent one while it
    handles the case itself, or both."""
    is_work: bool = True
    """If somebody has claimed the case, only they may do it."""
    of_step: bool = False
    """The current step must allow it (`is_allowed_in`)."""
    completes_step: bool = False
    """It waits for the step's least duration and its record."""
    separates_duties: bool = False
    """In a step that needs another officer, the previous one may not do it."""
    only_once: bool = False
    """A repetition may only name what staff can request again (`correction_history.requestable_again`)."""

    def roles_for(self, actor: Actor, case: Case) -> list[str]:
        """Return those of the actor's roles in the case in which they may do the action."""
        return self.filter_roles(actor, case, roles_for_actions(actor, case))

    def filter_roles(self, actor: Actor, case: Case, case_roles: Collection[str]) -> list[str]:
        """Officers act where the case is handled; clerks serve every department."""
        return [role for role in case_roles if role in self.by and (role != OFFICER or self._is_at(actor, case))]

    def _is_at(self, actor: Actor, case: Case) -> bool:
        """A department that was only asked to help can neither give the case away nor do a step of another one."""
        if self.at == COMPETENT and not actor.works_for(case.department, case.region, case.item):
            return False
        return self.at == EITHER or actor.works_for(case.handled_by, case.region, case.item)

    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        """Return whether the action is possible, given that the status and the actor's role allow it."""
        return True

    def is_repeated(self, case: Case, actor: Actor) -> bool:
        """Return whether the actor has done it already, so that doing it again changes nothing."""
        return False

    def is_for_filing_hall(self) -> bool:
        """A hall of another region only takes in the application and hands over paper documents and results. The region
        that decides examines and accepts the case."""
        return not self.of_step

    def is_allowed_in(self, step: Step, procedure: Procedure, status: str, role: str) -> bool:
        is_staffs = role in STAFF and not (role == CLERK and step.role == OFFICER)
        return is_staffs and step.lists(self.name) and self.fits(step, procedure, status)

    def fits(self, step: Step, procedure: Procedure, status: str) -> bool:
        """Return whether the action makes sense in this step, whoever does it."""
        return True

    def step_of_work(self, step: Step, procedure: Procedure) -> Step:
        """Return the step whose work the action is, if it is done in this one."""
        return step

    def list_choices(self, case: Case, procedure: Procedure) -> list[str] | None:
        """Return what staff can choose from, such as the reasons for a suspension."""
        return None

    def needs_history(self, case: Case, procedure: Procedure) -> bool:
        """Return whether the result depends on the steps that the case has been through."""
        return False

    def is_explained_by(self, details: Details) -> bool:
        """Return whether the applicant learns the reason from the details, so that no note is needed."""
        return False

    def list_errors(self, context: ActionContext) -> list[Fault]:
        """Validate the input. Every error names its field by a JSON pointer."""
        errors = []
        if self.needs_note and not context.note and not self.is_explained_by(context.details):
            errors.append(Fault(pointer="/note", rule="required", value=True))
        if self.is_adverse and context.note and reads_as_approval(context.note):
            errors.append(Fault(pointer="/note", rule=READS_AS_APPROVAL, value=context.note))
        if self.completes_step and step_rules.is_too_early(context.case, context.at):
            errors.append(Fault(pointer="/action", rule="stepEndsFrom", value=str(context.case.step_ends_from)))
        if context.details.on_paper and not _may_confirm_paper(context):
            errors.append(Fault(pointer="/on_paper", rule="onPaper", value=True))
        return errors + _seen_errors(self, context) + self.check(context)

    def check(self, context: ActionContext) -> list[Fault]:
        """Return the errors in the action's own details."""
        return []

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        """Return the fields of the case that change. `moved` has the new status already."""
        return {}

    def build_events(self, context: ActionContext, moved: Case) -> tuple[CaseEvent, ...]:
        return tuple(context.case.event(event, **self.event_fields(context, moved)) for event in self.events)

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        """Return the fields of its events besides those of every event of a case."""
        return {}

    def history_details(self, context: ActionContext, moved: Case) -> Fields:
        """Return what the history keeps besides the event's fields and the accepted `details`."""
        return {}


def _may_confirm_paper(context: ActionContext) -> bool:
    """Return whether the step asks the applicant for a file, and staff are there to see it on paper instead."""
    is_seen = is_staff(context.actor) or is_clerk_at_counter(context.actor)
    is_own = context.actor.hand == context.case.applicant
    return is_seen and not is_own and context.step.takes_files and not context.step.is_staffs


def _seen_errors(action: Action, context: ActionContext) -> list[Fault]:
    """Check the documents whose originals were seen.

    An action of the applicant may name such documents only at a counter, where somebody can see them.
    """
    if "seen" not in action.details or not context.details.seen:
        return []
    is_at_counter = context.actor.act is not None and context.actor.channel == COUNTER
    if CITIZEN in action.by and not is_at_counter:
        return [Fault(pointer="/seen", rule="atCounter", value=True)]
    known = context.procedure.documents
    return [
        Fault(pointer=f"/seen/{n}", rule="enum", value=sorted(known))
        for n, code in enumerate(context.details.seen)
        if code not in known
    ]


def check_choice(value: str | None, pointer: str, allowed: Collection[str]) -> list[Fault]:
    if value is None:
        return [Fault(pointer=pointer, rule="required", value=True)]
    return [] if value in allowed else [Fault(pointer=pointer, rule="enum", value=list(allowed))]
