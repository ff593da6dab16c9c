"""Which queues of webhooks are read, and which are left out for a while."""

from __future__ import annotations

import asyncio
import time
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest
from aiormq.exceptions import ConnectionInternalError

from chassis.webhooks import queue_consumer
from chassis.webhooks.queue_consumer import WebhookConsumer
from onehall.contracts.topology import DAMAGED_SECONDS

WHOLE, DAMAGED = ("dept.a.whole", "1"), ("dept.a.damaged", "2")


class Connection:
    """A connection to a broker that cannot open the queues in `damaged`."""

    def __init__(self, damaged: set[str]) -> None:
        self._damaged = damaged

    async def channel(self, **_: Any) -> Any:
        underlay = AsyncMock(return_value=Mock())
        return Mock(set_qos=AsyncMock(), get_underlay_channel=underlay, get_queue=self._get_queue, close=AsyncMock())

    async def _get_queue(self, name: str, **_: Any) -> Any:
        return Mock(consume=AsyncMock(side_effect=ConnectionInternalError("") if name in self._damaged else None))


def test_the_other_queues_are_read_without_a_damaged_one(monkeypatch: pytest.MonkeyPatch) -> None:
    damaged = {DAMAGED[0]}
    connection: Any = Connection(damaged)
    reading = WebhookConsumer("", Mock())
    reading.follow({WHOLE, DAMAGED})
    with pytest.raises(ConnectionInternalError):
        asyncio.run(reading._sync(connection))
    asyncio.run(reading._sync(connection))
    assert reading._channels.keys() == {WHOLE}
    # it has been replaced, and enough time has passed
    damaged.clear()
    now = time.monotonic()
    monkeypatch.setattr(queue_consumer.time, "monotonic", lambda: now + DAMAGED_SECONDS)
    asyncio.run(reading._sync(connection))
    assert reading._channels.keys() == {WHOLE, DAMAGED}
