"""A department installs `departments` and `contracts` with pika and click, but no other module of the platform."""

from __future__ import annotations

import subprocess
import sys
import tomllib

from tests.support.repository import ROOT

_FORBIDDEN = {"chassis", "services", "gateway", "nameko", "eventlet", "sqlalchemy", "pydantic", "kombu"}


def test_the_command_loads_nothing_of_the_platform() -> None:
    code = "import sys, onehall.departments.__main__; print(*{name.split('.')[0] for name in sys.modules})"
    loaded = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout.split()
    assert not _FORBIDDEN & set(loaded)


def test_package_dependencies_match_those_of_the_platform() -> None:
    """`requirements/production.in` gives the reasons for limits on versions."""
    package = tomllib.loads((ROOT / "deploy" / "departments" / "pyproject.toml").read_text())
    platform = (ROOT / "requirements/production.in").read_text().splitlines()
    assert set(package["project"]["dependencies"]) - set(platform) == set()
