"""The progress that somebody with the code of a case sees: states, dates, and who has to act next.

It contains no names and no text that anybody wrote.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Final, Literal

from chassis.domain.responses import LanguageText
from chassis.domain.responses.encounters import CaseEncounters
from chassis.domain.responses.progress import ProgressEntry, ProgressView
from chassis.util.timestamps import time_view
from onehall.contracts.encounters import tells_opinion
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region.offices import describe_offices
from services.cases.city.cross_region.result_paper import describe_paper
from services.cases.core.responsibility import Responsible
from services.cases.core.transaction import Transaction
from services.cases.core.views import promise_view
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import REQUESTS
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.requested_names import find_requested_name
from services.cases.rules.workflow.states import AWAITING, ENDED
from services.cases.rules.workflow.tasks import list_tasks

MAX_ENTRIES: Final = 100
_OF_STAFF: Final = frozenset(("case.assigned", "case.released", "case.escalated", "step.returned", "step.changed"))
"""Entries that the progress leaves out, because they only say who works on the case, in which step, and who was
notified."""


def progress_view(tx: Transaction, case: Case, entries: list[Any]) -> ProgressView:
    item = tx.item(case.item, case.item_version)
    promised = promise_view(case, tx.calendars.of(case.region), tx.now)
    # a partner has the link to this page, too, and must not learn when its customer has rated
    unrated = [entry for entry in entries if not tells_opinion(entry.event)]
    updated_at = unrated[-1].at if unrated and unrated[-1] is not entries[-1] else case.updated_at
    shown = [entry for entry in unrated if entry.event not in _OF_STAFF][-MAX_ENTRIES:]
    current = case.handed_over(tx.catalogue.handovers.successors)
    view = ProgressView(
        number=case.number,
        item=case.item,
        item_name=item.name,
        department=current.department,
        department_name=describe_offices(tx.places, tx.catalogue, item, current)["competent"]["name"],
        status=case.status,
        decision=case.decision,
        result_paper=describe_paper(tx.places, tx.catalogue, item, case, tx.now),
        submitted_at=time_view(case.submitted_at),
        updated_at=time_view(updated_at),
        due=promised,
        answer_by=iso(case.answer_by),
        awaited=_awaited(case, item),
        tasks=list_tasks(case),
        missing=missing_names(case, item.description, entries),
        history=[ProgressEntry(at=time_view(entry.at), event=entry.event) for entry in shown],
    )
    if outcome := find_outcome(case, tx.now):
        view["outcome"] = outcome.value
    if case.collection:
        view["collection"] = case.collection
    if promised["days_left"]:
        view["day_unit"] = item.procedure.unit
    return view


def encounters_view(
    case: Case,
    item_name: LanguageText,
    entries: Iterable[Any],
    responsible: Mapping[int, Responsible],
    *,
    is_by_code: bool,
) -> CaseEncounters:
    """Return what `rating` needs to know about a case and the entries in which its applicant was served."""
    return {
        "number": case.number,
        "item": case.item,
        "item_name": item_name,
        "department": case.department,
        "region": case.region,
        "township": case.township,
        "kind": case.kind,
        "applicant": case.applicant,
        "joint_item": case.joint_item,
        "is_by_code": is_by_code,
        "encounters": [
            {
                "sequence": entry.sequence,
                "event": entry.event,
                "at": time_view(entry.at),
                "channel": entry.channel,
                "hall": entry.hall,
                "responsible": responsible[entry.sequence].department,
                "region": responsible[entry.sequence].region,
            }
            for entry in entries
        ],
    }


def _awaited(case: Case, item: ServiceItem) -> Literal["applicant", "department", "nobody"]:
    if case.status in ENDED:
        return "nobody"
    is_applicants = case.status in AWAITING or item.procedure.awaited(case.step, case.status)
    return "applicant" if is_applicants else "department"


_ONLY_TO_SUBMIT: Final = {
    "zh-Hans": "您已上传材料，但尚未提交。请打开这份申请，点击“提交”。",
    "zh-Hant": "您已上載材料，但尚未提交。請打開這份申請，點擊「提交」。",
    "en": "You have uploaded everything, but not sent it yet. Open your application and press “Send”.",
}
"""The text in place of the missing things if the applicant only has to submit what they have uploaded."""


def missing_names(case: Case, item: Mapping[str, Any], entries: list[Any]) -> list[LanguageText]:
    """Return the names of missing documents and fields, with the reason that staff have chosen. An officer's own words
    are only shown on the page of the case.

    Documents that were uploaded are left out if the `entries` come from `store.list_requests`.
    """
    if case.answer_by is None:
        return []
    requests = [entry for entry in entries if entry.event in REQUESTS]
    # an earlier request may have named other things, so only the last one counts, even if it names nothing
    details = (requests[-1].details or {}) if requests else {}
    requested = details.get("missing", ())
    unsent = set(entries[-1].unsent) if entries and hasattr(entries[-1], "unsent") else set()
    lacking = [each for each in requested if each.get("document") not in unsent]
    named = [find_requested_name(item, details, thing) for thing in lacking]
    return [dict(name) for name in named if name] or ([_ONLY_TO_SUBMIT] if unsent and not lacking else [])
