"""Builds the FastAPI application. Its settings and the connection to the services are arguments."""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

from fastapi import FastAPI
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException

from chassis.webhooks.ssrf_guard import Resolver
from gateway import acts, api, assets, callbacks, documents, health, oauth, openapi, wechat
from gateway.api.officials import TOLD_FOR_SECONDS
from gateway.api.uploads import SaysVersion
from gateway.cache import TimedCache
from gateway.callers import CallerAddress
from gateway.catalogue import Items
from gateway.endpoints import Endpoints
from gateway.errors import (
    on_acting_over,
    on_error,
    on_http_error,
    on_invalid_request,
    on_opened_by_another,
    on_pressed_unseen,
    on_sign_in_needed,
)
from gateway.files import scratch
from gateway.files.checking import Checker
from gateway.files.looking import keep_looking
from gateway.files.made import MadePictures
from gateway.files.scanner import Clamd, Nobody
from gateway.files.service import Files
from gateway.files.store import FileStore
from gateway.heads import HeadLikeGet, WouldChange, on_change
from gateway.news.hearing import keep_hearing
from gateway.news.listeners import Listeners
from gateway.other_origins import OtherOrigins
from gateway.pages.first_moment import NoteActs, PressedUnseen
from gateway.pages.other_browser import CannotSave, on_cannot_save
from gateway.pages.page import ActingOver, SignInNeeded
from gateway.pages.routes import ROUTERS
from gateway.pages.unsent import OpenedByAnother
from gateway.pages.work import COUNTS_SECONDS
from gateway.place_picture import PlacePicture
from gateway.problems import SERVICE_ERRORS
from gateway.requests import BackToForm, Chosen, FaultBarrier, RequestContext, SharedLinks
from gateway.routing import Addresses, SingleSlashes, under
from gateway.rpc import Rpc
from gateway.security import BodyLimit, HeaderLimit, PlainBodies, SameSitePosts, SecurityHeaders
from gateway.sessions import Cookies, Seal, Visits, WebSessions
from gateway.settings import GatewaySettings
from gateway.starts import note_start
from gateway.tokens import Tokens
from gateway.upstreams import Upstreams

ADDRESSES = Addresses(
    (
        *under(api.PREFIX, api.ROUTERS),
        *under("", (part.router for part in (documents, oauth, callbacks, wechat))),
        *(route for router, path in ROUTERS for route in under(path, (router,))),
        *under("", (health.router,)),
    )
)


def create_app(settings: GatewaySettings, rpc: Rpc) -> FastAPI:
    app = FastAPI(
        title="OneHall",
        version="1",
        description="One login, one case history. Errors are RFC 9457 problems in the language of `Accept-Language`.",
        openapi_url=None,
        docs_url=None,
        redoc_url=None,
        # such a redirect takes its host from the request, and says http behind a proxy that serves https
        redirect_slashes=False,
        lifespan=_lifespan,
    )
    app.openapi = partial(openapi.describe, app)  # type: ignore[method-assign]
    app.add_route("/api/openapi.json", openapi.show)
    _fill_state(app, settings, rpc)
    app.router.routes.append(ADDRESSES)
    app.mount("/static", assets.files())
    _handle_errors(app)
    acts.begin()
    # the middleware that is added last is the outermost
    layers: tuple[tuple[Any, dict[str, Any]], ...] = (
        (BackToForm, {}),
        (Chosen, {"cookies": app.state.cookies}),
        (NoteActs, {"cookies": app.state.cookies}),
        (SharedLinks, {}),
        (BodyLimit, {}),
        (PlainBodies, {}),
        (SameSitePosts, {"base_url": settings.base_url}),
        (FaultBarrier, {}),
        (HeaderLimit, {}),
        (OtherOrigins, {}),
        (SecurityHeaders, {"is_https": settings.is_https}),
        (SaysVersion, {}),
        (CallerAddress, {"proxies": settings.proxy_networks}),
        (HeadLikeGet, {}),
        (RequestContext, {}),
        (SingleSlashes, {}),
    )
    for middleware, options in layers:
        app.add_middleware(middleware, **options)
    return app


def _fill_state(app: FastAPI, settings: GatewaySettings, rpc: Rpc) -> None:
    tokens = Tokens(rpc, settings.base_url)
    app.state.addresses = ADDRESSES
    app.state.settings = settings
    app.state.rpc = rpc
    app.state.tokens = tokens
    app.state.upstreams = Upstreams(settings)
    app.state.items = Items(rpc)
    store = FileStore(settings.files_url, settings.files_options)
    scanner = Clamd(settings.clamd) if settings.clamd else Nobody()
    app.state.files = Files(rpc, store, Checker(rpc, store, scanner))
    app.state.file_parts = store, scanner
    app.state.made_pictures = MadePictures()
    app.state.endpoints = Endpoints(Resolver(), settings.webhook_networks, plain_at_loopback=not settings.is_production)
    # everybody can make the platform send notifications to an address that their browser names, so in production this
    # address must not be in a private network
    app.state.push_services = Endpoints(Resolver(), () if settings.is_production else settings.webhook_networks)
    app.state.cookies = Cookies(settings)
    former = settings.other_cookie_key.get_secret_value() if settings.other_cookie_key else None
    seal = partial(Seal, settings.cookie_key.get_secret_value(), os.urandom, other_key=former)
    app.state.seal = seal("sign-in")
    app.state.wechat_seal = seal("wechat")
    app.state.opener_seal = seal("opened-by")
    app.state.card_seal = seal("card")
    app.state.ticket_seal = seal("phone-ticket")
    app.state.download_seal = seal("download")
    app.state.web_sessions = WebSessions(rpc, tokens)
    app.state.visits = Visits(rpc, tokens)
    app.state.listeners = Listeners()
    app.state.told_names = TimedCache[None](TOLD_FOR_SECONDS, 10_000)
    app.state.work_counts = TimedCache[dict[str, int]](COUNTS_SECONDS, 1_000)
    app.state.published = TimedCache[dict[str, Any]](oauth.FRESH_SECONDS, 4)
    app.state.place_picture = PlacePicture.read(settings.place_picture) if settings.place_picture else None
    app.state.zone = ZoneInfo(settings.time_zone)


def _handle_errors(app: FastAPI) -> None:
    for error in SERVICE_ERRORS:
        app.add_exception_handler(error, on_error)
    app.add_exception_handler(SignInNeeded, on_sign_in_needed)
    app.add_exception_handler(ActingOver, on_acting_over)
    app.add_exception_handler(OpenedByAnother, on_opened_by_another)
    app.add_exception_handler(PressedUnseen, on_pressed_unseen)
    app.add_exception_handler(CannotSave, on_cannot_save)
    app.add_exception_handler(RequestValidationError, on_invalid_request)
    app.add_exception_handler(HTTPException, on_http_error)
    app.add_exception_handler(WouldChange, on_change)


@asynccontextmanager
async def _lifespan(app: FastAPI) -> AsyncIterator[None]:
    scratch.remove_abandoned()
    app.state.rpc.start()
    working = [
        asyncio.create_task(app.state.files.checker.keep_working()),
        asyncio.create_task(keep_hearing(app.state.rpc, app.state.listeners)),
        asyncio.create_task(keep_looking(*app.state.file_parts)),
        asyncio.create_task(note_start(app.state.rpc)),
    ]
    yield
    for task in working:
        task.cancel()
    await asyncio.gather(*working, return_exceptions=True)
    await app.state.upstreams.close()
    await app.state.rpc.stop()
