"""The topology agrees with the code: who publishes, who subscribes, and which processes there are."""

import json
import subprocess
import sys
from functools import cache

import pytest

from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import EVENTS
from tests.support.repository import ROOT

GOLDEN = ROOT / "tests/contract/golden"

# Importing a service class loads Nameko, which must not meet the threads of other tests. So another process does it.
LIST_HANDLERS = """
import importlib, inspect, json, sys
module = importlib.import_module(f"services.{sys.argv[1]}.service")
service = next(c for _, c in inspect.getmembers(module, inspect.isclass) if getattr(c, "name", None) == sys.argv[1])
types = {}
for _, method in inspect.getmembers(service, callable):
    for entrypoint in getattr(method, "nameko_entrypoints", ()):
        for name in getattr(entrypoint, "types", ()):
            assert name not in types, f"two methods for {name}"
            types[name] = entrypoint.at_once
print(json.dumps(types))
"""


@cache
def handled_types(service: str) -> dict[str, bool]:
    """Return the types of events that a service handles. Each is mapped to whether it is handled at once, and not in a
    batch."""
    command = [sys.executable, "-W", "ignore", "-c", LIST_HANDLERS, service]
    return json.loads(subprocess.run(command, capture_output=True, check=True).stdout)


@pytest.mark.slow
@pytest.mark.parametrize("service", topology.SERVICES)
def test_a_service_handles_only_event_types_that_it_subscribes_to(service):
    sources = topology.SUBSCRIPTIONS.get(service, ())
    subscribed = {event.type for source in sources for event in topology.heard_by(service, source)}
    handled = handled_types(service)
    assert set(handled) - {"*"} <= subscribed


@pytest.mark.parametrize("service", ["cases", "rating"])
@pytest.mark.slow
def test_events_that_share_a_transaction_lock_the_case_that_is_their_subject(service):
    """Events are handled in the order of their subjects. If their handlers locked cases in another order, two
    transactions could deadlock."""
    for name, is_at_once in handled_types(service).items():
        if name != "*" and not is_at_once:
            event = Envelope.from_json((GOLDEN / f"{name}.json").read_text())
            assert event.subject == event.data.number, name


@pytest.mark.slow
def test_an_account_is_forgotten_in_a_transaction_of_its_own():
    """Forgetting an account locks the person's digest. Transactions that have just added a message may be waiting for
    it."""
    assert handled_types("notify")["account.closed"]


@pytest.mark.slow
def test_a_service_handles_some_event_of_each_source_that_it_subscribes_to():
    for service, sources in topology.SUBSCRIPTIONS.items():
        handled = set(handled_types(service))
        for source in sources:
            assert handled & {event.type for event in topology.heard_by(service, source)}, f"{service} ignores {source}"


def test_every_event_reaches_a_subscriber():
    subscribed = {
        pattern
        for source in topology.sources()
        for queue in topology.service_queues(source)
        for pattern in queue.patterns
    }
    assert {f"{event.type}.#" for event in EVENTS} <= subscribed


def test_a_retry_comes_back_to_its_own_queue_only():
    for source in topology.sources():
        for queue in topology.service_queues(source):
            arguments = queue.retry_arguments(topology.RETRY_DELAYS[0])
            assert arguments["x-dead-letter-exchange"] == queue.back
            assert arguments["x-dead-letter-routing-key"] == queue.name


@pytest.mark.parametrize("neighbour", [1, 2, 10, 80, 100, 1000, 1080])
def test_platforms_on_neighbouring_ports_do_not_collide(neighbour):
    slots = {*range(9), *(process.slot for process in topology.processes())}
    here = {topology.port(8000, slot) for slot in slots}
    there = {topology.port(8000 + neighbour, slot) for slot in slots}
    assert not here & there
