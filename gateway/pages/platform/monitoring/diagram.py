"""The diagram of the Platform page: the parts of the platform, and the connections between them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from chassis.diagnostics import process_status
from chassis.diagnostics.backlogs import SENDER, WEBHOOKS
from chassis.diagnostics.process_status import ProcessStatus
from chassis.observability import counters
from gateway.pages.platform.monitoring.health import Health, Healths, carry, worst
from gateway.pages.platform.monitoring.traffic import Backlog, Traffic
from gateway.rpc.broker import VERSION_ENTRY
from onehall.contracts import topology

GATEWAY: Final = "gateway"
CHANNELS: Final = ("hall", "web", "app", "kiosk", "api")


@dataclass(frozen=True, slots=True)
class Part:
    """`versions` has several while the replicas differ, and none if none responds."""

    name: str
    health: Health
    versions: tuple[str, ...] = ()
    replicas: int = 0


@dataclass(frozen=True, slots=True)
class Connection:
    """What flows between two parts. A rate or a backlog that is not known is None. Requests and calls do not queue, so
    `has_backlog` is false for them."""

    health: Health
    rate: float | None
    backlog: Backlog | None = None
    has_backlog: bool = False


@dataclass(frozen=True, slots=True)
class Channel:
    name: str
    requests: Connection


@dataclass(frozen=True, slots=True)
class Worker:
    """A process that works for a service. A relay has no `deliveries`: its work is the service's `published`."""

    part: Part
    deliveries: Connection | None


@dataclass(frozen=True, slots=True)
class Service:
    part: Part
    database: Health
    workers: tuple[Worker, ...]
    calls: Connection
    consumed: Connection
    published: Connection | None
    has_failing_queue: bool

    @property
    def health(self) -> Health:
        """A service whose database, worker or queue has failed still does a part of its work."""
        if self.has_failing_queue:
            return worst(self.part.health, Health.DEGRADED)
        around = worst(self.database, *(worker.part.health for worker in self.workers))
        return worst(self.part.health, Health.DEGRADED if around == Health.DOWN else around)


@dataclass(frozen=True, slots=True)
class Subscriber:
    queue: str
    health: Health
    events: Connection

    @property
    def name(self) -> str:
        return self.queue.removeprefix(topology.SUBSCRIPTION_PREFIX)

    @property
    def rank(self) -> tuple[int, int]:
        """Sorts the worst health first, and then the longest backlog."""
        return list(Health).index(self.health), -self.events.backlog.waiting if self.events.backlog else 0


@dataclass(frozen=True, slots=True)
class Diagram:
    """`subscribers` has the worst first, and is None if no relay reports their queues. `dead_letters` is None if those
    of any queue are not known."""

    channels: tuple[Channel, ...]
    gateway: Part
    calls: Connection
    direct_calls: float | None
    """The rate of the calls that go over HTTP, past the broker."""
    broker: Part
    services: tuple[Service, ...]
    subscribers: tuple[Subscriber, ...] | None
    subscriptions: Connection
    dead_letters: int | None
    is_first_poll: bool
    """A rate needs two polls, so it is no sign of a fault that none is known yet."""

    @property
    def has_unknown_backlog(self) -> bool:
        connections = [service.published for service in self.services]
        connections += [worker.deliveries for service in self.services for worker in service.workers]
        counted = [connection for connection in connections if connection and connection.has_backlog]
        return self.dead_letters is None or any(connection.backlog is None for connection in counted)

    @property
    def subscribers_health(self) -> Health:
        if self.subscribers is None:
            return Health.UNKNOWN
        health = worst(Health.WELL, *(subscriber.health for subscriber in self.subscribers))
        # one department's fault does not affect the others
        return Health.DEGRADED if health == Health.DOWN else health


