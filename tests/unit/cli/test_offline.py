"""`onehall offline` and the scripts of its folder, with a stand-in for Docker.

tests/installed/test_offline.py installs such a folder on a machine without the internet.
"""

from __future__ import annotations

import errno
import os
import subprocess
from pathlib import Path

import pytest

from cli.local.state import ROOT
from cli.offline import checksums, compose_images, debian_packages, interpreter, wheels
from cli.offline.fetch_helpers import Bundle, NotFetched
from tests.compose import project
from tests.support.servers.command_line import call_command

pytestmark = pytest.mark.slow

DOCKER = """#!/bin/sh
echo "$*" >>"$CALLS"
case $1 in
save) echo "$4" >"$3" ;;
run) [ -z "${NO_WAY_OUT:-}" ] || { echo "no way to the signatures" >&2; exit 1; }
     echo signed >"${4%%:*}/daily.cvd" ;;
image) echo "${RUNNING:-}" ;;
volume) printf %s "${VOLUMES:-}" ;;
esac
"""

CONDA = """#!/bin/sh
echo "$*" >>"$CALLS"
mkdir -p "$CONDA_PKGS_DIRS/channel/micromamba-1/bin"
cd "$CONDA_PKGS_DIRS/channel"
touch python-1.conda micromamba-1.tar.bz2
echo "$CONDA_SUBDIR" >micromamba-1/bin/micromamba
"""


@pytest.fixture
def machine(tmp_path, monkeypatch):
    """A machine with a fake `docker`, which records how it is called."""
    executable = tmp_path / "bin" / "docker"
    executable.parent.mkdir()
    executable.write_text(DOCKER)
    executable.chmod(0o755)
    monkeypatch.setenv("PATH", f"{executable.parent}:{os.environ['PATH']}")
    monkeypatch.setenv("CALLS", str(tmp_path / "calls"))
    return tmp_path


@pytest.fixture
def folder(machine):
    code, output, errors = call_command({}, "offline", "--for", "compose", str(machine / "folder 1"))
    assert code == 0, output + errors
    (machine / "calls").unlink()
    return machine / "folder 1"


def install(folder: Path, target: Path, umask: int = 0o022) -> subprocess.CompletedProcess[str]:
    command = ["sh", str(folder / "compose.sh"), str(target)]
    return subprocess.run(command, capture_output=True, text=True, check=False, umask=umask)


def release(folder: Path, changed: str) -> None:
    """Make the folder a newer one, in which this file of Compose has changed."""
    with (folder / "compose/files" / changed).open("a") as file:
        file.write("# newer\n")
    (folder / checksums.NAME).unlink()
    checksums.write(folder)


def test_the_other_machine_gets_the_same_services_and_secrets_of_its_own(machine, folder):
    target = machine / "platform"
    done = install(folder, target)
    assert done.returncode == 0, done.stderr
    calls = (machine / "calls").read_text()
    variables = project.read_variables(target / ".env")
    here, there = (project.read(root, variables) for root in (ROOT, target))
    assert here.keys() == there.keys()
    for name, service in there.items():
        assert f"{service.image.replace('/', '-').replace(':', '-')}.tar" in calls, "its image is loaded"
        described = {key: value for key, value in here[name].described.items() if key != "build"}
        assert service.described == described
        assert service.image != compose_images.OURS or described["pull_policy"] == "never"
    assert [name for name, service in here.items() if "build" in service.described] == ["migrate"]
    assert [series for series in ("4.1", "4.2", "4.3") if f"rabbitmq-{series}-management.tar" not in calls] == []
    assert "/new:ro --entrypoint sh clamav" in calls, "the signatures are copied"

    (target / "deploy/compose/own/places.yaml").write_text("ours")
    assert install(folder, target).returncode == 0
    assert project.read_variables(target / ".env") == variables, "an update keeps the secrets"
    assert (target / "deploy/compose/own/places.yaml").exists()


def test_the_command_is_also_called_bundle(machine, folder):
    code, _, errors = call_command({}, "bundle", "--for", "compose", str(machine / "bundled"))
    assert code == 0, errors
    made = [{file.relative_to(each) for file in each.rglob("*")} for each in (folder, machine / "bundled")]
    assert made[0] == made[1]


