"""Submits, returns, approves and publishes drafts.

Each command locks the catalogue before any draft, so two that touch the same drafts cannot deadlock.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import date
from typing import Final

from chassis.db import change_log, job_scheduler
from chassis.domain.responses.item_editing import Problem, Status
from chassis.domain.responses.item_review import MAX_DAYS_AHEAD, MAX_REASON
from chassis.domain.working_days import day_of, start_of
from chassis.messaging import outbox
from onehall.contracts import typed
from onehall.contracts.errors import InvalidInput, NotPermitted, TextChanged
from onehall.contracts.events import ItemReviewEnded, ItemReviewWanted
from services.cases.catalogue import imported_guide_store
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.core.handling import staffing
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access, queries, signing_exemptions
from services.cases.item_editing import store as drafts
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import bundle_reviews, checks, districts, scheduled_changes
from services.cases.item_editing.review.domain import Review
from services.cases.item_editing.review.queries import list_actions, list_scheduled_actions, require_readable
from services.cases.item_editing.validation_errors import as_problems
from services.cases.rules.validation import field_error, require_text

PUBLISH: Final = "item.publish"
_STATUSES: Final = {"submit": ("draft",), "approve": ("submitted",)}


def review_draft(tx: Transaction, code: str, action: str, revision: int, day: str = "", reason: str = "") -> Status:
    """Act on the revision that the actor has read, and return the draft's new status. A draft that fails its check is
    a `draft` again, and its review has the problems."""
    code = require_readable(tx, code).code
    catalogue_store.lock(tx.session)
    drafts.lock(tx.session, code)
    draft = queries.find(tx, code)
    for change in scheduled_changes.list_changes(tx.session, code):
        if change.revision == revision:
            _stop(tx, change, draft, action, reason)
            return queries.find(tx, code).status
    if revision != draft.revision or draft.status not in _STATUSES.get(action, drafts.IN_REVIEW):
        raise TextChanged("item", code, draft.revision)
    if action not in list_actions(tx, draft, queries.published(tx, code)):
        raise NotPermitted("review_items")
    match action:
        case "submit":
            _submit(tx, draft, _require_day(tx, day))
        case "approve":
            _approve(tx, draft, _require_day(tx, day))
        case "return":
            send_back(tx, draft, reason)
        case _:
            for each in bundle_reviews.origins(tx, draft):
                drafts.set_status(tx.session, each.code, "draft")
                bundle_reviews.update_bundles(tx, each)
    if any(change.revision == revision for change in scheduled_changes.list_changes(tx.session, code)):
        return "approved"
    stored = drafts.load(tx.session, code)
    return stored.status if stored else "unchanged"


def send_back(tx: Transaction, draft: Draft, reason: str) -> None:
    cleaned = require_reason(reason)
    for each in bundle_reviews.origins(tx, draft):
        _end(tx, each, "returned", reason=cleaned)
        bundle_reviews.update_bundles(tx, each)


def publish_if_ready(tx: Transaction, code: str) -> None:
    """Check an approved draft again. Publish it with its companions if all are approved, agreed to and due."""
    catalogue_store.lock(tx.session)
    drafts.lock(tx.session, code)
    draft = drafts.load(tx.session, code)
    if draft is None or draft.status != "approved":
        return
    for each in bundle_reviews.companions(tx, draft):
        drafts.lock(tx.session, each.code)
    group = [draft, *bundle_reviews.companions(tx, draft)]
    plan, problems = checks.check(tx, group)
    if plan is not None:
        if not all(_is_ready(tx, each) for each in group):
            _schedule(tx, group)
            return
        problems = _publish(tx, group, plan)
    if problems:
        for each in (each for each in group if each.status == "approved"):
            _end(tx, each, "failed", problems=problems)
        for each in group:
            bundle_reviews.update_bundles(tx, each)


def publish_due(tx: Transaction, code: str) -> None:
    """Check and publish the changes of an item whose day has come."""
    catalogue_store.lock(tx.session)
    drafts.lock(tx.session, code)
    while change := _find_due(tx, code):
        plan, problems = checks.check(tx, [change])
        if plan is not None:
            problems = _publish(tx, [change], plan)
        if problems:
            review = replace(Review.of(change), ended="failed", problems=problems)
            scheduled_changes.stop(tx, change, review)
            _notify(tx, change, review, "failed")
    publish_if_ready(tx, code)


def _find_due(tx: Transaction, code: str) -> Draft | None:
    changes = scheduled_changes.list_changes(tx.session, code)
    return next((change for change in changes if not Review.of(change).ended and _is_ready(tx, change)), None)


def _schedule(tx: Transaction, group: Sequence[Draft]) -> None:
    """Free the draft if it waits only for its day. Drafts that are published together have to stay as they are."""
    draft, *companions = group
    published = queries.published(tx, draft.code)
    if companions or published is None or bundle_reviews.awaited(tx, draft):
        return
    scheduled_changes.add(tx, draft, published)


def _publish(tx: Transaction, group: Sequence[Draft], plan: publishing.Plan) -> list[Problem]:
    """Publish checked drafts, or return why a district cannot be withdrawn or restored."""
    replaced = [(draft, published) for draft in group if (published := queries.published(tx, draft.code))]
    try:
        with tx.session.begin_nested():
            for draft, published in replaced:
                districts.restore_added(tx, draft, published, Review.of(draft).approved_by)
            publishing.apply(tx.session, plan, tx.now)
            for draft, published in replaced:
                districts.withdraw_removed(tx, draft, published, Review.of(draft).approved_by)
    except BrokenCatalogue as broken:
        return as_problems(group[0].source, broken.errors)
    for draft in group:
        review = Review.of(draft)
        what = f"published as edited by {', '.join(draft.authors)}"
        change_log.record(tx.session, "item", draft.code, what, review.approved_by or tx.actor.subject)
        if draft.revision == drafts.get_revision(tx.session, draft.code):
            drafts.close(tx.session, draft.code)
        else:
            scheduled_changes.remove(tx.session, draft)
        _notify(tx, draft, review, "published")
    for _, published in replaced:
        scheduled_changes.follow_publication(tx, published)
    return []


def _stop(tx: Transaction, change: Draft, draft: Draft, action: str, reason: str) -> None:
    if action not in ("return", "take-back"):
        raise TextChanged("item", draft.code, draft.revision)
    if action not in list_scheduled_actions(tx, change, draft):
        raise NotPermitted("review_items")
    review = Review.of(change)
    if action == "return":
        review = replace(review, ended="returned", reason=require_reason(reason))
        _notify(tx, change, review, "returned")
    scheduled_changes.stop(tx, change, replace(review, ended=review.ended or "taken-back"))


def require_reason(reason: str) -> str:
    if not (cleaned := require_text(reason, "/reason", MAX_REASON)):
        raise InvalidInput([field_error("/reason", "required", True)])
    return cleaned


def mark_guide_seen(tx: Transaction, code: str, digest: str) -> None:
    imported_guide_store.mark_seen(
        tx.session, queries.require_own(tx, code).code, require_text(digest, "/digest", 32) or ""
    )


def _submit(tx: Transaction, draft: Draft, day: str) -> None:
    draft = bundle_reviews.refreshed(tx, draft)
    with tx.session.begin_nested() as proposals:
        drafts.set_status(tx.session, draft.code, "submitted")
        bundle_reviews.update_bundles(tx, draft)
        plan, problems = checks.check(tx, [draft, *bundle_reviews.companions(tx, draft)])
        if plan is not None and _lacks_common_signer(tx, draft, plan):
            plan = None
            problems = as_problems(draft.source, [item_error(draft.code, "", "edit-signers-differ")])
        if plan is None:
            proposals.rollback()
    review = Review(draft.revision, checks.basis_of(tx, draft), tx.actor.subject, publish_on=day, problems=problems)
    review = replace(review, awaited=bundle_reviews.list_to_agree(tx, draft))
    drafts.set_status(tx.session, draft.code, "submitted" if plan else "draft", asdict(review))
    if plan:
        waiting = [companion for companion in bundle_reviews.companions(tx, draft) if companion.status == "submitted"]
        for submitted in (draft, *waiting):
            _notify_reviewers(tx, submitted, plan)


def _notify_reviewers(tx: Transaction, draft: Draft, plan: publishing.Plan) -> None:
    for account in _list_reviewers(tx, draft, plan):
        if account != tx.actor.subject:
            outbox.add(tx.session, ItemReviewWanted(str(uuid.uuid4()), account, draft.code), sequence=1, actor=tx.actor)


def _lacks_common_signer(tx: Transaction, draft: Draft, plan: publishing.Plan) -> bool:
    """A draft has one approval. It would wait for ever if nobody may give that for all the districts it changes."""
    if len(set(_list_changed_regions(tx, draft))) == 1 or not checks.list_waived(tx, draft, plan):
        return False
    return not _list_reviewers(tx, draft, plan)


def _list_reviewers(tx: Transaction, draft: Draft, plan: publishing.Plan) -> list[str]:
    """Return who may approve the draft that the actor submits."""
    regions = _list_changed_regions(tx, draft)
    code = next(
        (code for code, item in split_by_region(draft.source).items() if str(item["region"]) == regions[0]), draft.code
    )
    department = tx.places.successors.current(draft.department, regions[0], code)
    waived = checks.list_waived(tx, draft, plan)
    reviewers = []
    for account in staffing.list_officers(tx.session, tx.places, department, regions):
        is_entitled = signing_exemptions.can_waive(waived, account, tx.actor.subject)
        if is_entitled and account not in draft.authors:
            reviewers.append(account)
    return reviewers


def _list_changed_regions(tx: Transaction, draft: Draft) -> list[str]:
    published = queries.published(tx, draft.code)
    return access.list_changed_regions(published.source if published else None, draft.source)


def _approve(tx: Transaction, draft: Draft, day: str) -> None:
    review = Review.of(draft)
    basis = review.basis or checks.basis_of(tx, draft)
    review = replace(review, basis=basis, approved_by=tx.actor.subject, publish_on=day)
    drafts.set_status(tx.session, draft.code, "approved", asdict(review))
    if day:
        # it is never cancelled: if the approval has ended by then, the job finds nothing to do
        due_at = start_of(date.fromisoformat(day))
        job_scheduler.at(tx.session, due_at, PUBLISH, f"{draft.code} {day}", {"code": draft.code})
    publish_if_ready(tx, draft.code)


def _is_ready(tx: Transaction, draft: Draft) -> bool:
    is_due = Review.of(draft).publish_on <= day_of(tx.now).isoformat()
    return draft.status == "approved" and is_due and not bundle_reviews.awaited(tx, draft)


def _end(tx: Transaction, draft: Draft, outcome: str, *, reason: str = "", problems: Sequence[Problem] = ()) -> None:
    review = replace(Review.of(draft), ended=outcome, reason=reason, problems=problems)
    drafts.set_status(tx.session, draft.code, "draft", asdict(review))
    _notify(tx, draft, review, outcome)


def _notify(tx: Transaction, draft: Draft, review: Review, outcome: str) -> None:
    for account in dict.fromkeys([*draft.authors, review.submitted_by, review.approved_by]):
        if account and account != tx.actor.subject:
            event = ItemReviewEnded(str(uuid.uuid4()), account, draft.code, outcome)
            outbox.add(tx.session, event, sequence=1, actor=tx.actor)


def _require_day(tx: Transaction, written: str) -> str:
    """Return an empty text for no day and for today, which both mean now."""
    if not written:
        return ""
    day, today = date.fromisoformat(typed.day(written) or "0001-01-01"), day_of(tx.now)
    if not 0 <= (day - today).days <= MAX_DAYS_AHEAD:
        raise InvalidInput([field_error("/day", "range", MAX_DAYS_AHEAD)])
    return day.isoformat() if day > today else ""
