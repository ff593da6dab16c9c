"""Describes the state of a case for its applicant in one or two plain sentences: what is happening, and who acts next.

The first of the `_RULES` that fits names the sentence (`stands.<name>` in the catalogues).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Final, cast

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseView, HistoryEntry
from chassis.domain.responses.tasks import QUESTION, STEP
from gateway.i18n import Catalogue
from gateway.pages.cases import workflow_steps
from gateway.web.dates import days_left_in_words, expected_on
from onehall.contracts.collection import NONE, NOTHING_TO_COLLECT, OUTCOMES, PAYMENT, UNANNOUNCED

_AFTER_A_PAUSE: Final = ("case.corrected", "case.supplied")
_DECISIVE_EVENTS: Final = (
    *("case.submitted", "case.accepted", "case.approved", "case.reopened", "case.transferred", "case.result-revoked"),
    *_AFTER_A_PAUSE,
)
"""The events in the history that decide which sentence describes the case. Only the latest of them counts."""


@dataclass(frozen=True, slots=True)
class _Situation:
    """The state of a case, from which the sentence about it is chosen. `last_event` is the latest event in its history
    that is one of `_DECISIVE_EVENTS`."""

    case: CaseView
    last_event: str
    is_replaced: bool

    def has(self, **values: object) -> bool:
        fields: Mapping[str, object] = self.case
        return all(fields[name] == value for name, value in values.items())

    @property
    def is_delegated(self) -> bool:
        return bool(self.case["handled_by"] != self.case["department"])


_Rule = tuple[str, Callable[[_Situation], bool]]

_RULES: Final[tuple[_Rule, ...]] = (
    ("withdrawn", lambda it: it.has(status="withdrawn")),
    ("lapsed", lambda it: it.has(status="lapsed")),
    ("not-accepted", lambda it: it.has(status="not_accepted")),
    ("refused", lambda it: it.has(status="closed", decision="refused")),
    ("revoked", lambda it: it.has(status="closed") and it.last_event == "case.result-revoked"),
    ("replaced", lambda it: it.has(status="closed") and it.is_replaced),
    ("payment", lambda it: it.has(status="closed") and it.case.get("collection") == PAYMENT),
    ("approved", lambda it: it.has(status="closed") and it.case.get("collection") in (NONE, *OUTCOMES)),
    ("fetched", lambda it: it.has(status="closed", delivered_by="counter")),
    ("posted", lambda it: it.has(status="closed", delivered_by="post")),
    ("downloaded", lambda it: it.has(status="closed", delivered_by="download")),
    ("result-under-way", lambda it: it.has(status="closed", papers="result-under-way")),
    ("approved", lambda it: it.has(status="closed") and it.case.get("collection") == UNANNOUNCED),
    ("granted", lambda it: it.has(status="closed", decision="approved")),
    ("closed", lambda it: it.has(status="closed")),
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
    events = [entry["event"] for entry in file["history"] if entry["event"] in _DECISIVE_EVENTS]
    situation = _Situation(case, events[-1] if events else "", (file.get("result") or {}).get("status") == "superseded")
    return next(name for name, fits in _RULES if fits(situation))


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
    step = workflow_steps.current_of(file, translate) if name == "awaits-applicant" else None
    status_sentence = translate(
        "stands.awaits-step" if step else f"stands.{name}",
        step=step.name if step else "",
        department=_decider(file, translate),
        handler=translate.word("department", case["handled_by"]),
        reason=translate.word("pause", _reason(file["history"])),
    )
    return (
        translate("stands.sentences", first=status_sentence, second=then)
        if (then := _then(case, file["item"].get("day_unit"), translate))
        else status_sentence
    )


_ENDED: Final = "closed"


def for_anybody(progress: dict[str, Any], translate: Catalogue) -> str:
    """Describe the state of a case for readers who are not signed in, and who may not be the applicant. `progress` is
    the response of `cases.get_progress`."""
    status = (progress["decision"] or _ENDED) if progress["status"] == _ENDED else progress["status"]
    kinds = [task["kind"] for task in progress["tasks"]]
    if STEP in kinds:
        status = "awaits_applicant"
    if status == "approved" and progress.get("collection") in NOTHING_TO_COLLECT:
        status = OUTCOMES.get(progress["collection"], "only_approved")
    name = translate.pick(progress.get("department_name"))
    department = translate("stands.the", name=name) if name else translate.word("department", progress["department"])
    status_sentence = translate(f"progress.stands-{status.replace('_', '-')}", department=department)
    # the response has no type yet. It has the fields of a case that `_then` reads
    case = cast(CaseView, progress)
    # leave out the applicant's last day: the page names it below, with what the applicant has to do
    then = "" if progress["answer_by"] else _then(case, progress.get("day_unit"), translate)
    return translate("stands.sentences", first=status_sentence, second=then) if then else status_sentence


def for_callers(file: CaseFile, translate: Catalogue) -> str:
    """Describe the state of a case in words that staff can read out to a caller. They say nothing about the applicant,
    because nobody knows who calls. `file` is the response of `cases.get_case_file`."""
    of_item = {"department_name": _own_name(file), "day_unit": file["item"].get("day_unit")}
    status_sentence = for_anybody({**file["case"], **of_item}, translate)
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
    return translate.pick(_own_name(file)) or translate.word("department", file["case"]["department"])


def _decider(file: CaseFile, translate: Catalogue) -> str:
    """Return the name of the department that decides the case, in the form that it has at the beginning of a
    sentence."""
    name = translate.pick(_own_name(file))
    return translate("stands.the", name=name) if name else department_of(file, translate)


def _own_name(file: CaseFile) -> dict[str, str] | None:
    """Return the department's name as the item gives it, in all languages. The item only has the name of its own
    department, so return `None` if another one decides."""
    case, item = file["case"], file["item"]
    name: dict[str, str] | None = item.get("department_name")
    return name if item.get("department") == case["department"] else None


def _reason(history: list[HistoryEntry]) -> str:
    """Return the reason why the case was suspended the last time."""
    pauses = [entry for entry in history if entry["event"] == "case.suspended"]
    return str((pauses[-1].get("details") or {}).get("reason", "-")) if pauses else "-"


def _then(case: CaseView, day_unit: str | None, translate: Catalogue) -> str:
    """Return a sentence that says by when somebody acts. This is the applicant if staff have asked them for something,
    and otherwise the department. Return an empty string if there is no such day."""
    due = case["due"]
    if case["answer_by"]:
        return translate("stands.answer-by", day=translate.last_day(case["answer_by"]))
    if (case["status"] == "suspended" or case.get("awaits_applicant")) and (due["days_left"] or 0) > 0:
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
