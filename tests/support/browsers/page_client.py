"""Opens pages over HTTP. This is much cheaper than a browser, and enough for a test that is not about scripts, layout
or the browser's history."""

from __future__ import annotations

import html
from collections.abc import Iterator
from contextlib import contextmanager

import httpx2

from cli.demo.stories import PASSWORD


@contextmanager
def browsing(base: str, username: str | None = None, start: str = "/login/start") -> Iterator[httpx2.Client]:
    """Yield a client that keeps cookies, follows redirects and reads English. With `username`, it opens `start` and
    signs in there."""
    headers = {"Accept": "text/html", "Accept-Language": "en", "Origin": base}
    with httpx2.Client(base_url=base, headers=headers, follow_redirects=True) as client:
        # the account's own language may be another one
        client.cookies.set("onehall_language", "en")
        if username:
            send_password(client, start, username).raise_for_status()
        yield client


def send_password(client: httpx2.Client, start: str, username: str, password: str = PASSWORD) -> httpx2.Response:
    """Open a page that leads to the sign-in form, and send the form."""
    return client.post(client.get(start).url, data={"username": username, "password": password})


def text_of(page: httpx2.Response) -> str:
    """Return the HTML of a page with its entities decoded, so that texts can be searched in it."""
    return html.unescape(page.raise_for_status().text)
