"""Saves the draft of a form, with optimistic locking, and takes it through its review."""

from __future__ import annotations

import re
import uuid
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from chassis.db import change_log
from chassis.domain.paper_forms.proposal import Proposal
from chassis.domain.responses.paper_forms import MAX_SERVICES, PaperFormView
from chassis.messaging import outbox
from onehall.contracts.errors import InvalidInput, NotPermitted, TextChanged
from onehall.contracts.events import ItemReviewEnded, ItemReviewWanted
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.paper_forms import layout_store
from services.cases.catalogue.paper_forms import store as form_store
from services.cases.core.handling import staffing
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access, draft_validation
from services.cases.item_editing import store as item_drafts
from services.cases.item_editing.paper_forms import blanks, proposals, publication, queries, store
from services.cases.item_editing.paper_forms.blanks import BlankFile, Use
from services.cases.item_editing.paper_forms.store import FormDraft, FormReview, StoredProposal
from services.cases.item_editing.review.commands import require_reason
from services.cases.item_editing.store import as_json
from services.cases.rules.validation import field_error


def save_form(tx: Transaction, file: str, revision: int, proposal: dict[str, Any]) -> PaperFormView:
    """Save a proposal, also one with problems."""
    access.require_editor(tx.actor)
    blank = _lock(tx, file)
    valid = proposals.require_savable(proposal)
    previous = blanks.load_proposal(tx, blank)
    # this comes before the revision, so that a request can be repeated if its response was lost
    if as_json(valid.model_dump(mode="json")) != as_json(previous):
        if blank.state == "submitted":
            raise draft_validation.refusal("submitted", file)
        _require_action(blank, "save", revision)
        draft = _edit(tx, blank.draft, valid)
        if blank.elsewhere:
            draft = replace(draft, districts=sorted({*draft.districts, *(use.district for use in blank.published)}))
        # the first proposal is the platform's, whoever has had the blank read
        _write(tx, draft if previous else replace(draft, authors=()), valid, previous)
    return queries.describe_form(tx, blanks.require_file(tx, file))


def mark_unreadable(tx: Transaction, file: str, revision: int, reason: str) -> None:
    """Questions that an earlier reading has given stay."""
    blank = _lock(tx, file)
    _require_action(blank, "save", revision)
    if not re.fullmatch("[a-z][a-z_-]{0,39}", reason):
        raise InvalidInput([field_error("/reason", "known", reason[:40])])
    if blank.state in ("unread", "unreadable"):
        store.save(tx.session, replace(blank.draft, unreadable=reason))


def review_form(
    tx: Transaction, file: str, action: str, revision: int, items: Sequence[str] = (), reason: str = ""
) -> PaperFormView:
    """Act on the revision that the actor has read. `items` are the services to submit, or to unpublish."""
    blank = _lock(tx, file)
    _require_action(blank, action, revision)
    draft = blank.draft
    match action:
        case "undo":
            earlier = Proposal.model_validate(store.load_previous(tx.session, draft))
            _write(tx, _edit(tx, draft, earlier), earlier)
        case "discard":
            store.close(tx.session, draft, FormReview())
        case "submit":
            _submit(tx, blank, _require_chosen(blank.uses, items))
        case "take-back":
            store.save(tx.session, replace(draft, status="draft", review=FormReview()))
        case "return":
            store.save(tx.session, replace(draft, status="draft", review=FormReview(reason=require_reason(reason))))
            _notify_authors(tx, draft, min(draft.review.documents), "returned")
        case "approve":
            _approve(tx, file)
        case "unpublish":
            _unpublish(tx, file, items)
        case _:
            raise NotPermitted("review_items")
    if blanks.list_files(tx, file):
        return queries.get_form(tx, file)
    # no service has the file any more, now that the form of a replaced blank is unpublished
    gone = replace(blank, uses=[replace(use, form_id=None) for use in blank.uses])
    return queries.describe_form(tx, gone) | {"services": [], "actions": []}


def _lock(tx: Transaction, file: str) -> BlankFile:
    draft = blanks.require_file(tx, file).draft
    item_drafts.lock(tx.session, f"{draft.department} {draft.file}")
    return blanks.require_file(tx, file)


def _require_action(blank: BlankFile, action: str, revision: int) -> None:
    if revision != blank.draft.revision:
        raise TextChanged("item", blank.draft.file, blank.draft.revision)
    if action not in blank.actions:
        raise NotPermitted("review_items")


def _require_chosen(uses: Sequence[Use], items: Sequence[str]) -> list[Use]:
    if not items:
        raise InvalidInput([field_error("/items", "required", True)])
    if len(set(items)) > MAX_SERVICES:
        raise InvalidInput([field_error("/items", "maxItems", MAX_SERVICES)])
    own = publication.group_by_item(uses)
    if not own.keys() >= set(items):
        raise InvalidInput([field_error("/items", "enum", sorted(own))])
    return [use for use in uses if use.item.code in items]