def test_containers_can_read_their_files_on_a_strict_machine(machine, folder):
    """They run as other users. A hardened machine gives others no rights, and neither do some memory sticks."""
    subprocess.run(["chmod", "-R", "go=", folder], check=True)
    target = machine / "platform"
    assert install(folder, target, umask=0o077).returncode == 0
    modes = {file: file.stat().st_mode for file in (target / "deploy").rglob("*")}
    assert target / "deploy/compose/own" in modes
    assert [file for file, mode in modes.items() if not mode & 0o004 or (file.is_dir() and not mode & 0o001)] == []
    assert modes[target / "deploy/compose/create-databases.sh"] & 0o001
    assert not (target / ".env").stat().st_mode & 0o077


def test_an_update_loses_no_change_of_the_operator(machine, folder):
    """The guide to backups tells them to change `docker-compose.yml`, and new virus signatures come every week."""
    target, alerts = machine / "platform", "deploy/prometheus/alerts.yml"
    assert install(folder, target).returncode == 0
    described = target / "docker-compose.yml"
    ours = described.read_text() + "# ours\n"
    described.write_text(ours)

    release(folder, alerts)
    assert "kept your changes to docker-compose.yml" in install(folder, target).stdout
    assert described.read_text() == ours
    assert (target / alerts).read_text().endswith("# newer\n")
    assert list(target.rglob("*.yours")) == []

    release(folder, "docker-compose.yml")
    assert "Your file is now docker-compose.yml.yours" in install(folder, target).stdout
    assert described.read_text().endswith("# newer\n")
    assert install(folder, target).returncode == 0
    assert (target / "docker-compose.yml.yours").read_text() == ours


def test_kubernetes_gets_all_that_its_guide_names(folder):
    listed = subprocess.check_output(["git", "ls-files", "deploy/k8s"], cwd=ROOT, text=True).splitlines()
    assert listed
    assert [name for name in listed if not (folder / "compose/files" / name).exists()] == []


def test_arm64_gets_a_virus_scanner_that_is_built_for_it(machine):
    compose_images.fetch(Bundle(machine / "folder", "arm64", ROOT))
    assert "pull --platform linux/arm64 clamav/clamav-debian:" in (machine / "calls").read_text()


def damage(folder: Path) -> str:
    (folder / "compose/files/docker-compose.yml").write_text("services: {}")
    return "compose/files/docker-compose.yml"


def lose_a_file(folder: Path) -> str:
    next((folder / "compose/images").iterdir()).unlink()
    return "compose/images/"


def copy_over_an_older_one(folder: Path) -> str:
    (folder / "compose/images/postgres-16.tar").write_text("it would be loaded, too")
    return "compose/images/postgres-16.tar"


