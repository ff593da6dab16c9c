"""A service in several districts: which of its items (its siblings) a visitor gets, and which others they may choose.

`district` is the code of the visitor's region, or empty if it is not known.
"""

from __future__ import annotations

import os
import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, TypedDict

from onehall.contracts.region_code import RegionCode
from onehall.contracts.regions import nearest
from services.cases.catalogue.in_memory import Catalogue, ServiceItem

RegionName = Callable[[str], dict[str, str]]

_LARGER_REGIONS = re.compile(".{2,}?(?:省|自治[区區]|市)(?:.{2,}?(?:市|自治州))?")


class Sibling(TypedDict):
    code: str
    region: str
    region_name: dict[str, str]
    online: bool


def candidates(siblings: Sequence[ServiceItem], district: str) -> Sequence[ServiceItem]:
    """Return the one sibling that serves a district. If none does, return all: the visitor has to choose."""
    region = nearest((item.region for item in siblings), district) if district and len(siblings) > 1 else None
    return [item for item in siblings if item.region == region] if region else siblings


def one_of_each(catalogue: Catalogue, items: Iterable[ServiceItem], district: str) -> Iterable[ServiceItem]:
    """Keep one of these items for each service. If the district has its own, no other stands in for it."""
    local = (item for item in items if item in candidates(catalogue.siblings(item), district))
    return {catalogue.siblings(item)[0]: item for item in local}.values()


def codes_of(catalogue: Catalogue, code: str) -> list[str]:
    """Return the codes under which the service of an item may have been filed."""
    return [item.code for item in with_withdrawn(catalogue, code)] if code in catalogue else [code]


def with_withdrawn(catalogue: Catalogue, code: str) -> list[ServiceItem]:
    """Return an item and its siblings, also the withdrawn ones, whose cases and results still count."""
    item = catalogue.get(code)
    others = catalogue.all() if item.is_withdrawn else catalogue.withdrawn
    return [*catalogue.siblings(item), *(other for other in others if _is_sibling(item, other))]


def _is_sibling(item: ServiceItem, other: ServiceItem) -> bool:
    return item.region != other.region and (item.service == other.service or list_names(item) == list_names(other))


def list_names(item: ServiceItem) -> tuple[str, str]:
    """Return the Chinese names of an item and of its main item."""
    return item.name["zh-Hans"], item.description.get("main_item", item.name)["zh-Hans"]


def short_names(regions: Iterable[str], name_of: RegionName) -> dict[str, dict[str, str]]:
    """Name regions for a choice between them, without the province and the city with which all names begin."""
    names = {region: dict(name_of(region)) for region in regions}
    for language in ("zh-Hans", "zh-Hant"):
        known = [name for name in names.values() if language in name]
        # at least two characters of each name stay
        prefix = os.path.commonprefix([name[language][:-2] for name in known])  # noqa: RUF071 - not paths
        shared = _LARGER_REGIONS.match(prefix)
        for name in known:
            name[language] = name[language].removeprefix(shared[0] if shared else "")
    counts = Counter(name.get("zh-Hans") for name in names.values())
    for region, name in names.items():
        # a township that the directory lacks has the name of its county
        if counts[name.get("zh-Hans")] > 1 and RegionCode(region).township:
            names[region] = {language: f"{text} {RegionCode(region).short}" for language, text in name.items()}
    return names


def choice_view(catalogue: Catalogue, code: str, name_of: RegionName) -> dict[str, list[Sibling]]:
    """Return `{"siblings"}` for the page of an item, or nothing if no other district offers its service."""
    if code not in catalogue:
        # another replica has just published it
        return {}
    item = catalogue.get(code)
    found = with_withdrawn(catalogue, code) if item.is_withdrawn else catalogue.siblings(item)
    if len(found) == 1:
        return {}
    names = short_names((each.region for each in found), name_of)
    siblings = [
        Sibling(code=each.code, region=each.region, region_name=names[each.region], online=_takes_applications(each))
        for each in found
        if not each.is_withdrawn
    ]
    return {"siblings": siblings} if siblings else {}


def _takes_applications(item: ServiceItem) -> bool:
    return item.is_online or item.external is not None


def local_links(
    catalogue: Catalogue, links: Iterable[Mapping[str, Any]], district: str, channel: str | None = None
) -> list[dict[str, Any]]:
    """Point the links of `home_page` to the district's own items, and drop those that cannot be filed at a `channel`
    there. A link that needs a choice gets the number of its `districts`."""
    local = []
    for link in links:
        item, *others = candidates(catalogue.siblings(catalogue.get(link["code"])), district)
        if others:
            local.append({**link, "districts": 1 + len(others)})
        elif channel is None or item.is_filed_at(channel):
            local.append({**link, "code": item.code, "name": item.name, "online": _takes_applications(item)})
    return local


def local_guide(catalogue: Catalogue, guide: dict[str, Any], district: str) -> dict[str, Any]:
    """Return `home_page.guide` for a district. Its themes stay, because the page names none of their items."""
    if not district:
        return guide
    events = [each | {"items": local_links(catalogue, each["items"], district)} for each in guide["life_events"]]
    return guide | {"life_events": events, "popular": local_links(catalogue, guide["popular"], district)}
