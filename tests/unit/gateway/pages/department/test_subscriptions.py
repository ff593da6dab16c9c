"""The pages of a department's subscriptions. The journeys run their snippets against a real platform."""

import re
import time
from types import SimpleNamespace

import pytest
import requests
from pydantic import SecretStr

from gateway.pages.department.subscriptions.snippets import find_broker_url, write_reader
from onehall.contracts.errors import DeliveryNotFailed, ReplayTooSoon, SubscriptionNameTaken
from tests.support.gateway.city import named, set_city
from tests.support.gateway.fakes import ITEM
from tests.support.gateway.sessions import signed_in

SUBSCRIPTION = {
    "name": "permits",
    "owner": "civil-affairs",
    "filter": {
        "types": ["case.closed", "case.submitted"],
        "departments": ["civil-affairs"],
        "regions": ["*"],
        "kinds": ["*"],
        "items": ["residence-permit", "newer-item"],
    },
    "delivery": "amqp",
    "queue": "dept.civil-affairs.permits",
    "url": None,
    "status": "active",
    "created_at": "2026-11-01T02:03:04Z",
    "ends_at": None,
    "ended_at": None,
    "end_reason": None,
    "waiting": 7,
    "dead": 3,
    "dead_since": "2026-11-02T22:03:04Z",
}
REPLAY = {"kind": "start", "requested_at": "2026-11-01T02:03:04Z", "finished_at": None, "remaining": 120}
WILDCARD = {part: ["*"] for part in SUBSCRIPTION["filter"]} | {"departments": ["civil-affairs"]}
CHOICES = {
    "agreements": [],
    "filter": WILDCARD,
    "types": ["case.submitted", "question.asked"],
    "items": [{"code": ITEM["code"], "name": ITEM["name"], "region": "511602"}],
    "omitted_items": 0,
}
WEBHOOK = {"url": "https://a.example/", "former_secret_until": None}
HERE = "/department/subscriptions/permits?lang=en"
NEW = "/department/new-subscription?lang=en"
FORM = {"name": "permits", "way": "amqp", "events": "usual", "services": "all", "start": "now"}


def department(subscription=SUBSCRIPTION, **responses):
    activity = {"waiting": None, "readers": None, "counted_at": None, "events": [], "since": None}
    details = {"subscription": subscription, "item_names": {}, "replays": [REPLAY], "activity": activity}
    usual = {
        "list_subscriptions": {"items": [subscription], "next": "n"},
        "get_subscription": subscription,
        "get_subscription_details": details | {"webhook": None, "deliveries": None},
        "get_subscription_choices": CHOICES,
        "create_subscription": subscription,
        "get_names": {"items": {ITEM["code"]: ITEM["name"]}},
    }
    by_method = {f"cases.{method}": response for method, response in (usual | responses).items()}
    return signed_in(by_method, roles=["officer"], department="civil-affairs")


def test_an_officer_sees_the_departments_subscriptions_in_words():
    rpc, client = department()
    text = client.get("/department/?lang=en").text
    assert "Closed, Submitted · Civil Affairs · Residence permit, newer-item" in text
    assert "7 waiting" in text
    assert 'href="/department/subscriptions/permits"' in text
    assert 'href="/department/?cursor=n"' in text
    assert rpc.of("cases.list_subscriptions") == [(None, 20)]


@pytest.mark.parametrize("path", ["/department/?lang=en", HERE, NEW])
def test_the_wildcard_is_shown_with_what_it_leaves_out(path):
    _, client = department(SUBSCRIPTION | {"filter": WILDCARD})
    left_out = client.get(path).text.partition("Every event except: ")[2].partition("<")[0]
    assert left_out.count(",") == 5
    assert "question" in left_out.lower()


@pytest.mark.parametrize("path", ["/department/?lang=en", HERE])
def test_a_filter_promises_neither_townships_nor_new_cases_of_a_closed_department(path):
    _, client = department(SUBSCRIPTION | {"filter": WILDCARD | {"regions": ["511602"]}})
    assert "Sichuan (own services)" in client.get(path).text
    assert "earlier cases" not in client.get(path).text
    closed = {"code": "civil-affairs", "name": named("Welfare"), "closed": True, "successor": "labour"}
    set_city(departments=[closed, {"code": "labour", "name": named("Labour")}])
    assert "Welfare (earlier cases only; new ones go to Labour)" in client.get(path).text


