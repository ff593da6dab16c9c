"""A PostgreSQL primary and its standby on this machine, with the faults of a failover."""

from __future__ import annotations

import os
import shutil
import signal
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Any

from cli.local import database
from cli.local.state import State
from onehall.contracts import topology
from tests.support.servers.processes import wait_until

PASSWORD = "cluster"


class Node:
    """One server. It has no data at first."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir(parents=True)
        self.state = State(folder)
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.address: tuple[str, int] = free.getsockname()
        self.port = self.address[1]
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        # with a timeout, a standby that lags would reconnect and catch up
        settings = ["-c", "wal_receiver_timeout=0", "-c", "wal_keep_size=256MB", "-c", "fsync=off"]
        # a killed server would leave its files in /dev/shm
        settings += ["-c", "dynamic_shared_memory_type=mmap"]
        with (self.state.folder / "server.log").open("ab") as log:
            self._process = subprocess.Popen(
                [*database.command(self.state, self.port), *settings], cwd="/", stdout=log, stderr=log
            )
        wait_until("PostgreSQL responds", lambda: database.responds(self.port, PASSWORD))

    def query(self, statement: str, *values: object) -> list[tuple[Any, ...]]:
        with closing(database.connect(self.port, PASSWORD)) as connection, connection.cursor() as cursor:
            connection.autocommit = True
            cursor.execute(statement, values)
            return cursor.fetchall() if cursor.description else []

    def freeze(self) -> None:
        self._signal_all(signal.SIGSTOP)

    def thaw(self) -> None:
        self._signal_all(signal.SIGCONT)

    def kill(self) -> None:
        if self._process:
            self._signal_all(signal.SIGKILL)
            self._process.wait()
            self._process = None

    def _signal_all(self, number: signal.Signals) -> None:
        """Each child of the postmaster has its own process group. The postmaster is stopped first, or it would start
        new ones."""
        assert self._process
        postmaster = self._process.pid
        os.kill(postmaster, signal.SIGSTOP)
        children = subprocess.check_output(["ps", "-o", "pid=", "--ppid", str(postmaster)])
        for pid in (*map(int, children.split()), postmaster):
            with suppress(ProcessLookupError):
                os.kill(pid, number)


class DatabaseCluster:
    def __init__(self, new_node: Callable[[], Node]) -> None:
        self._new_node = new_node
        self.primary = new_node()
        self.standby = new_node()
        database.create(self.primary.state, PASSWORD)
        self.primary.start()
        database.provide(self.primary.port, PASSWORD, dict.fromkeys(topology.SERVICES, PASSWORD))

    def replace_standby(self) -> None:
        """Start a new standby, and wait until it streams."""
        self.standby.kill()
        self.standby = self._new_node()
        copy = self.standby.state.folder / "copy"
        source = f"postgresql://postgres:{PASSWORD}@127.0.0.1:{self.primary.port}"
        options = ["--write-recovery-conf", "--no-sync", "--checkpoint=fast"]
        subprocess.run([database.binary("pg_basebackup"), "-d", source, "-D", copy, *options], check=True)
        data = database.install_copy(self.standby.state, copy)
        # the manifest does not list this file, so it was not copied
        (data / "standby.signal").touch()
        shutil.rmtree(copy)
        self.standby.start()
        self._await_sender()

    def set_synchronous_standbys(self, names: str) -> None:
        self.primary.query("ALTER SYSTEM SET synchronous_standby_names = %s", names)
        self.primary.query("SELECT pg_reload_conf()")
        wait_until("the setting is loaded", lambda: self.primary.query("SHOW synchronous_standby_names") == [(names,)])

    def stop_replication(self) -> None:
        """The standby stays connected, but gets nothing that is committed from now on."""
        os.kill(self._await_sender(), signal.SIGSTOP)

    def list_waiting_commits(self) -> list[int]:
        """Return the process ids of the sessions that wait for the standby."""
        return [pid for (pid,) in self.primary.query("SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'")]

    def promote(self) -> None:
        """Swap the roles. The new primary has no standby, so it waits for none."""
        assert self.standby.query("SELECT pg_promote()") == [(True,)]
        self.primary, self.standby = self.standby, self.primary
        self.set_synchronous_standbys("")

    def _await_sender(self) -> int:
        """Wait until the standby has everything so far, and return the process id of its WAL sender."""
        ((position,),) = self.primary.query("SELECT pg_current_wal_flush_lsn()")
        senders = "SELECT pid FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn >= %s"
        return int(wait_until("the standby has caught up", lambda: self.primary.query(senders, position))[0][0])


def database_settings(port: int) -> dict[str, str]:
    return {
        f"ONEHALL_{service.upper()}_DATABASE_URL": f"postgresql://{service}:{PASSWORD}@127.0.0.1:{port}/{service}"
        for service in topology.SERVICES
    }


@contextmanager
def database_cluster(folder: Path) -> Iterator[DatabaseCluster]:
    """Yield a cluster with an empty database for each service. Its standby is not started yet."""
    nodes: list[Node] = []

    def new_node() -> Node:
        nodes.append(Node(folder / str(len(nodes))))
        return nodes[-1]

    try:
        yield DatabaseCluster(new_node)
    finally:
        for node in nodes:
            node.kill()
        shutil.rmtree(folder, ignore_errors=True)
