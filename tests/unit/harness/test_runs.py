"""Whole runs of a small project in git: what comes first, and what `--resume` leaves out."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness import checkout
from tests.support.repository import ROOT

SETTINGS = """[pytest]
addopts = -p xdist.plugin -p tests.harness.suites -p tests.harness.resume -p tests.harness.failure_report
"""
CONFTEST = """
import pytest
from tests.harness.sharding import ShardScheduling

def pytest_xdist_make_scheduler(config, log):
    return ShardScheduling(config, log)

@pytest.fixture(autouse=True)
def log(request):
    with open("ran.log", "a") as file:
        print(request.node.name.removeprefix("test_"), file=file)
"""
TESTS = """
import os, pytest

def test_{name}1():
    pass

def test_{name}2(request):
    {body}
"""
ALL = ["a1", "a2", "b1", "b2"]


class Project:
    def __init__(self, root: Path, body_of_b2: str = "pass", folder: str = "tests/e2e") -> None:
        self.root = root
        self.folder = root / folder
        self.folder.mkdir(parents=True)
        (root / "pytest.ini").write_text(SETTINGS)
        (root / "conftest.py").write_text(CONFTEST)
        (root / ".gitignore").write_text("*.log\n__pycache__\n")
        self.write("a", "pass")
        self.write("b", body_of_b2)
        self.git("init")
        self.commit()

    def write(self, name: str, body: str) -> None:
        (self.folder / f"test_{name}.py").write_text(TESTS.format(name=name, body=body))

    def git(self, *arguments: str) -> None:
        command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments]
        environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
        subprocess.run(command, cwd=self.root, env=environment, capture_output=True, check=True)

    def commit(self) -> None:
        self.git("add", ".")
        self.git("commit", "--allow-empty", "--message=Change")

    def run(self, *arguments: str, code: int = pytest.ExitCode.OK) -> list[str]:
        """Return the tests that have started."""
        log = self.root / "ran.log"
        log.write_text("")
        own = {"PYTHONPATH": str(ROOT), "PYTEST_ADDOPTS": "", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        command = [sys.executable, "-m", "pytest", *arguments]
        done = subprocess.run(command, cwd=self.root, env=os.environ | own, capture_output=True, text=True)
        self.output = done.stdout + done.stderr
        assert done.returncode == code, self.output
        return log.read_text().split()


def test_a_tree_without_git_has_no_commit_and_no_changes(tmp_path: Path) -> None:
    assert checkout.get_commit(tmp_path) is None
    assert checkout.get_clean_commit(tmp_path) is None
    assert checkout.list_changed_files(tmp_path) == set()


@pytest.mark.long
def test_changes_count_before_and_after_their_commit(tmp_path: Path) -> None:
    project = Project(tmp_path)
    project.write("b", "assert True")
    project.write("c", "pass")
    assert checkout.list_changed_files(tmp_path) == {"tests/e2e/test_b.py", "tests/e2e/test_c.py"}
    project.commit()
    assert checkout.list_changed_files(tmp_path) == {"tests/e2e/test_b.py", "tests/e2e/test_c.py"}


@pytest.mark.long
def test_changed_and_failed_files_come_first_and_the_order_can_be_repeated(tmp_path: Path) -> None:
    project = Project(tmp_path, "assert False, 'the reason'")
    project.write("c", "pass")
    assert project.run("-n1", code=1) == ["c1", "c2", *ALL]
    assert "the reason" in project.output.partition("= FAILURES =")[0]
    order = project.output.partition("-m pytest ")[2].splitlines()[0]
    assert project.run(order, code=1) == ["c1", "c2", *ALL]
    assert project.run("-n1", code=1) == ["b1", "b2", "c1", "c2", "a1", "a2"]


@pytest.mark.long
@pytest.mark.parametrize("workers", ["-n0", "-n2"])
def test_results_count_only_on_their_commit_with_a_clean_tree(tmp_path: Path, workers: str) -> None:
    project = Project(tmp_path, "pytest.xfail()")
    assert sorted(project.run("--resume", workers)) == ALL
    assert project.run("--resume", workers) == []
    assert "4 tests had already passed" in project.output
    (tmp_path / "new.py").touch()
    assert project.run("--resume", workers, code=pytest.ExitCode.USAGE_ERROR) == []
    project.commit()
    assert sorted(project.run("--resume", workers)) == ALL


@pytest.mark.long
@pytest.mark.parametrize(
    ("body", "code"),
    [
        ("assert False", 1),
        ("pytest.skip()", 0),
        ("request.node.parent.addfinalizer(lambda: 1 / 0)", 1),
        ("os._exit(9)", 9),
        ("open('new.py', 'w').close()", 2),
    ],
)
def test_a_file_that_has_not_passed_to_its_end_runs_again(tmp_path: Path, body: str, code: int) -> None:
    project = Project(tmp_path, body)
    assert project.run("--resume", code=code) == ALL
    project.git("clean", "--force")
    assert project.run("--resume", code=code) == ["b1", "b2"]


@pytest.mark.long
@pytest.mark.parametrize("option", ["-k=a1", "--replicas=2"])
def test_a_run_with_other_options_does_not_count(tmp_path: Path, option: str) -> None:
    project = Project(tmp_path)
    assert project.run("--resume", option)
    assert project.run("--resume") == ALL


@pytest.mark.long
def test_the_chaos_tests_pass_only_together(tmp_path: Path) -> None:
    project = Project(tmp_path, "assert False", folder="tests/chaos")
    project.write("alerts", "pass")
    project.commit()
    assert "alerts2" in project.run("--resume", "-n2", code=1)
    assert project.run("--resume", "-n2", code=1) == ALL
