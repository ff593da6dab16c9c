"""A RabbitMQ cluster of three loses a node, then is partitioned: what a relay marked as confirmed is there in the
end."""

import os
import threading
import uuid
from contextlib import ExitStack, closing

import httpx2
import pika
import psycopg2
import pytest

from chassis.db.database import Database
from chassis.messaging import outbox
from chassis.relay.management_api import Management
from onehall.contracts import topology
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import CaseClosed, CaseSubmitted
from tests.chaos.support.cluster import AMQP, MANAGEMENT, SIZE, START_SECONDS, balanced, cluster
from tests.support.servers.processes import running, wait_until

QUEUE = topology.service_queue("rating", "cases").name
UNREPLICATED = "unreplicated"


def select(url, statement, cases):
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute(statement, (cases,))
        return cursor.fetchall()


class Publishing:
    """Cases filed and closed without pause, straight into the outbox."""

    def __init__(self, url):
        self._url = url
        self._database = Database(url)
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._run)
        self.cases = []

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self.end()

    def end(self):
        self._ended.set()
        self._thread.join()
        self._database.dispose()

    def _run(self):
        while not self._ended.wait(0.02):
            number = uuid.uuid4().hex
            concerns = (number, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")
            for sequence, event in enumerate((CaseSubmitted(*concerns), CaseClosed(*concerns, "approved")), 1):
                with self._database.transaction() as session:
                    outbox.add(session, event, sequence=sequence, actor=SYSTEM)
            self.cases.append(number)

    def confirmed(self):
        statement = "SELECT count(*) FROM outbox WHERE position IS NOT NULL AND subject = ANY(%s)"
        return select(self._url, statement, self.cases)[0][0]

    def wait_for_more(self, count):
        """Return when so many further events are confirmed."""
        target = self.confirmed() + count
        wait_until(f"{count} more events are confirmed", lambda: self.confirmed() >= target)


@pytest.mark.long
@pytest.mark.skipif(os.getuid() != 0, reason="only root may make network namespaces")
def test_a_killed_node_and_a_network_partition_lose_no_confirmed_event(servers, tmp_path):
    with ExitStack() as stack:
        nodes = stack.enter_context(cluster(tmp_path))
        broker = stack.enter_context(balanced(nodes, AMQP))
        management = f"http://{stack.enter_context(balanced(nodes, MANAGEMENT))}"
        urls = {"AMQP_URI": f"amqp://{broker}/%2F", "ONEHALL_BROKER_MANAGEMENT_URL": management}
        for module in (["chassis.relay", "cases"], ["services.rating"]):
            stack.enter_context(running(module, servers.environment | urls))
        publishing = stack.enter_context(Publishing(servers.environment["ONEHALL_CASES_DATABASE_URL"]))
        publishing.wait_for_more(20)
        wait_until("every node keeps the queue", lambda: len(queue(management).get("members", ())) == SIZE)
        declare_unreplicated(urls["AMQP_URI"])

        # the first is the one that the balancer has sent the relay to, and leads its queues
        nodes[0].kill()
        publishing.wait_for_more(50)
        with closing(Management(management, urls["AMQP_URI"])) as api:
            # a relay that took it for lost would raise an alert and replay the history at each check
            assert api.poll().queues[UNREPLICATED] is None
        nodes[0].start()
        wait_until("it is back in the cluster", nodes[0].accepts, START_SECONDS)

        nodes[1].cut()
        wait_until("the minority refuses", lambda: not nodes[1].accepts())
        publishing.wait_for_more(50)
        nodes[1].reconnect()
        wait_until("it is back in the cluster", nodes[1].accepts)
        publishing.wait_for_more(50)

        publishing.end()
        wait_until("all is confirmed", lambda: publishing.confirmed() == 2 * len(publishing.cases))
        rating = servers.environment["ONEHALL_RATING_DATABASE_URL"]
        wait_until("all is handled", lambda: handled(rating, publishing.cases) == 2 * len(publishing.cases))
        invited = select(rating, "SELECT subject FROM outbox WHERE subject = ANY(%s)", publishing.cases)
        assert sorted(invited) == sorted((case,) for case in publishing.cases), "one invitation for each case"
        wait_until("nothing waits and nothing is in hand", lambda: queue(management).get("messages") == 0)


def declare_unreplicated(uri):
    """Declare a queue with one replica, on the first node. It gets no other leader while that node is down."""
    with closing(pika.BlockingConnection(pika.URLParameters(uri))) as connection:
        arguments = {"x-queue-type": "quorum", "x-quorum-initial-group-size": 1}
        connection.channel().queue_declare(UNREPLICATED, durable=True, arguments=arguments)


def handled(url, cases):
    """How many events of these cases have had their effect, each case in order."""
    statement = "SELECT coalesce(sum(sequence), 0) FROM inbox_cursor WHERE source = 'cases' AND subject = ANY(%s)"
    return select(url, statement, cases)[0][0]


def queue(management):
    """What the cluster reports about the service's queue; nothing as long as it is not there."""
    queues = httpx2.get(f"{management}/api/queues").raise_for_status().json()
    return next((found for found in queues if found["name"] == QUEUE), {})
