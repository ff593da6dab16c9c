"""Runs the gateway and `identity` in one process, at a URL with a host name. They use the database of the test servers,
and no broker.

So tests that need a host name in a browser do not have to start a whole platform. Passkeys, for example, do not work
without a host name.
"""

from __future__ import annotations

import asyncio
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

import uvicorn
from sqlalchemy import select, update

from chassis.db.database import Database
from chassis.runtime.service import ANONYMOUS
from gateway.rpc.calls import Call, Calls
from gateway.server.app import create_app
from services.identity.core import tables
from services.identity.service import IdentityService
from services.identity.settings import IdentitySettings
from tests.support.gateway.fakes import make_settings
from tests.support.identity.oauth_driver import COOKIE_KEY, at_once
from tests.support.servers.processes import SLOW, wait_until

SHARED = "shared-by-the-door-and-the-services"


class IdentityAlone(Calls):
    """A fake of the gateway's `Rpc`. Calls of `identity` are handled in this process, in a thread. There are no other
    services."""

    def __init__(self, database: Database, settings: IdentitySettings) -> None:
        super().__init__(self.answer)
        self._database = database
        self._settings = settings

    def start(self) -> None: ...

    async def stop(self) -> None: ...

    async def can_reach_services(self) -> bool:
        return True

    async def answer(self, call: Call) -> Any:
        assert call.service == "identity", f"{call.name} is asked where only identity is"
        entrypoints = IdentityService()
        own = {"database": self._database, "actor": call.actor or ANONYMOUS, "settings": self._settings}
        for attribute, value in (own | {"offload": at_once}).items():
            setattr(entrypoints, attribute, value)
        return await asyncio.to_thread(partial(getattr(entrypoints, call.method), *call.args, **call.kwargs))


@contextmanager
def running_gateway(database: Database, environment: str = "local") -> Iterator[str]:
    """Run the gateway until the block ends, and yield its URL. During this time, sign-ins of the client `web` may
    redirect to this URL. `environment` is the setting `ONEHALL_ENVIRONMENT` for `identity`."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        base = f"http://localhost:{listener.getsockname()[1]}"
        own = {"environment": environment, "base_url": base, "AMQP_URI": "amqp://nobody@127.0.0.1:1//"}
        managed = {"broker_management_url": "http://nobody@127.0.0.1:1", "rpc_secret": SHARED, "cookie_key": COOKIE_KEY}
        calls = IdentityAlone(database, IdentitySettings(**own | managed))
        app = create_app(make_settings(base_url=base, cookie_key=COOKIE_KEY), calls)
        server = uvicorn.Server(uvicorn.Config(app, log_level="warning", lifespan="off"))
        thread = threading.Thread(target=server.run, args=([listener],))
        with _web_comes_back_to(database, f"{base}/callback"):
            thread.start()
            try:
                wait_until("the door is open", lambda: server.started)
                yield base
            finally:
                server.should_exit = True
                thread.join(SLOW)


@contextmanager
def _web_comes_back_to(database: Database, url: str) -> Iterator[None]:
    client = tables.clients
    this = client.c.id == "web"
    with database.transaction() as session:
        before = list(session.execute(select(client.c.redirect_uris).where(this)).scalar_one())
        session.execute(update(client).where(this).values(redirect_uris=[*before, url]))
    yield
    with database.transaction() as session:
        session.execute(update(client).where(this).values(redirect_uris=before))
