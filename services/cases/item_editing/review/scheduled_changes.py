"""Approved changes that wait for their day. They leave the item's draft, so that editors can make another change.

Whatever the editor publishes is merged into all changes that still wait, so that none of them undoes it.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict, replace

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.item_editing import Problem
from services.cases.catalogue.source.three_way_merge import merge
from services.cases.catalogue.validation.error_messages import localize
from services.cases.core.transaction import Transaction
from services.cases.item_editing import queries, store
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import checks
from services.cases.item_editing.review.domain import Review
from services.cases.item_editing.store import as_json
from services.cases.item_editing.validation_errors import problems_of

_LIST = text(
    "SELECT code, revision, source, base, base_versions, authors, review FROM item_scheduled_changes"
    " WHERE code = :code ORDER BY review ->> 'publish_on', revision"
)
_SAVE = text(
    """
    INSERT INTO item_scheduled_changes (code, revision, department, source, base, base_versions, authors, review)
    VALUES (:code, :revision, :department, :source, :base, :base_versions, :authors, :review)
    ON CONFLICT (code, revision) DO UPDATE SET source = excluded.source, base = excluded.base,
        base_versions = excluded.base_versions, review = excluded.review
    """
)
_DELETE = text("DELETE FROM item_scheduled_changes WHERE code = :code AND revision = :revision")


def list_changes(session: Session, code: str) -> list[Draft]:
    """Return them in the order of their days. One whose review has `ended` is stopped."""
    return [Draft(**row._mapping, status="approved") for row in session.execute(_LIST, {"code": code})]


def add(tx: Transaction, draft: Draft, published: Draft) -> None:
    """The change is what its reviewer has read: the difference to the published source."""
    _save(tx.session, replace(draft, base=published.source, base_versions=published.base_versions))
    store.close(tx.session, draft.code)


def remove(session: Session, change: Draft) -> None:
    session.execute(_DELETE, {"code": change.code, "revision": change.revision})


def stop(tx: Transaction, change: Draft, review: Review) -> None:
    """Make the change the draft again. If somebody works on another draft, it waits here until that is finished."""
    if store.load(tx.session, change.code):
        _save(tx.session, replace(change, review=asdict(review)))
        return
    remove(tx.session, change)
    revision = store.get_revision(tx.session, change.code) + 1
    review = replace(review, revision=revision, approved_by="")
    store.save(tx.session, replace(change, revision=revision, status="draft", saved_at=tx.now, review=asdict(review)))


def follow_publication(tx: Transaction, before: Draft) -> None:
    """Merge what has just replaced this published source into the item's scheduled changes and its draft."""
    after = queries.published(tx, before.code) or before
    for change in list_changes(tx.session, before.code):
        _save(tx.session, _rebase(change, before, after, change.revision))
    if draft := store.load(tx.session, before.code):
        # this clears its undo history, whose states lack the publication
        store.close(tx.session, draft.code)
        store.save(tx.session, _rebase(draft, before, after, draft.revision + 1))


def list_warnings(draft: Draft, published: Draft, changes: list[Draft]) -> Iterator[Problem]:
    """Yield what a scheduled change will overwrite of the draft, and whether both cannot hold together."""
    for change in changes:
        review = Review.of(change)
        if review.ended:
            continue
        merged = merge(published.source, draft.source, change.source)
        found = [(keys, "scheduled-overlap") for keys in merged.conflicts]
        if checks.has_errors(problems_of(merged.source)):
            found.append(((), "scheduled-broken"))
        for keys, message in found:
            yield Problem(
                keys=list(keys), message=dict(localize(message, day=review.publish_on)), is_warning=True, circle=[]
            )


def _rebase(draft: Draft, before: Draft, after: Draft, revision: int) -> Draft:
    """A draft that has missed an import or a file stays outdated."""
    review = replace(Review.of(draft), revision=revision)
    if review.basis == checks.digest(before.source):
        review = replace(review, basis=checks.digest(after.source))
    if as_json(draft.base) == as_json(before.source):
        draft = replace(draft, base=after.source, base_versions=after.base_versions)
    source = merge(before.source, after.source, draft.source).source
    return replace(draft, source=source, revision=revision, review=asdict(review), field="")


def _save(session: Session, change: Draft) -> None:
    values = {
        "code": change.code,
        "revision": change.revision,
        "department": change.department,
        "authors": change.authors,
    }
    values |= {name: as_json(getattr(change, name)) for name in ("source", "base", "base_versions", "review")}
    session.execute(_SAVE, values)
