"""The Platform page says what is wrong, what still works and what waits, and never shows the unknown as healthy."""

import asyncio
import json
from datetime import timedelta

import httpx2
import pytest

from chassis.diagnostics.finding_records import to_record
from chassis.diagnostics.findings import Finding, State
from chassis.util import clock
from gateway.pages.platform import overview
from gateway.pages.platform.monitoring import prometheus
from gateway.pages.platform.monitoring.alerts import Alert
from gateway.pages.platform.monitoring.prometheus import Reading
from onehall.contracts.errors import ServiceUnavailable, SessionEnded
from tests.support.gateway.city import named, set_city
from tests.support.gateway.fakes import web_session
from tests.support.gateway.platform_page import Shown, WatchedPlatform
from tests.support.gateway.staff_admin import PAGE

EVERYTHING = ["sign-in", "cases", "uploads", "ratings", "codes", "messages", "events"]


@pytest.fixture
def watched():
    return WatchedPlatform()


def with_alerts(monkeypatch, alerts):
    async def read(_url):
        return Reading(alerts, ())

    monkeypatch.setattr(prometheus, "read", read)
    return WatchedPlatform(prometheus_url="http://127.0.0.1:1")


@pytest.mark.parametrize("language", ["en", "zh-Hans", "zh-Hant"])
def test_a_healthy_platform_shows_each_part_with_its_version(watched, language):
    shown = watched.look(language=language)
    assert (shown.verdict, shown.problems, shown.not_well) == ("well", [], {})
    assert {*watched.statuses, "broker", "database-cases", "subscribers"} <= shown.healths.keys()
    assert "0.7.0" in shown.text
    assert "ONEHALL_PROMETHEUS_URL" in shown.text


def test_a_stopped_broker_is_one_problem_and_pages_still_work(watched):
    for process in ("gateway", "cases", "relay-identity", "relay-cases", "relay-rating"):
        watched.fail(process, "broker", "refuses-connections")
    for relay in ("relay-identity", "relay-cases", "relay-rating"):
        del watched.statuses[relay]["queues"]
    watched.statuses["relay-cases"]["unsent"] = 7

    shown = watched.look()

    assert shown.not_well == {"broker": "down", "subscribers": "unknown"}
    assert "1 problem" in shown.text
    assert shown.working == ["sign-in", "cases", "uploads", "ratings"]
    assert shown.connection("published-cases") == "outbox cut 7 waiting"
    assert shown.connection("consumed-notify") == "events cut ? waiting"
    assert "Dead letters: unknown" in shown.text
    assert "/operator/platform/runbook#brokerunreachable" in shown.html


@pytest.mark.parametrize(
    ("process", "stops"),
    [
        ("identity", ["sign-in", "cases", "uploads", "ratings", "codes", "messages"]),
        ("cases", ["cases", "uploads", "ratings", "messages", "events"]),
        ("notify", ["codes", "messages"]),
        ("rating", ["ratings"]),
        ("relay-identity", ["codes"]),
        ("sender-notify", ["codes", "messages"]),
        ("webhooks-cases", ["events"]),
    ],
)
def test_a_stopped_process_is_named_with_what_still_works(watched, process, stops):
    watched.statuses[process] = None
    shown = watched.look()
    assert shown.problems[0] == "process-down"
    assert shown.not_well[process] == "down"
    assert shown.working == [name for name in EVERYTHING if name not in stops]


def test_one_missing_replica_stops_nothing(watched):
    watched.statuses["cases-2"] = None
    shown = watched.look()
    assert (shown.not_well, shown.working) == ({"cases": "degraded"}, EVERYTHING)


def test_a_failing_database_and_mail_server_are_shown_at_their_parts(watched):
    watched.fail("rating", "database", "read-only")
    watched.fail("sender-notify", "provider mail", "refuses-connections")
    shown = watched.look()
    assert shown.not_well == {"database-rating": "degraded", "sender-notify": "degraded"}
    assert "ALTER DATABASE rating RESET" in shown.text
    assert "Start the mail server" in shown.text
    assert shown.working == ["sign-in", "cases", "uploads", "events"]


def test_processes_that_cannot_be_reached_are_unknown(watched):
    watched.statuses = dict.fromkeys(watched.statuses)
    shown = watched.look()
    assert (shown.verdict, shown.problems) == ("unknown", ["statuses-unreachable"])
    assert set(shown.healths.values()) == {"unknown"}


