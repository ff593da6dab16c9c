"""Set-up, without the installations themselves: which of pip's settings uv gets, and steps that run at the same
time."""

import asyncio
import os
import re
import subprocess
import sys
from pathlib import Path

import psutil
import pytest

from deploy.setup import binaries, debian, environment, precompile
from deploy.setup.__main__ import FONTS, FOR_RUN, STYLES, list_builds, provide_system_packages
from deploy.setup.build_stamps import BuildStamp
from deploy.setup.pip_settings import uv_environment
from deploy.setup.setup_lock import is_being_set_up, setup_lock
from deploy.setup.steps import StepFailed, Steps
from tests.support.servers.processes import wait_until

PIP_CONFIG = """\
:env:.index-url='https://reader:secret@packages.example/simple'
:env:.trusted-host='packages.example other.example'
download.index-url='https://only-for-download.example/simple'
global.cert='/company/ca.pem'
global.extra-index-url='\\nhttps://one.example/simple\\nhttps://two.example/simple'
global.find-links='/wheels /more-wheels'
global.index-url='https://global.example/simple'
global.timeout='60'
install.index-url='https://install.example/simple'
install.proxy='http://proxy.example:3128'
"""


def test_uv_gets_the_settings_of_pip() -> None:
    variables = uv_environment(PIP_CONFIG)

    assert variables["UV_DEFAULT_INDEX"] == "https://reader:secret@packages.example/simple"
    assert variables["UV_INDEX"] == "https://one.example/simple https://two.example/simple"
    assert variables["UV_FIND_LINKS"] == "/wheels,/more-wheels"
    assert variables["UV_INSECURE_HOST"] == "packages.example other.example"
    assert variables["SSL_CERT_FILE"] == "/company/ca.pem"
    assert variables["HTTPS_PROXY"] == variables["https_proxy"] == "http://proxy.example:3128"
    assert variables["UV_HTTP_TIMEOUT"] == "60"


def test_uv_keeps_its_own_index_where_pip_has_none() -> None:
    assert not {"UV_DEFAULT_INDEX", "UV_INDEX", "SSL_CERT_FILE"} & uv_environment("").keys()


def test_changed_source_invalidates_the_build(tmp_path: Path) -> None:
    (tmp_path / "sources").mkdir()
    source = tmp_path / "sources" / "lock"
    source.write_text("one")
    made_from = BuildStamp(tmp_path / "note", (str(tmp_path / "sources"),))
    assert not made_from.is_current()

    made_from.save()
    assert made_from.is_current()

    source.write_text("two")
    assert not made_from.is_current()


