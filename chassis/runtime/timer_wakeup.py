"""Wakes a service's timers by PostgreSQL's LISTEN/NOTIFY when a table has new rows, so that the service does not have
to poll the database many times a second.

A trigger on the table sends a notification (`chassis.tables.wake_on_insert`). The timers also run at their own
intervals, in case a notification was missed, and for everything that is tried again later.
"""

from __future__ import annotations

import logging
import select
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import closing

import psycopg2
from nameko.extensions import SharedExtension

from chassis.config.settings import database_url
from chassis.db.postgres import is_read_only, listen

log = logging.getLogger(__name__)

_RECONNECT_SECONDS = 2.0
_STAGGER_SECONDS = 0.1
_LISTEN_SECONDS = 60.0
"""After this many seconds without a notification, we check the connection: it must still work, and its server must
still accept writes."""


class Waker(SharedExtension):
    """Wakes the timers of a service when a table has new rows. All timers share one database connection. It is not
    opened if no timer waits for a table."""

    def __init__(self) -> None:
        super().__init__()
        self._sleepers: defaultdict[str, list[Callable[[], None]]] = defaultdict(list)

    def register(self, table: str, wake: Callable[[], None]) -> None:
        self._sleepers[table].append(wake)

    def start(self) -> None:
        if self._sleepers:
            self._thread = self.container.spawn_managed_thread(self._listen, identifier="waker")

    def stop(self) -> None:
        if self._sleepers:
            self._thread.kill()

    def _listen(self) -> None:
        url = database_url(self.container.service_name)
        while True:
            try:
                with closing(listen(url, self._sleepers, "onehall-waker")) as connection:
                    self._forward_notifications(connection)
            except psycopg2.Error as error:
                log.info(
                    "no notifications from the database (%s); timers still run at their own intervals",
                    type(error).__name__,
                )
                time.sleep(_RECONNECT_SECONDS)

    def _forward_notifications(self, connection: psycopg2.extensions.connection) -> None:
        """Wake timers for each notification of new rows. Return when the server has become read-only, because after a
        failover another server may send the notifications."""
        # rows may have arrived before we listened. Wake the timers one after the other: together they would each open a
        # connection, which the pool then keeps
        for wake in (wake for table in self._sleepers for wake in self._sleepers[table]):
            wake()
            time.sleep(_STAGGER_SECONDS)
        notified: set[str] = set()
        while True:
            for wake in (wake for table in notified for wake in self._sleepers[table]):
                wake()
            if not select.select([connection], [], [], _LISTEN_SECONDS)[0] and is_read_only(connection):
                return
            connection.poll()
            notified = {notification.channel for notification in connection.notifies}
            connection.notifies.clear()
