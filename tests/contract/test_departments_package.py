"""The departments' package has what their clients need, and nothing of the platform. `tests/installed` also installs it
into an empty environment, which CI leaves out."""

from __future__ import annotations

import shutil
import subprocess
import sys
from importlib.metadata import PathDistribution

import pytest

from onehall.contracts import installed
from onehall.contracts.release import VERSION
from tests.support.repository import ROOT

SCRIPT = """
import contracts.events, contracts.release, departments, onehall
assert onehall.Subscriber is departments.Subscriber
assert onehall.CaseClosed is contracts.events.CaseClosed
print(contracts.release.describe())
"""


@pytest.mark.slow
def test_a_wheel_from_the_source_distribution_has_the_library_its_commands_and_the_commit(tmp_path):
    checkout, unpacked = tmp_path / "checkout", tmp_path / "installed"
    ignored = shutil.ignore_patterns("__pycache__", "packages", "build")
    for name in ("contracts", "departments", "onehall", "deploy/departments"):
        shutil.copytree(ROOT / name, checkout / name, ignore=ignored)
    (checkout / ".git").mkdir()
    (checkout / ".git" / "HEAD").write_text(f"{'1a2b3c' * 6}4d5e\n")
    build = [sys.executable, "-m", "build", "--no-isolation", "--outdir", tmp_path, checkout / "deploy/departments"]
    subprocess.run(build, capture_output=True, check=True)
    (wheel,) = tmp_path.glob("*.whl")
    shutil.unpack_archive(wheel, unpacked, "zip")

    metadata = unpacked / f"onehall_departments-{VERSION}.dist-info"
    assert {each.name for each in unpacked.iterdir()} == {"contracts", "departments", "onehall", metadata.name}
    assert {each.name for each in (unpacked / "onehall").iterdir()} == {"__init__.py", "py.typed"}
    commands = PathDistribution(metadata).entry_points
    assert commands.names == {"onehall-subscribe", "onehall-dead", "onehall-trigger", "onehall-answer"}
    assert all(callable(command.load()) for command in commands)
    done = subprocess.run([sys.executable, "-c", SCRIPT], cwd=unpacked, capture_output=True, text=True, check=False)
    assert done.stdout == f"{VERSION} (commit 1a2b3c1a2b3c)\n", done.stderr


def test_a_command_exits_in_an_environment_that_has_both_packages(monkeypatch):
    monkeypatch.setattr(installed, "version", lambda _: VERSION)
    with pytest.raises(SystemExit, match="Uninstall both"):
        installed.require_one_package()
