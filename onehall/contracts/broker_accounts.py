"""Defines the accounts of all processes at the message broker. Each has an account of its own, with only the rights
that it needs.

RabbitMQ has three rights (see its "access control" guide). `configure` is needed to declare or delete, `write` to
publish to an exchange and to bind a queue, and `read` to consume and to bind from an exchange. On a topic exchange the
routing key is checked too. Nobody may write to the default exchange, through which every queue can be reached.

Services may not declare queues or exchanges, because that right would let them escape their other limits. A process
that may declare a queue can choose its dead-letter exchange. A process that may declare the RPC exchange can replace it
with an exchange to which topic permissions do not apply. So the relays declare the queues for events, and the gateway
declares the queues for RPC. A service waits until its queue exists.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass

from onehall.contracts import topology

MESSAGE_BYTES = 16_777_216
"""The largest message that the broker accepts, its setting `max_message_size`. The export of a person's own data may
have a hundred cases with the longest forms, which is 13 MB.

The broker closes the channel of a sender that exceeds it. An RPC request whose response is too long would be
redelivered endlessly.
"""

RPC_EXCHANGE = "nameko-rpc"
REPLY_PREFIX = "reply."
"""The prefix of the routing keys of RPC responses. Services may publish only to such keys. So they can respond, but
cannot call another service."""

REPLY_QUEUE_PREFIX = "rpc.reply-gateway-"
NOTHING = "^$"


@dataclass(frozen=True, slots=True)
class TopicPermission:
    """The routing keys that an account may use on a topic exchange, as regular expressions. An exchange without such a
    permission allows every key."""

    exchange: str
    write: str
    read: str


@dataclass(frozen=True, slots=True)
class Account:
    """An account at the message broker. `configure`, `write` and `read` are regular expressions for the names of queues
    and exchanges on which it has these rights. `tags` give access to the management plugin."""

    name: str
    configure: str = NOTHING
    write: str = NOTHING
    read: str = NOTHING
    topics: tuple[TopicPermission, ...] = ()
    tags: tuple[str, ...] = ()


def rpc_queue(service: str) -> str:
    return f"rpc-{service}"


def accounts() -> tuple[Account, ...]:
    """Return the broker accounts of all processes, and that of the operators' command line."""
    relays = [relay(source) for source in topology.publishers()]
    services = [service(name) for name in topology.SERVICES]
    return (*relays, *services, webhooks(), gateway(), operator())


def relay(source: str) -> Account:
    """Return the broker account of a relay, the process that publishes a service's events. It may declare the exchange
    and queues for these events, and publish to them. The tag `management` lets it count queues and bindings."""
    external_queues = topology.queues_from_outside(source)
    queues = [re.escape(queue.name) for queue in (*topology.service_queues(source), *external_queues)]
    if source == topology.SUBSCRIBABLE:
        queues.append(re.escape(topology.SUBSCRIPTION_PREFIX) + ".*")
    others = [topology.exchange(queue.source) for queue in external_queues]
    exchanges = "|".join(map(re.escape, (topology.exchange(source), *others)))
    everything = f"^({exchanges}|({'|'.join(queues)})(\\..*)?)$"
    topics = (
        TopicPermission(topology.exchange(source), ".*", ".*"),
        # the relay declares this exchange and binds queues to it, but cannot publish there in anybody's name
        *(TopicPermission(exchange, NOTHING, ".*") for exchange in others),
    )
    return Account(f"relay-{source}", everything, everything, everything, topics, tags=("management",))


def service(name: str) -> Account:
    """Return the broker account of a service. It may respond to RPCs, handle its events, and put events back into its
    own queues. It declares nothing."""
    queues = [topology.service_queue(name, source) for source in topology.SUBSCRIPTIONS.get(name, ())]
    return Account(
        name,
        write=_any([RPC_EXCHANGE, *(queue.back for queue in queues)]),
        read=_any([rpc_queue(name), *(queue.name for queue in queues)]),
        topics=(TopicPermission(RPC_EXCHANGE, f"^{re.escape(REPLY_PREFIX)}", NOTHING),),
        tags=CONNECTION_CLOSER_TAGS if name == CONNECTION_CLOSER else (),
    )


CONNECTION_CLOSER = "identity"
"""The service that closes connections to the broker whose access token has expired. It also signs these tokens."""

CONNECTION_CLOSER_TAGS = ("administrator",)
"""The rights that `CONNECTION_CLOSER` needs at the broker, because RabbitMQ lets nobody else close another user's
connection. This service signs the tokens, so it could give itself this tag anyway."""

WARDEN, WARDEN_TAGS = CONNECTION_CLOSER, CONNECTION_CLOSER_TAGS
"""Previous names of these two constants, for code that still imports them."""


def webhooks() -> Account:
    """Return the broker account of the process that sends webhooks. It may read the queues of subscriptions, but not
    their dead letters."""
    return Account(
        f"webhooks-{topology.SUBSCRIBABLE}", read=rf"^{re.escape(topology.SUBSCRIPTION_PREFIX)}[^.]+\.[^.]+$"
    )


def gateway() -> Account:
    """Return the broker account of the gateway. It may call every service and read the responses, and declares the
    queues for both. It also reads the shared history of cases, in a queue of its own."""
    services = "|".join(topology.SERVICES)
    own = f"({re.escape(REPLY_QUEUE_PREFIX)}|{re.escape(topology.NEWS_PREFIX)}).*"
    events = topology.exchange(topology.SUBSCRIBABLE)
    declares = f"^({RPC_EXCHANGE}|rpc-({services})|{own})$"
    reply_keys = re.escape(REPLY_PREFIX) + ".+"
    topics = (
        TopicPermission(RPC_EXCHANGE, rf"^({services})\.\w+$", rf"^({reply_keys}|({services})\.\*)$"),
        TopicPermission(events, NOTHING, f"^{re.escape(topology.NEWS_PATTERN)}$"),
    )
    return Account("gateway", declares, declares, f"^({RPC_EXCHANGE}|{re.escape(events)}|{own})$", topics)


def operator() -> Account:
    """Return the broker account of the operators' command line. `onehall events` reads dead letters, and puts them back
    into the queue that they came from."""
    return Account("operator", write=r"\.back$", read=r"\.dead$")


def _any(names: Iterable[str]) -> str:
    return f"^({'|'.join(map(re.escape, names))})$"


NAMES = frozenset(account.name for account in accounts())
