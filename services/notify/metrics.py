"""The Prometheus metrics of the service `notify`. All services have some more in common."""

from __future__ import annotations

from prometheus_client import Counter, Gauge

from chassis.observability import counters

deliveries = Counter(
    "onehall_deliveries",
    "Attempts to send messages to people, and receipts for sent messages, by outcome",
    ["channel", "outcome"],
)
counters.show_as(counters.DELIVERED, deliveries, outcome="sent")
escalations_untold = Counter(
    "onehall_escalations_untold", "Attempts to escalate overdue work that found nobody to tell, not even an operator"
)
unstaffed_services = Gauge(
    "onehall_unstaffed_services", "Services with applications or open cases, and no officer", ["department", "region"]
)
deliveries_pending = Gauge(
    "onehall_deliveries_pending", "Messages to people that wait to be sent, for the first time or again"
)
deliveries_oldest_seconds = Gauge(
    "onehall_deliveries_oldest_seconds", "Age of the oldest message to a person that waits to be sent"
)
deliveries_given_up = Gauge(
    "onehall_deliveries_given_up", "Messages that were given up in the last hour and have not reached people since"
)
texts_refused = Gauge(
    "onehall_texts_refused",
    "1 for each text of a message that a provider refuses to send",
    ["provider", "text", "about"],
)
letters_late = Gauge("onehall_letters_late", "Letters that nobody has posted for ONEHALL_LETTER_DAYS working days")
bounces = Counter("onehall_bounces", "Emails in the mailbox for emails that came back, by kind", ["kind"])
