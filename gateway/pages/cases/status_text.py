"""Describes the state of a case for its applicant in one or two plain sentences: what is happening, and who acts next.

Its outcome names the sentence (`stands.<name>` in the catalogues). For an open case, and an approval that still counts,
the first of the `_RULES` that fits does.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from chassis.domain.case_outcome import GRANTED, CaseOutcome
from chassis.domain.responses import LanguageText
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseView, HistoryEntry
from chassis.domain.responses.progress import ProgressView
from chassis.domain.responses.result_paper import COLLECTED, POSTED, READY, PaperState, ResultPaper
from chassis.domain.responses.tasks import QUESTION, STEP
from chassis.domain.withholding import find_withholding
from gateway.i18n import Catalogue
from gateway.pages.cases import workflow_steps
from gateway.pages.cases.paper_text import describe_paper
from gateway.web.dates import days_left_in_words, expected_on
from gateway.web.outcome_words import name_outcome
from onehall.contracts.collection import NONE, OUTCOMES, PAYMENT

_AFTER_A_PAUSE: Final = ("case.corrected", "case.supplied")
_DECISIVE_EVENTS: Final = (
    *("case.submitted", "case.accepted", "case.approved", "case.reopened", "case.transferred"),
    *_AFTER_A_PAUSE,
)
"""The events in the history that decide which sentence describes the case. Only the latest of them counts."""


@dataclass(frozen=True, slots=True)
class _Situation:
    """The state of a case, from which the sentence about it is chosen. `last_event` is the latest event in its history
    that is one of `_DECISIVE_EVENTS`."""

    case: CaseView
    last_event: str
    paper: PaperState | None

    def has(self, **values: object) -> bool:
        fields: Mapping[str, object] = self.case
        return all(fields[name] == value for name, value in values.items())

    @property
    def is_delegated(self) -> bool:
        return bool(self.case["handled_by"] != self.case["department"])


_Rule = tuple[str, Callable[[_Situation], bool]]

_RULES: Final[tuple[_Rule, ...]] = (
    ("payment", lambda it: it.has(status="closed") and it.case.get("collection") == PAYMENT),
    ("approved", lambda it: it.has(status="closed") and it.case.get("collection") in (NONE, *OUTCOMES)),
    ("fetched", lambda it: it.paper == COLLECTED),
    ("posted", lambda it: it.paper == POSTED),
    ("downloaded", lambda it: it.has(status="closed", delivered_by="download")),
    ("approved", lambda it: it.paper not in (None, READY)),
    ("granted", lambda it: it.has(status="closed")),
    ("suspended", lambda it: it.has(status="suspended")),
    ("correction-requested", lambda it: it.has(status="correction_requested")),
    ("provisionally-accepted", lambda it: it.has(status="provisionally_accepted")),
    ("awaits-applicant", lambda it: bool(it.case.get("awaits_applicant"))),
    ("papers-at-hall", lambda it: it.has(status="submitted", papers="at-hall")),
    ("papers-under-way", lambda it: it.has(status="submitted", papers="under-way")),
    ("delegated", lambda it: it.is_delegated),
    ("reviewed", lambda it: it.last_event == "case.reopened"),
    ("transferred", lambda it: it.last_event == "case.transferred"),
    ("answered", lambda it: it.last_event in _AFTER_A_PAUSE),
    ("submitted", lambda it: it.has(status="submitted")),
    ("accepted", lambda _: True),
)


def _state_of(file: CaseFile) -> str:
    case = file["case"]
    if case.get("outcome") == CaseOutcome.REFUSED and _is_refused_by_reply(file["history"]):
        return "not-provided"
    if (outcome := case.get("outcome")) and outcome not in GRANTED:
        return outcome.replace("_", "-")
    events = [entry["event"] for entry in file["history"] if entry["event"] in _DECISIVE_EVENTS]
    paper = file.get("result_paper")
    situation = _Situation(case, events[-1] if events else "", paper["state"] if paper else None)
    return next(name for name, fits in _RULES if fits(situation))


def _is_refused_by_reply(history: Sequence[HistoryEntry]) -> bool:
    """A request for government information is answered, also if the information is not provided."""
    for entry in reversed(history):
        if entry["event"] == "case.refused":
            details = entry.get("details") or {}
            return find_withholding(details.get("remedy")) is not None
    return False


def handover_of(file: CaseFile, translate: Catalogue) -> str | None:
    """Say where the result is, for a page whose heading already says "approved". Return an empty string while it waits
    to be collected, which the next step explains, and `None` for a case in any other state."""
    if file["case"]["status"] != "closed":
        return None
    name = _state_of(file)
    if name in ("granted", "approved"):
        return ""
    return translate(f"handover.{name}") if f"handover.{name}" in translate else None


def for_applicant(file: CaseFile, translate: Catalogue) -> str:
    """Describe the state of a case for its applicant. If there is a day by which somebody has to act, a second sentence
    names it. `file` is the response of `cases.get_case_file`."""
    case = file["case"]
    name = _state_of(file)
    helping = file["offices"]["helping"]
    step = workflow_steps.current_of(file, translate) if name == "awaits-applicant" else None
    status_sentence = translate(
        "stands.awaits-step" if step else f"stands.{name}",
        step=step.name if step else "",
        department=translate("stands.the", name=department_of(file, translate)),
        handler=translate.pick(helping["name"]) if helping else "",
        reason=translate.word("pause", _reason(file["history"])),
    )
    return (
        translate("stands.sentences", first=status_sentence, second=then)
        if (
            then := _then(
                case, file["item"].get("day_unit"), translate, awaits_applicant=case.get("awaits_applicant", False)
            )
        )
        else status_sentence
    )


def for_anybody(progress: ProgressView, translate: Catalogue) -> str:
    """Describe the state of a case for readers who are not signed in, and who may not be the applicant."""
    state = _State(
        progress,
        progress["department_name"],
        progress.get("day_unit"),
        progress.get("result_paper"),
        lacks_documents=progress.get("lacks_documents", False),
    )
    return _describe_state(state, translate)


def _describe_state(state: _State, translate: Catalogue) -> str:
    case = state.case
    status = name_outcome(case)
    if any(task["kind"] == STEP for task in case["tasks"]):
        status = "awaits_applicant"
    elif status == "submitted" and state.lacks_documents:
        status = "incomplete"
    department = translate("stands.the", name=translate.pick(state.department_name))
    status_sentence = translate(f"progress.stands-{status.replace('_', '-')}", department=department)
    if state.paper:
        then = describe_paper(state.paper, translate)
    elif status == "approved":
        then = translate("progress.see-decision")
    elif case["answer_by"]:
        # the page names the applicant's last day below, with what they have to do
        then = ""
    else:
        then = _then(case, state.day_unit, translate, awaits_applicant=state.awaits_applicant)
    if not then:
        return status_sentence
    return translate("stands.sentences", first=status_sentence, second=then)


class _State(NamedTuple):
    """What the sentences for anybody are made of. A case's file has it, and so has its progress."""

    case: CaseView | ProgressView
    department_name: LanguageText
    day_unit: str | None
    paper: ResultPaper | None
    lacks_documents: bool
    awaits_applicant: bool = False


