"""The topology of the platform: which services publish events, who gets them, and which processes there are. This is
the only place that says so.

The relays, which publish events, declare exchanges and queues from it. The files of supervisor, Compose, Kubernetes and
Prometheus are generated from it or compared with it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from onehall.contracts.events import (
    EVENTS,
    AccountErased,
    AccountsJoined,
    CompanyChanged,
    Event,
    EvidenceAnswered,
    StaffEvent,
    WardCasesHeld,
)

SERVICES = ("identity", "cases", "notify", "rating")

ANSWERS = EvidenceAnswered.source
"""The name under which departments and organisations publish their answers to requests for evidence. Here it is used
like the name of a service, but there is no service, no relay and so no history. The relay of `SUBSCRIBABLE` declares
its exchange and its queue."""

ANSWERS_BYTES = 268_435_456
"""How many bytes may wait in the queue of `ANSWERS`, and in each queue that belongs to it. So nobody outside can fill
the broker's disk. The broker refuses more, and the sender retries later."""

SUBSCRIPTIONS: dict[str, tuple[str, ...]] = {
    "identity": ("cases", "rating"),
    "cases": ("identity", "rating", ANSWERS),
    "notify": ("identity", "cases", "rating"),
    "rating": ("identity", "cases"),
}
"""For each service, the publishers whose events it gets. It gets all event types of a publisher, so that it sees every
sequence without gaps. `ACCESS_LOG` and `WORKPLACES` are the exceptions."""

WORKPLACES = ("cases", "rating")
"""The services that assign work to staff. From `identity` they get only changes of staff, which no other service gets,
joined accounts and changed companies. So they get no message each time a citizen signs in."""

ACCESS_LOG = "identity"
"""The service that keeps the access log. From other services it gets only the events about accesses to citizens' data,
and no other service gets these. There are as many of them as there are readers, and each has a sequence of its own."""

SUBSCRIPTION_PREFIX = "dept."
SUBSCRIBABLE = "cases"
"""The service whose events departments and outside organisations may subscribe to. These events are the shared history
of cases."""

NEWS_PREFIX = "news.gateway-"
"""The name prefix of the queues for live updates, which gateway processes read. Through such a queue a process learns
which cases have changed, and updates the pages that are open. The queue belongs to one connection and ends with it."""

NEWS_PATTERN = "case.#"
NEWS_ARGUMENTS: dict[str, Any] = {"x-queue-type": "classic", "x-max-length": 1_000, "x-overflow": "drop-head"}
"""The arguments of the queues that `NEWS_PREFIX` names. Such a queue drops old events when it is full. It must never
refuse one, because the relay (the process that publishes events) would then send everything again."""

RETRY_DELAYS = (1, 5, 30, 120)
"""The retry backoff: the delays in seconds before each further attempt to handle an event that has failed. After the
last one it becomes a dead letter."""

DELIVERY_LIMIT = 100
"""How often the broker delivers a message that was not acknowledged, before it becomes a dead letter.

This limit is for a poison message, an event that crashes the process that reads it. If a handler raises an error, the
retry queues count the attempts. The number must not be too small: a service that cannot start (after a bad deployment)
would move its whole queue to the dead letters.
"""

ACKNOWLEDGE_SECONDS = 4 * 3_600
"""How long a consumer may keep a message before it acknowledges it. After that the broker requeues the message, and
counts this as one delivery. It is the broker's setting `consumer_timeout`.

RabbitMQ's default is half an hour. With that, if a department's database did not work for two days, its events would be
delivered too often and go to the dead-letter queue.
"""

DAMAGED_SECONDS = 15
"""For how many seconds a consumer skips a queue that the broker cannot open, because its files are damaged.

Each attempt to read such a queue ends the connection. Then the other queues are not read, and the broker counts one
more delivery for every message that was under way.
"""

_SUSPICIOUS = DELIVERY_LIMIT // 2


def is_suspicious(redelivered: bool, headers: Mapping[str, Any] | None) -> bool:
    """Whether a message was redelivered so often that it may be a poison message, which crashes its consumers. It must
    then be read alone.

    When a consumer is lost, the broker counts one more delivery for every message that the consumer had, even if it had
    not begun with it. So one bad event would take the events after it to the dead letters, too. To avoid this, a
    consumer takes more messages only if the next one is not suspicious.

    Messages that were redelivered less often are not read alone. The broker puts requeued messages behind those that
    were requeued before, so a consumer that takes one at a time after each loss would get them out of order.
    Reading every message alone would take eight times as long.

    The cost: a suspicious message that succeeds after all is handled after later ones. If its consumer also loses the
    connection at that moment, one more message may be out of order.
    """
    count = (headers or {}).get("x-delivery-count")
    # a sender outside the platform may have written this header, but cannot mark a message as redelivered
    return redelivered and isinstance(count, int) and count >= _SUSPICIOUS


def publishers() -> tuple[str, ...]:
    """Return the names of the services that publish events. Each has a relay, the process that sends them."""
    return tuple(service for service in SERVICES if events_of(service))


