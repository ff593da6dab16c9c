"""SIGKILL by process id, at a named point or at random: whatever dies, every committed event has one effect."""

import random
import uuid
from concurrent.futures import ThreadPoolExecutor
from threading import Thread

import httpx2
import pytest

from cli.demo.stories import SECRET
from onehall.contracts import topology
from onehall.departments import ClientCredentials
from onehall.departments.answers import Answers
from services.identity.demo import PARTICULARS
from tests.chaos.support.faults import (
    OURS,
    await_all,
    environment_of,
    extra_replica_environment,
    kill_at_random,
    kill_one,
    replaced_process,
    restart_one_by_one,
    stopped,
)
from tests.chaos.support.load import ACCEPTABLE_STATUSES, under_load
from tests.support.checks.mails import mails_of
from tests.support.factories.demo_users import department
from tests.support.servers.processes import Failpoint, kill, running, wait_until

pytestmark = pytest.mark.slow


@pytest.mark.long
def test_a_retry_after_the_service_was_killed_past_its_commit_files_one_case(platform, people, ledger, tmp_path):
    key = str(uuid.uuid4())
    people.example("residence-permit")
    people.sign_in("citizen")
    failpoint = Failpoint("rpc.done.cases.submit_application", tmp_path)
    with replaced_process(platform, "cases", ["services.cases"], failpoint) as cases:
        background = Thread(target=_file_until_failpoint, args=(failpoint, people, key))
        background.start()
        failpoint.wait()
        kill(cases)
    background.join()
    filed = people.file(key=key)
    assert filed.status_code == httpx2.codes.CREATED
    assert ledger.query("cases", "SELECT count(*) FROM cases WHERE idempotency_key = %s", key) == [(1,)]
    ledger.require_one_effect_each({filed.json()["number"]})


def _file_until_failpoint(failpoint, people, key):
    """While the service starts, a request may wait in vain."""

    def file_once() -> bool:
        assert people.file(key=key).status_code in (httpx2.codes.CREATED, httpx2.codes.SERVICE_UNAVAILABLE)
        return failpoint.is_reached

    wait_until("it stands there", file_once)


@pytest.mark.long
def test_an_action_whose_service_is_killed_is_done_once_and_responds_503(platform, people, ledger, tmp_path):
    people.sign_in("clerk")
    failpoint = Failpoint("rpc.done.cases.act_on_case", tmp_path)
    with (
        replaced_process(platform, "cases", ["services.cases"], failpoint) as cases,
        ThreadPoolExecutor(1) as background,
    ):
        # while the service starts, the action would wait in vain
        number = people.file_until_answered()
        originals = ["identity-card", "photo", "ground-proof"]
        pending = background.submit(people.send_action, "clerk", number, "accept", seen=originals)
        failpoint.wait()
        kill(cases)
        with running(["services.cases"], extra_replica_environment(platform, "cases")):
            assert pending.result().status_code == httpx2.codes.SERVICE_UNAVAILABLE
    assert [entry["event"] for entry in people.history(number)] == ["case.submitted", "case.accepted"]
    ledger.require_one_effect_each({number})


@pytest.mark.long
def test_a_relay_killed_between_confirm_and_mark_loses_and_duplicates_nothing(platform, people, ledger, tmp_path):
    failpoint = Failpoint("relay.confirmed", tmp_path)
    with replaced_process(platform, "relay-cases", ["chassis.relay", "cases"], failpoint) as relay:
        filed = [response.json()["number"] for response in people.file_many(20)]
        failpoint.wait()
        kill(relay)
    ledger.require_one_effect_each(filed)


@pytest.mark.parametrize(
    ("service", "type_"),
    [
        ("notify", "case.submitted"),
        pytest.param("rating", "case.closed", marks=pytest.mark.long),
        pytest.param("notify", "case.closed", marks=pytest.mark.long),
        pytest.param("rating", "case.submitted", marks=pytest.mark.long),
    ],
)
def test_a_consumer_killed_between_commit_and_ack_handles_each_event_once(
    platform, people, ledger, tmp_path, service, type_
):
    failpoint = Failpoint(f"committed.{type_}", tmp_path)
    filed = []

    def one_reaches_it() -> bool:
        """The broker hands the queue's events to three replicas in turn."""
        filed.append(people.file_until_answered())
        people.close(filed[-1])
        return failpoint.is_reached

    with running(
        [f"services.{service}"], extra_replica_environment(platform, service), **failpoint.environment
    ) as consumer:
        wait_until("one stands between commit and ack", one_reaches_it)
        kill(consumer)
    ledger.require_one_effect_each(filed)


@pytest.mark.long
def test_a_joint_case_is_notified_once_though_its_consumer_is_killed_before_its_ack(platform, people, ledger, tmp_path):
    failpoint = Failpoint("committed.case.submitted", tmp_path)
    with replaced_process(platform, "notify", ["services.notify"], failpoint) as consumer:
        joint = people.file_joint()
        failpoint.wait()
        kill(consumer)
    ledger.require_one_effect_each({part["number"] for part in joint["parts"] if part["state"] == "submitted"})