def for_callers(file: CaseFile, translate: Catalogue) -> str:
    """Describe the state of a case in words that staff can read out to a caller. They say nothing about the applicant,
    because nobody knows who calls. `file` is the response of `cases.get_case_file`."""
    state = _State(
        file["case"],
        file["offices"]["competent"]["name"],
        file["item"].get("day_unit"),
        file.get("result_paper"),
        lacks_documents=bool(file["documents"]["missing"]),
        awaits_applicant=file["case"].get("awaits_applicant", False),
    )
    status_sentence = _describe_state(state, translate)
    if any(task["kind"] == QUESTION for task in file["case"]["tasks"]):
        status_sentence = translate(
            "stands.sentences", first=translate("progress.question-open"), second=status_sentence
        )
    if not file["case"]["answer_by"]:
        return status_sentence
    until = translate("case.answer-by-staff", day=translate.last_day(file["case"]["answer_by"]))
    if (call := file.get("call")) and "about" not in call:
        # the request has reached nobody, so the case does not lapse on that day
        return translate("stands.sentences", first=status_sentence, second=until)
    return translate(
        "stands.sentences",
        first=status_sentence,
        second=translate("stands.sentences", first=until, second=translate("case.lapses-then")),
    )


def department_of(file: CaseFile, translate: Catalogue) -> str:
    """Return the name of the department that decides the case."""
    return translate.pick(file["offices"]["competent"]["name"])


def _reason(history: list[HistoryEntry]) -> str:
    """Return the reason why the case was suspended the last time."""
    pauses = [entry for entry in history if entry["event"] == "case.suspended"]
    return str((pauses[-1].get("details") or {}).get("reason", "-")) if pauses else "-"


def _then(case: CaseView | ProgressView, day_unit: str | None, translate: Catalogue, *, awaits_applicant: bool) -> str:
    """Return a sentence that says by when somebody acts. This is the applicant if staff have asked them for something,
    and otherwise the department. Return an empty string if there is no such day."""
    due = case["due"]
    if case["answer_by"]:
        return translate("stands.answer-by", day=translate.last_day(case["answer_by"]))
    if (case["status"] == "suspended" or awaits_applicant) and (due["days_left"] or 0) > 0:
        return translate("stands.after-pause", limit=days_left_in_words(case, day_unit, translate))
    expected = expected_on(due)
    if not expected or case["decision"]:
        return ""
    if due["state"] in ("overdue", "escalated"):
        sentence = translate("stands.late", day=translate.day(expected))
    else:
        key = "stands.hear-about" if due["is_tentative"] else "stands.hear-by"
        sentence = translate(key, day=translate.day(expected))
    last_day = due["statutory_on"] or due["on"]
    if due.get("is_extended") and case["status"] == "accepted" and last_day:
        extension = translate("stands.extended", day=translate.day(last_day))
        return translate("stands.sentences", first=sentence, second=extension)
    return sentence
