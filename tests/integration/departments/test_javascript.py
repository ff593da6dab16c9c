"""The program of the guide for JavaScript, unchanged and with a real broker. The provider returns the responses that a
test sets."""

from __future__ import annotations

import os
import re
import signal
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from cli.local.state import ROOT
from gateway.styles.node import node
from tests.node import MODULES
from tests.support.fakes.oauth_provider import Provider
from tests.support.messaging.department_broker import Proxy, Queue, event, numbers
from tests.support.servers.processes import SLOW, wait_until

GUIDE = ROOT / "docs/integrate/events-javascript.md"
LIBRARY = GUIDE.with_name("hear.mjs").read_text()
(PROGRAM,) = re.findall(r"```js\n(.*?)```", GUIDE.read_text(), re.DOTALL)
MAX_LINES = 70

DEPARTMENT = """
import { appendFileSync, existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { hear, TryLater } from "./hear.mjs";

await hear(process.argv[2], async ({ subject }, key) => {
  appendFileSync("attempts", `${subject}\\n`);
  if (existsSync(`away-${subject}`)) throw new TryLater("the database is away");
  if (existsSync(`fails-${subject}`)) throw new Error("a fault of ours");
  while (existsSync(`slow-${subject}`)) await sleep(20);
  appendFileSync("keys", `${key}\\n`);
  appendFileSync("handled", `${subject}\\n`);
});
console.log("ended");
"""
"""The source of a department's program. Its handler looks for files in its folder, whose names say what to do with an
event: fail, wait or try later."""


class Department:
    """A department's program in JavaScript, which runs in a folder of its own."""

    def __init__(self, folder: Path, environment: dict[str, str], queue: str) -> None:
        self.folder, self._environment, self._queue = folder, environment, queue
        (folder / "node_modules").symlink_to(MODULES)
        (folder / "hear.mjs").write_text(LIBRARY)
        (folder / "program.mjs").write_text(DEPARTMENT)

    @contextmanager
    def running(self) -> Iterator[subprocess.Popen[str]]:
        command = [*node(), "program.mjs", self._queue]
        environment = os.environ | self._environment
        with (
            (self.folder / "errors").open("a") as errors,
            subprocess.Popen(
                command, cwd=self.folder, env=environment, stdout=subprocess.PIPE, stderr=errors, text=True
            ) as process,
        ):
            try:
                yield process
            finally:
                process.kill()

    def hurry(self) -> None:
        """Shorten the pauses that the program makes before it retries, so that the test need not wait."""
        text = LIBRARY.replace("[1, 5, 15, 60]", "[0.01, 0.01, 0.01, 0.01]").replace("?? 10", "?? 0.01")
        assert text.count("0.01") == 5
        (self.folder / "hear.mjs").write_text(text)

    def lines_of(self, name: str) -> list[str]:
        file = self.folder / name
        return file.read_text().splitlines() if file.exists() else []

    def has_handled(self, *subjects: str) -> Callable[[], bool]:
        return lambda: self.lines_of("handled") == list(subjects)


@pytest.fixture
def provider(amqp_uri: str) -> Iterator[Provider]:
    account = urlsplit(amqp_uri)
    with Provider(str(account.username), "the client's secret", str(account.password)).running() as provider:
        yield provider


@pytest.fixture
def department(tmp_path: Path, provider: Provider, proxy: Proxy, queue: Queue) -> Department:
    parts = urlsplit(proxy.uri)
    environment = {
        "ONEHALL_ISSUER": provider.issuer,
        "ONEHALL_AMQP_URI": parts._replace(netloc=parts.netloc.rpartition("@")[2]).geturl(),
        "ONEHALL_CLIENT_ID": provider.client_id,
        "ONEHALL_CLIENT_SECRET": provider.secret,
    }
    return Department(tmp_path, environment, queue.name)


def test_the_guide_is_short() -> None:
    lines = [line for line in f"{LIBRARY}{PROGRAM}".splitlines() if line.strip() and not line.strip().startswith("//")]
    assert len(lines) <= MAX_LINES


