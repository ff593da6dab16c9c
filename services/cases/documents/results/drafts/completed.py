"""Describes a completed draft for whoever reviews or signs it.

`proposal.make_digest` would not do: it leaves out what the officer enters, and changes overnight.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Final

from chassis.domain.responses.printed_results import PrintedContent
from chassis.domain.responses.proposals import ProposedFile
from services.cases.catalogue.result_fields import NUMBER, label_of
from services.cases.core.grounds.domain import Grounds
from services.cases.core.proposal import Decision, Term
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import result_file
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.domain import HANDED_IN, Attachment
from services.cases.documents.results import domain, photos, views
from services.cases.documents.results.access import issuer_in
from services.cases.documents.results.composition import Draft, compose, find_grounds
from services.cases.rules.workflow.case import Change
from services.cases.rules.workflow.event_details import iso

_SOME_DAYS: Final = timedelta(days=4)
"""Months that count from 28 and 31 January end on the same day."""


def describe_decision(tx: Transaction, change: Change, draft: Draft, warnings: Sequence[str]) -> Decision:
    """Call this before the result is saved, which adds numbers and moves the office's file."""
    basis = draft.basis
    files = attachments.list_of_case(tx.session, tx.ciphers.files, basis.case.number)
    pending = result_file.pending_in(files)
    file = None
    if pending and basis.decision == "approved":
        file = ProposedFile(id=pending[-1].id, name=pending[-1].name)
        draft = replace(draft, result=replace(draft.result, file_sha256=pending[-1].sha256))
    printed = _print(tx, change, draft)
    photo = photos.find_draft_photo(files, draft.result, basis.item)
    return Decision(
        printed=printed,
        term=_find_term(tx, draft),
        digest=_hash(
            [printed, photo, draft.content.fields, draft.content.reason, basis.found.form, _list_ended(draft)]
        ),
        files_digest=_hash_files(files),
        warnings=list(dict.fromkeys(warnings)),
        numbered=_list_numbered(draft),
        photo=photo,
        file=file,
    )


def _hash_files(files: Sequence[Attachment]) -> str:
    """The id of a file stands for its bytes. Its hash would change when the check strips a picture's metadata."""
    return _hash(sorted((file.id, file.document) for file in files if file.status in HANDED_IN and not file.is_unsent))


def _print(tx: Transaction, change: Change, draft: Draft) -> PrintedContent:
    item, result = draft.basis.item, draft.result
    content = replace(
        draft.content,
        collection=change.case.collection,
        remedy=change.details.get("remedy"),
        grounds=find_grounds(tx, draft, Grounds()),
    )
    return views.describe_printed_content(result, content, item, issuer_in(tx, result, item))


def _find_term(tx: Transaction, draft: Draft) -> Term:
    """A fixed day can equal a counted one, as when a licence is changed on the day of its issue. So the draft is also
    composed for a later day."""
    result = draft.result
    term = Term(iso(result.valid_from), iso(result.valid_until))
    months = draft.basis.plan.valid_months
    if months is None and result.valid_from != result.issued_on:
        return term
    later = compose(replace(tx, now=tx.now + _SOME_DAYS), draft.basis, draft.entries).result
    if result.valid_from == result.issued_on != later.valid_from:
        term = replace(term, begins_at_issue=True)
    if _ends_after(months, result.issued_on, result.valid_until) and later.valid_until != result.valid_until:
        term = replace(term, months=months)
    return term


def _ends_after(months: int | None, first: date, last: date | None) -> bool:
    return last is not None and last == domain.last_day(first, months)


def _list_ended(draft: Draft) -> list[str]:
    """Return the ids of the results that this one would replace or cancel."""
    if licence := draft.basis.approval.licence:
        return [licence.result.id]
    if draft.position is None or draft.position.does_later_stay:
        return []
    return sorted(held.result.id for held in draft.position.valid)


def _list_numbered(draft: Draft) -> list[dict[str, str]]:
    basis = draft.basis
    if basis.decision != "approved":
        return []
    labels = []
    for name, field in basis.plan.granted.items():
        if NUMBER in field and name not in draft.own:
            labels.append(label_of(basis.item.description, name))
    return labels


def _hash(values: object) -> str:
    return hashlib.sha256(json.dumps(values, sort_keys=True, default=str).encode()).hexdigest()
