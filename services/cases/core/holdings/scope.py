"""The services whose cases count together: a benefit in all districts, or a family of licences."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final
from weakref import WeakKeyDictionary

from services.cases.catalogue.district_selection import list_names, with_withdrawn
from services.cases.catalogue.family_proposals import is_named_as_payment, seems_to_license
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.item_result import OncePer
from services.cases.catalogue.stakes import Stake, find_stake


@dataclass(frozen=True, slots=True)
class Scope:
    """What one district says is at stake holds for all, because editors confirm their services one by one."""

    items: tuple[ServiceItem, ...]
    pays: bool
    is_indexed: bool
    """Whether it pays, licenses or takes lists. Other cases are found only by their account and company."""
    is_unknown: bool = False
    """Nobody has said what it does, so an officer may enter an amount. Only cases that say for whom they are, or
    that got an amount, have hashes."""
    is_listed: bool = False

    @property
    def codes(self) -> list[str]:
        return [item.code for item in self.items]

    @property
    def compares_payments(self) -> bool:
        return self.pays or self.is_unknown or self.is_listed


_SCOPES: Final[WeakKeyDictionary[Catalogue, dict[str, Scope]]] = WeakKeyDictionary()
_BY_NAMES: Final[WeakKeyDictionary[Catalogue, dict[tuple[str, str], list[ServiceItem]]]] = WeakKeyDictionary()


def find_scope(catalogue: Catalogue, code: str) -> Scope:
    """The scope is empty for an item that another replica has just published."""
    if code not in catalogue:
        return Scope((), pays=False, is_indexed=False)
    scopes = _SCOPES.setdefault(catalogue, {})
    if code not in scopes:
        service = _list_same_service(catalogue, [catalogue.get(code)])
        types = dict.fromkeys(item.result.code for item in service if item.result)
        family = [member for document_type in types for member in catalogue.family_of(document_type)]
        family += _list_same_benefit(catalogue, service)
        family += _list_same_death_benefit(catalogue, service)
        items = tuple(dict.fromkeys([*service, *_list_same_service(catalogue, family)]))
        stakes = {find_stake(item) for item in items}
        is_listed = any(item.automatic and item.automatic.is_listed for item in items)
        is_indexed = is_listed or any(stake.pays_or_licenses for stake in stakes)
        is_unknown = not is_indexed and find_stake(catalogue.get(code)) is Stake.UNKNOWN
        scopes[code] = Scope(items, Stake.PAYS in stakes, is_indexed, is_unknown, is_listed)
    return scopes[code]


def is_payment(catalogue: Catalogue, version: ServiceItem) -> bool:
    """Return whether an approval under this version of an item pays. An editor may have said so only later."""
    return find_stake(version) is Stake.PAYS or find_scope(catalogue, version.code).pays


def find_once_per(catalogue: Catalogue, code: str) -> OncePer | None:
    """The published version says what is paid only once, also for the cases of earlier versions."""
    result = catalogue.get(code).result if code in catalogue else None
    return result.once_per if result else None


def may_pay(catalogue: Catalogue, item: ServiceItem) -> bool:
    """Return whether a service pays, or is proposed as paying while no editor has said what it does. A proposal is a
    guess, so use this only for what a page offers."""
    if is_payment(catalogue, item):
        return True
    current = catalogue.get(item.code) if item.code in catalogue else item
    return find_stake(current) is Stake.UNKNOWN and is_named_as_payment(current.name["zh-Hans"])


def is_effect_proposed(catalogue: Catalogue, code: str) -> bool:
    """Return whether a service seems to pay or to act on a licence, while nobody has confirmed what it does. One that
    counts as a payment by its kind, or issues a certificate of its own, has all its checks already."""
    if code not in catalogue:
        return False
    item = catalogue.get(code)
    if item.result and (item.result.effects or item.result.form != "decision"):
        return False
    if is_payment(catalogue, item):
        return False
    name = item.name["zh-Hans"]
    main_item = item.description.get("main_item", {}).get("zh-Hans", "")
    result = item.description.get("result", {}).get("name", {}).get("zh-Hans", "")
    if result == defaults()["texts"]["decision"]["zh-Hans"]:
        # its guide names none
        result = ""
    return is_named_as_payment(name) or seems_to_license(name, main_item, result)


def _list_same_service(catalogue: Catalogue, items: Iterable[ServiceItem]) -> list[ServiceItem]:
    """Add the items of other districts, and those that were withdrawn and published again under another code."""
    found: dict[ServiceItem, None] = {}
    for item in items:
        if item not in found:
            for current in filter(None, (item, catalogue.successor_of(item))):
                found |= dict.fromkeys([*with_withdrawn(catalogue, current.code), *_list_namesakes(catalogue, current)])
    names = {(item.name["zh-Hans"], item.department) for item in found}
    predecessors = [
        item
        for item in catalogue.withdrawn
        if (item.name["zh-Hans"], item.department) in names or catalogue.successor_of(item) in found
    ]
    return list(found | dict.fromkeys(predecessors))


def _list_same_benefit(catalogue: Catalogue, items: Iterable[ServiceItem]) -> list[ServiceItem]:
    """Lists have one benefit under several names, such as 遗属待遇申领 and 丧葬补助金和抚恤金申领."""
    benefits = {item.result.benefit for item in items if item.result} - {None}
    if not benefits:
        return []
    return [other for other in catalogue.all() if other.result and other.result.benefit in benefits]


def _list_same_death_benefit(catalogue: Catalogue, items: Iterable[ServiceItem]) -> list[ServiceItem]:
    """Items that name no `benefit` pay the same one if they give the same result for a death."""
    results = {_name_death_benefit(item) for item in items} - {None}
    if not results:
        return []
    return [other for other in catalogue.all() if _name_death_benefit(other) in results]


def _name_death_benefit(item: ServiceItem) -> str | None:
    """Return the name of the result if the service pays only for a death."""
    if item.relations != {"deceased"} or find_stake(item) is not Stake.PAYS:
        return None
    result = item.description.get("result", {})
    return str(result["name"]["zh-Hans"]) if result.get("name_is_title") else None


def _list_namesakes(catalogue: Catalogue, item: ServiceItem) -> list[ServiceItem]:
    """If a district has listed a service twice, its items have no siblings in any district, but are still one benefit.
    Only two departments of one district show that a name stands for several."""
    if catalogue not in _BY_NAMES:
        by_names = defaultdict(list)
        for other in catalogue.all():
            by_names[list_names(other)].append(other)
        _BY_NAMES[catalogue] = by_names
    namesakes = _BY_NAMES[catalogue].get(list_names(item), [])
    offices = {(other.region, other.department) for other in namesakes}
    is_one_service = len(offices) == len({region for region, _ in offices})
    return [other for other in namesakes if is_one_service or other.department == item.department]
