"""Bulletins: what departments publish. Everybody can read them, without a token."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request
from starlette.responses import Response

from gateway.api.authentication import Services
from gateway.api.bulletins.bulletin_schemas import Bulletin, BulletinKind, BulletinList
from gateway.api.router_factory import make_router
from gateway.api.schemas import Code, Cursor, Id, Limit, Text, Version
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import notify
from gateway.usecases.bulletin_files import with_urls
from gateway.usecases.bulletin_regions import with_region_name, with_region_names
from gateway.web.state import get_state

router = make_router("bulletins", "/bulletins")


@router.get("", response_model=BulletinList)
async def list_bulletins(
    request: Request,
    services: Services,
    q: Annotated[
        Text | None,
        Query(
            max_length=200,
            description="words that must all be in the title, the text or the topics."
            " Chinese words may stand apart there",
        ),
    ] = None,
    kind: Annotated[BulletinKind | None, Query()] = None,
    department: Annotated[Code | None, Query()] = None,
    topic: Annotated[Code | None, Query()] = None,
    item: Annotated[Code | None, Query(description="the code of a service that the bulletin is about")] = None,
    cursor: Cursor = None,
    limit: Limit = 20,
) -> Response:
    """List the bulletins. Those that were published or corrected last come first."""
    filters = (q, kind, department, topic, item)
    found = with_region_names(await services.call(notify.list_bulletins, *filters, cursor, limit))
    return JSONResponse(found | {"items": [with_urls(each, _bulletins_url(request)) for each in found["items"]]})


@router.get("/{bulletin:code}", response_model=Bulletin)
async def get_bulletin(
    request: Request,
    services: Services,
    bulletin: Id,
    version: Annotated[Version | None, Query(description="an earlier version from `versions`")] = None,
) -> Response:
    """Get a bulletin with its whole text. If the bulletin was withdrawn, you only get the reason for that."""
    shown = with_region_name(await services.call(notify.get_bulletin, bulletin, version))
    return JSONResponse(with_urls(shown, _bulletins_url(request)))


def _bulletins_url(request: Request) -> str:
    return f"{get_state(request).settings.base_url}/bulletins"
