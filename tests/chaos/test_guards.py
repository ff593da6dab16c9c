"""Inbox deduplication, parking and publisher confirms: with them nothing is lost, duplicated or out of order; switched
off, it shows."""

import os
import signal
from contextlib import contextmanager

import pytest

from tests.chaos.support.fault_injected_service import POISONED
from tests.chaos.support.faults import extra_replica_environment, flush_queue_metadata, frozen, replaced_process
from tests.support.servers.command_line import run_command
from tests.support.servers.processes import Failpoint, kill, running, wait_until

pytestmark = pytest.mark.slow

# The inbox: an event that is delivered again has no second effect.


def change_a_rating_and_kill_the_consumer_before_its_ack(platform, people, module, folder, times=1):
    """`cases` enters a changed rating, is killed before it acknowledges, and gets the event again: the changes in the
    history.

    It is a change, because `cases` would not enter the first rating twice even without the inbox.
    """
    number, other = people.file_until_answered(), people.file_until_answered()
    for each in (number, other):
        people.close(each)
        wait_until("the case is rated", lambda each=each: people.rate(each).is_success)
        wait_until("its history says so", lambda each=each: _entries(people, each, "case.rated"))
    failpoint = Failpoint("committed.rating.changed", folder)
    with replaced_process(platform, "cases", module, failpoint) as cases:
        wait_until("the rating is changed", lambda: people.change_rating(number, 4).is_success)
        failpoint.wait()
        kill(cases)
        with running(module, extra_replica_environment(platform, "cases")):
            # the one behind it in the queue: once it is there, the first has been handled again
            wait_until("another rating is changed", lambda: people.change_rating(other, 4).is_success)
            wait_until("the other change is entered", lambda: _changes(people, other))
            # side by side they may end in another order
            wait_until("the first is handled again", lambda: len(_changes(people, number)) >= times)
            return number, len(_changes(people, number))


def _changes(people, number):
    return _entries(people, number, "case.rating-changed")


def _entries(people, number, event):
    return [entry for entry in people.history(number) if entry["event"] == event]


@pytest.mark.long
def test_a_change_whose_consumer_was_killed_before_its_ack_counts_once(platform, people, ledger, tmp_path):
    module = ["services.cases"]
    number, changes = change_a_rating_and_kill_the_consumer_before_its_ack(platform, people, module, tmp_path)
    assert changes == 1
    ledger.require_one_effect_each({number})


@pytest.mark.long
def test_without_the_inbox_a_redelivered_change_counts_twice(platform, people, tmp_path):
    module = ["tests.chaos.support.fault_injected_service", "cases", "without-inbox"]
    _, changes = change_a_rating_and_kill_the_consumer_before_its_ack(platform, people, module, tmp_path, times=2)
    assert changes > 1


# Parking: what follows an event that cannot be handled waits for it.


@contextmanager
def a_poisoned_acceptance(platform, people, ledger, folder, *changes):
    """A case whose acceptance is a dead letter, closed by now, and one beside it that went through."""
    poison = folder / "poisoned"
    poison.write_text("")
    module = ["tests.chaos.support.fault_injected_service", "notify", *changes, "poisoned"]
    with replaced_process(platform, "notify", module, **{POISONED: str(poison)}):
        number, other = people.file_until_answered(), people.file_until_answered()
        poison.write_text(number)
        people.close(number)
        people.close(other)
        wait_until("the poisoned event is a dead letter", lambda: ledger.dead_letters() == 1)
        wait_until("the other case goes on", lambda: "case.approved" in mailed_events(ledger, other))
        yield number, other


def redrive(platform):
    """As an operator does, once the handler is repaired."""
    run_command(platform.environment, "events", "redrive", "--subscriber", "notify", "--type", "case.accepted")


def mailed_events(ledger, number):
    """The events of a case about which the citizen was notified by mail, in the order in which they were written."""
    rows = ledger.query(
        "notify", "SELECT event FROM deliveries WHERE number = %s AND channel = 'mail' ORDER BY created_at", number
    )
    return [event for (event,) in rows if event.startswith("case.")]


@pytest.mark.long
def test_a_poisoned_event_parks_its_case_only_and_a_redrive_brings_all_of_it_in_order(
    platform, people, ledger, tmp_path
):
    with a_poisoned_acceptance(platform, people, ledger, tmp_path) as (number, other):
        wait_until("its successors wait", lambda: _parked(ledger, number) == [3, 4])
        assert mailed_events(ledger, number) == ["case.submitted"]
    redrive(platform)
    ledger.require_one_effect_each({number, other})
    assert mailed_events(ledger, number) == ["case.submitted", "case.accepted", "case.approved"]


def _parked(ledger, number):
    statement = "SELECT sequence FROM inbox_parked WHERE subject = %s ORDER BY sequence"
    return [sequence for (sequence,) in ledger.query("notify", statement, number)]


@pytest.mark.long
def test_without_parking_notifications_are_out_of_order(platform, people, ledger, tmp_path):
    with a_poisoned_acceptance(platform, people, ledger, tmp_path, "without-parking") as (number, _):
        wait_until("its successors are handled", lambda: "case.approved" in mailed_events(ledger, number))
    redrive(platform)
    wait_until("the acceptance is told at last", lambda: "case.accepted" in mailed_events(ledger, number))
    in_order = mailed_events(ledger, number)
    assert in_order.index("case.approved") < in_order.index("case.accepted")


# Publisher confirms: an event is done with when the broker has it, not when it was sent.


def file_and_kill_the_frozen_broker(platform, people, ledger, module, published):
    """A case whose event was on its way to a broker that never read it; once `published`, the broker is killed.

    When this returns, a case filed later has been handled.
    """
    with replaced_process(platform, "relay-cases", module):
        people.file_until_answered()
        wait_until("it leads and publishes", lambda: ledger.unsent("cases") == 0)
        flush_queue_metadata(platform)
        with frozen(platform.pids("broker")):
            number = people.file_until_answered()
            published()
            os.kill(platform.pids("broker")[0], signal.SIGKILL)
        platform.start("broker")
        later = people.file_until_answered()
        wait_until("what comes later is handled", lambda: not ledger.lost("notify", {later}))
    return number, later


@pytest.mark.long
def test_an_event_unconfirmed_when_the_broker_died_is_published_again(platform, people, ledger):
    relay = ["chassis.relay", "cases"]
    cases = file_and_kill_the_frozen_broker(platform, people, ledger, relay, published=lambda: None)
    ledger.require_one_effect_each(cases)


@pytest.mark.long
def test_without_publisher_confirms_an_event_is_lost_when_the_broker_dies(platform, people, ledger):
    def published():
        wait_until("the relay is done with it", lambda: ledger.unsent("cases") == 0)

    relay = ["tests.chaos.support.relay_without_confirms", "cases"]
    number, _ = file_and_kill_the_frozen_broker(platform, people, ledger, relay, published)
    wait_until("all is quiet", ledger.is_quiet)
    assert ledger.lost("notify", {number}) == {number}