def test_a_service_that_cannot_be_asked_for_its_checks_is_not_well(watched):
    watched.rpc.answers["cases.list_findings"] = ServiceUnavailable("cases")
    assert watched.look().verdict == "unknown"


def without_leader(watched):
    for entry in ("queues", "unsent"):
        del watched.statuses["relay-cases"][entry]


def test_an_office_without_an_officer_is_named(watched):
    set_city(regions=[{"code": "511603001", "name": named("Dongshan")}])
    values = {"department": "civil-affairs", "region": "511603001000", "count": 1, "items": "permit", "cases": 2}
    unstaffed = Finding(State.WRONG, "services-unstaffed", values)
    watched.rpc.answers["cases.list_findings"] = {"findings": [to_record(unstaffed)]}
    assert "Civil Affairs in Dongshan" in watched.look().text


def late_outbox(watched):
    late = Finding(State.WRONG, "outbox-late", {"service": "cases", "waiting": 3})
    watched.rpc.answers["cases.list_findings"] = {"findings": [to_record(late)]}
    watched.statuses["relay-cases"]["unsent"] = 3


def ago(watched, **time):
    return (watched.now - timedelta(**time)).isoformat()


@pytest.mark.parametrize(
    ("blind", "problems"),
    [
        (without_leader, ["queues-unseen"]),
        (lambda watched: watched.queue("notify.cases").update(at=ago(watched, hours=3)), ["queue-uncounted"]),
        (lambda watched: watched.statuses["relay-cases"]["queues"].pop(), []),
        (lambda watched: watched.statuses["webhooks-cases"].pop("webhooks"), ["deliveries-unseen"]),
    ],
    ids=["no relay leads", "old count", "queue not reported", "no dispatcher leads"],
)
def test_a_backlog_that_nobody_counts_is_no_all_clear(watched, blind, problems):
    blind(watched)
    shown = watched.look()
    assert (shown.verdict, shown.problems) == ("unknown", problems)
    assert "All is well" not in shown.text


def test_stuck_deliveries_are_found_without_prometheus(watched):
    watched.statuses["sender-notify"] |= {"messages": 50_000, "messages_since": ago(watched, hours=1)}
    watched.statuses["webhooks-cases"]["webhooks"] = [
        {"queue": "dept.late.x", "waiting": 4, "since": ago(watched, hours=20), "failed": 0},
        {"queue": "dept.failed.x", "waiting": 0, "since": None, "failed": 900},
    ]
    for queue in ("dept.late.x", "dept.failed.x"):
        watched.queue(queue).update(is_webhook=True)
    shown = watched.look()
    assert shown.problems == ["messages-late", "webhook-late"]
    assert shown.not_well == {"subscribers": "degraded", "dept.late.x": "down", "dept.failed.x": "degraded"}
    assert "has given up 900 deliveries to the webhook of failed" in shown.text


def full_disk(watched):
    watched.statuses["cases"]["disk_free"] = {"size": 0, "ratio": 0.0}


@pytest.mark.parametrize("fault", [late_outbox, full_disk])
def test_nothing_is_said_to_work_beside_a_fault_of_unknown_reach(watched, fault):
    fault(watched)
    shown = watched.look()
    assert (shown.verdict, shown.working) == ("down", [])


def test_a_late_outbox_ends_as_soon_as_its_relay_has_emptied_it(watched):
    late_outbox(watched)
    assert watched.look().problems == ["outbox-late"]
    watched.statuses["relay-cases"]["unsent"] = 0
    assert watched.look().verdict == "well"


def test_one_service_without_the_broker_is_no_outage_of_the_broker(watched):
    watched.fail("rating", "broker", "refuses-connections")
    shown = watched.look()
    assert shown.not_well == {"broker": "degraded"}
    assert [name for name in ("calls", "consumed-notify", "consumed-rating") if "cut" in shown.connection(name)] == [
        "consumed-rating"
    ]
    assert "ratings" not in shown.working


def test_a_gateway_that_is_locked_out_of_the_broker_hides_no_other_fault(monkeypatch):
    stuck = Alert("NoRelayLeader", True, clock.now(), {"source": "cases", "process": "relay-cases"})
    watched = with_alerts(monkeypatch, (stuck,))
    watched.fail("gateway", "broker", "ProbableAuthenticationError")
    late_outbox(watched)
    without_leader(watched)
    assert watched.look().problems == ["part-fails", "outbox-late", "NoRelayLeader", "queues-unseen"]

    watched.fail("relay-rating", "broker-resources", "memory-alarm")
    assert "memory alarm" in watched.look().text


