"""Fixtures that run the process which calls external identity providers."""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Iterator
from typing import Any

import pytest
from joserfc import jwt
from joserfc.jwk import ECKey

from chassis.observability.http_server import serve
from chassis.runtime.rpc_over_http import PATH, secret_of, serve_calls
from gateway.rpc.calls import Call, result_of
from gateway.rpc.http_fallback import HttpTransport
from services.identity.notices.settings import NoticeSettings
from services.identity.notices.upstream_and_registry_calls import GatewayRequests
from tests.support.fakes.json_server import JsonServer
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY
from tests.support.servers.processes import SLOW

KEY = ECKey.generate_key("P-256", {"kid": "one"})


class Login:
    """An external login on this machine, an OpenID provider. `answers` are responses that override the right one at a
    path, and `hangs` lets every token wait."""

    def __init__(self) -> None:
        self.claims: dict[str, Any] = {}
        self.answers: dict[str, tuple[int, Any]] = {}
        self.hangs: threading.Event | None = None
        self.tokens = 0
        self.server = JsonServer(self.answer)
        self.issuer = self.server.url

    def answer(self, path: str, _: Any) -> tuple[int, Any]:
        if path in self.answers:
            return self.answers[path]
        if path == "/keys":
            return 200, {"keys": [KEY.as_dict(private=False)]}
        if path != "/token":
            names = {"authorization_endpoint": "auth", "token_endpoint": "token", "jwks_uri": "keys"}
            return 200, {"issuer": self.issuer} | {name: f"{self.issuer}/{at}" for name, at in names.items()}
        self.tokens += 1
        if self.hangs:
            self.hangs.wait(SLOW)
        now = int(time.time())
        about = {"iss": self.issuer, "aud": "onehall", "sub": "person-1", "iat": now, "exp": now + 60, "auth_time": now}
        return 200, {"id_token": jwt.encode({"alg": "ES256", "kid": "one"}, about | self.claims, KEY, ["ES256"])}


class Process:
    """The process that handles the gateway's RPC requests, in a thread of the test."""

    def __init__(self, driver: Any) -> None:
        self.driver = driver
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever)
        self._thread.start()
        settings = NoticeSettings(environment="local", base_url=BASE, cookie_key=COOKIE_KEY)
        self.questions = GatewayRequests(driver.database, settings, self._loop)
        secrets = (secret_of(COOKIE_KEY),)
        self._server = serve("127.0.0.1", 0, {PATH: serve_calls(secrets, self.questions.handle)})
        self.url = f"http://127.0.0.1:{self._server.server_port}"

    def ask(self, method: str, *args: Any, **kwargs: Any) -> Any:
        async def ask() -> Any:
            direct = HttpTransport({"logout-identity": self.url}, secret_of(COOKIE_KEY), SLOW)
            try:
                return result_of(await direct.call(Call("logout-identity", method, args, kwargs)))
            finally:
                await direct.close()

        return asyncio.run(ask())

    def close(self) -> None:
        asyncio.run_coroutine_threadsafe(self.questions.close(), self._loop).result(5)
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join(5)
        self._loop.close()
        self._server.stop()


@pytest.fixture
def process(driver: Any) -> Iterator[Process]:
    process = Process(driver)
    yield process
    process.close()
