"""The story and the accounts at other versions of RabbitMQ than the installed one: those of other Debian releases, and
the one of Compose."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from cli.common.conda import ONLY_CONDA_FORGE, find_conda
from cli.local.state import ROOT

RELEASES = {"trixie": "4.0", "forky": "4.3"}
COMPOSE = "4.1"
"""No Debian release has this version, but conda-forge does."""
BROKER_TESTS = (
    "tests/integration/chassis/messaging/test_broker_accounts.py",
    "tests/integration/chassis/runtime/test_event_handlers.py",
)
PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 300

pytestmark = pytest.mark.long


def install_from_debian(release: str, folder: Path) -> None:
    if os.geteuid() != 0 or not shutil.which("apt-get"):
        pytest.skip("it takes root and a Debian to get this version")
    subprocess.run(["sh", "deploy/setup/another-broker.sh", str(folder), release], cwd=ROOT, check=True)


def install_from_conda(folder: Path) -> None:
    conda = find_conda()
    if not conda:
        pytest.skip("it takes a conda to get this version")
    installed, bin_folder = folder / "installed", folder / "bin"
    if not installed.exists():
        arguments = ("--prefix", installed, *ONLY_CONDA_FORGE, f"rabbitmq-server={COMPOSE}")
        subprocess.run([conda, "create", "--yes", "--quiet", *arguments], check=True)
    bin_folder.mkdir(exist_ok=True)
    for name in ("rabbitmq-server", "rabbitmqctl"):
        script = bin_folder / name
        # it would take the Erlang of the system
        script.write_text(f'#!/bin/sh\nPATH="{installed}/bin:$PATH" exec "{installed}/lib/rabbitmq/sbin/{name}" "$@"\n')
        script.chmod(0o755)


@pytest.fixture(params=[*RELEASES.values(), COMPOSE])
def settings(request: pytest.FixtureRequest) -> dict[str, str]:
    """The environment of a platform with this broker."""
    folder = ROOT / "var" / "brokers" / request.param
    folder.mkdir(parents=True, exist_ok=True)
    release = next((release for release, version in RELEASES.items() if version == request.param), None)
    if release:
        install_from_debian(release, folder)
    else:
        install_from_conda(folder)
    bin_folder = folder / "bin"
    version = subprocess.run([bin_folder / "rabbitmqctl", "version"], capture_output=True, text=True, check=True).stdout
    assert version.startswith(f"{request.param}.")
    state = folder / "state"
    shutil.rmtree(state, ignore_errors=True)
    return {"ONEHALL_BROKER_PROGRAMS": str(bin_folder), "ONEHALL_STATE": str(state), "ONEHALL_PORT": str(PORT)}


def succeeds(settings: dict[str, str], *module: str) -> bool:
    return (
        subprocess.run([sys.executable, "-m", *module], cwd=ROOT, env=os.environ | settings, check=False).returncode
        == 0
    )


def test_the_demo_and_the_broker_tests_pass_on_other_rabbitmq_versions(settings: dict[str, str]) -> None:
    assert succeeds(settings, "cli.local", "demo")
    assert succeeds(settings, "pytest", "--quiet", *BROKER_TESTS)
