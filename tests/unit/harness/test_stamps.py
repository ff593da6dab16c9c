"""The `long` tests of each stamp have passed with today's inputs, and only such a run writes the stamp."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest

from tests.harness.stamps import ROOT, STAMPS, Stamp

CONFTEST = """
from tests.harness.stamps import Stamp, Stamping

def pytest_configure(config):
    stamp = Stamp("passed.stamp", ("test_a.py", "test_b.py"), ("inputs/*",), config.rootpath)
    config.pluginmanager.register(Stamping([stamp]))
"""
TESTS = """
import pathlib, pytest

@pytest.fixture
def broken_teardown():
    yield
    raise OSError

@pytest.mark.long
def test_one():
    pass

@pytest.mark.long
def test_two(request):
    {}

def test_quick():
    pass
"""


def test_the_long_tests_have_passed_since_their_inputs_changed():
    assert [pattern for stamp in STAMPS for pattern in stamp.unmatched()] == []
    stale = [
        f"{stamp.file} is stale. Run this, and commit it: {stamp.command}" for stamp in STAMPS if not stamp.is_current()
    ]
    assert not stale, "\n".join(stale)


@pytest.fixture
def stamp(tmp_path):
    (tmp_path / "inputs").mkdir()
    (tmp_path / "inputs" / "rules").write_text("a")
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers = long\n")
    (tmp_path / "conftest.py").write_text(CONFTEST)
    for name in ("test_a.py", "test_b.py"):
        (tmp_path / name).write_text(TESTS.format("pass"))
    return Stamp("passed.stamp", ("test_a.py", "test_b.py"), ("inputs/*",), tmp_path)


def run(stamp, *arguments):
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": ""}
    command = [sys.executable, "-m", "pytest", "-m", "long", *arguments]
    done = subprocess.run(command, cwd=stamp.root, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED), done.stdout + done.stderr
    return done.stdout


@pytest.mark.parametrize("file", ["inputs/rules", "inputs/new", "test_a.py"])
def test_a_changed_input_makes_a_stamp_stale(stamp, file):
    (stamp.root / stamp.file).write_text(stamp.digest())
    assert stamp.is_current()
    (stamp.root / file).write_text("b")
    assert not stamp.is_current()


@pytest.mark.long
@pytest.mark.parametrize("arguments", [(), ("-p", "xdist.plugin", "--numprocesses=2")], ids=["one process", "xdist"])
def test_a_run_in_which_all_tests_pass_writes_the_stamp(stamp, arguments):
    assert "passed.stamp is updated" in run(stamp, *arguments)
    assert stamp.is_current()


@pytest.mark.long
@pytest.mark.parametrize(
    ("body", "arguments"),
    [
        ("assert False", ("-p", "xdist.plugin", "--numprocesses=2")),
        ("pytest.skip()", ()),
        ("request.getfixturevalue('broken_teardown')", ()),
        ("pathlib.Path('inputs/rules').write_text('b')", ()),
        ("pass", ("test_a.py",)),
        ("pass", ("test_a.py", "test_b.py::test_one")),
        ("pass", ("-k", "one")),
        ("pass", ("--setup-only",)),
    ],
)
def test_no_other_run_writes_it(stamp, body, arguments):
    (stamp.root / "test_b.py").write_text(TESTS.format(body))
    run(stamp, *arguments)
    assert not (stamp.root / stamp.file).exists()
