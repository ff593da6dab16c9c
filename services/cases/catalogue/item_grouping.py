"""Folds the items of a list into cards, and counts them. The siblings of a service are one entry, and the variants of a
main item (核发, 变更, 注销) share a card."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.cases.catalogue.district_selection import candidates
from services.cases.catalogue.in_memory import Catalogue, Filter, ServiceItem

AUDIENCES = ("individual", "organisation")


@dataclass(frozen=True, slots=True)
class Folding:
    """How a page wants its list. `variants` folds these into one card, and `main_item` lists only those of the main
    item with this Chinese name."""

    district: str = ""
    variants: bool = False
    main_item: str = ""


class Selection:
    """The found items that match a filter. Without a `folding`, each item is a service and a card of its own.

    A service matches if the district's own item does. If the district has none, any of its siblings may match.
    Cards are for people, so on them a service of another site is online.
    """

    def __init__(
        self, catalogue: Catalogue, items: Sequence[ServiceItem], filters: Filter, folding: Folding | None
    ) -> None:
        self._filters, self._folding = filters, folding
        self._services = _services(catalogue, items, folding) if folding else [(item,) for item in items]
        self.found = [each[0] for each in self._matching(filters)]

    @cached_property
    def cards(self) -> Sequence[Sequence[ServiceItem]]:
        """A card stands where its best item would."""
        if self._folding is None or not self._folding.variants:
            return [(item,) for item in self.found]
        cards = dict[Hashable, list[ServiceItem]]()
        for item in self.found:
            main_item = _main_item_of(item)
            cards.setdefault((item.department, main_item) if main_item else item.code, []).append(item)
        return list(cards.values())

    @cached_property
    def facets(self) -> dict[str, Counter[str]]:
        """How many services each value of each filter would leave. Only the other filters limit these numbers."""
        filters = self._filters
        return {
            "department": self._count(replace(filters, department=None), lambda item: (item.department,)),
            "kind": self._count(replace(filters, kind=None), lambda item: (item.kind,)),
            "audience": self._count(replace(filters, audience=None), _audiences_of),
            "online": self._count(replace(filters, online=None), self._list_online),
        }

    def _list_online(self, item: ServiceItem) -> Iterable[str]:
        is_online = item.is_remote_anywhere if self._folding else item.is_remote
        return ("yes",) if is_online else ()

    def _count(self, filters: Filter, values_of: Callable[[ServiceItem], Iterable[str]]) -> Counter[str]:
        distinct = ({value for item in each for value in values_of(item)} for each in self._matching(filters))
        return Counter(value for values in distinct for value in values)

    def _matching(self, filters: Filter) -> Sequence[Sequence[ServiceItem]]:
        if filters == Filter():
            return self._services
        filters = replace(filters, counts_other_sites=self._folding is not None)
        return [items for each in self._services if (items := list(filter(filters.matches, each)))]


def _services(catalogue: Catalogue, items: Iterable[ServiceItem], folding: Folding) -> Sequence[Sequence[ServiceItem]]:
    distinct = dict[ServiceItem, list[ServiceItem]]()
    for item in items:
        distinct.setdefault(catalogue.siblings(item)[0], []).append(item)
    services = [candidates(siblings, folding.district) for siblings in distinct.values()]
    return [each for each in services if not folding.main_item or folding.main_item in map(_main_item_of, each)]


def _main_item_of(item: ServiceItem) -> str | None:
    """An item with a form of its own keeps its card, where its summary has room."""
    if item.is_online and not item.is_generated:
        return None
    return str(item.description.get("main_item", item.name)["zh-Hans"])


def _audiences_of(item: ServiceItem) -> Iterable[str]:
    return AUDIENCES if (audience := item.description["audience"]) == "any" else (audience,)
