"""A process that waits for PostgreSQL notifications (LISTEN/NOTIFY) listens at the writable server."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from chassis.db import pg_listener, postgres
from tests.support.servers.processes import wait_until
from tests.support.servers.read_only_database import all_sessions_read_only


def test_the_listener_reconnects_when_its_server_becomes_read_only(servers, monkeypatch):
    opened = []

    def listen(*arguments):
        opened.append(postgres.listen(*arguments))
        return opened[-1]

    monkeypatch.setattr(pg_listener, "listen", listen)
    monkeypatch.setattr(pg_listener, "LISTEN_SECONDS", 0.1)
    monkeypatch.setattr(pg_listener, "RECONNECT_SECONDS", 0.1)

    async def scenario() -> None:
        listener = pg_listener.Listener(servers.environment["ONEHALL_NOTIFY_DATABASE_URL"], "deliveries", lambda: None)
        running = asyncio.create_task(listener.run())
        with all_sessions_read_only(servers):
            await asyncio.to_thread(wait_until, "it has connected again", lambda: len(opened) > 1)
        running.cancel()
        with suppress(asyncio.CancelledError):
            await running

    asyncio.run(scenario())
    assert all(connection.closed for connection in opened)
