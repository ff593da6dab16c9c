"""Finds the HTTP or SOCKS proxy through which a URL is reached. The environment names it: `https_proxy`, `ALL_PROXY`,
`NO_PROXY`.

There is no standard for these variables, and each program reads them in its own way. This one understands what people
write for any of them.
"""

from __future__ import annotations

import re
from fnmatch import fnmatchcase
from ipaddress import IPv4Address, IPv6Address
from urllib.parse import urlsplit
from urllib.request import getproxies

from onehall.contracts.ip_addresses import parse_ip, parse_network

_BETWEEN = re.compile(r"[\s,;]+")
_PORTS = {"http": 80, "https": 443}


def proxy_for(url: str) -> str | None:
    """Return the URL of the proxy for `url`, or None if it is reached directly.

    This machine, and names that only the own network knows, never need a proxy (`minio`, `minio.files.svc`).
    """
    parts = urlsplit(url)
    proxies = getproxies()
    proxy = (proxies.get(parts.scheme) or proxies.get("all") or "").strip()
    host = (parts.hostname or "").rstrip(".")
    ip = _ip_of(host)
    if not proxy or not host or _is_local(host, ip):
        return None
    exceptions = filter(None, _BETWEEN.split(proxies.get("no", "").casefold()))
    port = parts.port or _PORTS.get(parts.scheme)
    if any(_covers(entry, host, ip, port) for entry in exceptions):
        return None
    scheme, _, rest = proxy.rpartition("://")
    # desktops write `socks://`, which is version 5
    return f"{ {'': 'http', 'socks': 'socks5'}.get(scheme.casefold(), scheme.casefold()) }://{rest}"


def _ip_of(host: str) -> IPv4Address | IPv6Address | None:
    try:
        return parse_ip(host)
    except ValueError:
        return None


def _is_local(host: str, ip: IPv4Address | IPv6Address | None) -> bool:
    if ip is not None:
        return ip.is_loopback or ip.is_unspecified
    return "." not in host or host.endswith((".localhost", ".local", ".svc"))


def _covers(entry: str, host: str, ip: IPv4Address | IPv6Address | None, port: int | None) -> bool:
    """Whether an entry of `NO_PROXY` means this host, so that it needs no proxy. An entry is `*`, a name (which also
    covers all names below it), an IP address or a network, and each may have a port."""
    entry = entry.rpartition("://")[2]
    if entry.startswith("["):
        entry, _, only = entry[1:].partition("]")
        if only.startswith(":") and only.strip(":/") != str(port):
            return False
    try:
        network = parse_network(entry, strict=False)
    except ValueError:
        name, _, only = entry.partition(":")
        name = name.rstrip("/").removeprefix("*.").strip(".")
        is_meant = host == name or host.endswith(f".{name}") or fnmatchcase(host, name)
        return is_meant and only.rstrip("/") in ("", str(port))
    return ip is not None and ip in network
