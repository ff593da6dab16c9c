"""The shared lists from which forms choose, which are public."""

from __future__ import annotations

from pydantic import Field

from chassis.domain import shared_option_lists
from chassis.domain.responses import LanguageText
from gateway import city
from gateway.api.lazy_model import LazyModel
from gateway.api.router_factory import make_router
from onehall.contracts.errors import NotFound, ServiceUnavailable

router = make_router("items", "/lists")


class SharedListEntry(LazyModel):
    value: str = Field(description="the answer in a form")
    label: LanguageText
    code: str | None = Field(description="its code in a standard, or in the city's other systems")
    is_closed: bool = Field(description="whether it is no longer offered. Cases may still have it")


class SharedList(LazyModel):
    items: list[SharedListEntry]


@router.get("/{code:code}")
async def get_shared_list(code: str) -> SharedList:
    """Get all entries of the list that a field names in `x-list`. It can change without a new version of the item."""
    if not (found := shared_option_lists.get(code)):
        raise NotFound("list", code) if city.current().is_known else ServiceUnavailable("cases")
    return SharedList(
        items=[
            SharedListEntry(
                value=each["name"]["zh-Hans"], label=each["name"], code=each.get("code"), is_closed="closed" in each
            )
            for each in found.with_closed
        ]
    )
