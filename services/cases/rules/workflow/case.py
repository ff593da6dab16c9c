"""A case, and the change that one action makes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Any

from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Target
from onehall.contracts.collection import Collection
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.events import CaseEvent
from onehall.contracts.region_code import RegionCode
from onehall.contracts.successors import Successors
from services.cases.rules.workflow.extension_terms import Extension
from services.cases.rules.workflow.states import RUNNING, SUBMITTED


@dataclass(frozen=True)
class Case:
    """One application of a citizen for one service item. `sequence` counts the entries of its history and its events.

    `step` is its step in the item's procedure. `handler` is the department that handles it now, if that is not the
    competent one. `assignee` is who works on it: the account of an officer, or the client id of a department's own case
    system. This system is also in `system` until an officer takes the case back.

    `asked_at` is the time of the last request for a correction; the first request names everything that is missing.
    Reopening an approved case resets it. `answer_by` is the last day for the applicant's answer. If it was counted, it
    is the last of `answer_days` working days after `answer_from`. `joint` is the number of the joint case that it
    belongs to, and `joint_item` the item of this joint case.

    `reach` says whether the request has reached the applicant (`undelivered_request_hold`). It is None if a message
    has, and until something else is known. `call_task` is about the latest question, step or decision (`call_tasks`).
    `held_until` is the last day on which the applicant's guardian cannot act, because the guardianship rests.

    `partner` is the organisation that has filed the case for the applicant, if one has. It gets the case's events,
    except those about ratings.

    If the case was filed at the counter `filed_hall` of a region that does not decide it, `papers` says where its paper
    documents are (`states.AT_HALL`, ...). `language` is the one that the applicant had chosen when they filed it.

    `advisers` are those who are asked for an opinion on the case now (`services.cases.casework.consultations`),
    separated by spaces: a department, or one of its officers as `department/account`. They may read the case until
    then.

    `agents` are the accounts of the guardians and agents who have acted for the applicant in this case, separated by
    spaces. A trigger on the history adds them.

    `stated_code` is the credit code in the form of a person who applies in their own name. `stated_company` is the
    account of the company with that code, if it has one. Neither gives anybody access.

    `is_for_township` says that it was filed for a township or village. Otherwise the case belongs to all officers of
    the county, whatever its region.

    `is_identified` says that the applicant's own ID card is not needed, and `is_by_representative` that the legal
    representative's is not (`services.cases.documents.prefilling.id_card_waiver`).

    Only items with `step_rules` use these: `step_sequence` is the entry by which the case came to its step, and
    `step_ends_from` the first day on which that may end. `barred_officer` has done the previous step of staff.

    `question` is `asked` while a question to the applicant is open, and `answered` until staff next work on the case.

    `appointment_on` is the day of the site visit, the hearing or the like for which the case is suspended. The history
    has the rest of the appointment.

    The clock (`services.cases.rules.workflow.deadlines`) runs since `clock_from`. `promised_left` and `statutory_left`
    are the days that were left then; `due_on` and `statutory_due_on` are the last days that follow from them.
    `due_stage` is the last stage of the deadline that was reported.
    """

    number: str
    item: str
    item_version: int
    department: str
    region: str
    kind: str
    applicant: str
    channel: str
    submitted_at: datetime
    updated_at: datetime
    status: str = SUBMITTED
    status_before_correction: str | None = None
    decision: str | None = None
    sequence: int = 1
    step: str | None = None
    handler: str | None = None
    assignee: str | None = None
    asked_at: datetime | None = None
    answer_by: date | None = None
    answer_from: date | None = None
    answer_days: int | None = None
    delivered_by: str | None = None
    reopened_at: datetime | None = None
    clock_from: date | None = None
    promised_left: int | None = None
    statutory_left: int | None = None
    due_on: date | None = None
    statutory_due_on: date | None = None
    due_stage: int = 0
    is_beyond_statute: bool = False
    is_due_tentative: bool = False
    joint: str | None = None
    joint_item: str | None = None
    filed_hall: str | None = None
    papers: str | None = None
    language: str | None = None
    system: str | None = None
    partner: str | None = None
    advisers: str | None = None
    appointment_on: date | None = None
    reach: str | None = None
    held_until: date | None = None
    agents: str | None = None
    is_identified: bool = False
    is_by_representative: bool = False
    is_for_township: bool = False
    stated_code: str | None = None
    stated_company: str | None = None
    step_sequence: int | None = None
    step_ends_from: date | None = None
    barred_officer: str | None = None
    question: str | None = None
    call_task: str | None = None
    collection: Collection | None = None
    has_paper: bool = False
    """Whether its approval is known to have a paper. An `unannounced` collection alone leaves that open."""
    is_automatic: bool = False
    """Whether it was approved automatically at its filing. This stays true if an officer reopens it."""
    referral_reasons: str | None = None
    """Why an automatic service has left it to an officer, separated by spaces. Only staff may read them."""
    is_proposed: bool = False
    """Whether a decision waits for its review or signature. Only officers may learn that."""
    promised_extension: int = 0
    statutory_extension: int = 0
    """The days that an extension has added to each limit, in the unit of the item. A reopened case keeps them."""
    signing_floor: int = 1
    """The level of review and signature that it had before its last transfer (`core.signing`). It keeps that level."""
    signing_revision: str | None = field(default=None, compare=False)
    """Identifies the offices' rules for signatures at the time when the case was loaded. It is None only if no rule
    can apply to its department, and is never saved with the case."""
    result_state: str | None = None
    """`revoked`, `cancelled` or `replaced` if the approval has ended so, and `renewing` while an application about a
    licence with a last day is open. To show a case, call `outcome.find_outcome`."""
    valid_until: date | None = None
    """The last day of an approval that has not ended. Both are read from the result, and never saved with the case."""

    @classmethod
    def of_row(cls, row: Iterable[Any]) -> Case:
        """Return the case with these values, one for each field in order. The constructor of a frozen dataclass takes
        five times as long, which was an eighth of the time of a list."""
        case = object.__new__(cls)
        vars(case).update(zip(cls.__dataclass_fields__, row, strict=True))
        return case

    @property
    def is_extended(self) -> bool:
        return bool(self.promised_extension or self.statutory_extension)

    @property
    def township(self) -> str | None:
        return RegionCode(self.region).township if self.is_for_township else None

    @property
    def is_with_system(self) -> bool:
        """Return whether a department's own case system works on the case now, and no officer."""
        return self.system is not None and self.assignee == self.system

    @property
    def awaits_applicant(self) -> bool:
        """Return whether the clock has stopped for a step of the applicant. Lists use this, because they do not read
        the procedures of their cases."""
        return self.status in RUNNING and self.clock_from is None and self.due_on is not None

    @property
    def officer(self) -> str | None:
        """Return the account of the officer who works on the case. Return None if a system has it, so that warnings go
        to the department."""
        return None if self.is_with_system else self.assignee

    @property
    def target(self) -> Target:
        """Return what authorization needs to know of the case."""
        agents = tuple((self.agents or "").split())
        return Target(self.applicant, self.item, self.number, self.joint, self.joint_item, agents, self.stated_company)

    @property
    def handled_by(self) -> str:
        """Return the department that handles the case now."""
        return self.handler or self.department

    @property
    def offices(self) -> tuple[tuple[str, str], ...]:
        """Return the competent and the handling department, each with the region."""
        competent = (self.department, self.region)
        if self.handled_by == self.department:
            return (competent,)
        return (competent, (self.handled_by, self.region))

    def handed_over(self, successors: Successors) -> Case:
        """Return the case with the departments that have it today. This is for reading, and is never saved."""
        if not successors:
            return self
        department = successors.current(self.department, self.region, self.item)
        handler = successors.current(self.handled_by, self.region, self.item)
        return replace(self, department=department, handler=None if handler == department else handler)

    def event(self, event_class: type[CaseEvent], **facts: Any) -> CaseEvent:
        return event_class(
            number=self.number,
            item=self.item,
            department=self.department,
            region=self.region,
            kind=self.kind,
            applicant=self.applicant,
            township=self.township or "-",
            **facts,
        )


