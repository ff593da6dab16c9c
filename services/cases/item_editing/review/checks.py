"""Checks drafts against the whole catalogue: when they are submitted, approved and published."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence

from chassis.domain.responses.item_editing import Problem, Source
from services.cases.catalogue import backward_compatibility
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.in_memory import WITHDRAWN, ServiceItem
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.source import bundle_updates
from services.cases.catalogue.source.compiler import Description, split_by_region
from services.cases.catalogue.source.publishing import Plan, plan_edits
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.city.cross_region import office_gaps
from services.cases.core.handling import staffing
from services.cases.core.signing.rule import Requirement
from services.cases.core.transaction import Transaction
from services.cases.item_editing import queries, signing_exemptions
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import districts
from services.cases.item_editing.review.domain import Review
from services.cases.item_editing.store import as_json
from services.cases.item_editing.validation_errors import as_problems, problems_across


def basis_of(tx: Transaction, draft: Draft) -> str:
    """Opening and closing add versions, but leave the source, and so an approval, as it is."""
    published = queries.published(tx, draft.code)
    return digest(published.source if published else None)


def digest(source: Source | None) -> str:
    return hashlib.sha256(as_json(source).encode()).hexdigest()


def has_errors(problems: Sequence[Problem]) -> bool:
    return not all(each["is_warning"] for each in problems)


def check(tx: Transaction, drafts: Sequence[Draft]) -> tuple[Plan | None, list[Problem]]:
    """Return the plan that publishes these drafts, unless they have errors, and their errors and warnings. The
    catalogue must be locked."""
    # the catalogue in memory may be a moment behind
    published = {code: tx.item(code, version) for code, version in catalogue_store.list_published(tx.session)}
    sources = [each.source for each in drafts]
    removed = [code for draft in drafts for code in districts.list_removed(draft, queries.published(tx, draft.code))]
    descriptions = {code: item.description for code, item in published.items()}
    descriptions |= {code: descriptions[code] | {WITHDRAWN: {}, "online": False} for code in removed}
    if removed and (errors := list(districts.list_errors(drafts[0], removed, published))):
        return None, as_problems(sources[0], errors)
    links = link_store.load(tx.session, (code for source in sources for code in split_by_region(source)))
    found = problems_across(sources, list(descriptions.values()), links)
    problems = [each for of_source in found.values() for each in of_source]
    if has_errors(problems):
        return None, problems
    try:
        plan = plan_edits(tx.session, sources)
    except BrokenCatalogue as broken:
        return None, as_problems(sources[0], broken.errors)
    new = [each.description for each in plan.versions.values()]
    errors = [error for each in new for error in _errors_of_ownership(tx.catalogue.handovers.apply(each), published)]
    errors += [
        error for description in new for error in _errors_of_staffing(tx, tx.catalogue.handovers.apply(description))
    ]
    errors += office_gaps.list_errors(tx.places, _list_opened(tx, new, published))
    errors += bundle_updates.list_errors(tx.session, {item["code"]: item for item in new})
    for draft in drafts:
        if split_by_region(draft.source).keys() <= plan.skipped.keys():
            errors.append(item_error(draft.code, "", "edit-withdrawn"))
        elif draft.status != "draft" and Review.of(draft).basis not in ("", basis_of(tx, draft)):
            errors.append(item_error(draft.code, "", "edit-outdated"))
        elif draft.status == "approved" and not _is_signed(tx, draft, plan):
            errors.append(item_error(draft.code, "", "edit-signer"))
    if errors:
        return None, as_problems(sources[0], errors)
    warnings = as_problems(sources[0], backward_compatibility.array_warnings(tx.session, new, tx.now))
    return plan, [*problems, *(each | {"is_warning": True} for each in warnings)]


def list_waived(tx: Transaction, draft: Draft, plan: Plan) -> list[Requirement]:
    """Return the requirements of signing rules that the draft gets around."""
    before = {}
    after = []
    for code in split_by_region(draft.source):
        if version := plan.versions.get(code):
            after.append(tx.catalogue.handovers.apply(version.description))
        if code in plan.current:
            before[code] = tx.item(code, plan.current[code].version)
    return signing_exemptions.list_waived(tx, before, after)


def _is_signed(tx: Transaction, draft: Draft, plan: Plan) -> bool:
    """This runs at the publication, too, because a change that waits for its day may be older than the rule."""
    review = Review.of(draft)
    return signing_exemptions.can_waive(list_waived(tx, draft, plan), review.approved_by, review.submitted_by)


def _list_opened(tx: Transaction, new: Sequence[Description], published: dict[str, ServiceItem]) -> list[ServiceItem]:
    """Return the items that were not open in their authority's name. A correction of an open one is never held up."""
    opened = []
    for description in new:
        item = tx.catalogue.handovers.apply(description)
        before = published.get(item.code)
        if before is None or not before.is_online or before.authority != item.authority:
            opened.append(item)
    return opened


def _errors_of_staffing(tx: Transaction, item: ServiceItem) -> Iterator[ItemError]:
    for index, step in enumerate(item.procedure.steps.values()):
        department = item.procedure.department_of(step)
        if department != item.department and not staffing.has_officer(tx.session, tx.places, department, item.region):
            yield item_error(
                item.code, f"$.steps[{index}].department", "step-unstaffed", step=item.step_name(step.code)
            )


def _errors_of_ownership(item: ServiceItem, published: dict[str, ServiceItem]) -> Iterator[ItemError]:
    """Only operators let a department take over what is another's: an item, a kind of result, or an authority."""
    before = published.get(item.code, item)
    if (before.department, before.region) != (item.department, item.region):
        yield item_error(item.code, "$.code", "twice", code=item.code)
    kind = _result_of(item)
    issuers = {each.department for each in published.values() if kind and _result_of(each) == kind}
    if issuers and item.department not in issuers:
        yield item_error(item.code, "$.result.code", "edit-foreign")
    authorities = {each.authority for each in published.values() if each.department == item.department}
    if item.authority not in {item.department, *authorities}:
        yield item_error(item.code, "$.authority", "edit-foreign")


def _result_of(item: ServiceItem) -> str:
    return item.result.code if item.result else ""
