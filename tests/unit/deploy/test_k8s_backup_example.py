"""The example for Kubernetes backs up every day, and reports only a backup that has succeeded."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.support.repository import ROOT

EXAMPLES = ROOT / "deploy/k8s/examples"
KUBECTL = """#!/bin/sh
echo "$*" >> "$CALLS"
if [ "$3" = get ]; then printf "$COMPLETED"; fi
"""
COMPLETED = "2027-01-03T18:00:02Z\n2027-01-02T18:00:01Z\n"


def run_script(folder: Path, completed: str, *copy_files: str) -> tuple[int, list[str]]:
    """Return the exit code, and the commands that were run in the operator's pod."""
    kubectl, calls = folder / "kubectl", folder / "calls"
    kubectl.write_text(KUBECTL)
    kubectl.chmod(0o755)
    calls.touch()
    environment = {"PATH": f"{folder}:{os.environ['PATH']}", "CALLS": str(calls), "COMPLETED": completed}
    command = ["sh", str(EXAMPLES / "report-backup.sh"), *copy_files]
    done = subprocess.run(command, env=environment, capture_output=True, check=False)
    return done.returncode, [line.partition(" -- ")[2] for line in calls.read_text().splitlines() if " exec " in line]


def test_a_base_backup_is_made_every_day() -> None:
    documents = yaml.safe_load_all((EXAMPLES / "postgresql.yaml").read_text())
    (backup,) = (document for document in documents if document["kind"] == "ScheduledBackup")
    assert backup["spec"]["schedule"].split()[3:] == ["*", "*", "*"]


def test_the_start_of_the_newest_completed_backup_is_reported(tmp_path: Path) -> None:
    assert run_script(tmp_path, COMPLETED, "true") == (0, ["onehall report-backup --at 2027-01-03T18:00:02Z"])


@pytest.mark.parametrize(("completed", "copy_files"), [("", ["true"]), (COMPLETED, ["false"]), (COMPLETED, [])])
def test_nothing_is_reported_without_databases_and_files(tmp_path: Path, completed: str, copy_files: list[str]) -> None:
    assert run_script(tmp_path, completed, *copy_files) == (1, [])