def test_a_queue_shows_status_replay_and_dead_letters_and_guesses_no_count():
    text = department()[1].get(HERE).text
    for shown in ("dept.civil-affairs.permits", "Active", "120 left", "3 since 3 Nov 2026", "onehall.test"):
        assert shown in text
    assert "Waiting: unknown. Readers: unknown." in text


def test_ended_subscription_shows_the_reason():
    ended = {"status": "ended", "ended_at": "2026-11-02T02:03:04Z", "end_reason": "agreement"}
    text = department(SUBSCRIPTION | ended)[1].get(HERE).text
    assert "agreement that allowed this subscription has ended" in text
    assert "Send a test event" not in text


@pytest.mark.parametrize(
    ("typed", "parts", "start"),
    [
        ({"url": "left over"}, {}, "now"),
        ({"events": "every", "start": "beginning"}, {"types": CHOICES["types"]}, "beginning"),
        (
            {"events": "chosen", "types": "question.asked", "services": "chosen", "items": "residence-permit"},
            {"types": ["question.asked"], "items": ["residence-permit"]},
            "now",
        ),
        ({"start": "day", "since": "2026-11-02"}, {}, "2026-11-02T00:00:00+08:00"),
    ],
)
def test_the_form_asks_for_what_was_chosen(typed, parts, start):
    rpc, client = department()
    assert client.post(NEW, data=FORM | typed).status_code == 303
    assert rpc.of("cases.create_subscription") == [("permits", WILDCARD | parts, "amqp", None, start)]


@pytest.mark.parametrize(
    ("typed", "field"),
    [
        ({"way": "webhook", "url": "https://me:secret@127.0.0.1/"}, "url"),
        ({"types": "question.asked"}, "events"),
        ({"items": "residence-permit"}, "services"),
        ({"start": "day", "since": "yesterday"}, "since"),
    ],
)
def test_a_wrong_form_comes_back_and_creates_nothing(typed, field):
    rpc, client = department()
    page = client.post(NEW, data=FORM | typed)
    assert (page.status_code, rpc.of("cases.create_subscription")) == (422, [])
    assert f'id="{field}-fault"' in page.text
    assert 'value="permits"' in page.text


def test_a_refusal_is_shown_on_its_page():
    _, client = department(create_subscription=SubscriptionNameTaken("permits"), replay_subscription=ReplayTooSoon(40))
    assert 'id="name-fault"' in client.post(NEW, data=FORM).text
    assert "again in 40 seconds" in client.post(HERE, data={"action": "replay", "since": "2026-11-02"}).text


def test_a_secret_is_shown_once_and_a_reload_does_not_rotate_again():
    rotated = {"secret": "whsec_new", "former_until": "2026-11-03T02:03:04Z"}
    confirmed = {"action": "rotate", "shown": "", "sure": "yes"}
    _, client = department(get_webhook=WEBHOOK, rotate_secret=rotated)
    assert "whsec_new" not in client.post(HERE, data={"action": "rotate"}).text
    page = client.post(HERE, data=confirmed)
    assert (page.status_code, page.headers["cache-control"]) == (200, "no-store")
    assert "export ONEHALL_WEBHOOK_SECRET=whsec_new" in page.text

    rpc, client = department(get_webhook=WEBHOOK | {"former_secret_until": rotated["former_until"]})
    assert (client.post(HERE, data=confirmed).status_code, rpc.of("cases.rotate_secret")) == (303, [])


@pytest.mark.parametrize(
    "state",
    [
        {"status": "failed", "attempts": 11, "next_attempt_at": None},
        {"status": "pending", "attempts": 1, "next_attempt_at": "2026-11-01T03:03:04Z"},
    ],
)
def test_a_failing_event_can_be_sent_again_and_a_second_press_does_not_replay_it(state):
    failed = {"id": 7, "type": "case.closed", "subject": "s", "case": "1", "at": "2026-11-01T02:03:04Z"}
    failed |= state | {"is_replay": False, "status_code": 500}
    webhook = WEBHOOK | {
        "status": "active",
        "pending": 0,
        "failed": 1,
        "disabled_at": None,
        "rests_until": None,
        "paused_at": None,
    }
    subscription = SUBSCRIPTION | {"delivery": "webhook", "queue": None, "url": webhook["url"]}
    details = {"subscription": subscription, "item_names": {}, "replays": [], "activity": None}
    details |= {"webhook": webhook, "deliveries": {"items": [failed], "next": None}}
    arrived = DeliveryNotFailed("7", "delivered")
    rpc, client = department(get_subscription_details=details, retry_delivery=arrived, resend_delivery={})
    (button,) = re.findall(r'name="(\w+)" value="7"', client.get(HERE).text)
    assert client.post(HERE, data={"action": "resend-delivery", button: "7"}).status_code == 303
    assert (rpc.of("cases.retry_delivery"), rpc.of("cases.resend_delivery")) == ([("permits", 7)], [])


