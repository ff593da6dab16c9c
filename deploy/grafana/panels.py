"""The panels of the Grafana dashboard.

The tiles say whether all is well. The upper panels show what people notice, what waits, and which external dependencies
do not respond. The lower panels help to find a cause.
"""

from __future__ import annotations

from dataclasses import dataclass

from gateway.pages.platform.monitoring import chart_queries
from onehall.contracts.topology import SERVICES, publishers

WINDOW = "$__rate_interval"
"""Grafana's variable for a time span that contains enough values."""
RANGE = "$__range"
"""Grafana's variable for the time span that the dashboard shows."""
STEP = "$__interval"
"""Grafana's variable for the time between two points of a line."""


@dataclass(frozen=True, slots=True)
class Query:
    """A query whose results are lines in a panel.

    `legend` is the template for the names of these lines. With `is_right` they belong to the axis on the right, which
    is in seconds. `limit` keeps only the lines with the highest peaks, or with `is_low_bad` the lowest dips. With
    `may_be_empty`, a healthy platform can have no line.
    """

    expression: str
    legend: str
    is_right: bool = False
    limit: int | None = None
    is_low_bad: bool = False
    may_be_empty: bool = False

    @property
    def promql(self) -> str:
        if self.limit is None:
            return self.expression
        # A plain topk() chooses again at each point in time, and so draws more lines. Without the step, Prometheus
        # would hold a value for every ten seconds of the range in memory.
        history = f"({self.expression})[{RANGE}:{STEP}] @ end()"
        if self.is_low_bad:
            return f"({self.expression}) and bottomk({self.limit}, min_over_time({history}))"
        return f"({self.expression}) and topk({self.limit}, max_over_time({history}))"


@dataclass(frozen=True, slots=True)
class Panel:
    """One panel of the dashboard.

    `width` is in columns; the dashboard has 24. `unit` is one of Grafana's names for units, such as `s`, `percentunit`,
    `short` or `reqps`.
    """

    title: str
    description: str
    unit: str
    queries: tuple[Query, ...]
    width: int = 12


@dataclass(frozen=True, slots=True)
class Row:
    title: str
    panels: tuple[Panel, ...]


@dataclass(frozen=True, slots=True)
class Tile:
    """One number as of now. It is green below `bad_from`, and has `bad_color` from there on.

    `expression` must have no result if the number is unknown. The tile is grey then.
    """

    title: str
    description: str
    expression: str
    bad_from: int = 1
    bad_color: str = "red"
    unit: str = "short"


def _count(bad: str, if_known: str) -> str:
    """Return a query that counts the series of `bad`. If there are none, it is 0 only while `if_known` has series."""
    return f"count({bad}) or 0 * count({if_known})"


_RULES_RUN = 'ALERTS{alertname="AlertingWorks"}'
_WRITABLE = "max by (service) (onehall_database_writable)"
_UNSENT = "max by (source) (onehall_outbox_oldest_seconds)"
_UNSENT_LATE_SECONDS = 60

TILES_TITLE = "Is all well?"
TILES = (
    Tile(
        "Urgent alerts",
        "Alerts of severity page that fire, including those that Alertmanager inhibits. People notice these now.",
        _count('ALERTS{alertstate="firing",severity="page"}', _RULES_RUN),
    ),
    Tile(
        "Other alerts",
        "Alerts of severity ticket that fire, including those that Alertmanager inhibits. They can wait until morning.",
        _count('ALERTS{alertstate="firing",severity="ticket"}', _RULES_RUN),
        bad_color="orange",
    ),
    Tile("Missing processes", "Processes of which no replica answers.", _count("onehall:missing", "onehall:expected")),
    Tile(
        "Without the broker",
        "Processes that cannot reach the broker, or that it blocks because of an alarm.",
        _count("onehall:broker_up == 0", "onehall:broker_up"),
    ),
    Tile(
        "Unwritable databases",
        "Databases that are read-only, full or down. It is unknown while a service does not report on its database.",
        _count(f"{_WRITABLE} == 0", f"count({_WRITABLE}) == {len(SERVICES)}"),
    ),
    Tile(
        "Oldest unsent event",
        "How long the oldest event has waited in an outbox to be published. "
        "It is unknown while an outbox is not measured, unless another one is late.",
        f"max({_UNSENT}) >= {_UNSENT_LATE_SECONDS} or max({_UNSENT}) and count({_UNSENT}) == {len(publishers())}",
        bad_from=_UNSENT_LATE_SECONDS,
        unit="s",
    ),
)