def test_a_service_that_answers_no_call_is_not_said_to_work(watched):
    watched.rpc.answers["rating.list_findings"] = ServiceUnavailable("rating")
    watched.statuses["logout-identity"] = None
    assert watched.look().working == [name for name in EVERYTHING if name != "ratings"]


def test_hundreds_of_stopped_subscribers_do_not_bury_our_own_fault(watched):
    late_outbox(watched)
    for number in range(300):
        watched.queue(f"dept.a{number}.cases").update(waiting=1, since=ago(watched, hours=1))
    shown = watched.look()
    assert shown.problems == ["outbox-late", *["program-stopped"] * 6]
    assert "294 more of this kind" in shown.text


def test_a_departments_dead_letters_are_a_note_with_the_button(watched):
    watched.queue("dept.police.cases")["dead"] = 1
    shown = watched.look()
    assert "Notes: 1" in shown.text
    assert 'value="dept.police.cases"' in shown.html


def test_a_fault_that_can_no_longer_be_checked_has_not_ended(monkeypatch):
    alert = Alert("DeadLettersWaiting", False, clock.now(), {"queue": "notify.cases"})
    watched = with_alerts(monkeypatch, (alert,))
    watched.queue("notify.cases")["dead"] = 1
    assert watched.look().problems == ["queue-dead-letters"]
    without_leader(watched)
    assert watched.look().problems[0] == "DeadLettersWaiting"


def test_a_failing_push_service_does_not_hide_stuck_mail(monkeypatch):
    watched = with_alerts(monkeypatch, (Alert("MailPending", True, clock.now()),))
    watched.fail("sender-notify", "provider push", "timeout")
    assert watched.look().problems == ["part-fails", "MailPending"]


def test_a_rate_is_the_growth_in_all_replicas(watched):
    watched.statuses["gateway-2"] = watched.healthy("gateway")
    watched.statuses["gateway"]["counters"] = {"requests.kiosk": 1000}
    assert watched.look().connection("requests-kiosk") == "… rate unknown"

    watched.statuses["gateway"]["counters"] = {"requests.kiosk": 1003}
    watched.statuses["gateway-2"]["counters"] = {"requests.kiosk": 2}
    shown = watched.look(after=2)
    assert (shown.connection("requests-kiosk"), shown.connection("requests-web")) == ("2.5/s", "0/s")


def test_a_rate_is_unknown_after_a_restart(watched):
    watched.statuses["notify"]["counters"] = {"events": 500}
    watched.look()
    watched.statuses["notify"] = watched.healthy("notify")
    assert watched.look().connection("consumed-notify") == "events ? rate unknown 0 waiting"


def test_a_backlog_is_seen_to_drain_even_between_two_polls(watched):
    watched.queue("notify.cases")["waiting"] = 1200
    assert watched.look().connection("consumed-notify").endswith(" 1,200 waiting")
    watched.queue("notify.cases")["waiting"] = 0
    assert watched.look().connection("consumed-notify") == "events 0/s 1,200 → 0 waiting"
    assert watched.look(after=60).connection("consumed-notify") == "events 0/s 0 waiting"


def test_an_old_backlog_shows_its_age_and_then_is_unknown(watched):
    watched.statuses["relay-cases"] |= {"unsent": 3, "unsent_at": watched.now.isoformat()}
    assert watched.look(after=30).connection("published-cases").endswith("3 waiting (30 s ago)")
    assert watched.look(after=60).connection("published-cases").endswith("? waiting")


def test_subscribers_that_are_behind_come_first(watched):
    for number in range(8):
        watched.queue(f"dept.a{number}.cases")
    watched.queue("dept.slow.cases").update(waiting=5, since=(watched.now - timedelta(minutes=2)).isoformat())
    watched.queue("dept.stopped.cases").update(waiting=9, since=(watched.now - timedelta(hours=1)).isoformat())
    watched.queue("dept.webhook.cases").update(is_webhook=True)
    waiting = {"queue": "dept.webhook.cases", "waiting": 4, "since": (watched.now - timedelta(minutes=2)).isoformat()}
    watched.statuses["webhooks-cases"]["webhooks"] = [waiting]

    shown = watched.look()

    assert shown.not_well == {"subscribers": "degraded", "dept.stopped.cases": "down"}
    assert [part for part in shown.healths if part.startswith("dept.")][:3] == [
        *("dept.stopped.cases", "dept.slow.cases", "dept.webhook.cases")
    ]
    assert shown.connection("subscriptions").endswith("18 waiting")
    assert "and 5 more" in shown.text


