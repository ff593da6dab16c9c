"""Findings about documents: for which documents the applicant of a case was sent back, and whether staff had had or
seen them.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from typing import Any, Final, NamedTuple

from chassis.domain.working_days import day_of
from onehall.contracts.events import (
    CaseCorrected,
    CaseDeclared,
    CaseEvidenceUsed,
    CasePhotoRequested,
    CaseReopened,
    CaseSupplied,
)
from services.cases.reports.findings.domain import MISSING, NOT_ACCEPTED, ONLY_SEEN
from services.cases.reports.findings.slow_steps import MOVED
from services.cases.rules.workflow.correction_history import REQUESTS, documents_seen, undone_in

REQUEST_EVENTS: Final = (*REQUESTS, CasePhotoRequested.type)
"""The events with which staff ask the applicant for documents."""
_HANDS_IN: Final = (CaseCorrected.type, CaseSupplied.type, CaseReopened.type)
"""The events that hand in what was uploaded before them (`attachments.store.is_unsent`)."""
_BRINGS: Final = (CaseEvidenceUsed.type, CaseDeclared.type)


class File(NamedTuple):
    """A file of a case. `answers` is the sequence of the request for which it was uploaded, if there was one."""

    document: str
    created_at: datetime
    answers: int | None


class RequestedDocument(NamedTuple):
    """A document that the applicant was asked for on this day, and why: `missing`, `not-accepted` or `only-seen`."""

    document: str
    why: str
    on: date


def requested_documents(history: Sequence[Any], files: Sequence[File]) -> Iterator[RequestedDocument]:
    """Yield each document that staff have asked for. `history` are the entries of one case, and `files` its files.

    What another department or another system asked for before it passed the case on does not count.
    """
    undone = undone_in(history)
    valid = [entry for entry in history if entry.sequence not in undone]
    moved = max((entry.sequence for entry in history if entry.event in MOVED), default=None)
    for entry in history:
        if entry.event not in REQUEST_EVENTS or (moved is not None and entry.sequence < moved):
            continue
        before = [earlier for earlier in valid if earlier.sequence < entry.sequence]
        seen = documents_seen(before)
        # staff give a reason only for what they have looked at, be it on paper
        provided = {*(entry.details or {}).get("reasons", ()), *_provided_before(entry, before, files)}
        for code in _documents_in(entry):
            why = NOT_ACCEPTED if code in provided else ONLY_SEEN if code in seen else MISSING
            yield RequestedDocument(code, why, day_of(entry.at))


def _documents_in(request: Any) -> list[str]:
    details = request.details or {}
    if request.event == CasePhotoRequested.type:
        return [details["document"]]
    named = (each.get("document") for each in details.get("missing", ()))
    return list(dict.fromkeys(code for code in named if code is not None))


def _provided_before(request: Any, before: Sequence[Any], files: Sequence[File]) -> set[str]:
    """Return the documents that staff had when they made this request: as files, declarations or evidence. `before` are
    the entries until then."""
    provided = {entry.details["document"] for entry in before if entry.event in _BRINGS}
    answers = [entry.sequence for entry in before if entry.event in _HANDS_IN]
    return provided | {
        file.document
        for file in files
        if file.created_at <= request.at and (file.answers is None or any(file.answers < each for each in answers))
    }
