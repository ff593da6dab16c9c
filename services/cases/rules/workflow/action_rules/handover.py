"""Handing over the result, the case itself, or paper documents between a hall and a department.

Each handover is an ordinary action in the case's history, because a table of handovers would be a second record, with
its own order and gaps. The time limits run from the filing, because citizens should not wait longer when offices pass
documents on.
"""

from __future__ import annotations

import re
from typing import Final

from chassis.domain.responses import result_paper as paper
from onehall.contracts import events
from onehall.contracts.actors import Actor
from onehall.contracts.collection import READY, TO_SEND
from onehall.contracts.errors import Fault
from services.cases.rules.workflow import call_tasks, states
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.base_action import COMPETENT, EITHER, Action, Fields, check_choice
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.result_paper import locate_paper
from services.cases.rules.workflow.roles import is_filing_hall, is_officer, is_only_filed_here
from services.cases.rules.workflow.states import CLOSED, OFFICER, RESULT_UNDER_WAY, STAFF

_TRACKING: Final = re.compile("[0-9A-Za-z-]{6,40}")
_WITH_THE_DEPARTMENT: Final = (states.AT_HALL, states.UNDER_WAY, states.RECEIVED, states.RETURNED)


class AnnounceCollection(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        """The handler also refuses it while the paper has to travel, because its arrival is the announcement."""
        is_due = locate_paper(case, procedure) in (paper.UNANNOUNCED, paper.TO_SEND, paper.UNDER_WAY)
        return is_due and _can_deliver(case, actor, procedure)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return _announce(moved)


def _announce(case: Case) -> Fields:
    # whoever had to be phoned about the decision will not get this message either
    return {"collection": READY, "call_task": call_tasks.OPEN if case.call_task else None}


class Deliver(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return _can_deliver(case, actor, procedure)

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        if locate_paper(case, procedure) != paper.TO_POST:
            return list(procedure.delivery)
        # whoever comes to the office before it is posted may still take it along
        return ["post", "counter"] if "counter" in procedure.delivery else ["post"]

    def check(self, context: ActionContext) -> list[Fault]:
        errors = check_choice(context.details.way, "/way", self.list_choices(context.case, context.procedure))
        tracking = context.details.tracking
        if tracking is not None and context.details.way != "post":
            errors.append(Fault(pointer="/tracking", rule="byPost", value=True))
        elif tracking is not None and not _TRACKING.fullmatch(tracking):
            errors.append(Fault(pointer="/tracking", rule="pattern", value=_TRACKING.pattern))
        return errors

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return {"delivered_by": context.details.way}

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return {"way": moved.delivered_by}


def _can_deliver(case: Case, actor: Actor, procedure: Procedure) -> bool:
    """A hall of another region can hand out a paper result only after it has received it."""
    if case.decision is None or case.delivered_by is not None:
        return False
    return locate_paper(case, procedure) in (None, paper.READY) or not is_only_filed_here(actor, case)


class Transfer(Action):
    def check(self, context: ActionContext) -> list[Fault]:
        """The case must go to another department or region. The handler checks that this office exists."""
        case, details = context.case, context.details
        if details.to is None:
            return [Fault(pointer="/to", rule="required", value=True)]
        is_same = (details.to, details.region or case.region) == (case.department, case.region)
        return [Fault(pointer="/to", rule="other", value=True)] if is_same else []

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        """The deadline does not change, because a wrong filing is not only the applicant's mistake. The giver can no
        longer open the case, so the transfer itself records that it sends on the paper documents."""
        region = context.details.region or context.case.region
        fields: Fields = {"department": context.details.to, "region": region}
        if moved.papers == states.RECEIVED:
            fields["papers"] = states.UNDER_WAY
        return fields | {"handler": None, "assignee": None, "system": None}

    def build_events(self, context: ActionContext, moved: Case) -> tuple[events.CaseEvent, ...]:
        """The event names the new department, because the old one has made the transfer and knows about it."""
        giver = context.case
        parties = {"giver": giver.department, "taker": moved.department, "giver_region": giver.region}
        return (moved.event(events.CaseTransferred, **parties),)

    def history_details(self, context: ActionContext, moved: Case) -> Fields:
        return {"region": moved.region, "with_papers": moved.papers == states.UNDER_WAY}


class PassOn(Action):
    """Before the decision the filing hall sends paper documents. After it, the department sends the result."""

    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        if case.status == CLOSED:
            is_for_hall = case.delivered_by is None and locate_paper(case, procedure) != paper.TO_POST
            return is_for_hall and is_officer(actor, case) and case.papers in _WITH_THE_DEPARTMENT
        return is_filing_hall(actor, case) and case.papers in (states.AT_HALL, states.RETURNED)

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return sorted(procedure.documents)

    def check(self, context: ActionContext) -> list[Fault]:
        known, papers = context.procedure.documents, context.details.papers
        if not papers and context.case.status != CLOSED:
            return [Fault(pointer="/papers", rule="required", value=True)]
        return [
            Fault(pointer=f"/papers/{n}/document", rule="enum", value=sorted(known))
            for n, sent in enumerate(papers)
            if sent.document not in known
        ]

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        if moved.status != CLOSED:
            return {"papers": states.UNDER_WAY}
        if locate_paper(moved, context.procedure) is None:
            return {"papers": RESULT_UNDER_WAY}
        return {"papers": RESULT_UNDER_WAY, "collection": TO_SEND}

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return _giver_and_taker(moved)


class ReceivePapers(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        if case.papers == RESULT_UNDER_WAY:
            return is_filing_hall(actor, case)
        return case.papers == states.UNDER_WAY and is_officer(actor, case)

    def needs_history(self, case: Case, procedure: Procedure) -> bool:
        return case.papers == states.UNDER_WAY

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        if context.case.papers != RESULT_UNDER_WAY:
            return {"papers": states.RECEIVED}
        if _is_awaited_by_applicant(context):
            return {"papers": states.RESULT_AT_HALL} | _announce(moved)
        return {"papers": states.RESULT_AT_HALL}

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        parties = _giver_and_taker(context.case)
        for entry in reversed(context.history):
            details = entry.details or {}
            if entry.event == events.CasePassedOn.type:
                break
            if details.get("with_papers"):
                return parties | {"giver": details["giver"]}
        return parties

    def build_events(self, context: ActionContext, moved: Case) -> tuple[events.CaseEvent, ...]:
        received = super().build_events(context, moved)
        if _is_awaited_by_applicant(context):
            return (*received, moved.event(events.CollectionAnnounced))
        return received


def _is_awaited_by_applicant(context: ActionContext) -> bool:
    return locate_paper(context.case, context.procedure) == paper.UNDER_WAY


def _giver_and_taker(in_transit: Case) -> Fields:
    """Documents go from the hall to the department, a result goes the other way."""
    if in_transit.papers == RESULT_UNDER_WAY:
        return {"giver": in_transit.handled_by, "taker": in_transit.filed_hall}
    return {"giver": in_transit.filed_hall, "taker": in_transit.handled_by}


class ReturnPapers(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        return case.papers in (states.UNDER_WAY, states.RECEIVED)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return {"papers": states.RETURNED}

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return {"giver": moved.handled_by, "taker": moved.filed_hall}


RULES: Final[tuple[Action, ...]] = (
    AnnounceCollection(states.ANNOUNCE, STAFF, (events.CollectionAnnounced,), at=EITHER, is_work=False),
    Deliver("deliver", STAFF, (events.CaseDelivered,), details=("way", "tracking"), at=EITHER, is_work=False),
    Transfer(
        "transfer",
        (OFFICER,),
        (events.CaseTransferred,),
        details=("to", "region"),
        at=COMPETENT,
        is_work=False,
        needs_note=True,
        needs_version=True,
    ),
    PassOn("pass_on", STAFF, (events.CasePassedOn,), details=("papers",), is_work=False, needs_version=True),
    ReceivePapers("receive_papers", STAFF, (events.CasePapersReceived,), is_work=False, needs_version=True),
    ReturnPapers(
        "return_papers", (OFFICER,), (events.CasePapersReturned,), is_work=False, needs_note=True, needs_version=True
    ),
)
