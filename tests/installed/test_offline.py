"""Folders of `onehall offline`, installed and started on a new Debian that has no network."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from cli.local.state import ROOT
from cli.offline import checksums
from cli.offline.debian_packages import RELEASES
from tests.support.namespaces import in_a_machine, skip_reason

pytestmark = pytest.mark.long

MIRROR = ("apt-get", "indextargets", "--format", "$(REPO_URI)", "Created-By: Packages")
LIFECYCLE_SCRIPT = """
seconds() { echo "== $(($(date +%s) - begun)) s: $1"; }
begun=$(date +%s)
sh first/install.sh
seconds installed
sh first/start.sh
seconds started
python=$(dirname "$(readlink /usr/local/bin/onehall)")/python
$python -c 'import urllib.request as web; assert b"OneHall" in web.urlopen("http://127.0.0.1:8000/").read()'
$python -c 'import ssl; print(ssl.get_default_verify_paths().cafile)' | xargs readlink -f | grep ^/etc/ssl/
echo "correct horse battery staple" | onehall user add jane --role operator --password-stdin
onehall demo play | grep case.closed
former=$(readlink /usr/local/bin/onehall)

# a damaged folder changes nothing
if sh damaged/install.sh 2>/tmp/said; then exit 1; fi
cat /tmp/said
grep -q python/onehall- /tmp/said
[ "$(readlink /usr/local/bin/onehall)" = "$former" ]

# an update is the same two commands, and keeps the data
sh second/install.sh
onehall status >/dev/null
sh second/start.sh
[ "$(readlink /usr/local/bin/onehall)" != "$former" ]
if echo "correct horse battery staple" | onehall user add jane --password-stdin 2>/tmp/said; then exit 1; fi
grep -q "jane is taken" /tmp/said
onehall down
seconds done
"""


@pytest.fixture(scope="module")
def stick(tmp_path_factory):
    """A memory stick with three folders: `first`, `second`, which is a newer one, and `damaged`."""
    if reason := skip_reason():
        pytest.skip(reason)
    made = tmp_path_factory.mktemp("stick")
    targets = [f"--for=debian-{version}" for version in RELEASES]
    run(sys.executable, "-m", "cli", "offline", *targets, str(made / "first"))
    for name in ("second", "damaged"):
        run("cp", "--archive", "--link", str(made / "first"), str(made / name))
    replace(made / "second" / "README.md", "newer")
    (made / "second" / checksums.NAME).unlink()
    checksums.write(made / "second")
    (wheel,) = (made / "damaged/python").glob("onehall-*.whl")
    replace(wheel, "half of it")
    return made


@pytest.mark.parametrize("version", RELEASES)
def test_two_commands_start_a_platform_without_a_network_and_update_it(stick, version, tmp_path):
    mirror = next(line for line in run(*MIRROR).splitlines() if "security" not in line)
    root = tmp_path / "root"
    run("unshare", "--mount", "debootstrap", "--variant=minbase", RELEASES[version], str(root), mirror)
    script = str(Path(__file__).with_name("closed_machine.sh"))
    try:
        print(
            run(
                *in_a_machine(["sh", script, str(root), str(tmp_path), str(stick), "sh", "-eu", "-c", LIFECYCLE_SCRIPT])
            )
        )
    finally:
        shutil.rmtree(root)


def replace(file: Path, text: str) -> None:
    """Replace a file instead of overwriting it, so that another folder with a hard link to it keeps the old content."""
    file.unlink()
    file.write_text(text)


def run(*command: str) -> str:
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
