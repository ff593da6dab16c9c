"""Findings about slow steps: replays the history of a case to find out how long each step took, and for whom it waited.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Any, Final, NamedTuple

from chassis.domain.working_days import Calendar, count_days, day_of
from onehall.contracts.events import (
    CaseAccepted,
    CaseApproved,
    CaseCorrected,
    CaseDelegated,
    CaseEvidenceAnswered,
    CaseEvidenceRequested,
    CaseEvidenceUsed,
    CaseHandedBack,
    CaseLapsed,
    CaseNotAccepted,
    CaseProvisionallyAccepted,
    CaseRefused,
    CaseReopened,
    CaseResumed,
    CaseStepFinished,
    CaseSubmitted,
    CaseSupplied,
    CaseSuspended,
    CaseTakenOver,
    CaseTransferred,
    CaseWithdrawn,
    CorrectionRequested,
    StepChanged,
    StepReturned,
)
from onehall.contracts.successors import HandoverHistory
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.responsibility import Placed
from services.cases.reports.findings.domain import APPLICANT, DEPARTMENT, REGISTER, STAFF
from services.cases.rules.workflow.procedure import Procedure, Step

MOVED: Final = (CaseTransferred.type, CaseTakenOver.type)
"""The events after which somebody else is responsible for the case. What was before them is not their fault."""
ENDS: Final = (CaseApproved.type, CaseRefused.type, CaseNotAccepted.type, CaseWithdrawn.type, CaseLapsed.type)
_BEFORE_ACCEPTANCE: Final = (CaseNotAccepted.type, CaseLapsed.type)
"""The ends after which a reopened case has to be accepted again."""

_NOBODY: Final = ""
"""Marks time that counts for no party: the law excludes it, or the requested document is a finding of its own
already."""
_RESUMING_EVENTS: Final = (CaseCorrected.type, CaseSupplied.type, CaseResumed.type, CaseAccepted.type)

_PRECEDENCE: Final = (STAFF, DEPARTMENT, REGISTER, APPLICANT)
"""The order that decides which party is named if a step waited equally long for several."""


class SlowStep(NamedTuple):
    """A step that took longer than it may, and the day on which it ended.

    `awaited` is the party for which the step waited longest. If that is a department or a registry, `whom` is its code.
    """

    step: str
    awaited: str
    whom: str
    days: int
    ended_on: date

    @property
    def what(self) -> str:
        """The last part of the finding's key."""
        return ".".join(filter(None, (self.step, self.awaited, self.whom)))


@dataclass(slots=True)
class _Replay:
    """The state of a case while its history is read, step by step. `spent` has the days of the present step, split by
    whom the case has waited for."""

    department: str
    procedure: Procedure
    calendar: Calendar
    day: date
    last: Step
    responsible: Callable[[str, datetime], str]
    step: Step | None = None
    ended: str = ""
    handler: str = ""
    pause: str | None = None
    registries: dict[str, str] = field(default_factory=dict)
    spent: Counter[tuple[str, str]] = field(default_factory=Counter)
    slow: list[SlowStep] = field(default_factory=list)

    def find_awaited(self, at: datetime) -> tuple[str, str]:
        if self.pause is not None:
            return self.pause, ""
        if self.step is not None and self.procedure.waits(self.step):
            return _NOBODY, ""
        if self.registries:
            return REGISTER, next(iter(self.registries.values()))
        handler = self.responsible(self.handler, at)
        return (STAFF, "") if handler == self.responsible(self.department, at) else (DEPARTMENT, handler)

    def pass_to(self, at: datetime) -> None:
        day = day_of(at)
        if self.step is not None and day > self.day:
            unit = self.procedure.get_day_unit(self.step.code)
            self.spent[self.find_awaited(at)] += count_days(self.calendar, self.day, day, unit)
        self.day = day

    def enter(self, step: Step) -> None:
        if self.step is None or self.step.code != step.code:
            self.leave()
            self.step = self.last = step
        self.handler = self.procedure.department_of(step)

    def leave(self) -> None:
        step, spent = self.step, {who: days for who, days in self.spent.items() if who[0] != _NOBODY}
        self.step = None
        self.spent.clear()
        total = sum(spent.values())
        if step is not None and step.days is not None and total > step.days:
            awaited, whom = max(spent, key=lambda who: (spent[who], -_PRECEDENCE.index(who[0])))
            self.slow.append(SlowStep(step.code, awaited, whom, total, self.day))

    def end(self, event: str) -> None:
        self.leave()
        self.ended, self.pause = event, None
        self.registries.clear()

    def reopen(self) -> None:
        self.enter(self.procedure.acceptance if self.ended in _BEFORE_ACCEPTANCE else self.last)

    def move(self) -> None:
        """Discard the times counted so far, and start again with the department that is responsible from now on."""
        self.slow.clear()
        self.spent.clear()
        self.handler = self.department


