"""Finds addresses that a role can open. The routes come from the application itself, so that none is forgotten. Their
parameters come from samples, and from the links of the pages that have opened."""

from __future__ import annotations

import html
import re
from collections import Counter, deque
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import product
from typing import Final
from urllib.parse import parse_qsl, urljoin, urlsplit

import httpx2
from fastapi.routing import APIRoute

from bench.features.roles import Role
from gateway.server.app import ROUTE_INDEX

LEFT_OUT: Final = {
    "long work, which has its own benchmark": r"/(cases|granted)/export\.|/(package|batch)$",
    "streams": r"/news$",
    "steps of a sign-in or sign-out": r"/(callback|logout|signed-out|login/.*|timeout|idle|wait)$|/(hall|app)/login$",
    "for monitoring": r"^/metrics$",
}
"""Regular expressions for the routes that are not timed, by the reason."""
SEARCHES: Final = (
    "/?q=居住证",
    "/?q=我想开个小饭馆要办什么",
    "/api/v1/items?q=许可",
    "/api/v1/cases?status=refused&channel=kiosk",
    "/api/v1/cases?handler=civil-affairs&sort=limit",
    "/work?q=1234",
    "/work?q=陈晓明",
    "/cases?q=居住证",
    "/department/items?q=许可",
    "/operator/staff?q=李",
    "/answers?q=停车",
)
"""What people type, to which no link leads."""
MAX_VARIANTS: Final = 20
"""How many views of one route are opened, such as the tabs and filters of a list."""

ROUTES: Final = [route for route in ROUTE_INDEX.routes if "GET" in (route.methods or ())]

_LINK: Final = re.compile(r'(?:href|src)="([/?][^"#]*)')
_VIEW_PARAMETERS: Final = {"view", "tab", "show", "list", "sort", "status", "due", "kind", "by", "state"}
"""Their values choose a view. Other parameters give the same view of other data."""


@dataclass(frozen=True, slots=True)
class Address:
    route: str
    url: str

    @property
    def view(self) -> str:
        """Is the same for all addresses that show the same kind of page."""
        parts = []
        for name, value in sorted(parse_qsl(urlsplit(self.url).query)):
            if name in _VIEW_PARAMETERS or self.url in SEARCHES:
                parts.append(f"{name}={value}")
            else:
                parts.append(name)
        return f"{self.route}?{'&'.join(parts)}".removesuffix("?")


def find_reason_to_leave_out(route: str) -> str | None:
    for reason, pattern in LEFT_OUT.items():
        if re.search(pattern, route):
            return reason
    return None


class Crawler:
    """`statuses` has the best response of each route that was tried."""

    def __init__(self, role: Role, client: httpx2.Client, samples: Mapping[str, list[str]]) -> None:
        self.statuses: dict[str, int] = {}
        self._role = role
        self._client = client
        self._samples = samples
        self._tried: set[str] = set()
        self._opened: set[str] = set()
        self._variants: Counter[str] = Counter()

    def find_addresses(self) -> Iterator[Address]:
        waiting = deque(self._fill_routes())
        waiting.extend(_resolve(list(SEARCHES)))
        while waiting:
            address = waiting.popleft()
            if not self._is_new(address):
                continue
            self._tried.add(address.url)
            response = self._client.get(address.url)
            status = response.status_code
            self.statuses[address.route] = min(status, self.statuses.get(address.route, status))
            if response.is_success:
                self._opened.add(address.view)
                self._variants[address.route] += 1
                waiting.extend(_resolve(_list_links(address, response)))
                yield address

    def _is_new(self, address: Address) -> bool:
        if not self._role.tries(address.route) or find_reason_to_leave_out(address.route):
            return False
        if address.url in self._tried or address.view in self._opened:
            return False
        return self._variants[address.route] < MAX_VARIANTS or address.url in SEARCHES

    def _fill_routes(self) -> Iterator[Address]:
        for route in ROUTES:
            names = list(route.param_convertors)
            for values in product(*(self._samples.get(name, ()) for name in names)):
                yield Address(route.path_format, route.path_format.format(**dict(zip(names, values, strict=True))))


def _list_links(address: Address, response: httpx2.Response) -> list[str]:
    if not response.headers.get("Content-Type", "").startswith("text/html"):
        return []
    return [urljoin(address.url, html.unescape(link)) for link in dict.fromkeys(_LINK.findall(response.text))]


def _resolve(urls: list[str]) -> Iterator[Address]:
    for url in urls:
        parts = urlsplit(url)
        # These preferences would stay for all later pages.
        if parts.netloc or re.search(r"\b(lang|text-size)=", parts.query):
            continue
        _, found = ROUTE_INDEX.matches({"type": "http", "method": "GET", "path": parts.path})
        route = found.get("route")
        if isinstance(route, APIRoute) and "GET" in (route.methods or ()):
            yield Address(route.path_format, url)
