"""`python -m deploy.setup [PURPOSE]` installs and creates everything that a checkout needs and does not have yet.

Steps that do not need each other run at the same time. `for-check` includes the npm modules that the linter of the
scripts and the quick tests use. `for-tests`, `for-long` and `for-chaos` also include Debian packages that only tests
need, such as Chromium (`debian.TOOLS`). `for-run` leaves out the development packages and the fonts: `make run` asks
for `fonts` when the pages work. `for-docs` includes the generator of the manual's site.

A step may use only the standard library, because it runs before any package is installed.
"""

from __future__ import annotations

import asyncio
import os
import signal
import sys
from dataclasses import dataclass
from importlib.util import find_spec
from itertools import chain
from pathlib import Path

from cli.common.conda import find_conda
from cli.local.broker_binaries import BrokerMissing
from cli.local.console import Failure
from cli.local.postgres_binaries import version_of_data
from deploy.setup import binaries, debian, environment, precompile
from deploy.setup.build_stamps import BuildStamp
from deploy.setup.debian import FOR_CHAOS, FOR_LONG
from deploy.setup.environment import PYTHON
from deploy.setup.setup_lock import setup_lock
from deploy.setup.steps import StepFailed, Steps

FOR_RUN = "for-run"
FOR_DOCS = "for-docs"
NO_VENV = "Python's venv is missing; install it: apt-get install python3-venv"
EFFECTS_IF_MISSING: dict[tuple[str, ...], str] = {
    debian.HEIC_DECODER: "HEIC photos will be refused",
    debian.MONITORING: "OBSERVE=1 will have no effect, and its tests will be skipped",
}


@dataclass(frozen=True)
class Build:
    """A build that a Python module of this checkout runs with Node.js. Its output is in the folder `output`."""

    name: str
    text: str
    module: str
    output: Path
    stamp: BuildStamp

    def is_current(self) -> bool:
        return self.stamp.is_current() and self.output.exists()


STYLES = Build(
    "styles",
    "compiling the page styles",
    "gateway.styles.build",
    Path("gateway/static/build"),
    BuildStamp(environment.FOLDER / "styles-made-from", ("gateway/styles",)),
)
FONTS = Build(
    "fonts",
    "fetching the fonts that documents embed",
    "gateway.printing.fonts.build",
    Path("gateway/printing/fonts/build"),
    BuildStamp(environment.FOLDER / "fonts-made-from", ("gateway/printing/fonts/package-lock.json",)),
)
TEST_MODULES = Build(
    "npm",
    "installing what checks and tests use from npm",
    "tests.node.install",
    Path("tests/node/node_modules"),
    BuildStamp(Path("tests/node/node_modules/set-up-from"), ("tests/node/package-lock.json",)),
)


async def set_up(steps: Steps, purpose: str = "") -> None:
    if purpose == FONTS.name:
        await make(steps, FONTS)
        return
    environment.discard_moved()
    lacks_venv = not environment.is_there() and not find_spec("ensurepip")
    lacks_broker = not debian.has_broker()
    data = Path(os.environ.get("ONEHALL_STATE", "var")) / "database" / "data"
    # existing data can only be opened by the version of PostgreSQL that has created it, and the system's package may be
    # another version
    lacks_database = version_of_data(data) is None and debian.lacks_database(data)
    # the platform starts without these
    optional = [*([debian.HEIC_DECODER] if debian.lacks_heic_decoder() else []), *debian.missing_for(purpose)]
    can_install = bool(lacks_venv or lacks_broker or lacks_database or optional) and debian.can_install()
    if lacks_venv and not can_install:
        raise Failure(NO_VENV)
    if lacks_broker and not can_install and not find_conda():
        raise BrokerMissing

    if lacks_venv:
        await debian.install(steps, "python{}.{}-venv".format(*sys.version_info))
    async with asyncio.TaskGroup() as tasks:
        servers = (*(debian.BROKER if lacks_broker else ()), *(debian.DATABASE if lacks_database else ()))
        if can_install and (servers or optional):
            tasks.create_task(provide_system_packages(steps, servers, optional))
        tasks.create_task(provide_packages(steps, purpose))
    # apt's may be too old, as on Ubuntu 22.04
    if not debian.has_broker():
        await binaries.provide_broker(steps)
    if debian.lacks_database(data):
        await binaries.provide_database(steps, version_of_data(data))
    if purpose in (FOR_DOCS, *debian.PURPOSES):
        await environment.provide_site_generator(steps)
    if purpose in (FOR_LONG, FOR_CHAOS):
        await environment.provide_sms_sdks(steps)
        await environment.provide_wechatpy(steps)
        await debian.provide_clamd(steps)
        await binaries.provide_seaweedfs(steps)
    if purpose == FOR_CHAOS:
        await binaries.provide_geckodriver(steps)


