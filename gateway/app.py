"""The application factory: builds the FastAPI application. Its settings and the RPC client for the services are
arguments."""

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
from gateway import api, asyncapi, health_check, openapi
from gateway.api.cases.official_names import TOLD_FOR_SECONDS
from gateway.api.documents.resumable_uploads import SaysVersion
from gateway.auth.external_login_client import Upstreams
from gateway.auth.sessions import Cookies, Seal, Visits, WebSessions
from gateway.auth.tokens import Tokens
from gateway.cache import TimedCache
from gateway.catalogue_cache import Items
from gateway.files import temp_dirs
from gateway.files.health_check import keep_looking
from gateway.files.images.preview_cache import MadePictures
from gateway.files.service import Files
from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.files.virus_scanner import Clamd, Nobody
from gateway.home_picture import PlacePicture
from gateway.http.client_ip import CallerAddress
from gateway.http.cors import OtherOrigins
from gateway.http.head_requests import HeadLikeGet, WouldChange, on_change
from gateway.http.routing import Addresses, SingleSlashes, under
from gateway.inbound import sms_callbacks, wechat_chat
from gateway.live_updates.broker_listener import keep_hearing
from gateway.live_updates.listeners import Listeners
from gateway.pages.auth import oauth_endpoints
from gateway.pages.cases.worklist import COUNTS_SECONDS
from gateway.pages.routes import ROUTERS
from gateway.problems import SERVICE_ERRORS
from gateway.rpc import Rpc
from gateway.settings import GatewaySettings
from gateway.startup_report import note_start
from gateway.usecases.webhook_url_check import Endpoints
from gateway.web import action_metrics, static_files
from gateway.web.csrf import BodyLimit, HeaderLimit, PlainBodies, SameSitePosts, SecurityHeaders
from gateway.web.double_submit_guard import NoteActs, PressedUnseen
from gateway.web.download_fallback import CannotSave, on_cannot_save
from gateway.web.error_handlers import (
    on_acting_over,
    on_error,
    on_http_error,
    on_invalid_request,
    on_opened_by_another,
    on_pressed_unseen,
    on_sign_in_needed,
)
from gateway.web.form_recovery import OpenedByAnother
from gateway.web.page import ActingOver, SignInNeeded
from gateway.web.request_middleware import BackToForm, Chosen, FaultBarrier, RequestContext, SharedLinks

ADDRESSES = Addresses(
    (
        *under(api.PREFIX, api.ROUTERS),
        *under("", (part.router for part in (asyncapi, oauth_endpoints, sms_callbacks, wechat_chat))),
        *(route for router, path in ROUTERS for route in under(path, (router,))),
        *under("", (health_check.router,)),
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
    app.mount("/static", static_files.files())
    _handle_errors(app)
    action_metrics.begin()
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
    # SSRF protection: everybody can make the platform send push notifications to a URL that their browser names, so in
    # production this URL must not be in a private network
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
    app.state.published = TimedCache[dict[str, Any]](oauth_endpoints.FRESH_SECONDS, 4)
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
    temp_dirs.remove_abandoned()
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
