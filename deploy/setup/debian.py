"""Installs Debian packages. Nothing else of the set-up changes anything outside the checkout."""

from __future__ import annotations

import os
import platform
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from chassis.util import libheif
from cli.local.broker_binaries import BrokerMissing, find_program
from cli.local.postgres_binaries import find_programs, version_of_data
from deploy.setup.environment import FOLDER
from deploy.setup.steps import StepFailed, Steps
from onehall.contracts.topology import SERVICES

BROKER = ("rabbitmq-server",)
DATABASE = ("postgresql",)
HEIC_DECODER = ("libheif1", "libde265-0")
MONITORING = ("prometheus", "prometheus-alertmanager")

FOR_TESTS, FOR_LONG, FOR_CHAOS = "for-tests", "for-long", "for-chaos"
PURPOSES = (FOR_TESTS, FOR_LONG, FOR_CHAOS)
"""Each purpose needs the tools of those before it, too. The quick tests need none."""


@dataclass(frozen=True, slots=True)
class Tool:
    """Debian packages that the platform runs without. They are installed if one of `files` is missing: a name is a
    command, and an absolute path is a glob pattern."""

    purpose: str
    packages: tuple[str, ...]
    files: tuple[str, ...]

    def is_installed(self) -> bool:
        path = os.pathsep.join((*os.get_exec_path(), "/usr/sbin"))
        return all(
            any(Path("/").glob(file[1:])) if file.startswith("/") else shutil.which(file, path=path)
            for file in self.files
        )


CLAMAV_LIBRARY = Tool(FOR_LONG, ("libclamav12",), ("/usr/lib/*/libclamav.so.12",))
TOOLS = (
    Tool(FOR_TESTS, ("chromium-headless-shell", "fonts-noto-cjk"), ("chromium-headless-shell",)),
    Tool(
        FOR_TESTS,
        ("apache2", "libapache2-mod-auth-openidc"),
        ("/usr/sbin/apache2", "/usr/lib/apache2/modules/mod_auth_openidc.so"),
    ),
    Tool(FOR_TESTS, ("dovecot-imapd",), ("/usr/sbin/dovecot",)),
    Tool(FOR_TESTS, ("pgbouncer",), ("/usr/sbin/pgbouncer",)),
    # the examples of the manual use them
    Tool(FOR_TESTS, ("curl", "jq"), ("curl", "jq")),
    # they verify the electronic seals on documents
    Tool(FOR_TESTS, ("poppler-utils", "libnss3-tools"), ("pdfsig", "certutil")),
    Tool(FOR_TESTS, MONITORING, ("prometheus", "prometheus-alertmanager")),
    Tool(FOR_LONG, ("libreoffice-calc-nogui",), ("soffice",)),
    # for the examples of docs/integrate/events-java.md
    Tool(FOR_LONG, ("default-jdk-headless",), ("javac",)),
    Tool(FOR_LONG, ("librabbitmq-client-java",), ("/usr/share/java/amqp-client.jar",)),
    CLAMAV_LIBRARY,
    # for the network namespaces of the broker's cluster and of the offline installation
    Tool(FOR_CHAOS, ("iproute2",), ("ip",)),
    # the browser that is most like Safari, and the virtual screen that it needs
    Tool(FOR_CHAOS, ("webkit2gtk-driver", "xvfb"), ("WebKitWebDriver", "Xvfb")),
    Tool(FOR_CHAOS, ("firefox-esr",), ("firefox-esr",)),
    # gives single processes a wrong clock
    Tool(FOR_CHAOS, ("libfaketime",), ("/usr/lib/*/faketime/libfaketimeMT.so.1",)),
    # makes the new Debian on which tests install a folder of `onehall offline`
    Tool(FOR_CHAOS, ("debootstrap",), ("debootstrap",)),
)


def has_broker() -> bool:
    if os.environ.get("AMQP_URI"):
        return True
    try:
        find_program("rabbitmq-server", FOLDER)
    except BrokerMissing:
        return False
    return True


def lacks_database(data: Path) -> bool:
    """Return whether a PostgreSQL has to be installed: there is none that can open this folder of data, or create
    it."""
    has_others = all(f"ONEHALL_{service.upper()}_DATABASE_URL" in os.environ for service in SERVICES)
    return not has_others and find_programs(FOLDER, version_of_data(data)) is None


def lacks_heic_decoder() -> bool:
    """Return whether libheif has to be installed or updated. Only Debian's is known to have the security fixes: on
    another system, apt would run at every start and never help."""
    try:
        is_debian = platform.freedesktop_os_release()["ID"] == "debian"
    except OSError:
        return False
    return is_debian and libheif.load() is None


def missing_for(purpose: str) -> list[tuple[str, ...]]:
    """Return the packages of each tool that this purpose needs and this machine lacks."""
    purposes = PURPOSES[: PURPOSES.index(purpose) + 1] if purpose in PURPOSES else ()
    observes = bool(os.environ.get("ONEHALL_OBSERVE"))
    needed = [tool for tool in TOOLS if tool.purpose in purposes or (observes and tool.packages == MONITORING)]
    return [tool.packages for tool in needed if not tool.is_installed()]


def can_install() -> bool:
    """Return whether packages can be installed.

    At a terminal, this asks for the password. It is done before other steps run, because their output could mix with
    the question.
    """
    if not shutil.which("apt-get"):
        return False
    if os.getuid() == 0:
        return True
    if not shutil.which("sudo"):
        return False
    ask = ["sudo", "-v"] if sys.stdin.isatty() else ["sudo", "-n", "true"]
    return subprocess.run(ask, stderr=None if sys.stdin.isatty() else subprocess.DEVNULL, check=False).returncode == 0


async def install(steps: Steps, *packages: str) -> None:
    as_root = () if os.getuid() == 0 else ("sudo", "-n")
    command = (*as_root, "sh", "deploy/setup/install-packages.sh", *packages)
    await steps.run("apt", f"installing with apt: {' '.join(packages)}", *command)


async def provide_clamd(steps: Steps) -> None:
    """Unpack ClamAV's daemon into the virtual environment. Installing it would bring a service that downloads
    signatures."""
    folder = FOLDER / "programs" / "clamav"
    if (folder / "usr/sbin/clamd").exists() or not CLAMAV_LIBRARY.is_installed():
        return
    command = ("sh", "deploy/setup/unpack-package.sh", "clamav-daemon", str(folder))
    try:
        await steps.run("clamav", "unpacking ClamAV's daemon", *command)
    except StepFailed as failed:
        steps.print_line(f"without ClamAV: its tests will be skipped; the reason is in {failed.log}")
