"""Dispatchers are killed, race each other, or lose broker and database. No event is lost, and one that is sent twice
has the same id."""

from contextlib import ExitStack

import httpx2
import pytest
from standardwebhooks import Webhook

from chassis.messaging import broker_topology
from tests.support.factories.webhooks import events, new_case
from tests.support.fakes.webhook_endpoint import StubResponse
from tests.support.servers.processes import SLOW, Failpoint, kill, running, wait_until

pytestmark = pytest.mark.no_retry

DISPATCHER = ["chassis.webhooks", "cases"]


@pytest.mark.slow
def test_killed_between_sending_and_marking_it_sends_again_with_the_same_id(
    webhook_settings, hooks, endpoint, tmp_path
):
    hook = hooks.add(endpoint.url)
    first, second = events(new_case(), 2)
    hook.publish([first, second])
    failpoint = Failpoint("webhooks.sent", tmp_path)
    with running(DISPATCHER, webhook_settings, **failpoint.environment) as dispatcher:
        failpoint.wait()
        kill(dispatcher)
    assert endpoint.ids == [first.id]
    with running(DISPATCHER, webhook_settings):
        wait_until("both are delivered", lambda: hook.statuses() == ["delivered", "delivered"])
    assert endpoint.ids == [first.id, first.id, second.id]


@pytest.mark.slow
def test_killed_between_saving_and_acknowledging_it_sends_once(webhook_settings, hooks, endpoint, tmp_path):
    hook = hooks.add(endpoint.url)
    each = events(new_case(), 3)
    hook.publish(each)
    failpoint = Failpoint("webhooks.saved", tmp_path)
    with running(DISPATCHER, webhook_settings, **failpoint.environment) as dispatcher:
        failpoint.wait()
        kill(dispatcher)
    assert hook.statuses(), "the dispatcher has saved the delivery"
    with running(DISPATCHER, webhook_settings):
        wait_until("all are delivered", lambda: hook.statuses() == ["delivered"] * 3)
        wait_until("the queue is empty", lambda: hooks.depth(hook.queue.name) == 0)
    assert endpoint.ids == [event.id for event in each]


@pytest.mark.slow
def test_of_two_dispatchers_one_sends_and_the_other_takes_over(webhook_settings, hooks, endpoint):
    hook = hooks.add(endpoint.url)
    case = new_case()
    with ExitStack() as stack:
        first = stack.enter_context(running(DISPATCHER, webhook_settings))
        hook.publish(events(case, 3))
        wait_until("the first sends", lambda: hook.statuses() == ["delivered"] * 3)
        stack.enter_context(running(DISPATCHER, webhook_settings))
        hook.publish(events(case, 3, first=4))
        wait_until("sent once", lambda: hook.statuses() == ["delivered"] * 6)
        assert len(endpoint.ids) == 6
        kill(first)
        hook.publish(events(case, 3, first=7))
        wait_until("the second goes on", lambda: hook.statuses() == ["delivered"] * 9)
    assert len(endpoint.ids) == 9
    assert len(set(endpoint.ids)) == 9


def test_graceful_shutdown_waits_for_the_response_and_marks_the_delivery(webhook_settings, hooks, endpoint):
    hook = hooks.add(endpoint.url)
    with running(DISPATCHER, webhook_settings) as dispatcher:
        endpoint.answer = lambda _: dispatcher.terminate() or StubResponse()
        hook.publish(events(new_case(), 1))
        assert dispatcher.wait(SLOW) == 0
    assert hook.statuses() == ["delivered"]


@pytest.mark.slow
def test_the_dispatcher_recovers_from_a_lost_database_connection(dispatcher, hooks, endpoint):
    hook = hooks.add(endpoint.url)
    hook.publish(events(new_case(), 1))
    wait_until("it sends", lambda: hook.statuses() == ["delivered"])
    hooks.execute(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'onehall-webhooks%%'"
    )
    hook.publish(events(new_case(), 1))
    wait_until("it sends again", lambda: hook.statuses() == ["delivered", "delivered"])


