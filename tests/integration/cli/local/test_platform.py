"""What the processes and files of the local platform reveal, and to whom."""

from __future__ import annotations

import json
import os
import stat
import subprocess
import sys
from pathlib import Path

import psutil  # type: ignore[import-untyped]
import psycopg2
import pytest

from cli.local import broker, database
from cli.local.environment import is_ours
from cli.local.health_check import is_free
from cli.local.platform import Platform
from cli.local.supervision import supervisor_process
from tests.support.servers.processes import wait_until


def processes_of(platform: Platform, name: str) -> list[psutil.Process]:
    parents = [psutil.Process(pid) for pid in platform.pids(name)]
    return parents + [child for parent in parents for child in parent.children(recursive=True)]


def read_environ(process: psutil.Process) -> str:
    """Return the environment variables of a process, which other processes of the same user can read in /proc. The
    result is empty for a process that has just ended, as a server's workers do."""
    try:
        return (Path("/proc") / str(process.pid) / "environ").read_text(errors="replace")
    except FileNotFoundError, ProcessLookupError:
        return ""


@pytest.mark.skipif(not Path("/proc/self/environ").exists(), reason="no /proc here")
@pytest.mark.parametrize("name", ["database", "epmd", "broker", "stand-ins"])
def test_server_environment_contains_no_secret(name: str, servers: Platform) -> None:
    environments = [read_environ(process) for process in processes_of(servers, name)]

    assert any(environments)
    assert not [secret for secret in servers.secret.values() for text in environments if secret in text]


def test_supervisor_environment_has_no_onehall_variables(servers: Platform) -> None:
    supervisor = supervisor_process(servers.state)
    assert supervisor
    assert not [name for name in supervisor.environ() if is_ours(name)]


def test_state_folders_and_files_are_private(servers: Platform) -> None:
    state = servers.state
    # the folder `database` belongs to the server's user, who may be the same as ours
    for folder in (state.log, state.broker, state.database / "data"):
        assert stat.S_IMODE(folder.stat().st_mode) == 0o700
    for file in (state.environment, state.secrets, state.settings, state.supervisor_configuration):
        assert stat.S_IMODE(file.stat().st_mode) == 0o600


def test_folders_of_an_earlier_version_are_made_private(tmp_path: Path) -> None:
    state = Platform(tmp_path, 8000).state
    state.log.mkdir(mode=0o755)
    state.broker.mkdir(mode=0o755)

    state.create()

    assert {stat.S_IMODE(folder.stat().st_mode) for folder in (state.log, state.broker)} == {0o700}


def test_settings_diff_lists_only_values_that_reach_a_process(tmp_path: Path) -> None:
    at_start = {"ONEHALL_ANSWER_DAYS": "5", "ONEHALL_LETTERS": "false", "ONEHALL_PLACE_NAME": "en=Here"}
    # processes never get the last two settings from outside
    now = at_start | {"ONEHALL_LETTERS": "true", "ONEHALL_RPC_SECRET": "x" * 20, "ONEHALL_CLIENT_SECRET": "a program's"}
    del now["ONEHALL_ANSWER_DAYS"]
    running, desired = (Platform(tmp_path, 8000, settings=settings) for settings in (at_start, now))
    assert running.differences(desired) == {"ONEHALL_ANSWER_DAYS", "ONEHALL_LETTERS"}
    assert running.differences(running) == set()


def test_a_broker_that_crashes_leaves_its_dump_in_the_state_folder(tmp_path: Path, servers: Platform) -> None:
    state = Platform(tmp_path / "state", 8000).state
    state.create()
    (checkout := tmp_path / "checkout").mkdir()
    crash = [broker.find_program("erl"), "-noinput", "-eval", 'erlang:halt("nothing to do")']
    subprocess.run(crash, cwd=checkout, env=os.environ | broker.environment(state, servers.ports), check=False)
    assert "nothing to do" in (state.log / "erl_crash.dump").read_text()
    assert list(checkout.iterdir()) == []


LEFT = """
import os, signal, socket, subprocess, sys
taken = socket.create_server(("127.0.0.1", 0))
subprocess.Popen([sys.executable, "-c", sys.argv[1], str(os.getpid())], env={}, pass_fds=[taken.fileno()])
print(taken.getsockname()[1], flush=True)
signal.pause()
"""
KEEPS_THE_PORT = """
import os, sys, time
while os.getppid() == int(sys.argv[1]):
    time.sleep(0.01)
time.sleep(0.5)
"""
"""The source of a program that continues for a moment after its parent has ended, and keeps its port so long. A killed
server does the same until its last thread has ended."""


def test_down_frees_the_ports(tmp_path: Path) -> None:
    platform = Platform(tmp_path, 8000)
    platform.state.create()
    of_supervisor = {
        "SUPERVISOR_SERVER_URL": f"unix://{platform.state.supervisor_socket}",
        "SUPERVISOR_PROCESS_NAME": "broker",
    }
    command = [sys.executable, "-c", LEFT, KEEPS_THE_PORT]
    with subprocess.Popen(command, env=os.environ | of_supervisor, stdout=subprocess.PIPE, text=True) as left:
        assert left.stdout
        port = int(left.stdout.readline())
        platform.state.ports.write_text(json.dumps({"broker": port}))
        assert not is_free(port)
        platform.down()
        assert is_free(port)


@pytest.mark.parametrize(
    "statement",
    [
        "INSERT INTO form VALUES (1, 'filled in by a citizen')",
        "INSERT INTO form VALUES (NULL, 'filled in by a citizen')",
        "INSERT INTO nowhere VALUES (1, 'filled in by a citizen')",
    ],
)
def test_a_failed_statement_leaves_no_form_in_the_log(statement: str, servers: Platform) -> None:
    log = servers.state.log / "database.log"
    begun = log.stat().st_size
    connection = database.connect(servers.ports["database"], servers.secret["database"])
    with connection, connection.cursor() as cursor:
        cursor.execute(
            "CREATE TEMPORARY TABLE form (number int PRIMARY KEY, text text); INSERT INTO form VALUES (1, '')"
        )
        with pytest.raises(psycopg2.Error):
            cursor.execute(statement)
        connection.rollback()
        cursor.execute("DO $$ BEGIN RAISE WARNING 'this is logged'; END $$")
    connection.close()

    logged = wait_for_line(log, begun, "this is logged")
    assert "ERROR:" in logged
    assert "filled in" not in logged


def wait_for_line(log: Path, begun: int, line: str) -> str:
    def logged() -> str:
        with log.open() as file:
            file.seek(begun)
            text = file.read()
        return text if line in text else ""

    return wait_until(f"{line} in {log.name}", logged)