def _action_panel(title: str, action: str) -> Panel:
    chosen = f'act="{action}"'
    every = f"sum by (channel) (rate(onehall_acts_total{{{chosen}}}[{WINDOW}])) > 0"
    bad = f'sum by (channel) (rate(onehall_acts_total{{{chosen},outcome!="done"}}[{WINDOW}]))'
    times = f"sum by (channel, le) (rate(onehall_act_seconds_bucket{{{chosen}}}[{WINDOW}]))"
    return Panel(
        title,
        "Left: the share of attempts that fail or take more than eight seconds. "
        "Right: 95 of 100 attempts are answered within this time.",
        "percentunit",
        (
            Query(f"{bad} / ({every})", "{{channel}}: share that fails", limit=5),
            Query(f"histogram_quantile(0.95, {times})", "{{channel}}: time for an answer", is_right=True, limit=5),
        ),
        width=8,
    )


_WAITS = Panel(
    "How long the oldest event or message has waited",
    "An event waits in the outbox of its service until it is published, and then in the queue of each subscriber.",
    "s",
    (
        Query(
            "max by (source) (onehall_outbox_oldest_seconds)", "events of {{source}} that are not published", limit=2
        ),
        Query("max by (queue) (onehall_queue_oldest_seconds)", "events in the queue {{queue}}", limit=3),
        Query("max(onehall_deliveries_oldest_seconds)", "emails and other messages to people"),
        Query("max by (service, name) (onehall_schedule_oldest_seconds)", "scheduled {{name}} of {{service}}", limit=2),
        Query("max(onehall_registry_question_oldest_seconds)", "questions to registers of evidence"),
        Query("max(onehall_logout_notice_oldest_seconds)", "notices to clients that a session has ended"),
    ),
)

_DEPENDENCIES = Panel(
    "Requests to parts outside OneHall",
    "Mail server, providers of text messages, registers, virus scanner, file store and webhooks. "
    "Left: the share of requests that fail. Right: 95 of 100 requests are answered within this time.",
    "percentunit",
    (
        Query(
            f'sum by (part) (rate(onehall_outside_seconds_count{{outcome="failed"}}[{WINDOW}]))'
            f" / (sum by (part) (rate(onehall_outside_seconds_count[{WINDOW}])) > 0)",
            "{{part}}: share that fails",
            limit=5,
        ),
        Query(
            f'sum(rate(onehall_webhook_attempts_total{{outcome!="delivered"}}[{WINDOW}]))'
            f" / (sum(rate(onehall_webhook_attempts_total[{WINDOW}])) > 0)",
            "webhooks: share that fails",
            may_be_empty=True,
        ),
        Query(
            f"histogram_quantile(0.95, sum by (part, le) (rate(onehall_outside_seconds_bucket[{WINDOW}])))",
            "{{part}}: time for an answer",
            limit=4,
            is_right=True,
        ),
    ),
)

