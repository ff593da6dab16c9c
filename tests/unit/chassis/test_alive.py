"""The health check of our containers with Compose, which also ends a process that hangs."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest

from chassis import alive
from cli.local.state import ROOT


class Process:
    """A process of ours, as its container sees it. `well` are the paths at which it responds with 200."""

    def __init__(self) -> None:
        self.well = {"/healthz", "/readyz"}
        self.signals: list[bool] = []

    def check(self, url: str, deadline_file: Path, *, late: float | None = None) -> int:
        if late is not None:
            deadline_file.write_text(str(time.monotonic() - late))
        return alive.main(url, str(deadline_file))


@pytest.fixture
def process(monkeypatch: pytest.MonkeyPatch) -> Process:
    made = Process()
    monkeypatch.setattr(alive, "_is_in_a_container", lambda: True)
    monkeypatch.setattr(alive, "_terminate", lambda *, graceful: made.signals.append(graceful))
    return made


@pytest.fixture
def url(process: Process) -> Iterator[str]:
    class HealthHandler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200 if self.path in process.well else 503)
            self.end_headers()

        def log_message(self, *_: object) -> None: ...

    with ThreadingHTTPServer(("127.0.0.1", 0), HealthHandler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/readyz"
        server.shutdown()


def test_process_waiting_for_its_database_is_not_ready_but_not_terminated(
    process: Process, url: str, tmp_path: Path
) -> None:
    deadline_file = tmp_path / "until"
    assert process.check(url, deadline_file) == 0
    process.well = {"/healthz"}
    assert process.check(url, deadline_file, late=600) == 1
    assert not process.signals


def test_hanging_process_is_terminated_and_then_killed(process: Process, url: str, tmp_path: Path) -> None:
    deadline_file = tmp_path / "until"
    process.well = set()
    assert process.check(url, deadline_file) == 1
    assert not process.signals, "it may still be starting"
    process.well = {"/healthz", "/readyz"}
    process.check(url, deadline_file)
    process.well = set()
    process.check(url, deadline_file)
    assert not process.signals, "one bad answer is no hanging"
    process.check(url, deadline_file, late=1)
    process.check(url, deadline_file, late=alive.STOP_SECONDS + 1)
    assert process.signals == [True, False]


def test_nothing_is_killed_outside_a_container(url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> None:
        pytest.fail("a process of this machine would be ended")

    monkeypatch.setattr(alive.os, "kill", fail)
    (tmp_path / "until").write_text("0")
    assert alive.main("http://127.0.0.1:1/readyz", str(tmp_path / "until")) == 1


IN_A_CONTAINER = ("unshare", "--user", "--map-user=10001", "--pid", "--fork", "--kill-child", "--mount-proc")
# Like Docker's init, it forwards SIGTERM and exits with its child. The child inherits that SIGTERM is ignored: if it
# did that itself, the signal could come first
INIT = """
trap '' TERM
sleep 60 & hanging=$!
trap 'kill -TERM "$hanging"' TERM
for late in 1 60; do
    "$1" -c "import sys, time; from pathlib import Path; from chassis import alive
memory = Path(sys.argv[1]); memory.write_text(str(time.monotonic() - $late))
alive.main('http://127.0.0.1:1/readyz', str(memory))" "$2"
done
wait "$hanging"
"""


@pytest.mark.slow
def test_container_exits_when_its_hanging_process_is_killed(tmp_path: Path) -> None:
    if subprocess.run([*IN_A_CONTAINER, "true"], capture_output=True, check=False).returncode:
        pytest.skip("no process namespaces can be made here")
    command = [*IN_A_CONTAINER, "sh", "-c", INIT, "sh", sys.executable, str(tmp_path / "until")]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=50, check=False)
    assert done.returncode == 128 + 9, done.stderr
