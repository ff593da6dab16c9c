"""Which requests go through the proxy in the environment, in whatever way somebody has written its URL."""

from __future__ import annotations

import asyncio
import os
import socket
import threading
from collections.abc import Iterator

import httpx2
import pytest

from chassis.net.proxy_transport import AsyncProxied, Proxied
from onehall.contracts.proxies import proxy_for

PROXY = "http://proxy.example:3128"
EXTERNAL_URL = "https://sms.provider.example/send"
SOCKS = b"\x05"
"""The first byte that a SOCKS client sends. It is the version of the protocol (RFC 1928, section 3)."""
_NAMES = ("http_proxy", "https_proxy", "all_proxy", "no_proxy")


@pytest.fixture(autouse=True)
def without_proxies(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in os.environ:
        if name.lower() in _NAMES:
            monkeypatch.delenv(name)


@pytest.mark.parametrize(
    ("name", "written", "proxy"),
    [
        ("https_proxy", PROXY, PROXY),
        ("HTTPS_PROXY", PROXY, PROXY),
        ("ALL_PROXY", "proxy.example:3128", PROXY),
        ("all_proxy", "socks5h://127.0.0.1:7890/", "socks5h://127.0.0.1:7890/"),
        ("ALL_PROXY", "socks://127.0.0.1:7890", "socks5://127.0.0.1:7890"),
        ("https_proxy", " HTTP://proxy.example:3128\r", PROXY),
        ("http_proxy", PROXY, None),
        ("https_proxy", "", None),
    ],
)
def test_external_url_uses_the_proxy_of_the_environment(
    monkeypatch: pytest.MonkeyPatch, name: str, written: str, proxy: str | None
) -> None:
    monkeypatch.setenv(name, written)
    assert proxy_for(EXTERNAL_URL) == proxy


@pytest.mark.parametrize(
    "url",
    [
        "http://127.0.0.1:8000",
        "https://localhost",
        "http://[::1]:80/x",
        "http://minio:9000",
        "http://0.0.0.0",
        "https://register.city.svc.cluster.local",
    ],
)
def test_loopback_and_internal_hosts_bypass_the_proxy(monkeypatch: pytest.MonkeyPatch, url: str) -> None:
    monkeypatch.setenv("all_proxy", PROXY)
    assert proxy_for(url) is None


@pytest.mark.parametrize(
    ("exceptions", "is_direct"),
    [
        ("*", True),
        ("localhost,127.0.0.1,.provider.example", True),
        ("localhost, provider.example", True),
        ("localhost *.Provider.Example", True),
        ("a.example;sms.provider.example:443", True),
        ("https://sms.provider.example/", True),
        ("sms.provider.example:8443", False),
        ("rovider.example,example.com,,", False),
        ("10.0.0.0/8,::1", False),
    ],
)
def test_no_proxy_matches_host_names(monkeypatch: pytest.MonkeyPatch, exceptions: str, is_direct: bool) -> None:
    monkeypatch.setenv("https_proxy", PROXY)
    monkeypatch.setenv("NO_PROXY", exceptions)
    assert (proxy_for(EXTERNAL_URL) is None) == is_direct


@pytest.mark.parametrize(
    ("exceptions", "is_direct"),
    [("10.0.0.0/8", True), ("10.20.1.7", True), ("10.20.*", True), ("10.20.1.7:8080", True), ("192.168.0.0/16", False)],
)
def test_no_proxy_matches_ip_addresses_and_networks(
    monkeypatch: pytest.MonkeyPatch, exceptions: str, is_direct: bool
) -> None:
    monkeypatch.setenv("http_proxy", PROXY)
    monkeypatch.setenv("no_proxy", exceptions)
    assert (proxy_for("http://10.20.1.7:8080/register") is None) == is_direct
    monkeypatch.setenv("no_proxy", "fd00::/8")
    assert proxy_for("http://[fd00::7]/") is None


@pytest.mark.parametrize(
    ("exceptions", "url", "is_direct"),
    [
        ("[fd00::7]:8080", "http://[fd00:0::7]:8080/", True),
        ("[fd00::7]:8080", "http://[fd00::7]/", False),
        ("10.0.0.0/8", "http://[::ffff:10.20.1.7]/", True),
        ("::ffff:10.20.1.7", "http://10.20.1.7/", True),
        ("", "http://[::ffff:127.0.0.1]/", True),
    ],
)
def test_no_proxy_matches_other_spellings_of_an_ip_address(
    monkeypatch: pytest.MonkeyPatch, exceptions: str, url: str, is_direct: bool
) -> None:
    monkeypatch.setenv("http_proxy", PROXY)
    monkeypatch.setenv("no_proxy", exceptions)
    assert (proxy_for(url) is None) == is_direct


class Listener:
    """A server that records the first bytes of each connection. It responds as a web server does, or as one behind a
    SOCKS proxy."""

    def __init__(self) -> None:
        self._listening = socket.create_server(("127.0.0.1", 0))
        self.host_port = f"127.0.0.1:{self._listening.getsockname()[1]}"
        self.received: list[bytes] = []
        self._thread = threading.Thread(target=self._listen)
        self._thread.start()

    def _listen(self) -> None:
        while True:
            connection, _ = self._listening.accept()
            with connection:
                data = connection.recv(4096)
                if not data:
                    return
                self.received.append(data)
                if data.startswith(SOCKS):
                    connection.sendall(b"\x05\x00")
                    self.received.append(connection.recv(4096))
                    connection.sendall(b"\x05\x00\x00\x01" + bytes(6))
                    connection.recv(4096)
                connection.sendall(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")

    def end(self) -> None:
        socket.create_connection(self._listening.getsockname()).close()
        self._thread.join()
        self._listening.close()


@pytest.fixture
def listener() -> Iterator[Listener]:
    listener = Listener()
    yield listener
    listener.end()


def get_status(url: str) -> int:
    with httpx2.Client(transport=Proxied(lambda proxy: httpx2.HTTPTransport(proxy=proxy))) as client:
        return client.get(url).status_code


async def get_status_async(url: str) -> int:
    transport = AsyncProxied(lambda proxy: httpx2.AsyncHTTPTransport(proxy=proxy))
    async with httpx2.AsyncClient(transport=transport) as client:
        return (await client.get(url)).status_code


@pytest.mark.parametrize(
    "get", [get_status, lambda url: asyncio.run(get_status_async(url))], ids=["threads", "asyncio"]
)
def test_clients_connect_through_the_proxy_or_directly(
    monkeypatch: pytest.MonkeyPatch, listener: Listener, get
) -> None:
    monkeypatch.setenv("HTTP_PROXY", f"http://{listener.host_port}")
    assert get("http://provider.example/send") == 204
    assert get(f"http://{listener.host_port}/own") == 204
    assert [data.split()[1] for data in listener.received] == [b"http://provider.example/send", b"/own"]


def test_socks_proxy_is_supported(monkeypatch: pytest.MonkeyPatch, listener: Listener) -> None:
    monkeypatch.setenv("ALL_PROXY", f"socks://{listener.host_port}")
    assert get_status("http://provider.example/send") == 204
    assert b"provider.example" in listener.received[1]


def test_unsupported_proxy_scheme_fails_only_proxied_requests(
    monkeypatch: pytest.MonkeyPatch, listener: Listener
) -> None:
    monkeypatch.setenv("ALL_PROXY", "socks4://127.0.0.1:1")
    assert get_status(f"http://{listener.host_port}/own") == 204
    with pytest.raises(httpx2.ProxyError, match="must begin with"):
        get_status("http://provider.example/send")
