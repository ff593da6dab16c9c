"""The home page's search for services, for chats and AI assistants."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any, Final

from gateway.i18n import CATALOGUES, DEFAULT
from gateway.rpc.catalogue_cache import Cards, Items, ItemSearch

_STAGE_QUERIES: Final = {
    CATALOGUES["en"].word("company-stage-query", stage): CATALOGUES[DEFAULT].word("company-stage-query", stage)
    for stage in ("start", "permits", "change", "close")
}
"""The home page's searches for businesses are shown in English and run in Chinese, the language of imported guides."""


@dataclass(frozen=True, slots=True)
class PageLink:
    path: str
    query: dict[str, str] = field(default_factory=dict)


COMPLAIN: Final = PageLink("/messages/new", {"kind": "complaint"})
ASK_US: Final = PageLink("/messages/new")
"""Where a referral leads that has neither a page nor a site of its own."""


def to_query(words: str) -> str | None:
    return _STAGE_QUERIES.get(words, words) or None


async def search_services(
    items: Items, words: str, *, limit: int, district: str = "", audience: str = ""
) -> dict[str, Any]:
    # `cases` keeps the words of failed searches that ask for facets, and these words may describe a person
    search = ItemSearch(q=to_query(words), audience=audience or None, limit=limit, facets=False, cards=Cards(district))
    return await items.search(search)


def find_referral_page(referral: dict[str, Any]) -> PageLink | None:
    """Return our page to which a referral leads, or None if it leads to the other office's `site`."""
    if referral.get("halls") is not None:
        return PageLink("/halls")
    if "records" in referral:
        return PageLink("/records")
    if referral["page"] == "message":
        return COMPLAIN
    if referral["page"]:
        return PageLink("/progress")
    if referral["site"]:
        return None
    return ASK_US
