"""Failed events that are sent again return to their place in the order of their case."""

import uuid
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from chassis.webhooks.retry_policy import Result
from chassis.webhooks.store import Arrival, WebhookStore


@pytest.mark.parametrize(("is_paused", "order"), [(True, [1, 2, 3, 4]), (False, [3, 1, 2, 4])])
def test_they_go_before_later_events_that_are_not_being_sent(webhook_settings, hooks, is_paused, order):
    hook = hooks.add("https://a.example/")
    now = datetime.now(UTC)
    arrived = [Arrival(hook.subscription, str(uuid.uuid4()), "", "case.x", "case", n, str(n)) for n in (1, 2, 3, 4)]

    def change(table, values, condition="true"):
        statement = f"UPDATE {table} SET {values} WHERE subscription = %s AND {condition}"  # noqa: S608
        hooks.execute(statement, hook.subscription)

    with closing(WebhookStore(webhook_settings["ONEHALL_CASES_DATABASE_URL"])) as store:

        def cycle(arrived=(), answered=(), in_flight=()):
            finished = [(delivery, Result(now, 1, 204)) for delivery in answered]
            due = store.run_cycle(arrived, finished, in_flight, 100, 8, now).due
            return [delivery for delivery in due if delivery.subscription == hook.subscription]

        cycle(arrived[:2])
        change("webhook_deliveries", "status = 'failed', next_attempt_at = NULL, finished_at = now()")
        change("webhooks", "paused_at = now()" if is_paused else "paused_at = NULL")
        sending = cycle(arrived[2:])
        # the page lists the newest first
        for sequence in (2, 1):
            change("webhook_deliveries", "status = 'requested', finished_at = NULL", f"sequence = {sequence}")
            assert cycle(in_flight=sending) == []
        change("webhooks", "paused_at = NULL")

        sent = list(sending)
        while sending := cycle(answered=sending):
            sent += sending
    assert [int(delivery.body) for delivery in sent] == order


def test_a_failed_event_is_delivered_once_its_replay_has_arrived(webhook_settings, hooks):
    hook, other = hooks.add("https://a.example/"), hooks.add("https://b.example/")
    now = datetime.now(UTC)
    first, second = (Arrival(hook.subscription, str(uuid.uuid4()), "", "case.x", "case", n, "{}") for n in (1, 2))
    with closing(WebhookStore(webhook_settings["ONEHALL_CASES_DATABASE_URL"])) as store:
        store.run_cycle([first, second, replace(first, subscription=other.subscription)], [], [], 100, 8, now)
        hooks.execute(
            "UPDATE webhook_deliveries SET status = 'failed', next_attempt_at = NULL, finished_at = now()"
            " WHERE subscription IN (%s, %s)",
            hook.subscription,
            other.subscription,
        )
        due = store.run_cycle([replace(first, replay="7")], [], [], 100, 8, now).due
        (replay,) = (delivery for delivery in due if delivery.subscription == hook.subscription)
        store.run_cycle([], [(replay, Result(now, 1, 500))], [], 100, 8, now)
        assert hook.statuses() == ["failed", "failed", "pending"]
        store.run_cycle([], [(replay, Result(now, 1, 204))], [], 100, 8, now)
    assert (hook.statuses(), other.statuses()) == (["delivered", "failed", "delivered"], ["failed"])