def test_deleting_asks_first():
    rpc, client = department(end_subscription=None)
    assert "Delete this subscription?" in client.post(HERE, data={"action": "delete"}).text
    assert rpc.of("cases.end_subscription") == []
    client.post(HERE, data={"action": "delete", "sure": "yes"})
    assert rpc.of("cases.end_subscription") == [("permits",)]


@pytest.mark.parametrize(
    ("own", "for_departments", "shown"),
    [
        ("amqp://gateway:secret@rabbitmq:5672/%2F", "", None),
        ("amqp://gateway:secret@127.0.0.1:5672/%2F", "", None),
        ("amqp://gateway:secret@rabbitmq:5672/%2F", "amqps://bus.example:5671/", "amqps://bus.example:5671/%2F"),
        ("amqps://gateway:secret@bus.example/%2F", "", "amqps://bus.example/%2F"),
    ],
)
def test_a_real_platform_shows_only_a_broker_that_departments_can_reach(own, for_departments, shown):
    settings = SimpleNamespace(
        amqp_uri=SecretStr(own), departments_broker_url=for_departments, is_production=True, vhost="/"
    )
    assert find_broker_url(settings) == shown


@pytest.mark.parametrize(("status_code", "is_by_replay"), [(204, False), (500, True), (None, True)])
def test_a_delivery_whose_replay_has_arrived_shows_no_error_as_a_success(status_code, is_by_replay):
    delivery = {"id": 1, "type": "case.closed", "subject": "1", "case": "1", "at": "2026-11-01T02:03:04Z"}
    delivery |= {"status": "delivered", "is_replay": False, "next_attempt_at": None, "attempts": 11}
    delivery |= {"status_code": status_code, "error": None if status_code else "timeout"}
    details = {
        "subscription": SUBSCRIPTION | {"delivery": "webhook", "queue": None, "url": WEBHOOK["url"]},
        "webhook": WEBHOOK
        | {"status": "active", "pending": 0, "failed": 0, "disabled_at": None, "rests_until": None, "paused_at": None},
        "deliveries": {"items": [delivery], "next": None},
    }
    details |= {"item_names": {}, "replays": [], "activity": None}
    text = department(get_subscription_details=details)[1].get(HERE).text
    assert ("Arrived as a replay" in text, "HTTP " in text) == (is_by_replay, not is_by_replay)


def test_the_reader_outlasts_a_restart_of_the_platform_and_ends_on_a_wrong_secret(monkeypatch):
    statuses = iter([503, 502, 401])

    def respond(*_, **__):
        response = requests.Response()
        response.status_code, response._content = next(statuses), b"invalid_client"
        return response

    monkeypatch.setattr(requests, "post", respond)
    monkeypatch.setattr(time, "sleep", lambda _: None)
    monkeypatch.setenv("ONEHALL_CLIENT_ID", "reader")
    monkeypatch.setenv("ONEHALL_CLIENT_SECRET", "wrong")
    program = write_reader(department()[1].state.settings, SUBSCRIPTION["queue"]).program
    with pytest.raises(SystemExit, match="invalid_client"):
        exec(program, {})  # noqa: S102


def test_the_list_shows_failed_events_and_one_press_sends_them_again():
    rpc, gateway = department(SUBSCRIPTION | {"failed": 2}, retry_failed_deliveries=None)
    listed = gateway.get("/department/?lang=en").text
    assert "Not delivered: 2" in listed
    assert "Events failed" in listed
    assert gateway.post(HERE, data={"action": "retry-failed"}).status_code == 303
    assert rpc.of("cases.retry_failed_deliveries") == [("permits",)]
