"""The application factory: builds the FastAPI application. Its settings and the RPC client for the services are
arguments."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from typing import Any

from fastapi import FastAPI
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException

from chassis.formats import temp_dirs
from chassis.observability import tracing
from gateway import api, city
from gateway.api.callbacks import sms_callbacks, wechat_chat
from gateway.api.documents.resumable_uploads import TusVersionMiddleware
from gateway.api.specs import asyncapi, openapi
from gateway.assistants import endpoint as assistants
from gateway.auth.long_requests import EndedAccessMiddleware
from gateway.files.health_check import run_health_checks
from gateway.http.client_ip import ClientIpMiddleware
from gateway.http.cors import CorsMiddleware
from gateway.http.head_requests import HeadRequestMiddleware, WouldChange, on_would_change
from gateway.http.routing import MergeSlashesMiddleware, RouteIndex, with_prefix
from gateway.pages.auth import oauth_endpoints
from gateway.pages.auth.sign_out_cleanup import on_sign_out_pending
from gateway.pages.routes import ROUTERS
from gateway.rpc import Rpc
from gateway.server import health_check
from gateway.server.startup_report import report_startup
from gateway.server.state_factory import build_state
from gateway.settings import GatewaySettings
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
from gateway.web.page import FormReplaced, MandateChanged, SignInNeeded, SignOutPending
from gateway.web.problems import SERVICE_ERRORS
from gateway.web.request_middleware import (
    FormRecoveryMiddleware,
    PreferenceCookieMiddleware,
    RequestContextMiddleware,
    SharedLinkMiddleware,
    UnhandledErrorMiddleware,
)
from gateway.web.state import GatewayState

ROUTE_INDEX = RouteIndex(
    (
        *with_prefix(api.PREFIX, api.ROUTERS),
        *with_prefix("", (part.router for part in (asyncapi, oauth_endpoints, sms_callbacks, wechat_chat))),
        *(route for router, path in ROUTERS for route in with_prefix(path, (router,))),
        *with_prefix("", (health_check.router,)),
    )
)


def create_app(settings: GatewaySettings, rpc: Rpc) -> FastAPI:
    state = build_state(settings, rpc, ROUTE_INDEX)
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
        lifespan=lambda _: _lifespan(state),
        # FastAPI's own telemetry has paths and queries, and ours contain codes that give access
        telemetry={"tracing": False, "metrics": False, "logs": False},
    )
    app.openapi = partial(openapi.describe, app, ROUTE_INDEX, settings.base_url)  # type: ignore[method-assign]
    app.add_route("/api/openapi.json", openapi.show)
    app.state.gateway = state
    app.router.routes.append(ROUTE_INDEX)
    if settings.assistants:
        app.router.routes.extend(assistants.make_routes())
    app.mount("/static", static_files.files())
    _handle_errors(app)
    action_metrics.init_counters()
    # the middleware that is added last is the outermost
    layers: tuple[tuple[Any, dict[str, Any]], ...] = (
        (EndedAccessMiddleware, {"tokens": state.tokens}),
        (FormRecoveryMiddleware, {}),
        (PreferenceCookieMiddleware, {"cookies": state.cookies}),
        (SubmitTimeMiddleware, {"cookies": state.cookies}),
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
        (HeadRequestMiddleware, {"routes": ROUTE_INDEX}),
        (RequestContextMiddleware, {}),
        (MergeSlashesMiddleware, {}),
    )
    for middleware, options in layers:
        app.add_middleware(middleware, **options)
    return app


def _handle_errors(app: FastAPI) -> None:
    for error in SERVICE_ERRORS:
        app.add_exception_handler(error, on_error)
    app.add_exception_handler(SignInNeeded, on_sign_in_needed)
    app.add_exception_handler(SignOutPending, on_sign_out_pending)
    app.add_exception_handler(MandateChanged, on_mandate_changed)
    app.add_exception_handler(FormReplaced, on_form_replaced)
    app.add_exception_handler(OpenedByAnother, on_opened_by_another)
    app.add_exception_handler(DoubleSubmit, on_double_submit)
    app.add_exception_handler(CannotSave, on_cannot_save)
    app.add_exception_handler(RequestValidationError, on_invalid_request)
    app.add_exception_handler(HTTPException, on_http_error)
    app.add_exception_handler(WouldChange, on_would_change)


@asynccontextmanager
async def _lifespan(state: GatewayState) -> AsyncIterator[None]:
    temp_dirs.remove_abandoned()
    state.rpc.start()
    await asyncio.gather(city.load(state.rpc), state.key_claim.start(), state.tokens.access_changes.refresh())
    background_tasks = [
        asyncio.create_task(state.tokens.access_changes.follow()),
        asyncio.create_task(city.follow(state.rpc)),
        asyncio.create_task(state.key_claim.follow()),
        asyncio.create_task(state.files.checker.keep_working()),
        asyncio.create_task(consume_forever(state.rpc, state.listeners)),
        asyncio.create_task(run_health_checks(state.files.store, state.scanner)),
        asyncio.create_task(report_startup(state.rpc)),
    ]
    yield
    background_tasks += state.jobs
    for task in background_tasks:
        task.cancel()
    await asyncio.gather(*background_tasks, return_exceptions=True)
    await state.upstreams.close()
    await state.rpc.stop()
    # after SIGTERM, uvicorn ends the process without returning to `main`
    tracing.stop()
