"""Closes clients' connections to the message broker when their access token has expired or they may no longer
authenticate.

RabbitMQ checks a token when a client presents it and at each new operation. But a client that is already consuming goes
on receiving messages after its token has expired.

The platform cannot see when a client renews its token. But it can see the client's consumers, and the broker accepts a
new consumer only with a valid token. So clients start a new consumer with each new token, and a connection is closed if
its newest consumer is older than a token can be (docs/develop/reasons/events.md).
"""

from __future__ import annotations

import logging
from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from enum import StrEnum

import httpx2

from chassis.observability import dependency_health
from chassis.util import clock
from services.identity.broker.management import Connection, Consumer, Management
from services.identity.core import metrics
from services.identity.core.clients.domain import Client

log = logging.getLogger(__name__)

MAX_CONNECTIONS = 50
"""How many connections to the message broker one client may have. The broker itself can only limit the connections of
all clients together, so one client could take them all."""


class CloseReason(StrEnum):
    """Why a client's connection to the broker is closed."""

    DISABLED = "disabled"
    ENDED = "ended"
    EXPIRED = "expired"
    SURPLUS = "surplus"


REASONS = {
    CloseReason.DISABLED: "the client is disabled",
    CloseReason.ENDED: "the client's last day is over",
    CloseReason.EXPIRED: "the access token has expired and was not renewed",
    CloseReason.SURPLUS: "the client has too many connections",
}


def reason_to_close(client: Client, proved_at: datetime, now: datetime, longest: timedelta) -> CloseReason | None:
    """Return why a client's connection to the message broker must be closed, or None if it may stay open.

    `proved_at` is when the client last showed a valid token on this connection. `longest` is how long that is enough.
    """
    if client.is_disabled:
        return CloseReason.DISABLED
    if client.has_ended(now):
        return CloseReason.ENDED
    return CloseReason.EXPIRED if now - proved_at > longest else None


class ConnectionCloser:
    """Closes connections to the message broker that must not stay open. For this it remembers when it first saw each
    consumer.

    Each replica of the service can run one, because they all see the same connections. `longest` is how old a
    connection's newest consumer may be: a token's lifetime and some extra time. `own_user` is the platform's account at
    a broker where all its processes share one account. Its connections are never closed.
    """

    def __init__(self, management: Management, longest: timedelta, own_user: str) -> None:
        self._management = management
        self._longest = longest
        self._own_user = own_user
        self._first_seen: dict[Consumer, datetime] = {}
        self._proofs: dict[Connection, datetime] = {}
        self._is_broker_down = False

    def check(self, clients: Collection[Client], now: datetime) -> None:
        """Close the connections of these clients that must not stay open. If the broker does not respond, log a
        warning. The next check then closes them."""
        try:
            self._check({client.id: client for client in clients if client.id != self._own_user}, now)
        except (httpx2.HTTPError, ValueError, KeyError) as error:
            # log only one warning while the broker is down, not one for each check
            log.log(
                logging.DEBUG if self._is_broker_down else logging.WARNING,
                "the connections of subscribers cannot be checked: %r",
                error,
            )
            self._is_broker_down = True
            dependency_health.mark_down(dependency_health.BROKER_MANAGEMENT, type(error).__name__)
        else:
            self._is_broker_down = False
            dependency_health.mark_up(dependency_health.BROKER_MANAGEMENT)
            metrics.broker_watched.set(clock.timestamp())

    def _check(self, clients: dict[str, Client], now: datetime) -> None:
        connections = [found for found in self._management.connections() if found.user in clients]
        consumers = self._management.consumers() if connections else []
        self._first_seen = {consumer: self._first_seen.get(consumer, now) for consumer in consumers}
        self._proofs = {connection: self._newest_proof(connection) for connection in connections}
        surplus = _surplus(connections)
        for connection, proof in self._proofs.items():
            reason = reason_to_close(clients[connection.user], proof, now, self._longest)
            if reason is None and connection in surplus:
                reason = CloseReason.SURPLUS
            if reason is not None:
                self._close(connection, reason)

    def _newest_proof(self, connection: Connection) -> datetime:
        """Return when the client last showed a valid token on this connection, as far as we can see.

        A later check never returns an earlier time. When a consumer is replaced, the old one disappears from the list
        at once, but the new one may be missing for a moment, because the plugin updates the list every 5 seconds.
        """
        known = self._proofs.get(connection, connection.connected_at)
        consumers = [at for consumer, at in self._first_seen.items() if consumer.connection == connection.name]
        return max([known, *consumers])

    def _close(self, connection: Connection, reason: CloseReason) -> None:
        self._management.close_connection(connection.name, REASONS[reason])
        metrics.broker_connections_closed.labels(reason).inc()
        log.info("closed a connection of %s to the broker: %s", connection.user, REASONS[reason])


def _surplus(connections: Iterable[Connection]) -> set[Connection]:
    """Return the connections that are too many. If a client has more than `MAX_CONNECTIONS`, these are its newest
    ones."""
    of_client: dict[str, list[Connection]] = defaultdict(list)
    for connection in sorted(connections, key=lambda connection: connection.connected_at):
        of_client[connection.user].append(connection)
    return {connection for each in of_client.values() for connection in each[MAX_CONNECTIONS:]}
