"""A frozen server is given up at a deadline, and a commit without its standby is neither confirmed nor doubled."""

from contextlib import ExitStack

import psycopg2
import pytest
from psycopg2.extensions import set_wait_callback
from sqlalchemy import text

from chassis.db import deadlines, pool_failover, postgres, synchronous_standby
from chassis.db.database import Database, set_timeouts
from chassis.diagnostics.findings import State
from cli.doctor import databases, replication
from onehall.contracts.errors import ServiceUnavailable
from tests.chaos.support.faults import frozen
from tests.support.diagnostics import run_check
from tests.support.servers.database_cluster import database_cluster, database_settings
from tests.support.servers.processes import SLOW, wait_until

pytestmark = pytest.mark.slow

PID = text("SELECT pg_backend_pid()")


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with database_cluster(tmp_path_factory.mktemp("cluster")) as cluster:
        yield cluster


@pytest.fixture
def database(cluster, monkeypatch):
    settings = database_settings(cluster.primary.port)
    for name, url in settings.items():
        monkeypatch.setenv(name, url)
    monkeypatch.setattr(deadlines, "STATEMENT_SECONDS", 1)
    monkeypatch.setattr(deadlines, "GRACE_SECONDS", 1)
    database = Database(settings["ONEHALL_CASES_DATABASE_URL"], 3)
    yield database
    set_wait_callback(None)
    database.dispose()
    cluster.standby.kill()
    cluster.set_synchronous_standbys("")


def test_connecting_to_a_frozen_server_times_out(cluster, database, monkeypatch):
    monkeypatch.setattr(deadlines, "CONNECT_SECONDS", 0.1)
    cluster.primary.freeze()
    deadlines.enforce()
    try:
        with pytest.raises(psycopg2.OperationalError, match=r"for 0\.1 s"):
            postgres.connect(database.url, "test")
        assert not database.is_reachable()
    finally:
        cluster.primary.thaw()


@pytest.mark.parametrize("is_checked_at_checkout", [False, True])
def test_one_deadline_replaces_all_connections_of_a_pool(database, monkeypatch, is_checked_at_checkout):
    monkeypatch.setattr(pool_failover.clock, "is_stale", lambda: is_checked_at_checkout)
    with ExitStack() as stack:
        pids = [stack.enter_context(database.transaction()).execute(PID).scalar_one() for _ in range(3)]
    deadlines.enforce()
    with frozen(pids), ExitStack() as stack:
        database.is_reachable()
        for _ in pids:
            assert stack.enter_context(database.transaction()).execute(PID).scalar_one() not in pids


def test_the_deadline_follows_the_timeout_of_a_transaction_until_it_ends(database):
    slow = text("SELECT pg_sleep(3)")
    deadlines.enforce()
    with database.transaction() as session:
        set_timeouts(session, statement_seconds=SLOW)
        session.execute(slow)
    with pytest.raises(ServiceUnavailable), database.transaction() as session:
        session.execute(slow)


def file(database):
    with database.transaction() as session:
        set_timeouts(session, statement_seconds=1, lock_seconds=0.1)
        session.execute(text("INSERT INTO filings VALUES ('key') ON CONFLICT DO NOTHING"))


def count_filings(database):
    with database.transaction() as session:
        return session.execute(text("SELECT count(*) FROM filings")).scalar_one()


def test_a_commit_that_timed_out_is_confirmed_only_when_the_standby_has_it(cluster, database, monkeypatch):
    cluster.replace_standby()
    cluster.set_synchronous_standbys("*")
    with database.transaction() as session:
        session.execute(text("CREATE TABLE filings (key text PRIMARY KEY)"))
    cluster.standby.freeze()
    deadlines.enforce()
    for _ in range(2):
        with pytest.raises(ServiceUnavailable):
            file(database)
    set_wait_callback(None)
    assert len(cluster.list_waiting_commits()) == 1
    assert count_filings(database) == 0
    monkeypatch.setattr(synchronous_standby, "SLOW_COMMIT_SECONDS", 1)
    assert database.write_error() == "standby-missing"

    cluster.standby.thaw()
    wait_until("the database is writable", lambda: database.write_error() is None)
    wait_until("the first commit has happened", lambda: count_filings(database))
    file(database)
    assert count_filings(database) == 1


def test_without_the_standby_reads_work_and_writes_fail_without_waiting(cluster, database):
    cluster.set_synchronous_standbys("second")
    wait_until("no standby is connected", lambda: not cluster.primary.query("SELECT pid FROM pg_stat_replication"))
    deadlines.enforce()
    assert database.is_reachable()
    with pytest.raises(ServiceUnavailable), database.transaction() as session:
        session.execute(text("CREATE TABLE refused ()"))
    with pytest.raises(psycopg2.errors.ReadOnlySqlTransaction):
        postgres.connect(database.url, "test")
    assert cluster.list_waiting_commits() == []
    assert "synchronous_standby_names: second" in run_check(databases.check)["cases"].to_line().says

    cluster.set_synchronous_standbys("")
    wait_until("the database is writable", lambda: database.write_error() is None)


def test_doctor_names_a_cluster_that_can_lag(cluster, database, monkeypatch):
    def states():
        return [finding.to_line().state for finding in run_check(replication.find, ["cases", "rating"], SLOW)]

    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    wait_until("a single server is no cluster", lambda: states() == [])
    with monkeypatch.context() as patch:
        patch.setenv("KUBERNETES_SERVICE_HOST", "cluster")
        assert states() == [State.WRONG]
    cluster.replace_standby()
    assert states() == [State.WRONG]
    cluster.set_synchronous_standbys("*")
    assert states() == []
    monkeypatch.setenv("PGOPTIONS", "-c synchronous_commit=local")
    assert states() == [State.WRONG]
