"""Runs relying parties that others have written, each with the library that it would really use. There is also a person
who signs in to them with a browser."""

from __future__ import annotations

import json
import subprocess
import tempfile
import threading
from collections.abc import Callable
from contextlib import contextmanager
from typing import IO, Any

import httpx2

from cli.demo.oidc_client import authorize
from cli.demo.stories import PASSWORD
from gateway.styles.node import node
from tests.node import MODULES
from tests.support.servers.processes import SLOW

REDIRECT_URI = "http://127.0.0.1:9666/callback"
"""The URL to which the provider redirects the browser. No server listens there: the tests' browser only reads the URL,
and does not open it."""


class Person:
    """A person who signs in to a client and allows it to read their data. Their browser keeps its cookies."""

    def __init__(self, username: str = "citizen", redirect_uri: str = REDIRECT_URI) -> None:
        self.browser = httpx2.Client(timeout=SLOW)
        self._username, self._redirect_uri = username, redirect_uri

    def open(self, url: str) -> str:
        """Open the provider's URL to which a client redirects the browser, and sign in if necessary. Return the URL to
        which the provider redirects back. It contains the authorization response for the client."""
        return authorize(self.browser, url, self._redirect_uri, self._username, PASSWORD)

    def close(self) -> None:
        self.browser.close()


def play(
    program: str, open_url: Callable[[str], str], on_message: Callable[[Any], None] | None = None, **given: Any
) -> Any:
    """Run the program `tests/node/<program>.mjs`, and return its last message. When it needs a browser, it asks for one
    (dialogue.mjs), and `open_url` is called.

    `on_message` is called when the program waits for the test to do something. If the program fails, raise
    `AssertionError` with its errors.
    """
    command = [*node(), f"{program}.mjs", json.dumps(given)]
    with (
        tempfile.TemporaryFile("w+") as errors,
        subprocess.Popen(
            command, cwd=MODULES.parent, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True
        ) as process,
        _killed_after(process, SLOW),
    ):
        assert process.stdin is not None
        assert process.stdout is not None
        for line in process.stdout:
            message = json.loads(line)
            if "done" in message:
                return message["done"]
            reply = open_url(message["open"]) if "open" in message else _notify(on_message, message["told"])
            process.stdin.write(f"{reply}\n")
            process.stdin.flush()
        raise AssertionError(_text_of(errors))


def _notify(on_message: Callable[[Any], None] | None, message: Any) -> str:
    assert on_message is not None, f"no callback for {message}"
    on_message(message)
    return "done"


@contextmanager
def _killed_after(process: subprocess.Popen[str], seconds: float) -> Any:
    timer = threading.Timer(seconds, process.kill)
    timer.start()
    try:
        yield
    except BaseException:
        process.kill()
        raise
    finally:
        timer.cancel()


def _text_of(errors: IO[str]) -> str:
    errors.seek(0)
    return errors.read() or f"the program ended without a word, or took longer than {SLOW} s"
