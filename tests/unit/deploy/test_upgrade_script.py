"""The script that upgrades a platform on Kubernetes, with a fake `kubectl` that records its calls."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest

from tests.support.repository import ROOT

SCRIPT = ROOT / "deploy" / "k8s" / "upgrade.sh"


@pytest.fixture
def asked(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    programs = {
        "kubectl": f"""
            echo "$*" >>{tmp_path}/asked
            case "$*" in *"$FAILS_AT"*) exit 1 ;; esac
            case "$*" in
            # the pod of the job runs for the first three looks
            *.ready*) [ "$(grep -c ready {tmp_path}/asked)" -gt 3 ] || echo 1 ;;
            *"get pods"*) [ "$(grep -c "get pods" {tmp_path}/asked)" -gt 2 ] || echo pod/cases ;;
            *conditions*) [ "$(grep -c conditions {tmp_path}/asked)" -le "$LOOKS" ] || echo "$STATE" ;;
            esac
            """,
        "sleep": f"echo sleep >>{tmp_path}/asked",
    }
    for name, script in programs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    for name, value in {"FAILS_AT": "nothing of it", "LOOKS": "1", "STATE": "Complete"}.items():
        monkeypatch.setenv(name, value)
    return tmp_path / "asked"


def upgrade(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        ["sh", SCRIPT, "overlay", *arguments], capture_output=True, text=True, timeout=30, check=False
    )


def test_migration_runs_first_and_consumers_are_upgraded_before_relays(asked: Path) -> None:
    assert upgrade().returncode == 0
    steps = "\n".join(asked.read_text().splitlines())
    order = [
        "delete job migrate",
        "job migrate .*conditions",
        "name=webhooks-cases",
        "component=service",
        "component=relay",
        r"apply -k overlay$",
    ]
    offsets = [re.search(step, steps, re.MULTILINE).start() for step in order]
    assert offsets == sorted(offsets)


def test_it_stops_where_something_does_not_roll_out(asked: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FAILS_AT", "rollout status")
    assert upgrade().returncode == 1
    assert "component=service\n" not in asked.read_text()


def test_running_migration_is_not_interrupted(asked: Path) -> None:
    """Somebody has ended the script while an index was built, and calls it again."""
    assert upgrade().returncode == 0
    lines = asked.read_text().splitlines()
    deleted = next(index for index, line in enumerate(lines) if "delete job" in line)
    assert lines[:deleted].count("sleep") == 3


@pytest.mark.parametrize(
    ("state", "polls", "attempts"), [("Failed", 2, 3), pytest.param("", 0, 180, marks=pytest.mark.slow)]
)
def test_it_stops_if_the_databases_cannot_be_migrated(
    asked: Path, monkeypatch: pytest.MonkeyPatch, state: str, polls: int, attempts: int
) -> None:
    monkeypatch.setenv("STATE", state)
    monkeypatch.setenv("LOOKS", str(polls))
    done = upgrade()
    assert done.returncode == 1
    assert "logs job/migrate" in done.stderr
    assert asked.read_text().count("conditions") == attempts
    assert "component=service\n" not in asked.read_text()


def test_it_names_the_ways_from_older_releases_before_its_first_step(asked: Path) -> None:
    introduction = upgrade().stdout.partition("\n- ")[0]
    assert "release by release, or add --stop" in introduction
    assert "scale" not in asked.read_text()


def test_with_stop_no_process_runs_during_the_migration(asked: Path) -> None:
    assert upgrade("--stop").returncode == 0
    steps = re.findall(r"--replicas=0|get pods|apply|conditions|rollout", asked.read_text())
    assert steps == ["--replicas=0", *["get pods"] * 3, "apply", "conditions", "conditions", "apply", "rollout"]


def test_a_misspelt_option_changes_nothing(asked: Path) -> None:
    assert upgrade("--dry-run").returncode == 2
    assert not asked.exists()


def test_dry_run_only_prints_the_commands(asked: Path) -> None:
    assert "kubectl apply -k overlay" in upgrade("--say").stdout
    assert not asked.exists()
