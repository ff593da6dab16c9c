"""The departments' package has what their clients need, and nothing of the platform. `tests/installed` also installs it
with its dependencies from an index, which CI leaves out."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pytest

from onehall.contracts import installed
from onehall.contracts.release import VERSION
from tests.support.repository import ROOT

COMMANDS = ("onehall-subscribe", "onehall-dead", "onehall-trigger", "onehall-answer", "onehall-register")
DEPENDENCIES = ("charset_normalizer", "click", "pika", "joserfc", "cryptography", "cffi", "_cffi_backend*")
QUEUE_MACHINE_EXTRA = ("httpx2*", "idna", "anyio", "typing_extensions.py")

LOGGERS = """
import logging, onehall.departments.feed, onehall.departments.renewal, onehall.departments.subscriber
print(*sorted(name for name in logging.root.manager.loggerDict if name.startswith("departments")))
"""

TYPED_PROGRAM = """
from onehall.contracts.events import CaseClosed
from onehall.departments import Api
from onehall.departments.api import Case
import onehall

def read(api: Api, event: CaseClosed, case: Case) -> tuple[onehall.Api, onehall.CaseClosed, object]:
    return api, event, case["state"]
"""


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    """The wheel, built by way of the source distribution."""
    checkout = tmp_path_factory.mktemp("checkout")
    ignored = shutil.ignore_patterns("__pycache__", "packages", "build")
    for name in ("onehall", "deploy/departments"):
        shutil.copytree(ROOT / name, checkout / name, ignore=ignored)
    (checkout / ".git").mkdir()
    (checkout / ".git" / "HEAD").write_text(f"{'1a2b3c' * 6}4d5e\n")
    build = [sys.executable, "-m", "build", "--no-isolation", "--outdir", checkout, checkout / "deploy/departments"]
    subprocess.run(build, capture_output=True, check=True)
    return next(checkout.glob("*.whl"))


class Project:
    """A department's project with a new virtual environment."""

    def __init__(self, folder):
        self.folder = folder
        self.python = folder / ".venv/bin/python"
        venv.create(folder / ".venv", symlinks=True)
        (self.site_packages,) = folder.glob(".venv/lib/*/site-packages")

    def install(self, wheel):
        pip = [sys.executable, "-m", "pip", "--python", self.python]
        subprocess.run([*pip, "install", "--quiet", "--no-deps", "--no-index", wheel], check=True)
        for pattern in (*DEPENDENCIES, *QUEUE_MACHINE_EXTRA):
            for path in Path(sysconfig.get_path("purelib")).glob(pattern):
                (self.site_packages / path.name).symlink_to(path)

    def run(self, name, *arguments):
        command = [self.python.with_name(name), *arguments]
        variables = {"PYTHONPATH": str(self.folder)}
        result = subprocess.run(command, cwd=self.folder, env=variables, capture_output=True, text=True, check=False)
        assert (result.returncode, result.stderr) == (0, "")
        return result.stdout


@pytest.fixture(scope="module")
def project(wheel, tmp_path_factory):
    project = Project(tmp_path_factory.mktemp("project"))
    project.install(wheel)
    return project


@pytest.mark.slow
def test_the_wheel_has_nothing_of_the_platform(wheel, tmp_path):
    shutil.unpack_archive(wheel, tmp_path, "zip")
    metadata = f"onehall_departments-{VERSION}.dist-info"
    assert {path.name for path in tmp_path.iterdir()} == {"onehall", metadata}
    library = {"__init__.py", "py.typed", "contracts", "departments"}
    assert {path.name for path in (tmp_path / "onehall").iterdir()} == library


@pytest.mark.slow
@pytest.mark.parametrize("location", ["folder", "site_packages"])
def test_the_library_works_in_a_project_with_packages_named_like_its_subpackages(location, wheel, tmp_path):
    project = Project(tmp_path)
    for name in ("contracts", "departments"):
        package = getattr(project, location) / name
        package.mkdir()
        (package / "__init__.py").write_text("OWNER = 'project'\n")
    project.install(wheel)

    guides = "\n".join(page.read_text() for page in (ROOT / "docs/integrate").rglob("*.md"))
    imports = re.findall(r"^from onehall\b.+", guides, re.MULTILINE)
    assert "from onehall import Api, ClientCredentials" in imports
    script = [*imports, "import contracts, departments", "print(contracts.OWNER, departments.OWNER)"]
    assert project.run("python", "-c", "\n".join(script)) == "project project\n"
    for command in COMMANDS:
        assert project.run(command, "--version") == f"{command} {VERSION} (commit 1a2b3c1a2b3c)\n"
    for module in re.findall(r"python -m (onehall\.departments\S*)", guides):
        assert "usage:" in project.run("python", "-m", module, "--help").lower()


@pytest.mark.slow
def test_the_loggers_have_their_documented_names(project):
    assert project.run("python", "-c", LOGGERS).split() == [
        "departments",
        "departments.feed",
        "departments.renewal",
        "departments.subscriber",
    ]


@pytest.mark.slow
def test_a_type_checker_sees_the_librarys_types(project):
    command = [sys.executable, "-m", "mypy", "--strict", "--python-executable", project.python, "-c", TYPED_PROGRAM]
    output = subprocess.run(command, cwd=project.folder, capture_output=True, text=True, check=False).stdout
    assert re.findall(r"error: (.+?)  \[", output) == ['TypedDict "Case" has no key "state"']


def test_a_command_exits_in_an_environment_that_has_both_packages(monkeypatch):
    monkeypatch.setattr(installed, "version", lambda _: VERSION)
    with pytest.raises(SystemExit, match="Uninstall both"):
        installed.require_one_package()
