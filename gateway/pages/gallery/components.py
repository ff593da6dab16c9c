"""Shows every component of `templates/components/` in every state. Only a local run has this page."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.web.page import ThisPage
from onehall.contracts.errors import NotFound

router = Router()


@router.get("/components")
async def show_components(page: ThisPage) -> Response:
    if page.state.settings.is_production:
        raise NotFound("page", "components")
    return page.render("gallery/components.html")
