"""The client's IP address, by which requests are rate limited."""

from __future__ import annotations

import asyncio
from ipaddress import ip_network

import pytest

from chassis.observability import statusz
from chassis.util import request_context
from gateway.http.client_ip import MIN_REQUESTS, REQUESTS_COUNTED, ClientIpMiddleware, client_ip
from tests.support.gateway.fakes import FakeRpc, make_gateway_client, make_settings

TRUSTED_NETWORKS = [ip_network("10.0.0.0/8"), ip_network("fd00::/8")]


@pytest.mark.attack("the IP address in a header is spoofed")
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
        # a socket for both versions of IP writes an IPv4 address as an IPv6 address
        ("10.0.0.1", "198.51.100.1, ::ffff:10.0.0.2", "198.51.100.1"),
        ("10.0.0.1", "198.51.100.1, [::FFFF:a00:2]:443", "198.51.100.1"),
        ("10.0.0.1", "198.51.100.1, ::ffff:10.0.0.2:443", "198.51.100.1"),
        ("::ffff:10.0.0.1", "::ffff:198.51.100.1", "198.51.100.1"),
        ("::ffff:203.0.113.7", "198.51.100.1", "203.0.113.7"),
        ("fd00::1%eth0", "2001:DB8:0::7%2", "2001:db8::7"),
        ("10.0.0.1", '"[2001:db8::7]:443"', "2001:db8::7"),
        ("10.0.0.1", "unknown", "10.0.0.1"),
        ("10.0.0.1", "", "10.0.0.1"),
        ("10.0.0.1", ", ,", "10.0.0.1"),
        ("10.0.0.1", "10.0.0.2," * 1_000, "10.0.0.2"),
        ("testclient", "198.51.100.1", "testclient"),
        (None, "198.51.100.1", None),
    ],
)
def test_last_untrusted_hop_is_the_client_ip(peer: str | None, forwarded: str, address: str | None) -> None:
    assert client_ip(peer, forwarded, TRUSTED_NETWORKS) == address


@pytest.mark.parametrize("listed", ["::ffff:10.20.0.5", "::ffff:10.20.0.0/112"])
@pytest.mark.parametrize("peer", ["10.20.0.5", "::ffff:10.20.0.5"])
def test_a_proxy_may_be_listed_by_its_mapped_address(listed: str, peer: str) -> None:
    proxies = make_settings(trusted_proxies=listed).proxy_networks
    assert client_ip(peer, "198.51.100.1", proxies) == "198.51.100.1"
    assert client_ip("10.21.0.5", "198.51.100.1", proxies) == "10.21.0.5"


def requests_through(app, client: str, count: int, **headers: str) -> None:
    async def send_all() -> None:
        for _ in range(count):
            raw = [(name.encode(), value.encode()) for name, value in headers.items()]
            await app({"type": "http", "path": "/", "client": (client, 1), "headers": raw}, None, None)

    asyncio.run(send_all())


async def noop_app(*_: object) -> None:
    """An ASGI application that sends no response."""


def test_untrusted_proxy_is_reported_if_most_requests_come_through_it():
    app, unknown_proxy = ClientIpMiddleware(noop_app, TRUSTED_NETWORKS), lambda: statusz.snapshot()["unknown_proxy"]
    forwarded = {"x-forwarded-for": "198.51.100.1"}
    requests_through(app, "203.0.113.7", MIN_REQUESTS - 1, **forwarded)
    assert unknown_proxy() is None, "anybody can send a few"
    requests_through(app, "203.0.113.7", 1, **forwarded)
    assert unknown_proxy()["address"] == "203.0.113.7"
    requests_through(app, "10.0.0.1", 2 * REQUESTS_COUNTED, **forwarded)
    assert unknown_proxy() is None, "a trusted proxy is none of these"
    # the load balancer behind it is trusted, and it is not
    requests_through(app, "10.0.0.1", REQUESTS_COUNTED, **{"x-forwarded-for": "198.51.100.1, 203.0.113.7"})
    assert unknown_proxy()["address"] == "203.0.113.7"


def test_visitors_who_forge_the_header_are_no_proxy():
    app = ClientIpMiddleware(noop_app, ())
    for visitor in range(REQUESTS_COUNTED // 10):
        requests_through(app, f"203.0.113.{visitor}", 10, **{"x-forwarded-for": "198.51.100.1"})
    assert statusz.snapshot()["unknown_proxy"] is None


def test_no_proxy_is_trusted_by_default() -> None:
    assert make_settings().proxy_networks == ()
    assert make_settings(trusted_proxies="10.0.0.0/8, fd00::/8").proxy_networks == tuple(TRUSTED_NETWORKS)
    with pytest.raises(ValueError, match="not appear to be"):
        make_settings(trusted_proxies="proxy.internal")


def test_client_ip_is_in_the_context_of_every_rpc() -> None:
    seen = []

    def list_items(*_: object) -> dict[str, object]:
        seen.append(request_context.client_ip.get())
        return {"items": [], "next": None}

    make_gateway_client(FakeRpc({"cases.list_items": list_items})).get("/api/v1/items")
    assert seen == ["127.0.0.1"]
