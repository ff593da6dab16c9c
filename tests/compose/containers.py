"""Runs containers without Docker: each service has a network, mounts and a host name of its own (Linux namespaces).

Everything is inside the namespaces of one process (`in_a_machine`). So when this process ends, however it ends, no
other process, network or mount is left.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import IO

from tests.support.repository import ROOT

CHECKOUT = ROOT
PACKAGES = ("chassis", "services", "gateway", "cli", "onehall")

USER = 10_001
"""The id of the user as which our Dockerfile runs the services. This user has no name, neither in the image nor
here."""
OTHERS = 999
"""The id of the user as which servers of others run, such as PostgreSQL."""

ENVIRONMENT = Path(sys.prefix)
"""The virtual environment of whoever runs the tests, which has a program `python`."""

PATH = f"{ENVIRONMENT / 'bin'}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

_OF_ETC = ("alternatives", "ssl", "fonts", "ld.so.cache", "localtime", "mime.types")


def in_a_machine(command: Sequence[str]) -> list[str]:
    """Return a command that runs `command` as the first process in namespaces of its own. It is killed when the process
    that has started it ends."""
    own = ["unshare", "--mount", "--net", "--uts", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"]
    return ["setpriv", "--pdeathsig", "KILL", *own, *command]


def run(*command: str | Path | int) -> None:
    subprocess.run(list(map(str, command)), check=True, stdin=subprocess.DEVNULL)


@dataclass(frozen=True, slots=True)
class Mount:
    source: Path
    target: str
    is_read_only: bool = False


@dataclass(frozen=True, slots=True)
class Container:
    name: str
    command: Sequence[str]
    environment: Mapping[str, str]
    mounts: Sequence[Mount] = ()
    user: int = USER
    is_read_only: bool = True
    process: subprocess.Popen[bytes] | None = field(default=None, compare=False)


class Image:
    """A root folder with the content of our container image: Python, its virtual environment, our packages, the
    system's programs."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.in_tmp: list[Mount] = []
        """What the image holds below /tmp, because the checkout is there. Each container has a /tmp of its own."""
        # the image's user must reach all files, even if the umask of the person who runs the tests is strict
        os.umask(0o022)
        # compile the modules now, as the image does, because its processes may not write
        run(sys.executable, "-m", "compileall", "-q", "-j", 0, *(CHECKOUT / name for name in PACKAGES))
        root.mkdir()
        run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", root)
        for name in ("bin", "sbin", "lib", "lib64"):
            (root / name).symlink_to(f"usr/{name}")
        held = [Path("/usr"), Path("/proc"), Path("/dev"), ENVIRONMENT, *(CHECKOUT / name for name in PACKAGES)]
        if not sys.base_prefix.startswith("/usr"):
            held.append(Path(sys.base_prefix))
        for path in (*held, *(Path("/etc") / name for name in _OF_ETC if (Path("/etc") / name).exists())):
            self.hold(path, str(path))
        self.provide("/tmp", is_folder=True)  # noqa: S108 the image's own
        (root / "etc/passwd").write_text(f"root:x:0:0::/:/bin/sh\nservice:x:{OTHERS}:{OTHERS}::/:/bin/sh\n")
        (root / "etc/nsswitch.conf").write_text("passwd: files\nhosts: files\n")
        self.provide("/etc/hosts", is_folder=False)

    def hold(self, source: Path, target: str) -> None:
        run("mount", "--rbind", source.resolve(), self.provide(target, is_folder=source.is_dir()))
        if target.startswith("/tmp/"):  # noqa: S108 the image's own
            self.in_tmp.append(Mount(source.resolve(), target))

    def provide(self, target: str, *, is_folder: bool) -> Path:
        """Create an empty file or folder in the image, at which something can be mounted."""
        mount_point = self.root / target.removeprefix("/")
        (mount_point if is_folder else mount_point.parent).mkdir(parents=True, exist_ok=True)
        if not is_folder:
            mount_point.touch()
        return mount_point


