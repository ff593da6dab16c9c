"""The command `onehall` in the image of production, which does without the packages that run a local platform."""

from __future__ import annotations

import subprocess
import sys

import pytest

from cli.local.state import ROOT

LOCAL_PACKAGES = [line for line in (ROOT / "requirements/local.in").read_text().split("\n") if line.isalnum()]

IN_THE_IMAGE = f"""
import sys
sys.modules.update(dict.fromkeys({LOCAL_PACKAGES}))  # each import of them fails
from cli.__main__ import main, onehall
"""
HELP_OF_EACH = """
from click import Context
from click.testing import CliRunner
for name in onehall.list_commands(Context(onehall)):
    print(name, CliRunner().invoke(onehall, [name, "--help"]).exit_code)
"""


def run(script: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-c", IN_THE_IMAGE + script, *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_the_help_has_every_command_that_works_there():
    assert LOCAL_PACKAGES
    done = run("main()", "--help")
    assert (done.returncode, done.stderr) == (0, "")
    assert "  doctor " in done.stdout
    assert "  restart " not in done.stdout
    codes = dict(line.split() for line in run(HELP_OF_EACH).stdout.splitlines())
    assert {"doctor", "demo", "events"} <= codes.keys()
    assert set(codes.values()) == {"0"}, codes


@pytest.mark.parametrize("name", ["up", "status"])
def test_local_commands_in_the_image_name_the_missing_extra(name):
    done = run("main()", name)
    assert (done.returncode, len(done.stderr.splitlines())) == (2, 1)
    assert "pip install 'onehall[local]'" in done.stderr