@pytest.mark.slow
def test_a_lost_queue_is_consumed_again_once_recreated(dispatcher, hooks, endpoint):
    hook, other = hooks.add(endpoint.url), hooks.add(endpoint.url)
    hook.publish(events(new_case(), 1))
    wait_until("it is read", lambda: hook.statuses() == ["delivered"])
    hooks.broker.channel().queue_delete(hook.queue.name)
    other.publish(events(new_case(), 1))
    wait_until("others go on", lambda: other.statuses() == ["delivered"])
    broker_topology.declare_unbound(hooks.broker.channel(), hook.queue)
    hook.publish(events(new_case(), 1))
    wait_until("it is read again", lambda: hook.statuses() == ["delivered", "delivered"])


@pytest.mark.slow
def test_an_ended_subscription_gets_nothing_more(dispatcher, hooks, endpoint):
    hook, other = hooks.add(endpoint.url), hooks.add(endpoint.url)
    endpoint.answer = lambda _: StubResponse(503)
    hook.publish(events(new_case(), 1))
    wait_until("it was tried", lambda: len(endpoint.ids) == 1)
    hooks.execute(
        "UPDATE subscriptions SET ended_at = now(), end_reason = 'agreement' WHERE id = %s", hook.subscription
    )
    hook.hurry()
    (event,) = events(new_case(), 1)
    other.publish([event])
    wait_until("another one is asked", lambda: event.id in endpoint.ids)
    assert len(endpoint.ids) == 2


@pytest.mark.slow
def test_a_forbidden_ip_address_is_refused_at_each_connection(webhook_settings, hooks, endpoint):
    hook = hooks.add(endpoint.url)
    hook.publish(events(new_case(), 1))
    with running(DISPATCHER, webhook_settings, ONEHALL_WEBHOOK_PRIVATE_ADDRESSES="10.0.0.0/8"):
        wait_until("it is refused", lambda: hook.attempts() == [(None, "address-refused")])
    assert endpoint.received == []


@pytest.mark.slow
def test_a_secret_encrypted_with_another_key_is_reported_and_nothing_is_sent_unsigned(
    webhook_settings, hooks, endpoint
):
    hook = hooks.add(endpoint.url)
    hook.publish(events(new_case(), 1))
    with running(DISPATCHER, webhook_settings, ONEHALL_WEBHOOK_KEY="A" * 43):
        wait_until("it is refused", lambda: hook.attempts() == [(None, "unreadable-secret")])
    assert endpoint.received == []


@pytest.mark.slow
def test_rotating_an_unreadable_secret_restores_delivery(webhook_settings, hooks, endpoint):
    hook = hooks.add(endpoint.url)
    hooks.execute("UPDATE webhooks SET secret = %s WHERE subscription = %s", b"of another key" * 4, hook.subscription)
    secret = hooks.rotate(hook)
    hook.publish(events(new_case(), 1))
    with running(DISPATCHER, webhook_settings):
        wait_until("it is delivered", lambda: hook.statuses() == ["delivered"])
    Webhook(secret).verify(endpoint.received[0].body, endpoint.received[0].headers)


@pytest.mark.slow
def test_pending_deliveries_and_paused_endpoints_are_in_the_metrics(webhook_settings, hooks, servers):
    hook = hooks.add("https://127.0.0.1:1024/")
    hook.publish(event for case in (new_case() for _ in range(8)) for event in events(case, 1))
    expected = {
        'onehall_webhook_leader{source="cases"} 1.0',
        f'onehall_webhook_pending{{queue="{hook.queue.name}"}} 8.0',
        f'onehall_webhook_resting{{queue="{hook.queue.name}"}} 1.0',
        f'onehall_webhook_failed{{queue="{hook.queue.name}"}} 0.0',
    }
    # use the port of the platform's own process, which does not run here
    port = servers.ports["webhooks-cases"]
    with running(DISPATCHER, webhook_settings, ONEHALL_HTTP_PORT=str(port)):
        wait_until("all of it is told", lambda: expected <= set(scrape(port)))


