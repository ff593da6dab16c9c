"""Decides which entry in the history of a case can be undone, and by whom.

Only the last thing that a counter has entered can be undone, and only while nothing has followed from it. An undone
entry stays in the history, and another one says that it does not count.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from onehall.contracts.actors import Actor
from onehall.contracts.clock_entries import BY_CLOCK
from onehall.contracts.events import CaseAssigned, CaseCorrected, CaseDelivered, CaseReleased, CaseSupplied
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import Request, requests_in
from services.cases.rules.workflow.states import CLERK, CLOSED, OFFICER, RUNNING, STAFF

UNDO: Final = "undo"

HANDED_OVER: Final = (CaseDelivered.type,)
HANDED_IN: Final = (CaseCorrected.type, CaseSupplied.type)

_BY_STAFF: Final = ("counter", "post")
_HARMLESS: Final = BY_CLOCK | {CaseAssigned.type, CaseReleased.type}
"""Entries after which documents can still be undone: nobody has decided anything on the ground of these documents."""


def find_undoable(case: Case, history: Sequence[Any], actor: Actor) -> Any | None:
    """Return the entry of the history that this actor may undo now, or None.

    An officer of the case's department may undo what any counter has entered. Clerks may undo only what was entered at
    their own hall, because another hall cannot know what happened there.
    """
    entry = _last_delivery(case, history) if case.status == CLOSED else _last_documents(case, history)
    return entry if entry is not None and _may_undo(actor, case, entry) else None


def _may_undo(actor: Actor, case: Case, entry: Any) -> bool:
    parts = roles.roles_of(actor, case) if roles.is_staff(actor) else ()
    return OFFICER in parts or (CLERK in parts and entry.hall in (None, actor.hall))


def _last_delivery(case: Case, history: Sequence[Any]) -> Any | None:
    if case.delivered_by not in _BY_STAFF:
        return None
    last = next((entry for entry in reversed(history) if entry.event in HANDED_OVER), None)
    return last if last is not None and last.actor in STAFF else None


def _last_documents(case: Case, history: Sequence[Any]) -> Any | None:
    """Return the last entry of documents that a clerk has taken in on paper, if the case is in progress and nothing has
    followed from that entry. If a request also named answers in the form, the corrected form stays, so staff have to
    request a correction again."""
    last = next((entry for entry in reversed(history) if entry.event not in _HARMLESS), None)
    if case.status not in RUNNING or last is None or last.event not in HANDED_IN:
        return None
    request = last_request(history, last)
    is_on_paper = last.actor == CLERK and bool((last.details or {}).get("seen"))
    is_documents_only = request is not None and request.named and all(each.document for each in request.named)
    return last if is_on_paper and is_documents_only else None


def last_request(history: Sequence[Any], answer: Any) -> Request | None:
    """Return the request that this entry has answered."""
    requests = requests_in([entry for entry in history if entry.sequence < answer.sequence])
    return requests[-1] if requests else None