class DiagramBuilder:
    def __init__(self, statuses: Sequence[ProcessStatus], healths: Healths, traffic: Traffic) -> None:
        self._responses = [status.status for status in statuses if status.status]
        self._healths = healths
        self._traffic = traffic

    def build(self) -> Diagram:
        gateway = self._process(GATEWAY)
        broker = self._healths.broker()
        reported = {response[VERSION_ENTRY] for response in self._responses if response.get(VERSION_ENTRY)}
        subscribers = self._subscribers()
        subscriptions = self._subscription(*self._traffic.list_subscriptions())
        if subscribers is None:
            subscriptions = Connection(worst(subscriptions.health, Health.UNKNOWN), None, has_backlog=True)
        return Diagram(
            channels=tuple(self._channel(name) for name in CHANNELS),
            gateway=gateway,
            calls=Connection(self._healths.link(GATEWAY), self._call_rate("rpc", *topology.SERVICES)),
            direct_calls=self._call_rate("rpc_http", *topology.SERVICES),
            broker=Part("broker", broker, () if broker == Health.DOWN else tuple(sorted(reported))),
            services=tuple(self._service(name) for name in topology.SERVICES),
            subscribers=subscribers,
            subscriptions=subscriptions,
            dead_letters=self._count_dead_letters(),
            is_first_poll=self._traffic.is_first_poll,
        )

    def _process(self, name: str) -> Part:
        replicas = [response for response in self._responses if response["process"] == name]
        versions = {str(replica["version"]) for replica in replicas if "version" in replica}
        return Part(name, self._healths.process(name), tuple(sorted(versions)), len(replicas))

    def _channel(self, name: str) -> Channel:
        rate = self._traffic.rate(GATEWAY, f"requests.{name}")
        return Channel(name, Connection(carry(self._healths.process(GATEWAY)), rate))

    def _call_rate(self, transport: str, *services: str) -> float | None:
        return self._traffic.rate(GATEWAY, *(f"{transport}.{service}" for service in services))

    def _service(self, name: str) -> Service:
        relay = f"relay-{name}"
        queues = [topology.service_queue(name, source).name for source in topology.SUBSCRIPTIONS[name]]
        consumed = self._queue(self._healths.link(name), self._traffic.rate(name, counters.EVENTS), *queues)
        published = self._queue(self._healths.link(relay), self._traffic.rate(relay, counters.PUBLISHED), relay)
        workers = [process.name for process in process_status.expected() if process.name.endswith(f"-{name}")]
        call_rate = self._traffic.rate(GATEWAY, f"rpc.{name}", f"rpc_http.{name}")
        return Service(
            part=self._process(name),
            database=self._healths.database(name),
            workers=tuple(self._worker(worker) for worker in workers),
            calls=Connection(carry(self._healths.process(name)), call_rate),
            consumed=consumed,
            published=published if name in topology.publishers() else None,
            has_failing_queue=self._healths.is_queue_failing(*queues),
        )

    def _worker(self, name: str) -> Worker:
        part = self._process(name)
        if name.startswith("relay-"):
            return Worker(part, None)
        rate = self._traffic.rate(name, counters.DELIVERED)
        if name in (SENDER, WEBHOOKS):
            return Worker(self._with_providers(part), self._queue(carry(part.health), rate, name))
        return Worker(part, Connection(carry(part.health), rate))

    def _with_providers(self, part: Part) -> Part:
        if part.name == SENDER and self._healths.is_provider_failing():
            return replace(part, health=worst(part.health, Health.DEGRADED))
        return part

    def _queue(self, health: Health, rate: float | None, *names: str) -> Connection:
        return Connection(health, rate, self._traffic.backlog(*names), has_backlog=True)

    def _subscribers(self) -> tuple[Subscriber, ...] | None:
        # the relay reports all its queues together, so its own tell whether it reports any
        own = [queue.name for queue in topology.service_queues(topology.SUBSCRIBABLE)]
        if self._traffic.backlog(*own) is None:
            return None
        subscribers = [self._subscriber(queue) for queue in self._traffic.list_subscriptions()]
        return tuple(sorted(subscribers, key=lambda subscriber: subscriber.rank))

    def _subscriber(self, queue: str) -> Subscriber:
        events = self._subscription(queue)
        if self._healths.is_queue_failing(queue):
            return Subscriber(queue, Health.DOWN, events)
        if events.backlog is None or events.health != Health.WELL:
            return Subscriber(queue, Health.UNKNOWN, events)
        if self._traffic.is_webhook(queue) and self._traffic.backlog(WEBHOOKS) is None:
            return Subscriber(queue, Health.UNKNOWN, events)
        if queue in self._healths.noted_queues:
            return Subscriber(queue, Health.DEGRADED, events)
        return Subscriber(queue, Health.WELL, events)

    def _subscription(self, *queues: str) -> Connection:
        relay = f"relay-{topology.SUBSCRIBABLE}"
        rate = self._traffic.rate(relay, *(f"{counters.PUBLISHED}.{queue}" for queue in queues))
        return self._queue(carry(self._healths.broker()), rate if self._traffic.is_continuous else None, *queues)

    def _count_dead_letters(self) -> int | None:
        own = [queue.name for source in topology.sources() for queue in topology.service_queues(source)]
        backlog = self._traffic.backlog(*own, *self._traffic.list_subscriptions())
        return backlog.dead if backlog else None
