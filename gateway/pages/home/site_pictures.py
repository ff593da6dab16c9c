"""The city's logo, its picture, and the app's icons."""

from __future__ import annotations

from fastapi import HTTPException, Request
from starlette.responses import Response

from gateway.branding.current import PICTURES
from gateway.http.lazy_routes import Router
from gateway.web.state import get_state
from gateway.web.static_files import CACHE_FOR_A_YEAR, NO_CACHE

router = Router(prefix=PICTURES)


@router.get("/{name}")
async def show_site_picture(request: Request, name: str) -> Response:
    branding = get_state(request).branding.get()
    content = await get_state(request).site_pictures.get(name, branding)
    if content is None:
        raise HTTPException(404)
    # for a few seconds after a change, another gateway may link a version that this one does not have yet
    is_current = request.query_params.get("v") == branding.pictures_version
    headers = {
        "Cache-Control": CACHE_FOR_A_YEAR if is_current else NO_CACHE,
        "Content-Security-Policy": "default-src 'none'; sandbox",
    }
    return Response(content, media_type="image/jpeg" if name.endswith(".jpg") else "image/png", headers=headers)