def test_environment_is_outdated_after_a_system_python_upgrade(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(BuildStamp, "is_current", lambda _: True)
    for folder in ("usr", ".venv/bin", ".venv/lib/python3.14"):
        Path(folder).mkdir(parents=True)
    Path("usr/python3.14").touch()
    Path(environment.PYTHON).symlink_to(tmp_path / "usr" / "python3")
    Path("usr/python3").symlink_to("python3.14")
    assert environment.is_current()
    Path("usr/python3.14").rename("usr/python3.15")
    assert not environment.is_current()
    Path("usr/python3").unlink()
    Path("usr/python3").symlink_to("python3.15")
    assert not environment.is_current()


def test_the_development_packages_are_installed_again_after_an_older_release(tmp_path, monkeypatch):
    """Its set-up installs its own versions of them, and does not know their stamp."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(environment, "_works", lambda: True)
    environment.FOLDER.mkdir()
    Path(environment.DEVELOPMENT_LOCK).parent.mkdir()
    Path(environment.DEVELOPMENT_LOCK).touch()
    environment.DEVELOPMENT_STAMP.save()

    asyncio.run(environment.create(Steps(tmp_path)))

    assert not environment.DEVELOPMENT_STAMP.is_current()


def test_a_failed_step_names_its_log(tmp_path: Path) -> None:
    command = (sys.executable, "-c", "print('no such package'); raise SystemExit(3)")

    with pytest.raises(StepFailed, match=r"getting it; read .*setup-get\.log") as failed:
        asyncio.run(Steps(tmp_path).run("get", "getting it", *command))

    assert failed.value.log_tail == "no such package"


def test_missing_executable_is_a_failed_step(tmp_path: Path) -> None:
    with pytest.raises(StepFailed):
        asyncio.run(Steps(tmp_path).run("get", "getting it", str(tmp_path / "uv")))


def test_no_child_outlives_a_cancelled_step(tmp_path: Path) -> None:
    """The shell's child must end, too, because it is the program that would continue to install. Like npm, it does
    not end at SIGTERM."""
    note = tmp_path / "pid"
    command = ("sh", "-c", f"trap '' TERM; sleep 600 & trap - TERM; echo $! > {note}.new; mv {note}.new {note}; wait")

    async def end_when_it_runs() -> None:
        step = asyncio.create_task(Steps(tmp_path).run("sleep", "sleeping", *command))
        await asyncio.to_thread(wait_until, "it runs", note.exists)
        step.cancel()
        with pytest.raises(asyncio.CancelledError):
            await step

    asyncio.run(end_when_it_runs())

    child = int(note.read_text())
    wait_until("its child is gone", lambda: not _runs(child))


def _runs(pid: int) -> bool:
    try:
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


def test_setup_holds_a_lock_while_it_runs(tmp_path: Path) -> None:
    assert not is_being_set_up(tmp_path)

    with setup_lock(tmp_path, print):
        assert is_being_set_up(tmp_path)

    assert not is_being_set_up(tmp_path)


def test_preexisting_system_service_is_not_disabled(tmp_path: Path) -> None:
    """Install packages on a machine that seems to have systemd, with an Apache of its own."""
    system, programs, calls_file = tmp_path / "system", tmp_path / "bin", tmp_path / "told"
    for folder in (system, programs):
        folder.mkdir()
    (programs / "apt-get").write_text("#!/bin/sh\n")
    (programs / "systemctl").write_text(
        f'#!/bin/sh\ncase "$1" in cat) [ "$2" = apache2.service ] ;; *) echo "$*" >>{calls_file} ;; esac\n'
    )
    for program in programs.iterdir():
        program.chmod(0o755)
    script = Path("deploy/setup/install-packages.sh").read_text()
    for ours, theirs in (("/run/systemd/system", system), ("/usr/sbin/policy-rc.d", tmp_path / "policy")):
        assert ours in script
        script = script.replace(ours, str(theirs))
    packages = ("apache2", "libapache2-mod-auth-openidc", "dovecot-imapd")
    paths = {"PATH": f"{programs}:/usr/bin:/bin"}
    subprocess.run(["sh", "-c", script, "sh", *packages], env=paths, check=True)
    assert calls_file.read_text().splitlines() == ["disable --now dovecot.service"]
    assert not (tmp_path / "policy").exists()


@pytest.fixture
def bare_machine(monkeypatch):
    monkeypatch.setattr(debian.Tool, "is_installed", lambda _: False)


class Apt:
    """Stands in for `Steps`: records the packages of each run of apt, and cannot find Chromium."""

    def __init__(self):
        self.runs, self.lines = [], []
        self.print_line = self.lines.append

    async def run(self, _name, text, *command):
        self.runs.append(command[command.index("deploy/setup/install-packages.sh") + 1 :])
        if "chromium" in command:
            raise StepFailed(text, Path("apt.log"))


def test_servers_and_tools_are_installed_in_one_run_of_apt():
    apt = Apt()
    asyncio.run(provide_system_packages(apt, ("rabbitmq-server",), [("apache2",), ("pgbouncer",)]))
    assert apt.runs == [("rabbitmq-server", "apache2", "pgbouncer")]


def test_a_tool_that_cannot_be_installed_does_not_stop_the_others(monkeypatch):
    monkeypatch.delenv("CI", raising=False)
    apt = Apt()
    asyncio.run(provide_system_packages(apt, ("rabbitmq-server",), [("chromium",), ("pgbouncer",)]))
    assert apt.runs[1:] == [("rabbitmq-server",), ("chromium",), ("pgbouncer",)]
    assert apt.lines == ["without chromium: its tests will be skipped"]


def test_in_ci_a_tool_that_cannot_be_installed_is_a_failure(monkeypatch):
    monkeypatch.setenv("CI", "true")
    with pytest.raises(StepFailed):
        asyncio.run(provide_system_packages(Apt(), (), [("chromium",), ("pgbouncer",)]))


@pytest.mark.usefixtures("bare_machine")
def test_make_test_installs_no_more_from_apt_than_make_run():
    plain = {name: value for name, value in os.environ.items() if name not in ("MAKEFLAGS", "ARGS")}
    recipe = subprocess.run(["make", "--dry-run", "test"], env=plain, capture_output=True, text=True, check=True)
    (purpose,) = re.findall(r"setup\.sh (\S+)", recipe.stdout)
    assert debian.missing_for(purpose) == []


@pytest.mark.usefixtures("bare_machine")
def test_only_the_chaos_tests_need_debootstrap():
    assert ("debootstrap",) in debian.missing_for(debian.FOR_CHAOS)
    assert ("debootstrap",) not in debian.missing_for(debian.FOR_TESTS)


@pytest.mark.usefixtures("bare_machine")
def test_make_run_installs_prometheus_only_on_request(monkeypatch):
    assert debian.missing_for(FOR_RUN) == []
    monkeypatch.setenv("ONEHALL_OBSERVE", "1")
    assert debian.missing_for(FOR_RUN) == [debian.MONITORING]


def test_an_interrupted_conda_leaves_no_half_installed_broker(tmp_path, monkeypatch):
    class Interrupted:
        async def run(self, _name, _text, *command):
            Path(command[command.index("--prefix") + 1], "bin").mkdir(parents=True)
            raise asyncio.CancelledError

    monkeypatch.setattr(environment, "FOLDER", tmp_path)
    monkeypatch.setattr(binaries, "find_conda", lambda: "micromamba")
    with pytest.raises(asyncio.CancelledError):
        asyncio.run(binaries.provide_broker(Interrupted()))
    assert list((tmp_path / "programs").iterdir()) == []


def test_only_the_first_make_run_leaves_the_fonts_for_later(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert list_builds(FOR_RUN) == [STYLES]
    assert list_builds("") == [STYLES, FONTS]
    FONTS.output.mkdir(parents=True)
    assert list_builds(FOR_RUN) == [STYLES, FONTS]


def test_make_run_installs_the_local_packages_in_the_versions_of_the_tests():
    """Otherwise `make test` would replace packages under a running platform. `make lock` repairs this."""
    local, development = (
        dict(re.findall(r"^(\S+)==(\S+)", Path(lock).read_text(), re.MULTILINE))
        for lock in ("deploy/setup/local.lock", environment.DEVELOPMENT_LOCK)
    )
    assert local.items() <= development.items()
    assert set(re.findall(r"^\w[\w-]*", Path("requirements/local.in").read_text(), re.MULTILINE)) <= local.keys()


def test_a_build_runs_before_any_library_is_installed(tmp_path):
    (tmp_path / "sample.py").write_text("import gateway.printing.fonts.build, gateway.styles.build, tests.node.install")
    command = [sys.executable, "-S", "gateway/styles/standalone.py", "sample"]
    subprocess.run(command, env=os.environ | {"PYTHONPATH": str(tmp_path)}, check=True)


def test_every_package_to_compile_has_sources():
    for package in (*precompile.OURS, *precompile.LIBRARIES):
        assert any(precompile.list_sources(package)), package


def test_a_package_is_compiled_without_being_imported(tmp_path):
    package = tmp_path / "sample"
    (package / "testing").mkdir(parents=True)
    (package / "__init__.py").write_text("raise SystemExit(1)")
    (package / "broken.py").write_text("def")
    (package / "testing" / "unused.py").touch()
    command = [sys.executable, "-m", "deploy.setup.precompile", "sample"]
    subprocess.run(command, env=os.environ | {"PYTHONPATH": str(tmp_path)}, check=True)
    assert [path.name.split(".")[0] for path in package.rglob("*.pyc")] == ["__init__"]
