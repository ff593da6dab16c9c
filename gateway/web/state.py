"""What all requests of a gateway process share. `gateway.server.state_factory` builds it."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from starlette.requests import Request

from chassis.domain.case_record import Export
from chassis.domain.responses.hall_board import Board, HallWaits
from chassis.util.ttl_cache import TimedCache
from gateway.auth.external_login_client import ExternalLoginClient
from gateway.auth.sessions import CookieCipher, Cookies, Visits, WebSessions
from gateway.auth.tokens import Tokens
from gateway.branding.current import BrandingCache
from gateway.files.home_picture import HomePicture
from gateway.files.key_claim import KeyClaim
from gateway.files.preview_cache import PreviewCache
from gateway.files.service import Files
from gateway.files.virus_scanner import Clamd, NoScanner
from gateway.http.routing import RouteIndex
from gateway.http.webhook_url_check import WebhookUrlChecker
from gateway.i18n import Catalogue
from gateway.printing.forms.printer import FormPrinter
from gateway.rpc import Rpc
from gateway.rpc.catalogue_cache import Items
from gateway.settings import GatewaySettings
from gateway.web.live_updates.listeners import Listeners

if TYPE_CHECKING:
    from gateway.pages.city.picture_uploads import SitePictures
    from gateway.pages.platform.monitoring.poller import Poller


@dataclass(frozen=True, slots=True, kw_only=True)
class Ciphers:
    """Each purpose has its own cipher, so that what was encrypted for one is not valid for another."""

    sign_in: CookieCipher
    wechat: CookieCipher
    opener: CookieCipher
    pairing: CookieCipher
    card: CookieCipher
    ticket: CookieCipher
    download: CookieCipher
    workbook: CookieCipher
    table: CookieCipher
    rating: CookieCipher
    job: CookieCipher


@dataclass(frozen=True, slots=True, kw_only=True)
class GatewayState:
    settings: GatewaySettings
    zone: ZoneInfo
    route_index: RouteIndex
    rpc: Rpc
    listeners: Listeners
    poller: Poller
    jobs: set[asyncio.Task[None]]
    """The page jobs that run in this process."""

    cookies: Cookies
    ciphers: Ciphers
    tokens: Tokens
    web_sessions: WebSessions
    visits: Visits
    upstreams: ExternalLoginClient

    endpoints: WebhookUrlChecker
    push_services: WebhookUrlChecker

    files: Files
    key_claim: KeyClaim
    scanner: Clamd | NoScanner
    form_printer: FormPrinter
    describe_case_file: Callable[[Export, Catalogue, ZoneInfo], dict[str, dict[str, Any]]]
    """It words the PDFs of an archive package. That is the work of the pages, which the API must not import."""

    branding: BrandingCache
    place_picture: HomePicture | None
    site_pictures: SitePictures

    items: Items
    previews: PreviewCache
    boards: TimedCache[Board]
    hall_waits: TimedCache[HallWaits]
    work_counts: TimedCache[dict[str, int]]
    reported_names: TimedCache[None]
    """The officers whose names were recently sent to `cases`."""
    published: TimedCache[dict[str, Any]]
    """The responses of the OAuth endpoints that are the same for everybody, such as the public keys."""


def get_state(request: Request) -> GatewayState:
    state: GatewayState = request.app.state.gateway
    return state