def test_events_that_the_demo_keeps_are_no_backlog_in_the_diagram(watched):
    watched.queue("dept.tax.cases").update(waiting=25, since=watched.now.isoformat(), is_lag_exempt=True)
    watched.queue("dept.tax.own").update(waiting=2, since=watched.now.isoformat())

    assert watched.look().connection("subscriptions").endswith(" 2 waiting")


def test_a_webhook_is_unknown_while_its_deliveries_are(watched):
    watched.queue("dept.webhook.cases").update(is_webhook=True)
    watched.statuses["webhooks-cases"] = None
    assert watched.look().healths["dept.webhook.cases"] == "unknown"


def test_dead_letters_are_counted_and_sent_again_by_one_button(watched):
    watched.queue("notify.cases")["dead"] = 2
    shown = watched.look()
    assert shown.problems == ["queue-dead-letters"]
    assert "Dead letters: 2" in shown.text
    assert 'form="redrive"' in shown.html
    assert 'value="notify.cases"' in shown.html
    assert "messages" not in shown.working


def test_refused_seals_are_tried_again_by_one_button(watched):
    refused = {"number": 2, "since": clock.now().isoformat(), "reason": "certificate expired"}
    watched.statuses["cases"]["refused_seals"] = refused
    shown = watched.look()
    assert shown.problems == ["seals-refused"]
    assert 'form="retry-seals"' in shown.html


def test_refused_seals_stay_a_problem_while_they_are_tried_again(watched):
    watched.statuses["cases"]["refused_seals"] = {"number": 2, "since": clock.now().isoformat(), "reason": None}
    shown = watched.look()
    assert shown.problems == ["seals-retried"]
    assert "trying again" in shown.text
    assert 'form="retry-seals"' not in shown.html


def test_an_alert_is_listed_unless_a_finding_names_its_cause(monkeypatch):
    since = clock.now()
    watched = with_alerts(monkeypatch, (Alert("BrokerUnreachable", True, since), Alert("AccessLogBroken", True, since)))
    watched.fail("gateway", "broker", "refuses-connections")
    shown = watched.look()
    assert shown.problems == ["part-fails", "AccessLogBroken"]
    assert "/operator/platform/runbook#accesslogbroken" in shown.html
    assert shown.working == []


def test_the_alerts_of_a_fault_that_has_just_ended_get_time_to_resolve(monkeypatch):
    watched = with_alerts(monkeypatch, (Alert("BrokerUnreachable", True, clock.now()),))
    watched.fail("gateway", "broker", "refuses-connections")
    watched.look()
    watched.statuses["gateway"] = watched.healthy("gateway")

    shown = watched.look()
    assert (shown.verdict, shown.problems) == ("degraded", [])
    assert "Its cause has just ended" in shown.text
    assert watched.look(after=180).problems == ["BrokerUnreachable"]


def test_a_restart_does_not_end_an_alert_that_fired_before_it(monkeypatch):
    watched = with_alerts(monkeypatch, (Alert("ActsFailing", True, clock.now() - timedelta(hours=2), {"act": "file"}),))
    watched.statuses["cases"] = None
    watched.look()
    watched.statuses["cases"] = watched.healthy("cases")
    assert watched.look().problems == ["ActsFailing"]


def test_only_the_demos_own_queues_may_wait_unread(watched):
    unread = {"waiting": 27, "since": ago(watched, hours=1)}
    watched.queue("dept.tax.cases").update(unread, is_lag_exempt=True)
    assert watched.look().verdict == "well"
    watched.queue("dept.police.cases").update(unread)
    assert watched.look().problems == ["program-stopped"]


def test_replayed_events_are_late_only_after_they_have_waited_in_their_queue(watched):
    queue = watched.queue("dept.new.cases")
    queue.update(waiting=500, since=ago(watched, days=2), empty_at=ago(watched, seconds=20))
    assert watched.look().verdict == "well"
    queue["empty_at"] = ago(watched, minutes=16)
    assert watched.look().problems == ["program-stopped"]


def test_a_disabled_webhook_is_marked_at_once(watched):
    watched.queue("dept.off.x").update(is_webhook=True)
    disabled = {"queue": "dept.off.x", "waiting": 0, "since": None, "failed": 0, "is_disabled": True}
    watched.statuses["webhooks-cases"]["webhooks"] = [disabled]
    shown = watched.look()
    assert shown.healths["dept.off.x"] == "degraded"
    assert "the webhook of off is switched off" in shown.text


