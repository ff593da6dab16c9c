"""The client's IP address, by which requests are rate limited."""

from __future__ import annotations

import asyncio
from ipaddress import ip_network

import pytest

from chassis.observability import statusz
from chassis.util import request_context
from gateway.http.client_ip import FEWEST_REQUESTS, REQUESTS_COUNTED, CallerAddress, caller_address
from tests.support.gateway.fakes import FakeRpc, make_door, make_settings

OURS = [ip_network("10.0.0.0/8"), ip_network("fd00::/8")]


@pytest.mark.attack("the address in a header is invented")
@pytest.mark.parametrize(
    ("peer", "forwarded", "address"),
    [
        ("203.0.113.7", "", "203.0.113.7"),
        # the header does not count if it comes from an IP address that we do not trust
        ("203.0.113.7", "198.51.100.1", "203.0.113.7"),
        ("10.0.0.1", "198.51.100.1", "198.51.100.1"),
        ("10.0.0.1", "198.51.100.1, 10.0.0.2", "198.51.100.1"),
        # the IP addresses in front of the first unknown one may be forged
        ("10.0.0.1", "192.0.2.99, 198.51.100.1, 10.0.0.2", "198.51.100.1"),
        ("fd00::1", "2001:db8::7", "2001:db8::7"),
        ("10.0.0.1", "[2001:db8::7]:443", "2001:db8::7"),
        ("10.0.0.1", "198.51.100.1:4711", "198.51.100.1"),
        ("10.0.0.1", "unknown", "10.0.0.1"),
        ("10.0.0.1", "", "10.0.0.1"),
        ("10.0.0.1", ", ,", "10.0.0.1"),
        ("10.0.0.1", "10.0.0.2," * 1_000, "10.0.0.2"),
        ("testclient", "198.51.100.1", "testclient"),
        (None, "198.51.100.1", None),
    ],
)
def test_the_last_stranger_in_the_chain_is_the_caller(peer: str | None, forwarded: str, address: str | None) -> None:
    assert caller_address(peer, forwarded, OURS) == address


def requests_through(app, client: str, count: int, **headers: str) -> None:
    async def send_all() -> None:
        for _ in range(count):
            raw = [(name.encode(), value.encode()) for name, value in headers.items()]
            await app({"type": "http", "path": "/", "client": (client, 1), "headers": raw}, None, None)

    asyncio.run(send_all())


async def nothing(*_: object) -> None:
    """An ASGI application that sends no response."""


def test_a_proxy_that_is_not_trusted_is_told_if_most_requests_come_through_it():
    app, said = CallerAddress(nothing, OURS), lambda: statusz.told()["unknown_proxy"]
    forwarded = {"x-forwarded-for": "198.51.100.1"}
    requests_through(app, "203.0.113.7", FEWEST_REQUESTS - 1, **forwarded)
    assert said() is None, "anybody can send a few"
    requests_through(app, "203.0.113.7", 1, **forwarded)
    assert said()["address"] == "203.0.113.7"
    requests_through(app, "10.0.0.1", 2 * REQUESTS_COUNTED, **forwarded)
    assert said() is None, "a trusted proxy is none of these"
    # the load balancer behind it is trusted, and it is not
    requests_through(app, "10.0.0.1", REQUESTS_COUNTED, **{"x-forwarded-for": "198.51.100.1, 203.0.113.7"})
    assert said()["address"] == "203.0.113.7"


def test_visitors_who_forge_the_header_are_no_proxy():
    app = CallerAddress(nothing, ())
    for visitor in range(REQUESTS_COUNTED // 10):
        requests_through(app, f"203.0.113.{visitor}", 10, **{"x-forwarded-for": "198.51.100.1"})
    assert statusz.told()["unknown_proxy"] is None


def test_without_a_setting_no_header_is_believed() -> None:
    assert make_settings().proxy_networks == ()
    assert make_settings(trusted_proxies="10.0.0.0/8, fd00::/8").proxy_networks == tuple(OURS)
    with pytest.raises(ValueError, match="not appear to be"):
        make_settings(trusted_proxies="proxy.internal")


def test_the_address_goes_with_every_call() -> None:
    seen = []

    def list_items(*_: object) -> dict[str, object]:
        seen.append(request_context.address.get())
        return {"items": [], "next": None}

    make_door(FakeRpc({"cases.list_items": list_items})).get("/api/v1/items")
    assert seen == ["127.0.0.1"]
