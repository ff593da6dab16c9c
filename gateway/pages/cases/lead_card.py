"""The first card of an applicant's case page, if staff wait for something or the case has ended without an approval."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.working_days import day_of
from chassis.util import clock
from gateway.i18n import Catalogue
from gateway.pages.cases.next_step import NextStep
from onehall.contracts.events import CaseNotAccepted, CaseRefused

_ENDING_TITLES: Final = {
    "refused": "lead.ended-refused",
    "not_accepted": "lead.ended-not_accepted",
    "withdrawn": "lead.ended-withdrawn",
    "lapsed": "lead.ended-lapsed",
}
_REASONED_EVENTS: Final = {"refused": CaseRefused.type, "not_accepted": CaseNotAccepted.type}


@dataclass(frozen=True, slots=True)
class RequestCard:
    title: str
    hint: str
    """What is left to do if the requested documents are there already."""
    last_day: str
    days_left: str


@dataclass(frozen=True, slots=True)
class EndingCard:
    title: str
    reason: str


def describe_request(file: CaseFile, step: NextStep | None, translate: Catalogue) -> RequestCard | None:
    answer_by = file["case"]["answer_by"]
    if step is None or step.to != "/correct" or answer_by is None:
        return None
    hint = ""
    if step.is_ready_to_send:
        title = translate("lead.send")
        hint = step.text
    elif len(step.things) > 1:
        title = translate("lead.add-several", count=len(step.things))
    else:
        title = translate("lead.add")
    return RequestCard(title, hint, translate.last_day(answer_by), _word_days_left(answer_by, translate))


def _word_days_left(last_day: str, translate: Catalogue) -> str:
    days = (date.fromisoformat(last_day) - day_of(clock.now())).days
    if days < 0:
        return ""
    if days == 0:
        return translate("lead.ends-today")
    if days == 1:
        return translate("lead.ends-tomorrow")
    return translate("lead.days-left", count=days)


def describe_ending(file: CaseFile, translate: Catalogue) -> EndingCard | None:
    outcome = file["case"].get("outcome", "")
    if outcome not in _ENDING_TITLES:
        return None
    reason = ""
    for entry in file["history"]:
        if entry["event"] == _REASONED_EVENTS.get(outcome):
            reason = entry["note"] or ""
    return EndingCard(translate(_ENDING_TITLES[outcome]), reason)
