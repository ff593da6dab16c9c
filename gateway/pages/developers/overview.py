"""`/developers`: the way to sign-in, API and events, with this platform's own URLs in short examples."""

from __future__ import annotations

from starlette.responses import Response

from chassis.config import demo_mode
from gateway.http.lazy_routes import Router
from gateway.pages.developers.examples import make_examples
from gateway.pages.developers.markup import highlight, mark_code
from gateway.web.page import ThisPage

router = Router()


@router.get("/developers")
async def show_developers(page: ThisPage) -> Response:
    settings = page.state.settings
    return page.render(
        "developers/overview.html",
        base_url=settings.base_url,
        broker_url=settings.departments_broker_url,
        is_demo=settings.is_demo,
        library_url=demo_mode.get_library_url(),
        has_assistants=settings.assistants,
        examples=make_examples(settings),
        highlight=highlight,
        mark_code=mark_code,
    )
