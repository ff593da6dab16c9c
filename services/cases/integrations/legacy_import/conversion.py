"""Converts a case of a legacy system into a case of this platform: its state, its deadlines, and its history with real
dates.

Deadlines that have already passed are stored without an event, so that only what happens later is reported and
escalated. This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, Final, NamedTuple

from chassis.domain.working_days import Calendar, add_days, count_days, day_of, end_of, start_of
from onehall.contracts import typed
from onehall.contracts.actors import SYSTEM_SUBJECT
from onehall.contracts.events import (
    CaseAccepted,
    CaseOverdue,
    CaseStepFinished,
    CaseSubmitted,
    CaseSuspended,
    CaseTakenOver,
    CorrectionRequested,
)
from onehall.contracts.region_code import RegionCode
from services.cases.core.information_requests import may_take_information_requests
from services.cases.integrations.legacy_import import value_parsers
from services.cases.integrations.legacy_import.document_matching import in_words, received
from services.cases.integrations.legacy_import.legacy_case import LegacyCase, Pause, is_redundant
from services.cases.rules.workflow import deadlines, states, step_rules, undelivered_request_hold
from services.cases.rules.workflow.actions import begun
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import Rules
from services.cases.rules.workflow.effects import handler_of
from services.cases.rules.workflow.procedure import Procedure

LEGACY_NUMBER: Final = "former_number"
LEGACY_STEP: Final = "former_step"
_MAX_TEXT_LENGTH: Final = 500
_PLACEHOLDERS: Final = ("无", "暂无", "不详", "n/a")
_REASONS: Final = {
    "hearing": ("听证",),
    "inspection": ("检验", "检测", "检疫", "勘", "核查", "踏勘"),
    "appraisal": ("鉴定",),
    "expert-review": ("专家", "评审"),
    "notice": ("公示", "公告"),
}


class Entry(NamedTuple):
    """An entry of the history."""

    at: datetime
    event: str
    actor: str
    details: Mapping[str, Any] | None = None
    note: str | None = None


class Note(NamedTuple):
    """An internal note: what the officials of the legacy system wrote for each other."""

    at: datetime
    text: str


@dataclass(frozen=True, slots=True)
class ImportedCase:
    """A case that is ready to be saved. It has no number and no applicant yet. The last entry of its history has the
    sequence 1, and those before it count down from 0."""

    legacy: LegacyCase
    case: Case
    form: Mapping[str, Any]
    history: Sequence[Entry] = ()
    notes: Sequence[Note] = ()
    gaps: Sequence[str] = ()


def convert(
    legacy: LegacyCase, form: Mapping[str, Any], gaps: Sequence[str], calendar: Calendar, rules: Rules, now: datetime
) -> ImportedCase:
    """Make the case. `gaps` are the answers that its certificate will need and that the form lacks."""
    procedure = legacy.item.procedure
    case = begun(_filed(legacy, now), procedure, calendar)
    seen = received(legacy.item, legacy.documents, is_accepted=legacy.accepted_at is not None)
    history = [Entry(legacy.submitted_at, CaseSubmitted.type, states.CITIZEN, {"seen": seen} if seen else None)]
    if legacy.accepted_at is not None:
        case = _accepted(case, legacy, procedure, calendar)
        history.append(Entry(legacy.accepted_at, CaseAccepted.type, states.OFFICER))
    for pause in legacy.pauses:
        case, late = _passed(case, pause.begin, calendar, rules)
        history += late
        case = _paused(case, pause, procedure, calendar)
    waiting = next((pause for pause in legacy.pauses if pause.end is None), None)
    if waiting is None:
        case, late = _passed(case, now, calendar, rules)
        history += late
    else:
        waiting = _with_missing(waiting, legacy)
        case = _waiting(case, waiting, calendar, rules, now)
        history.append(_reason_to_wait(waiting, case, gaps))
    history += _steps(legacy)
    history.sort(key=lambda entry: entry.at)
    history.append(Entry(now, CaseTakenOver.type, SYSTEM_SUBJECT, {LEGACY_NUMBER: legacy.number}))
    texts = (in_words(legacy.documents), *list_remarks(legacy))
    return ImportedCase(
        legacy, case, form, history, [*_opinions(legacy), *(Note(now, each) for each in texts if each)], gaps
    )


def list_remarks(legacy: LegacyCase) -> list[str]:
    """Return the internal notes that come from the list of cases."""
    return [f"{label}：{text}" for label, text in (("承办人", legacy.assignee), ("备注", legacy.remark)) if text]


def _filed(legacy: LegacyCase, now: datetime) -> Case:
    item = legacy.item
    return Case(
        number="",
        item=item.code,
        item_version=item.version,
        department=item.department,
        region=item.region,
        is_for_township=RegionCode(item.region).township is not None,
        kind=item.kind,
        applicant="",
        channel=legacy.channel,
        submitted_at=legacy.submitted_at,
        updated_at=now,
    )


def _accepted(case: Case, legacy: LegacyCase, procedure: Procedure, calendar: Calendar) -> Case:
    step, at = procedure.in_progress, legacy.accepted_at or legacy.submitted_at
    case = replace(
        case, status=states.ACCEPTED, step=step.code, handler=handler_of(case, procedure.department_of(step))
    )
    ends_from = step_rules.earliest_end(step, procedure, calendar, at)
    if may_take_information_requests(legacy.item):
        at = legacy.submitted_at
    case = replace(case, step_ends_from=ends_from, **deadlines.started(case, step, procedure, calendar, at))
    promised = add_days(calendar, day_of(legacy.promised), 0) if legacy.promised else None
    if promised and case.clock_from and promised >= case.clock_from:
        case = _with_days(case, count_days(calendar, case.clock_from, promised, procedure.unit), procedure, calendar)
    return case


def _with_days(case: Case, promised: int, procedure: Procedure, calendar: Calendar, statutory: int = 0) -> Case:
    """Return the case with this number of days for the promised limit, and `statutory` more for the other one."""
    beyond = None if case.statutory_left is None else case.statutory_left + statutory
    # it may be due soon only by the previous deadline
    stage = 0 if case.due_stage == deadlines.DUE_SOON else case.due_stage
    case = replace(case, promised_left=promised, statutory_left=beyond, due_stage=stage)
    return replace(
        case, **deadlines.resumed(case, procedure, calendar, start_of(case.clock_from or day_of(case.updated_at)))
    )


def _paused(case: Case, pause: Pause, procedure: Procedure, calendar: Calendar) -> Case:
    """Return the case after a time that does not count towards its limits."""
    if case.clock_from is None or (pause.end is not None and day_of(pause.end) <= case.clock_from):
        return case
    if pause.kind == value_parsers.ACCEPTED and pause.end is not None:
        # the limits were extended, and the work has continued
        more = count_days(calendar, day_of(pause.begin), day_of(pause.end), procedure.unit)
        longer = _with_days(case, (case.promised_left or 0) + more, procedure, calendar, statutory=more)
        # a case that was late by the previous deadlines may be in time by these
        is_late, is_beyond = (
            last is None or last < day_of(pause.begin) for last in (longer.due_on, longer.statutory_due_on)
        )
        stage = longer.due_stage if is_late else 0
        return replace(longer, due_stage=stage, is_beyond_statute=longer.is_beyond_statute and is_beyond)
    begin = max(pause.begin, start_of(case.clock_from))
    case = replace(case, **deadlines.stopped(case, procedure, calendar, begin))
    return case if pause.end is None else replace(case, **deadlines.resumed(case, procedure, calendar, pause.end))


def _passed(case: Case, until: datetime, calendar: Calendar, rules: Rules) -> tuple[Case, list[Entry]]:
    """Return the case with everything that its clock has reported by this time, and the limits that have passed."""
    stage = deadlines.stage_reached(case, calendar, rules, until)
    is_beyond = deadlines.is_beyond_statute(case, until)
    late = []
    if stage >= deadlines.OVERDUE > case.due_stage and case.due_on:
        late.append(_overdue(case.due_on, "promised"))
    if is_beyond and case.statutory_due_on:
        late.append(_overdue(case.statutory_due_on, "statutory"))
    return replace(case, due_stage=stage, is_beyond_statute=case.is_beyond_statute or is_beyond), late


def _overdue(day: date, limit: str) -> Entry:
    return Entry(end_of(day), CaseOverdue.type, SYSTEM_SUBJECT, {"due_on": day.isoformat(), "limit": limit})


def missing_in(legacy: LegacyCase) -> str | None:
    """Return what the list of cases says is missing. A placeholder says nothing."""
    missing = typed.text(str(legacy.row.values.get("missing", "")))
    return missing if missing.casefold() not in _PLACEHOLDERS and any(map(str.isalnum, missing)) else None


def _with_missing(pause: Pause, legacy: LegacyCase) -> Pause:
    return (
        pause._replace(reason=missing_in(legacy) or pause.reason) if pause.kind == value_parsers.CORRECTING else pause
    )


def _waiting(case: Case, pause: Pause, calendar: Calendar, rules: Rules, now: datetime) -> Case:
    if pause.kind != value_parsers.CORRECTING:
        return replace(case, status=states.SUSPENDED)
    today = day_of(now)
    case = replace(case, status=states.CORRECTION_REQUESTED, status_before_correction=case.status, asked_at=pause.begin)
    # nobody knows whether the legacy system has reached the applicant, or has named this last day
    case = replace(case, reach=undelivered_request_hold.UNREACHED if pause.reason else undelivered_request_hold.UNNAMED)
    if pause.until is not None and day_of(pause.until) > today:
        return replace(case, answer_by=add_days(calendar, day_of(pause.until), 0))
    # a day that has passed ended nothing in the legacy system, so the applicant gets the usual time again
    days = rules.answer_days
    return replace(case, answer_by=add_days(calendar, today, days), answer_from=today, answer_days=days)


def _reason_to_wait(pause: Pause, case: Case, gaps: Sequence[str]) -> Entry:
    reason = pause.reason or pause.name or None
    if pause.kind != value_parsers.CORRECTING:
        code = next((code for code, words in _REASONS.items() if any(each in (reason or "") for each in words)), None)
        return Entry(
            pause.begin, CaseSuspended.type, states.OFFICER, {"reason": code} if code else None, pause.name or None
        )
    # staff may ask only once, and for everything together
    missing = [{"text": reason[:_MAX_TEXT_LENGTH]}] if reason else []
    missing += [{"field": name} for name in gaps]
    until: Any = case.answer_by.isoformat() if case.answer_by else None
    details: dict[str, Any] = {"until": until} | ({"missing": missing} if missing else {})
    return Entry(pause.begin, CorrectionRequested.type, states.OFFICER, details, reason)


def _steps(legacy: LegacyCase) -> Iterator[Entry]:
    named = [(step.at, step.name) for step in legacy.steps if not is_redundant(step)]
    # an extension may last until a day that is still to come
    ends = [(pause.begin if pause.kind == value_parsers.ACCEPTED else pause.end, pause.name) for pause in legacy.pauses]
    named += [(at, name) for at, name in ends if at and name]
    for at, name in named:
        yield Entry(at, CaseStepFinished.type, states.OFFICER, {LEGACY_STEP: name[:_MAX_TEXT_LENGTH]})


def _opinions(legacy: LegacyCase) -> Iterator[Note]:
    for step in legacy.steps:
        if step.comment or step.official:
            who = f"{step.name}（{step.official}）" if step.official else step.name
            yield Note(step.at, f"{who}：{step.comment}" if step.comment else who)
