"""What `onehall up` says about a platform that runs, and how a department's developer works with it."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from cli.local.platform import Platform
from cli.local.status import for_departments
from tests.support.servers.processes import SLOW


def test_the_printed_lines_are_all_that_a_departments_subscriber_needs(platform: Platform) -> None:
    *lines, trigger, command = for_departments(platform).strip().splitlines()[1:]
    assert all(line.startswith("  export ONEHALL_") for line in lines)
    clean = {name: value for name, value in os.environ.items() if not name.startswith("ONEHALL_")}
    script = "\n".join([*lines, f"{trigger} >&2", f"{command} --count 1"])
    done = subprocess.run(["sh", "-c", script], env=clean, capture_output=True, text=True, timeout=SLOW, check=False)
    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout)["data"]["department"] == "civil-affairs"


@pytest.mark.slow
def test_a_running_platform_names_the_settings_that_it_does_not_take(platform: Platform, tmp_path: Path) -> None:
    given = {"ONEHALL_SMS_SECRET_KEY": "not to be printed", "ONEHALL_STATE": str(platform.state.folder)}
    arguments = ["up", "--port", str(platform.ports["gateway"]), "--replicas", "3"]
    done = subprocess.run(
        [sys.executable, "-m", "cli.local", *arguments],
        env=os.environ | given,
        capture_output=True,
        text=True,
        timeout=3 * SLOW,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    reported = done.stderr.partition("other values for ")[2].partition(".\n")[0].split(", ")
    # the platform was started with the tests' certificate, which this command does not have
    assert {"ONEHALL_REPLICAS", "ONEHALL_SMS_SECRET_KEY", "ONEHALL_WEBHOOK_CA_FILE"} <= set(reported)
    assert "ONEHALL_PORT" not in reported
    assert "`make down up`" in done.stderr
    assert "not to be printed" not in done.stdout + done.stderr


def test_a_piped_status_is_json_and_names_the_command_for_the_settings(platform: Platform) -> None:
    command = [sys.executable, "-m", "cli.local", "status", "--state", str(platform.state.folder)]
    english = os.environ | {"LC_ALL": "C.UTF-8"}
    done = subprocess.run(command, env=english, capture_output=True, text=True, timeout=SLOW, check=False)
    assert "is_healthy" in json.loads(done.stdout.splitlines()[0])
    assert "`onehall env`" in done.stderr
