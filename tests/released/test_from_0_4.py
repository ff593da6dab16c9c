"""Today's platform opens everything that release 0.4 has stored: the cases and external logins of `make demo`, cases
that wait for somebody, a sealed result, a draft, a message, a mandate, a session, and an event that was not sent yet.
"""

from __future__ import annotations

import hashlib
import json

import httpx2
import pytest

from onehall.contracts import topology
from tests.released.converted_files import require_files_converted
from tests.released.release_data import (
    require_case_files,
    require_own_services,
    require_same_places,
    upgraded,
)
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import APP
from tests.support.servers.command_line import run_command

pytestmark = [pytest.mark.slow, pytest.mark.long]

ASKED, APPROVED, ACCEPTED, UNSENT = (
    "202612260000000085",
    "202612260000000093",
    "202612260000000101",
    "202612260000000119",
)
"""The numbers of cases. The relay was stopped when `UNSENT` was filed."""
SEALED_DIGEST = "10c1ceb54f4d53cb129399b37d3ab014ea05baf6f859629df44a8c815dad9530"
DRAFT, MESSAGE = "6c14b8c3-ed7e-4563-9320-58b654bd4098", "jzr7-bcyw-wq67"
MANDATE = "d25d3244-2a4a-49d4-b2b1-bc063acb1820"
REFRESH_TOKEN = "ei4numC-niZX6SNwHL6MjA0L7YYB-8PAK4VmDbDxWEc"

PROCESSES = (*topology.SERVICES, *(f"relay-{name}" for name in topology.publishers()), "gateway")
LATER = "UPDATE schedule SET due_at = now() + interval '1 month', next_at = now() + interval '1 month'"
SINCE_THEN = {
    "identity": "; ".join(
        (
            LATER,
            "UPDATE mandates SET ends_at = now() + interval '1 month'",
            "UPDATE refresh_tokens SET expires_at = now() + interval '1 month'",
        )
    ),
    "cases": "; ".join(
        (
            LATER,
            "UPDATE drafts SET expires_at = now() + interval '1 month'",
            "UPDATE cases SET answer_by = current_date + 10 WHERE answer_by IS NOT NULL",
        )
    ),
    "rating": LATER,
}
"""SQL statements that keep the data from expiring, however long after the release the tests run."""


@pytest.fixture(scope="module")
def platform():
    with upgraded("0.4", SINCE_THEN, only=PROCESSES) as started:
        yield started


@pytest.mark.parametrize(
    ("number", "status", "events"),
    [
        (ASKED, "correction_requested", ["submitted", "correction-requested"]),
        (APPROVED, "closed", ["submitted", "accepted", "approved", "closed"]),
    ],
)
def test_cases_open_with_their_histories(people, number, status, events):
    assert people.sign_in("citizen").get(f"/api/v1/cases/{number}").raise_for_status().json()["status"] == status
    # afterwards, a newer calendar may have moved a limit
    assert [entry["event"].removeprefix("case.") for entry in people.history(number)][: len(events)] == events


def test_encrypted_forms_and_files_open(people):
    citizen = people.sign_in("citizen")
    assert citizen.get(f"/api/v1/drafts/{DRAFT}").raise_for_status().json()["form"] == {"full_name": "张晓兰"}
    for path in (f"drafts/{DRAFT}", f"cases/{ASKED}"):
        documents = citizen.get(f"/api/v1/{path}/documents").raise_for_status().json()["asked"]
        (file,) = next(each["files"] for each in documents if each["code"] == "photo")
        content = citizen.get(f"/api/v1/documents/{file['id']}").raise_for_status().content
        assert hashlib.sha256(content).hexdigest() == file["sha256"]


def test_a_sealed_result_is_the_same_file(people):
    sealed = people.sign_in("citizen").get(f"/api/v1/cases/{APPROVED}/result/sealed").raise_for_status().content
    assert hashlib.sha256(sealed).hexdigest() == SEALED_DIGEST


def test_a_rating_the_answer_to_a_message_and_a_mandate_open(people):
    citizen = people.sign_in("citizen")
    assert citizen.get(f"/api/v1/cases/{APPROVED}/rating").raise_for_status().json()["score"] == 4
    message = citizen.get(f"/api/v1/messages/{MESSAGE}").raise_for_status().json()
    assert [entry["text"] for entry in message["history"]] == ["When is the counter open?", "From 9 to 17."]
    mandates = people.sign_in("citizen2").get("/api/v1/mandates").raise_for_status().json()["received"]
    assert (MANDATE, "live") in {(each["id"], each["status"]) for each in mandates}


def test_an_app_stays_signed_in(platform):
    base = platform.environment["ONEHALL_BASE_URL"]
    grant = {"grant_type": "refresh_token", "refresh_token": REFRESH_TOKEN, "client_id": APP.client_id}
    token = httpx2.post(f"{base}/oauth/token", data=grant).raise_for_status().json()["access_token"]
    case = httpx2.get(f"{base}/api/v1/cases/{APPROVED}", headers={"Authorization": f"Bearer {token}"})
    assert case.raise_for_status().json()["number"] == APPROVED


def test_external_logins_keep_their_people(platform):
    logins = map(json.loads, run_command(platform.environment, "upstream", "list").splitlines())
    assert {login["name"]: (login["is_open"], login["links"]) for login in logins} == {
        "zheliban": (True, 1),
        "wecom": (True, 1),
    }


def test_customized_service_items_survive_the_upgrade(people, platform):
    require_own_services(people, platform)


def test_places_are_the_same_with_and_without_a_file(people, platform, tmp_path):
    require_same_places(people, platform, tmp_path)


def test_access_log_passes_verification(platform):
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_work_goes_on_and_each_event_has_one_effect(people, platform):
    """The new broker's queues get the whole history again, and the unsent event for the first time."""
    people.act("officer", ACCEPTED, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"
    Ledger(platform, {}).require_one_effect_each([ASKED, ACCEPTED, UNSENT, number])
    inbox = people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]
    events = [message["event"] for message in inbox if message["number"] == APPROVED]
    assert [events.count(f"case.{step}") for step in ("submitted", "accepted", "approved")] == [1, 1, 1]


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform):
    require_files_converted(platform)
    require_case_files(platform)
