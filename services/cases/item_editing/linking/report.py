"""Reports the materials that lead applicants in a circle or into a dead end. It refuses and removes nothing."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import Final

from chassis.domain.responses.document_links import LinkedService, LinkReport, ReportedMaterial
from onehall.contracts.regions import is_competent
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.links.circles import find_circles
from services.cases.catalogue.links.questionable_names import is_committee_proof, is_discontinued
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.item_editing.linking.queries import decides_for_city, require_may_link

_MAX_SERVICES: Final = 20


def get_report(tx: Transaction) -> LinkReport:
    """A supervisor gets their own services, and each circle that passes through one of them."""
    require_may_link(tx.actor)
    items = [item for item in tx.catalogue.all() if not item.is_joint and "withdrawn" not in item.description]
    own = {
        item.code: item
        for item in items
        if decides_for_city(tx.actor) or is_competent(tx.actor, item.department, item.region)
    }
    asked_by = defaultdict(list)
    for item in sliced(own.values()):
        for document in item.documents:
            if document.source == "applicant":
                asked_by[document.name["zh-Hans"]].append(item)
    names = sorted(asked_by, key=lambda name: (-len(asked_by[name]), name))
    return {
        "circles": [
            [_view(need.document.name["zh-Hans"], [need.item]) for need in circle]
            for circle in find_circles(sliced(items))
            if any(need.item.code in own for need in circle)
        ],
        "discontinued": [_view(name, asked_by[name]) for name in names if is_discontinued(name)],
        "committee": [_view(name, asked_by[name]) for name in names if is_committee_proof(name)],
        "unlinked_results": sum(map(_has_unlinked_result, own.values())),
    }


def _has_unlinked_result(item: ServiceItem) -> bool:
    return "generated" in item.description and not (item.result and item.result.effect)


def _view(name: str, items: Sequence[ServiceItem]) -> ReportedMaterial:
    services = [LinkedService(code=item.code, name=item.name["zh-Hans"]) for item in items[:_MAX_SERVICES]]
    return {"name": name, "services": services, "service_count": len(items)}
