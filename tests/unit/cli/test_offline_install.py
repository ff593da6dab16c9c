"""Which environments `install.sh` of an offline folder makes and keeps, with stand-ins for micromamba and Python.

tests/installed/test_offline.py installs a real folder.
"""

from __future__ import annotations

import platform
import shutil
import subprocess
from pathlib import Path

import pytest

from cli.local.state import ROOT
from cli.offline import checksums
from cli.offline.fetch_helpers import MACHINES
from tests.support.namespaces import in_a_machine, skip_reason

PYTHON = """#!/bin/sh
mkdir -p "$4/bin"
[ -z "${FULL:-}" ] || { echo "No space left on device" >&2; exit 1; }
printf '#!/bin/sh\\n' >"$4/bin/python"
chmod +x "$4/bin/python"
cp /bin/sleep "$4/bin/onehall"
"""

MICROMAMBA = """#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" "$2/ssl"
install "$(sed -n 's|^file://||p' "$4")" "$2/bin/python3"
"""

MACHINE = """
for folder in /opt /var/log /usr/local/bin; do mount -t tmpfs tmpfs $folder; done
becomes() { printf 'ID=debian\\nVERSION_ID=%s\\n' "$1" >system; }
link=/usr/local/bin/onehall
becomes 12
mount --bind system "$(readlink -f /etc/os-release)"
sh first/install.sh
"""


@pytest.fixture
def install(tmp_path):
    """A function that installs the folder `first` on a Debian 12 of its own, then runs commands there, and returns what
    they print at last. There are also the newer folders `second` and `third`."""
    if reason := skip_reason():
        pytest.skip(reason)
    for name in ("first", "second", "third"):
        folder = tmp_path / name
        shutil.copytree(ROOT / "deploy/offline", folder)
        for file in ("debian-12/a.deb", "debian-13/a.deb", "python/pip-1.whl/pip", "python/onehall-1.whl"):
            (folder / file).parent.mkdir(parents=True, exist_ok=True)
            (folder / file).write_text(name)
        (folder / "interpreter/packages").mkdir(parents=True)
        (folder / "interpreter/packages/python-1.conda").write_text(PYTHON)
        (folder / "interpreter/micromamba").write_text(MICROMAMBA)
        (folder / "install-packages.sh").touch()
        names = {machine: name for name, machine in MACHINES.items()}
        (folder / "architecture").write_text(names[platform.machine()])
        checksums.write(folder)

    def run(commands: str) -> str:
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}
        command = in_a_machine(["sh", "-euc", MACHINE + commands])
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout.splitlines()[-1]

    return run


def test_the_next_debian_keeps_the_environment(install):
    assert install("becomes 13; sh first/install.sh; ls /opt/onehall | wc -l") == "1"


def test_a_damaged_python_is_not_run(install):
    output = install("echo >>second/interpreter/micromamba; sh second/install.sh 2>&1 | tail -n 2 | head -n 1")
    assert output == "interpreter/micromamba"


def test_a_platform_that_runs_keeps_its_files_however_many_folders_are_installed(install):
    there = install('its=$(readlink $link); "$its" 60 & sh second/install.sh; sh third/install.sh; ls "$its"')
    assert Path(there).name == "onehall"


def test_environments_that_nobody_uses_are_removed(install):
    assert install("sh second/install.sh; sh third/install.sh; ls /opt/onehall | wc -l") == "2"


def test_unsupported_system_gets_an_error_with_the_supported_targets(install):
    output = install("becomes 11; rm -r first/debian-*; mkdir first/compose; sh first/install.sh 2>&1 | head -n 1")
    assert output == "error: this machine is debian-11, and the folder is for: compose"


def test_install_on_a_full_disk_cleans_up(install):
    """The platform that runs needs it for its databases."""
    assert install("if FULL=1 sh second/install.sh; then exit 1; fi; ls /opt/onehall | wc -l") == "1"
    assert install("FULL=1 sh second/install.sh || sh second/install.sh; ls /opt/onehall | wc -l") == "2"
