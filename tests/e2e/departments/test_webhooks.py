"""A department subscribes by webhook over the API: what it receives, what it sees about failures, and what it can do
about them."""

import json
import uuid
from contextlib import closing

import httpx2
import psycopg2
import pytest
from standardwebhooks import Webhook

from cli.demo.stories import ITEM
from tests.support.factories.demo_users import department
from tests.support.fakes.webhook_endpoint import StubResponse, listening
from tests.support.servers.processes import wait_until

SUBSCRIPTIONS = "/api/v1/subscriptions"
RARE_ITEM = "elderly-card"
POSTPONE = "UPDATE webhook_deliveries SET next_attempt_at = now() + interval '1 day' WHERE id = %s AND attempts > 0"


@pytest.fixture(scope="module")
def api(platform):
    with department(platform, "civil-affairs") as client:
        yield client


@pytest.fixture(scope="module")
def stranger(platform):
    with department(platform, "market-regulation") as client:
        yield client


@pytest.fixture
def endpoint(webhook_ca):
    with listening(webhook_ca) as endpoint:
        yield endpoint


@pytest.fixture
def subscribe(api):
    """Make a subscription by webhook. Return its name and its secret."""
    names = []

    def make(url, **more):
        name = f"hook-{uuid.uuid4().hex[:12]}"
        names.append(name)
        payload = {"name": name, "delivery": "webhook", "url": url, "filter": {"items": [ITEM]}, **more}
        made = api.post(SUBSCRIPTIONS, json=payload)
        assert made.status_code == httpx2.codes.CREATED, made.text
        again = api.post(SUBSCRIPTIONS, json=payload).raise_for_status().json()
        assert (again["id"], again.get("secret")) == (made.json()["id"], None), "the secret is shown only once"
        wait_until("it is active", lambda: get(api, name)["status"] == "active")
        return name, made.json()["secret"]

    yield make
    for name in names:
        api.delete(f"{SUBSCRIPTIONS}/{name}")


def get(client, name, part=""):
    return client.get(f"{SUBSCRIPTIONS}/{name}{part}").raise_for_status().json()


def test_a_case_arrives_signed_and_in_order_and_is_seen_in_the_attempts(people, api, endpoint, subscribe):
    name, secret = subscribe(endpoint.url)
    number = people.file().json()["number"]
    people.close(number)
    wait_until("all arrived", lambda: len(received_for(endpoint, number)) == 4)

    received = [Webhook(secret).verify(each.body, each.headers) for each in received_for(endpoint, number)]
    types = ["case.submitted", "case.accepted", "case.approved", "case.closed"]
    assert [(event["type"], event["sequence"]) for event in received] == [(t, n) for n, t in enumerate(types, 1)]
    attempts = wait_until("all are marked", lambda: attempts_of(api, name, number, 4))
    assert [attempt["type"] for attempt in attempts] == types[::-1], "the newest attempt comes first"
    assert {(each["status_code"], each["delivery_status"], each["error"]) for each in attempts} == {
        (200, "delivered", None)
    }
    assert [each["event_id"] for each in attempts] == [each.id for each in received_for(endpoint, number)][::-1]


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_a_local_run_posts_to_this_machine_without_a_certificate(api, subscribe, host):
    with listening(None, host) as endpoint:
        name, secret = subscribe(endpoint.url)
        api.post(f"{SUBSCRIPTIONS}/{name}/test").raise_for_status()
        wait_until("the test event arrived", lambda: endpoint.received)
        (received,) = endpoint.received
        assert Webhook(secret).verify(received.body, received.headers)["type"] == "onehall.test"
        assert received.headers["host"] == f"{host}:{endpoint.port}"


def received_for(endpoint, number):
    return [each for each in list(endpoint.received) if number.encode() in each.body]


def attempts_of(client, name, number, count):
    found = [each for each in get(client, name, "/attempts?limit=100")["items"] if each["subject"] == number]
    return found if len(found) >= count else None


def test_an_event_that_was_triggered_arrives_as_any_other(api, endpoint, subscribe):
    name, secret = subscribe(endpoint.url)
    sent = api.post(f"{SUBSCRIPTIONS}/{name}/trigger", json={"type": "case.due-soon"}).raise_for_status().json()
    # if there was no case of this item yet, the case is made now, and its filing arrives first
    wait_until(
        "it arrived", lambda: b"case.due-soon" in b"".join(each.body for each in received_for(endpoint, sent["case"]))
    )
    last = received_for(endpoint, sent["case"])[-1]
    event = Webhook(secret).verify(last.body, last.headers)
    assert (event["type"], event["subject"]) == ("case.due-soon", sent["subject"])


