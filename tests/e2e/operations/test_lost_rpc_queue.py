"""The RPC queue of a service is deleted while all services work."""

from contextlib import closing

import pika

from cli.local.platform import Platform
from onehall.contracts.broker_accounts import rpc_queue
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until


def test_a_deleted_rpc_queue_is_redeclared(platform: Platform, people: People) -> None:
    citizen = people.sign_in("citizen")
    citizen.get("/api/v1/inbox").raise_for_status()
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        connection.channel().queue_delete(rpc_queue("notify"))

    wait_until("calls are answered again", lambda: citizen.get("/api/v1/inbox").status_code == 200)
