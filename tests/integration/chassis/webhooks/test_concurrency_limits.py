"""Concurrency limits: webhooks share the few request slots, even if some endpoints are very slow."""

import uuid
from collections import Counter
from contextlib import closing
from datetime import UTC, datetime

import pytest

from chassis.webhooks.dispatcher import MAX_PER_WEBHOOK
from chassis.webhooks.sender import MAX_CONNECTIONS
from chassis.webhooks.store import MAX_PER_OWNER, Arrival, WebhookStore

pytestmark = pytest.mark.slow


def test_an_owner_with_many_slow_endpoints_leaves_slots_for_others(webhook_settings, hooks):
    slow = [hooks.add("https://slow.example/") for _ in range(MAX_CONNECTIONS // MAX_PER_WEBHOOK + 1)]
    quick = hooks.add("https://quick.example/", owner="city-hospital")
    now = datetime.now(UTC)

    def arrive(hook):
        return Arrival(hook.subscription, str(uuid.uuid4()), "", "case.submitted", uuid.uuid4().hex, 1, "{}")

    with closing(WebhookStore(webhook_settings["ONEHALL_CASES_DATABASE_URL"])) as store:
        many = [arrive(hook) for hook in slow for _ in range(MAX_PER_WEBHOOK)]
        in_flight = store.run_cycle(many, [], [], MAX_CONNECTIONS, MAX_PER_WEBHOOK, now).due
        assert len(in_flight) == MAX_PER_OWNER
        assert max(Counter(delivery.subscription for delivery in in_flight).values()) <= MAX_PER_WEBHOOK
        due = store.run_cycle([arrive(quick)], [], in_flight, MAX_CONNECTIONS, MAX_PER_WEBHOOK, now).due
        assert [delivery.subscription for delivery in due] == [quick.subscription]
        # when one of the owner's requests ends, its slot is free for the same owner
        due = store.run_cycle([], [], in_flight[1:], MAX_CONNECTIONS, MAX_PER_WEBHOOK, now).due
        assert Counter(delivery.subscription == quick.subscription for delivery in due) == {True: 1, False: 1}