def test_no_department_is_blamed_for_our_stopped_dispatcher(watched):
    watched.queue("dept.a.x").update(is_webhook=True, waiting=3, since=ago(watched, hours=1))
    watched.statuses["webhooks-cases"] = None
    assert watched.look().problems == ["process-down"]


def test_many_alerts_of_one_rule_are_one_problem(monkeypatch):
    alerts = tuple(Alert("WebhookLate", False, clock.now(), {"queue": f"dept.a{number}.x"}) for number in range(30))
    shown = with_alerts(monkeypatch, alerts).look()
    assert shown.problems == ["WebhookLate"]
    assert "dept.a7.x, and 22 more" in shown.text


@pytest.mark.parametrize(("alerts", "verdict", "problems"), [((), "well", []), (None, "unknown", ["alerts-unseen"])])
def test_alerts_that_cannot_be_read_are_not_taken_for_none(monkeypatch, alerts, verdict, problems):
    shown = with_alerts(monkeypatch, alerts).look()
    assert (shown.verdict, shown.problems) == (verdict, problems)


@pytest.mark.slow
def test_ten_pages_cost_as_much_as_one(watched):
    async def open_ten():
        async with client_of(watched) as client:
            return await asyncio.gather(*(client.get("/operator/platform") for _ in range(10)))

    assert {response.status_code for response in asyncio.run(open_ten())} == {200}
    assert (watched.polls, len(watched.rpc.of("cases.list_findings"))) == (1, 1)

    for _ in range(29):
        watched.look(after=2)
    assert (watched.polls, len(watched.rpc.of("cases.list_findings"))) == (30, 1)
    watched.look(after=2)
    assert len(watched.rpc.of("cases.list_findings")) == 2


@pytest.mark.parametrize("role", [None, "officer", "auditor"])
@pytest.mark.parametrize("path", ["/operator/platform", "/operator/platform/news"])
def test_only_operators_get_the_page_and_its_stream(role, path):
    watched = WatchedPlatform(role)
    assert watched.gateway.get(path, headers=PAGE).status_code == 403
    assert watched.polls == 0


@pytest.mark.parametrize("is_signed_in", [True, False])
def test_without_identity_the_error_page_names_it(watched, is_signed_in):
    for method in ("identity.get_web_session", "identity.answer_protocol"):
        watched.rpc.answers[method] = ServiceUnavailable("identity")
    if not is_signed_in:
        watched.gateway.cookies.clear()
    response = watched.gateway.get("/operator/platform", headers=PAGE)
    assert response.status_code == 503
    assert "The service identity does not answer" in response.text
    assert "onehall doctor" in response.text


def client_of(watched):
    transport = httpx2.ASGITransport(app=watched.gateway.app)
    return httpx2.AsyncClient(transport=transport, base_url=watched.gateway.base_url, cookies=watched.gateway.cookies)


def stream_until(watched, monkeypatch, *later_sessions):
    """Return the events of a stream. After the first check of its session, `identity` gives these responses."""
    expires_at = clock.now() + timedelta(minutes=10)
    responses = [web_session(roles=["operator"]) | {"expires_at": expires_at.isoformat()}, *later_sessions]

    def get_web_session(*_):
        response = responses.pop(0)
        if not responses:
            monkeypatch.setattr(clock, "now", lambda: expires_at)
        if isinstance(response, Exception):
            raise response
        return response

    async def next_poll():
        watched.gateway.state.web_sessions.forget("web-1")
        await asyncio.sleep(0)

    watched.rpc.answers["identity.get_web_session"] = get_web_session
    monkeypatch.setattr(overview, "CHECK_SECONDS", 0)
    monkeypatch.setattr(watched.poller, "wait_until_due", next_poll)
    events = watched.gateway.get("/operator/platform/news").text.strip().split("\n\n")
    assert responses == []
    return events


@pytest.mark.parametrize("later", [SessionEnded(), web_session(roles=["officer"])], ids=["signed-out", "role-lost"])
def test_the_stream_ends_with_the_right_to_it(watched, monkeypatch, later):
    first, *_, last = stream_until(watched, monkeypatch, later)
    assert Shown(json.loads(first.removeprefix("data: "))).verdict == "well"
    assert last == "event: over\ndata: over"


def test_without_identity_the_stream_lasts_until_its_token_expires(watched, monkeypatch):
    events = stream_until(watched, monkeypatch, *[ServiceUnavailable("identity")] * 3)
    assert events[-1] == "event: identity\ndata: down"