def test_the_history_comes_first_and_a_replay_delivers_it_again(people, api, endpoint, subscribe):
    # hardly any other test files this item. Other items have a long history
    number = people.file(item=RARE_ITEM).json()["number"]
    name, _ = subscribe(endpoint.url, start="beginning", filter={"items": [RARE_ITEM]})
    wait_until("the history arrived", lambda: received_for(endpoint, number))
    replay = api.post(f"{SUBSCRIPTIONS}/{name}/replays", json={"from": "beginning"}).raise_for_status().json()
    wait_until("it arrived again", lambda: len(received_for(endpoint, number)) == 2)
    first, again = received_for(endpoint, number)
    assert again.body == first.body
    assert again.headers["onehall-replay"] == replay["id"]
    assert again.id != first.id


def test_after_a_rotation_both_the_new_and_the_previous_secret_sign(api, endpoint, subscribe):
    name, secret = subscribe(endpoint.url)
    rotated = api.post(f"{SUBSCRIPTIONS}/{name}/secret")
    assert rotated.status_code == httpx2.codes.CREATED
    api.post(f"{SUBSCRIPTIONS}/{name}/test").raise_for_status()
    wait_until("the test event arrived", lambda: endpoint.received)
    (received,) = endpoint.received
    for each in (secret, rotated.json()["secret"]):
        assert Webhook(each).verify(received.body, received.headers)["type"] == "onehall.test"
    assert get(api, name, "/webhook")["former_secret_until"] == rotated.json()["former_until"]


@pytest.mark.slow
def test_a_webhook_disabled_by_a_410_is_shown_and_can_be_resumed(people, api, endpoint, subscribe):
    endpoint.answer = lambda _: StubResponse(410)
    name, _ = subscribe(endpoint.url)
    api.post(f"{SUBSCRIPTIONS}/{name}/test").raise_for_status()
    webhook = wait_until("it is disabled", lambda: is_status(api, name, "disabled"))
    assert (webhook["url"], webhook["pending"], webhook["failed"]) == (endpoint.url, 1, 0)
    refused = api.post(f"{SUBSCRIPTIONS}/{name}/test")
    assert refused.status_code == httpx2.codes.CONFLICT
    assert refused.json()["type"] == "urn:onehall:problem:test-under-way"

    endpoint.answer = lambda _: StubResponse()
    assert api.post(f"{SUBSCRIPTIONS}/{name}/resume").status_code == httpx2.codes.NO_CONTENT
    again = api.post(f"{SUBSCRIPTIONS}/{name}/resume")
    assert (again.status_code, again.json()["type"]) == (httpx2.codes.CONFLICT, "urn:onehall:problem:just-resumed")
    wait_until("it is delivered", lambda: get(api, name, "/deliveries?status=delivered")["items"])
    assert get(api, name, "/webhook")["status"] == "active"


@pytest.mark.slow
def test_a_new_test_replaces_one_that_failed_and_resuming_retries_it_at_once(platform, api, endpoint, subscribe):
    endpoint.answer = lambda _: StubResponse(500)
    name, _ = subscribe(endpoint.url)
    test_path = f"{SUBSCRIPTIONS}/{name}/test"
    first = api.post(test_path).raise_for_status().json()
    wait_until("it has failed", lambda: get(api, name, "/attempts")["items"])
    # repeat the request, because it is refused while the next attempt is being made
    second = wait_until("another is taken", lambda: (taken := api.post(test_path)).is_success and taken.json())
    (newest, previous) = get(api, name, "/deliveries")["items"]
    assert (newest["id"], previous["id"], previous["status"]) == (second["id"], first["id"], "failed")

    def postpone():
        """Move the retry to tomorrow, so that only resuming can cause another attempt."""
        with closing(psycopg2.connect(platform.environment["ONEHALL_CASES_DATABASE_URL"])) as cases, cases:
            cursor = cases.cursor()
            cursor.execute(POSTPONE, (second["id"],))
            return cursor.rowcount

    wait_until("it has failed, too", postpone)
    endpoint.answer = lambda _: StubResponse()
    api.post(f"{SUBSCRIPTIONS}/{name}/resume").raise_for_status()
    wait_until("it is delivered", lambda: get(api, name, "/deliveries?status=delivered")["items"])
    assert json.loads(endpoint.received[-1].body)["sequence"] == 1


