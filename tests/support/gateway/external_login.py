"""Canned RPC responses for sign-in through an external identity provider."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client

EN = {"Accept-Language": "en"}
FORM = EN | {"Origin": BASE}
LABEL = {"zh-Hans": "省网", "zh-Hant": "省網", "en": "the province"}
STATE = "5" * 64
REQUEST = "%2Foauth%2Fauthorize%3Fclient_id%3Dweb"
ASKED = {"page": "login", "redirect_uri": f"{BASE}/callback", "upstreams": [{"name": "city", "label": LABEL}]}
ARRIVED = {"why": "new", "label": LABEL, "name": "王*明", "number": "1101**********1234", "next": "/cases"}
SESSION = {"session": "secret", "max_age": 10, "subject": "s"}


class Process:
    """A fake of the process that calls upstreams. It records its calls."""

    def __init__(self, **answers: Any) -> None:
        self.answers = {"leave": {"address": "https://login.example/auth", "state": STATE}} | answers
        self.asked: list[tuple[Any, ...]] = []

    async def ask(self, method: str, *args: Any, **kwargs: Any) -> Any:
        self.asked.append((method, args, kwargs))
        return self.answers[method]


def opened(rpc: FakeRpc, **answers: Any) -> tuple[GatewayClient, Process]:
    client, process = make_gateway_client(rpc), Process(**answers)
    client.replace_state(upstreams=process)
    return client, process
