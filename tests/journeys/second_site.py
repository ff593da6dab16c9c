"""A website that the operator connects on the page of clients: the demo's library, in a city without the demo."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Thread

from cli.local.fakes.library_server import LibraryServer
from tests.journeys.browser import Browser
from tests.journeys.city import City
from tests.support.servers.debian_servers import free_port

CLIENT_PAGE = "/operator/clients/library"


@contextmanager
def add_library(city: City, operator: Browser) -> Iterator[str]:
    """Run the site with the settings that the page shows, and yield its URL."""
    port = free_port()
    url = f"http://127.0.0.1:{port}"
    typed = {"name": "图书馆", "id": "library", "redirect_uris": f"{url}/callback", "post_logout_uris": f"{url}/"}
    typed["backchannel_logout_uri"] = f"{url}/backchannel-logout"
    added = operator.submit(operator.open("/operator/clients/new/website").form("/website"), typed).require_ok()
    shown = dict(re.findall(r"(ISSUER|CLIENT_ID|CLIENT_SECRET)=([^\s<]+)", added.html))
    with LibraryServer("127.0.0.1", port, shown["ISSUER"], shown["CLIENT_ID"], shown["CLIENT_SECRET"]) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield url
        finally:
            server.shutdown()