def test_a_paused_webhook_keeps_its_events_in_order_and_is_never_late(webhook_settings, hooks, servers, endpoint):
    hook = hooks.add(endpoint.url)
    hooks.execute("UPDATE webhooks SET paused_at = now() WHERE subscription = %s", hook.subscription)
    waiting = events(new_case(), 3)
    hook.publish(waiting)
    port = servers.ports["webhooks-cases"]

    def find_backlog():
        backlogs = httpx2.get(f"http://127.0.0.1:{port}/statusz").json().get("webhooks", ())
        return next((found for found in backlogs if (found["queue"], found["waiting"]) == (hook.queue.name, 3)), None)

    with running(DISPATCHER, webhook_settings, ONEHALL_HTTP_PORT=str(port)):
        wait_until("they have left the queue", lambda: hook.statuses() == ["pending"] * 3)
        backlog = wait_until("they are counted", find_backlog)
        assert (backlog["is_paused"], backlog["since"], endpoint.received) == (True, None, [])
        assert [line for line in scrape(port) if hook.queue.name in line] == []

        # the endpoint rests, so that the events still wait when they are measured
        of_hook = hook.subscription
        hooks.execute("UPDATE webhook_deliveries SET created_at = '2026-01-01' WHERE subscription = %s", of_hook)
        hooks.execute(
            "UPDATE webhooks SET paused_at = NULL, pause_ended_at = now(), rests_until = now() + interval '1 hour'"
            " WHERE subscription = %s",
            of_hook,
        )
        oldest = f'onehall_webhook_oldest_seconds{{queue="{hook.queue.name}"}}'
        (age,) = wait_until("it is measured", lambda: [line for line in scrape(port) if line.startswith(oldest)])
        assert float(age.split()[1]) < 3600

        hook.hurry()
        wait_until("all are delivered", lambda: hook.statuses() == ["delivered"] * 3)
    assert endpoint.ids == [event.id for event in waiting]


def scrape(port: int) -> list[str]:
    try:
        return httpx2.get(f"http://127.0.0.1:{port}/metrics").text.splitlines()
    except httpx2.TransportError:
        return []


@pytest.mark.slow
@pytest.mark.parametrize("arguments", [[], ["notify"], ["cases", "cases"]])
def test_wrong_arguments_exit_with_code_1(arguments, webhook_settings):
    with running(["chassis.webhooks", *arguments], webhook_settings) as process:
        assert process.wait(SLOW) == 1


def test_old_finished_deliveries_are_deleted(hooks, webhook_settings):
    hook = hooks.add("https://hook.example/")
    for days in (31, 29):
        hooks.execute(
            "INSERT INTO webhook_deliveries (subscription, event_id, replay, type, subject, sequence, body, status,"
            " created_at, finished_at) VALUES (%s, %s, '', 'case.submitted', %s, 1, '{}', 'delivered', now(),"
            " now() - make_interval(days => %s))",
            hook.subscription,
            str(days),
            str(days),
            days,
        )
    with running(DISPATCHER, webhook_settings):
        wait_until("the older one is deleted", lambda: len(hook.statuses()) == 1)


@pytest.mark.slow
def test_events_are_held_and_not_requeued_while_the_database_disk_is_full(webhook_settings, hooks, endpoint, tmp_path):
    hook = hooks.add(endpoint.url)
    full = "BEGIN RAISE 'no space left on device' USING ERRCODE = 'disk_full'; END"
    hooks.execute(f"CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ {full} $$")
    hooks.execute("CREATE TRIGGER full_disk BEFORE INSERT ON webhook_deliveries EXECUTE FUNCTION refuse()")
    log = tmp_path / "log"
    try:
        each = events(new_case(), 3)
        hook.publish(each)
        with log.open("wb") as output, running(DISPATCHER, webhook_settings, log=output):
            wait_until("it waits", lambda: "waiting until there is room" in log.read_text())
            hooks.execute("DROP FUNCTION refuse CASCADE")
            wait_until("all are delivered", lambda: hook.statuses() == ["delivered"] * 3)
        assert "webhooks get no events now" not in log.read_text()
        assert endpoint.ids == [event.id for event in each]
    finally:
        hooks.execute("DROP FUNCTION IF EXISTS refuse CASCADE")
