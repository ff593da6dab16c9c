"""Reads from RabbitMQ's management API which queues and bindings exist, and how many messages wait in each queue."""

from __future__ import annotations

import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

import httpx2
import pika

from chassis.messaging import management_api
from chassis.relay.stuck_queues import StuckQueueDetector

_TIMEOUT_SECONDS = 5.0
_RUNNING = "running"
# without the plugin's own statistics, which cost the most and arrive even later
_TOTALS = {"disable_stats": "true", "enable_queue_totals": "true"}
_CONSUMERS = {"columns": "name,consumers"}


@dataclass(frozen=True, slots=True)
class Depth:
    """How many messages a queue has: `ready` ones were not delivered yet, and `unacked` ones were delivered but not
    acknowledged."""

    ready: int
    unacked: int


@dataclass(frozen=True, slots=True)
class BrokerState:
    """What the broker's management plugin has reported about all queues at one moment.

    `queues`, their `arguments` and `bindings` (source, queue, routing key) are up to date. The numbers of messages are
    the last ones that each quorum queue has reported, which it does every 5 s. Both numbers of a queue are from the
    same moment. A queue that has just started reports 0 at first. For a queue without a leader, or without a majority
    of its replicas, nothing is known (None).

    `stuck` are queues that do not come up, although their nodes run. Their files are damaged.
    """

    queues: dict[str, Depth | None]
    arguments: dict[str, dict[str, Any]]
    bindings: frozenset[tuple[str, str, str]]
    stuck: frozenset[str] = frozenset()


class Management:
    """Reads the state of all queues from the broker's management plugin. `url` is `http[s]://user:password@host:port`.
    The methods raise `httpx2.HTTPError`."""

    def __init__(self, url: str, amqp_uri: str) -> None:
        self._vhost = quote(pika.URLParameters(amqp_uri).virtual_host, safe="")
        self._client = management_api.client(url, _TIMEOUT_SECONDS)
        self._stuck = StuckQueueDetector()
        self._readers: dict[tuple[str, int], int | None] = {}

    def poll(self) -> BrokerState:
        queues = self._get("queues", _TOTALS)
        bindings = self._get("bindings", {"columns": "source,destination,routing_key"})
        # The list of queues may lack those whose leader was on a node that is down (RabbitMQ 3.10). They are not lost:
        # every queue that exists has a binding to the default exchange
        existing = dict.fromkeys(binding["destination"] for binding in bindings if not binding["source"])
        return BrokerState(
            existing | {queue["name"]: _depth(queue) for queue in queues},
            {queue["name"]: queue["arguments"] for queue in queues},
            frozenset((binding["source"], binding["destination"], binding["routing_key"]) for binding in bindings),
            self._stuck.check(queues, time.monotonic()),
        )

    def depths(self) -> dict[str, Depth | None]:
        """Return only the numbers of messages, which costs less than `poll`. A queue that is down may be missing."""
        return {queue["name"]: _depth(queue) for queue in self._get("queues", _TOTALS)}

    def readers(self, queues: Collection[str]) -> dict[str, int | None]:
        """Count the connections that read each queue, or return None for one if the plugin does not say.

        One reader may have several consumers, because it starts another when it renews its token. The list of all
        consumers would show the relay only its own, so a queue with several is asked, whenever their number changes.
        """
        consumers = {queue["name"]: queue.get("consumers") for queue in self._get("queues", _CONSUMERS)}
        known = self._readers
        self._readers = {}
        readers = {}
        for queue in queues:
            count = consumers.get(queue)
            if count is None or count <= 1:
                readers[queue] = count
                continue
            readers[queue] = known.get((queue, count)) or self._count_connections(queue, count)
            self._readers[queue, count] = readers[queue]
        return readers

    def _count_connections(self, queue: str, consumers: int) -> int | None:
        url = f"/api/queues/{self._vhost}/{quote(queue, safe='')}"
        response = self._client.get(url, params={"columns": "consumer_details"}).raise_for_status()
        # if a consumer's channel has just closed, the plugin returns an empty list instead of its details
        channels = [consumer.get("channel_details") for consumer in response.json().get("consumer_details", ())]
        connections = [channel.get("connection_name") for channel in channels if channel]
        return len(set(connections)) if len(connections) == consumers and all(connections) else None

    def alarms(self) -> list[str]:
        """Return the resources of which the broker has too little: `memory` or `disk`."""
        response = self._client.get("/api/health/checks/alarms")
        if response.status_code != httpx2.codes.SERVICE_UNAVAILABLE:
            response.raise_for_status()
        return sorted({str(alarm["resource"]) for alarm in response.json().get("alarms", ())})

    def close(self) -> None:
        self._client.close()

    def _get(self, what: str, parameters: dict[str, str]) -> list[dict[str, Any]]:
        response = self._client.get(f"/api/{what}/{self._vhost}", params=parameters).raise_for_status()
        content: list[dict[str, Any]] = response.json(object_pairs_hook=_merge_duplicate_keys)
        return content


def _merge_duplicate_keys(pairs: Sequence[tuple[str, Any]]) -> dict[str, Any]:
    """Build one JSON object of the plugin's response from its pairs, in which a name may appear twice.

    RabbitMQ 4.0 to 4.2 give two values for the `state` of a quorum queue and for its `online` replicas. One comes from
    the queue's processes, and the other is assumed because their nodes run. The worse value is the true one.
    """
    merged = dict(pairs)
    if len(merged) < len(pairs):
        for name, value in pairs:
            if (name == "state" and value != _RUNNING) or (name == "online" and len(value) < len(merged[name])):
                merged[name] = value
    return merged


def _depth(queue: dict[str, Any]) -> Depth | None:
    if queue.get("state") != _RUNNING:
        return None
    return Depth(queue.get("messages_ready", 0), queue.get("messages_unacknowledged", 0))
