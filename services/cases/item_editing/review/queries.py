"""Reads a draft for its review, and says what the reader may do with it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from chassis.domain.responses.item_editing import Problem
from chassis.domain.responses.item_review import (
    ChangedGuide,
    Comparison,
    Description,
    ItemReview,
    Names,
    ScheduledChange,
)
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.catalogue import imported_guide_store
from services.cases.catalogue.document_kinds import document_kinds_of
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.publishing import plan_edits
from services.cases.city.store import count_bookings_of
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access, queries, signing_exemptions
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import bundle_reviews, districts, scheduled_changes
from services.cases.item_editing.review.changed_answers import describe_changed_answers
from services.cases.item_editing.review.checks import has_errors
from services.cases.item_editing.review.domain import Review
from services.cases.item_editing.review.impact import impact_of
from services.cases.item_editing.store import as_json
from services.cases.item_editing.validation_errors import as_problems, problems_of


def require_readable(tx: Transaction, code: str) -> Draft:
    """Reviewers read this page also after the review, to learn how it has ended."""
    if not access.is_officer(tx.actor) or tx.actor.is_case_system:
        raise NotPermitted("review_items")
    draft = queries.find(tx, code)
    if not access.can_read(tx.actor, draft.source):
        raise NotFound("item", code)
    return draft


def list_actions(tx: Transaction, draft: Draft, published: Draft | None) -> list[str]:
    """Whoever acts must be competent in every region whose item would change."""
    before = published.source if published else None
    if draft.status == "unchanged" or not _is_permitted(access.require_may_change, tx.actor, before, draft.source):
        return []
    if draft.status == "draft":
        return ["submit"] if _is_permitted(access.require_editor, tx.actor) else []
    if tx.actor.subject in draft.authors:
        return ["take-back"]
    return ["approve", "return"] if draft.status == "submitted" else ["return"]


def list_scheduled_actions(tx: Transaction, change: Draft, draft: Draft) -> list[str]:
    """Any editor can make a stopped change the draft again, once there is no other."""
    if not _is_permitted(access.require_may_change, tx.actor, change.base, change.source):
        return []
    if Review.of(change).ended:
        return ["take-back"] if draft.status == "unchanged" and access.is_editor(tx.actor) else []
    return ["take-back"] if tx.actor.subject in change.authors else ["return"]


def get_review(tx: Transaction, code: str) -> ItemReview:
    """The check across items does not run here. Its last findings are stored with the review."""
    draft = require_readable(tx, code)
    is_changed = draft.status != "unchanged"
    published = queries.published(tx, draft.code) if is_changed else draft
    view, review = queries.view(tx, draft, check=is_changed), Review.of(draft)
    before = {code: tx.item(code, version) for code, version in published.base_versions.items()} if published else {}
    after, errors = _compile(tx, draft) if is_changed and not has_errors(view["problems"]) else ({}, [])
    is_outdated = published is not None and as_json(published.source) != as_json(draft.base)
    begun = {code: tx.item(code, version) for code, version in draft.base_versions.items()}
    companions = bundle_reviews.companions(tx, draft) if is_changed else []
    awaited = [each.department for each in companions if each.status != "approved"]
    awaited += [code for each in (draft, *companions) if is_changed for code in bundle_reviews.awaited(tx, each)]
    changes = scheduled_changes.list_changes(tx.session, draft.code)
    scheduled = [_describe_scheduled(tx, change, draft, published, before) for change in changes]
    problems = errors or list(review.problems) or view["problems"]
    if published and after:
        problems = [*problems, *scheduled_changes.list_warnings(draft, published, changes)]
    described = [item.description for item in (*before.values(), *after.values())]
    described += [comparison["after"] for change in scheduled for comparison in change["items"]]
    removed = districts.list_removed(draft, published)
    actions = list_actions(tx, draft, published)
    waived = signing_exemptions.list_waived(tx, before, after.values())
    if "approve" in actions and not signing_exemptions.can_waive(waived, tx.actor.subject, review.submitted_by):
        actions.remove("approve")
    return {
        "draft": view,
        "scheduled": scheduled,
        "removed_regions": [before[code].region for code in removed],
        "bookings": count_bookings_of(tx.session, removed).total(),
        "name": draft.source.get("name", draft.code),
        "may_edit": _is_permitted(access.require_editor, tx.actor),
        "actions": actions,
        "needs_signer": bool(waived),
        "problems": problems,
        "items": _comparisons(before, after),
        "meanwhile": _comparisons(begun, before) if is_outdated else [],
        "guide": _changed_guide(tx, draft.code),
        "names": names_in(tx, described),
        "impact": impact_of(tx, before, after) if before and after else None,
        "answers": describe_changed_answers(tx, draft.source, before, after),
        "publish_on": review.publish_on,
        "ended": review.ended,
        "reason": review.reason,
        "companions": [each.source.get("name", each.code) for each in companions],
        "awaited": sorted(set(awaited)),
    }


def _describe_scheduled(
    tx: Transaction, change: Draft, draft: Draft, published: Draft | None, before: Mapping[str, ServiceItem]
) -> ScheduledChange:
    review = Review.of(change)
    after: dict[str, ServiceItem] = {}
    problems = problems_of(change.source)
    if not has_errors(problems):
        after, problems = _compile(tx, change)
    return {
        "revision": change.revision,
        "publish_on": review.publish_on,
        "is_stopped": bool(review.ended),
        "reason": review.reason,
        "problems": [problem for problem in problems or review.problems if not problem["is_warning"]],
        "items": _comparisons(before, after),
        "removed_regions": [before[code].region for code in districts.list_removed(change, published)],
        "actions": list_scheduled_actions(tx, change, draft),
    }


def names_in(tx: Transaction, descriptions: Iterable[Description]) -> Names:
    written = as_json({"all": list(descriptions)})
    mentioned, items = set(written.split('"')), [each.description for each in tx.catalogue.all()]
    named = {**document_kinds_of(items), **{each["code"]: each for each in items}}
    named |= {each["result"]["code"]: each["result"] for each in items if "result" in each}
    return {code: each["name"] for code, each in named.items() if code in mentioned}


def _compile(tx: Transaction, draft: Draft) -> tuple[dict[str, ServiceItem], list[Problem]]:
    try:
        versions = plan_edits(tx.session, [draft.source]).versions
    except BrokenCatalogue as broken:
        return {}, as_problems(draft.source, broken.errors)
    return {code: tx.catalogue.handovers.apply(each.description) for code, each in versions.items()}, []


def _comparisons(before: Mapping[str, ServiceItem], after: Mapping[str, ServiceItem]) -> list[Comparison]:
    return [
        {"before": before[code].description if code in before else {}, "after": item.description}
        for code, item in after.items()
    ]


def _changed_guide(tx: Transaction, code: str) -> ChangedGuide | None:
    if (found := imported_guide_store.load_changed(tx.session, code)) is None:
        return None
    before, after = (compile_item(each, code, online=False) for each in (found.seen, found.newest))
    return {"before": before, "after": after, "digest": found.digest}


def _is_permitted(require: Callable[..., None], *arguments: Any) -> bool:
    try:
        require(*arguments)
    except NotPermitted:
        return False
    return True
