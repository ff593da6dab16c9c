"""The sandbox: the process that decodes pictures and PDFs can do nothing else. All its tasks are started by
`sandbox_runner.call`, so the tasks here have the rights that a compromised decoder would have."""

from __future__ import annotations

import asyncio
import io
import json
import os
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from tests.support.gateway import sandbox_tasks

pytestmark = pytest.mark.slow

READING = ("read", "list", "read the checkout", "read the parent's environment")
SECRET = "secret of the gateway"


def call(task: sandbox_runner.Task, *arguments: Any) -> Any:
    return json.loads(asyncio.run(sandbox_runner.call(task, io.BytesIO, *arguments)) or b"null")


def allowed(tmp_path: Path) -> set[str]:
    """Return what the process was allowed to do, after checking that it has changed and reached nothing."""
    file = tmp_path / "data" / "secret"
    file.parent.mkdir()
    file.write_text(SECRET)
    with socket.create_server(("127.0.0.1", 0)) as server:
        errors = call(sandbox_tasks.try_everything, server.getsockname()[1], str(file))
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()
    assert [each.read_text() for each in file.parent.iterdir()] == [SECRET]
    assert set(errors.values()) <= {None, "EPERM", "EACCES"}
    return {name for name, error in errors.items() if error is None}


def start_after(monkeypatch: pytest.MonkeyPatch, code: str) -> None:
    """Let the process run this code first."""
    start = f"{code}\nimport runpy; runpy.run_module({sandbox_runner.__name__!r}, run_name='__main__')"
    popen = subprocess.Popen
    monkeypatch.setattr(subprocess, "Popen", lambda args, **rest: popen([args[0], "-c", start, *args[3:]], **rest))


def has_landlock() -> bool:
    probe = [sys.executable, "-c", "import landlock; landlock.landlock_abi_version()"]
    return subprocess.run(probe, capture_output=True, check=False).returncode == 0


@pytest.mark.attack("a picture or PDF is crafted to exploit or exhaust its decoder")
def test_sandbox_reaches_no_network_no_file_and_no_other_process(tmp_path: Path) -> None:
    if not has_landlock():
        pytest.skip("this kernel has no Landlock; the next test shows what holds without it")
    assert allowed(tmp_path) == {"thread"}


def test_without_landlock_it_can_only_read_more_and_operators_are_warned_once(tmp_path, monkeypatch, caplog) -> None:
    # no kernel has a system call with this number, so it fails like Landlock's on an old one
    start_after(monkeypatch, "import landlock.plumbing; landlock.plumbing.SYSCALL_CREATE_RULESET = 9_999")
    sandbox_runner._warn_once.cache_clear()
    assert allowed(tmp_path) == {"thread", *READING}
    call(sandbox_tasks.show_inheritance)
    assert ["without Landlock" in message for message in caplog.messages] == [True]


@pytest.mark.attack("a picture or PDF is crafted to exploit or exhaust its decoder")
def test_sandbox_inherits_no_secret_and_no_descriptor(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ONEHALL_COOKIE_KEY", SECRET)
    with (tmp_path / "open").open("w") as file:
        os.set_inheritable(file.fileno(), True)
        inherited = call(sandbox_tasks.show_inheritance)
    # Python itself sets the locale
    assert inherited["environment"].keys() <= {"MALLOC_ARENA_MAX", "LC_CTYPE"}
    # two pipes and /dev/null. `?` is Landlock's set of rules, which is no file
    assert [kind for kind in inherited["descriptors"].values() if kind != "?"] == ["p", "p", "c"]


@pytest.mark.attack("a picture or PDF is crafted to exploit or exhaust its decoder")
@pytest.mark.parametrize(
    ("task", "limits"),
    [
        (sandbox_tasks.use_much_memory, {}),
        (sandbox_tasks.write_without_end, {"_MAX_RESULT": 1_000_000}),
        (sandbox_tasks.ignore_the_alarm, {"TIMEOUT_SECONDS": 1}),
    ],
    ids=["memory", "output", "time"],
)
def test_sandbox_is_stopped_at_its_memory_output_and_time_limits(
    monkeypatch: pytest.MonkeyPatch, task: sandbox_runner.Task, limits: dict[str, int]
) -> None:
    for name, value in limits.items():
        monkeypatch.setattr(sandbox_runner, name, value)
    with pytest.raises(FileRefused, match="image-size"):
        call(task)


def test_a_crash_is_logged_without_anything_from_the_file(caplog, capfd) -> None:
    with pytest.raises(FileRefused, match="broken"):
        call(sandbox_tasks.crash)
    assert "KeyError" in caplog.text
    assert "a name from the file" not in caplog.text + capfd.readouterr().err
