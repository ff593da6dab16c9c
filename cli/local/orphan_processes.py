"""Ends the orphaned processes of a local platform, which still run after their supervisor was killed. They are found by
things that only this platform's supervisor can have given them."""

from __future__ import annotations

import signal
from contextlib import suppress

import psutil  # type: ignore[import-untyped]

from cli.local.console import Failure, wait_until
from cli.local.state import State

LAST_TO_END = ("stand-ins", "broker", "epmd", "database")
"""The programs that are ended after all others, because the others need them. They are ended one after the other, in
this order."""

STOP_TIMEOUT = 15
"""How many seconds a process gets to end by itself. After that it is killed (SIGKILL)."""


def end(state: State) -> bool:
    """End all processes that a supervisor has started for this state folder. Return whether there were any."""
    found = _of_supervisor(state)
    ours = [process for name, processes in found.items() if name not in LAST_TO_END for process in processes]
    stages = (ours, *(found.get(name, []) for name in LAST_TO_END), _database_server(state))
    for processes in stages:
        _end_all(processes)
    return any(stages)


def _of_supervisor(state: State) -> dict[str, list[psutil.Process]]:
    """Return the processes that a supervisor has started for this state folder, by the name of their program.

    Supervisor puts the URL of its own socket into the environment of each process, and the socket belongs to one state
    folder.
    """
    url = f"unix://{state.supervisor_socket}"
    found: dict[str, list[psutil.Process]] = {}
    for process in psutil.process_iter():
        with suppress(psutil.Error, OSError):
            environment = process.environ()
            if environment.get("SUPERVISOR_SERVER_URL") == url:
                found.setdefault(environment["SUPERVISOR_PROCESS_NAME"], []).append(process)
    return found


def _database_server(state: State) -> list[psutil.Process]:
    # find the database server by its pid file, because PostgreSQL overwrites its environment with its title
    data = state.database / "data"
    with suppress(OSError, ValueError, IndexError, psutil.Error):
        process = psutil.Process(int((data / "postmaster.pid").read_text().split()[0]))
        if str(data) in process.cmdline():
            return [process]
    return []


def _end_all(processes: list[psutil.Process]) -> None:
    """End these processes, and kill those that still run after `STOP_TIMEOUT` seconds.

    If a process and its parent are both in the list, only the parent gets the signal, because it ends its children
    itself.
    """
    pids = {process.pid for process in processes}
    for process in processes:
        with suppress(psutil.NoSuchProcess):
            if process.ppid() not in pids:
                process.send_signal(signal.SIGINT if process.name() == "postgres" else signal.SIGTERM)
    try:
        wait_until(lambda: all(map(_is_gone, processes)), STOP_TIMEOUT, Failure("not all end"))
    except Failure:
        for process in processes:
            with suppress(psutil.NoSuchProcess):
                process.kill()


def _is_gone(process: psutil.Process) -> bool:
    """Return whether the process has ended. This is also true for a zombie, which has ended but whose parent has not
    yet asked for its exit code."""
    try:
        return not process.is_running() or process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True