def stop_copying(folder: Path) -> str:
    text = (folder / checksums.NAME).read_text()
    (folder / checksums.NAME).write_text(text[: len(text) // 2])
    return "not copied completely"


def take_another_machines(folder: Path) -> str:
    (folder / "architecture").write_text("s390x\n")
    return "this folder is for s390x"


@pytest.mark.parametrize("spoil", [damage, lose_a_file, copy_over_an_older_one, stop_copying, take_another_machines])
def test_invalid_bundle_changes_nothing(machine, folder, spoil):
    message = spoil(folder)
    done = install(folder, machine / "platform")
    assert done.returncode == 1
    assert message in done.stderr
    assert "Nothing was changed." in done.stderr
    calls = machine / "calls"
    assert not calls.exists() or "load" not in calls.read_text()
    assert not (machine / "platform").exists()


def test_hidden_files_of_a_memory_stick_are_left_there(machine, folder):
    for name in ("compose/images/._onehall-local.tar", "compose/files/.env"):
        (folder / name).write_text("NOT_OURS=1\n")
    done = install(folder, machine / "platform")
    assert done.returncode == 0, done.stderr
    assert "._onehall" not in (machine / "calls").read_text()
    assert "NOT_OURS" not in (machine / "platform/.env").read_text()


def test_a_platform_that_runs_here_keeps_its_images(machine, monkeypatch):
    """The folder may be for another architecture, or of a newer commit."""
    monkeypatch.setenv("RUNNING", "sha256:ours")
    code, _, errors = call_command({}, "offline", "--for", "compose", str(machine / "folder"))
    assert code == 0, errors
    calls = (machine / "calls").read_text().splitlines()
    last = max(number for number, call in enumerate(calls) if call.startswith(("build", "pull", "save")))
    assert {"tag sha256:ours onehall:local", "tag sha256:ours postgres:17-bookworm"} <= {*calls[last:]}


def test_new_secrets_are_never_made_for_data_that_is_there(machine, folder, monkeypatch):
    """An operator who names another folder for an update would get a platform that cannot read its databases."""
    assert install(folder, machine / "platform").returncode == 0
    monkeypatch.setenv("VOLUMES", "onehall_database\n")
    assert install(folder, machine / "platform").returncode == 0
    (machine / "calls").unlink()
    done = install(folder, machine / "other")
    assert done.returncode == 1
    assert "name the folder" in done.stderr
    assert "load" not in (machine / "calls").read_text()
    assert not (machine / "other").exists()


def test_the_last_line_can_be_pasted_for_a_folder_with_a_blank(machine, folder):
    last_line = install(folder, machine / "our hall").stdout.splitlines()[-1]
    pasted = last_line.partition("start it: ")[2].partition(" && ")[0]
    assert subprocess.run(["sh", "-c", pasted], check=False).returncode == 0, last_line


def test_a_full_disk_is_named_and_leaves_nothing(machine, monkeypatch):
    def fill(_):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(checksums, "write", fill)
    code, _, errors = call_command({}, "offline", "--for", "compose", str(machine / "folder"))
    assert (code, errors.count("\n")) == (2, 1)
    assert "No space left on device" in errors
    assert {file.name for file in machine.iterdir()} <= {"bin", "calls"}


def test_packages_come_from_debians_own_mirrors_only(monkeypatch):
    """Many machines have sources of others, whose releases have the same names and whose keys are not Debian's."""
    known = """\
http://mirror.example/debian/ bookworm main Debian
http://mirror.example/debian-security/ bookworm-security main Debian
http://packages.example/ bookworm main A Vendor
http://packages.example/postgresql/ bookworm-pgdg main apt.postgresql.org
"""
    monkeypatch.setattr(
        debian_packages.platform, "freedesktop_os_release", lambda: {"ID": "debian", "VERSION_CODENAME": "bookworm"}
    )
    monkeypatch.setattr(debian_packages, "_KEYS", Path("/"))
    monkeypatch.setattr(debian_packages, "run", lambda *_: known)
    assert [line.split()[2:] for line in debian_packages._sources("trixie").splitlines()] == [
        ["http://mirror.example/debian-security/", "trixie-security", "main"],
        ["http://mirror.example/debian/", "trixie", "main"],
    ]


def test_connection_error_is_not_reported_as_a_missing_wheel(machine, monkeypatch):
    def fail(*_):
        raise NotFetched("no way to the packages")

    monkeypatch.setattr(wheels, "_download", fail)
    with pytest.raises(NotFetched, match="no way to the packages"):
        wheels.fetch(Bundle(machine, "amd64", ROOT))


def test_python_comes_for_the_other_machine_with_what_unpacks_it(machine):
    (machine / "bin/micromamba").write_text(CONDA)
    (machine / "bin/micromamba").chmod(0o755)
    interpreter.fetch(Bundle(machine / "folder", "arm64", ROOT))
    written = machine / "folder/interpreter"
    assert (written / "micromamba").read_text() == "linux-aarch64\n"
    assert [file.name for file in (written / "packages").iterdir()] == ["python-1.conda"]
    assert "--override-channels --channel conda-forge python=3.14 " in (machine / "calls").read_text()


def test_without_a_conda_the_error_says_what_to_install(machine, monkeypatch):
    monkeypatch.setenv("PATH", str(machine))
    with pytest.raises(NotFetched, match="put micromamba, mamba or conda on the PATH"):
        interpreter.fetch(Bundle(machine, "amd64", ROOT))


def test_signatures_that_cannot_be_fetched_are_named(machine, monkeypatch):
    monkeypatch.setenv("NO_WAY_OUT", "1")
    code, output, _ = call_command({}, "offline", "--for", "compose", str(machine / "folder"))
    assert code == 0
    assert "the newest virus signatures are missing" in output
    assert "no way to the signatures" in output


def test_without_docker_nothing_is_written(machine, monkeypatch):
    monkeypatch.setenv("PATH", str(machine))
    code, output, errors = call_command({}, "offline", "--for", "compose", str(machine / "folder"))
    assert code == 2
    assert "no program docker" in output
    assert "nothing was written" in errors
    assert {file.name for file in machine.iterdir()} <= {"bin", "calls"}


def test_existing_folder_is_not_overwritten(machine):
    (machine / "folder").mkdir()
    code, _, errors = call_command({}, "offline", str(machine / "folder"))
    assert code == 2
    assert "name a new folder" in errors


def test_a_machine_needs_the_locked_packages_of_a_local_platform_and_no_others():
    names = wheels.needed(ROOT).keys()
    assert {"nameko", "pip", "supervisor", "pyhanko", "lxml"} <= names
    assert not {"pytest", "mypy", "ruff"} & names
