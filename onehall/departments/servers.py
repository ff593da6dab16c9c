"""Connects to the platform's server over HTTP: directly, or through the proxy that the environment variables name."""

from __future__ import annotations

from base64 import b64encode
from http.client import HTTPConnection, HTTPSConnection
from urllib.parse import SplitResult, unquote, urlsplit

from onehall.contracts.certificates import system_authorities
from onehall.contracts.proxies import proxy_for


class Server:
    """The platform's server at the URL `address`. It is thread-safe, because each connection is a new one."""

    def __init__(self, address: str) -> None:
        self._url = address
        self._parts = urlsplit(address)
        # load the CA certificates only once, because this takes longer than a request
        self._authorities = system_authorities() if self._parts.scheme == "https" else None
        self._proxy: SplitResult | None = None
        """The proxy, if the last connection needed it, otherwise None. It is tried first the next time, because waiting
        for a direct connection would take seconds before each request."""

    def connect(self, seconds: float) -> HTTPConnection:
        """Connect to the server directly. If that fails, connect through the proxy. Each attempt takes `seconds` at
        most. Raise `OSError` if there is no connection."""
        proxy = self._proxy
        if proxy is None:
            connection = self._connection(self._parts, seconds)
            try:
                connection.connect()
            except OSError:
                proxy = urlsplit(proxy_for(self._url) or "")
                if self._authorities is None or proxy.scheme != "http":
                    raise
            else:
                return connection
        connection = self._connection(proxy, seconds)
        account = f"{unquote(proxy.username or '')}:{unquote(proxy.password or '')}"
        proxy_headers = (
            {"Proxy-Authorization": f"Basic {b64encode(account.encode()).decode()}"} if proxy.username else {}
        )
        # the proxy only learns the server's name. It cannot read what is sent, because that is encrypted
        connection.set_tunnel(self._parts.hostname or "", self._parts.port, proxy_headers)
        try:
            connection.connect()
        except OSError:
            self._proxy = None
            raise
        self._proxy = proxy
        return connection

    def _connection(self, to: SplitResult, seconds: float) -> HTTPConnection:
        if self._authorities is None:
            return HTTPConnection(to.hostname or "", to.port, timeout=seconds)
        port = to.port or (80 if to.scheme == "http" else None)
        return HTTPSConnection(to.hostname or "", port, timeout=seconds, context=self._authorities)
