"""The program in the departments' guide, with the package as a department installs it."""

from __future__ import annotations

import re
import signal
import sqlite3
import sys
from contextlib import closing
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from cli.local.state import ROOT
from tests.harness.variants import long
from tests.installed.environments import Environment
from tests.support.fakes.oauth_provider import Provider
from tests.support.messaging.department_broker import Command, Queue, event
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def environment(tmp_path_factory: pytest.TempPathFactory) -> Environment:
    environment = Environment(tmp_path_factory.mktemp("department"))
    environment.install(f"onehall-departments @ git+file://localhost{ROOT}#subdirectory=deploy/departments")
    return environment


@pytest.fixture(scope="module")
def sample() -> str:
    section = (ROOT / "docs/integrate/events-python.md").read_text().partition("\n## 3.")[2]
    found = re.search(r"^```python\n(.*?)^```", section, re.DOTALL | re.MULTILINE)
    assert found
    return found[1]


@pytest.mark.long
def test_the_sample_passes_a_strict_type_check(environment: Environment, sample: str, tmp_path: Path) -> None:
    program = tmp_path / "program.py"
    program.write_text(sample)
    assert environment.type_errors(program) == ""


@pytest.fixture(params=["checkout", long("installed")])
def python(request: pytest.FixtureRequest) -> str:
    return sys.executable if request.param == "checkout" else str(request.getfixturevalue("environment").python)


def test_the_sample_handles_each_event_once_despite_a_locked_database(
    python: str, sample: str, amqp_uri: str, queue: Queue, tmp_path: Path
) -> None:
    account, database = urlsplit(amqp_uri), tmp_path / "cases"
    first = event(0)
    queue.put(first, first, event(1))
    queue.put(first, replay="r-1")
    with Provider(str(account.username), "secret", str(account.password)).running() as provider:
        own = {
            "amqps://broker.hall.example:5671": account._replace(netloc=f"{account.hostname}:{account.port}").geturl(),
            "dept.civil-affairs.permits": queue.name,
            "https://hall.example": provider.issuer,
            '"dept-civil-affairs"': repr(provider.client_id),
            "/var/lib/my-program/cases": str(database),
        }
        for name, value in own.items():
            assert name in sample
            sample = sample.replace(name, value)
        # hold the lock on the database for longer than the program waits for it
        with closing(sqlite3.connect(database, isolation_level=None)) as other:
            other.execute("PRAGMA journal_mode = WAL")
            program = sample.replace(
                "    subscriber.run(", "    database.execute('PRAGMA busy_timeout = 1')\n    subscriber.run("
            )
            arguments = (python, "-c", program)
            command = Command(amqp_uri, program=arguments, ONEHALL_CLIENT_SECRET="secret")
            wait_until("it reads", lambda: queue.readers() == 1)
            wait_until("all are handled", lambda: steps(database) == ["N-0", "N-1", "N-0"])
            other.execute("BEGIN IMMEDIATE")
            queue.put(event(2))
            assert command.process.stderr
            log_line = command.process.stderr.readline()
            assert "the database is down (OperationalError: database is locked); the event waits" in log_line
            other.execute("ROLLBACK")
        wait_until("it is handled, too", lambda: steps(database)[3:] == ["N-2"])
    assert command.end(signal.SIGTERM)[0] == 0
    assert queue.dead() == []


def steps(database: Path) -> list[str]:
    with closing(sqlite3.connect(database)) as connection:
        return [number for (number,) in connection.execute("SELECT number FROM steps ORDER BY rowid")]