@pytest.mark.slow
def test_events_are_handled_once_in_order_across_renewals_a_disconnect_and_a_kill(
    department: Department, provider: Provider, proxy: Proxy, queue: Queue
) -> None:
    provider.lifetime = 1
    slow = department.folder / "slow-N-150"
    slow.touch()
    queue.put(*(event(number) for number in range(100)))
    with department.running():
        wait_until("it has handled some", lambda: len(department.lines_of("handled")) == 100)
        issued = provider.issued
        wait_until("three new tokens", lambda: provider.issued > issued + 3)
        assert proxy.connections == 1
        assert len(proxy.consumers) > 3, "each token is proved by a new consumer"
        queue.put(*(event(number) for number in range(100, 200)))
        wait_until("it is at work", lambda: department.lines_of("attempts")[-1:] == ["N-150"])
        proxy.cut()
        wait_until("it is connected again", lambda: proxy.connections == 2 and queue.readers() == 1)
    assert len(department.lines_of("handled")) == 150
    slow.unlink()
    with department.running() as process:
        wait_until("all are handled", department.has_handled(*numbers(200)))
        process.send_signal(signal.SIGTERM)
        assert process.communicate(timeout=SLOW)[0] == "ended\n"
    wait_until("all are acknowledged", lambda: queue.count() == 0)
    assert queue.dead() == []


def test_a_duplicate_is_dropped_and_a_replay_is_not(department: Department, queue: Queue) -> None:
    first, second = event(0), event(1)
    queue.put(first, first)
    queue.put(first, first, replay="one")
    queue.put(second)
    with department.running():
        wait_until("all are handled", department.has_handled("N-0", "N-0", "N-1"))
    assert len(set(department.lines_of("keys"))) == 3, "a replay has another key"


def test_an_error_dead_letters_after_five_attempts_and_an_outage_is_waited_out(
    department: Department, queue: Queue
) -> None:
    department.hurry()
    outage_flag = department.folder / "away-N-1"
    for file in (outage_flag, department.folder / "fails-N-0"):
        file.touch()
    queue.put(event(0), b"no event", event(1), event(2))
    with department.running():
        wait_until("it waits", lambda: department.lines_of("attempts").count("N-1") > 10)
        outage_flag.unlink()
        wait_until("the others are handled", department.has_handled("N-1", "N-2"))
    assert department.lines_of("attempts").count("N-0") == 5
    dead: list[bytes] = []
    # the broker moves them there by itself, a moment later
    wait_until("both are dead letters", lambda: dead.extend(queue.dead()) or len(dead) >= 2)
    assert (len(dead), dead[1]) == (2, b"no event")
    assert "dead letter: a fault of ours" in department.lines_of("errors")


def test_sigterm_finishes_and_acknowledges_the_current_event(department: Department, queue: Queue) -> None:
    slow = department.folder / "slow-N-0"
    slow.touch()
    queue.put(event(0), event(1))
    with department.running() as process:
        wait_until("it is at work", lambda: department.lines_of("attempts") == ["N-0"])
        process.send_signal(signal.SIGTERM)
        slow.unlink()
        assert process.communicate(timeout=SLOW)[0] == "ended\n"
    assert process.returncode == 0
    assert department.lines_of("handled") == ["N-0"]
    wait_until("only the other one waits", lambda: queue.count() == 1)


def test_a_consumer_that_the_broker_cancels_restarts(department: Department, proxy: Proxy, queue: Queue) -> None:
    with department.running():
        wait_until("it reads", lambda: proxy.consumers)
        proxy.cancel(proxy.consumers[0])
        wait_until("it reads again", lambda: len(proxy.consumers) == 2)
        queue.put(event(0))
        wait_until("it is handled", department.has_handled("N-0"))


def test_a_client_refused_at_startup_exits_with_the_error(department: Department, provider: Provider) -> None:
    provider.refuse("invalid_client")
    with department.running() as process:
        assert process.wait(SLOW) == 1
    assert any("invalid_client" in line for line in department.lines_of("errors"))
