"""A rolling upgrade: several replicas of every process, of two releases at once, replaced one by one as Kubernetes does
it."""

from __future__ import annotations

import json
import os
import signal
import subprocess
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from bench.released.versions import RELEASED, all_versions
from cli.local import health_check
from cli.local.environment import is_ours
from cli.local.platform import Platform
from cli.local.state import ROOT
from cli.local.supervisor_config import RELAYS
from onehall.contracts import topology
from onehall.contracts.events import EVENTS
from tests.chaos.support.load_balancer import Balancer, balanced
from tests.support.servers.processes import SLOW, kill, wait_until
from tests.support.servers.prometheus import Targets

REPLICAS = 2

GRACE_PERIOD = 30
"""In seconds: Kubernetes kills what needs longer."""

WITH_A_SERVICE = (*topology.SERVICES, "gateway")
"""What others reach through a load balancer (`kind: Service`)."""

_DESCRIBE_RELEASE = """
import json, sys
from pathlib import Path
from cli.local.platform import Platform
from onehall.contracts.events import EVENTS
platform = Platform(Path(sys.argv[1]), int(sys.argv[2]))
programs = {each.name: [each.command, each.ready, dict(each.environment)] for each in platform.programs if each.ready}
events = [event.type for event in EVENTS]
print(json.dumps({"environment": platform.environment, "programs": programs, "events": events}))
"""
"""It runs in the release's own checkout: what each of its processes is started with, and which events it knows.
Only processes of ours have a readiness path."""


@dataclass(frozen=True)
class Release:
    """`programs` has for each process its command, its readiness path, and its environment."""

    folder: Path
    environment: Mapping[str, str]
    programs: Mapping[str, tuple[list[str], str, dict[str, str]]]
    events: Collection[str]

    def run(self, *module: str) -> None:
        """Run `python -m <module>` of this release to its end."""
        done = subprocess.run(
            [_python(self.folder), "-m", *module],
            cwd=self.folder,
            env=_not_ours() | self.environment,
            capture_output=True,
            text=True,
            timeout=SLOW,
            check=False,
        )
        assert done.returncode == 0, done.stderr


def previous(platform: Platform) -> Release:
    """The previous release with all that it needs, for the servers of `platform`."""
    name = find_previous_commit()
    state = platform.state.folder
    version = next(each for each in all_versions(state.parent, 0) if each.name == name)
    version.set_up()
    command = [_python(version.folder), "-c", _DESCRIBE_RELEASE, str(state), str(platform.ports["gateway"])]
    result = subprocess.run(command, cwd=version.folder, capture_output=True, timeout=SLOW, check=True)
    return Release(version.folder, **json.loads(result.stdout))


def find_previous_commit() -> str:
    """Return the commit of the previous release. Skip the test in a shallow clone that lacks it."""
    commit = RELEASED[-1]
    command = ["git", "cat-file", "-e", f"{commit}^{{commit}}"]
    if subprocess.run(command, cwd=ROOT, capture_output=True, check=False).returncode:
        pytest.skip(f"the history of this checkout does not reach back to {commit}")
    return commit


def today(platform: Platform) -> Release:
    """The working tree."""
    programs = {
        program.name: (list(program.command), str(program.ready), dict(program.environment))
        for program in platform.programs
        if program.stage >= RELAYS
    }
    return Release(ROOT, platform.environment, programs, [event.type for event in EVENTS])


def _python(checkout: Path) -> str:
    return str(checkout / ".venv" / "bin" / "python")


def _not_ours() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if not is_ours(name)}


@dataclass(frozen=True)
class Replica:
    release: Release
    port: int
    process: subprocess.Popen[bytes]
    ready: str

    @property
    def address(self) -> tuple[str, int]:
        return "127.0.0.1", self.port

    def is_ready(self) -> bool:
        assert self.process.poll() is None, f"it has ended by itself: {self.process.args!r}"
        return health_check.is_ok(self.port, self.ready)


