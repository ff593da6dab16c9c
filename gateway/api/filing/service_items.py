"""The catalogue of service items, which is public, and the known answers that prefill their forms."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from fastapi import Query
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Catalogue, Services
from gateway.api.filing.draft_schemas import KnownAnswers
from gateway.api.item_schemas import Item, ItemList
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit, RepeatableFilter, Text, Version, values_of
from gateway.http.json_response import JSONResponse
from gateway.rpc.catalogue_cache import TTL_SECONDS, ItemSearch
from gateway.usecases.prefill import known_answers

router = make_router("items", "/items")

ItemVersion = Annotated[Version | None, Query(description="the `item_version` of a case or a draft")]
_WORDS = "a name in Chinese, English, pinyin or its initials, or a word that people use; the best match comes first"
_PUBLIC = {"Cache-Control": f"public, max-age={TTL_SECONDS}"}


@router.get("", response_model=ItemList)
async def list_items(
    catalogue: Catalogue,
    q: Annotated[Text | None, Query(max_length=200, description=_WORDS)] = None,
    department: RepeatableFilter = None,
    kind: RepeatableFilter = None,
    audience: Annotated[Literal["individual", "organisation"] | None, Query()] = None,
    online: Annotated[bool | None, Query(description="whether people can apply for it here")] = None,
    theme: Annotated[Text | None, Query(max_length=64, description="a life event or a theme, as in `themes`")] = None,
    cursor: Cursor = None,
    limit: Limit = 20,
) -> Response:
    filters = (values_of(department), values_of(kind), audience, online)
    return _public(await catalogue.search(ItemSearch(q, *filters, cursor, limit, theme=theme)))


@router.get("/{code:code}", response_model=Item)
async def get_item(catalogue: Catalogue, code: str, version: ItemVersion = None) -> Response:
    """Get the published version of an item. If you want to correct a case, get the `version` under which it was
    filed."""
    item = await catalogue.get(code, version)
    return _public({key: value for key, value in item.items() if key != "siblings"})


@router.get("/{code:code}/known-answers", response_model=KnownAnswers)
async def get_known_answers(services: Services, actor: CasesActor, code: str) -> Response:
    """Get what the platform knows about the person, as answers for the form of an item. They come from their account,
    from certificates that were issued here, and from their last cases. No register is asked. Only the platform's own
    clients get the number of the identity document and the phone number."""
    known = await known_answers(services, actor, code)
    return JSONResponse(known, headers={"Cache-Control": "no-store"})


def _public(content: Any) -> Response:
    return JSONResponse(content, headers=_PUBLIC)
