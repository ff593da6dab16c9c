"""A department and a hospital subscribe over the API, and read their events with the departments' library."""

import json
import uuid
from collections.abc import Callable
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta

import httpx2
import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.stories import SECRET
from onehall.departments import BrokerUnreachable, ClientCredentials, QueueNotFound, Subscriber
from tests.support.e2e.subscriptions import reading
from tests.support.servers.processes import wait_until

SUBSCRIPTIONS = "/api/v1/subscriptions"


@pytest.fixture(scope="module")
def base(platform):
    return platform.environment["ONEHALL_BASE_URL"]


@pytest.fixture(scope="module")
def client_of(base):
    """Return an HTTP client for an OAuth client, with an access token of its own."""

    def sign_in(client_id, secret=SECRET, **more):
        response = httpx2.post(
            f"{base}/oauth/token", auth=(client_id, secret), data={"grant_type": "client_credentials", **more}
        )
        token = response.raise_for_status().json()["access_token"]
        headers = {"Authorization": f"Bearer {token}", "Accept-Language": "en"}
        return httpx2.Client(base_url=base, headers=headers)

    return sign_in


@pytest.fixture(scope="module")
def department(client_of):
    with client_of("dept-civil-affairs") as client:
        yield client


@pytest.fixture
def name(department):
    name = f"s-{uuid.uuid4().hex[:12]}"
    yield name
    # a subscription that stays gets a copy of the events of all later tests
    department.delete(f"{SUBSCRIPTIONS}/{name}")


@pytest.fixture
def subscriber_of(platform, base) -> Callable[..., Subscriber]:
    host = platform.environment["AMQP_URI"].rpartition("@")[2]

    def subscriber(queue, client_id="dept-civil-affairs", secret=SECRET):
        return Subscriber(f"amqp://{host}", queue, credentials=ClientCredentials(base, client_id, secret))

    return subscriber


def create(client, name, **more):
    response = client.post(SUBSCRIPTIONS, json={"name": name, **more})
    assert response.status_code == httpx2.codes.CREATED, response.text
    return response.json()


def is_active(client, name):
    return client.get(f"{SUBSCRIPTIONS}/{name}").raise_for_status().json()["status"] == "active"


@pytest.mark.no_retry
def test_a_subscription_from_the_beginning_gets_the_history_and_then_new_events(
    people, department, subscriber_of, name
):
    before = people.file().json()["number"]
    people.act("clerk", before, "accept").raise_for_status()
    made = create(department, name, start="beginning", filter={"items": "residence-permit"})
    assert made["queue"] == f"dept.civil-affairs.{name}"
    wait_until("the subscription is active", lambda: is_active(department, name))
    after = people.file().json()["number"]
    with reading(subscriber_of(made["queue"])) as received:
        expected = [(before, "case.submitted"), (before, "case.accepted"), (after, "case.submitted")]
        wait_until("all of it came", lambda: len(received.of(before, after)) >= len(expected))
        assert received.of(before, after) == expected

        response = department.post(f"{SUBSCRIPTIONS}/{name}/replays", json={"from": "beginning"})
        assert response.status_code == httpx2.codes.ACCEPTED
        replay = response.json()["id"]
        wait_until("all of it came again", lambda: len(received.of(before, after, replay=replay)) >= len(expected))
        assert received.of(before, after, replay=replay) == expected
        assert received.of(before, after) == expected

    def finished():
        (last, first) = department.get(f"{SUBSCRIPTIONS}/{name}/replays").json()["items"]
        return (last["id"], last["remaining"], first["kind"]) == (replay, 0, "start") and last["finished_at"]

    wait_until("the replay is finished", finished)


def test_a_subscription_from_now_gets_matching_events_and_no_history(people, department, subscriber_of, name):
    before = people.file().json()["number"]
    people.history(before)
    made = create(department, name, filter={"types": ["case.accepted"], "items": ["residence-permit"]})
    wait_until("the subscription is active", lambda: is_active(department, name))
    number, other = people.file().json()["number"], people.file(item="elderly-card").json()["number"]
    people.act("clerk", other, "accept").raise_for_status()
    people.act("clerk", number, "accept").raise_for_status()
    with reading(subscriber_of(made["queue"])) as received:
        wait_until("it came", lambda: received.events)
    assert received.events == [(number, "case.accepted", None)]


