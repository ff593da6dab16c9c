"""The entry point, with leader election. It sends the events of one service to webhooks until SIGTERM: `python -m
chassis.webhooks <service>`."""

from __future__ import annotations

import asyncio
import logging
import signal
import sys
import time

import psycopg2

from chassis.config import settings
from chassis.db import deadlines, schema_check, startup_log
from chassis.db.postgres import error_code_of
from chassis.observability import dependency_health, http_server, logs, metrics, tracing
from chassis.util.async_wait import wait_with_timeout
from chassis.webhooks import signing_secrets
from chassis.webhooks.dispatcher import Dispatcher
from chassis.webhooks.housekeeping import Housekeeping
from chassis.webhooks.retry_policy import DELIVERED
from chassis.webhooks.sender import Sender
from chassis.webhooks.settings import WebhookSettings
from chassis.webhooks.ssrf_guard import Resolver
from chassis.webhooks.store import WebhookStore
from onehall.contracts import topology

log = logging.getLogger("chassis.webhooks")

_LEAD_SECONDS = 1.0
_LONGEST_WAIT_SECONDS = 5.0
_STALLED_SECONDS = 60.0


class Leader:
    """Sends the events of one service to webhooks. If there are several such processes, only the leader sends, and the
    others wait to replace it. After a failure of the broker or the database, it tries again."""

    def __init__(self, source: str, database_url: str, configuration: WebhookSettings) -> None:
        self._database_url = database_url
        self._settings = configuration
        other = configuration.other_webhook_key
        self._cipher = signing_secrets.cipher_for(
            configuration.webhook_key.get_secret_value(), other.get_secret_value() if other else None
        )
        self._resolver = Resolver()
        self._stopped = asyncio.Event()
        self._dispatcher: Dispatcher | None = None
        self._last_iteration = time.monotonic()
        self._leads = metrics.webhook_leader.labels(source)
        metrics.webhook_attempts.labels(DELIVERED)

    async def run(self) -> None:
        wait = _LEAD_SECONDS
        while not self._stopped.is_set():
            self._last_iteration = time.monotonic()
            try:
                await self._serve_term()
                wait = _LEAD_SECONDS
            except (psycopg2.Error, OSError) as error:
                dependency_health.mark_down(dependency_health.DATABASE, error_code_of(error))
                log.warning(
                    "webhooks get no events now, because the database cannot be used (%r); trying again in %s s",
                    error,
                    wait,
                )
                await wait_with_timeout(self._stopped, wait)
                wait = min(2 * wait, _LONGEST_WAIT_SECONDS)
        self._resolver.close()

    def stop(self) -> None:
        self._stopped.set()
        if self._dispatcher is not None:
            self._dispatcher.stop()

    def is_alive(self) -> bool:
        """Whether the process is healthy: it still tries to become the leader or, as the leader, reaches the
        database."""
        dispatcher = self._dispatcher
        return (
            time.monotonic() - (dispatcher.last_db_response if dispatcher else self._last_iteration) < _STALLED_SECONDS
        )

    async def _serve_term(self) -> None:
        store = await asyncio.to_thread(WebhookStore, self._database_url)
        try:
            while not self._stopped.is_set():
                if await asyncio.to_thread(store.try_lead):
                    await self._dispatch(store)
                    return
                dependency_health.mark_up(dependency_health.DATABASE)
                self._last_iteration = time.monotonic()
                await wait_with_timeout(self._stopped, _LEAD_SECONDS)
        finally:
            store.close()

    async def _dispatch(self, store: WebhookStore) -> None:
        log.info("leading")
        housekeeping = Housekeeping(self._database_url, self._settings.webhook_retention_days)
        sender = Sender(
            self._resolver,
            self._settings.webhook_networks,
            self._settings.webhook_ca_file,
            self._settings.webhook_timeout_seconds,
        )
        self._dispatcher = Dispatcher(store, sender, self._cipher, self._settings.amqp_uri.get_secret_value())
        housekeeping.start()
        self._leads.set(1)
        try:
            await self._dispatcher.run()
        finally:
            self._leads.set(0)
            self._dispatcher = None
            dependency_health.forget(dependency_health.BROKER)
            await sender.close()
            await asyncio.to_thread(housekeeping.stop)


async def run(source: str, database_url: str, configuration: WebhookSettings) -> None:
    leader = Leader(source, database_url, configuration)
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, leader.stop)
    healthy = http_server.check(leader.is_alive)
    http_server.serve(configuration.http_host, configuration.http_port, {"/healthz": healthy, "/readyz": healthy})
    await leader.run()


def main() -> None:
    if sys.argv[1:] != [topology.SUBSCRIBABLE]:
        sys.exit(f"usage: python -m chassis.webhooks {topology.SUBSCRIBABLE}")
    source = sys.argv[1]
    logs.configure(f"webhooks-{source}")
    configuration = settings.load(WebhookSettings)
    deadlines.enforce()
    schema_check.enforce(source)
    startup_log.record_start(WebhookSettings, source)
    with tracing.exporting(f"webhooks-{source}"):
        asyncio.run(run(source, settings.database_url(source), configuration))