@pytest.mark.long
def test_evidence_replies_count_once_though_their_consumer_is_killed_before_its_ack(platform, people, ledger, tmp_path):
    """The API is down in that time: what is sent then waits on the bus."""
    form = people.example("sole-trader") | {"id_number": PARTICULARS["citizen"].id_number}
    filing = {"item": "sole-trader", "form": form, "consents": ["residence-permit"]}
    filed = [people.file(**filing).json()["number"] for _ in range(6)]
    amqp_uri = f"amqp://{platform.environment['AMQP_URI'].rpartition('@')[2]}"
    credentials = ClientCredentials(platform.environment["ONEHALL_BASE_URL"], "dept-civil-affairs", SECRET)
    answers, payload = Answers(amqp_uri, "civil-affairs", credentials), {"result": "not-found"}
    with department(platform, "civil-affairs") as client:
        requests = [request_of(client, number) for number in filed]
    answers.send(requests[0], payload)
    failpoint = Failpoint("committed.evidence.answered", tmp_path)
    with stopped(platform, "cases"), stopped(platform, "gateway"):
        for request in requests:
            answers.send(request, payload)
        with running(["services.cases"], environment_of(platform, "cases"), **failpoint.environment) as consumer:
            failpoint.wait()
            kill(consumer)
    answered = "SELECT number, count(*) FROM case_history WHERE event = 'case.evidence-answered' AND number = ANY(%s)"
    wait_until("none is lost", lambda: len(ledger.query("cases", f"{answered} GROUP BY number", filed)) == len(filed))
    ledger.require_one_effect_each(filed)
    assert {count for _, count in ledger.query("cases", f"{answered} GROUP BY number", filed)} == {1}, "one is doubled"
    refused = "SELECT count(*) FROM outbox WHERE routing_key LIKE 'evidence.answer-refused.%%' AND subject = ANY(%s)"
    assert ledger.query("cases", refused, [request["id"] for request in requests]) == [(0,)]


def request_of(client, number):
    listed = client.get("/api/v1/evidence/requests", params={"limit": 100}).raise_for_status().json()["items"]
    known = next(each["id"] for each in listed if each["number"] == number)
    return client.get(f"/api/v1/evidence/requests/{known}").raise_for_status().json()


@pytest.mark.long
def test_every_process_of_the_platform_killed_once_under_load(platform, people, ledger):
    with under_load(people) as load:
        for name in OURS:
            kill_one(platform, name, random)
    await_all(platform)
    ledger.require_one_effect_each(load.cases)


@pytest.mark.long
def test_any_process_of_the_platform_killed_at_random_for_a_minute(platform, people, ledger):
    with under_load(people) as load:
        kill_at_random(platform, seconds=60)
    await_all(platform)
    ledger.require_one_effect_each(load.cases)
    ledger.require_nothing_in_hand()


@pytest.mark.long
@pytest.mark.parametrize("names", [("notify",), topology.SERVICES])
def test_a_rolling_restart_of_services_fails_no_request(platform, people, ledger, names):
    with under_load(people) as load:
        for name in names:
            restart_one_by_one(platform, name)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    ledger.require_one_effect_each(load.cases)


@pytest.mark.long
def test_registry_queries_are_retried_if_the_worker_is_killed_before_storing_the_response(
    platform, people, ledger, tmp_path
):
    def answers():
        found = "SELECT number, count(*) FROM case_history WHERE event = 'case.evidence-answered' AND number = ANY(%s)"
        return dict(ledger.query("cases", f"{found} GROUP BY number", filed))

    failpoint = Failpoint("registries.asked", tmp_path)
    with replaced_process(platform, "registries-cases", ["services.cases.registries"], failpoint) as worker:
        filing = {"item": "birth-registration", "consents": ["birth-certificate"]}
        filed = [people.file(**filing).json()["number"] for _ in range(6)]
        failpoint.wait()
        kill(worker)
        assert answers() == {}, "what it heard was not written"
    # two minutes later the leases expire, and a live worker takes the queries
    ledger.execute(
        "cases",
        "UPDATE registry_questions SET next_attempt_at = now(), taken_until = NULL"
        " WHERE outcome IS NULL AND number = ANY(%s)",
        filed,
    )
    wait_until("none is lost", lambda: len(answers()) == len(filed))
    outcomes = "SELECT outcome, count(*) FROM registry_questions WHERE number = ANY(%s) GROUP BY outcome"
    assert ledger.query("cases", outcomes, filed) == [("provided", len(filed))]
    assert set(answers().values()) == {1}, "none is answered twice"
    ledger.require_one_effect_each(filed)


@pytest.mark.long
@pytest.mark.parametrize("point", ["notify.claimed", "notify.sent"])
def test_a_killed_sender_loses_no_mail_and_repeats_only_what_it_did_not_mark(platform, people, ledger, tmp_path, point):
    failpoint = Failpoint(point, tmp_path)
    # its lease on the delivery expires soon after it dies
    lease = {"ONEHALL_MAIL_LEASE_SECONDS": "10"}
    with replaced_process(platform, "sender-notify", ["services.notify.sender"], failpoint, **lease) as sender:
        number = people.file_until_answered()
        failpoint.wait()
        sent = mails_of(platform)
        kill(sender)
    ids = {
        f"<{row[0]}@"
        for row in ledger.query("notify", "SELECT id FROM deliveries WHERE number = %s AND channel = 'mail'", number)
    }
    wait_until("the mail arrives", lambda: {key.partition("@")[0] + "@" for key in mails_of(platform)} >= ids)
    if point == "notify.sent":
        # which mail it was does not matter: one that waited from before may have been the first
        wait_until("a mail is sent again", lambda: any(key in sent for key in mails_of(platform) - sent))
    ledger.require_one_effect_each({number})
