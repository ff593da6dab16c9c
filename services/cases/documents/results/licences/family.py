"""Which services belong to a result. Today's catalogue decides, so results from before a link have a family, too."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from chassis.domain.responses.items import FamilyService
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from onehall.contracts.questions.conditional_documents import form_of
from onehall.contracts.regions import nearest
from services.cases.catalogue import district_selection
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.documents.results.domain import Result

_ORDER = ("replaces", "renews", "ends", "issues")


class Issued(NamedTuple):
    """Where a certificate comes from, for lists that load no whole results."""

    paper: str
    item: str
    department: str
    region: str
    decision: str = "approved"


Origin = Result | Issued


def type_of(catalogue: Catalogue, result: Origin) -> str | None:
    """Return the type of the licence that a result is or grants, if that type has a family."""
    return catalogue.find_licence_type(result.paper, result.item) if result.decision == "approved" else None


def is_competent(catalogue: Catalogue, result: Origin, department: str, region: str, item: str) -> bool:
    """Return whether an office may act on a licence: its department has issued it or has that service today, and its
    region contains the licence's. It may also have taken over `item`, the service that acts, from such a department."""
    departments = {result.department}
    if result.item in catalogue:
        departments.add(catalogue.get(result.item).department)
    current = catalogue.handovers.successors.current
    departments |= {current(code, result.region, service) for code in departments for service in (result.item, item)}
    return current(department, region, item) in departments and nearest([region], result.region) is not None


def list_services(catalogue: Catalogue, result: Origin) -> list[FamilyService]:
    """Return the services and situations that replace, renew or end this licence."""
    return [service for service in _list_all(catalogue, result) if service["effect"] in ACTS_ON_HELD]


def find_renewal(catalogue: Catalogue, result: Origin) -> FamilyService | None:
    """Return the service that renews a licence. In a family without one, people apply for a new licence."""
    services = _list_all(catalogue, result)
    for effect in ("renews", "issues"):
        if found := [service for service in services if service["effect"] == effect]:
            return max(found, key=lambda service: (service["is_online"], service["code"] == result.item))
    return None


def find_renewal_item(catalogue: Catalogue, result: Origin) -> str | None:
    """Outside a family, a result is renewed by its own service. A change service renews nothing."""
    if service := find_renewal(catalogue, result):
        return service["code"]
    declared = catalogue.get(result.item).result if result.item in catalogue else None
    if declared and not declared.is_issuer:
        return None
    return result.item


def can_be_renewed(catalogue: Catalogue, result: Origin) -> bool:
    item = find_renewal_item(catalogue, result)
    return item is not None and not catalogue.is_closed(item)


def _list_all(catalogue: Catalogue, result: Origin) -> list[FamilyService]:
    competent = [
        item
        for item in catalogue.family_of(type_of(catalogue, result) or "")
        if not item.is_withdrawn and is_competent(catalogue, result, item.department, item.region, item.code)
    ]
    local = district_selection.one_of_each(catalogue, competent, result.region)
    services = [service for item in local for service in _split(item) if service["effect"] in _ORDER]
    # the general service has a shorter name than its special cases
    return sorted(
        services, key=lambda entry: (_ORDER.index(entry["effect"]), len(entry["name"]["zh-Hans"]), entry["code"])
    )


def _split(item: ServiceItem) -> Iterator[FamilyService]:
    """Yield the service, or each of its situations if they differ in their effects."""
    declared = item.result
    assert declared is not None  # noqa: S101 - it is in a family
    whole = FamilyService(
        code=item.code, name=item.name, effect=str(declared.effect), situation=None, is_online=item.is_online
    )
    question = form_of(item.description).questions.get(SITUATION) if len(declared.effects) > 1 else None
    if question is None:
        yield whole
        return
    for code in question.choices:
        name = question.schema.get("x-labels", {}).get(code, item.name)
        yield whole | {"name": name, "effect": str(declared.effect_for({SITUATION: code})), "situation": code}