class Rolling:
    """The processes of `platform`, which has only its servers."""

    def __init__(self, platform: Platform, replicas: int = REPLICAS) -> None:
        self._platform = platform
        self._count = replicas
        self._replicas: defaultdict[str, list[Replica]] = defaultdict(list)
        self._balancers: dict[str, Balancer] = {}
        self._numbers: defaultdict[str, int] = defaultdict(int)
        # also those that never became ready or never ended. They would keep the ports of the next test
        self._launched: list[tuple[str, Replica]] = []
        self._on_change: Callable[[Targets], None] = lambda _: None

    @contextmanager
    def open(self) -> Iterator[None]:
        """The load balancers run as long as the block, and no process outlives it."""
        with ExitStack() as stack:
            stack.callback(self._kill_all)
            for name in WITH_A_SERVICE:
                balancer = balanced([], self._platform.ports[name], round_robin=True)
                self._balancers[name] = stack.enter_context(balancer)
            yield

    def status_ports(self) -> dict[str, int]:
        """Return the port of each replica, as service discovery would."""
        return {
            f"{name}-{number}": replica.port
            for name, replicas in self._replicas.items()
            for number, replica in enumerate(replicas, 1)
        }

    def discover(self, on_change: Callable[[Targets], None]) -> None:
        """Call `on_change` with all running replicas, now and after each start or end. Prometheus also finds pods
        before they are ready."""
        self._on_change = on_change
        self._announce()

    def _announce(self) -> None:
        self._on_change([(name, replica.port) for name, replica in self._launched if replica.process.poll() is None])

    def start(self, release: Release, names: Collection[str]) -> None:
        """Start one more replica of each, and return when all of them work."""
        new = {name: self._launch(release, name) for name in names}
        self._announce()
        for name, replica in new.items():
            wait_until(f"{name} is ready", replica.is_ready)
            self._replicas[name].append(replica)
            if name in self._balancers:
                self._balancers[name].add(replica.address)

    def _stop_previous(self, release: Release, names: Collection[str]) -> None:
        """End one replica of each that is of another release, when nobody is sent to it any more."""
        ending = []
        for name in names:
            # a process that is new in this release has no previous replicas
            if self._replicas[name][0].release is not release:
                ending.append(self._replicas[name].pop(0))
                if name in self._balancers:
                    self._balancers[name].remove(ending[-1].address)
                ending[-1].process.send_signal(signal.SIGTERM)
        for replica in ending:
            replica.process.wait(GRACE_PERIOD)
        self._announce()

    def roll(self, release: Release, names: Collection[str], check: Callable[[], None]) -> None:
        """Replace all replicas. The second one of each follows when the first new one works, and after a `check` of
        both side by side."""
        self._replace_one(release, names)
        check()
        for _ in range(1, self._count):
            self._replace_one(release, names)

    def end(self, names: Collection[str]) -> None:
        """End all replicas of processes that the release of the others does not have."""
        for name in names:
            for replica in self._replicas.pop(name):
                replica.process.send_signal(signal.SIGTERM)
                replica.process.wait(GRACE_PERIOD)
        self._announce()

    def _replace_one(self, release: Release, names: Collection[str]) -> None:
        self.start(release, names)
        self._stop_previous(release, names)

    def _launch(self, release: Release, name: str) -> Replica:
        command, ready, environment = release.programs[name]
        self._numbers[name] += 1
        port = self._platform.ports[name] + self._numbers[name]
        environment = environment | {"ONEHALL_HTTP_PORT": str(port)}
        if name == "gateway":
            environment["ONEHALL_PORT"] = str(port)
        with (self._platform.state.log / f"{name}.{self._numbers[name]}.log").open("wb") as log:
            process = subprocess.Popen(
                command, cwd=release.folder, env=_not_ours() | environment, stdout=log, stderr=subprocess.STDOUT
            )
        replica = Replica(release, port, process, ready)
        self._launched.append((name, replica))
        return replica

    def _kill_all(self) -> None:
        for _, replica in self._launched:
            kill(replica.process)