def list_slow_steps(
    case: Placed, history: Sequence[Any], item: ServiceItem, calendar: Calendar, periods: HandoverHistory
) -> list[SlowStep]:
    """Return the slow steps of a case, with the departments that had them then. The item names those of today."""
    steps = dict(item.procedure.steps)
    for stored in (item.stored or {}).get("steps", ()):
        if stored.get("department"):
            steps[stored["code"]] = replace(steps[stored["code"]], department=stored["department"])

    def responsible(department: str, at: datetime) -> str:
        return periods.responsible(department, case.region, case.item, at)

    return slow_steps(history, case.department, replace(item.procedure, steps=steps), calendar, responsible)


def slow_steps(
    history: Sequence[Any],
    department: str,
    procedure: Procedure,
    calendar: Calendar,
    responsible: Callable[[str, datetime], str] = lambda department, _at: department,
) -> list[SlowStep]:
    """Return the steps that took longer than their `days`, in the order in which they ended.

    `history` are the entries of one case. `department` is the competent one now. Days count from the last transfer, and
    not while the case was suspended or while the applicant was asked for a document. `responsible` says who had the
    work of a department at some time.
    """
    if not history:
        return []
    here = procedure.at(department)
    replay = _Replay(department, here, calendar, day_of(history[0].at), here.after_acceptance, responsible)
    for entry in history:
        replay.pass_to(entry.at)
        _step(replay, entry.event, entry.details or {})
        _wait(replay, entry.event, entry.details or {})
    return replay.slow


def _step(replay: _Replay, event: str, details: Mapping[str, Any]) -> None:
    procedure = replay.procedure
    if event in ENDS:
        replay.end(event)
    elif event == CaseReopened.type:
        replay.reopen()
    elif event == CaseSubmitted.type:
        replay.enter(procedure.first)
    elif event in (CaseAccepted.type, CaseProvisionallyAccepted.type):
        replay.enter(procedure.steps.get(details.get("next_step", "")) or procedure.after_acceptance)
    elif (
        event in (CaseStepFinished.type, StepReturned.type, StepChanged.type)
        and details.get("next_step") in procedure.steps
    ):
        replay.enter(procedure.steps[details["next_step"]])
    elif event in (CaseDelegated.type, CaseHandedBack.type):
        replay.handler = details.get("taker", replay.handler)
    elif event in MOVED:
        replay.move()


def _wait(replay: _Replay, event: str, details: Mapping[str, Any]) -> None:
    if event in _RESUMING_EVENTS:
        replay.pause = None
    elif event in (CaseSuspended.type, CaseProvisionallyAccepted.type):
        replay.pause = _NOBODY
    elif event == CorrectionRequested.type:
        replay.pause = _NOBODY if any(each.get("document") for each in details.get("missing", ())) else APPLICANT
    elif event == CaseEvidenceRequested.type:
        replay.registries[details["document"]] = details["giver"]
    elif event in (CaseEvidenceAnswered.type, CaseEvidenceUsed.type):
        replay.registries.pop(details["document"], None)
