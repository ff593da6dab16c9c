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

from chassis.formats import temp_dirs
from chassis.observability import tracing
from chassis.util.ttl_cache import TimedCache
from chassis.webhooks.ssrf_guard import Resolver
from gateway import api, city
from gateway.api.callbacks import sms_callbacks, wechat_chat
from gateway.api.cases.acting_staff_names import NAME_TTL_SECONDS
from gateway.api.documents.resumable_uploads import TusVersionMiddleware
from gateway.api.specs import asyncapi, openapi
from gateway.assistants import endpoint as assistants
from gateway.auth.external_login_client import ExternalLoginClient
from gateway.auth.sessions import CookieCipher, Cookies, Visits, WebSessions
from gateway.auth.tokens import Tokens
from gateway.files.health_check import run_health_checks
from gateway.files.home_picture import HomePicture
from gateway.files.service import Files
from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.files.virus_scanner import Clamd, NoScanner
from gateway.http.client_ip import ClientIpMiddleware
from gateway.http.cors import CorsMiddleware
from gateway.http.head_requests import HeadRequestMiddleware, WouldChange, on_would_change
from gateway.http.routing import MergeSlashesMiddleware, RouteIndex, with_prefix
from gateway.pages.archive.pdf_content import describe_pdfs
from gateway.pages.auth import oauth_endpoints
from gateway.pages.cases.worklist import COUNTS_SECONDS
from gateway.pages.city.picture_uploads import SitePictures
from gateway.pages.documents.preview_cache import PreviewCache
from gateway.pages.forms.printed_answers import list_printed_answers
from gateway.pages.platform.monitoring.poller import Poller
from gateway.pages.routes import ROUTERS
from gateway.printing.forms.printer import FormPrinter
from gateway.rpc import Rpc
from gateway.rpc.catalogue_cache import Items
from gateway.server import health_check
from gateway.server.startup_report import report_startup
from gateway.settings import GatewaySettings
from gateway.usecases.webhook_url_check import WebhookUrlChecker
from gateway.web import action_metrics, static_files
from gateway.web.csrf_and_security_headers import (
    BodyLimitMiddleware,
    CsrfMiddleware,
    HeaderLimitMiddleware,
    RejectCompressedBodyMiddleware,
    SecurityHeadersMiddleware,
)
from gateway.web.double_submit_guard import DoubleSubmit, SubmitTimeMiddleware
from gateway.web.download_fallback import CannotSave, on_cannot_save
from gateway.web.error_handlers import (
    on_double_submit,
    on_error,
    on_form_replaced,
    on_http_error,
    on_invalid_request,
    on_mandate_changed,
    on_opened_by_another,
    on_sign_in_needed,
)
from gateway.web.form_recovery import OpenedByAnother
from gateway.web.live_updates.broker_listener import consume_forever
from gateway.web.live_updates.listeners import Listeners
from gateway.web.page import FormReplaced, MandateChanged, SignInNeeded
from gateway.web.problems import SERVICE_ERRORS
from gateway.web.request_middleware import (
    FormRecoveryMiddleware,
    PreferenceCookieMiddleware,
    RequestContextMiddleware,
    SharedLinkMiddleware,
    UnhandledErrorMiddleware,
)

ROUTE_INDEX = RouteIndex(
    (
        *with_prefix(api.PREFIX, api.ROUTERS),
        *with_prefix("", (part.router for part in (asyncapi, oauth_endpoints, sms_callbacks, wechat_chat))),
        *(route for router, path in ROUTERS for route in with_prefix(path, (router,))),
        *with_prefix("", (health_check.router,)),
    )
)


def create_app(settings: GatewaySettings, rpc: Rpc) -> FastAPI:
    app = FastAPI(
        title="OneHall",
        version="1",
        description="One login, one case history. Errors are RFC 9457 problems in the language of `Accept-Language`."
        " Times follow RFC 3339. The fraction of a second is left out when it is 0, so do not parse them by a pattern.",
        openapi_url=None,
        docs_url=None,
        redoc_url=None,
        # such a redirect takes its host from the request, and says http behind a proxy that serves https
        redirect_slashes=False,
        lifespan=_lifespan,
        # FastAPI's own telemetry has paths and queries, and ours contain codes that give access
        telemetry={"tracing": False, "metrics": False, "logs": False},
    )
    app.openapi = partial(openapi.describe, app)  # type: ignore[method-assign]
    app.add_route("/api/openapi.json", openapi.show)
    _fill_state(app, settings, rpc)
    app.router.routes.append(ROUTE_INDEX)
    if settings.assistants:
        app.router.routes.append(assistants.make_route())
    app.mount("/static", static_files.files())
    _handle_errors(app)
    action_metrics.init_counters()
    # the middleware that is added last is the outermost
    layers: tuple[tuple[Any, dict[str, Any]], ...] = (
        (FormRecoveryMiddleware, {}),
        (PreferenceCookieMiddleware, {"cookies": app.state.cookies}),
        (SubmitTimeMiddleware, {"cookies": app.state.cookies}),
        (SharedLinkMiddleware, {}),
        (BodyLimitMiddleware, {}),
        (RejectCompressedBodyMiddleware, {}),
        (CsrfMiddleware, {"base_url": settings.base_url}),
        (UnhandledErrorMiddleware, {}),
        (HeaderLimitMiddleware, {}),
        (CorsMiddleware, {}),
        (SecurityHeadersMiddleware, {"is_https": settings.is_https}),
        (TusVersionMiddleware, {}),
        (ClientIpMiddleware, {"proxies": settings.proxy_networks}),
        (HeadRequestMiddleware, {}),
        (RequestContextMiddleware, {}),
        (MergeSlashesMiddleware, {}),
    )
    for middleware, options in layers:
        app.add_middleware(middleware, **options)
    return app