@pytest.mark.slow
def test_a_new_url_gets_the_events_that_the_previous_one_did_not_accept(people, api, endpoint, subscribe, webhook_ca):
    endpoint.answer = lambda _: StubResponse(410)
    name, secret = subscribe(endpoint.url)
    number = people.file().json()["number"]
    wait_until("the former one is gone", lambda: is_status(api, name, "disabled"))
    people.act("clerk", number, "accept").raise_for_status()
    with listening(webhook_ca) as other:
        changed = api.patch(f"{SUBSCRIPTIONS}/{name}", json={"url": other.url}).raise_for_status().json()
        assert (changed["url"], changed["filter"]["items"]) == (other.url, [ITEM])
        wait_until("both events arrived", lambda: len(received_for(other, number)) == 2)
        events = [Webhook(secret).verify(each.body, each.headers) for each in received_for(other, number)]
    assert [event["type"] for event in events] == ["case.submitted", "case.accepted"]
    assert len(received_for(endpoint, number)) == 1


def is_status(client, name, status):
    webhook = get(client, name, "/webhook")
    return webhook if webhook["status"] == status else None


def test_only_a_failed_delivery_can_be_retried(api, endpoint, subscribe):
    name, _ = subscribe(endpoint.url)
    test = api.post(f"{SUBSCRIPTIONS}/{name}/test").raise_for_status().json()
    wait_until("it is delivered", lambda: get(api, name, "/deliveries?status=delivered")["items"])
    refused = api.post(f"{SUBSCRIPTIONS}/{name}/deliveries/{test['id']}/retry")
    assert refused.status_code == httpx2.codes.CONFLICT
    assert refused.json()["type"] == "urn:onehall:problem:delivery-not-failed"
    for unknown in (0, 10**17, 10**30):
        missing = api.post(f"{SUBSCRIPTIONS}/{name}/deliveries/{unknown}/retry")
        assert missing.status_code == httpx2.codes.NOT_FOUND


@pytest.mark.parametrize(
    ("url", "detail"),
    [
        ("http://a.example/", "https://"),
        ("https://me:secret@a.example/", "user name"),
        ("https://a.example/#part", "#"),
        ("https://10.0.0.1/", "private"),
        ("https://169.254.169.254/latest/", "private"),
        ("https://[::ffff:10.0.0.1]/", "private"),
        ("https://nowhere.invalid/", "cannot find"),
        ("https://127.0.0.1:25/", "port"),
    ],
)
def test_a_refused_url_leaves_no_subscription(api, url, detail):
    payload = {"name": "refused", "delivery": "webhook", "url": url}
    refused = api.post(SUBSCRIPTIONS, json=payload, headers={"Accept-Language": "en"})
    assert refused.status_code == httpx2.codes.UNPROCESSABLE_CONTENT
    (error,) = refused.json()["errors"]
    assert error["pointer"] == "/url"
    assert detail in error["detail"].lower()
    assert api.get(f"{SUBSCRIPTIONS}/refused").status_code == httpx2.codes.NOT_FOUND


@pytest.mark.no_retry
def test_another_departments_webhook_is_404(stranger, endpoint, subscribe):
    name, _ = subscribe(endpoint.url)
    parts = {
        "GET": ("webhook", "attempts", "deliveries"),
        "POST": ("deliveries/1/retry", "secret", "pause", "resume", "test"),
    }
    statuses = {
        part: stranger.request(method, f"{SUBSCRIPTIONS}/{name}/{part}").status_code
        for method in parts
        for part in parts[method]
    }
    assert statuses == dict.fromkeys(statuses, httpx2.codes.NOT_FOUND)


def test_another_url_under_the_same_name_is_409(api, endpoint, subscribe):
    name, _ = subscribe(endpoint.url)
    payload = {"name": name, "delivery": "webhook", "url": endpoint.url + "2", "filter": {"items": [ITEM]}}
    assert api.post(SUBSCRIPTIONS, json=payload).status_code == httpx2.codes.CONFLICT
