"""Reads from the history of a case what staff have requested from the applicant, and which originals they have seen.

Staff request corrections, and documents that may follow later.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

from chassis.domain.for_whom import ACCOUNT_REQUEST, PERSON_REQUEST
from onehall.contracts.errors import Fault
from onehall.contracts.events import (
    CaseApproved,
    CaseProvisionallyAccepted,
    CorrectionRequested,
    DeliveryUndone,
    DocumentsUndone,
)
from services.cases.rules.validation import FormValidator
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.answer_changes import FOR_WHOM_PARTS, UNREQUESTED

_UNDOING: Final = (DeliveryUndone.type, DocumentsUndone.type)
REQUESTS: Final = (CorrectionRequested.type, CaseProvisionallyAccepted.type)
OUTDATED_FORMS: Final = "outdated_forms"
"""The detail of a correction with the forms that were confirmed or signed for the answers before it."""
ADDED_FORMS: Final = "added_forms"
"""The detail of a correction with the forms that it has made necessary. They are confirmed or signed after it."""
COMPLETES: Final = "completes_first"
"""The detail of a request that names what a legacy system had asked for without saying so."""
_REQUESTS_OF_PARTS: Final = {"person": Missing(text=PERSON_REQUEST), "account": Missing(text=ACCOUNT_REQUEST)}


@dataclass(frozen=True, slots=True)
class Request:
    """One request of staff: the things that it named, or the text of its note if it named none."""

    event: str
    at: datetime
    named: tuple[Missing, ...]
    labels: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """The names of the cells and documents of rows among them."""

    @property
    def documents(self) -> list[str]:
        return list(dict.fromkeys(each.document for each in self.named if each.document))


def requests_in(history: Sequence[Any]) -> list[Request]:
    """Return the requests in the rows of a case's history, the oldest first."""
    return [
        Request(row.event, row.at, _named(row), (row.details or {}).get("labels", {}))
        for row in history
        if row.event in REQUESTS
    ]


def _named(row: Any) -> tuple[Missing, ...]:
    listed = (row.details or {}).get("missing", ())
    return tuple(Missing(**each) for each in listed) or ((Missing(text=row.note),) if row.note else ())


def documents_demanded(history: Sequence[Any]) -> set[str]:
    """Return all documents that staff have ever requested by name."""
    named = (each for row in history for each in (row.details or {}).get("missing", ()))
    return {each["document"] for each in named if each.get("document")}


def documents_seen(history: Sequence[Any]) -> dict[str, datetime]:
    """Return the documents whose originals staff have seen, and when they last did."""
    undone = undone_in(history)
    seen: dict[str, datetime] = {}
    for row in history:
        details = row.details or {}
        for document in details.get(OUTDATED_FORMS, ()):
            seen.pop(document, None)
        if row.sequence not in undone:
            seen |= dict.fromkeys(details.get("seen", ()), row.at)
    return seen


def undone_in(history: Sequence[Any]) -> set[int]:
    """Return which entries of the history do not count, by their sequences, because a counter had made them by
    mistake."""
    return {row.details["entry"] for row in history if row.event in _UNDOING}


def fields_requested_last(history: Sequence[Any]) -> set[str]:
    """Return the keys of the answers that the latest request named."""
    return {thing.field for request in requests_in(history)[-1:] for thing in request.named if thing.field}


def list_forms_to_redo(row: Any) -> list[str]:
    """Return the forms that are confirmed or signed after this entry of a history."""
    details = row.details or {}
    return [*details.get(OUTDATED_FORMS, ()), *details.get(ADDED_FORMS, ())]


def requestable_again(history: Sequence[Any]) -> tuple[Missing, ...]:
    """Return what staff may request again: the things that their first request for a correction named, and the answers
    that the applicant has changed unasked since, with their forms. The first request could not have named those.

    An approval ends a round of correction. If there were requests in several rounds, the last of these rounds counts.
    """
    named: tuple[Missing, ...] = ()
    is_first = True
    for row in history:
        details = row.details or {}
        if row.event == CaseApproved.type:
            is_first = True
        elif row.event == CorrectionRequested.type and (is_first or COMPLETES in details):
            named, is_first = _named(row), False
        elif not is_first:
            known = {thing.field for thing in named}
            named += tuple(Missing(field=key) for key in details.get(UNREQUESTED, ()) if key not in known)
            known = {thing.document for thing in named}
            named += tuple(Missing(document=code) for code in list_forms_to_redo(row) if code not in known)
            for part in details.get(FOR_WHOM_PARTS, ()):
                if _REQUESTS_OF_PARTS[part] not in named:
                    named += (_REQUESTS_OF_PARTS[part],)
    return named


def empty_fields(named: Sequence[Missing], validator: FormValidator, form: dict[str, Any]) -> list[Fault]:
    """Return an error for each requested field or cell that is still empty.

    The form's own rules decide about questions with a condition, computed values, and how many rows there are. So
    removing a row satisfies a request for it.
    """
    requested = {each.field for each in named}
    return [
        Fault(pointer=f"/form{each.pointer}", rule="required", value=True)
        for each in (() if validator.too_long(form) else validator.form.walk(form))
        if each.key in requested and each.is_asked and each.value in (None, [])
        if not (each.question.asked_if or each.question.computed or each.question.columns)
    ]