def _fill_state(app: FastAPI, settings: GatewaySettings, rpc: Rpc) -> None:
    tokens = Tokens(rpc, settings.base_url)
    app.state.route_index = ROUTE_INDEX
    app.state.settings = settings
    app.state.rpc = rpc
    app.state.tokens = tokens
    app.state.upstreams = ExternalLoginClient(settings)
    app.state.boards = TimedCache(seconds=1, size=1000)
    app.state.hall_waits = TimedCache(seconds=30, size=1000)
    app.state.items = Items(rpc)
    store = FileStore(settings.files_url, settings.files_options)
    scanner = Clamd(settings.clamd) if settings.clamd else NoScanner()
    app.state.files = Files(rpc, store, Checker(rpc, store, scanner))
    app.state.file_parts = store, scanner
    app.state.made_pictures = PreviewCache()
    app.state.endpoints = WebhookUrlChecker(
        Resolver(), settings.webhook_networks, plain_at_loopback=not settings.is_production
    )
    # SSRF protection: everybody can make the platform send push notifications to a URL that their browser names, so in
    # production this URL must not be in a private network
    app.state.push_services = WebhookUrlChecker(Resolver(), () if settings.is_production else settings.webhook_networks)
    app.state.cookies = Cookies(settings)
    other_key = settings.other_cookie_key.get_secret_value() if settings.other_cookie_key else None
    make_cipher = partial(CookieCipher, settings.cookie_key.get_secret_value(), os.urandom, other_key=other_key)
    app.state.sign_in_cipher = make_cipher("sign-in")
    app.state.wechat_cipher = make_cipher("wechat")
    app.state.opener_cipher = make_cipher("opened-by")
    app.state.pairing_cipher = make_cipher("kiosk-pairing")
    app.state.card_cipher = make_cipher("card")
    app.state.ticket_cipher = make_cipher("phone-ticket")
    app.state.download_cipher = make_cipher("download")
    app.state.workbook_cipher = make_cipher("workbook")
    app.state.table_cipher = make_cipher("table")
    app.state.web_sessions = WebSessions(rpc, tokens)
    app.state.visits = Visits(rpc, tokens)
    app.state.listeners = Listeners()
    app.state.poller = Poller(rpc, settings.prometheus_url or None)
    app.state.reported_names = TimedCache[None](NAME_TTL_SECONDS, 10_000)
    app.state.work_counts = TimedCache[dict[str, int]](COUNTS_SECONDS, 1_000)
    app.state.published = TimedCache[dict[str, Any]](oauth_endpoints.TTL_SECONDS, 4)
    app.state.place_picture = HomePicture.read(settings.place_picture) if settings.place_picture else None
    app.state.branding = None
    app.state.site_pictures = SitePictures(rpc)
    app.state.describe_case_file = describe_pdfs
    app.state.zone = ZoneInfo(settings.time_zone)
    app.state.form_printer = FormPrinter(app.state.zone, list_printed_answers)


def _handle_errors(app: FastAPI) -> None:
    for error in SERVICE_ERRORS:
        app.add_exception_handler(error, on_error)
    app.add_exception_handler(SignInNeeded, on_sign_in_needed)
    app.add_exception_handler(MandateChanged, on_mandate_changed)
    app.add_exception_handler(FormReplaced, on_form_replaced)
    app.add_exception_handler(OpenedByAnother, on_opened_by_another)
    app.add_exception_handler(DoubleSubmit, on_double_submit)
    app.add_exception_handler(CannotSave, on_cannot_save)
    app.add_exception_handler(RequestValidationError, on_invalid_request)
    app.add_exception_handler(HTTPException, on_http_error)
    app.add_exception_handler(WouldChange, on_would_change)


@asynccontextmanager
async def _lifespan(app: FastAPI) -> AsyncIterator[None]:
    temp_dirs.remove_abandoned()
    app.state.rpc.start()
    await city.load(app.state.rpc)
    background_tasks = [
        asyncio.create_task(city.follow(app.state.rpc)),
        asyncio.create_task(app.state.files.checker.keep_working()),
        asyncio.create_task(consume_forever(app.state.rpc, app.state.listeners)),
        asyncio.create_task(run_health_checks(*app.state.file_parts)),
        asyncio.create_task(report_startup(app.state.rpc)),
    ]
    yield
    for task in background_tasks:
        task.cancel()
    await asyncio.gather(*background_tasks, return_exceptions=True)
    await app.state.upstreams.close()
    await app.state.rpc.stop()
    # after SIGTERM, uvicorn ends the process without returning to `main`
    tracing.stop()