def sources() -> tuple[str, ...]:
    """Return everybody who publishes events, and so has an exchange at the broker: services, and `ANSWERS`."""
    return (*publishers(), ANSWERS)


def events_of(source: str) -> tuple[type[Event], ...]:
    return tuple(event for event in EVENTS if event.source == source)


def history_of(source: str) -> tuple[type[Event], ...]:
    """Return the event types of a service that form a sequence and that others may subscribe to. For `cases` these are
    the shared history."""
    return tuple(event for event in events_of(source) if not event.is_alone and not event.is_private)


def heard_by(service: str, source: str) -> tuple[type[Event], ...]:
    """Return the event types of the publisher `source` that a service gets.

    Events about accesses to citizens' data go only to the service that keeps the access log. From `identity`, changes
    of staff go only to `WORKPLACES`, which get nothing else but joined or erased accounts, changed companies and
    held cases. The other services get all other events of `identity`.
    """
    if service == ACCESS_LOG:
        return tuple(event for event in events_of(source) if event.is_alone)
    if source == "identity":
        return tuple(
            event
            for event in events_of(source)
            if event in (AccountErased, AccountsJoined, CompanyChanged, WardCasesHeld)
            or issubclass(event, StaffEvent) == (service in WORKPLACES)
        )
    return tuple(event for event in events_of(source) if not event.is_alone)


def exchange(source: str) -> str:
    return f"{source}.events"


def back(queue: str) -> str:
    """Return the name of an exchange that leads only to one queue, its retry queues and its dead letters.

    It is used by the subscriber to retry an event, by the relay (the process that publishes events) to replay events,
    and by operators to redrive dead letters. So nobody needs the default exchange, through which every queue can be
    reached, even those of RPCs.
    """
    return f"{queue}.back"


@dataclass(frozen=True, slots=True)
class Queue:
    """A queue at the broker for one subscriber, with the events of one publisher (`source`).

    - `patterns`: the patterns of routing keys by which it is bound to the exchange `<source>.events`.
    - `retry_delays`: for each of its retry queues, how many seconds an event waits there. The queue of a department has
      none, because its subscriber retries by itself.
    - `one_reader`: single active consumer, whether the broker delivers to one consumer at a time while the others wait.
      This keeps the order.
    - `most_bytes`: the maximum size of the queue, for messages from outside. Our own events must never be refused.
    """

    name: str
    source: str
    patterns: tuple[str, ...]
    retry_delays: tuple[float, ...] = ()
    one_reader: bool = False
    most_bytes: int | None = None

    @property
    def dead(self) -> str:
        """The name of the queue where events that could not be handled wait for an operator (dead letters)."""
        return f"{self.name}.dead"

    def retry(self, delay: float) -> str:
        """Return the name of the queue where an event waits for `delay` seconds before it is retried. From there it
        returns through `back`, to this queue only."""
        return f"{self.name}.retry.{delay}s"

    @property
    def back(self) -> str:
        return back(self.name)

    @property
    def parts(self) -> tuple[str, ...]:
        """The names of the queue itself, of its dead-letter queue and of its retry queues."""
        return (self.name, self.dead, *map(self.retry, self.retry_delays))

    @property
    def declared(self) -> dict[str, dict[str, Any]]:
        """The arguments with which the broker must declare each queue in `parts`, by the queue's name."""
        retries = {self.retry(delay): self.retry_arguments(delay) for delay in self.retry_delays}
        return {self.dead: DEAD_ARGUMENTS | self._limit, self.name: self.arguments, **retries}

    @property
    def is_subscription(self) -> bool:
        return self.name.startswith(SUBSCRIPTION_PREFIX)

    @property
    def is_from_outside(self) -> bool:
        return self.source == ANSWERS

    @property
    def arguments(self) -> dict[str, Any]:
        """The arguments with which the queue itself is declared. If it gets messages from outside, the broker moves
        none of them to the dead letters.

        Only the consumer does this, after it has checked the sender. Otherwise a sender could let a message expire, and
        the broker would move it there unchecked.
        """
        return self._arguments | ({} if self.is_from_outside else self._dead_lettering(self.dead))

    def retry_arguments(self, delay: float) -> dict[str, Any]:
        return self._arguments | self._dead_lettering(self.name) | {"x-message-ttl": round(delay * 1000)}

    @property
    def _arguments(self) -> dict[str, Any]:
        return {
            "x-queue-type": "quorum",
            "x-delivery-limit": DELIVERY_LIMIT,
            "x-overflow": "reject-publish",
            # the consumer's argument `exclusive` has no effect on quorum queues (tried with RabbitMQ 3.10)
            **({"x-single-active-consumer": True} if self.one_reader else {}),
            **self._limit,
        }

    def _dead_lettering(self, to: str) -> dict[str, Any]:
        return {
            # at-least-once requires reject-publish (see RabbitMQ's guide to quorum queues). Without a length limit the
            # queue never rejects anything
            "x-dead-letter-strategy": "at-least-once",
            "x-dead-letter-exchange": self.back,
            "x-dead-letter-routing-key": to,
        }

    @property
    def _limit(self) -> dict[str, Any]:
        """The arguments that limit the size of the queue, if it has a limit. When it is full, it refuses new messages.
        By default the broker would drop the oldest ones."""
        return (
            {} if self.most_bytes is None else {"x-max-length-bytes": self.most_bytes, "x-overflow": "reject-publish"}
        )


