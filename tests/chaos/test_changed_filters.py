"""A department changes its filter while people file and the relay is killed: each event obeys one of its filters."""

from collections import defaultdict

import pytest

from onehall.contracts import filters, topology
from tests.chaos.support.faults import await_all, replaced_process
from tests.chaos.support.load import under_load
from tests.chaos.support.subscribers import listening
from tests.support.factories.demo_users import department as client_of
from tests.support.servers.processes import Failpoint, wait_until

pytestmark = pytest.mark.long

DEPARTMENT, NAME = "civil-affairs", "changed"
PATH = f"/api/v1/subscriptions/{NAME}"


def test_a_filter_changed_while_the_relay_is_killed_leaves_no_gap_and_no_duplicate(platform, people, ledger, tmp_path):
    failpoint = Failpoint("filter.bound", tmp_path)
    with client_of(platform, DEPARTMENT) as department:
        payload = {"name": NAME, "filter": {"types": ["case.submitted"]}}
        department.post("/api/v1/subscriptions", json=payload).raise_for_status()
        wait_until("it is active", lambda: department.get(PATH).json()["status"] == "active")
        with listening(platform, DEPARTMENT, tmp_path, NAME) as heard:
            with under_load(people) as load:
                with replaced_process(platform, "relay-cases", ["chassis.relay", "cases"], failpoint):
                    change(department, "case.accepted", "case.closed")
                    failpoint.wait()
                    load.wait_for_more(5)
                    # nobody makes this one before the next relay
                    change(department, "case.submitted", "case.closed")
                    load.wait_for_more(5)
                await_all(platform)
                load.wait_for_more(5)
                change(department, "case.approved")
                load.wait_for_more(5)
            ledger.require_one_effect_each(load.cases)
            expected = expected_ids(ledger, load.cases)
            wait_until("all is heard, once and in order", lambda: by_case(heard(), load.cases) == expected)
        department.delete(PATH).raise_for_status()


def change(department, *types):
    department.patch(PATH, json={"filter": {"types": types}}).raise_for_status()


def expected_ids(ledger, cases):
    """The ids of the events of these cases that obey the filter at their position in the history, by case."""
    queue = topology.subscription_queue(DEPARTMENT, NAME).name
    previous = ledger.query("cases", "SELECT until, patterns FROM former_filters WHERE queue = %s ORDER BY id", queue)
    ((newest,),) = ledger.query("cases", "SELECT patterns FROM subscriptions WHERE name = %s", NAME)
    assert len(previous) == 3
    ids = defaultdict(list)
    statement = "SELECT position, subject, event_id::text, routing_key FROM outbox WHERE subject = ANY(%s) ORDER BY id"
    for position, subject, event_id, routing_key in ledger.query("cases", statement, list(cases)):
        patterns = next((patterns for until, patterns in previous if position <= until), newest)
        if filters.matches(patterns, routing_key):
            ids[subject].append(event_id)
    return ids


def by_case(events, cases):
    ids = defaultdict(list)
    for event in events:
        if event["subject"] in cases:
            ids[event["subject"]].append(event["id"])
    return ids
