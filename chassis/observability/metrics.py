"""The Prometheus metrics that all services share. They are named `onehall_<what>`, and their labels use the names of
services, queues and events.

Prometheus sees how much a counter grows, but not the value with which it first appears. So a counter that an alert uses
begins with 0 when the process starts, for each label that is known by then.
"""

from __future__ import annotations

from prometheus_client import Counter, Gauge, Histogram

from chassis.observability import counters, disk_space

_SECONDS = (0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30)
MAX_LAG_SECONDS = 3600
_LAG_SECONDS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5, 15, 30, 60, 120, 300, 600, 1800, MAX_LAG_SECONDS)

entrypoints = Counter(
    "onehall_entrypoint",
    "Calls, events and timers that a service handled, by outcome (refused: caller's error, failed: service's error)",
    ["service", "entrypoint", "outcome"],
)
entrypoint_seconds = Histogram(
    "onehall_entrypoint_seconds",
    "How long a service took to handle a call, an event or a timer",
    ["service", "entrypoint"],
    buckets=_SECONDS,
)

database_writable = Gauge(
    "onehall_database_writable", "1 if the service's database accepts changes, 0 if it does not", ["service"]
)

database_standby_missing = Gauge(
    "onehall_database_standby_missing", "1 while the service's database lacks its synchronous standby", ["service"]
)

broker_alarm = Gauge(
    "onehall_broker_alarm", "1 while the broker has too little of a resource and accepts no messages", ["resource"]
)

disk_free = Gauge(
    "onehall_disk_free_ratio", "Free part of the disk with the platform's data. On Kubernetes, that of the node"
)
disk_free.set_function(lambda: disk_space.free_space().ratio)


calendar_known_days = Gauge(
    "onehall_calendar_known_days", "For how many more days this process knows all days off of a country", ["country"]
)

outbox_unsent = Gauge("onehall_outbox_unsent", "Committed events that the broker has not confirmed yet", ["source"])
outbox_oldest_seconds = Gauge(
    "onehall_outbox_oldest_seconds",
    "Age of the oldest committed event that the broker has not confirmed yet",
    ["source"],
)
relay_leader = Gauge(
    "onehall_relay_leader", "1 if this relay publishes the events of the source, 0 if it only stands by", ["source"]
)
relay_published = Counter(
    "onehall_relay_published", "Events that the relay published and the broker confirmed", ["source"]
)
counters.show_as(counters.PUBLISHED, relay_published)
relay_unroutable = Counter("onehall_relay_unroutable", "Published events that no subscriber asked for", ["source"])
# "looked": the relay's last check of the queues and bindings
relay_looked = Gauge(
    "onehall_relay_looked_timestamp",
    "When the relay last checked that the broker has all queues and bindings",
    ["source"],
)
replays_open = Gauge("onehall_replays_open", "Replays of past events that have not sent everything yet", ["source"])
replays_remaining = Gauge(
    "onehall_replays_remaining", "Positions in the event history that replays still have to read", ["source"]
)
queue_messages = Gauge(
    "onehall_queue_messages",
    "Events that wait in a subscriber's queue, including those that wait for a retry",
    ["queue"],
)
queue_in_hand = Gauge(
    "onehall_queue_in_hand",
    "Events that were delivered to a subscriber and that it has not acknowledged yet",
    ["queue"],
)
queue_oldest_seconds = Gauge(
    "onehall_queue_oldest_seconds",
    "Age of the oldest event that the queue's subscriber has not acknowledged yet; +Inf if it is unknown",
    ["queue"],
)
dead_letters = Gauge(
    "onehall_dead_letters",
    "Events that a subscriber could not handle, and that somebody has to redrive or discard",
    ["queue"],
)
_QUEUE_GAUGES = (queue_messages, queue_in_hand, queue_oldest_seconds, dead_letters)
queue_restored = Counter("onehall_queue_restored", "How often a part of this queue was lost and restored", ["queue"])

consumer_lag_seconds = Histogram(
    "onehall_consumer_lag_seconds",
    "Time from an event until a service has handled it",
    ["service", "source"],
    buckets=_LAG_SECONDS,
)
consumer_events = Counter(
    "onehall_consumer_events",
    "Events that a service took from a queue, by outcome (forged: false sender, dropped; unreadable: not a valid event,"
    " dropped; conflict: a sequence number was reused after the database lost commits)",
    ["service", "source", "outcome"],
)
counters.show_as(counters.EVENTS, consumer_events, outcome="done")
inbox_parked = Gauge(
    "onehall_inbox_parked",
    "Events that a service cannot handle yet, because an earlier event of the same subject is missing",
    ["service"],
)

webhook_leader = Gauge(
    "onehall_webhook_leader",
    "1 if this dispatcher sends the webhooks of the source, 0 if it only stands by",
    ["source"],
)
webhook_attempts = Counter("onehall_webhook_attempts", "Requests to webhooks that have ended, by outcome", ["outcome"])
counters.show_as(counters.DELIVERED, webhook_attempts, outcome="delivered")
webhook_pending = Gauge("onehall_webhook_pending", "Events that a webhook has not accepted yet", ["queue"])
webhook_oldest_seconds = Gauge(
    "onehall_webhook_oldest_seconds", "Age of the oldest event that a webhook has not accepted yet", ["queue"]
)
webhook_failed = Gauge(
    "onehall_webhook_failed",
    "Events that were given up, because a webhook did not accept them at the last attempt either",
    ["queue"],
)
webhook_resting = Gauge(
    "onehall_webhook_resting", "1 while a webhook gets no requests for some time, because it failed", ["queue"]
)
webhook_disabled = Gauge(
    "onehall_webhook_disabled", "1 if nothing more is sent to a webhook, because it has answered 410 Gone", ["queue"]
)


def clear_leader_metrics() -> None:
    """Remove the metrics that only the leading relay (the process that publishes events) shows, because this relay does
    not lead any more. Its numbers are out of date, and another relay shows them now."""
    for gauge in (outbox_unsent, outbox_oldest_seconds, relay_looked, replays_open, replays_remaining, *_QUEUE_GAUGES):
        gauge.clear()


def remove_queue_metrics(queue: str) -> None:
    """Remove the metrics of a queue, because the queue was deleted on purpose."""
    for metric in (*_QUEUE_GAUGES, queue_restored):
        metric.remove(queue)


scheduled = Counter(
    "onehall_scheduled", "Scheduled events that a service ran, by outcome", ["service", "name", "outcome"]
)
scheduled_lateness_seconds = Histogram(
    "onehall_scheduled_lateness_seconds",
    "How long after its due time a scheduled event was run",
    ["service", "name"],
    buckets=_LAG_SECONDS,
)
schedule_failing = Gauge(
    "onehall_schedule_failing", "Scheduled events that failed and will be tried again", ["service", "name"]
)
schedule_oldest_seconds = Gauge(
    "onehall_schedule_oldest_seconds", "How long the oldest scheduled event is overdue", ["service", "name"]
)
