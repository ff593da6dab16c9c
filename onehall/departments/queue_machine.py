"""A stand-in for a hall's queue machine. It prints a ticket of a local run, and is a sample for vendors."""

from __future__ import annotations

import argparse
import os
import sys
from typing import Any
from uuid import uuid4

import httpx2


def take(hall: httpx2.Client, line: str) -> Any:
    """Let the platform issue the number. A real machine sends the same key again until it gets a response."""
    return hall.post("tickets", json={"line": line}, headers={"Idempotency-Key": uuid4().hex}).raise_for_status().json()


def report(hall: httpx2.Client, number: str, counter: int) -> Any:
    """Report a number of the machine's own, and then its call."""
    hall.put(f"tickets/{number}", json={"number": number, "state": "waiting", "revision": 1}).raise_for_status()
    called = {"number": number, "state": "called", "counter": counter, "revision": 2}
    return hall.put(f"tickets/{number}", json=called).raise_for_status().json()


def connect(base: str, hall: str, client: str = "queue-machine") -> httpx2.Client:
    secret = os.environ.get("ONEHALL_CLIENT_SECRET", "onehall-demo-secret")
    grant = {"grant_type": "client_credentials", "scope": "tickets"}
    token = httpx2.post(f"{base}/oauth/token", auth=(client, secret), data=grant, timeout=30).raise_for_status().json()
    headers = {"Authorization": f"Bearer {token['access_token']}"}
    return httpx2.Client(base_url=f"{base}/api/v1/halls/{hall}/", headers=headers, timeout=30)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m onehall.departments.queue_machine", description=__doc__)
    parser.add_argument("line", help="the letter of a line, or with --counter a number such as A001")
    parser.add_argument("--counter", type=int, help="report that the machine has called the number to this counter")
    parser.add_argument("--hall", default="civic-centre")
    parser.add_argument("--client", default="queue-machine", help="its secret is read from ONEHALL_CLIENT_SECRET")
    parser.add_argument("--url", default=f"http://127.0.0.1:{os.environ.get('ONEHALL_PORT', '8000')}")
    given = parser.parse_args()
    try:
        with connect(given.url, given.hall, given.client) as hall:
            ticket = take(hall, given.line) if given.counter is None else report(hall, given.line, given.counter)
    except httpx2.HTTPStatusError as error:
        sys.exit(error.response.text)
    except httpx2.TransportError:
        sys.exit(f"{given.url} does not respond. Start it with `make up`, or name another with --url.")
    sys.stdout.write("{number} {state} {url}\n".format(**ticket))


if __name__ == "__main__":
    main()
