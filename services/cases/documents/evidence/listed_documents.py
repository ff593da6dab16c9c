"""A library's list of a holder's documents, and the one that they pick.

A list is fetched only for a draft, where somebody is there to pick. Until then its evidence stays `asked`, so nothing
counts it as provided and a filing drops it. Like a record, the picked document serves one case, and `reading` decides
who reads it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.responses.evidence import ChoiceView, EvidenceView, FieldLabels
from onehall.contracts.records.documents import HOLDER_NAME, ListedDocument, list_facts
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, reading, store, views
from services.cases.documents.evidence.domain import Content, Evidence, ListEntry
from services.cases.documents.evidence.source_requests_and_history import lock_owner
from services.cases.rules.evidence_comparison import DocumentComparison
from services.cases.rules.workflow.case import Case

EXPIRY: Final = "evidence-list-expiry"
"""The scheduled event that deletes a list from which nothing was picked."""
TIME_TO_PICK: Final = timedelta(minutes=10)
ENTRY_PREFIX: Final = "listed."


def save_list(tx: Transaction, evidence: Evidence, content: Content, documents: Sequence[ListedDocument]) -> None:
    """The draft must be locked."""
    entries = [_make_entry(evidence, number, document) for number, document in enumerate(documents, 1)]
    until = tx.now + TIME_TO_PICK
    store.save(tx.session, replace(evidence, answered_at=tx.now, due_at=until))
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, replace(content, listed=entries))
    # each list has its own event, and none is cancelled: that would lock it after the draft, unlike its handler
    job_scheduler.at(tx.session, until, EXPIRY, f"{evidence.id}/{evidence.asks}", {})


def _make_entry(evidence: Evidence, number: int, document: ListedDocument) -> ListEntry:
    """The id names the request too, so that a page with an earlier list cannot pick from this one."""
    fields = {fact.name: document.fields[fact.name] for fact in list_facts(evidence.paper)}
    labels = {}
    for position, (label, value) in enumerate(document.further, 1):
        fields[f"further_{position}"] = value
        labels[f"further_{position}"] = label
    return ListEntry(
        id=f"{ENTRY_PREFIX}{evidence.asks}.{number}",
        fields=fields | document.fields,
        labels=labels,
        valid_until=document.valid_until.isoformat() if document.valid_until else None,
    )


def pick(tx: Transaction, evidence: Evidence, content: Content, entry: ListEntry) -> tuple[Evidence, Content]:
    """Keep this entry, and delete the others."""
    valid_until = date.fromisoformat(entry["valid_until"]) if entry["valid_until"] else None
    picked = replace(evidence, status=domain.USED, valid_until=valid_until)
    kept = replace(content, listed=None, picked=entry)
    store.save(tx.session, picked)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, kept)
    return picked, kept


def delete_expired(tx: Transaction, due: Due) -> None:
    evidence_id, _, asks = due.key.partition("/")
    found = store.load(tx.session, tx.ciphers.evidence, evidence_id)
    if found is None or not found[0].awaits_pick:
        return
    lock_owner(tx, found[0])
    evidence, _ = store.load(tx.session, tx.ciphers.evidence, evidence_id, for_update=True) or found
    if evidence.awaits_pick and str(evidence.asks) == asks:
        store.end_consent(tx.session, evidence.id, store.WITHDRAWN, tx.now)
        store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
        store.save(tx.session, domain.restarted(evidence))


def reveal(content: Content) -> Content:
    """Return the content with the picked document's values as its `fields`. The caller has asked `reading`."""
    return replace(content, fields=content.picked["fields"]) if content.picked else content


def open_content(tx: Transaction, evidence: Evidence, content: Content, case: Case | None = None) -> Content:
    """Return what the actor may read of any evidence. `case` is None in a draft."""
    if content.picked and reading.open_list(tx, evidence, content, case):
        content = reveal(content)
    return reading.withhold_from_silent(tx, content, case)


def describe_opened(
    tx: Transaction,
    evidence: Evidence,
    opened: Content,
    case: Case | None = None,
    may: Sequence[str] = (),
    *,
    is_shown: bool = True,
) -> EvidenceView:
    """Describe any evidence whose content `open_content` has returned (`views.evidence_view`)."""
    view = views.evidence_view(evidence, opened, tx.catalogue, list(may), is_shown=is_shown)
    if opened.picked:
        view["is_from_list"] = True
        if opened.fields:
            view["labels"] = list_labels(tx, evidence, opened.picked)
        else:
            view["is_withheld"] = True
            view["valid_until"] = None
    objection = opened.objection
    if objection and objection.is_from_list and reading.open_list(tx, evidence, opened, case):
        view["objection"] = views.objection_view(objection)
    return view


def describe_entries(tx: Transaction, evidence: Evidence, content: Content) -> list[ChoiceView]:
    """None is the best, not even the only one: the holder may mean a document that the library lacks."""
    if not content.listed or not reading.open_list(tx, evidence, content):
        return []
    return [
        ChoiceView(
            id=entry["id"],
            way="register",
            is_best=False,
            is_listed=True,
            paper=evidence.paper,
            paper_name=views.document_kind_name(evidence.paper, tx.catalogue),
            source=evidence.source,
            source_name=views.name_register(evidence.paper, tx.catalogue),
            fields=entry["fields"],
            labels=list_labels(tx, evidence, entry),
            valid_until=entry["valid_until"],
        )
        for entry in content.listed
    ]


def list_labels(tx: Transaction, evidence: Evidence, entry: ListEntry) -> FieldLabels:
    labels = views.list_labels(evidence.paper, tx.catalogue, entry["fields"])
    for name, label in entry["labels"].items():
        labels[name] = {"title": {"zh-Hans": label}, "values": {}}
    return {name: labels[name] for name in entry["fields"] if name in labels}


def discount_holder_only(comparison: DocumentComparison) -> DocumentComparison:
    """A picked document proves its holder, not that it is the home or the vehicle in the form. So a comparison of
    nothing but the holder does not count."""
    if any(compared.evidence_field != HOLDER_NAME for compared in comparison.fields):
        return comparison
    return replace(comparison, is_holder_compared=False)
