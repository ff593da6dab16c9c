"""A real broker and a real database show which of our accounts have more rights than they need."""

from __future__ import annotations

import uuid
from collections.abc import Iterator
from contextlib import closing

import pytest

from chassis.config.hardening_checks import BROKER_RIGHTS
from chassis.messaging import management_api
from chassis.observability import statusz
from cli.doctor import hardening
from cli.local import database
from cli.local.environment import broker_account
from cli.local.platform import Platform
from onehall.contracts import topology
from onehall.contracts.broker_accounts import NAMES
from services.identity.broker import permissions
from tests.support.diagnostics import run_check


def check_roles():
    return run_check(lambda connections: list(hardening.about_roles(connections)))


@pytest.fixture(autouse=True)
def reset_status() -> Iterator[None]:
    yield
    statusz.remove_entry(BROKER_RIGHTS)


def seen_by(servers: Platform, account: str) -> object:
    permissions.check_permissions(
        broker_account(account, servers.ports, servers.secret, {})["ONEHALL_BROKER_MANAGEMENT_URL"], "/"
    )
    return statusz.snapshot().get(BROKER_RIGHTS)


def test_identity_detects_an_added_broker_permission(servers: Platform) -> None:
    no_excess = {name: [] for name in NAMES}
    assert seen_by(servers, "identity") == no_excess
    path = "/api/permissions/%2F/operator"
    with management_api.client(servers.environment["ONEHALL_BROKER_MANAGEMENT_URL"], 30) as broker:
        before = broker.get(path).raise_for_status().json()
        try:
            broker.put(path, json=before | {"read": ".*"}).raise_for_status()
            assert seen_by(servers, "identity") == no_excess | {"operator": ["read"]}
        finally:
            broker.put(path, json=before).raise_for_status()


def test_nothing_is_reported_when_the_broker_no_longer_shows_the_permissions(servers: Platform) -> None:
    assert seen_by(servers, "identity")
    assert seen_by(servers, "relay-cases") is None


def test_memberships_of_a_role_are_named(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> None:
    for service in topology.SERVICES:
        name = f"ONEHALL_{service.upper()}_DATABASE_URL"
        monkeypatch.setenv(name, servers.environment[name])
    assert {found.code for found in check_roles()} == {"role-well"}
    group = f"group_{uuid.uuid4().hex}"
    with closing(database.connect(servers.ports["database"], servers.secret["database"])) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute(f"CREATE ROLE {group} NOINHERIT IN ROLE pg_read_all_data ROLE rating")
        try:
            (found,) = (each for each in check_roles() if each.code != "role-well")
        finally:
            cursor.execute(f"DROP ROLE {group}")
    assert found.to_line().says == f"it is a member of the roles {group}, pg_read_all_data"
    assert found.values["service"] == "rating"


@pytest.mark.parametrize(
    ("settings", "is_logged"),
    [
        (["log_min_error_statement = error"], True),
        (["log_error_verbosity = 'default'"], True),
        (["log_error_verbosity = 'default'", "log_min_messages = log"], False),
    ],
)
def test_a_server_that_logs_personal_data_is_named(
    servers: Platform, monkeypatch: pytest.MonkeyPatch, settings: list[str], is_logged: bool
) -> None:
    monkeypatch.setenv("ONEHALL_RATING_DATABASE_URL", servers.environment["ONEHALL_RATING_DATABASE_URL"])
    with closing(database.connect(servers.ports["database"], servers.secret["database"])) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        try:
            for setting in settings:
                cursor.execute(f"ALTER ROLE rating SET {setting}")
            codes = [finding.to_line().code for finding in check_roles()]
        finally:
            for setting in settings:
                cursor.execute(f"ALTER ROLE rating RESET {setting.partition(' ')[0]}")
    assert ("database-logs-values" in codes) is is_logged
