"""Fixtures for all tests: a real PostgreSQL, RabbitMQ and SMTP server, or a whole platform. Each is started once."""

from __future__ import annotations

import gc
import os
from collections.abc import Generator, Iterator
from pathlib import Path

import hypothesis
import pytest
import trustme
from hypothesis.internal import entropy
from hypothesis.internal.conjecture import providers

from chassis.observability import dependency_health
from cli.local import broker, database
from cli.local.platform import Platform
from tests.harness.sharding import ShardScheduling, number_of
from tests.support.browsers.shared_browser import SHARED
from tests.support.factories.demo_users import People
from tests.support.fakes import push_service
from tests.support.gateway.city import set_city
from tests.support.repository import ROOT
from tests.support.servers.platforms import fresh

# The examples are always the same. So the result of a property depends neither on how busy the machine is nor on the
# day
hypothesis.settings.register_profile("onehall", deadline=None, derandomize=True)
# `make fuzz` searches for new ones, and prints how to reproduce a failure
hypothesis.settings.register_profile("search", deadline=None, max_examples=1_000, print_blob=True)
hypothesis.settings.load_profile("onehall")

# Tests kill processes, but never the machine. What a killed database server has given to the operating system is not
# lost, so no commit needs to wait for the disk
database.SETTINGS["fsync"] = "off"
# Relays learn from these reports how many messages a queue has, and tests wait for it. By default they come every 5 s
broker.ERLANG.append("-rabbit quorum_tick_interval 500")

STATE = Path(os.environ.get("ONEHALL_STATE", "var"))
# far from the ports that people use beside the tests. A checkout with a port of its own has other ones here, too
PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 7_000


def pytest_configure(config: pytest.Config) -> None:
    """Keep Hypothesis from drawing the literals of our source, except in a search. Otherwise a change to any module
    would change the examples of all properties, and each worker would parse all modules. There is no setting for it."""
    if config.getoption("hypothesis_profile") != "search":
        patch = pytest.MonkeyPatch()
        patch.setattr(providers, "is_local_module_file", lambda _path: False)
        config.add_cleanup(patch.undo)


def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> ShardScheduling:
    return ShardScheduling(config, log)


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Exclude the collected tests from garbage collection, from the start. There are thousands of them, and searching
    them again and again took half of the time."""
    # Hypothesis asks the collector who refers to its random generator, and would not find a frozen object
    entropy._ensure_hypothesis_global_random()
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()
        # without this Python still counts them, and looks for other garbage, such as open connections, far too rarely
        gc.collect()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    if not item.path.is_relative_to(ROOT / "tests/e2e") and "browser" not in getattr(item, "fixturenames", ()):
        SHARED.close()


def pytest_sessionfinish() -> None:
    SHARED.close()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol() -> None:
    """Reset the gateway's city, which is a global, before the fixtures of each test."""
    set_city()


@pytest.fixture(scope="module", autouse=True)
def no_known_outages() -> None:
    """Forget the outages that earlier modules have caused. A process remembers the state of its external
    dependencies."""
    dependency_health._statuses.update(dict.fromkeys(dependency_health._statuses))
    dependency_health._failed_checks.clear()


@pytest.fixture(scope="session")
def worker(request: pytest.FixtureRequest) -> int:
    """The number of this process among those that `make test` starts. Each process has folders and ports of its own."""
    return number_of(getattr(request.config, "workerinput", {}).get("workerid", "gw0"))


@pytest.fixture(scope="session")
def servers(worker: int) -> Iterator[Platform]:
    """A database server, a broker and a mail server, with migrated but empty databases. None of the platform's own
    processes run."""
    with fresh(STATE / f"test-servers-{worker}", PORT + 4 * worker, poll_scale=0.1) as platform:
        platform.up_servers()
        platform.migrate()
        yield platform


@pytest.fixture(scope="session")
def webhook_ca() -> trustme.CA:
    return trustme.CA()


@pytest.fixture(scope="session")
def webhook_ca_file(webhook_ca: trustme.CA, tmp_path_factory: pytest.TempPathFactory) -> Path:
    file = tmp_path_factory.mktemp("webhooks") / "ca.pem"
    webhook_ca.cert_pem.write_to_path(str(file))
    return file


@pytest.fixture(scope="session")
def platform(webhook_ca_file: Path, worker: int, pytestconfig: pytest.Config) -> Iterator[Platform]:
    """The whole platform. When it sends events to webhooks, it trusts the CA of the tests."""
    folder = STATE / f"test-platform-{worker}"
    replicas = pytestconfig.getoption("replicas")
    with pytest.MonkeyPatch.context() as settings:
        for name, value in {"ONEHALL_WEBHOOK_CA_FILE": str(webhook_ca_file), **push_service.SETTINGS}.items():
            settings.setenv(name, value)
        with fresh(folder, PORT + 50 + 4 * worker, replicas=replicas, poll_scale=0.2) as platform:
            settings.undo()  # the platform has read them
            # offices set these variables. The platform must ignore them here, because it talks only to this machine
            for name in ("http_proxy", "https_proxy", "ALL_PROXY"):
                settings.setenv(name, "socks://proxy.invalid:1080")
            for name in ("no_proxy", "NO_PROXY"):
                settings.delenv(name)
            platform.up()
            settings.undo()
            yield platform


@pytest.fixture(scope="session")
def people(platform: Platform) -> Iterator[People]:
    people = People(platform)
    yield people
    people.leave()
