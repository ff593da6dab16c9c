"""`onehall events replay` and `list-replays` over a real database."""

import json
from functools import partial

import pytest

from onehall.contracts import topology
from tests.support.messaging.subscriptions import Subscription
from tests.support.servers.command_line import call_command, read_json_lines, read_table
from tests.support.servers.processes import running, wait_until

RELAY = ["chassis.relay", "cases"]


@pytest.fixture
def subscription(cases_database, amqp_uri):
    subscription = Subscription(cases_database, amqp_uri)
    yield subscription
    subscription.close()


@pytest.fixture
def run(servers):
    """A function that runs `onehall events`, and returns its exit code, output and errors."""
    return partial(call_command, servers.environment, "events")


@pytest.mark.slow
def test_a_range_is_replayed_to_a_subscriber_and_listed_until_done(servers, subscription, run):
    with running(RELAY, servers.environment):
        subscription.go_live()
        filed = subscription.file(6)
        wait_until("all is heard", lambda: subscription.take() == filed)
    first, last = subscription.positions()[2], subscription.positions()[3]
    code, out, _ = run("replay", "--subscriber", subscription.queue.name, "--from", str(first), "--until", str(last))
    assert code == 0
    queue = subscription.queue.name
    replay = json.loads(out)["id"]
    assert json.loads(out) == {"queue": queue, "from": first, "until": last, "id": replay}
    [listed] = [row for row in read_json_lines(run("list-replays")[1]) if row["id"] == replay]
    expected = {"source": "cases", "queue": queue, "kind": "again", "position": first - 1, "until": last}
    assert listed.items() >= expected.items()
    [row] = [row for row in read_table(run("list-replays", is_terminal=True)[1]) if row["ID"] == replay]
    assert (row["QUEUE"], row["UNTIL"]) == (subscription.queue.name, str(last))
    with running(RELAY, servers.environment):
        wait_until("they are heard again", lambda: subscription.take() == filed + filed[2:4])
        wait_until("it is listed no more", lambda: replay not in run("list-replays")[1])


def test_a_service_name_selects_all_its_queues(servers, subscription, run):
    with running(RELAY, servers.environment):
        subscription.file(1)
        wait_until("there is history", subscription.positions)
    out = run("replay", "--subscriber", "rating")[1]
    assert [row["queue"] for row in read_json_lines(out)] == [topology.service_queue("rating", "cases").name]


@pytest.mark.slow
def test_a_source_without_events_in_the_range_does_not_block_the_others(servers, subscription, run):
    with running(RELAY, servers.environment):
        subscription.file(1)
        wait_until("there is history", subscription.positions)
    code, out, err = run("replay", "--subscriber", "notify", "--from", str(subscription.positions()[-1]))
    assert (code, err) == (0, "")
    assert topology.service_queue("notify", "cases").name in [row["queue"] for row in read_json_lines(out)]


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("--subscriber", "nobody"), "no subscriber nobody"),
        (("--subscriber", "notfy.cases"), "no subscriber notfy.cases; did you mean notify.cases?"),
        (("--subscriber", "rating", "--from", "yesterday"), "yesterday is not a position, a time"),
        (
            ("--subscriber", "rating", "--from", "999999999"),
            "there are no events in this range: the history of identity ends at position ",
        ),
    ],
)
def test_an_impossible_replay_exits_with_the_reason(run, arguments, reason):
    code, _, err = run("replay", *arguments)
    assert code == 2
    assert reason in err
