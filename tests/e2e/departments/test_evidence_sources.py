"""Sources of evidence on a whole platform: a hospital's own client with an agreement, and a register that is down."""

import json
import os
import subprocess
import sys
import uuid
from collections.abc import Callable, Iterator
from dataclasses import dataclass

import httpx2
import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.stories import SECRET
from cli.local.fakes.evidence_registries import BIRTHS
from cli.local.platform import Platform
from onehall.departments import ClientCredentials, Subscriber
from onehall.departments.answers import Answers
from tests.support.e2e.subscriptions import reading
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

OWNER, ITEM, DOCUMENT, KIND = "city-hospital", "birth-registration", "birth-certificate", "birth-medical-certificate"
CERTIFICATE = "Z510000001"
UNTIL = ("--until", "2099-01-01")


@dataclass
class Citizen:
    """A citizen who reports births over the API, and allows the platform to get the birth certificates."""

    people: People
    client: httpx2.Client

    def file(self, certificate: str) -> str:
        form = self.people.example(ITEM) | {"birth_certificate_number": certificate}
        filed = self.people.file(item=ITEM, form=form, consents=[DOCUMENT])
        assert filed.status_code == httpx2.codes.CREATED, filed.text
        return str(filed.json()["number"])

    def consent(self, number: str) -> httpx2.Response:
        return self.client.post(f"/api/v1/cases/{number}/evidence/{DOCUMENT}", json={"action": "consent"})

    def sees(self, number: str) -> dict[str, object]:
        """Return the birth certificate as the citizen sees it among the evidence of a case. Return nothing if the
        platform does not offer to get it."""
        items = self.client.get(f"/api/v1/cases/{number}/evidence").raise_for_status().json()["items"]
        return next((each for each in items if each["document"] == DOCUMENT), {})

    def await_status(self, number: str, status: str) -> dict[str, object]:
        wait_until(f"the evidence is {status}", lambda: self.sees(number).get("status") == status)
        return self.sees(number)


@pytest.fixture
def citizen(people: People) -> Citizen:
    return Citizen(people, people.sign_in("citizen"))


@pytest.fixture
def agreement(onehall: Callable[..., str]) -> Iterator[str]:
    """Make an agreement with the hospital, and yield its reference. During the test it is the only valid one: earlier
    agreements are ended, and a new one replaces them after the test."""

    def agree(*items: str) -> str:
        reference = f"R {uuid.uuid4().hex[:8]}"
        of_items = [option for item in items for option in ("--item", item)]
        onehall("source", "agree", OWNER, "--reference", reference, "--document", KIND, *of_items, *UNTIL)
        return reference

    def end_all() -> set[str]:
        listed = [json.loads(line) for line in onehall("source", "list").splitlines()]
        in_force = [each for each in listed if each["source"] == OWNER and each["ended_at"] is None]
        for each in in_force:
            onehall("source", "end", OWNER, "--reference", each["reference"])
        return {item for each in in_force for item in each["items"]}

    before = end_all()
    yield agree(ITEM)
    end_all()
    agree(*sorted(before))


@pytest.fixture
def hospital_client(platform: Platform, onehall: Callable[..., str]) -> Iterator[tuple[str, httpx2.Client]]:
    """The hospital's own client, which is signed in by client credentials. The fixture yields its name and its HTTP
    client."""
    name, base = f"hospital-{uuid.uuid4().hex[:8]}", platform.environment["ONEHALL_BASE_URL"]
    grant = ("--grant", "client_credentials", "--scope", "events evidence:answer", "--organisation", OWNER)
    onehall("client", "add", name, "--secret", SECRET, *grant)
    response = httpx2.post(f"{base}/oauth/token", auth=(name, SECRET), data={"grant_type": "client_credentials"})
    token = response.raise_for_status().json()["access_token"]
    with httpx2.Client(base_url=base, headers={"Authorization": f"Bearer {token}"}) as client:
        yield name, client


@pytest.fixture
def heard(
    platform: Platform, onehall: Callable[..., str], hospital_client: tuple[str, httpx2.Client]
) -> Iterator[list]:
    """A list of the events that the hospital's client has received from its queue. Each is a pair: subject and type."""
    name, client = hospital_client
    types = ["evidence.requested", "evidence.withdrawn", "evidence.answer-refused"]
    type_options = [option for type_ in types for option in ("--type", type_)]
    onehall("agreement", "add", OWNER, "--reference", name, *type_options, "--item", ITEM, *UNTIL)
    event_filter = {"types": types, "items": [ITEM]}
    made = client.post("/api/v1/subscriptions", json={"name": name, "filter": event_filter}).raise_for_status().json()
    path = f"/api/v1/subscriptions/{name}"
    wait_until("it is active", lambda: client.get(path).raise_for_status().json()["status"] == "active")
    host, base = platform.environment["AMQP_URI"].rpartition("@")[2], platform.environment["ONEHALL_BASE_URL"]
    subscriber = Subscriber(f"amqp://{host}", made["queue"], credentials=ClientCredentials(base, name, SECRET))
    with reading(subscriber) as heard:
        yield heard.events
    onehall("agreement", "end", OWNER, "--reference", name)


