"""Everything that names the version names the same one, together with the commit."""

from __future__ import annotations

import re
import runpy
import shutil
import subprocess

import pytest
from click.testing import CliRunner

from chassis.observability import statusz
from cli.__main__ import onehall
from onehall.contracts.release import COMMIT, UNKNOWN, VERSION, commit
from onehall.departments import __main__ as subscribe
from onehall.departments import answering, dead, triggering
from tests.support.repository import ROOT

SHA = "0123456789abcdef0123456789abcdef01234567"


@pytest.mark.parametrize("command", [onehall, subscribe.main, dead.main, triggering.main, answering.main])
def test_each_command_prints_version_and_commit(command):
    result = CliRunner().invoke(command, ["--version"], prog_name="name")
    assert (result.exit_code, result.output) == (0, f"name {VERSION} (commit {commit()})\n")


def test_a_process_reports_version_and_commit():
    status = statusz.snapshot()
    assert (status["version"], status["commit"]) == (VERSION, commit())


@pytest.mark.parametrize(
    ("file", "pattern"),
    [
        ("Dockerfile", r'image\.version="(.+?)"'),
        ("deploy/k8s/base/kustomization.yaml", r"newTag: (.+)"),
        ("deploy/k8s/overlay/kustomization.yaml", r"newTag: (.+)"),
    ],
)
def test_files_that_cannot_read_the_version_have_the_current_one(file, pattern):
    assert re.findall(pattern, (ROOT / file).read_text()) == [VERSION]


def list_releases():
    return re.findall(r"^## ([\d.]+)$", (ROOT / "CHANGELOG.md").read_text(), re.MULTILINE)


def test_the_changelog_begins_with_the_current_release():
    assert list_releases()[0] == VERSION.removesuffix(".0")


def test_the_data_and_the_contracts_of_the_previous_release_are_saved():
    previous = list_releases()[1]
    assert (ROOT / "tests/released" / previous).is_dir()
    assert (ROOT / "tests/contract/released" / previous).is_dir()


def copy_of_the_module(folder):
    (folder / "onehall/contracts").mkdir(parents=True)
    return runpy.run_path(shutil.copy(ROOT / "onehall/contracts" / "release.py", folder / "onehall/contracts"))


@pytest.mark.parametrize(
    "repository",
    [
        {"HEAD": SHA},
        {"HEAD": "ref: refs/heads/main", "refs/heads/main": SHA},
        {"HEAD": "ref: refs/heads/main", "packed-refs": f"# pack-refs\n{SHA} refs/heads/main"},
    ],
    ids=["detached", "branch", "packed"],
)
def test_the_commit_gets_from_a_checkout_through_the_sdist_into_the_wheel(repository, tmp_path, monkeypatch):
    monkeypatch.delenv(COMMIT, raising=False)
    checkout, sdist, wheel = (copy_of_the_module(tmp_path / name) for name in ("checkout", "sdist", "wheel"))
    let_into_the_image = re.findall(r"^!\.git/(.+)", (ROOT / ".dockerignore").read_text(), re.MULTILINE)
    for name, text in repository.items():
        assert name.startswith(tuple(let_into_the_image))
        file = tmp_path / "checkout" / ".git" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f"{text}\n")
    checkout["record_commit"](tmp_path / "sdist")
    sdist["record_commit"](tmp_path / "wheel")
    assert [module["commit"]() for module in (checkout, sdist, wheel)] == [SHA[:12]] * 3


@pytest.mark.parametrize("option", ["--detach", "-bother"])
def test_a_git_worktree_knows_its_own_commit(option, tmp_path, monkeypatch):
    monkeypatch.delenv(COMMIT, raising=False)

    def git(folder, *arguments):
        command = ["git", "-C", tmp_path / folder, "-c", "user.name=Test", "-c", "user.email=test@example.org"]
        return subprocess.run([*command, *arguments], check=True, capture_output=True, text=True).stdout

    git(".", "init", "main")
    git("main", "commit", "--allow-empty", "--message=first")
    git("main", "worktree", "add", option, "../worktree")
    git("worktree", "commit", "--allow-empty", "--message=second")
    assert copy_of_the_module(tmp_path / "worktree")["commit"]() == git("worktree", "rev-parse", "HEAD")[:12]


@pytest.mark.parametrize(("given", "expected"), [("", UNKNOWN), (SHA, SHA[:12])])
def test_without_a_repository_only_the_builder_of_the_image_knows_the_commit(given, expected, tmp_path, monkeypatch):
    monkeypatch.setenv(COMMIT, given)
    sources, wheel = (copy_of_the_module(tmp_path / name) for name in ("sources", "wheel"))
    sources["record_commit"](tmp_path / "wheel")
    assert wheel["commit"]() == expected
