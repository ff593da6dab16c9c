"""The relay counts the events of each subscription as the broker routes them, but only while somebody watches."""

import math
from datetime import UTC, datetime

import pytest

from chassis.observability import counters, statusz
from chassis.relay.outbox_model import Row
from chassis.relay.subscription_traffic import SubscriptionTraffic
from onehall.contracts import topology
from onehall.contracts.filters import EventFilter

QUEUES = [
    topology.subscription_queue("police", "own", EventFilter(departments=("police",)).patterns),
    topology.subscription_queue("parks", "own", EventFilter(departments=("parks",)).patterns),
    topology.subscription_queue("audit", "all", ["case.#", "case.closed.*.*.*.*"]),
    topology.service_queue("notify", "cases"),
]
ROWS = [
    Row(1, "", "case.submitted.police.511602.licence.permit", "", datetime.now(UTC)),
    Row(2, "", "case.submitted.police.511602.licence.permit", "", datetime.now(UTC)),
    Row(3, "", "case.closed.police.511602.licence.permit", "", datetime.now(UTC), ["case.closed.parks.511602.a.b"]),
]


@pytest.fixture(autouse=True)
def unwatched(monkeypatch):
    monkeypatch.setattr(statusz, "_requested_at", -math.inf)
    monkeypatch.setattr(counters, "_added", {})
    monkeypatch.setattr(counters, "_shown", [])


def test_an_event_counts_once_for_each_subscription_that_gets_it():
    statusz.answer_request()
    SubscriptionTraffic(QUEUES).count(ROWS)
    assert statusz.snapshot()[statusz.COUNTERS] == {
        "published.dept.police.own": 3,
        "published.dept.parks.own": 1,
        "published.dept.audit.all": 3,
    }


def test_nothing_is_counted_while_nobody_polls_the_status():
    SubscriptionTraffic(QUEUES).count(ROWS)
    assert statusz.snapshot()[statusz.COUNTERS] == {}