@pytest.mark.no_retry
def test_a_changed_filter_applies_from_the_response_on_while_people_file(people, department, subscriber_of, name):
    submitted, accepted = (
        {"types": [type_], "items": ["residence-permit"]} for type_ in ("case.submitted", "case.accepted")
    )
    made = create(department, name, filter=submitted)
    wait_until("the subscription is active", lambda: is_active(department, name))
    with reading(subscriber_of(made["queue"])) as received:
        expected = []
        for filter_ in (accepted, submitted, accepted):
            numbers = [response.json()["number"] for response in people.file_many(4)]
            for number in numbers:
                people.act("clerk", number, "accept").raise_for_status()
            before = "case.submitted" if filter_ is accepted else "case.accepted"
            expected += [(number, before) for number in numbers]
            changed = department.patch(f"{SUBSCRIPTIONS}/{name}", json={"filter": {"types": filter_["types"]}})
            assert changed.raise_for_status().json()["filter"]["types"] == filter_["types"]
        last = people.file().json()["number"]
        people.act("clerk", last, "accept").raise_for_status()
        expected.append((last, "case.accepted"))
        wait_until("all of it came", lambda: len(received.events) >= len(expected))
    assert sorted(received.events) == sorted((*event, None) for event in expected)
    problem = problem_of(department.post(SUBSCRIPTIONS, json={"name": name, "filter": submitted}), 409)
    assert "PATCH" in problem["detail"]


def test_an_ended_subscription_loses_its_queue_and_frees_its_name(department, subscriber_of, name):
    made = create(department, name)
    wait_until("the subscription is active", lambda: is_active(department, name))
    assert department.delete(f"{SUBSCRIPTIONS}/{name}").status_code == httpx2.codes.NO_CONTENT
    assert department.get(f"{SUBSCRIPTIONS}/{name}").status_code == httpx2.codes.NOT_FOUND
    again = {"name": name, "filter": {"items": ["elderly-card"]}}
    wait_until("the name is free", lambda: department.post(SUBSCRIPTIONS, json=again).is_success)
    department.delete(f"{SUBSCRIPTIONS}/{name}").raise_for_status()

    def is_gone():
        try:
            with reading_once(subscriber_of(made["queue"])):
                return False
        except QueueNotFound:
            return True
        except BrokerUnreachable:
            # RabbitMQ 3.10 closes a connection with code 541 if a consumer begins to read a queue that is just being
            # deleted
            return False

    wait_until("the queue is gone", is_gone)


@contextmanager
def reading_once(subscriber):
    subscriber.stop()
    subscriber.run(lambda _: None)
    yield


@pytest.mark.no_retry
def test_a_hospital_receives_events_until_its_agreement_ends(people, onehall, client_of, subscriber_of, name):
    hospital = f"hospital-{name}"
    grant = ("--grant", "client_credentials", "--scope", "cases events", "--organisation", hospital)
    onehall("client", "add", hospital, "--secret", SECRET, *grant)
    cards = {"items": ["elderly-card"], "types": ["case.submitted"]}
    with client_of(hospital) as client:
        refused = client.post(SUBSCRIPTIONS, json={"name": name, "filter": cards})
        problem = problem_of(refused, 403)
        assert problem["type"] == "urn:onehall:problem:agreement-needed"

        terms = ("--item", "elderly-card", "--type", "case.submitted", "--reference", "R")
        end = datetime.now(UTC) + timedelta(hours=1)
        agreement = onehall("agreement", "add", hospital, "--until", f"{end:%Y-%m-%dT%H:%M:%S}", *terms)
        problem_of(client.post(SUBSCRIPTIONS, json={"name": name}), 403)
        made = create(client, name, filter=cards)
        assert made["ends_at"] == json.loads(agreement)["ends_at"]
        wait_until("the subscription is active", lambda: is_active(client, name))
        number = people.file(item="elderly-card").json()["number"]
        people.file()
        with reading(subscriber_of(made["queue"], hospital)) as received:
            wait_until("it came", lambda: received.events)
        assert received.events == [(number, "case.submitted", None)]
        # an agreement allows only events, and no access to the cases
        assert client.get(f"/api/v1/cases/{number}").status_code == httpx2.codes.NOT_FOUND
        assert client.get("/api/v1/cases").status_code == httpx2.codes.FORBIDDEN

        onehall("agreement", "end", hospital, "--reference", "R")
        ended = client.get(f"{SUBSCRIPTIONS}/{name}").json()
        assert (ended["status"], ended["end_reason"]) == ("ended", "agreement")
        problem_of(client.post(f"{SUBSCRIPTIONS}/{name}/replays", json={"from": "beginning"}), 409)


@pytest.mark.slow
def test_an_expired_agreement_ends_its_subscriptions(platform, onehall, client_of, name):
    hospital = f"hospital-{name}"
    grant = ("--grant", "client_credentials", "--scope", "events", "--organisation", hospital)
    onehall("client", "add", hospital, "--secret", SECRET, *grant)
    onehall("agreement", "add", hospital, "--reference", "R", "--item", "*", "--until", "2099-01-01")
    with client_of(hospital) as client:
        create(client, name)
        # the agreement ends, as it would after seventy years
        with Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1).transaction() as session:
            session.execute(text("UPDATE subscriptions SET ends_at = now() WHERE owner = :owner"), {"owner": hospital})

        def has_ended():
            return client.get(f"{SUBSCRIPTIONS}/{name}").json()["status"] == "ended"

        wait_until("the subscription has ended", has_ended)


