"""The relay's entry point, with leader election. It publishes the events of one service until SIGTERM: `python -m
chassis.relay <service>`."""

from __future__ import annotations

import logging
import signal
import sys
import threading
import time
from contextlib import closing

import psycopg2
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pika.exceptions import AMQPError, ConnectionBlockedTimeout

from chassis.config import settings
from chassis.db import deadlines, schema_check, startup_log
from chassis.db.postgres import error_code_of
from chassis.observability import dependency_health, http_server, logs, metrics, statusz, tracing
from chassis.relay.maintenance import Maintenance
from chassis.relay.management_api import Management
from chassis.relay.publisher import Publisher
from chassis.relay.replay_store import ReplayStore
from chassis.relay.retention import Retention
from chassis.relay.settings import RelaySettings
from chassis.relay.store import OutboxListener, OutboxStore
from onehall.contracts import topology

log = logging.getLogger("chassis.relay")

_LEAD_SECONDS = 1.0
_LONGEST_WAIT_SECONDS = 5.0
_STALLED_SECONDS = 60.0
_SHUTDOWN_SECONDS = 2.0
_BROKER_PARTS = (dependency_health.BROKER, dependency_health.BROKER_MANAGEMENT, dependency_health.BROKER_RESOURCES)

INTERRUPTIONS = (psycopg2.Error, AMQPError, AMQPConnectorException, OSError)
"""Errors that mean that the broker or the database cannot be reached. `AMQPConnectorException` is one of them, because
pika raises it if a frozen broker takes too long, and it is no `AMQPError`."""


class Relay:
    """Publishes the events of one service. If there are several relays for the service, only the leader publishes, and
    the others wait to replace it. After a failure of the broker or the database, it tries again."""

    def __init__(self, source: str, configuration: RelaySettings, database_url: str) -> None:
        self._source = source
        self._amqp_uri = configuration.amqp_uri.get_secret_value()
        self._database_url = database_url
        self._management = Management(configuration.broker_management_url.get_secret_value(), self._amqp_uri)
        self._retention = Retention(database_url, configuration.history_months)
        self._stopped = threading.Event()
        self._publisher: Publisher | None = None
        self._last_iteration = time.monotonic()
        self._has_led = False
        self._leads = metrics.relay_leader.labels(source)

    def run(self) -> None:
        wait = _LEAD_SECONDS
        while not self._stopped.is_set():
            self._last_iteration = time.monotonic()
            try:
                self._serve_term()
            except INTERRUPTIONS as error:
                _record_failure(error)
                wait = _LEAD_SECONDS if self._has_led else wait
                if statusz.is_watched():
                    wait = min(wait, statusz.FRESH_SECONDS)
                log.warning("the relay cannot reach the database or the broker (%r); trying again in %s s", error, wait)
                self._stopped.wait(wait)
                wait = min(2 * wait, _LONGEST_WAIT_SECONDS)

    def stop(self) -> None:
        self._stopped.set()
        if self._publisher is not None:
            self._publisher.stop()

    def is_alive(self) -> bool:
        """Whether the process is healthy: it still tries to become the leader or, as the leader, reaches the
        database."""
        publisher = self._publisher
        return time.monotonic() - (publisher.last_db_response if publisher else self._last_iteration) < _STALLED_SECONDS

    def _serve_term(self) -> None:
        self._has_led = False
        store = OutboxStore(self._database_url, self._source)
        try:
            while not store.try_lead():
                dependency_health.mark_up(dependency_health.DATABASE)
                # only the leader asks the broker, so an alarm of our own term would never end. It is kept between two
                # terms of ours, because an alarm ends each of them
                metrics.broker_alarm.clear()
                dependency_health.forget(*_BROKER_PARTS)
                statusz.remove_entry(statusz.UNSENT)
                self._last_iteration = time.monotonic()
                if self._stopped.wait(_LEAD_SECONDS):
                    return
            # each term fails at once while the broker is down, which is just when the backlog grows. So it is measured
            # first, and shown until another relay leads or the database fails
            statusz.show_measurement(statusz.UNSENT, store.backlog().unsent)
            dependency_health.mark_up(dependency_health.DATABASE)
            self._publish(store)
        finally:
            self._leads.set(0)
            metrics.clear_leader_metrics()
            statusz.remove_entry(statusz.QUEUES)
            statusz.remove_entry("stuck")
            store.close()

    def _publish(self, store: OutboxStore) -> None:
        with (
            closing(OutboxListener(self._database_url)) as listener,
            closing(ReplayStore(self._database_url, self._source)) as replays,
        ):
            publisher = Publisher(self._source, self._amqp_uri, store, listener)
            maintenance = Maintenance(
                self._source, self._amqp_uri, replays, publisher, self._management, self._retention
            )
            self._publisher = publisher
            self._leads.set(1)
            self._has_led = True
            log.info("leading")
            maintenance.start()
            try:
                if not self._stopped.is_set():
                    publisher.run()
            finally:
                self._publisher = None
                # wait for the old thread, because the threads of two terms must not run at the same time. A process
                # that ends does not wait long, because the broker may be frozen
                maintenance.stop(_SHUTDOWN_SECONDS if self._stopped.is_set() else None)


def _record_failure(error: Exception) -> None:
    if isinstance(error, psycopg2.Error):
        dependency_health.mark_down(dependency_health.DATABASE, error_code_of(error))
        # without its database the relay does not connect to the broker, so it would never see that recover
        dependency_health.forget(dependency_health.BROKER)
        statusz.remove_entry(statusz.UNSENT)
    else:
        is_blocked = isinstance(error, ConnectionBlockedTimeout)
        dependency_health.mark_down(
            dependency_health.BROKER,
            dependency_health.BLOCKED if is_blocked else dependency_health.error_code_of(error),
        )


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1] not in topology.publishers():
        sys.exit(f"usage: python -m chassis.relay {{{'|'.join(topology.publishers())}}}")
    source = sys.argv[1]
    logs.configure(f"relay-{source}")
    configuration = settings.load(RelaySettings)
    deadlines.enforce()
    schema_check.enforce(source)
    startup_log.record_start(RelaySettings, source)
    relay = Relay(source, configuration, settings.database_url(source))
    signal.signal(signal.SIGTERM, lambda *_: relay.stop())
    signal.signal(signal.SIGINT, lambda *_: relay.stop())
    healthy = http_server.check(relay.is_alive)
    http_server.serve(configuration.http_host, configuration.http_port, {"/healthz": healthy, "/readyz": healthy})
    with tracing.exporting(f"relay-{source}"):
        relay.run()
