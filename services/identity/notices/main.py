"""Entry point of the process `python -m services.identity.notices`. It sends back-channel logout notices, and asks
upstreams who signs in there and who works at their offices, until it gets SIGTERM."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

from chassis.config import settings
from chassis.db import deadlines, schema_check, startup_log
from chassis.db.database import Database, Session
from chassis.db.pg_listener import Listener
from chassis.observability import logs, tracing
from chassis.runtime.rpc_over_http import PATH, secret_of, serve_calls
from chassis.util import clock
from chassis.webhooks.sender import Sender
from chassis.webhooks.ssrf_guard import Resolver
from services.identity.core.encryption import Cipher
from services.identity.notices.logout_sender import NoticeSender
from services.identity.notices.settings import NoticeSettings
from services.identity.notices.staff_sync_scheduler import run_staff_sync
from services.identity.notices.upstream_and_registry_calls import GatewayRequests
from services.identity.oauth.pairwise_subjects import Subjects

if TYPE_CHECKING:
    from services.identity.oauth.tokens import Issuer

_CONNECTIONS = 2


def issuer(session: Session, configuration: NoticeSettings) -> Issuer:
    # imported here, because the OAuth library is not needed until a notice is due
    from services.identity.oauth.signing_keys import load_keys
    from services.identity.oauth.tokens import Issuer

    key = configuration.cookie_key.get_secret_value()
    other = configuration.other_cookie_key.get_secret_value() if configuration.other_cookie_key else None
    keys = load_keys(session, Cipher(key, "signing-keys", other), clock.now())
    subjects = Subjects(session, Cipher(key, "pairwise-subjects", other))
    return Issuer(configuration.base_url, keys, subjects)


async def run(database: Database, configuration: NoticeSettings) -> None:
    resolver = Resolver()
    sender = Sender(
        resolver,
        configuration.webhook_networks,
        configuration.webhook_ca_file,
        configuration.webhook_timeout_seconds,
    )
    notices = NoticeSender(database, lambda session: issuer(session, configuration), sender)
    listening = asyncio.create_task(Listener(database.url, "logout_notices", notices.wake).run())
    handler = GatewayRequests(database, configuration, asyncio.get_running_loop())
    staff_sync = asyncio.create_task(run_staff_sync(handler.call, lambda: notices.has_offices))
    keys = (configuration.cookie_key, configuration.other_cookie_key)
    known = tuple(secret_of(key.get_secret_value()) for key in keys if key)
    await notices.serve(configuration.http_host, configuration.http_port, {PATH: serve_calls(known, handler.handle)})
    staff_sync.cancel()
    await handler.close()
    listening.cancel()
    await sender.close()
    resolver.close()


def main() -> None:
    logs.configure("logout-identity")
    configuration = settings.load(NoticeSettings)
    deadlines.enforce()
    schema_check.enforce("identity")
    startup_log.record_start(NoticeSettings, "identity")
    with tracing.exporting("logout-identity"):
        asyncio.run(run(Database(settings.database_url("identity"), _CONNECTIONS), configuration))
