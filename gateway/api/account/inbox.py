"""The inbox of an account, and how its owner wants to be notified."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.account.inbox_schemas import Inbox, Preferences
from gateway.api.authentication import CasesActor, Services
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Id, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import identity, notify
from gateway.web.language_preference import save_language

router = make_router("inbox")


@router.get("/inbox", response_model=Inbox)
async def list_inbox(services: Services, actor: CasesActor, cursor: Cursor = None, limit: Limit = 20) -> Response:
    return JSONResponse(await services.by(actor).call(notify.list_inbox, cursor, limit))


@router.post("/inbox/{entry:code}/read", status_code=204)
async def mark_read(services: Services, actor: CasesActor, entry: Id) -> Response:
    await services.by(actor).call(notify.mark_read, entry)
    return Response(status_code=204)


@router.get("/preferences", response_model=Preferences)
async def get_preferences(services: Services, actor: CasesActor) -> Response:
    return JSONResponse(await services.by(actor).call(notify.get_preferences))


@router.put("/preferences", response_model=Preferences)
async def set_preferences(services: Services, actor: CasesActor, preferences: Preferences) -> Response:
    chosen = preferences.model_dump(by_alias=True, exclude_unset=True)
    saved = await services.by(actor).call(notify.set_preferences, chosen)
    await save_language(services, actor, preferences.locale, identity.choose_language)
    return JSONResponse(saved or chosen)