async def provide_system_packages(steps: Steps, servers: tuple[str, ...], tools: list[tuple[str, ...]]) -> None:
    """Install the system's packages in one run of apt. If that fails outside CI, install what can be installed: the
    tests of a missing tool are then skipped."""
    try:
        await debian.install(steps, *servers, *chain.from_iterable(tools))
    except StepFailed:
        if os.environ.get("CI") or not tools:
            raise
        await provide_each(steps, servers, tools)


async def provide_each(steps: Steps, servers: tuple[str, ...], tools: list[tuple[str, ...]]) -> None:
    if servers:
        await debian.install(steps, *servers)
    for packages in tools:
        try:
            await debian.install(steps, *packages)
        except StepFailed:
            effect = EFFECTS_IF_MISSING.get(packages, "its tests will be skipped")
            steps.print_line(f"without {packages[0]}: {effect}")


def list_builds(purpose: str) -> list[Build]:
    if purpose == FOR_RUN:
        # outdated fonts are replaced before the start, because a running gateway would keep using them
        return [STYLES, FONTS] if FONTS.output.exists() else [STYLES]
    return [STYLES, FONTS, TEST_MODULES] if purpose else [STYLES, FONTS]


async def provide_packages(steps: Steps, purpose: str) -> None:
    """Install the Python packages. The builds take longest and need none of them, so they run meanwhile."""
    if not environment.is_current():
        await environment.create(steps)
    lacking = [build for build in list_builds(purpose) if not build.is_current()]
    if lacking and not binaries.has_node():
        await binaries.provide_node(steps)
    async with asyncio.TaskGroup() as tasks:
        for build in lacking:
            tasks.create_task(make(steps, build))
        if not environment.is_current():
            tasks.create_task(compile_packages(steps, "onehall", precompile.OURS))
            await environment.install_requirements(steps)
            tasks.create_task(compile_packages(steps, "libraries", precompile.LIBRARIES))
            await environment.install_ourselves(steps)
        if purpose != FOR_RUN and not environment.DEVELOPMENT_STAMP.is_current():
            await environment.install_development(steps)


async def compile_packages(steps: Steps, name: str, packages: tuple[str, ...]) -> None:
    await steps.run(f"compile-{name}", f"compiling {name}", PYTHON, "-m", "deploy.setup.precompile", *packages)


async def make(steps: Steps, lacking: Build) -> None:
    await steps.run(lacking.name, lacking.text, *environment.RUN_STANDALONE, lacking.module)
    lacking.stamp.save()


async def watched(steps: Steps, purpose: str) -> None:
    """Set up the checkout. If this process is asked to end, end all running steps first."""
    running = asyncio.create_task(set_up(steps, purpose))
    for number in (signal.SIGTERM, signal.SIGHUP):
        asyncio.get_running_loop().add_signal_handler(number, running.cancel)
    progress = asyncio.create_task(steps.show_progress())
    try:
        await running
    finally:
        progress.cancel()


def main() -> None:
    steps = Steps(Path(os.environ.get("ONEHALL_STATE", "var")) / "log")
    try:
        with setup_lock(Path.cwd(), steps.print_line):
            asyncio.run(watched(steps, "".join(sys.argv[1:2])))
    except KeyboardInterrupt, asyncio.CancelledError:
        sys.exit(130)
    except (Failure, ExceptionGroup) as error:
        failure = first(error)
        if isinstance(failure, StepFailed):
            print(failure.log_tail, file=sys.stderr)
        sys.exit(f"error: {failure}")
    if steps.any:
        steps.print_line("set up")


def first(error: Exception) -> Failure:
    """Return the first failure. The other steps were stopped because of it."""
    while isinstance(error, ExceptionGroup):
        error = error.exceptions[0]
    if not isinstance(error, Failure):
        raise error
    return error


if __name__ == "__main__":
    main()
