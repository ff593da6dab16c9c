"""Quick filing: registries prefill the draft, and the applicant only checks and files it.

An item offers this if its description has `confirmation`. The registries' responses are stored as evidence of the
draft. With `drafts.evidence`, the applicant can also decline them.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.drafts import FilledDraft
from chassis.domain.responses.evidence import FetchableDocument
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound
from services.cases.catalogue.evidence_kinds import holders_of
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, fetchable_documents
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import evidence
from services.cases.filing.drafts.evidence import REGISTER, RegistryLookup


def registry_documents_of(tx: Transaction, item: ServiceItem) -> list[FetchableDocument]:
    """Describe the documents that registries can give now, so that the applicant can consent to all of them at once.

    The list is empty if the item has no `confirmation`.
    """
    if "confirmation" not in item.description:
        return []
    available = evidence.available_lookups(tx, item)
    return [each for each in fetchable_documents.described(tx, item.description) if each["document"] in available]


def begin(
    tx: Transaction, draft_id: str, item: str, account: Mapping[str, Any] | None, typed: Mapping[str, Any]
) -> FilledDraft:
    """Begin a draft with what the platform knows, and query every registry that can give a document for it.

    `typed` has the applicant's answers to the fields in `found_by`. If a registry needs the ID number of a document's
    holder and none was typed, it gets the applicant's. Raise `InvalidInput` for answers by which a registry can find
    nothing.
    """
    offered = tx.catalogue.get_online(item)
    confirmation = offered.description.get("confirmation")
    if confirmation is None:
        raise NotFound("confirmation", item)
    drafts.begin_draft(tx, draft_id, item, account, confirmation.get("begins_with", {}), is_ahead=True)
    given = {name: typed.get(name) or None for name in confirmation["found_by"]}
    for document, need in evidence.available_lookups(tx, offered).items():
        if given.keys().isdisjoint(need.keys):
            _try_fetch(tx, draft_id, document)
        else:
            evidence.consent(tx, draft_id, document, given | _own_id_numbers(tx, need, given))
    return fill_in(tx, draft_id)


def fill_in(tx: Transaction, draft_id: str) -> FilledDraft:
    """Fill in the draft with everything that registries have returned so far. Return the status of each document."""
    statuses = evidence.list_statuses(tx, draft_id)
    provided = [document for document, status in statuses.items() if status == domain.PROVIDED]
    for document in provided:
        statuses[document] = evidence.decide(tx, draft_id, document, domain.USE)["status"]
    if provided:
        _copy_answers(tx, draft_id)
    return {"id": draft_id, "statuses": statuses}


def _own_id_numbers(tx: Transaction, need: RegistryLookup, given: Mapping[str, Any]) -> dict[str, str | None]:
    holders = holders_of(need.source.paper)
    fields = [need.fields[field] for key, field in need.source.keys.items() if key in holders]
    return {field: tx.id_number for field in fields if not given.get(field)}


def _try_fetch(tx: Transaction, draft_id: str, document: str) -> None:
    """Ask for a document that is useful but not necessary. Without it, the applicant fills in the form as usual."""
    try:
        evidence.consent(tx, draft_id, document, {})
    except ActionNotAllowed, InvalidInput:
        return


def _copy_answers(tx: Transaction, draft_id: str) -> None:
    """Fill empty fields with the answer to another field if both answers are the same for most people (`same_as`)."""
    draft = drafts.require_draft(tx, draft_id)
    pairs = tx.item(draft.item, draft.item_version).description.get("confirmation", {}).get("same_as", {})
    copied = {
        name: draft.form[other] for name, other in pairs.items() if name not in draft.form and other in draft.form
    }
    if copied:
        drafts.save_draft(tx, draft_id, None, copied, None, sources=dict.fromkeys(copied, REGISTER))
