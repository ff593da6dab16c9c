"""What a browser does at the demo's second site (`cli/local/fakes/library.py`)."""

from __future__ import annotations

import httpx2

from tests.support.servers.processes import wait_until


def is_signed_in_at_library(browser: httpx2.Client, url: str) -> bool:
    return 'action="/sign-out"' in browser.get(url).raise_for_status().text


def wait_for_sign_out(browser: httpx2.Client, url: str) -> None:
    wait_until("the library is notified of the sign-out", lambda: not is_signed_in_at_library(browser, url))
