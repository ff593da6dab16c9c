"""Empty environments, into which packages of ours are installed as their users do it."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from cli.local.state import ROOT
from deploy.setup.pip_settings import uv_environment

UV = Path(sys.executable).with_name("uv")
ANY_OWNER = {"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "safe.directory", "GIT_CONFIG_VALUE_0": "*"}
"""Environment variables for git, so that it reads a repository that another user has checked out."""


class Environment:
    """A new virtual environment in a folder. Its commands run in an empty folder beside it."""

    def __init__(self, folder: Path) -> None:
        if not UV.exists():
            pytest.skip("set-up could not get uv, and pip takes minutes")
        self._bin = folder / "environment" / "bin"
        self.python = self._bin / "python"
        self._work = folder / "empty"
        self._work.mkdir(parents=True)
        subprocess.run([UV, "venv", "--quiet", "--python", sys.executable, self._bin.parent], check=True)

    def install(self, *what: str) -> None:
        configured = subprocess.run(
            [sys.executable, "-m", "pip", "config", "list"], capture_output=True, text=True, check=True
        )
        command = [UV, "pip", "install", "--quiet", "--python", self.python, *what]
        subprocess.run(command, env=os.environ | uv_environment(configured.stdout) | ANY_OWNER, check=True)

    def run(self, *command: str, **more: str) -> subprocess.CompletedProcess[str]:
        """Run a command of this environment. The command cannot see the settings and modules of this checkout."""
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("ONEHALL_", "PYTHON"))}
        variables = inherited | {"HOME": str(self._work), "PATH": f"{self._bin}:{os.environ['PATH']}"} | more
        return subprocess.run(command, cwd=self._work, env=variables, capture_output=True, text=True, check=False)

    def type_errors(self, script: Path) -> str:
        """Check a script with a strict type checker and the packages that are installed here. Return its errors, or an
        empty text."""
        command = (sys.executable, "-m", "mypy", "--strict", "--python-executable", self.python, script)
        checked = subprocess.run(command, cwd=script.parent, capture_output=True, text=True, check=False)
        return checked.stdout + checked.stderr if checked.returncode else ""


def build(folder: Path, project: Path = ROOT) -> Path:
    """Build a project's wheel from its source distribution, and return the wheel."""
    subprocess.run([sys.executable, "-m", "build", "--outdir", folder, project], capture_output=True, check=True)
    (wheel,) = folder.glob("*.whl")
    return wheel
