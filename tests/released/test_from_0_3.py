"""Today's platform opens everything that release 0.3 has stored: the cases of `make demo`, cases that wait for
somebody, a draft with a document, a mandate, and the consents to a dynamically registered client."""

from __future__ import annotations

import httpx2
import pytest

from tests.released.converted_files import require_files_converted
from tests.released.release_data import (
    require_case_files,
    require_own_services,
    require_same_places,
    upgraded,
)
from tests.support.servers.command_line import run_command

pytestmark = [pytest.mark.slow, pytest.mark.long]

ASKED, APPROVED, REOPENED, REFUSED = (f"2026122300000003{end}" for end in ("51", "69", "77", "85"))
DRAFT, MESSAGE = "db4fa71d-08b4-4cb9-a2c9-c171f2f713ef", "hbrh-v4q2-kynu"
MANDATE = "00851591-2643-4006-b3bd-35e7590ef131"
CLIENT_CREDENTIALS = ("dyn-c383d68099cf7213c0ba2804", "JmY7ESTa8kmK0Z4LGilS3LP9sR4sm8qfjX-0Xp8JHcc")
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
"""SQL statements that keep some of the old data for the tests. Otherwise drafts would be deleted after a month, and a
case would lapse because nobody has sent the correction, and mandates and consents would end."""


@pytest.fixture(scope="module")
def platform():
    with upgraded("0.3", SINCE_THEN) as started:
        yield started


@pytest.mark.parametrize(
    ("number", "status", "events"),
    [
        (ASKED, "correction_requested", ("submitted", "correction-requested")),
        (APPROVED, "closed", ("submitted", "accepted", "approved", "closed")),
        (REFUSED, "closed", ("submitted", "accepted", "refused", "closed")),
    ],
)
def test_cases_open_with_their_histories(people, number, status, events):
    found = people.sign_in("citizen").get(f"/api/v1/cases/{number}").raise_for_status().json()
    assert found["status"] == status
    # afterwards, a newer calendar may have moved a limit
    assert tuple(entry["event"].removeprefix("case.") for entry in people.history(number))[: len(events)] == events


def test_the_documents_of_a_draft_and_of_a_correction_open(people):
    citizen = people.sign_in("citizen")
    assert citizen.get(f"/api/v1/drafts/{DRAFT}").raise_for_status().json()["form"] == {"full_name": "张晓兰"}
    for path in (f"drafts/{DRAFT}", f"cases/{ASKED}"):
        documents = citizen.get(f"/api/v1/{path}/documents").raise_for_status().json()["asked"]
        (file,) = next(each["files"] for each in documents if each["code"] == "identity-card")
        assert citizen.get(f"/api/v1/documents/{file['id']}").raise_for_status().content.startswith(b"%PDF")


def test_the_answer_to_a_message_and_a_mandate_open(people):
    message = people.sign_in("citizen").get(f"/api/v1/messages/{MESSAGE}").raise_for_status().json()
    assert [entry["text"] for entry in message["history"]] == ["When is the counter open?", "From 9 to 17."]
    mandates = people.sign_in("citizen2").get("/api/v1/mandates").raise_for_status().json()["received"]
    assert (MANDATE, "live") in {(each["id"], each["status"]) for each in mandates}


def test_customized_service_items_survive_the_upgrade(people, platform):
    require_own_services(people, platform)


def test_places_are_the_same_with_and_without_a_file(people, platform, tmp_path):
    require_same_places(people, platform, tmp_path)


def test_access_log_passes_verification(platform):
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_old_and_new_cases_can_be_decided(people):
    people.act("officer", REOPENED, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"


@pytest.mark.parametrize(
    ("consent", "cases"),
    [("RJIfUmYm9T-iThLvGSHRXnotgp0x60OdZrkwhjuc_C0", 404), ("YjiRric_Yj2W5J55ifmR9RDf1GYjHx0sgf541unMqcE", 200)],
    ids=["officer", "citizen"],
)
def test_third_party_client_keeps_its_grant_without_staff_rights(platform, consent, cases):
    base = platform.environment["ONEHALL_BASE_URL"]
    grant = {"grant_type": "refresh_token", "refresh_token": consent}
    token = (
        httpx2.post(f"{base}/oauth/token", auth=CLIENT_CREDENTIALS, data=grant)
        .raise_for_status()
        .json()["access_token"]
    )
    response = httpx2.get(f"{base}/api/v1/cases/{APPROVED}", headers={"Authorization": f"Bearer {token}"})
    assert response.status_code == cases


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform):
    require_files_converted(platform)
    require_case_files(platform)
