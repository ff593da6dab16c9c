"""`.env` holds all keys of a Compose installation, so it stays private and is never replaced."""

from __future__ import annotations

import shutil
import stat
import subprocess
from pathlib import Path

import pytest

from tests.compose import project
from tests.support.repository import ROOT

SCRIPT = "deploy/compose/settings.sh"


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    (tmp_path / SCRIPT).parent.mkdir(parents=True)
    for name in (SCRIPT, "docker-compose.yml", ".env.example", ".gitignore"):
        shutil.copy(ROOT / name, tmp_path / name)
    return tmp_path


def run_script(checkout: Path, *options: str) -> subprocess.CompletedProcess[str]:
    command = ["sh", str(checkout / SCRIPT), *options]
    return subprocess.run(command, capture_output=True, text=True, umask=0o022, check=False)


def test_the_file_is_private_complete_and_never_replaced(checkout: Path) -> None:
    env_file = checkout / ".env"
    created = run_script(checkout, "--write")
    variables = project.read_variables(env_file)
    assert created.returncode == 0
    assert variables["ONEHALL_CASES_KEY"] not in created.stdout
    assert stat.S_IMODE(env_file.stat().st_mode) == 0o600
    assert project.read(checkout, variables), "no required setting is missing"

    repeated = run_script(checkout, "--write")
    assert (repeated.returncode, "exists" in repeated.stderr) == (1, True)
    assert project.read_variables(env_file) == variables


def test_without_the_option_new_secrets_are_printed(checkout: Path) -> None:
    printed = run_script(checkout).stdout + run_script(checkout).stdout
    values = [line.partition("=")[2] for line in printed.splitlines() if "_PASSWORD=" in line]
    filled = [value for value in values if value]
    assert len(filled) > 20
    assert len(set(filled)) == len(filled)
    assert not (checkout / ".env").exists()


def test_a_mistyped_option_prints_no_secrets(checkout: Path) -> None:
    refused = run_script(checkout, "--wirte")
    assert (refused.returncode, refused.stdout, "--write" in refused.stderr) == (1, "", True)


def test_git_ignores_the_file_and_its_copies(checkout: Path) -> None:
    subprocess.run(["git", "init", "--quiet"], cwd=checkout, check=True)
    command = ["git", "check-ignore", ".env", ".env.old", ".env.example"]
    assert subprocess.check_output(command, cwd=checkout, text=True).split() == [".env", ".env.old"]