_OF_TYPE = ".#"

# an operator who inspects dead letters requeues them, and each time counts as a delivery. RabbitMQ 4 and later would
# drop them after 20 deliveries
DEAD_ARGUMENTS: dict[str, Any] = {"x-queue-type": "quorum", "x-delivery-limit": 1_000_000}


def service_queue(service: str, source: str) -> Queue:
    """Return the queue of a service for the events of one publisher. For example, `notify.cases` is bound to every
    event type of `cases` that `notify` gets."""
    patterns = tuple(f"{event.type}{_OF_TYPE}" for event in heard_by(service, source))
    max_bytes = ANSWERS_BYTES if source == ANSWERS else None
    return Queue(f"{service}.{source}", source, patterns, RETRY_DELAYS, most_bytes=max_bytes)


def type_of(pattern: str) -> str:
    """Return the event type in a pattern by which a service's queue is bound."""
    return pattern.removesuffix(_OF_TYPE)


def subscription_queue(owner: str, subscription: str, patterns: Iterable[str] = ()) -> Queue:
    """Return the queue of a subscription, which is named `dept.<owner>.<subscription>`. `owner` is a department or an
    organisation outside government."""
    return Queue(f"{SUBSCRIPTION_PREFIX}{owner}.{subscription}", SUBSCRIBABLE, tuple(patterns), one_reader=True)


def queues_from_outside(relay: str) -> tuple[Queue, ...]:
    """Return the queues for events from outside the platform that a relay (the process that publishes events)
    declares."""
    return service_queues(ANSWERS) if relay == SUBSCRIBABLE else ()


def service_queues(source: str) -> tuple[Queue, ...]:
    """Return the queues of our own services for the events of a publisher. The queues of subscriptions are not among
    them, because they are rows in the publisher's database."""
    return tuple(service_queue(name, source) for name, sources in SUBSCRIPTIONS.items() if source in sources)


@dataclass(frozen=True, slots=True)
class Process:
    """A process of the platform. `slot` is the number from which its port is calculated (see `port`). This is the
    public port of the gateway, and for other processes the port for metrics and health. A process with `is_optional`
    runs only in installations that use its feature."""

    name: str
    arguments: tuple[str, ...]
    slot: int
    is_optional: bool = False

    @property
    def module(self) -> str:
        return self.arguments[0]

    @property
    def database(self) -> str | None:
        """The name of the service whose database the process uses, or None. Services use their own. A relay, and the
        process that sends webhooks, use that of the service whose events they send."""
        if self.module.startswith("chassis."):
            return self.arguments[-1]
        return self.module.split(".")[1] if self.module.startswith("services.") else None


HAS_SEALS = "ONEHALL_HAS_SEALS"
"""The variable that tells the gateway that `seals-cases` should run. Compose and a local platform set it in place of
the seal service's URL, which may contain a password."""

EVERY_PROCESS = "processes"
"""The host name that resolves to all processes on Kubernetes. `onehall doctor` uses it to poll each of them."""


def process_of(name: str) -> str:
    """Return the name of the process to which a replica belongs: `cases` for `cases-2`."""
    known = {process.name for process in processes()}
    return name if name in known else name.rpartition("-")[0] if name.rpartition("-")[0] in known else name


PORT_STEP = 137
"""The distance between the ports of two processes. A port is that of the gateway plus a multiple of this number, so two
checkouts whose gateways have ports next to each other do not collide."""


def processes() -> tuple[Process, ...]:
    """Return all processes of the platform, in the order in which they start. The broker and the database must run
    before."""
    relays = [Process(f"relay-{name}", ("chassis.relay", name), slot) for slot, name in enumerate(publishers(), 20)]
    services = [Process(name, (f"services.{name}",), slot) for slot, name in enumerate(SERVICES, 10)]
    webhooks = Process(f"webhooks-{SUBSCRIBABLE}", ("chassis.webhooks", SUBSCRIBABLE), 30)
    # back-channel logout: notifies clients that a session has ended. This is not done in identity, because identity has
    # no outbound access
    logout = Process("logout-identity", ("services.identity.notices",), 31)
    # queries registries of evidence. It is a separate process for the same reason, and so that a slow registry delays
    # no case
    registries = Process("registries-cases", ("services.cases.registries",), 32)
    # sends emails, text messages and all other outbound notifications
    sender = Process("sender-notify", ("services.notify.sender",), 33)
    # asks the seal service to seal results. It uses the code of the gateway, which makes the documents, but it has no
    # public port: whoever took over the gateway could otherwise have anything sealed
    sealer = Process("seals-cases", ("gateway.official_seals",), 34, is_optional=True)
    return (*relays, webhooks, logout, registries, sender, sealer, *services, Process("gateway", ("gateway",), 0))


def port(gateway_port: int, slot: int) -> int:
    return gateway_port + slot * PORT_STEP
