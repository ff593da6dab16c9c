"""The catalogue in memory. This module uses no database."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field
from functools import cached_property
from itertools import takewhile
from types import MappingProxyType
from typing import Any

from chassis.domain.service_referrals import ServiceReferral
from onehall.contracts.city import ListEntry
from onehall.contracts.errors import ItemNotOnline, NotFound
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.document_kinds import DocumentKinds, document_kinds_of
from services.cases.catalogue.handovers import Handovers
from services.cases.catalogue.item_result import ACTS_ON_HELD, GIVES_DOCUMENT
from services.cases.catalogue.popularity_estimate import need_of, rarity_of
from services.cases.catalogue.search.index import Index
from services.cases.catalogue.search.ranking import Ranking
from services.cases.catalogue.search.searchable_texts import LEVELS, entry_of, entry_of_referral
from services.cases.catalogue.service_item import WITHDRAWN, ServiceItem

__all__ = ["LANGUAGES", "WITHDRAWN", "Catalogue", "Filter", "Search", "ServiceItem"]

LANGUAGES = ("zh-Hans", "zh-Hant", "en")


def _services_of(items: Iterable[ServiceItem]) -> Iterator[list[ServiceItem]]:
    """Group items by their `service`, or else by their names. A service has one item in a region. If a group has more,
    names and departments must tell which belong together."""

    def names(item: ServiceItem) -> Hashable:
        return item.name["zh-Hans"], item.description.get("main_item", item.name)["zh-Hans"]

    def has_one_per_region(group: list[ServiceItem]) -> bool:
        return len({item.region for item in group}) == len(group)

    by_region = sliced(sorted(items, key=lambda item: item.region))
    groups = []
    for group in sliced(_grouped(by_region, lambda item: item.description.get("service") or names(item))):
        if has_one_per_region(group):
            groups.append(group)
            continue
        for part in _grouped(group, lambda item: (item.department, names(item))):
            groups += [part] if has_one_per_region(part) else [[item] for item in part]
    # one district may have imported a guide, with a `service`, while another wrote its own file
    by_first = {group[0]: group for group in groups}
    for namesakes in sliced(_grouped(by_first, names)):
        merged = sorted((item for first in namesakes for item in by_first[first]), key=lambda item: item.region)
        yield from [merged] if has_one_per_region(merged) else (by_first[first] for first in namesakes)


def _precedence(item: ServiceItem) -> tuple[bool, bool]:
    return not item.is_online, item.is_generated


def _everyday_first(guides: Iterable[ServiceItem]) -> list[ServiceItem]:
    """Order guides so that each everyday need has one before any has a second. Those for no such need come last."""
    rarity = {item: rarity_of(item.description) for item in sliced(guides)}
    seen, rank = Counter[Hashable](), {}
    for item in sliced(sorted(rarity, key=rarity.__getitem__)):
        need = need_of(item.description)
        seen[need, item.is_online] += 1
        rank[item] = need is None, seen[need, item.is_online]
    return sorted(rank, key=rank.__getitem__)


def _grouped(items: Iterable[ServiceItem], key: Callable[[ServiceItem], Hashable]) -> Iterable[list[ServiceItem]]:
    groups = dict[Hashable, list[ServiceItem]]()
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups.values()


@dataclass(frozen=True, slots=True)
class Filter:
    """A filter for service items. A field with several values matches any of them; `None` matches everything."""

    department: str | Collection[str] | None = None
    kind: str | Collection[str] | None = None
    audience: str | None = None
    online: bool | None = None
    theme: str | None = None
    channel: str | None = None
    """Only items that can be filed at this channel."""
    counts_other_sites: bool = False
    """Whether an item of another site counts as online, in every channel. Clients that file need those without."""

    def matches(self, item: ServiceItem) -> bool:
        return (
            (not self.department or _is_one(item.department, self.department))
            and (not self.kind or _is_one(item.kind, self.kind))
            and (not self.audience or item.description["audience"] in (self.audience, "any"))
            and (not self.theme or self.theme in item.themes)
            and self._matches_filing(item)
        )

    def _matches_filing(self, item: ServiceItem) -> bool:
        if self.counts_other_sites and item.external:
            return self.online is not False
        if self.channel:
            return self.online is not False and item.is_filed_at(self.channel)
        return self.online is None or self.online == item.is_remote


def _is_one(value: str, allowed: str | Collection[str]) -> bool:
    return value == allowed if isinstance(allowed, str) else value in allowed


@dataclass(frozen=True, slots=True)
class Search:
    """The result of a search: items, the best first.

    `meant` is a suggestion if nothing matched the query as written. `referrals` has services that other offices handle,
    if they match better than every item. `answering` has the codes of the items that answer the query; the other items
    only share words with it. `is_answered_by_referral` says whether the first of the `referrals` answers the query.
    """

    items: list[ServiceItem]
    meant: dict[str, str] | None = None
    referrals: list[ServiceReferral] = field(default_factory=list)
    answering: Collection[str] = ()
    is_answered_by_referral: bool = False


class Catalogue:
    """All service items in their published versions, by code. Items are never removed, because cases refer to them.

    Imported lists have signposts under the official codes of items. If an item that can be filed here names its
    official code, the signpost is left out, and its code leads to the item.

    Withdrawn items are known by their codes and are in `all`, but in no list and no search.

    The search also finds services that other offices handle (`referrals`). `systems` maps the codes of items to the
    departments' own case systems that get their new cases. `declared_names` are the names of the departments in the
    city's directory, which win over those in items. The service sets them: they change without the items.
    """

    def __init__(
        self,
        items: Iterable[ServiceItem],
        revision: int = 0,
        referrals: Sequence[ServiceReferral] = (),
        systems: Mapping[str, str] = MappingProxyType({}),
        seniority: Sequence[str] = (),
    ) -> None:
        known = {item.code: item for item in sorted(items, key=lambda item: item.code)}
        # a withdrawn item goes on hiding its signpost, unless an open item has the same official code
        full = [item for item in known.values() if item.is_withdrawn]
        full += [item for item in known.values() if item.is_online]
        described = (item for item in full if "official_code" in item.description)
        self._official = {item.description["official_code"]: item for item in described}
        self._items = {code: item for code, item in known.items() if self._official.get(code, item) is item}
        self._public = [item for item in self._items.values() if not item.is_withdrawn]
        self.referrals = referrals
        self.systems = systems
        self.blank_forms: Mapping[tuple[str, str], Mapping[str, Any]] = {}
        self.lists: dict[str, list[ListEntry]] = {}
        self._seniority = {code: -rank for rank, code in enumerate(seniority)}
        self.declared_names: Mapping[str, dict[str, str]] = {}
        self.handovers = Handovers()
        self.revision = revision
        self._index: Ranking | None = None
        self._indexing = threading.Lock()
        self._at_channel: dict[str, list[ServiceItem]] = {}

    def __contains__(self, code: object) -> bool:
        return code in self._items or code in self._official

    def get(self, code: object) -> ServiceItem:
        item = self._items.get(code) or self._official.get(code) if isinstance(code, str) else None
        if item is None:
            raise NotFound("item", code)
        return item

    def with_item(self, item: ServiceItem) -> Catalogue:
        """Return a copy in which `get` finds an unpublished item, for a preview. Lists and the search do not."""
        preview = copy(self)
        preview._items = self._items | {item.code: item}
        preview.document_kinds = {**self.document_kinds, **item.description.get("papers", {})}
        return preview

    def get_online(self, code: object) -> ServiceItem:
        """Return an item for which cases can be filed here. Raise `NotFound` or `ItemNotOnline`."""
        item = self.get(code)
        if not item.is_online:
            raise ItemNotOnline(item.code)
        return item

    def name_of(self, code: str) -> dict[str, str]:
        """Return the item's name, or its code if the item is unknown.

        An item may be unknown here because another replica has just published it. A list with its cases must still
        work.
        """
        return self.get(code).name if code in self else {"zh-Hans": code}

    def department_name(self, code: str) -> dict[str, str] | None:
        """Return the name of a department in the directory, or else the one that comes with an item."""
        return self.declared_names.get(code) or self._names_in_items.get(code)

    @cached_property
    def _names_in_items(self) -> dict[str, dict[str, str]]:
        named = ((item.department, item.description.get("department_name")) for item in self._items.values())
        return {code: name for code, name in named if name}

    def authority_name(self, item: ServiceItem) -> dict[str, str] | None:
        """Return the name of an item's authority without its region, or None if only its code is known."""
        return self.declared_names.get(item.authority) or item.authority_name

    def counts_once(self, code: str) -> bool:
        """Return whether an item names answers that count only once (`services.cases.core.duplicate_claims`)."""
        return code in self._items and self._items[code].counts_once

    def issuer_of(self, document_kind: str) -> ServiceItem | None:
        """Return the item that issues this kind of document as an electronic result, if there is one."""
        return self._issuers.get(document_kind)

    @cached_property
    def _issuers(self) -> dict[str, ServiceItem]:
        """A closed or withdrawn item still counts, because its certificates remain evidence. Of several, the one that
        was published first (`seniority`) stays the issuer. The kind of a template's copies ends with its region."""
        issuers = [
            (result.code, item)
            for item in reversed(self._items.values())
            if (result := item.result) and result.is_electronic and "form" in item.description
            if result.effect is None or result.effects & GIVES_DOCUMENT
        ]

        def precedence(kind: str, item: ServiceItem) -> tuple[bool, bool, int, bool]:
            is_issuer = item.result is not None and item.result.is_issuer
            return is_issuer, not item.is_withdrawn, self._seniority.get(item.code, 0), kind.endswith(f"-{item.region}")

        return dict(sorted(issuers, key=lambda each: precedence(*each)))

    @cached_property
    def family_members(self) -> list[str]:
        """The codes of the items that give a licence of a family."""
        return [
            code for code, item in sliced(self._items.items()) if item.result and item.result.effects & GIVES_DOCUMENT
        ]

    def family_of(self, document_type: str) -> list[ServiceItem]:
        """Return the services that issue, replace or end this type, in all regions. Closed and withdrawn ones count,
        because their results remain."""
        return self._families.get(document_type, [])

    def find_licence_type(self, paper: str, item: str) -> str | None:
        """Return the type of the licence that an approval of this item is or grants, if that type has a family.
        `paper` is the type under which the result is stored."""
        if paper == "decision":
            return None
        if self.family_of(paper):
            return paper
        declared = self.get(item).result if item in self else None
        if declared and declared.effects & GIVES_DOCUMENT:
            return declared.code
        return None

    @cached_property
    def _families(self) -> dict[str, list[ServiceItem]]:
        families: dict[str, list[ServiceItem]] = {}
        for item in sliced(self._items.values()):
            if (result := item.result) and result.effects & (GIVES_DOCUMENT | ACTS_ON_HELD):
                families.setdefault(result.code, []).append(item)
        return families

    def list_for_record(self, record_type: str) -> list[ServiceItem]:
        """Return the open services in which an officer answers an enquiry about this record type."""
        return self._by_record_type.get(record_type, [])

    @cached_property
    def _by_record_type(self) -> dict[str, list[ServiceItem]]:
        items: dict[str, list[ServiceItem]] = {}
        for item in sliced(self._public):
            if item.is_online and item.result and item.result.record_type:
                items.setdefault(item.result.record_type, []).append(item)
        return items

    def successor_of(self, item: ServiceItem) -> ServiceItem | None:
        """Return the item that people use instead of a withdrawn one. If its successor was withdrawn as well, this is
        the successor of that one."""
        seen = {item.code}
        while (code := item.description.get(WITHDRAWN, {}).get("successor")) in self and code not in seen:
            seen.add(code)
            if not (item := self.get(code)).is_withdrawn:
                return item
        return None

    def is_withdrawn(self, code: str) -> bool:
        return code in self and self.get(code).is_withdrawn

    def siblings(self, item: ServiceItem) -> list[ServiceItem]:
        """Return the published items of the same service by region, this one included. A withdrawn item is alone."""
        return self._siblings.get(item.code) or [item]

    @cached_property
    def _siblings(self) -> dict[str, list[ServiceItem]]:
        return {item.code: siblings for siblings in _services_of(self._public) for item in siblings}

    @cached_property
    def districts(self) -> list[str]:
        """The regions between which people choose for some service."""
        return sorted({item.region for item in self._public if len(self.siblings(item)) > 1})

    def is_closed(self, code: str) -> bool:
        """Return whether a known item takes no applications: it is only a guide, or withdrawn."""
        return code in self and not self.get(code).is_online

    def bundle_of(self, item: ServiceItem) -> dict[str, Any] | None:
        """Return the joint item that has this item as a part, if there is one."""
        bundle = self._bundles.get(item.code)
        return {"item": bundle.code, "item_name": bundle.name} if bundle else None

    @cached_property
    def _bundles(self) -> dict[str, ServiceItem]:
        joint = (item for item in reversed(self._items.values()) if item.is_joint and item.is_online)
        return {part.item: item for item in joint for part in item.parts}

    @cached_property
    def document_kinds(self) -> DocumentKinds:
        """The kinds of documents that no item issues: the shipped ones and those that items define themselves."""
        return document_kinds_of(item.description for item in self._items.values())

    def all(self) -> list[ServiceItem]:
        return list(self._items.values())

    def of_theme(self, theme: str) -> list[ServiceItem]:
        """Return those of `services` that belong to a life event or theme."""
        return self._themes.get(theme, [])

    @cached_property
    def _themes(self) -> dict[str, list[ServiceItem]]:
        found = dict[str, list[ServiceItem]]()
        for item in sliced(self.services):
            for theme in item.themes:
                found.setdefault(theme, []).append(item)
        return found

    @cached_property
    def services(self) -> list[ServiceItem]:
        """One item of each service that people find, an open one if there is any. Open services come first. Those with
        their own form are ordered by code, and are followed by guides."""
        chosen = {self._preferred[item.code][0] for item in self._public}
        items = [item for item in self._public if item in chosen]
        guides = _everyday_first(item for item in items if item.is_generated)
        return sorted([*(item for item in items if not item.is_generated), *guides], key=_precedence)

    @cached_property
    def _preferred(self) -> dict[str, list[ServiceItem]]:
        """The siblings of each item that people find, the open ones first, and then the nearer offices."""

        def key(item: ServiceItem) -> tuple[tuple[bool, bool], int]:
            return _precedence(item), LEVELS.index(item.description["level"])

        groups = (sorted(group, key=key) for code, group in self._siblings.items() if code == group[0].code)
        return {item.code: group for group in sliced(groups) for item in group}

    def services_at(self, channel: str) -> list[ServiceItem]:
        """Return one item of each service that can be filed at a channel, in the order of `services`."""
        if channel not in self._at_channel:
            groups = (self._preferred[item.code] for item in sliced(self.services) if item.is_online)
            found = (next((item for item in group if item.is_filed_at(channel)), None) for group in groups)
            self._at_channel[channel] = list(filter(None, found))
        return self._at_channel[channel]

    @cached_property
    def _listed(self) -> list[ServiceItem]:
        """All items that people find, in the order of `services`, but every open one before the closed ones."""
        return sorted((item for each in self.services for item in self._preferred[each.code]), key=_precedence)

    @cached_property
    def offered(self) -> list[ServiceItem]:
        """The items that the home page offers to some people, because of their age or their earlier cases."""
        return [item for item in self._items.values() if item.is_online and "offered" in item.description]

    @property
    def index(self) -> Ranking:
        """The search index, with one entry for each of `services`. While it is built, only searches wait."""
        with self._indexing:
            if self._index is None:
                groups = ([each.description for each in self._preferred[item.code]] for item in sliced(self.services))
                entries = [entry_of(first, others) for first, *others in groups]
                self._index = Ranking(entries, [entry_of_referral(each) for each in self.referrals])
            return self._index

    def prepare(self) -> None:
        """Compute what the first calls would otherwise wait for."""
        _ = self._listed, self._themes, self.index

    @cached_property
    def withdrawn(self) -> list[ServiceItem]:
        return [item for item in self._items.values() if item.is_withdrawn]

    def search_withdrawn(self, q: str) -> list[ServiceItem]:
        """Return the withdrawn items that match, for people who look for cases by the name of their item."""
        items, index = self._withdrawn
        return [items[position] for position in index.search(q).positions] if index else []

    @cached_property
    def _withdrawn(self) -> tuple[list[ServiceItem], Index | None]:
        items = self.withdrawn
        return items, Index(
            {at: entry_of(item.description) for at, item in sliced(enumerate(items))}
        ) if items else None

    def search(self, q: str | None) -> Search:
        if not (q and q.strip()):
            return Search(list(self._listed))
        # the index has the code of one sibling only
        if (code := q.strip()) in self and not code.isalpha() and len(self.siblings(item := self.get(code))) > 1:
            return Search([item], answering={item.code})
        items, found = self.services, self.index.search(q)
        referrals = [
            self.referrals[position - len(items)]
            for position in takewhile(lambda at: at >= len(items), found.positions)
        ]
        groups = {at: self._preferred[items[at].code] for at in found.positions if at < len(items)}
        return Search(
            [item for group in groups.values() for item in group],
            found.meant,
            referrals,
            {item.code for at in found.answering for item in groups.get(at, ())},
            bool(referrals) and found.positions[0] in found.answering,
        )
