"""Ties the reviews of bundles and of their parts together. The caller has locked the catalogue for any change."""

from __future__ import annotations

from dataclasses import asdict, replace
from typing import Any

from chassis.domain.responses.item_editing import Source
from onehall.contracts.questions import Form
from services.cases.catalogue.question_meaning import list_changed
from services.cases.catalogue.source.compiler import compile_source
from services.cases.core.transaction import Transaction
from services.cases.item_editing import commands, queries, store
from services.cases.item_editing.bundles import proposals
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import checks
from services.cases.item_editing.review.domain import Review


def refreshed(tx: Transaction, draft: Draft) -> Draft:
    """Return the draft with the form that its parts need today, if it is a bundle's."""
    source = proposals.with_proposal(tx, draft.source)
    return draft if source == draft.source else commands.write(tx, draft, source)


def update_bundles(tx: Transaction, part: Draft) -> None:
    """Propose what a part's draft needs in its bundles when its review begins, and remove that when the review ends."""
    for code in sorted({queries.find(tx, each["code"]).code for each in proposals.list_broken(tx, part)}):
        store.lock(tx.session, code)
        bundle = queries.find(tx, code)
        is_untouched = bundle.status == "unchanged" or Review.of(bundle).is_proposal
        if is_untouched and not proposals.list_waiting(tx, bundle.source):
            store.close(tx.session, code)
        elif is_untouched or proposals.with_proposal(tx, bundle.source) != bundle.source:
            _propose(tx, bundle, part, is_untouched=is_untouched)


def _propose(tx: Transaction, bundle: Draft, part: Draft, *, is_untouched: bool) -> None:
    """Work in progress stays with its editors. Anything else is reviewed, also if it was approved before."""
    source = proposals.with_new_wording(tx, bundle.base) if is_untouched and bundle.base else bundle.source
    saved = commands.write(tx, replace(bundle, status="draft"), source)
    if is_untouched or bundle.status in store.IN_REVIEW:
        basis = Review.of(bundle).basis or checks.basis_of(tx, bundle)
        review = replace(
            Review.of(bundle), revision=saved.revision, basis=basis, approved_by="", is_proposal=is_untouched
        )
        # the proposal is the work of the part's authors, so they cannot approve it
        authors = [*bundle.authors, *(part.authors if part.department == bundle.department else ())]
        store.save(tx.session, replace(saved, status="submitted", authors=authors, review=asdict(review)))


def origins(tx: Transaction, draft: Draft) -> list[Draft]:
    """Return the drafts whose review ends if this one is refused. A proposal stands for the parts that need it."""
    return (proposals.list_waiting(tx, draft.source) if Review.of(draft).is_proposal else []) or [draft]


def companions(tx: Transaction, draft: Draft) -> list[Draft]:
    """Return the other drafts that are checked with this one, and published with it once all are approved."""
    group = [draft]
    for member in group:
        bundles = [queries.find(tx, each["code"]) for each in proposals.list_broken(tx, member)]
        for each in (*bundles, *proposals.list_waiting(tx, member.source)):
            group += [] if any(each.code == other.code for other in group) else [each]
    return group[1:]


def awaited(tx: Transaction, draft: Draft) -> list[str]:
    """Return the departments that have yet to agree."""
    codes = Review.of(draft).awaited if draft.status in store.IN_REVIEW else list_to_agree(tx, draft)
    return [each["department"] for each in proposals.load_published(tx, codes).values()]


def list_to_agree(tx: Transaction, draft: Draft) -> list[str]:
    """Return the parts of other offices that are new in a bundle, or whose place in it has changed. What only follows
    from a part's own change needs no agreement."""
    if not (items := proposals.load_parts(tx, draft.source)):
        return []
    published = queries.published(tx, draft.code)
    followed = proposals.with_proposal(tx, proposals.with_new_wording(tx, published.source)) if published else None
    before = _entries(tx, followed) if followed else []
    new_meanings = _list_new_meanings(followed, draft.source) if followed else set()
    changed = [
        (office, part)
        for office, part in _entries(tx, draft.source)
        if (office, part) not in before or not new_meanings.isdisjoint(part["fields"].values())
    ]
    current = tx.catalogue.handovers.successors.current
    offices = {
        code: (current(item["department"], item["region"], code), item["region"]) for code, item in items.items()
    }
    return sorted({part["item"] for office, part in changed if offices.get(part["item"], office) != office})


def _list_new_meanings(before: Source, after: Source) -> set[str]:
    """Return the bundle's own questions that its editors have changed. The parts' officers read their own words."""
    old = {item["code"]: Form.of(item).questions for item in compile_source(before, online=True)}
    names: set[str] = set()
    for item in compile_source(after, online=True):
        proposed = after.get("proposed", {}).get(item["region"], {}).get("properties", {})
        changed = list_changed(old.get(item["code"], {}), Form.of(item).questions)
        names.update(name for name in changed if "x-title" not in proposed.get(name, {}))
    return names


def _entries(tx: Transaction, source: Source) -> list[tuple[tuple[str, str], dict[str, Any]]]:
    items = [tx.catalogue.handovers.apply(item).description for item in compile_source(source, online=True)]
    return [((each["department"], each["region"]), part) for each in items for part in each.get("parts", ())]
