"""The Prometheus metrics of the service `identity`. In their names, "seal" means adding an entry to the audit log's
hash chain, and a "look report" is a citizen's dispute of a data access."""

from __future__ import annotations

from prometheus_client import Counter, Gauge

broker_connections_closed = Counter(
    "onehall_broker_connections_closed",
    "Subscribers' connections to the broker that were closed, by reason",
    ["reason"],
)
broker_watched = Gauge(
    "onehall_broker_watched_timestamp", "When the subscribers' connections to the broker were last checked"
)
sessions_ended = Counter("onehall_sessions_ended", "Browser sessions that have ended, by reason", ["reason"])
access_log_unsealed = Gauge("onehall_access_log_unsealed", "Entries of the access log that are not sealed yet")
access_log_seal_failed = Gauge(
    "onehall_access_log_seal_failed",
    "1 while new entries of the access log cannot be sealed, because the last seal is missing or wrong",
)
access_log_pruned = Counter("onehall_access_log_pruned", "Old entries that were removed from the access log")
access_log_prune_failed = Gauge(
    "onehall_access_log_prune_failed",
    "1 while old entries cannot be removed from the access log, because it may have been altered",
)
access_log_broken = Gauge(
    "onehall_access_log_broken",
    "1 if the last check of the access log found an entry that was altered, moved or removed",
)
look_reports_open = Gauge(
    "onehall_look_reports_open", "Citizens' reports about entries of their access log that no auditor has answered yet"
)
look_reports_late = Gauge(
    "onehall_look_reports_late", "Citizens' reports about their access log that are unanswered after the promised time"
)
logout_notices = Counter(
    "onehall_logout_notices", "Attempts to tell a client that a session has ended, by outcome", ["outcome"]
)
logout_notices_waiting = Gauge("onehall_logout_notices_waiting", "Logout notices that a client has not accepted yet")
logout_notice_oldest_seconds = Gauge(
    "onehall_logout_notice_oldest_seconds",
    "Age of the oldest logout notice that a client has not accepted yet",
)
upstream_sign_ins = Counter(
    "onehall_upstream_sign_ins", "Sign-ins with an external login, by upstream and outcome", ["upstream", "outcome"]
)
office_reads = Counter(
    "onehall_office_reads",
    "How often the staff of an office was read from its upstream, by outcome",
    ["upstream", "outcome"],
)
