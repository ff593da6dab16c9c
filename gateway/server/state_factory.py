"""Builds the `GatewayState` from the settings."""

from __future__ import annotations

import os
from functools import partial
from zoneinfo import ZoneInfo

from chassis.util.ttl_cache import TimedCache
from chassis.webhooks.ssrf_guard import Resolver
from gateway.api.cases.acting_staff_names import NAME_TTL_SECONDS
from gateway.auth.external_login_client import ExternalLoginClient
from gateway.auth.sessions import CookieCipher, Cookies, Visits, WebSessions
from gateway.auth.tokens import Tokens
from gateway.branding.current import BrandingCache
from gateway.files.home_picture import HomePicture
from gateway.files.key_claim import KeyClaim
from gateway.files.preview_cache import PreviewCache
from gateway.files.service import Files
from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.files.virus_scanner import Clamd, NoScanner
from gateway.http.routing import RouteIndex
from gateway.http.webhook_url_check import WebhookUrlChecker
from gateway.pages.archive.pdf_content import describe_pdfs
from gateway.pages.auth import oauth_endpoints
from gateway.pages.cases.worklist import COUNTS_SECONDS
from gateway.pages.city.picture_uploads import SitePictures
from gateway.pages.forms.printed_answers import list_printed_answers
from gateway.pages.platform.monitoring.poller import Poller
from gateway.printing.forms.printer import FormPrinter
from gateway.rpc import Rpc
from gateway.rpc.catalogue_cache import Items
from gateway.settings import GatewaySettings
from gateway.web.live_updates.listeners import Listeners
from gateway.web.state import Ciphers, GatewayState


def build_state(settings: GatewaySettings, rpc: Rpc, route_index: RouteIndex) -> GatewayState:
    zone = ZoneInfo(settings.time_zone)
    tokens = Tokens(rpc, settings.base_url)
    rpc.on_access_changed = tokens.access_changes.refresh
    store = FileStore.of(settings)
    scanner = Clamd(settings.clamd) if settings.clamd else NoScanner()
    place_picture = HomePicture.read(settings.place_picture) if settings.place_picture else None
    # SSRF protection: everybody can make the platform send push notifications to a URL that their browser names, so in
    # production this URL must not be in a private network
    push_networks = () if settings.is_production else settings.webhook_networks
    return GatewayState(
        settings=settings,
        zone=zone,
        route_index=route_index,
        rpc=rpc,
        listeners=Listeners(),
        poller=Poller(rpc, settings.prometheus_url or None),
        jobs=set(),
        cookies=Cookies(settings),
        ciphers=_build_ciphers(settings),
        tokens=tokens,
        web_sessions=WebSessions(rpc, tokens),
        visits=Visits(rpc, tokens),
        upstreams=ExternalLoginClient(settings),
        endpoints=WebhookUrlChecker(
            Resolver(), settings.webhook_networks, plain_at_loopback=not settings.is_production
        ),
        push_services=WebhookUrlChecker(Resolver(), push_networks),
        files=Files(rpc, store, Checker(rpc, store, scanner)),
        key_claim=KeyClaim(rpc, store),
        scanner=scanner,
        form_printer=FormPrinter(zone, list_printed_answers),
        describe_case_file=describe_pdfs,
        branding=BrandingCache(settings, place_picture),
        place_picture=place_picture,
        site_pictures=SitePictures(rpc),
        items=Items(rpc),
        previews=PreviewCache(),
        boards=TimedCache(seconds=1, size=1000),
        hall_waits=TimedCache(seconds=30, size=1000),
        work_counts=TimedCache(seconds=COUNTS_SECONDS, size=1000),
        reported_names=TimedCache(seconds=NAME_TTL_SECONDS, size=10_000),
        published=TimedCache(seconds=oauth_endpoints.TTL_SECONDS, size=4),
    )


def _build_ciphers(settings: GatewaySettings) -> Ciphers:
    other_key = settings.other_cookie_key.get_secret_value() if settings.other_cookie_key else None
    make_cipher = partial(CookieCipher, settings.cookie_key.get_secret_value(), os.urandom, other_key=other_key)
    return Ciphers(
        sign_in=make_cipher("sign-in"),
        wechat=make_cipher("wechat"),
        opener=make_cipher("opened-by"),
        pairing=make_cipher("kiosk-pairing"),
        card=make_cipher("card"),
        ticket=make_cipher("phone-ticket"),
        download=make_cipher("download"),
        workbook=make_cipher("workbook"),
        table=make_cipher("table"),
        rating=make_cipher("rating"),
        job=make_cipher("job"),
    )
