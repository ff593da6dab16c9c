"""Listens at the broker for changes of cases, as long as somebody has a case open.

Each process has a queue of its own, which ends with its connection. A full queue drops messages. So a slow or dead
gateway cannot delay the sending of events, or the departments that get them.
"""

from __future__ import annotations

import asyncio
import json
import logging
import uuid
from contextlib import suppress
from typing import Final, Protocol

from gateway.rpc.amqp import FAILURES, Channel
from gateway.rpc.calls import ConnectionLost
from gateway.web.live_updates.listeners import Listeners
from onehall.contracts import topology
from onehall.contracts.encounters import tells_opinion

FIRST_BACKOFF, MAX_BACKOFF = 1.0, 60.0
IDLE_SECONDS: Final = 60.0
"""How long the queue is kept after the last page of a case was closed. Another page may soon be opened."""

_FAILURES = (ConnectionLost, *FAILURES)

log = logging.getLogger(__name__)


class Channels(Protocol):
    """Something that can open channels at the broker. In the gateway, this is `gateway.rpc.Rpc`."""

    async def open_channel(self) -> Channel: ...


async def consume_forever(channels: Channels, listeners: Listeners) -> None:
    """Receive changes of cases from the broker whenever somebody has a case open, until this task is cancelled. If the
    broker is down or does not allow it, people have to reload their pages themselves."""
    pause = FIRST_BACKOFF
    while True:
        await listeners.any_connected.wait()
        try:
            await _consume(channels, listeners)
            pause = FIRST_BACKOFF
        except _FAILURES as error:
            level = logging.WARNING if pause == FIRST_BACKOFF else logging.DEBUG
            log.log(
                level, "open pages do not show changes of cases until somebody reloads them: %s", type(error).__name__
            )
            await asyncio.sleep(pause)
            pause = min(pause * 2, MAX_BACKOFF)


async def _consume(channels: Channels, listeners: Listeners) -> None:
    """Receive changes of cases until nobody has had a page open for a while, or until the connection to the broker is
    lost."""
    channel = await channels.open_channel()
    queue = f"{topology.NEWS_PREFIX}{uuid.uuid4()}"
    await channel.request("queue_declare", queue, exclusive=True, auto_delete=True, arguments=topology.NEWS_ARGUMENTS)
    await channel.request("queue_bind", queue, topology.exchange(topology.SUBSCRIBABLE), topology.NEWS_PATTERN)
    await channel.consume(queue, lambda _, body: dispatch(listeners, body))
    # the queue does not have earlier changes, so all pages must ask for their cases
    listeners.resync()
    while len(listeners) and not channel.closed.is_set():
        with suppress(TimeoutError):
            async with asyncio.timeout(IDLE_SECONDS):
                await channel.closed.wait()
    channel.close()


def dispatch(listeners: Listeners, body: bytes) -> None:
    """Pass an event (`contracts.envelope`) on to the pages of its case. Only its case, its type and its `sequence` are
    read."""
    try:
        event = json.loads(body)
        listeners.notify(event["subject"], int(event["sequence"]), is_opinion=tells_opinion(event["type"]))
    except ValueError, KeyError, TypeError:
        log.warning("an event of `cases` cannot be read, so open pages do not show this change")