def _edit(tx: Transaction, draft: FormDraft, proposal: Proposal) -> FormDraft:
    return replace(
        draft,
        status="draft",
        unreadable="",
        questions=proposals.count_asked(proposal),
        doubts=len(proposal.doubts),
        authors=list(dict.fromkeys([*draft.authors, tx.actor.subject])),
        review=FormReview(reason=draft.review.reason),
    )


def _write(tx: Transaction, draft: FormDraft, proposal: Proposal, previous: StoredProposal | None = None) -> None:
    store.save(tx.session, draft)
    store.set_proposal(tx.session, draft, proposal.model_dump(mode="json"), previous)


def _submit(tx: Transaction, blank: BlankFile, chosen: Sequence[Use]) -> None:
    """Whoever submits has chosen the services, and so is an author."""
    proposal = Proposal.model_validate(blanks.load_proposal(tx, blank))
    if proposals.list_problems(proposal):
        return
    fit, refusals = publication.check(tx, chosen, proposals.make_form(proposal))
    review = FormReview(publication.group_by_item(fit), refusals)
    if not fit:
        store.save(tx.session, replace(blank.draft, review=review))
        return
    draft = replace(_edit(tx, blank.draft, proposal), status="submitted", review=review)
    _write(tx, draft, proposal)
    regions = {use.item.region for use in fit}
    for account in staffing.list_officers(tx.session, tx.places, str(tx.actor.department), regions):
        if account not in draft.authors:
            event = ItemReviewWanted(str(uuid.uuid4()), account, min(review.documents), draft.file)
            outbox.add(tx.session, event, sequence=1, actor=tx.actor)


def _approve(tx: Transaction, file: str) -> None:
    """Check again, because services and shared lists may have changed during the review."""
    catalogue_store.lock(tx.session)
    blank = blanks.require_file(tx, file)
    draft = blank.draft
    proposal = Proposal.model_validate(store.load_proposal(tx.session, draft))
    published: list[str] = []
    refusals: publication.Refusals = {}
    if not proposals.list_problems(proposal):
        published, refusals = _publish(tx, blank, proposal)
    review = FormReview(refusals={**draft.review.refusals, **refusals})
    for code in published:
        what = f"form {file[:12]} published as checked by {', '.join(draft.authors)}"
        change_log.record(tx.session, "item", code, what, tx.actor.subject)
    waiting = blank.correcting_districts - {use.district for use in blank.uses if use.item.code in published}
    if published and not waiting:
        store.close(tx.session, draft, review)
    else:
        store.save(tx.session, replace(draft, status="draft", review=review, districts=sorted(waiting)))
    if published:
        _notify_authors(tx, draft, min(published), "published")
    if failed := draft.review.documents.keys() - published:
        _notify_authors(tx, draft, min(failed), "failed")


def _publish(tx: Transaction, blank: BlankFile, proposal: Proposal) -> tuple[list[str], publication.Refusals]:
    form = proposals.make_form(proposal)
    fit, refusals = publication.check(tx, list(filter(blank.is_in_review, blank.uses)), form)
    layout_store.add_layout(tx.session, proposals.make_layout(proposal))
    form_id = form_store.add_form(tx.session, form, proposal)

    def link(places: list[form_store.Place]) -> None:
        form_store.link(tx.session, places, form_id, blank.draft.file, fit[0].file_name, tx.now)
        # the link of a material that was renamed has its successor now
        items = {place.item for place in places}
        form_store.unlink(tx.session, [use.place for use in blank.published if use.is_gone and use.item.code in items])

    refusals |= publication.publish(tx, fit, link)
    return [code for code in publication.group_by_item(fit) if code not in refusals], refusals


def _unpublish(tx: Transaction, file: str, items: Sequence[str]) -> None:
    """The questions become the draft again if no service keeps them, so that the editor's work is not lost."""
    catalogue_store.lock(tx.session)
    blank = blanks.require_file(tx, file)
    chosen = _require_chosen(blank.published, items)
    proposal = Proposal.model_validate(blanks.load_proposal(tx, blank))
    refusals = publication.publish(tx, chosen, lambda places: form_store.unlink(tx.session, places))
    for code in sorted(set(items) - refusals.keys()):
        change_log.record(tx.session, "item", code, f"form {file[:12]} taken back", tx.actor.subject)
    if blank.draft.status == "unchanged" and chosen == blank.published and not refusals:
        _write(tx, replace(_edit(tx, blank.draft, proposal), authors=()), proposal)
    else:
        store.save(tx.session, replace(blank.draft, review=replace(blank.draft.review, refusals=refusals)))


def _notify_authors(tx: Transaction, draft: FormDraft, item: str, outcome: str) -> None:
    for account in draft.authors:
        event = ItemReviewEnded(str(uuid.uuid4()), account, item, outcome, draft.file)
        outbox.add(tx.session, event, sequence=1, actor=tx.actor)
