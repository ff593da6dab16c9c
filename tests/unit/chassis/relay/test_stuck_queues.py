"""Which queues count as stuck: those that do not come up, although their nodes run. And which of them are deleted."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import httpx2
import pytest
from pika.exceptions import AMQPConnectionError

from chassis.observability import statusz
from chassis.relay.management_api import BrokerState, Depth, Management
from chassis.relay.stuck_queues import BLIND_SECONDS, STUCK_SECONDS, StuckQueueDetector
from chassis.relay.topology_repair import QueueMonitor
from onehall.contracts import topology


def queue(name: str, *online: str, members: tuple[str, ...] = ("a",)) -> dict[str, Any]:
    return {"name": name, "members": members, "online": online}


def seen_twice(*queues: dict[str, Any]) -> set[str]:
    stuck = StuckQueueDetector()
    assert not stuck.check(queues, 0), "it may only be starting"
    assert not stuck.check(queues, STUCK_SECONDS - 1)
    return set(stuck.check(queues, STUCK_SECONDS))


def test_a_queue_that_stays_down_beside_others_is_stuck() -> None:
    assert seen_twice(queue("notify.cases"), queue("rating.cases", "a")) == {"notify.cases"}


def test_queues_are_not_stuck_if_none_is_up_on_their_node() -> None:
    assert not seen_twice(queue("notify.cases"), queue("rating.cases"), {"name": "rpc-cases", "state": "stopped"})


def test_queues_wait_for_a_node_that_is_gone() -> None:
    three = ("a", "b", "c")
    assert not seen_twice(queue("notify.cases", "a", members=three), queue("rating.cases", "a", "b", members=three))
    assert seen_twice(queue("notify.cases", "a", members=three), queue("rating.cases", *three, members=three)) == {
        "notify.cases"
    }


def test_while_other_queues_come_up_none_is_stuck() -> None:
    stuck = StuckQueueDetector()
    assert not stuck.check([queue("one"), queue("two"), queue("three", "a")], 0)
    assert not stuck.check([queue("one"), queue("two", "a"), queue("three", "a")], STUCK_SECONDS)
    assert stuck.check([queue("one"), queue("two", "a"), queue("three", "a")], 2 * STUCK_SECONDS) == {"one"}


def test_a_queue_that_was_down_before_another_relay_led_may_only_be_starting_again() -> None:
    stuck, queues = StuckQueueDetector(), [queue("one"), queue("two", "a")]
    assert not stuck.check(queues, 0)
    again = BLIND_SECONDS + 1
    assert not stuck.check(queues, again)
    assert stuck.check(queues, again + STUCK_SECONDS) == {"one"}


def responding(responses: dict[str, str]) -> Management:
    management = Management("http://broker.example", "amqp://broker.example/%2F")
    transport = httpx2.MockTransport(
        lambda request: httpx2.Response(200, text=responses[request.url.path.split("/")[2]])
    )
    management._client = httpx2.Client(base_url="http://broker.example", transport=transport)
    return management


def test_a_queue_that_is_not_listed_while_its_node_is_down_is_not_lost() -> None:
    """`tests/chaos/test_cluster.py` shows this with a real cluster."""
    bindings = '[{"source": "", "destination": "one", "routing_key": "one"}]'
    assert responding({"queues": "[]", "bindings": bindings}).poll().queues == {"one": None}


def test_a_queue_without_a_process_is_down_though_rabbitmq_4_0_also_calls_it_running() -> None:
    """This is what RabbitMQ 4.0.5 returns."""
    responses = {
        "queues": """[
            {"arguments": {}, "members": ["a"], "messages_ready": 0, "messages_unacknowledged": 0, "name": "one",
                "online": [], "online": ["a"], "state": "down", "state": "running"},
            {"arguments": {}, "members": ["a"], "messages_ready": 5, "messages_unacknowledged": 0, "name": "two",
                "online": ["a"], "state": "running"}
        ]""",
        "bindings": "[]",
    }
    management = responding(responses)
    management._stuck = Mock(check=lambda queues, _: seen_twice(*queues))
    seen = management.poll()
    assert seen.queues == {"one": None, "two": Depth(5, 0)}
    assert seen.stuck == {"one"}


QUEUE = topology.service_queue("notify", "cases")


@pytest.mark.parametrize(
    ("stuck", "dropped", "deleted"),
    [
        (QUEUE.name, 7, [QUEUE.name]),
        (QUEUE.retry(QUEUE.retry_delays[0]), 7, [QUEUE.retry(QUEUE.retry_delays[0])]),
        (QUEUE.name, 8, []),
        (QUEUE.dead, 7, []),
    ],
)
def test_stuck_queue_is_deleted_only_if_the_history_can_restore_it(
    stuck: str, dropped: int, deleted: list[str]
) -> None:
    channel, store = Mock(), Mock()
    store.is_registered.return_value, store.handled.return_value, store.dropped.return_value = True, 7, dropped
    store.position_before.return_value = None
    watch = QueueMonitor(channel, store, Mock(), channel.replayer, Mock())
    seen = BrokerState({}, {}, frozenset(), frozenset({stuck}))
    try:
        if deleted:
            with pytest.raises(AMQPConnectionError):
                watch._delete_stuck([QUEUE], (), seen)
        else:
            watch._delete_stuck([QUEUE], (), seen)
    finally:
        statusz.remove_entry("queues")
        statusz.remove_entry("stuck")
    assert [call.args[0] for call in channel.queue_delete.call_args_list] == 2 * deleted
    if deleted:
        # whenever the relay dies, the queue is missing, or it is saved what the queue needs
        done = [call[0] for call in channel.mock_calls]
        assert done == ["queue_delete", "replayer.restore", "queue_declare", "queue_delete"]
        channel.replayer.restore.assert_called_once_with(QUEUE, 7, "lost queue")
