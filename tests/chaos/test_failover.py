"""Database failover: a real standby replaces the primary while people file. The tests share one platform. The last one
loses commits, so nothing can be counted after it."""

import json
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

import httpx2
import pika
import pytest

from chassis.messaging import retry_headers
from onehall.contracts import topology
from tests.chaos.support.faults import pids, stopped
from tests.chaos.support.load import ACCEPTABLE_STATUSES, under_load
from tests.chaos.support.load_balancer import balanced
from tests.chaos.support.ports import OWN_PORT
from tests.chaos.support.subscribers import all_listening
from tests.conftest import STATE
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import People
from tests.support.servers.command_line import call_command
from tests.support.servers.database_cluster import database_cluster, database_settings
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with database_cluster(tmp_path_factory.mktemp("cluster")) as cluster:
        yield cluster


@pytest.fixture(scope="module")
def balancer(cluster):
    """Like a Service of Kubernetes, it leaves open connections with the old primary."""
    with balanced([cluster.primary.address]) as balancer:
        yield balancer


@pytest.fixture(scope="module")
def platform(balancer, webhook_ca_file):
    with ExitStack() as stack:
        with pytest.MonkeyPatch.context() as settings:
            settings.setenv("ONEHALL_WEBHOOK_CA_FILE", str(webhook_ca_file))
            for name, url in database_settings(balancer.port).items():
                settings.setenv(name, url)
            platform = stack.enter_context(fresh(STATE / "test-failover", OWN_PORT))
        platform.up()
        yield platform


@pytest.fixture(scope="module")
def signed_in(platform):
    people = People(platform)
    yield people
    people.leave()


@pytest.fixture(scope="module")
def ledger(platform, webhook_ca, tmp_path_factory):
    with all_listening(platform, webhook_ca, tmp_path_factory.mktemp("departments")) as heard:
        yield Ledger(platform, heard)


@pytest.fixture(autouse=True)
def synchronous_standby(cluster, platform):
    cluster.replace_standby()
    cluster.set_synchronous_standbys("*")


def fail_over(cluster, balancer):
    balancer.remove(cluster.primary.address)
    cluster.promote()
    balancer.add(cluster.primary.address)


def list_cases(ledger):
    return {number for (number,) in ledger.query("cases", "SELECT number FROM cases")}


def run_doctor(platform):
    """Return the lines of `onehall doctor` by what they are about."""
    _, output, _ = call_command(platform.environment, "doctor", "--json")
    return {line["what"]: line for line in json.loads(output)["lines"]}


@pytest.mark.parametrize("fault", ["kill", "freeze"])
def test_a_failover_under_load_loses_and_doubles_nothing(cluster, balancer, platform, people, ledger, fault):
    processes = pids(platform)
    earlier = list_cases(ledger)
    with under_load(people) as load:
        # the standby gets these commits, but nobody learns that they have happened
        cluster.standby.freeze()
        wait_until("commits are under way", lambda: len(cluster.list_waiting_commits()) >= 3)
        getattr(cluster.primary, fault)()
        cluster.standby.thaw()
        fail_over(cluster, balancer)
        promoted_at = time.monotonic()
        load.wait_for_more(5)
        print(f"{fault}: five filings {time.monotonic() - promoted_at:.0f} s after the promotion")
        load.wait_for_more(10)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    assert list_cases(ledger) - earlier == load.cases
    ledger.require_one_effect_each(load.cases)
    assert pids(platform) == processes, "no process was restarted"


def test_a_filing_is_not_confirmed_while_the_standby_is_missing(cluster, platform, people, ledger):
    people.file_until_answered()
    wait_until("everything is handled", ledger.is_quiet)
    earlier = list_cases(ledger)
    key = str(uuid.uuid4())
    filings = (
        "SELECT pid FROM pg_stat_activity JOIN pg_locks USING (pid)"
        " WHERE wait_event = 'SyncRep' AND relation = 'case_serial'::regclass"
    )
    cluster.standby.freeze()
    with ThreadPoolExecutor(1) as pool:
        first = pool.submit(people.file, key=key)
        ((session,),) = wait_until("its commit waits", lambda: ledger.query("cases", filings))
        # the worst that an administrator can do: the case becomes visible, although it has no copy
        cluster.primary.query("SELECT pg_terminate_backend(%s)", session)
        assert first.result().status_code == httpx2.codes.SERVICE_UNAVAILABLE
    (number,) = wait_until("the case is visible", lambda: list_cases(ledger) - earlier)
    assert people.file(key=key).status_code == httpx2.codes.SERVICE_UNAVAILABLE

    cluster.standby.kill()
    metrics = f"http://127.0.0.1:{platform.ports['cases']}/metrics"
    missing = 'onehall_database_standby_missing{service="cases"} 1'
    wait_until("the alert's metric says so", lambda: missing in httpx2.get(metrics).text)
    lines = run_doctor(platform)
    assert "synchronous standby" in lines["database cases"]["says"]
    assert "pg_terminate_backend" not in str(lines)

    cluster.replace_standby()
    assert people.file_until_answered(key) == number
    assert list_cases(ledger) - earlier == {number}
    ledger.require_one_effect_each({number})


def test_operators_are_told_before_and_after_a_lagging_standby_is_promoted(cluster, balancer, platform, people, ledger):
    cluster.set_synchronous_standbys("")
    assert run_doctor(platform)["replication"]["state"] == "wrong"
    number = people.file_until_answered()
    people.act("clerk", number, "accept").raise_for_status()
    unsent = "SELECT id FROM outbox WHERE subject = %s AND position IS NULL"
    # `notify` gets the approval only after the failover. Otherwise its cursor would be lost with it
    with stopped(platform, "notify"):
        # the load ends before the failover, because it would retry its actions on lost cases for ever
        with under_load(people) as load:
            cluster.stop_replication()
            load.wait_for_more(5)
        people.act("officer", number, "approve").raise_for_status()
        wait_until("the approval is published", lambda: not ledger.query("cases", unsent, number))
        cluster.primary.kill()
        fail_over(cluster, balancer)
    approvals = "SELECT event FROM messages WHERE number = %s AND event = 'case.approved'"
    wait_until("the lost approval is handled", lambda: ledger.query("notify", approvals, number))
    wait_until("it is refused", lambda: people.act("officer", number, "refuse", note="不符合条件。").is_success)

    dead = topology.service_queue("notify", "cases").dead
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        channel = connection.channel()
        properties = wait_until("the conflict is a dead letter", lambda: channel.basic_get(dead)[1])
    assert properties.headers[retry_headers.ERROR] == "SequenceConflict"
    assert "A forced promotion" in run_doctor(platform)["replication"]["next"]
    wait_until("doctor names the cause", lambda: "has lost commits" in str(run_doctor(platform)))
