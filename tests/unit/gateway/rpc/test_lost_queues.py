"""The RPC queues after their broker node was lost, with a fake RabbitMQ cluster.

The fake behaves as versions 4.0 and 4.3 did in a cluster of three when a queue's node was killed: declaring the queue
takes a minute and fails, and deleting it works at once.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
from pika.exceptions import ChannelClosedByBroker

from gateway.rpc import service_queues
from onehall.contracts.broker_accounts import rpc_queue
from onehall.contracts.topology import SERVICES


class Cluster:
    """A fake message broker, of which one node was lost. `lost` are the queues on this node, `bound` are those that get
    calls, and `filled` are those in which calls wait."""

    def __init__(self, *lost: str, is_only_slow: bool = False) -> None:
        self.lost = set(lost)
        self.is_only_slow = is_only_slow
        self.filled: set[str] = set()
        self.bound: dict[str, str] = {}
        self.deleted: list[str] = []

    async def open_channel(self) -> Channel:
        return Channel(self)


class Channel:
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._is_stuck = False

    async def request(self, method: str, *args: Any, **kwargs: Any) -> None:
        await getattr(self, method)(*args, **kwargs)

    async def queue_declare(self, name: str, durable: bool) -> None:
        assert not self._is_stuck
        if name in self._cluster.lost:
            self._is_stuck = True
            await asyncio.sleep(60)

    async def queue_delete(self, name: str, if_unused: bool, if_empty: bool) -> None:
        assert not self._is_stuck
        self._cluster.lost.discard(name)
        if (self._cluster.is_only_slow and if_unused) or (name in self._cluster.filled and if_empty):
            self._is_stuck = True
            raise ChannelClosedByBroker(406, "in use")
        self._cluster.deleted.append(name)

    async def queue_bind(self, name: str, exchange: str, pattern: str) -> None:
        self._cluster.bound[name] = pattern

    def close(self) -> None:
        pass


@pytest.fixture(autouse=True)
def short_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(service_queues, "LOST_SECONDS", 0.05)


def declare(cluster: Any) -> None:
    asyncio.run(service_queues.declare_services(cluster))


@pytest.mark.parametrize("lost", [(), ("cases",), SERVICES], ids=["none", "one", "all"])
def test_lost_rpc_queues_are_redeclared(lost: tuple[str, ...]) -> None:
    cluster = Cluster(*map(rpc_queue, lost))
    declare(cluster)
    assert cluster.bound == {rpc_queue(service): f"{service}.*" for service in SERVICES}


def test_calls_for_a_service_that_starts_again_are_not_lost() -> None:
    cluster = Cluster(rpc_queue("cases"))
    cluster.filled = {rpc_queue("cases")}
    declare(cluster)
    assert rpc_queue("cases") in cluster.bound
    assert cluster.deleted == []


def test_queue_with_a_consumer_is_never_deleted() -> None:
    """The broker was only slow, or another gateway has already declared the queue again."""
    cluster = Cluster(rpc_queue("cases"), is_only_slow=True)
    declare(cluster)
    assert rpc_queue("cases") in cluster.bound
    assert cluster.deleted == []