def test_a_hospital_receives_and_answers_requests_only_while_its_agreement_lasts(
    citizen, agreement, hospital_client, heard, onehall
):
    _, client = hospital_client
    # for certificates whose number begins with U, the register is out of order. So only the hospital's client can
    # answer
    number, open_number = citizen.file("U510000001"), citizen.file("U510000002")
    known, still_open = (str(citizen.sees(each)["id"]) for each in (number, open_number))
    for each in (known, still_open):
        wait_until("it is heard", lambda each=each: (each, "evidence.requested", None) in heard)
    request = client.get(f"/api/v1/evidence/requests/{known}").raise_for_status().json()
    assert request["keys"]["certificate_number"] == "U510000001"
    fields = BIRTHS[CERTIFICATE] | {"certificate_number": "U510000001"}
    answer = {"number": number, "result": "provided", "fields": fields}
    assert client.post(f"/api/v1/evidence/{known}/answer", json=answer).status_code == httpx2.codes.OK
    assert citizen.await_status(number, "provided")["fields"] == fields

    onehall("source", "end", OWNER, "--reference", agreement)
    # the open request ends at once, and a little later the applicant is asked to hand in the document
    late = answer | {"number": open_number, "fields": fields | {"certificate_number": "U510000002"}}
    assert client.post(f"/api/v1/evidence/{still_open}/answer", json=late).status_code == httpx2.codes.NOT_FOUND
    citizen.await_status(open_number, "needs-citizen")
    # nobody is asked about the next case, so its applicant can hand in the certificate
    refused = citizen.file("U510000003")
    assert citizen.sees(refused) == {}
    assert citizen.consent(refused).status_code == httpx2.codes.CONFLICT
    page = citizen.client.get(f"/api/v1/cases/{refused}/documents").raise_for_status().json()
    assert DOCUMENT in [each["code"] for each in page["asked"]]
    assert (refused, "evidence.requested") not in [(subject, type_) for subject, type_, _ in heard]


def test_a_hospital_answers_over_the_bus_and_is_notified_there_of_a_refusal(
    platform, citizen, agreement, hospital_client, heard, tmp_path
):
    name, client = hospital_client
    number, base = citizen.file("U510000004"), platform.environment["ONEHALL_BASE_URL"]
    known = str(citizen.sees(number)["id"])
    wait_until("it is heard", lambda: (known, "evidence.requested", None) in heard)
    request = client.get(f"/api/v1/evidence/requests/{known}").raise_for_status().json()
    fields = BIRTHS[CERTIFICATE] | {"certificate_number": request["keys"]["certificate_number"]}
    amqp_uri = f"amqp://{platform.environment['AMQP_URI'].rpartition('@')[2]}"

    answers = Answers(amqp_uri, OWNER, ClientCredentials(base, name, SECRET))
    answers.send(request, {"result": "provided", "fields": fields, "valid_until": "2020-01-01"})
    wait_until("it is refused", lambda: (known, "evidence.answer-refused", None) in heard)
    assert citizen.sees(number)["status"] == "asked"

    # the same with the command, which programs in any language can call
    (tmp_path / "request.json").write_text(json.dumps(request))
    command = (sys.executable, "-m", "onehall.departments.answering", "--department", OWNER)
    options = ("--request", str(tmp_path / "request.json"), "--issuer", base, "--client-id", name)
    environment = os.environ | {"ONEHALL_AMQP_URI": amqp_uri, "ONEHALL_CLIENT_SECRET": SECRET}
    payload = json.dumps({"result": "provided", "fields": fields})
    subprocess.run([*command, *options], env=environment, input=payload, text=True, check=True, capture_output=True)
    assert citizen.await_status(number, "provided")["fields"] == fields


@pytest.mark.long
def test_a_register_that_is_down_is_retried_until_the_deadline_or_its_recovery(platform, citizen, agreement):
    database = Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)

    def row(known: str) -> tuple[int, bool, str | None]:
        statement = text(
            "SELECT attempts, next_attempt_at > now(), outcome FROM registry_questions"
            " WHERE evidence = CAST(:id AS uuid)"
        )
        with database.transaction() as session:
            return tuple(session.execute(statement, {"id": known}).one())

    def later(statement: str, known: str) -> None:
        with database.transaction() as session:
            session.execute(text(statement), {"id": known})

    platform.stop("stand-ins")
    try:
        number, late = citizen.file(CERTIFICATE), citizen.file("Z510000002")
        known, known_late = (str(citizen.sees(each)["id"]) for each in (number, late))
        # the register was asked and did not respond. The query is postponed, and delays no other case
        wait_until("it was asked", lambda: row(known)[0] > 0 and row(known)[1:] == (True, None))
        later(
            "UPDATE schedule SET due_at = now(), next_at = now() WHERE name = 'evidence-limit' AND key = :id",
            known_late,
        )
        later("UPDATE registry_questions SET until = now() WHERE evidence = CAST(:id AS uuid)", known_late)
        assert citizen.await_status(late, "overdue")["may"] == ["withdraw"]
        wait_until("it is asked no more", lambda: row(known_late)[2] == "late")
    finally:
        platform.start("stand-ins")
    # as if minutes had passed: the register's backoff is over, and the query is due
    later("UPDATE registries SET rests_until = now() WHERE name = 'hospital' AND rests_until > now()", known)
    later(
        "UPDATE registry_questions SET next_attempt_at = now() WHERE evidence = CAST(:id AS uuid) AND outcome IS NULL",
        known,
    )
    fields = citizen.await_status(number, "provided")["fields"]
    assert fields["child_name"] == BIRTHS[CERTIFICATE]["child_name"]
    assert citizen.sees(late)["status"] == "overdue"