ROWS = (
    Row(
        "What people notice",
        (
            _action_panel("Signing in", "sign-in"),
            _action_panel("Filing applications", "file"),
            _action_panel("Reading", "read"),
            _WAITS,
            _DEPENDENCIES,
        ),
    ),
    Row(
        "Processes",
        (
            Panel(
                "Replicas that answer",
                "How many replicas answer, for the ten processes that had the fewest. At 0, the process is missing.",
                "short",
                (Query('sum by (process) (up{job="onehall"})', "{{process}}", limit=10, is_low_bad=True),),
            ),
            Panel(
                "Failed calls, events and timers of services",
                "How many fail in a second because of a fault in the service. Refused calls do not count.",
                "reqps",
                (
                    Query(
                        "sum by (service, entrypoint)"
                        f' (rate(onehall_entrypoint_total{{outcome="failed"}}[{WINDOW}])) > 0',
                        "{{service}}.{{entrypoint}}",
                        limit=10,
                        may_be_empty=True,
                    ),
                ),
            ),
            Panel(
                "How long services take to answer the gateway",
                "95 of 100 calls are answered within this time.",
                "s",
                (
                    Query(
                        f"histogram_quantile(0.95, sum by (service, le) (rate(onehall_rpc_seconds_bucket[{WINDOW}])))",
                        "{{service}}",
                        limit=10,
                    ),
                ),
            ),
            Panel(
                "Databases that accept changes",
                "1 if the service's database accepts changes. At 0, it is read-only, full or does not answer.",
                "short",
                (Query("max by (service) (onehall_database_writable)", "{{service}}", limit=10, is_low_bad=True),),
            ),
            Panel(
                "Memory of each replica",
                "How much memory the ten largest processes use.",
                "bytes",
                (Query('process_resident_memory_bytes{job="onehall"}', "{{process}} {{instance}}", limit=10),),
            ),
        ),
    ),
    Row(
        "Events and messages",
        (
            Panel(
                "Time until services have handled an event",
                "Each service has handled 99 of 100 events within this time.",
                "s",
                (
                    Query(
                        "histogram_quantile(0.99, sum by (service, source, le)"
                        f" (rate(onehall_consumer_lag_seconds_bucket[{WINDOW}])))",
                        "{{service}}: events of {{source}}",
                        limit=10,
                    ),
                ),
            ),
            Panel(
                "Events in queues",
                "How many events wait in the queue of each subscriber, and how many dead letters it has. "
                "A dead letter is an event that the subscriber could not handle.",
                "short",
                (
                    Query("max by (queue) (onehall_queue_messages)", "{{queue}}", limit=5),
                    Query("max by (queue) (onehall_dead_letters)", "{{queue}}: dead letters", limit=5),
                ),
            ),
            Panel(
                "Attempts to send messages to people",
                "How many attempts there are in a second, by channel and outcome.",
                "reqps",
                (
                    Query(
                        f"sum by (channel, outcome) (rate(onehall_deliveries_total[{WINDOW}]))",
                        "{{channel}}: {{outcome}}",
                        limit=10,
                    ),
                ),
            ),
            Panel(
                "Attempts refused by a rate limit",
                "How many are refused in a minute. If there are many of one kind, somebody is probably guessing.",
                "short",
                (
                    Query(
                        f"sum by (rule) (rate(onehall_limits_reached_total[{WINDOW}])) * 60 > 0",
                        "{{rule}}",
                        limit=10,
                        may_be_empty=True,
                    ),
                ),
            ),
        ),
    ),
    Row(
        "Backups and files",
        (
            Panel(
                "Age of the last backup and of the virus signatures",
                "A backup is late after two days, and signatures after ten. Without a line, the age is unknown.",
                "s",
                (
                    Query("min(onehall_backup_age_seconds)", "last good backup", may_be_empty=True),
                    Query("min(onehall_backup_missing_seconds) > 0", "time without any backup", may_be_empty=True),
                    Query("max(onehall_signatures_age_seconds)", "virus signatures", may_be_empty=True),
                ),
            ),
            Panel(
                "Lost files",
                "How many reads in a minute find a stored file missing or damaged.",
                "short",
                (Query(f"sum(rate(onehall_files_lost_total[{WINDOW}])) * 60", "reads"),),
            ),
        ),
    ),
    Row(
        "The charts of the Platform page",
        (
            Panel(
                "Filings",
                "How many cases are filed in a minute.",
                "short",
                (Query(chart_queries.filings(WINDOW), "cases"),),
                width=8,
            ),
            Panel(
                "Errors",
                "How many requests fail in a minute because of a fault in the platform.",
                "short",
                (Query(chart_queries.errors(WINDOW), "requests"),),
                width=8,
            ),
            Panel(
                "Event delay",
                "The time in which services handle 99 of 100 events, or the age of an older one that still waits.",
                "s",
                (Query(chart_queries.event_delay(WINDOW), "delay"),),
                width=8,
            ),
        ),
    ),
)


def queries() -> list[Query]:
    of_tiles = [Query(tile.expression, tile.title) for tile in TILES]
    return of_tiles + [query for row in ROWS for panel in row.panels for query in panel.queries]
