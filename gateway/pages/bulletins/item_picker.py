"""The services that a bulletin is about, which its author finds by name and ticks.

The form carries the names of the services that it shows, so that it comes back with them and needs no further RPC.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, Final

from gateway.rpc.catalogue_cache import ItemSearch
from gateway.web.item_choices import item_choices
from gateway.web.page import Page

NAME_PREFIX: Final = "_name-"


@dataclass(frozen=True, slots=True)
class ItemPicker:
    """`names` has the names of services by their codes. `found` are the results of a search, if there was one."""

    names: dict[str, str] = field(default_factory=dict)
    found: dict[str, str] | None = None
    has_more: bool = False

    def list_choices(self, chosen: list[str]) -> dict[str, str]:
        """Return the names by their codes, the chosen ones first."""
        return {code: self.names.get(code, code) for code in chosen} | (self.found or {})


def read_posted_names(posted: Iterable[tuple[str, object]]) -> dict[str, str]:
    return {name.removeprefix(NAME_PREFIX): str(value) for name, value in posted if name.startswith(NAME_PREFIX)}


def read_saved_names(page: Page, bulletin: dict[str, Any]) -> dict[str, str]:
    return {item["code"]: page.translate.pick(item["name"]) for item in bulletin["items"]}


async def search_items(page: Page, query: str, names: dict[str, str]) -> ItemPicker:
    """Search all services. Without a query, list those of the author's department."""
    search = ItemSearch(q=query) if query else ItemSearch(department=page.signed_in.actor.department)
    choices = await item_choices(page, search, "")
    return ItemPicker(names, choices.labels, choices.has_more)