@dataclass(frozen=True, slots=True)
class Change:
    """The result of one action: the new case, its new events, and the actor in the role in which they acted.

    `details` are saved with the first event in the history. People who may see the case can read them; the events on
    the bus have less. `before` is the case before the action, or None for a new one.
    """

    case: Case
    events: tuple[CaseEvent, ...]
    actor: Actor
    details: Mapping[str, Any] = field(default_factory=dict)
    before: Case | None = None
    extension: Extension | None = None
    """Only the notice keeps it, encrypted, because a supervisor may have typed its rule."""

    @property
    def entries(self) -> list[tuple[int, CaseEvent]]:
        """Return each event with its sequence in the history."""
        first = self.case.sequence - len(self.events) + 1
        return list(enumerate(self.events, first))

    def other_keys(self, event: CaseEvent) -> list[str]:
        """Return further routing keys for an event, for departments that have the case now or had it before this
        change, and for the partner that has filed it. A partner never learns how its customer has rated.

        So a department to which a case was passed receives its events, including the one that takes the case away.
        """
        offices = dict.fromkeys((*(self.before.offices if self.before else ()), *self.case.offices))
        if self.case.partner is not None and not tells_opinion(event.type):
            offices[self.case.partner, self.case.region] = None
        keys = (replace(event, department=department, region=region).routing_key for department, region in offices)
        return [key for key in dict.fromkeys(keys) if key != event.routing_key]
