"""Fixtures of the integration tests, which use the real servers."""

from __future__ import annotations

import gc
import os
import ssl
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import httpcore2
import pytest
import trustme
from argon2 import PasswordHasher

from chassis.db.database import Database
from cli.local.platform import Platform
from services.identity.core import password_hashing
from tests.support.checks import rollback_leaks
from tests.support.factories.webhooks import Hooks
from tests.support.fakes.webhook_endpoint import Endpoint, listening
from tests.support.identity import oauth_driver
from tests.support.identity.oauth_driver import Driver
from tests.support.messaging.department_broker import Proxy, Queue
from tests.support.servers.isolation import Isolation
from tests.support.servers.shared_process import SharedProcess


@pytest.fixture(scope="module", autouse=True)
def quick_passwords() -> Iterator[None]:
    """Hash passwords as quickly as argon2 can. Otherwise every test that signs somebody in would take much longer."""
    with pytest.MonkeyPatch.context() as settings:
        quick = PasswordHasher(memory_cost=64, time_cost=1, parallelism=1)
        settings.setattr(password_hashing, "hasher", quick)
        settings.setattr(password_hashing, "DUMMY_HASH", quick.hash("nobody", salt=b"of nobody at all"))
        yield


_default_ssl_context = httpcore2.default_ssl_context


@cache
def _read_authorities(*_environment: str | None, trust_env: bool) -> ssl.SSLContext:
    return _default_ssl_context(_trust_env=trust_env)


@pytest.fixture(scope="module", autouse=True)
def quick_http_clients() -> Iterator[None]:
    """Read the machine's certificate authorities once. Otherwise each HTTP client does, which takes 30 ms."""

    def authorities(*, _trust_env: bool = True) -> ssl.SSLContext:
        return _read_authorities(*map(os.environ.get, ("SSL_CERT_FILE", "SSL_CERT_DIR")), trust_env=_trust_env)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(httpcore2, "default_ssl_context", authorities)
        yield


@pytest.fixture(autouse=True)
def no_connections_left(request: pytest.FixtureRequest) -> Iterator[None]:
    """Close connections that a command of `onehall` has left open. Normally its process ends after the command, and
    this closes them. But in the tests, the process continues."""
    yield
    if "capsys" in request.fixturenames:
        gc.collect()


@pytest.fixture(scope="module", autouse=True)
def reads_that_may_not_write() -> Iterator[None]:
    with rollback_leaks.refused():
        yield


@pytest.fixture(autouse=True)
def no_lasting_writes() -> Iterator[None]:
    """Fail if a statement has written something that a rollback would have kept."""
    yield
    rollback_leaks.require_none()


ISOLATION = pytest.StashKey[Isolation]()


@pytest.fixture(scope="module")
def servers(servers: Platform, pytestconfig: pytest.Config) -> Iterator[Platform]:
    """The servers of this worker, with new databases and without queues. The tests of one module share them."""
    if ISOLATION not in pytestconfig.stash:
        pytestconfig.stash[ISOLATION] = Isolation(servers)
        pytestconfig.add_cleanup(pytestconfig.stash[ISOLATION].close)
    yield servers
    SHARED_PROCESS.stop()
    pytestconfig.stash[ISOLATION].reset()


@pytest.fixture(scope="module")
def isolation(servers: Platform, pytestconfig: pytest.Config) -> Isolation:
    """For a module that needs new databases more than once."""
    return pytestconfig.stash[ISOLATION]


SHARED_PROCESS = SharedProcess()


@pytest.fixture
def shared_process() -> SharedProcess:
    return SHARED_PROCESS


@pytest.fixture(autouse=True)
def no_unwanted_process(request: pytest.FixtureRequest) -> None:
    """Stop the shared process before a test that does not ask for it, such as one that starts and kills its own."""
    if "shared_process" not in request.fixturenames:
        SHARED_PROCESS.stop()


@pytest.fixture
def relay(servers: Platform, shared_process: SharedProcess) -> None:
    """The relay of `cases`. It keeps running for the next test that asks for it."""
    shared_process.start(["chassis.relay", "cases"], servers.environment)


@pytest.fixture
def dispatcher(webhook_settings: dict[str, str], shared_process: SharedProcess) -> None:
    """The dispatcher of webhooks. It keeps running for the next test that asks for it."""
    shared_process.start(["chassis.webhooks", "cases"], webhook_settings)


def database_of(service: str) -> object:
    @pytest.fixture(scope="module", name=f"{service}_database")
    def database(servers: Platform) -> Iterator[Database]:
        database = Database(servers.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"])
        yield database
        database.dispose()

    return database


identity_database = database_of("identity")
cases_database = database_of("cases")
notify_database = database_of("notify")
rating_database = database_of("rating")


@pytest.fixture(scope="module")
def seeded(identity_database: Database) -> Database:
    """The database of `identity`, with the demo's accounts and clients."""
    oauth_driver.seed(identity_database)
    return identity_database


@pytest.fixture
def driver(seeded: Database) -> Driver:
    """A browser in which nobody is signed in, for tests of `identity`. It also has OAuth clients and a clock."""
    return Driver(seeded)


@pytest.fixture
def signed_in(driver: Driver) -> Driver:
    """The same browser as `driver`, in which a new account is signed in."""
    driver.account = driver.register()
    driver.sign_in(driver.account)
    return driver


@pytest.fixture(scope="module")
def identity_database_url(servers: Platform) -> str:
    return servers.environment["ONEHALL_IDENTITY_DATABASE_URL"]


@pytest.fixture(scope="module")
def amqp_uri(servers: Platform) -> str:
    return servers.environment["AMQP_URI"]


@pytest.fixture
def queue(amqp_uri: str) -> Iterator[Queue]:
    """A department's queue, declared as the platform does it."""
    queue = Queue(amqp_uri)
    yield queue
    queue.close()


@pytest.fixture
def proxy(amqp_uri: str) -> Iterator[Proxy]:
    proxy = Proxy(amqp_uri)
    yield proxy
    proxy.close()


@pytest.fixture(scope="module")
def webhook_settings(servers: Platform, webhook_ca_file: Path) -> dict[str, str]:
    """The settings of a webhook dispatcher that trusts the tests' CA, and waits as long as it may for a response."""
    own = {"ONEHALL_WEBHOOK_CA_FILE": str(webhook_ca_file), "ONEHALL_WEBHOOK_TIMEOUT_SECONDS": "60"}
    return servers.environment | own


@pytest.fixture
def hooks(servers: Platform) -> Iterator[Hooks]:
    """An object that makes webhooks and removes them after the test. Otherwise they might send their events to the
    endpoint of another test that has the same port."""
    hooks = Hooks(servers.environment)
    yield hooks
    hooks.close()


@pytest.fixture
def endpoint(webhook_ca: trustme.CA) -> Iterator[Endpoint]:
    with listening(webhook_ca) as endpoint:
        yield endpoint