def start(container: Container, image: Image, hosts: Path, log: IO[bytes] | int, **more: IO[bytes] | int) -> Container:
    """Start a container in the network namespace that has its name. Return it with its `process`, which is the service
    itself and not a shell around it."""
    streams = {"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log} | more
    return replace(container, process=subprocess.Popen(start_command(container, image, hosts), **streams))


def start_command(container: Container, image: Image, hosts: Path) -> list[str]:
    mounts = [Mount(hosts, "/etc/hosts", is_read_only=True), *container.mounts]
    steps = [
        "set -e",
        f"hostname {container.name}",
        f"mount -t tmpfs -o mode=1777 tmpfs {image.root}/tmp",  # noqa: S108 the container's own
        *(step for held in image.in_tmp for step in _holding(held, image)),
        *(step for mount in mounts for step in _mounting(mount, image)),
        *([f"mount -o remount,ro,bind {image.root}"] if container.is_read_only else []),
        f'exec chroot {image.root} "$@"',
    ]
    own = ["nsenter", f"--net=/run/netns/{container.name}", "unshare", "--mount", "--uts"]
    command = [*own, "sh", "-c", "\n".join(steps), "sh", *_as_user(container.user), *container.command]
    return _with_environment(container, command)


def enter(container: Container, command: Sequence[str]) -> subprocess.CompletedProcess[str]:
    """Run a command in a running container, as `docker exec` does."""
    return subprocess.run(enter_command(container, command), capture_output=True, text=True, check=False)


def enter_command(container: Container, command: Sequence[str]) -> list[str]:
    assert container.process
    inside = ["nsenter", "--target", str(container.process.pid), "--mount", "--net", "--uts", "--root"]
    return _with_environment(container, [*inside, *_as_user(container.user), *command])


def _with_environment(container: Container, command: Sequence[str]) -> list[str]:
    variables = [f"{name}={value}" for name, value in _environment(container).items()]
    return ["env", "--ignore-environment", *variables, *command]


def _as_user(user: int) -> list[str]:
    """Return the beginning of a command that runs the rest as this user, without capabilities and without a way to get
    new ones."""
    drop = ["--clear-groups", "--inh-caps=-all", "--bounding-set=-all", "--no-new-privs"]
    return ["setpriv", f"--reuid={user}", f"--regid={user}", *drop, "env", "--chdir=/tmp"]


def _environment(container: Container) -> dict[str, str]:
    """Return the environment variables of a container. Those of the person who runs the tests are left out."""
    fixed = {"PATH": PATH, "HOME": "/", "PYTHONDONTWRITEBYTECODE": "1", "PYTHONUNBUFFERED": "1"}
    return fixed | dict(container.environment)


def _holding(held: Mount, image: Image) -> list[str]:
    target = f"{image.root}{held.target}"
    return [f"mkdir -p {target}", f"mount --rbind {held.source} {target}"]


def _mounting(mount: Mount, image: Image) -> list[str]:
    target = image.provide(mount.target, is_folder=mount.source.is_dir())
    read_only = [f"mount -o remount,ro,bind {target}"] if mount.is_read_only else []
    return [f"mount --bind {mount.source} {target}", *read_only]


class Networks:
    """The networks of the containers. Each network is a bridge. Each service has a network namespace, with a virtual
    cable to the bridge of each of its networks."""

    def __init__(self, networks: Sequence[str], members: Mapping[str, Sequence[str]]) -> None:
        self._numbers = {name: number for number, name in enumerate(networks, start=1)}
        self._members = members
        Path("/run/netns").mkdir(exist_ok=True)
        run("mount", "-t", "tmpfs", "tmpfs", "/run/netns")
        run("ip", "link", "set", "lo", "up")
        for name, number in self._numbers.items():
            run("ip", "link", "add", name, "type", "bridge")
            run("ip", "address", "add", f"10.213.{number}.1/24", "dev", name)
            run("ip", "link", "set", name, "up")
        for index, member in enumerate(members, start=2):
            self._add(member, index)

    def _add(self, member: str, index: int) -> None:
        run("ip", "netns", "add", member)
        run("ip", "-netns", member, "link", "set", "lo", "up")
        for network in self._members[member]:
            number = self._numbers[network]
            cable = f"v{number}-{index}"
            run("ip", "link", "add", cable, "type", "veth", "peer", "name", network, "netns", member)
            run("ip", "link", "set", cable, "master", network, "up")
            run("ip", "-netns", member, "address", "add", f"10.213.{number}.{index}/24", "dev", network)
            run("ip", "-netns", member, "link", "set", network, "up")

    def ip_of(self, member: str, network: str) -> str:
        return f"10.213.{self._numbers[network]}.{list(self._members).index(member) + 2}"

    def hosts_of(self, member: str) -> str:
        """Return the hosts that the service `member` can look up, as lines of `/etc/hosts`. These are the services that
        share a network with it."""
        shared = {
            other: next((network for network in self._members[member] if network in networks), None)
            for other, networks in self._members.items()
        }
        lines = [f"{self.ip_of(other, network)} {other}" for other, network in shared.items() if network]
        return "\n".join(["127.0.0.1 localhost", *lines, ""])


def skip_reason() -> str | None:
    """Return why this machine cannot run containers as these tests do, or None if it can."""
    if os.getuid() != 0:
        return "namespaces of its own need root"
    if missing := [name for name in ("ip", "unshare", "nsenter", "setpriv") if shutil.which(name) is None]:
        return f"{', '.join(missing)}: not installed (iproute2, util-linux)"
    tried = subprocess.run(
        in_a_machine(["sh", "-c", "mount -t tmpfs tmpfs /mnt && ip link add try type bridge"]),
        capture_output=True,
        text=True,
        check=False,
    )
    return f"no namespaces can be made here: {tried.stderr.strip()}" if tried.returncode else None
