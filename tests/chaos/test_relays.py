"""Relays and the order of events: nothing is skipped, and a leader that has lost its lock does no harm when it
wakes."""

import os
import signal
import socket
import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.chaos.support.faults import extra_replica_environment, replaced_process, stopped
from tests.support.servers.processes import SLOW, Failpoint, kill, running, wait_until

pytestmark = pytest.mark.slow


@pytest.mark.long
def test_transactions_that_commit_in_reverse_order_of_their_ids_are_both_published(platform, people, ledger, tmp_path):
    failpoint = Failpoint("outbox.added", tmp_path)
    module = ["tests.chaos.support.fault_injected_service", "cases", "slow-to-commit"]
    people.example("residence-permit")
    citizen = people.sign_in("citizen")
    with ThreadPoolExecutor(1) as pool, replaced_process(platform, "cases", module, failpoint) as first:
        key = str(uuid.uuid4())
        # the first response takes long, because the service loads its catalogue
        wait_until("it answers", lambda: citizen.get("/api/v1/items?q=permit").is_success)
        # sent only once: both processes get RPCs in turn, and the other one has to get the later filing
        pending = pool.submit(people.file, key=key)
        failpoint.wait()
        with running(["services.cases"], extra_replica_environment(platform, "cases")):
            late = people.file_until_answered()
            wait_until("the later id is published", lambda: positions(ledger, late)[0])
        os.kill(first.pid, signal.SIGCONT)
        pending.result()
        early = people.file_until_answered(key)
    assert ids(ledger, early) < ids(ledger, late)
    ledger.require_one_effect_each({early, late})
    assert positions(ledger, early) > positions(ledger, late)


def ids(ledger, number):
    return [id_ for (id_,) in ledger.query("cases", "SELECT id FROM outbox WHERE subject = %s ORDER BY id", number)]


def positions(ledger, number):
    rows = ledger.query("cases", "SELECT position FROM outbox WHERE subject = %s ORDER BY id", number)
    return [position for (position,) in rows]


def test_a_leader_that_freezes_and_wakes_after_another_took_over_marks_nothing(platform, people, ledger, tmp_path):
    failpoint = Failpoint("relay.confirmed", tmp_path)
    relay = ["chassis.relay", "cases"]
    with replaced_process(platform, "relay-cases", relay, failpoint) as frozen_leader:
        number = people.file_until_answered()
        failpoint.wait()
        # frozen, it would hold the lock as long as its machine responds; the database ends its session, as after a
        # failover
        ledger.query("cases", TERMINATE)
        with running(relay, extra_replica_environment(platform, "relay-cases")) as successor:
            wait_until("another relay has published it", lambda: ledger.unsent("cases") == 0)
            before = positions(ledger, number)
            os.kill(frozen_leader.pid, signal.SIGCONT)
            more = [response.json()["number"] for response in people.file_many(20)]
            wait_until("the rest is published", lambda: ledger.unsent("cases") == 0)
            kill(successor)
        last = people.file_until_answered()
        wait_until("the first leads again", lambda: ledger.unsent("cases") == 0)
        assert positions(ledger, number) == before
    ledger.require_one_effect_each({number, last, *more})


@pytest.mark.long
def test_a_relay_reconnects_to_a_broker_that_does_not_respond(platform):
    """The machine accepts its connection, but nobody responds."""
    with socket.create_server(("127.0.0.1", 0)) as silent, stopped(platform, "relay-cases"):
        uri = f"amqp://somebody:secret@127.0.0.1:{silent.getsockname()[1]}/%2F"
        with running(["chassis.relay", "cases"], extra_replica_environment(platform, "relay-cases"), AMQP_URI=uri):
            silent.settimeout(SLOW)
            calls = [silent.accept()[0] for _ in range(2)]
            for call in calls:
                call.close()


TERMINATE = """
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE application_name = 'onehall-relay' AND datname = current_database()
"""
