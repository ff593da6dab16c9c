"""Canned RPC responses and clients for registration and the account pages."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client, web_session

FORM = {"origin": BASE, "accept": "text/html"}
PASSWORD = "my password 1"
ASSURANCE = {"level": 1, "id_number": "1101**********0016", "changes": [], "registry": True}


def registering(**answers: Any) -> tuple[GatewayClient, FakeRpc]:
    rpc = FakeRpc({f"identity.{name}": response for name, response in answers.items()})
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_registration", "secret")
    return client, rpc


SESSION = {"session": "browser", "subject": "s", "max_age": 3_600, "device": "known"}


def own(**answers: Any) -> tuple[GatewayClient, FakeRpc]:
    known = {"get_web_session": web_session(), "get_assurance": ASSURANCE, "end_web_session": None}
    rpc = FakeRpc({f"identity.{name}": response for name, response in (known | answers).items()})
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "secret")
    client.cookies.set("onehall_session", "browser")
    return client, rpc
