"""The order of the script that upgrades a platform on Kubernetes, with a fake `kubectl` that records its calls."""

from __future__ import annotations

import os
import signal
import subprocess
from pathlib import Path

import pytest

from tests.support.repository import ROOT

# The file `running` has a line for each time that the log of the Job `upgrade` can still be followed
KUBECTL = """
echo "$*" | tr -d '\\n' >>calls && echo >>calls
case "$*" in *create*) ! grep -q printenv job || { echo begun >status; printf '\\n\\n' >running; } ;; esac
case "$*" in
*"$FAILS_AT"*) exit 1 ;;
*"$KILLED_AT"*) kill -KILL 0 ;;
patch*) echo "$*" >job ;;
*"upgrade --check"*) cat >checked-keys ;;
*"upgrade --status") cat status ;;
*require-recent*) echo "time-$$" ;;
*annotate*) echo "$*" | cut -d = -f 2 >recover-to ;;
*annotations*) cat recover-to ;;
*"get job upgrade"*.ready*) [ ! -s running ] || echo 1 ;;
*"logs --follow"*) sed -i 1d running; [ -s running ] || [ "$JOB_ENDS" != Complete ] || echo current >status ;;
*conditions*) echo "$JOB_ENDS" ;;
*"get pods"*) [ "$(grep -c "get pods" calls)" -gt 2 ] || echo pod/cases ;;
esac
"""
CHECK, STOP, NOTE_TIME = "upgrade --check", "--replicas=0", "annotate"
CONVERT, FOLLOW, START = "printenv | onehall upgrade", "logs --follow", "apply -k overlay"
STEPS = [CHECK, STOP, NOTE_TIME, CONVERT, START]


class Cluster:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for name, script in {"kubectl": KUBECTL, "sleep": ""}.items():
            (folder / name).write_text(f"#!/bin/sh\n{script}")
            (folder / name).chmod(0o755)
        (folder / "status").write_text("due\n")

    def upgrade(self, *options: str, **variables: str) -> subprocess.CompletedProcess[str]:
        (self.folder / "calls").write_text("")
        environment = {
            "PATH": f"{self.folder}:{os.environ['PATH']}",
            "TMPDIR": str(self.folder),
            "FAILS_AT": "no call",
            "KILLED_AT": "no call",
            "JOB_ENDS": "Complete",
        }
        return subprocess.run(
            ["sh", ROOT / "deploy/k8s/upgrade.sh", "overlay", *options],
            cwd=self.folder,
            env=environment | variables,
            capture_output=True,
            text=True,
            start_new_session=True,
            timeout=60,
            check=False,
        )

    def list_calls(self, *wanted: str) -> list[str]:
        calls = (self.folder / "calls").read_text().splitlines()
        return [part for call in calls for part in wanted if part in call]

    def read_recovery_time(self) -> str:
        return (self.folder / "recover-to").read_text().strip()


@pytest.fixture
def cluster(tmp_path: Path) -> Cluster:
    return Cluster(tmp_path)


@pytest.mark.parametrize("options", [[], ["--stop"]])
def test_no_process_runs_while_the_data_is_converted(cluster: Cluster, options: list[str]) -> None:
    done = cluster.upgrade(*options)
    assert done.returncode == 0, done.stderr
    assert cluster.list_calls(*STEPS, "get pods") == [CHECK, STOP, *["get pods"] * 3, NOTE_TIME, CONVERT, START]
    assert f"recover the databases to {cluster.read_recovery_time()}." in done.stdout


def test_the_operators_copy_of_the_keys_is_checked(cluster: Cluster) -> None:
    (cluster.folder / "copy").write_text("the keys")
    assert cluster.upgrade("--keys", "copy").returncode == 0
    assert (cluster.folder / "checked-keys").read_text() == "the keys"


@pytest.mark.parametrize("call", ["kustomize", "wait --for", CHECK, "--status", "require-recent"])
def test_a_refusal_stops_nothing(cluster: Cluster, call: str) -> None:
    refused = cluster.upgrade(FAILS_AT=call)
    assert (refused.returncode, "Nothing was stopped" in refused.stderr) == (1, True)
    assert set(cluster.list_calls(*STEPS)) <= {CHECK}


@pytest.mark.parametrize("step", STEPS)
def test_after_a_kill_the_same_command_continues(cluster: Cluster, step: str) -> None:
    assert cluster.upgrade(KILLED_AT=step).returncode == -signal.SIGKILL
    assert cluster.upgrade().returncode == 0
    assert cluster.list_calls(*STEPS) == ([CHECK, START] if step == START else STEPS)


def test_a_job_that_has_outlived_the_script_is_not_interrupted(cluster: Cluster) -> None:
    assert cluster.upgrade(KILLED_AT=FOLLOW).returncode == -signal.SIGKILL
    assert cluster.upgrade().returncode == 0
    assert cluster.list_calls(*STEPS, FOLLOW) == [FOLLOW, FOLLOW, CHECK, START]


def test_after_a_failed_job_the_first_backup_and_its_time_still_count(cluster: Cluster) -> None:
    failed = cluster.upgrade(JOB_ENDS="Failed")
    assert (failed.returncode, "logs job/upgrade" in failed.stderr) == (1, True)
    assert not cluster.list_calls(START)
    first = cluster.read_recovery_time()

    done = cluster.upgrade(FAILS_AT="require-recent")
    assert cluster.list_calls(*STEPS) == [CHECK, STOP, CONVERT, START]
    assert f"recover the databases to {first}." in done.stdout


@pytest.mark.parametrize(("option", "code"), [("--say", 0), ("--dry-run", 2)])
def test_a_dry_run_and_a_misspelt_option_change_nothing(cluster: Cluster, option: str, code: int) -> None:
    assert cluster.upgrade(option).returncode == code
    assert (cluster.folder / "calls").read_text() == ""
