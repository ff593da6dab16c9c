"""Samples of what the services say about the way of a case's events."""

from datetime import datetime

from chassis.domain.case_trace import QueueCount
from chassis.domain.responses.case_trace import CaseEvents, StoredQueue, TracedEvent, TracedMessage

QUEUE = "dept.civil-affairs.cases"
WRITTEN, COUNTED, READ = "2025-11-01T02:03:04Z", "2025-11-01T02:09:50Z", "2025-11-01T02:10:00Z"
TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"


def traced_event(sequence=1, **fields) -> TracedEvent:
    event: TracedEvent = {
        "id": f"e-{sequence}",
        "sequence": sequence,
        "type": "case.submitted",
        "at": WRITTEN,
        "position": 10 + sequence,
        "request": "r-1",
        "trace": TRACE,
        "subscribers": {QUEUE: None},
    }
    return event | fields


def case_events(*events, omitted=0, **of_queues) -> CaseEvents:
    """By default every queue was counted after the events, and was empty."""
    queue: StoredQueue = {
        "counted_at": COUNTED,
        "counted_until": 1000,
        "waiting": 0,
        "handled_until": 0,
        "dead": [],
        "replaying_after": None,
        "is_webhook": False,
        "is_oldest_known": True,
    }
    queues = dict.fromkeys((QUEUE, "notify.cases", "rating.cases"), queue | of_queues)
    return {"read_at": READ, "events": list(events), "omitted": omitted, "queues": queues, "parts": []}


def traced_message(**fields) -> TracedMessage:
    message: TracedMessage = {
        "id": "m-1",
        "event_id": "e-1",
        "event": "case.submitted",
        "channel": "mail",
        "status": "sent",
        "reason": None,
        "attempts": 1,
        "at": WRITTEN,
        "sent_at": "2025-11-01T02:03:07Z",
    }
    return message | fields


def webhook_delivery(status, attempts=1, is_disabled=False):
    times = {"finished_at": None, "next_attempt_at": None}
    return {"status": status, "attempts": attempts, "is_disabled": is_disabled} | times


def queue_count(waiting: int, dead: int, since: datetime | None = None) -> QueueCount:
    return QueueCount(waiting, dead, since, datetime.fromisoformat(READ))
