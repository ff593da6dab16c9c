"""Invalidates prefilled values: a draft keeps values from a registry only while it still has the answers that the
registry searched by. Otherwise a corrected number would leave the name of another person in the form."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.drafts import SavedDraft
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.domain import USED, Content
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import evidence
from services.cases.filing.drafts.domain import Draft
from services.cases.filing.drafts.evidence import REGISTER, RegistryLookup


def save_draft(
    tx: Transaction,
    draft_id: str,
    item: str | None,
    changes: dict[str, Any],
    base: int | None,
    is_strict: bool = False,
    sources: Mapping[str, str] | None = None,
    save: object = None,
) -> SavedDraft:
    """Save changed answers (`commands.save_draft`). If a registry has searched by one of them, also empty the fields
    that the registry has filled in. These fields are filled in again if the previous answers are restored, for example
    after a typing error.

    The result has these changes, too, so that open pages show them. Items without registries need no query for this.
    """
    saved = drafts.save_draft(tx, draft_id, item, changes, base, is_strict=is_strict, sources=sources, save=save)
    lookups = evidence.sources_for(tx, tx.item(saved["item"], saved["item_version"]))
    concerned = {document: lookup for document, lookup in lookups.items() if changes.keys() & set(lookup.keys)}
    if not concerned:
        return saved
    draft, existing = drafts.require_draft(tx, saved["id"]), evidence.evidence_of(tx, saved["id"])
    dependent: dict[str, Any] = {}
    for document, lookup in concerned.items():
        found, content = existing.get(document, (None, Content()))
        if found and found.status == USED and _has_changed(draft, lookup):
            dependent |= _dependent_changes(draft, lookup, content)
    if not dependent:
        return saved
    filled = {name: REGISTER for name, value in dependent.items() if value is not None}
    after = drafts.save_draft(tx, draft.id, None, dependent, None, sources=filled)
    return after | {"conflicts": saved["conflicts"], "changed": saved["changed"] | after["changed"]}


def _has_changed(draft: Draft, lookup: RegistryLookup) -> bool:
    """Return whether the last save has changed an answer by which the registry searches."""
    return any(name in draft.entries and draft.entries[name].revision == draft.revision for name in lookup.keys)


def _dependent_changes(draft: Draft, lookup: RegistryLookup, content: Content) -> dict[str, Any]:
    """Return the changes to the fields that a registry fills in. If the draft has the registry's search keys again,
    empty fields get the registry's values. Otherwise the fields that the registry has filled in get None."""
    if lookup.is_met_by(draft, content):
        from_registry = {
            name: content.fields[other] for name, other in lookup.answers.items() if other in content.fields
        }
        return {name: value for name, value in from_registry.items() if name not in draft.form}
    return {name: None for name in lookup.answers if draft.sources.get(name) == REGISTER}
