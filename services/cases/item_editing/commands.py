"""Saves, undoes and discards changes to a source, with optimistic locking."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from chassis.domain.responses.item_editing import ItemDraft, Source
from onehall.contracts.errors import TextChanged
from onehall.contracts.regions import is_competent
from services.cases.casework.standard_texts.commands import discard_texts
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import blank_form_store
from services.cases.item_editing import access, draft_validation, queries, store
from services.cases.item_editing.bundles.proposals import list_waiting, with_proposal
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.store import as_json
from services.cases.rules.validation import require_text

_MAX_FIELD: Final = 1000


def save_draft(tx: Transaction, code: str, source: Source, revision: int, field: str = "") -> ItemDraft:
    """Save a source, also one with errors. What one person types into one `field` is undone in one step."""
    draft = queries.require_own(tx, code, lock=True)
    # this comes before the revision, so that a request can be repeated if its response was lost
    if as_json(source) == as_json(draft.source):
        return queries.view(tx, draft)
    _require_revision(draft, revision)
    saved = write(tx, draft, source, require_text(field[:_MAX_FIELD], "/field", _MAX_FIELD) or "")
    # only a source that `write` accepts says whose it is, and the error rolls the transaction back
    access.require_may_change(tx.actor, draft.source, source)
    return queries.view(tx, saved)


def write(tx: Transaction, draft: Draft, source: Source, field: str = "") -> Draft:
    """Replace the source of a locked draft. The caller checks access."""
    _require_not_submitted(draft)
    draft_validation.require_savable(source, draft.source)
    _require_free_codes(tx, draft, source)
    saved = store_revision(tx, draft, with_proposal(tx, source), field)
    if not field or (draft.field, draft.saved_by) != (field, tx.actor.subject):
        store.push_history(tx.session, draft)
    return saved


def undo(tx: Transaction, code: str, revision: int) -> ItemDraft:
    draft = queries.require_own(tx, code, lock=True)
    _require_revision(draft, revision)
    if (earlier := store.pop_history(tx.session, draft.code)) is not None:
        access.require_may_change(tx.actor, draft.source, earlier)
        if as_json(earlier) == as_json(draft.base) and not store.has_history(tx.session, draft.code):
            _close(tx, draft)
        else:
            store_revision(tx, draft, earlier)
    return queries.view(tx, queries.find(tx, draft.code))


def discard(tx: Transaction, code: str, revision: int) -> None:
    draft = queries.require_own(tx, code, lock=True)
    if draft.status != "unchanged":
        _require_revision(draft, revision)
        access.require_may_change(tx.actor, draft.source, draft.base)
        _close(tx, draft)
        if draft.base is None and code not in tx.catalogue:
            blank_form_store.discard_all(tx.session, code, tx.now)
            discard_texts(tx, code)


def store_revision(tx: Transaction, draft: Draft, source: Source, field: str = "") -> Draft:
    saved = replace(
        draft,
        source=source,
        revision=draft.revision + 1,
        status="draft",
        authors=list(dict.fromkeys([*draft.authors, tx.actor.subject])),
        saved_by=tx.actor.subject,
        saved_at=tx.now,
        field=field,
    )
    store.save(tx.session, saved)
    return saved


def _close(tx: Transaction, draft: Draft) -> None:
    if list_waiting(tx, draft.source):
        raise draft_validation.refusal("awaited", draft.code)
    store.close(tx.session, draft.code)


def _require_not_submitted(draft: Draft) -> None:
    if draft.status in store.IN_REVIEW:
        raise draft_validation.refusal("submitted", draft.code)


def _require_revision(draft: Draft, revision: int) -> None:
    _require_not_submitted(draft)
    if revision != draft.revision:
        raise TextChanged("item", draft.code, draft.revision)


def _require_free_codes(tx: Transaction, draft: Draft, source: Source) -> None:
    """Nobody may replace another's item by naming its code in an override, or hide it by taking its official code."""
    before = split_by_region(draft.source)
    for code, own in split_by_region(source).items():
        official = str(own.get("official_code", ""))
        if official in tx.catalogue and official != before.get(code, {}).get("official_code"):
            holder = tx.catalogue.get(official)
            if not is_competent(tx.actor, holder.department, holder.region, holder.code):
                raise draft_validation.refusal("taken", official)
        if code in tx.catalogue:
            item = tx.catalogue.get(code)
            is_ours = code in draft.base_versions or item.description.get("service") == draft.code
            department = tx.catalogue.handovers.successors.current(own["department"], item.region, code)
            if not is_ours or (item.department, item.region) != (department, str(own["region"])):
                raise draft_validation.refusal("taken", code)
