"""Steps of the OAuth sign-in against a fake identity service."""

from __future__ import annotations

from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

from tests.support.gateway.fakes import FakeRpc, answer_jwks


def sign_in(rpc: FakeRpc, client: Any, page: str = "/cases") -> Any:
    """Begin to sign in at the web channel, in order to see a page. Return the parameters of the request to the
    provider."""
    start = client.get(f"/login/start?next={quote(page)}")
    return {name: values[0] for name, values in parse_qs(urlsplit(start.headers["location"]).query).items()}


def answer_token(endpoint: str, *_: Any) -> dict[str, Any]:
    if endpoint == "jwks":
        return answer_jwks()
    return {"status": 200, "headers": [], "body": '{"access_token": "t", "refresh_token": "r"}'}
