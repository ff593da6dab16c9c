"""Sample requests, and the operations of the OpenAPI document."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from typing import Any

from gateway.api.authentication import SCOPES
from gateway.server.app import create_app
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, make_settings

EVERY_SCOPE = " ".join(SCOPES)
FILING = {"item": "residence-permit", "form": {"full_name": "张三"}}


@cache
def describe() -> dict[str, Any]:
    return create_app(make_settings(), FakeRpc()).openapi()


def make_described_gateway(rpc: FakeRpc) -> GatewayClient:
    """Return a gateway that has its OpenAPI document already. Each other one takes seconds to make it."""
    client = make_gateway_client(rpc)
    client.app.openapi_schema = describe()
    return client


def api_operations() -> Iterator[tuple[str, str, dict[str, Any]]]:
    for path, operations in describe()["paths"].items():
        for method, operation in operations.items():
            yield method.upper(), path, operation


def sample_url(path: str) -> str:
    return re.sub(r"{\w+}", "1", path)
