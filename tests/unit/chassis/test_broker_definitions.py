"""After `docker compose restart`, the job that creates the broker's accounts starts before the broker responds."""

from __future__ import annotations

from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from chassis import broker_definitions
from chassis.util import startup_wait
from onehall.contracts.broker_accounts import NAMES

NO_RESPONSE = 0


def apply(statuses: list[int], monkeypatch: pytest.MonkeyPatch) -> None:
    """Run the job against a management API that takes the status of each response from `statuses`."""

    class Management(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            status = statuses.pop(0)
            if status != NO_RESPONSE:
                self.send_response(status)
                self.end_headers()

        def log_message(self, *_: object) -> None: ...

    for name in NAMES:
        monkeypatch.setenv(broker_definitions.password_name(name), "password")
    monkeypatch.setattr(startup_wait, "sleep", lambda _: None)
    monkeypatch.setattr("sys.argv", ["chassis.broker_definitions", "apply", "--wait"])
    with HTTPServer(("127.0.0.1", 0), Management) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        monkeypatch.setenv("ONEHALL_BROKER_MANAGEMENT_URL", f"http://onehall:secret@127.0.0.1:{server.server_port}")
        try:
            broker_definitions.main()
        finally:
            server.shutdown()


def test_the_job_waits_for_a_broker_that_is_starting(monkeypatch: pytest.MonkeyPatch) -> None:
    statuses = [NO_RESPONSE, 503, 204]
    apply(statuses, monkeypatch)
    assert statuses == []


def test_the_wait_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    seconds = iter(range(0, 1_000, 100))
    monkeypatch.setattr(startup_wait, "monotonic", lambda: next(seconds))
    with pytest.raises(SystemExit, match="responds with 503"):
        apply([503, 503, 503, 204], monkeypatch)


def test_the_job_does_not_wait_for_a_wrong_password(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(SystemExit, match="an administrator's"):
        apply([401, 204], monkeypatch)
