"""Fault injection: kills, freezes, stops and replaces processes by their id."""

from __future__ import annotations

import os
import random
import signal
import threading
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from subprocess import Popen, run
from urllib.parse import urlsplit

import pika
import psycopg2

from chassis.relay.store import _LEADER_LOCK
from cli.local import broker, health_check
from cli.local.broker_binaries import find_program
from cli.local.platform import Platform
from cli.local.supervisor_config import Program
from onehall.contracts import topology
from tests.support.servers.processes import Failpoint, running, wait_until

OURS = [process.name for process in topology.processes()]

SEED = "ONEHALL_CHAOS_SEED"


def pids(platform: Platform) -> dict[str, list[int]]:
    """The process ids of all our processes. If they are the same before and after, none has exited in between."""
    return {name: platform.pids(name) for name in OURS}


def hold_for(seconds: float) -> None:
    """How long a fault lasts; never a guess at how long something takes."""
    threading.Event().wait(seconds)


@contextmanager
def frozen(process_ids: list[int]) -> Iterator[None]:
    """Suspend the processes: they neither exit nor respond until the block is left."""
    for pid in process_ids:
        os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        for pid in process_ids:
            _signal(pid, signal.SIGCONT)


def control_broker(platform: Platform, *arguments: str) -> str:
    """Run `rabbitmqctl` on the platform's own broker, and return its output."""
    command = [find_program("rabbitmqctl"), "--quiet", *arguments]
    environment = os.environ | broker.environment(platform.state, platform.ports)
    return run(command, env=environment, capture_output=True, text=True, check=True).stdout


@contextmanager
def memory_alarm(platform: Platform) -> Iterator[None]:
    """The broker accepts no messages until the block is left."""
    control_broker(platform, "set_vm_memory_high_watermark", "0.0001")
    try:
        yield
    finally:
        control_broker(platform, "set_vm_memory_high_watermark", "0.4")


@contextmanager
def locked_out_of_broker(platform: Platform, name: str) -> Iterator[None]:
    """The broker refuses the password of this process, and of no other, until the block is left."""
    account = urlsplit(environment_of(platform, name)["AMQP_URI"])
    control_broker(platform, "clear_password", account.username)
    try:
        control_broker(platform, "close_all_user_connections", account.username, "locked out")
        yield
    finally:
        control_broker(platform, "change_password", "--", account.username, account.password)


@contextmanager
def leader_lock_held(platform: Platform, source: str) -> Iterator[None]:
    """The relay runs but cannot lead, as when the relay of a dead node still holds the lock."""
    with closing(psycopg2.connect(platform.environment[f"ONEHALL_{source.upper()}_DATABASE_URL"])) as holder:
        holder.autocommit = True
        with stopped(platform, f"relay-{source}"), holder.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_lock(%s)", (_LEADER_LOCK,))
        yield


def flush_queue_metadata(platform: Platform) -> None:
    """Before the only broker is killed: it knows all its queues afterwards.

    RabbitMQ writes the name of the quorum queue that was declared last with the next one, or seconds later
    (docs/operate/run/runbook.md, QueueRestored).
    """
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        channel = connection.channel()
        channel.queue_declare("next", durable=True, arguments={"x-queue-type": "quorum"})
        channel.queue_delete("next")


@contextmanager
def stopped(platform: Platform, name: str) -> Iterator[None]:
    platform.stop(name)
    try:
        yield
    finally:
        platform.start(name)


def environment_of(platform: Platform, name: str) -> Mapping[str, str]:
    """What supervisor gives to the first replica of `name`."""
    return programs_of(platform, name)[0].environment


def extra_replica_environment(platform: Platform, name: str) -> Mapping[str, str]:
    """The same for one more replica, which listens on a free port."""
    return {**environment_of(platform, name), "ONEHALL_HTTP_PORT": "0"}


def programs_of(platform: Platform, name: str) -> list[Program]:
    return [program for program in platform.programs if program.process == name]


@contextmanager
def replaced_process(
    platform: Platform, name: str, module: list[str], failpoint: Failpoint | None = None, **more: str
) -> Iterator[Popen[bytes]]:
    """One process of ours, with a fault in it, instead of the platform's; those are back at the end."""
    with stopped(platform, name):
        fault = failpoint.environment if failpoint else {}
        with running(module, environment_of(platform, name), **fault, **more) as process:
            yield process


def kill_one(platform: Platform, name: str, pick: random.Random) -> None:
    """SIGKILL to any replica that runs at the moment."""
    alive = platform.pids(name)
    if alive:
        _signal(pick.choice(alive), signal.SIGKILL)


def kill_at_random(platform: Platform, seconds: float) -> None:
    """SIGKILL to any process of ours, again and again. `ONEHALL_CHAOS_SEED` repeats an earlier choice."""
    seed = os.environ.get(SEED) or str(random.randrange(1_000_000))
    print(f"{SEED}={seed}")
    pick = random.Random(seed)
    over = threading.Event()
    timer = threading.Timer(seconds, over.set)
    timer.start()
    while not over.wait(pick.uniform(0.1, 1.0)):
        kill_one(platform, pick.choice(OURS), pick)


def await_all(platform: Platform) -> None:
    """Wait for the killed processes, which supervisor is already restarting, so that the next test finds the gateway
    up."""
    for name in OURS:
        platform.start(name)


def restart_one_by_one(platform: Platform, name: str) -> None:
    """As a rolling update does: the next replica ends when the one before it is ready again."""
    for program in programs_of(platform, name):
        before = platform.states()[program.name]["pid"]
        _signal(before, signal.SIGTERM)

        def is_back(program: Program = program, before: int = before) -> bool:
            return platform.states()[program.name]["pid"] not in (0, before) and platform.is_ready(program)

        wait_until(f"{program.name} is ready again", is_back)


def readiness(platform: Platform, name: str) -> set[int | None]:
    """The statuses with which the replicas of `name` respond at `/readyz`."""
    return {health_check.status_of(program.port, "/readyz") for program in programs_of(platform, name)}


def _signal(pid: int, number: int) -> None:
    try:
        os.kill(pid, number)
    except ProcessLookupError:
        return  # it has just ended by an earlier kill
