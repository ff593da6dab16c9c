"""Drives a browser by WebDriver, the W3C's protocol that every browser has.

Playwright only drives browsers of its own. Selenium cannot be installed beside the services: `httpx2` uses its library
`trio` as soon as that is there, and `trio` does not start in a process with eventlet.
"""

from __future__ import annotations

import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any

import httpx2

from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import wait_until

SECONDS = 60
ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
"""The name under which the protocol says which element is meant (section 12)."""


class WebDriverError(Exception):
    """The browser has refused a command. The arguments are the name of the error and its message."""


class Driver:
    def __init__(self, url: str, capabilities: Mapping[str, Any]) -> None:
        self._http = httpx2.Client(base_url=url, timeout=SECONDS, trust_env=False)
        wait_until("the driver answers", self._is_ready)
        begun = self._request("POST", "/session", capabilities={"alwaysMatch": dict(capabilities)})
        self._session = f"/session/{begun['sessionId']}"

    def do(self, command: str, **given: Any) -> Any:
        return self._request("POST", f"{self._session}/{command}", **given)

    def get(self, what: str) -> Any:
        return self._request("GET", f"{self._session}/{what}")

    def find(self, selector: str, *, by: str = "css selector") -> list[str]:
        """Return the ids of all elements that match."""
        return [each[ELEMENT] for each in self.do("elements", using=by, value=selector)]

    def end(self) -> None:
        self._request("DELETE", self._session)
        self._http.close()

    def _is_ready(self) -> bool:
        with suppress(httpx2.TransportError):
            return bool(self._request("GET", "/status")["ready"])
        return False

    def _request(self, method: str, path: str, **given: Any) -> Any:
        response = self._http.request(method, path, json=given if method == "POST" else None)
        value = response.json()["value"]
        if response.is_error:
            raise WebDriverError(value["error"], value["message"])
        return value


@contextmanager
def driving(
    binary: str, capabilities: Mapping[str, Any], environment: Mapping[str, str] | None = None
) -> Iterator[Driver]:
    """Start the WebDriver server, and the browser."""
    port = free_port()
    with subprocess.Popen(
        [binary, f"--port={port}"], env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    ) as process:
        try:
            driver = Driver(f"http://127.0.0.1:{port}", capabilities)
            yield driver
            driver.end()
        finally:
            process.terminate()
