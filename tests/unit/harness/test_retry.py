"""CI's retry: what makes a run green at the second attempt, and what never does."""

import os
import subprocess
import sys

import pytest

from cli.local.state import ROOT
from tests.harness.retry import MAX_FLAKY, Failure, Run, refusal
from tests.support.browsers import shared_browser

SETTINGS = "[pytest]\naddopts = -p tests.harness.retry -p xdist.plugin\nmarkers =\n  no_retry\n  attack\n"
FLAKY = """
import pathlib, pytest

def is_second_attempt():
    file = pathlib.Path("attempted")
    return file.exists() or file.touch()

def test_steady():
    pass

def test_unsteady():
    assert is_second_attempt(), "the first error"
"""


class Project:
    """A folder with one file of tests."""

    def __init__(self, folder, source, *options):
        self._folder = folder
        (folder / "pytest.ini").write_text(SETTINGS)
        (folder / "test_it.py").write_text(source)
        assert self._run("pytest", "--failures=first.json", *options).returncode != 0
        self.first = Run.read(folder / "first.json")

    def retry(self):
        return self._run("tests.harness.retry", "first.json")

    def _run(self, *arguments):
        own = {"PYTHONPATH": str(ROOT), "PYTEST_ADDOPTS": "", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        command = [sys.executable, "-m", *arguments]
        return subprocess.run(command, cwd=self._folder, env=os.environ | own, capture_output=True, text=True)


@pytest.mark.long
def test_a_test_that_passes_at_the_second_attempt_is_reported_with_its_first_error(tmp_path):
    retried = Project(tmp_path, FLAKY, "--numprocesses=1").retry()
    assert retried.returncode == 0
    assert "1 passed" in retried.stdout, "only what has failed runs again"
    line, error, *_ = (tmp_path / "flaky.txt").read_text().splitlines()
    assert line == "FLAKY test_it.py::test_unsteady"
    assert "the first error" in error


@pytest.mark.long
@pytest.mark.parametrize("second", ["assert False", "pytest.skip()"])
def test_a_test_that_does_not_pass_at_the_second_attempt_keeps_the_run_red(tmp_path, second):
    retried = Project(tmp_path, f"{FLAKY}    {second}\n").retry()
    assert (retried.returncode, retried.stderr) == (1, "the retry has failed, too\n")
    assert not (tmp_path / "flaky.txt").exists()


@pytest.mark.long
def test_tests_of_delivery_races_and_access_rights_get_no_retry(tmp_path):
    source = """
import pytest

@pytest.fixture
def ledger(): pass
def test_ordinary(): assert False
def test_delivery(ledger): assert False
def test_two_at_a_time(): race()
def test_refusal(): assert 200 == 403
@pytest.mark.attack
def test_attack(): assert False
@pytest.mark.no_retry
def test_marked(): assert False
"""
    failures = Project(tmp_path, source).first.failures
    assert len(failures) == 6
    assert [failure.test for failure in failures if failure.is_retryable] == ["test_it.py::test_ordinary"]


@pytest.mark.long
def test_a_run_that_stopped_early_gets_no_retry(tmp_path):
    project = Project(tmp_path, f"{FLAKY}\ndef test_later():\n    assert False\n", "--exitfirst")
    assert project.retry().stderr == "no retry: the run did not reach the end of its tests\n"


@pytest.mark.long
def test_a_file_that_cannot_be_imported_gets_no_retry_beside_a_flaky_test(tmp_path):
    (tmp_path / "test_broken.py").write_text("import nothing_of_this_name")
    assert not Project(tmp_path, FLAKY, "--numprocesses=1").first.is_complete


def failed(count, *, is_retryable=True):
    return Run(True, 0, [Failure(f"test_{number}", "", is_retryable, []) for number in range(count)])


def test_at_most_five_tests_are_retried_in_all_stages_together():
    assert refusal(failed(MAX_FLAKY), flaky_before=0) is None
    assert refusal(failed(MAX_FLAKY + 1), flaky_before=0)
    assert refusal(failed(MAX_FLAKY), flaky_before=1)


def test_one_test_without_a_retry_keeps_the_run_red():
    assert "test_0" in refusal(failed(1, is_retryable=False), flaky_before=0)


def test_a_failure_before_pytest_has_started_keeps_the_run_red(tmp_path):
    assert refusal(Run.read(tmp_path / "never-written.json"), flaky_before=0)


@pytest.mark.parametrize(("ci", "outcome"), [("true", pytest.fail.Exception), ("", pytest.skip.Exception)])
def test_a_missing_browser_fails_in_ci_and_skips_elsewhere(monkeypatch, tmp_path, ci, outcome):
    monkeypatch.setenv("CI", ci)
    monkeypatch.setattr(shared_browser, "CHROMIUM", tmp_path / "chromium")
    with pytest.raises((pytest.fail.Exception, pytest.skip.Exception), match="apt-get install") as raised:
        shared_browser.SharedBrowser().using().__enter__()
    assert raised.type is outcome
