"""Benchmarks how many people can sign in to an OAuth client in a second, and what it costs to hash a password.

These people have a browser session already, so that no password is hashed when they sign in.
"""

from __future__ import annotations

import asyncio
import json
import time
from urllib.parse import parse_qs, urlencode, urlsplit

import httpx2
from authlib.oauth2.rfc7636 import create_s256_code_challenge

from bench.support.http_load import FORM, Connection, Request
from cli.demo.oidc_client import authorize
from cli.demo.stories import PASSWORD
from cli.local.platform import Platform
from services.identity.core import password_hashing
from tests.support.factories.demo_users import APP

CONNECTIONS = 16
LOGINS = 600
HASHES = 20

VERIFIER = "bench-" + 40 * "v"
"""The PKCE verifier of all sign-ins. It is always the same, because making one is the client's work, which is not
measured."""


def log_in_many(platform: Platform) -> float:
    """Return how many sign-ins the platform completes in a second."""
    url, cookies = _sign_in(platform.environment["ONEHALL_BASE_URL"])
    return LOGINS / asyncio.run(_log_in_many(int(platform.environment["ONEHALL_PORT"]), url, cookies))


def measure_hash() -> float:
    """Return how many milliseconds of CPU time the hash of one password takes (argon2id). This is the best of several
    runs."""
    took = []
    for _ in range(HASHES):
        started = time.process_time()
        password_hashing.hash_password(PASSWORD)
        took.append(time.process_time() - started)
    return 1000 * min(took)


def _sign_in(base: str) -> tuple[str, str]:
    """Sign a citizen in with a browser. Return the path that asks for an authorization code, and the browser's
    cookies."""
    query = {
        "client_id": APP.client_id,
        "response_type": "code",
        "redirect_uri": APP.redirect_uri,
        "scope": APP.scope,
        "nonce": "bench",
        "state": "bench",
        "code_challenge": create_s256_code_challenge(VERIFIER),
        "code_challenge_method": "S256",
    }
    path = f"/oauth/authorize?{urlencode(query)}"
    with httpx2.Client() as browser:
        authorize(browser, base + path, str(APP.redirect_uri), "citizen", PASSWORD)
        return path, "; ".join(f"{cookie.name}={cookie.value}" for cookie in browser.cookies.jar)


async def _log_in_many(gateway: int, path: str, cookies: str) -> float:
    """Sign in `LOGINS` times, over several connections at once. Return how many seconds this took."""
    numbers = iter(range(LOGINS))

    async def work() -> None:
        connection = await Connection.open(gateway)
        for _ in numbers:
            await _log_in(connection, path, cookies)
        connection.close()

    started = time.perf_counter()
    await asyncio.gather(*(work() for _ in range(CONNECTIONS)))
    return time.perf_counter() - started


async def _log_in(connection: Connection, path: str, cookies: str) -> None:
    """Sign in once. These are the five requests of a client that has just started and knows only the issuer's URL."""
    await connection.send(Request("/.well-known/openid-configuration"), 200)
    location = await connection.get_redirect(Request(path, headers=(f"Cookie: {cookies}",)))
    form = {
        "grant_type": "authorization_code",
        "code": parse_qs(urlsplit(location).query)["code"][0],
        "redirect_uri": APP.redirect_uri,
        "client_id": APP.client_id,
        "code_verifier": VERIFIER,
    }
    request = Request("/oauth/token", "POST", body=urlencode(form).encode(), content_type=FORM)
    tokens = json.loads(await connection.send(request, 200))
    await connection.send(Request("/oauth/jwks"), 200)
    await connection.send(Request("/oauth/userinfo", headers=(f"Authorization: Bearer {tokens['access_token']}",)), 200)