def problem_of(response, status):
    assert response.status_code == status, response.text
    assert response.headers["Content-Type"] == "application/problem+json"
    return response.json()


@pytest.mark.parametrize(
    ("body", "status", "pointers"),
    [
        ({"name": "A.B"}, 422, ["/name"]),
        ({"filter": {"types": ["case.opened"]}}, 422, ["/filter/types/0"]),
        ({"filter": {"types": ["rating.given", "account.registered"]}}, 422, ["/filter/types/0", "/filter/types/1"]),
        ({"filter": {"items": ["dog-licence"], "regions": ["1"]}}, 422, ["/filter/items/0", "/filter/regions/0"]),
        ({"filter": {"colour": ["red"]}}, 422, ["/filter/colour"]),
        ({"filter": {"items": ["elderly-card"], "kinds": ["confirmation"]}}, 422, ["/filter"]),
        ({"filter": {"departments": ["market-regulation"]}}, 403, None),
        ({"filter": {"departments": ["*"]}}, 403, None),
        ({"delivery": "fax"}, 422, ["/delivery"]),
        ({"delivery": "webhook"}, 422, ["/url"]),
        ({"url": "https://example.org/"}, 422, ["/url"]),
        ({"start": "2099-01-01T00:00:00Z"}, 422, ["/start"]),
        ({"start": "last week"}, 422, ["/start"]),
    ],
    ids=str,
)
def test_an_invalid_subscription_is_refused_with_a_reason_and_not_created(department, name, body, status, pointers):
    problem = problem_of(department.post(SUBSCRIPTIONS, json={"name": name, **body}), status)
    if pointers is not None:
        assert sorted(error["pointer"] for error in problem["errors"]) == pointers
    assert department.get(f"{SUBSCRIPTIONS}/{body.get('name', name)}").status_code == httpx2.codes.NOT_FOUND


@pytest.mark.parametrize(
    ("body", "status", "pointers"),
    [
        ({"filter": {"types": ["case.opened"]}}, 422, ["/filter/types/0"]),
        ({"filter": {"items": []}}, 422, ["/filter/items"]),
        ({"filter": {"departments": ["market-regulation"]}}, 403, None),
        ({"url": "https://127.0.0.1/"}, 422, ["/url"]),
        ({"start": "beginning"}, 422, ["/start"]),
    ],
    ids=str,
)
def test_an_invalid_change_is_refused_with_a_reason_and_changes_nothing(department, name, body, status, pointers):
    made = create(department, name)
    problem = problem_of(department.patch(f"{SUBSCRIPTIONS}/{name}", json=body), status)
    if pointers is not None:
        assert sorted(error["pointer"] for error in problem["errors"]) == pointers
    assert department.get(f"{SUBSCRIPTIONS}/{name}").json()["filter"] == made["filter"]


def test_creating_is_idempotent_and_other_settings_under_the_same_name_are_409(department, name):
    made = create(department, name)
    assert create(department, name)["id"] == made["id"]
    problem_of(department.post(SUBSCRIPTIONS, json={"name": name, "start": "beginning"}), 409)


@pytest.mark.no_retry
def test_a_token_without_the_scope_gets_403(client_of, people, name):
    with client_of("dept-civil-affairs", scope="cases") as client:
        response = client.post(SUBSCRIPTIONS, json={"name": name})
    problem_of(response, 403)
    assert 'error="insufficient_scope", scope="events"' in response.headers["WWW-Authenticate"]
    for username in ("citizen", "clerk"):
        problem_of(people.sign_in(username).post(SUBSCRIPTIONS, json={"name": name}), 403)


@pytest.mark.no_retry
def test_another_departments_subscription_is_404(client_of, department, people, name):
    create(department, name)
    with client_of("dept-market-regulation") as other:
        problem_of(other.get(f"{SUBSCRIPTIONS}/{name}"), 404)
        problem_of(other.patch(f"{SUBSCRIPTIONS}/{name}", json={"filter": {}}), 404)
        problem_of(other.delete(f"{SUBSCRIPTIONS}/{name}"), 404)
        problem_of(other.post(f"{SUBSCRIPTIONS}/{name}/replays", json={"from": "beginning"}), 404)
    assert people.sign_in("officer2").get(f"{SUBSCRIPTIONS}/{name}").status_code == httpx2.codes.NOT_FOUND
    assert people.sign_in("officer").get(f"{SUBSCRIPTIONS}/{name}").status_code == httpx2.codes.OK
