"""Declares the queues in which calls wait for the services.

They are classic queues. A quorum queue would write each call to the disks of several nodes, although a call is useless
as soon as its caller has stopped waiting: an RPC took 12 ms instead of 4 (three nodes of RabbitMQ 4.3 on two shared
cores). The disadvantage is that a classic queue is lost with its node, and must then be created again on another one.
"""

from __future__ import annotations

import asyncio
import logging

from pika.exceptions import ChannelClosedByBroker
from pika.spec import NOT_FOUND, PRECONDITION_FAILED

from gateway.rpc.amqp import Channel, Connection
from onehall.contracts.broker_accounts import RPC_EXCHANGE, rpc_queue
from onehall.contracts.topology import SERVICES

LOST_SECONDS = 2.0
"""How many seconds declaring a queue may take. RabbitMQ 4 finds a queue at once, unless it was on a node that is lost:
then it looks for a minute."""

log = logging.getLogger(__name__)


async def declare_services(connection: Connection) -> None:
    """Declare the queue of each service, in the same way as Nameko does. The services cannot always do this themselves,
    since the broker may not allow them to declare anything."""
    await asyncio.gather(*(_declare(connection, service) for service in SERVICES))


async def _declare(connection: Connection, service: str) -> None:
    try:
        async with asyncio.timeout(LOST_SECONDS):
            await _declare_on(await connection.open_channel(), service)
    except TimeoutError:
        # if the broker is only slow, the queue may still have calls for a service that is restarting
        await _replace(connection, service, if_empty=True)
    except ChannelClosedByBroker as error:
        if error.reply_code != NOT_FOUND:
            raise
        await _replace(connection, service, if_empty=False)


async def _replace(connection: Connection, service: str, *, if_empty: bool) -> None:
    # use another channel: the broker has closed the first one, or is still looking for the queue there
    channel = await connection.open_channel()
    name = rpc_queue(service)
    try:
        await channel.request("queue_delete", name, if_unused=True, if_empty=if_empty)
        log.warning("the queue %s was lost with its node, and is created again", name)
    except ChannelClosedByBroker as error:
        if error.reply_code != PRECONDITION_FAILED:
            raise
        # the queue is in use: the broker is only slow, or another gateway has already created the queue again
        channel = await connection.open_channel()
    await _declare_on(channel, service)


async def _declare_on(channel: Channel, service: str) -> None:
    name = rpc_queue(service)
    await channel.request("queue_declare", name, durable=True)
    await channel.request("queue_bind", name, RPC_EXCHANGE, f"{service}.*")
    channel.close()
