"""The class `Platform`, which starts and stops a whole platform on this machine. `make up` uses it, and so do tests."""

from __future__ import annotations

import fcntl
import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path
from typing import Any

from cli.local import broker, database, demo_switch, health_check, misplaced_files, monitoring, seed_stamp
from cli.local.console import Failure, LinePrinter, Stopwatch, silent, wait_until
from cli.local.environment import (
    NONE_IF_EMPTY,
    REAL_PROVIDERS,
    SET_BY_YOU,
    broker_account,
    load_secrets,
    make_environment,
    private_databases,
    uses_private_broker,
    write_environment,
)
from cli.local.process_environment import all_needs
from cli.local.readiness import await_ready
from cli.local.state import ROOT, State, ports_for
from cli.local.supervision import Supervisor, supervisor_process
from cli.local.supervisor_config import (
    BROKER,
    DATABASE,
    PROMETHEUS,
    RELAYS,
    Program,
    all_programs,
    before_broker,
    supervisor_configuration,
)
from cli.local.upgrade import BackupNeeded, LocalUpgrade
from onehall.contracts import broker_accounts
from onehall.contracts.topology import SERVICES


class Platform:
    """A platform on this machine, with all its data in the folder `state`.

    `port` is the port of the gateway, from which all other ports are calculated. `replicas` is how many processes of
    each service run.

    `settings` are the user's settings. Without them, this process's own environment is used. If they contain the URL of
    a server, such as `AMQP_URI` or `ONEHALL_<SERVICE>_DATABASE_URL`, the platform uses that server and does not start
    its own.
    """

    def __init__(
        self,
        state: Path,
        port: int,
        replicas: int = 1,
        *,
        print_line: LinePrinter = silent,
        settings: Mapping[str, str] | None = None,
    ) -> None:
        self.state = State(state.resolve())
        self.ports = ports_for(port, replicas)
        self.replicas = replicas
        self.print_line = print_line
        values = os.environ if settings is None else settings
        self._settings = {name: values[name] for name in sorted(all_needs() | {*SET_BY_YOU}) if name in values}
        self._given = {
            name: value
            for name, value in self._settings.items()
            if name in SET_BY_YOU and (value or name in NONE_IF_EMPTY)
        }
        self.stopwatch = Stopwatch(print_line)
        self.first_operator_link: str | None = None
        """The link that `up` has made for a platform without the demo, if it has no operator yet."""

    @property
    def is_demo(self) -> bool:
        return demo_switch.is_demo(self.secret, self._given)

    @property
    def has_own_databases(self) -> bool:
        """Whether all databases are on the server that this platform starts itself."""
        return set(private_databases(self._given)) == set(SERVICES)

    @property
    def has_real_providers(self) -> bool:
        """Whether a real provider sends text messages, seals documents, checks people or writes to a group chat."""
        return any(self._settings.get(name) for name in REAL_PROVIDERS)

    @property
    def secret(self) -> dict[str, str]:
        self.state.create()
        return load_secrets(self.state)

    @property
    def environment(self) -> dict[str, str]:
        """All environment variables that the platform's processes, the command line and the tests read."""
        return make_environment(self.state, self.ports, self.secret, self._given)

    @property
    def command_environment(self) -> dict[str, str]:
        """The environment of a command that is run for this platform."""
        return dict(os.environ) | self._settings | self.environment

    @property
    def programs(self) -> list[Program]:
        """All programs of this platform, in the order in which they start, with the environment variables that each one
        gets."""
        values = self._settings | self.environment
        return [program.given(values | self._account(program.process)) for program in self._declared]

    @property
    def _operator(self) -> dict[str, str]:
        """The variable with the broker's URL for the command line, which has an account of its own there. The URL of
        the management plugin keeps the account that may do everything, so that the person who runs the platform can
        open its pages."""
        account = self._account("operator")
        return {name: account[name] for name in ("AMQP_URI",) if name in account}

    def _account(self, name: str) -> dict[str, str]:
        """Return the variables with the broker's URLs for one process. They contain the account that this process has
        at the broker. For programs without one, such as the database server, there are no variables."""
        return broker_account(name, self.ports, self.secret, self._given) if name in broker_accounts.NAMES else {}

    @cached_property
    def _declared(self) -> list[Program]:
        self.state.create()
        return all_programs(self.state, self.ports, self.replicas, self._given, is_demo=self.is_demo)

    @property
    def upgrade(self) -> LocalUpgrade:
        return LocalUpgrade(self)

    @property
    def _supervisor(self) -> Supervisor:
        return Supervisor(self.state, self.secret["supervisor"])

    # Methods for the whole platform

    def is_running(self) -> bool:
        return supervisor_process(self.state) is not None

    def up(self) -> bool:
        """Start the platform, and return when every process can work. The result is False if the platform ran already,
        and True if this call has started it. If a process cannot start, stop all of them and raise `Failure`.

        The databases of an earlier release are upgraded first, and a platform that runs on them is stopped for that.
        """
        with self._starting() as begun_here:
            misplaced_files.move_home(self.state)
            self._start_servers()
            self._await_database()
            self.migrate()
            ours = [program for program in self.programs if RELAYS <= program.stage < PROMETHEUS]
            if not self.is_demo:
                self._init()
            elif not self.state.seeded.exists():
                self._seed()
            self._await_broker(concurrently=before_broker(ours))
            with self.stopwatch.phase("relays, services and gateway ready"):
                self._request_start(ours)
                await_ready(self, ours)
                await_ready(_Waiting(self, self._has_broker), ours)
            if any(program.stage == PROMETHEUS for program in self.programs):
                self.start("prometheus")
            self.state.ready.touch()
        return begun_here

    def up_servers(self) -> None:
        """Start only the servers that the platform's own processes need: the database with empty databases, the broker,
        and local servers for mail, text messages and registers. This is enough for tests of a single process."""
        with self._starting():
            self._start_servers()
            self._await_database()
            self._await_broker()

    def migrate(self) -> None:
        """Upgrade the databases of an earlier release, and create the tables of new ones."""
        if self.upgrade.is_needed():
            self.upgrade.run()
        with self.stopwatch.phase("databases migrated"):
            self._run("migrate", ["chassis.migrate"], "the databases cannot be migrated; read {log}")

    def down(self) -> None:
        """Stop all processes, in the reverse order of their start. This works in any state, also if some processes were
        killed."""
        if self.state.folder.exists():
            with self.locked():
                self._supervisor.shut_down()

    # Methods for one process with its replicas

    def pids(self, name: str) -> list[int]:
        """Return the process ids of all running replicas of this process."""
        return self._supervisor.pids(program.full_name for program in self._replicas(name))

    def stop(self, name: str) -> None:
        """Stop all replicas of this process, and return when they have ended. They are not started again by
        themselves."""
        self._supervisor.stop(program.full_name for program in self._replicas(name))

    def start(self, name: str) -> None:
        """Start all replicas of this process that do not run, and return when they can work."""
        self._request_start(self._replicas(name))
        await_ready(self, self._replicas(name))

    def restart(self, name: str) -> None:
        """Stop all replicas of this process and start them again. Return when they can work."""
        self.stop(name)
        self.start(name)

    def states(self) -> dict[str, dict[str, Any]]:
        """Return the state of each program, as supervisor reports it, by the program's name."""
        return self._supervisor.states()

    def is_ready(self, program: Program) -> bool:
        if program.ready:
            return health_check.is_ok(program.port, program.ready)
        if not health_check.accepts(program.port):
            return False
        if program.stage == DATABASE:
            return database.responds(program.port, self.secret["database"])
        return program.stage != BROKER or broker.responds(self.environment["AMQP_URI"])

    def differences(self, other: Platform) -> set[str]:
        """Return the names of settings that have another value on the other platform, in at least one process. Only
        settings that the user has given to one of the two platforms count, so generated values are left out."""
        values = self._values() ^ other._values()
        changed = {name for _, name, _ in values} & (self._settings.keys() | other._settings.keys())
        if monitoring.is_enabled(self._given) != monitoring.is_enabled(other._given):
            # no process gets this setting, because it only says which processes there are
            changed.add(monitoring.OBSERVE)
        return changed

    def has_older_code(self) -> bool:
        """Whether a file that processes read at their start was changed after the platform was started."""
        # releases 0.1 and 0.2 have not written this file
        return not self.state.settings.exists() or _find_last_change() > self.state.settings.stat().st_mtime

    def _values(self) -> set[tuple[str, str, str]]:
        return {(each.name, name, value) for each in self.programs for name, value in each.environment.items()}

    def log_of(self, program: Program) -> Path:
        return self.state.log / f"{program.name}.log"

    # Steps of the methods above

    def _make_seed_stamp(self, command: list[str]) -> str:
        return seed_stamp.make_stamp(command, self._settings | self.environment, _find_last_change())

    def _seed(self) -> None:
        command = ["cli", "demo", "seed"]
        if self.has_real_providers:
            command.append("--no-sms")
        with self.stopwatch.phase("demo accounts ready"):
            stamp = self.state.seed_stamp
            # the stamp would miss a replaced database, and text messages that a restore has enabled again
            may_skip = self.has_own_databases and not self.has_real_providers
            if not (may_skip and stamp.exists() and stamp.read_text() == self._make_seed_stamp(command)):
                self._run("demo-seed", command, "the demo accounts cannot be created; read {log}")
                stamp.write_text(self._make_seed_stamp(command) if may_skip else "")
            self.state.seeded.touch()

    def _init(self) -> None:
        with self.stopwatch.phase("the platform's own clients ready"):
            # the link must not be in a log
            printed = self._run("init", ["cli", "init"], "the clients cannot be created; read {log}", is_secret=True)
            self.first_operator_link = printed.strip() or None
            self.state.seeded.touch()

    @contextmanager
    def _starting(self) -> Iterator[bool]:
        """Start supervisor if the platform does not run, and yield whether this was necessary. If the code in this
        context raises an error, stop what was started here."""
        with self.locked():
            if self.is_running() and self.upgrade.is_needed() and self._runs_more_than_servers():
                self.upgrade.check()
                self.print_line("stopping for the upgrade")
                self._supervisor.shut_down()
            begun_here = not self.is_running()
            try:
                if begun_here:
                    self._launch()
                yield begun_here
            except BackupNeeded:
                raise
            except BaseException:
                if begun_here:
                    self._supervisor.shut_down()
                raise

    def _runs_more_than_servers(self) -> bool:
        servers = {program.name for program in self.programs if program.stage < RELAYS}
        return any(state["pid"] for name, state in self.states().items() if name not in servers)

    def _launch(self) -> None:
        self.state.require_no_unfinished_restore()
        with self.stopwatch.phase("state folder and supervisor ready"):
            demo_switch.settle(self.state, self.secret, self._given)
            self._supervisor.shut_down()  # left by a killed supervisor
            self.state.create_socket_folder()
            health_check.require_free(self._listening())
            self.state.seeded.unlink(missing_ok=True)
            self.state.ready.unlink(missing_ok=True)
            if uses_private_broker(self._given):
                broker.create(self.state.plain, self.ports, self.secret, self.environment["ONEHALL_BASE_URL"])
            if monitoring.is_enabled(self._given):
                self._set_up_monitoring()
            write_environment(self.state, self.environment | self._operator)
            self.state.ports.write_text(json.dumps(self.ports, indent=2) + "\n")
            self.state.write_private(self.state.settings, json.dumps(self._settings, indent=2) + "\n")
            self._write_configuration()
            self._supervisor.launch()

    def _set_up_monitoring(self) -> None:
        if obstacle := monitoring.find_obstacle():
            self.print_line(obstacle)
        else:
            monitoring.create(self.state, self.ports, [(program.process, program.port) for program in self.programs])

    def _listening(self) -> dict[str, int]:
        """Return all ports that the platform's programs use, by name. They must be free before the start."""
        ports: dict[str, int] = {}
        for program in self.programs:
            ports |= {program.name: program.port, **program.also}
        return ports

    def _start_servers(self) -> None:
        self._request_start([program for program in self.programs if DATABASE < program.stage < RELAYS])

    def _await_database(self) -> None:
        roles = {service: self.secret[service] for service in private_databases(self._given)}
        if roles:
            with self.stopwatch.phase("database ready"):
                # the broker takes longest to start, so it already starts while a new data folder is made
                database.create(self.state, self.secret["database"])
                self._request_start(self._replicas("database"))
                await_ready(self, self._replicas("database"))
                database.provide(self.ports["database"], self.secret["database"], roles)

    def _await_broker(self, concurrently: Sequence[Program] = ()) -> None:
        with self.stopwatch.phase("broker and stand-ins ready"):
            self._load_beside_broker(concurrently)
            await_ready(self, [program for program in self.programs if program.stage < RELAYS])
            if not uses_private_broker(self._given):
                uri = self.environment["AMQP_URI"]
                advice = Failure("the broker in AMQP_URI does not answer: start it, or unset AMQP_URI")
                wait_until(lambda: broker.responds(uri), 10, advice)

    def _load_beside_broker(self, programs: Sequence[Program]) -> None:
        """Start these programs while the broker starts, which takes longest. They leave it one core: otherwise all of
        them would slow it down, and then wait for it."""
        brokers = [program for program in self.programs if program.stage == BROKER]

        def is_over(program: Program) -> bool:
            return health_check.accepts(program.port) or all(map(self.is_ready, brokers))

        spare = max(1, (os.cpu_count() or 1) - 1)
        for first in range(0, len(programs), spare):
            batch = list(programs[first : first + spare])
            self._request_start(batch)
            await_ready(_Waiting(self, is_over), batch)

    def _has_broker(self, program: Program) -> bool:
        """Whether a process is ready, and has reached the message broker. A process that starts before the broker says
        that it is ready, although it can connect only some seconds later."""
        return self.is_ready(program) and not health_check.misses_broker(program.port)

    def _request_start(self, programs: list[Program]) -> None:
        self._supervisor.request_start(program.full_name for program in programs)

    def _replicas(self, name: str) -> list[Program]:
        found = [program for program in self.programs if program.process == name]
        if not found:
            raise LookupError(f"no process {name} runs here; there are {sorted(self.ports)}")
        return found

    def _run(self, name: str, module: list[str], error_message: str, *, is_secret: bool = False) -> str:
        """Run a Python module until it ends, and write its output to the log file `<name>.log`. If it fails, raise
        `Failure` with the text `error_message`. If its standard output `is_secret`, it is returned instead."""
        log = self.state.log / f"{name}.log"
        with log.open("wb") as output:
            done = subprocess.run(
                [sys.executable, "-m", *module],
                cwd=ROOT,
                env=self.command_environment,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE if is_secret else output,
                stderr=output,
                check=False,
            )
        if done.returncode:
            raise Failure(error_message, log=log)
        return done.stdout.decode() if is_secret else ""

    def _write_configuration(self) -> None:
        text = supervisor_configuration(self.state, self.programs, self.secret["supervisor"])
        self.state.write_private(self.state.supervisor_configuration, text)

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Let only one command at a time start or stop the platform in this folder. Others wait until it has
        finished."""
        self.state.create()
        with self.state.lock.open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield


def _find_last_change() -> float:
    """Return the latest modification time of the files that processes read at their start."""
    times = [0.0]
    for package in ("chassis", "cli/demo", "gateway", "onehall", "services"):
        for folder, subfolders, names in os.walk(ROOT / package):
            subfolders[:] = set(subfolders) - {"__pycache__", "node_modules"}
            sources = (name for name in names if name.endswith((".py", ".html", ".po", ".yaml")))
            times += [Path(folder, name).stat().st_mtime for name in sources]
    return max(times)


class _Waiting:
    """Lets `await_ready` wait for another condition than `Platform.is_ready`."""

    def __init__(self, platform: Platform, condition: Callable[[Program], bool]) -> None:
        self.states, self.log_of = platform.states, platform.log_of
        self._condition = condition

    def is_ready(self, program: Program) -> bool:
        return self._condition(program)
