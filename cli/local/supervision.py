"""Starts and stops supervisor, the process manager that runs all processes of a local platform, and asks it for their
states."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from typing import Any
from xmlrpc.client import Fault, ServerProxy

import psutil  # type: ignore[import-untyped]
from supervisor.states import STOPPED_STATES
from supervisor.xmlrpc import Faults, SupervisorTransport

from cli.local import orphan_processes
from cli.local.console import Failure, wait_until
from cli.local.environment import is_ours
from cli.local.health_check import is_free
from cli.local.state import ROOT, State
from cli.local.supervisor_config import GATEWAY, RELAYS, SERVICES, stage_of
from onehall.contracts.topology import processes

STOP_TIMEOUT = 120
"""How many seconds the programs may take to end, and after them supervisor itself."""

PORT_RELEASE_TIMEOUT = 10
"""How many seconds we wait until the ports of ended programs are free."""

REFUSALS = {
    Faults.SHUTDOWN_STATE: "the platform is stopping; try again when it has stopped",
    Faults.BAD_NAME: "the running platform has other processes than this command needs; `make down` stops it",
}


class Supervisor:
    """Controls the supervisor process of one state folder. Its methods take the names of programs in the form
    `<process>:<program>`, such as `cases:cases-2`."""

    def __init__(self, state: State, password: str) -> None:
        self._state = state
        self._password = password

    def launch(self) -> None:
        """Start supervisor in the background, and return when it accepts commands."""
        # all programs inherit this environment, and PostgreSQL may run as a user whom other programs use, too. So leave
        # out our settings, which may be secret. Each program gets its own from supervisor's configuration
        environment = {name: value for name, value in os.environ.items() if not is_ours(name)}
        command = [sys.executable, "-m", "supervisor.supervisord", "-c", str(self._state.supervisor_configuration)]
        started = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
        if started.returncode:
            cause = (started.stderr or started.stdout).strip().splitlines()[0]
            raise Failure("supervisor does not start: {cause}", cause=cause)
        log = self._state.log / "supervisord.log"
        wait_until(self._state.supervisor_socket.exists, 10, Failure("supervisor does not listen; read {log}", log=log))

    def states(self) -> dict[str, dict[str, Any]]:
        """Return the state of each program, as supervisor reports it, by the program's name."""
        with self._connect() as supervisor:
            return {info["name"]: info for info in supervisor.getAllProcessInfo()}

    def pids(self, names: Iterable[str]) -> list[int]:
        with self._connect() as supervisor:
            pids = [supervisor.getProcessInfo(name)["pid"] for name in names]
        return [pid for pid in pids if pid]

    def request_start(self, names: Iterable[str]) -> None:
        """Start those of the programs that do not run, without waiting until they are ready."""
        with self._connect() as supervisor:
            for name in names:
                with _ignoring(Faults.ALREADY_STARTED):
                    supervisor.startProcess(name, False)

    def stop(self, names: Iterable[str]) -> None:
        """Signal all these programs at once to stop, and return when they have ended."""
        names = list(names)
        with self._connect() as supervisor:
            for name in names:
                with _ignoring(Faults.NOT_RUNNING):
                    supervisor.stopProcess(name, False)

            def all_ended() -> bool:
                return all(supervisor.getProcessInfo(name)["state"] in STOPPED_STATES for name in names)

            wait_until(all_ended, STOP_TIMEOUT, Failure("{names}: not all end", names=", ".join(names)))

    def shut_down(self) -> None:
        """End all programs, then supervisor, and then the processes that are left of a supervisor that was killed.
        Return when the ports are free for another platform."""
        process = supervisor_process(self._state)
        if process:
            with suppress(Failure):  # it is ended below even if it does not respond
                self._stop_ours()
            self._end(process)
        has_ended_others = orphan_processes.end(self._state)
        if process or has_ended_others:
            ports = self._state.read_ports().values()
            # a killed program keeps its ports until its last thread has ended. If a port is still in use after this
            # time, it belongs to another program. No error is raised here, because the next start reports it
            with suppress(Failure):
                wait_until(lambda: all(map(is_free, ports)), PORT_RELEASE_TIMEOUT, Failure("the ports are not free"))
        self._state.supervisor_pid.unlink(missing_ok=True)
        shutil.rmtree(self._state.socket_folder, ignore_errors=True)

    def _stop_ours(self) -> None:
        """Stop the platform's own processes: first the gateway, so that no new requests arrive, then the services, and
        then the relays, which publish the last events.

        The processes of each group end at the same time. Supervisor itself would stop one process after the other,
        which takes four times as long.
        """
        stages = {process.name: stage_of(process) for process in processes()}
        running = self.states().values()
        for stage in (GATEWAY, SERVICES, RELAYS):
            self.stop(f"{info['group']}:{info['name']}" for info in running if stages.get(info["group"]) == stage)

    def _end(self, process: psutil.Process) -> None:
        process.terminate()

        def is_gone() -> bool:
            # a request makes supervisor notice at once that its programs have ended. Otherwise it checks this only once
            # a second
            with suppress(Failure):
                self.states()
            return supervisor_process(self._state) is None

        try:
            wait_until(is_gone, STOP_TIMEOUT, Failure("supervisor does not end"))
        except Failure:
            process.kill()

    @contextmanager
    def _connect(self) -> Iterator[Any]:
        """Connect to supervisor's XML-RPC interface (http://supervisord.org/api.html), and yield the object for its
        calls."""
        transport = SupervisorTransport("onehall", self._password, f"unix://{self._state.supervisor_socket}")
        try:
            yield ServerProxy("http://127.0.0.1", transport=transport).supervisor
        except OSError:
            raise Failure("the platform does not run; `make up` starts it") from None
        except Fault as fault:
            if fault.faultCode not in REFUSALS:
                raise
            raise Failure(REFUSALS[fault.faultCode]) from None
        finally:
            transport.close()


@contextmanager
def _ignoring(code: int) -> Iterator[None]:
    """Ignore an error from supervisor with this code. The code says that a program is already in the desired state."""
    try:
        yield
    except Fault as fault:
        if fault.faultCode != code:
            raise


def supervisor_process(state: State) -> psutil.Process | None:
    """Return the running supervisor of this state folder, or None. The number in the pid file is not enough, because
    the file may be old, and another program may now have this number."""
    try:
        process = psutil.Process(int(state.supervisor_pid.read_text()))
        ours = str(state.supervisor_configuration) in process.cmdline()
        return process if ours and process.status() != psutil.STATUS_ZOMBIE else None
    except OSError, ValueError, psutil.Error:
        return None
