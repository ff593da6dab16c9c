"""The Platform page gets from the services what `onehall doctor` finds in their tables."""

import asyncio
import json
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import psycopg2
import pytest
from pydantic import SecretStr
from sqlalchemy import text

from chassis.diagnostics import table_checks
from chassis.diagnostics.findings import State
from chassis.diagnostics.table_checks import Check, Inspection
from chassis.runtime.service import ANONYMOUS
from chassis.util import clock
from cli.doctor import tables
from gateway.pages.platform.monitoring import service_findings
from gateway.rpc import InternalError
from gateway.rpc.calls import Calls
from onehall.contracts import topology
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from services.cases.catalogue import publishing, yaml_loader
from services.identity.service import IdentityService
from services.notify.service import NotifyService
from services.rating.service import RatingService
from tests.support.cases.city import Replica
from tests.support.checks.sql_counter import counting
from tests.support.diagnostics import run_check
from tests.support.identity.oauth_driver import COOKIE_KEY
from tests.support.servers.processes import SLOW

OPERATOR = Actor("olga", "web", roles=("operator",))
IDENTITY_SETTINGS = SimpleNamespace(
    environment="local",
    base_url="http://localhost",
    cookie_key=SecretStr(COOKIE_KEY),
    other_cookie_key=None,
    registry_url="http://127.0.0.1:1",
    signing_key_days=90,
    wechat_app_id="",
    recovery_wait_hours=1,
    recovery_long_wait_hours=1,
    look_report_days=1,
)


class Services:
    """The four services in this process. `failures` has what a service does instead of responding."""

    def __init__(self, databases):
        self.databases = databases
        self.cases = Replica(databases["cases"])
        self.failures = {}
        self.asked = []

    def call(self, service, actor, *arguments):
        if service == "cases":
            return self.cases.call("list_findings", *(arguments or [None] * 3), actor=actor)
        worker = {"identity": IdentityService, "notify": NotifyService, "rating": RatingService}[service]()
        worker.database, worker.actor, worker.settings = self.databases[service], actor, IDENTITY_SETTINGS
        return worker.list_findings()

    async def send(self, call):
        self.asked.append(call.service)
        if self.failures.get(call.service) == "hangs":
            await asyncio.Event().wait()
        if call.service in self.failures:
            raise self.failures[call.service]
        return json.loads(json.dumps(self.call(call.service, call.actor, *call.args)))

    def read(self):
        return asyncio.run(service_findings.read(Calls(self.send, OPERATOR)))

    def execute(self, service, statement):
        with self.databases[service].transaction() as session:
            session.execute(text(statement))


@pytest.fixture
def services(seeded, cases_database, notify_database, rating_database, monkeypatch):
    monkeypatch.setattr(table_checks, "RPC_SECONDS", SLOW)
    return Services({"identity": seeded, "cases": cases_database, "notify": notify_database, "rating": rating_database})


def list_unseen(found):
    return [
        (finding.code, finding.values.get("service")) for finding in found.findings if finding.state == State.UNSEEN
    ]


def test_the_services_find_what_doctor_finds(services, servers, monkeypatch):
    for name, value in servers.environment.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    monkeypatch.setenv("ONEHALL_REGISTRY_URL", IDENTITY_SETTINGS.registry_url)
    with services.databases["cases"].transaction() as session:
        publishing.seed(session, yaml_loader.read_shipped(), clock.now())
    services.execute("identity", "UPDATE clients SET ends_at = now() + interval '73 hours' WHERE id = 'kiosk'")
    services.execute("identity", "UPDATE accounts SET department = 'parks' WHERE department = 'human-resources'")
    services.execute("notify", "INSERT INTO inbox_parked VALUES ('cases', 'N-1', 2, '{}', now() - interval '1 hour')")
    services.execute(
        "rating",
        "INSERT INTO outbox (event_id, subject, sequence, routing_key, body, created_at)"
        " VALUES (gen_random_uuid(), 'N-1', 1, 'rating.given', '{}', now() - interval '2 minutes')",
    )

    found = services.read()

    by_code = {finding.code: finding for finding in found.findings}
    assert {"client-ends", "demo-items", "services-unstaffed", "parked-late", "outbox-late"} <= by_code.keys()
    assert "identity-optional" in by_code
    assert by_code["client-ends"].values["left"] > timedelta(days=3)
    assert (list_unseen(found), found.logins_added_at) == ([], {})
    assert sorted(services.asked) == sorted(topology.SERVICES)

    def describe(findings):
        lines = [finding.to_line("zh-Hans") for finding in findings]
        return [(line.state, line.what, line.says, line.since, line.hurt, line.next) for line in lines]

    assert describe(found.findings) == describe(run_check(tables.find, SLOW))


@pytest.mark.parametrize(
    "actor",
    [
        ANONYMOUS,
        replace(OPERATOR, roles=("officer", "auditor")),
        replace(OPERATOR, act="somebody"),
        replace(OPERATOR, subject="web"),
    ],
)
def test_only_operators_may_ask(services, actor):
    for service in topology.SERVICES:
        with pytest.raises(NotPermitted):
            services.call(service, actor)


@pytest.mark.parametrize("failure", [ServiceUnavailable("rating"), InternalError(), "hangs"])
def test_a_service_that_cannot_be_asked_is_unknown(services, monkeypatch, failure):
    monkeypatch.setattr(service_findings, "TIMEOUT_SECONDS", 0.05)
    services.failures["rating"] = failure
    assert list_unseen(services.read()) == [("service-unseen", "rating")]


def test_a_check_that_needs_a_fact_of_identity_is_not_made_without_it(services):
    services.failures["identity"] = ServiceUnavailable("identity")
    found = services.read()
    assert list_unseen(found) == [("service-unseen", "identity"), ("stored-unseen", None)]
    assert "services-unstaffed" not in [finding.code for finding in found.findings]
    assert found.logins_added_at is None


def test_a_locked_table_hides_only_its_own_check(services):
    with closing(psycopg2.connect(services.databases["cases"].url)) as forgotten:
        forgotten.cursor().execute("LOCK TABLE source_agreements")
        assert list_unseen(services.read()) == [("agreements-unseen", None)]


def test_a_slow_check_is_cancelled_and_no_further_one_starts(notify_database, monkeypatch):
    monkeypatch.setattr(table_checks, "RPC_SECONDS", 0.1)
    started = []

    def find_slowly(session):
        session.execute(text("SELECT pg_sleep(20)"))
        return []

    later = Check(started.append, replace(table_checks.STORED_UNSEEN, code="logins-unseen"))
    found = Inspection(notify_database, OPERATOR).run([Check(find_slowly), later])
    assert ([record["code"] for record in found], started) == (["stored-unseen", "logins-unseen"], [])


@pytest.mark.parametrize(("service", "most"), [("identity", 19), ("cases", 35), ("notify", 3), ("rating", 12)])
def test_the_checks_cost_few_statements(services, service, most):
    services.read()
    arguments = ([], True, False) if service == "cases" else ()
    with counting(services.databases[service]) as statements:
        services.call(service, OPERATOR, *arguments)
    assert len(statements) <= most
