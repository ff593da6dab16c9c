"""`onehall env` prints settings for `eval`, and `onehall logs` the ends of the logs."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from cli.local import __main__ as commands
from cli.local.platform import Platform
from cli.local.status import describe_details
from tests.support.servers.command_line import call_command
from tests.support.servers.processes import SLOW, wait_until


@pytest.fixture(autouse=True)
def keep_signal_handlers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(commands, "STOP_SIGNALS", ())


@pytest.fixture
def state(tmp_path: Path) -> str:
    (tmp_path / "log").mkdir()
    for name in ("cases", "cases-2", "relay-cases"):
        (tmp_path / f"log/{name}.log").write_text(f"old {name}\nnew {name}\n")
    return str(tmp_path)


def test_env_prints_only_the_export_lines_of_status(tmp_path, monkeypatch):
    platform = Platform(tmp_path, 8000, settings={})
    monkeypatch.setattr(Platform, "is_running", lambda _: True)
    monkeypatch.setattr(commands, "_running", lambda _: platform)
    code, output, errors = call_command({}, "env")
    exports = [line.strip() for line in describe_details(platform).splitlines() if "export " in line]
    assert (code, output.splitlines(), errors) == (0, exports, "")


def test_env_prints_no_client_without_the_demo(tmp_path, monkeypatch):
    monkeypatch.setattr(Platform, "is_running", lambda _: True)
    _, output, errors = call_command({"ONEHALL_DEMO": "off"}, "env", "--state", str(tmp_path))
    assert [line.split("=")[0] for line in output.splitlines()] == ["export ONEHALL_ISSUER", "export ONEHALL_AMQP_URI"]
    assert "@" not in output
    assert "onehall client add" in errors


@pytest.mark.parametrize("command", ["env", "logs"])
def test_without_a_platform_the_error_says_how_to_start_one(tmp_path, command):
    code, output, errors = call_command({}, command, "--state", str(tmp_path))
    assert (code, output) == (2, "")
    assert "`make up`" in errors


@pytest.mark.parametrize(
    ("process", "shown"),
    [([], ["cases", "cases-2", "relay-cases"]), (["cases"], ["cases", "cases-2"]), (["cases-2"], ["cases-2"])],
)
def test_logs_shows_the_last_lines_of_a_stopped_platform(state, capfd, process, shown):
    assert call_command({}, "logs", *process, "-n", "1", "--state", state)[0] == 0
    lines = [line for line in capfd.readouterr().out.splitlines() if line.startswith(("old", "new"))]
    assert lines == [f"new {name}" for name in shown]


def test_logs_suggests_a_name(state):
    code, _, errors = call_command({}, "logs", "casses", "--state", state)
    assert code == 2
    assert "did you mean cases?" in errors


@pytest.mark.slow
def test_logs_follows_a_rotated_log_until_ctrl_c(state, tmp_path):
    log = tmp_path / "log/relay-cases.log"
    printed = tmp_path / "printed"
    command = [sys.executable, "-m", "cli", "logs", "relay-cases", "--follow", "--state", state]
    with printed.open("w") as output, subprocess.Popen(command, stdout=output, process_group=0) as follower:
        try:
            wait_until("it follows", lambda: "new relay-cases" in printed.read_text())
            log.rename(log.with_suffix(".log.1"))
            log.write_text("after the rotation\n")
            wait_until("it has reopened the log", lambda: "after the rotation" in printed.read_text())
        finally:
            os.killpg(follower.pid, signal.SIGINT)
        assert follower.wait(SLOW) == 0
