"""The options of a select list of service items. `shared/forms/item_finder.html` narrows them if there are many."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, replace
from typing import Final

from gateway import city
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.web.page import Page

MAX_OPTIONS: Final = 100
_MAX_QUERY_LENGTH: Final = 200


@dataclass(frozen=True, slots=True)
class ItemChoices:
    labels: dict[str, str]
    q: str
    has_more: bool


async def item_choices(page: Page, search: ItemSearch, *chosen: str) -> ItemChoices:
    """Return the items that match `search` and the page's parameter `find`, and always the `chosen` ones."""
    q, pick = page.request.query_params.get("find", search.q or "").strip()[:_MAX_QUERY_LENGTH], page.translate.pick
    found = await page.items.search(replace(search, q=q or None, limit=MAX_OPTIONS))
    labels = {item["code"]: pick(item["name"]) for item in found["items"]}
    counts = Counter(labels.values())
    for item in found["items"]:
        if counts[labels[item["code"]]] > 1:
            labels[item["code"]] += f" · {pick(city.current().region_name(item['region']) or item['region'])}"
    if missing := [code for code in chosen if code and code not in labels]:
        labels = {code: pick(name) for code, name in (await page.items.names(missing)).items()} | labels
    return ItemChoices(labels, q, bool(found.get("next")))
