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

from deploy.setup import debian, environment
from deploy.setup.__main__ import provide_programs
from deploy.setup.build_stamps import MadeFrom
from deploy.setup.pip_settings import uv_environment
from deploy.setup.setup_lock import alone, is_being_set_up
from deploy.setup.steps import StepFailed, Steps
from tests.support.servers.processes import wait_until

PIP_SAYS = """\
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


def test_uv_is_told_what_pip_is_told() -> None:
    told = uv_environment(PIP_SAYS)

    assert told["UV_DEFAULT_INDEX"] == "https://reader:secret@packages.example/simple"
    assert told["UV_INDEX"] == "https://one.example/simple https://two.example/simple"
    assert told["UV_FIND_LINKS"] == "/wheels,/more-wheels"
    assert told["UV_INSECURE_HOST"] == "packages.example other.example"
    assert told["SSL_CERT_FILE"] == "/company/ca.pem"
    assert told["HTTPS_PROXY"] == told["https_proxy"] == "http://proxy.example:3128"
    assert told["UV_HTTP_TIMEOUT"] == "60"


def test_uv_keeps_its_own_index_where_pip_has_none() -> None:
    assert not {"UV_DEFAULT_INDEX", "UV_INDEX", "SSL_CERT_FILE"} & uv_environment("").keys()


def test_what_has_changed_is_made_anew(tmp_path: Path) -> None:
    (tmp_path / "sources").mkdir()
    source = tmp_path / "sources" / "lock"
    source.write_text("one")
    made_from = MadeFrom(tmp_path / "note", (str(tmp_path / "sources"),))
    assert not made_from.is_current()

    made_from.save()
    assert made_from.is_current()

    source.write_text("two")
    assert not made_from.is_current()


def test_an_environment_is_made_anew_after_an_upgrade_of_the_system(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(MadeFrom, "is_current", lambda _: True)
    for folder in ("usr", ".venv/bin", ".venv/lib/python3.11"):
        Path(folder).mkdir(parents=True)
    Path("usr/python3.11").touch()
    Path(environment.PYTHON).symlink_to(tmp_path / "usr" / "python3")
    Path("usr/python3").symlink_to("python3.11")
    assert environment.is_current()
    Path("usr/python3.11").rename("usr/python3.13")
    assert not environment.is_current()
    Path("usr/python3").unlink()
    Path("usr/python3").symlink_to("python3.13")
    assert not environment.is_current()


def test_a_failed_step_names_its_log(tmp_path: Path) -> None:
    command = (sys.executable, "-c", "print('no such package'); raise SystemExit(3)")

    with pytest.raises(StepFailed, match=r"getting it; read .*setup-get\.log") as failed:
        asyncio.run(Steps(tmp_path).run("get", "getting it", *command))

    assert failed.value.last_words == "no such package"


def test_a_program_that_is_not_there_is_a_failed_step(tmp_path: Path) -> None:
    with pytest.raises(StepFailed):
        asyncio.run(Steps(tmp_path).run("get", "getting it", str(tmp_path / "uv")))


def test_no_child_outlives_a_step_that_is_ended(tmp_path: Path) -> None:
    """The shell's child must end, too, because it is the program that would continue to install."""
    note = tmp_path / "pid"
    command = ("sh", "-c", f"sleep 60 & echo $! > {note}.new; mv {note}.new {note}; wait")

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


def test_one_set_up_at_a_time(tmp_path: Path) -> None:
    assert not is_being_set_up(tmp_path)

    with alone(tmp_path, print):
        assert is_being_set_up(tmp_path)

    assert not is_being_set_up(tmp_path)


def test_a_service_that_somebody_had_before_goes_on(tmp_path: Path) -> None:
    """Install packages on a machine that seems to have systemd, with an Apache of its own."""
    system, programs, told = tmp_path / "system", tmp_path / "bin", tmp_path / "told"
    for folder in (system, programs):
        folder.mkdir()
    (programs / "apt-get").write_text("#!/bin/sh\n")
    (programs / "systemctl").write_text(
        f'#!/bin/sh\ncase "$1" in cat) [ "$2" = apache2.service ] ;; *) echo "$*" >>{told} ;; esac\n'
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
    assert told.read_text().splitlines() == ["disable --now dovecot.service"]
    assert not (tmp_path / "policy").exists()


@pytest.fixture
def bare_machine(monkeypatch):
    monkeypatch.setattr(debian.Tool, "is_installed", lambda _: False)


class Apt:
    """Stands in for `Steps`: records the packages of each run of apt, and cannot find Chromium."""

    def __init__(self):
        self.runs, self.lines = [], []
        self.tell = self.lines.append

    async def run(self, _name, text, *command):
        self.runs.append(command[command.index("deploy/setup/install-packages.sh") + 1 :])
        if "chromium" in command:
            raise StepFailed(text, Path("apt.log"))


def test_servers_and_tools_are_installed_in_one_run_of_apt():
    apt = Apt()
    asyncio.run(provide_programs(apt, ("rabbitmq-server",), [("apache2",), ("pgbouncer",)]))
    assert apt.runs == [("rabbitmq-server", "apache2", "pgbouncer")]


def test_a_tool_that_cannot_be_installed_does_not_stop_the_others(monkeypatch):
    monkeypatch.delenv("CI", raising=False)
    apt = Apt()
    asyncio.run(provide_programs(apt, ("rabbitmq-server",), [("chromium",), ("pgbouncer",)]))
    assert apt.runs[1:] == [("rabbitmq-server",), ("chromium",), ("pgbouncer",)]
    assert apt.lines == ["without chromium: its tests will be skipped"]


def test_in_ci_a_tool_that_cannot_be_installed_is_a_failure(monkeypatch):
    monkeypatch.setenv("CI", "true")
    with pytest.raises(StepFailed):
        asyncio.run(provide_programs(Apt(), (), [("chromium",), ("pgbouncer",)]))


@pytest.mark.usefixtures("bare_machine")
def test_make_test_installs_no_more_from_apt_than_make_run():
    plain = {name: value for name, value in os.environ.items() if name not in ("MAKEFLAGS", "ARGS")}
    recipe = subprocess.run(["make", "--dry-run", "test"], env=plain, capture_output=True, text=True, check=True)
    (purpose,) = re.findall(r"setup\.sh (\S+)", recipe.stdout)
    assert debian.missing_for(purpose) == []


@pytest.mark.usefixtures("bare_machine")
def test_only_the_long_tests_get_what_makes_a_new_debian():
    assert ("debootstrap",) in debian.missing_for(debian.FOR_CHAOS)
    assert ("debootstrap",) not in debian.missing_for(debian.FOR_TESTS)
