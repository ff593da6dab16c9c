"""Today's platform opens everything that release 0.5 has stored: the cases and external logins of `make demo`, cases
that wait for somebody, a sealed result, a draft, a message, a mandate, a session, a company, imported guides, a form
with rows, an editor's draft, a booking, and events that were queued or not sent yet.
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
    upgraded,
)
from tests.support.browsers.page_client import browsing, text_of
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import APP
from tests.support.factories.sample_files import picture
from tests.support.servers.command_line import run_command
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

ASKED = "202612290000000140"
APPROVED = "202612290000000157"
ACCEPTED = "202612290000000165"
OF_COMPANY = "202612290000000124"
WITH_ROWS = "202612290000000132"
OF_GUIDE = "202612290000000173"
QUEUED = "202612290000000181"
"""`notify` and `rating` were stopped when this case was filed and accepted."""
UNSENT = "202612290000000199"
"""The relay was stopped when this case was filed."""
SEALED_DIGEST = "e37ce6b0978dac94beaa86373c600ad44461afd9ab6a81bde0b86aaa527c16ee"
DRAFT = "556c7131-8eb8-43fa-8179-024065b52758"
MESSAGE = "3f5e-53wm-24mq"
MANDATE = "e44db0d5-ef0a-4e7e-aca8-aa0f0340ddcb"
REFRESH_TOKEN = "snQm32YawJKdxNxFJb7BddMLhotT9RWxo8Uo-D-sw8U"
COMPANY = "广安示例餐饮有限公司"
GUIDE = "g511602-9af16b52c1fb"
EDITED_ITEM = "s6vwqkzn4"
BOOKING = "a1e7aa42-eeab-41a6-9ea8-8c8bb24ba82d"

PROCESSES = (*topology.SERVICES, *(f"relay-{name}" for name in topology.publishers()), "gateway")
LATER = "UPDATE schedule SET due_at = now() + interval '1 month', next_at = now() + interval '1 month'"
SINCE_THEN = {
    "identity": "; ".join(
        (
            LATER,
            "UPDATE companies SET checked_at = now()",
            "UPDATE mandates SET ends_at = now() + interval '1 month'",
            "UPDATE refresh_tokens SET expires_at = now() + interval '1 month'",
        )
    ),
    "cases": "; ".join(
        (
            LATER,
            # the booking must stay possible: line A is always open, and `upgraded` moves its service to another city
            (
                "UPDATE tickets SET line = 'A', item = 'residence-permit', day = current_date + 7,"
                " starts_at = starts_at + (current_date + 7 - day) * interval '1 day'"
                " WHERE state = 'booked'"
            ),
            "UPDATE drafts SET expires_at = now() + interval '1 month'",
            "UPDATE cases SET answer_by = current_date + 10 WHERE answer_by IS NOT NULL",
        )
    ),
    "rating": LATER,
}
"""SQL statements that keep the data from expiring, however long after the release the tests run."""


@pytest.fixture(scope="module")
def platform():
    with upgraded("0.5", SINCE_THEN, only=PROCESSES) as started:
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


@pytest.mark.parametrize(("username", "role"), [("owner", "representative"), ("citizen2", "handler")])
def test_members_of_a_company_open_its_case_and_the_officers_question(people, platform, username, role):
    memberships = people.sign_in(username).get("/api/v1/memberships").raise_for_status().json()["memberships"]
    (membership,) = (membership for membership in memberships if membership["name"] == COMPANY)
    assert membership["role"] == role
    with browsing(platform.environment["ONEHALL_BASE_URL"], username) as browser:
        browser.post(f"/account/companies/{membership['id']}/act").raise_for_status()
        assert "门牌号是几号？" in text_of(browser.get(f"/cases/{OF_COMPANY}"))


def test_rows_keep_their_computed_values_and_documents(people):
    citizen = people.sign_in("citizen")
    form = citizen.get(f"/api/v1/cases/{WITH_ROWS}").raise_for_status().json()["form"]
    assert [(row["name"], row["share"]) for row in form["holders"]] == [("张晓兰", "30"), ("王建国", "70")]
    assert form["capital"] == "100"
    documents = citizen.get(f"/api/v1/cases/{WITH_ROWS}/documents").raise_for_status().json()["asked"]
    with_files = {document["code"] for document in documents if document["files"]}
    assert with_files == {"articles", "premises", *(f"holder-id--{row['id']}" for row in form["holders"])}


def test_an_imported_guide_is_found_and_filed_and_its_case_is_decided(people):
    found = people.sign_in("citizen").get("/api/v1/items", params={"q": "急难救助"}).raise_for_status().json()["items"]
    assert GUIDE in {item["code"] for item in found}
    citizen = people.sign_in("citizen2")
    draft = citizen.post("/api/v1/drafts", json={"item": GUIDE, "form": people.example(GUIDE)}).raise_for_status()
    path = f"/api/v1/drafts/{draft.json()['id']}"
    for document in citizen.get(f"{path}/documents").raise_for_status().json()["asked"]:
        files = {"file": ("scan.jpg", picture("JPEG"), "image/jpeg")}
        citizen.post(f"{path}/documents", data={"document": document["code"]}, files=files).raise_for_status()
    filed = citizen.post(f"{path}/submission")
    assert filed.status_code == 201, filed.text
    people.act("officer", OF_GUIDE, "accept").raise_for_status()
    assert people.act("officer", OF_GUIDE, "approve").raise_for_status().json()["status"] == "closed"


def test_an_editors_draft_opens_and_is_not_published(people, platform):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "editor") as browser:
        assert "常去的食堂" in text_of(browser.get(f"/department/items/{EDITED_ITEM}/questions"))
    assert people.sign_in("citizen").get(f"/api/v1/items/{EDITED_ITEM}").status_code == 404


def test_a_booking_keeps_its_code(platform):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "citizen") as browser:
        assert "26053 23684" in text_of(browser.get(f"/bookings/{BOOKING}"))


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


def test_the_citys_directory_keeps_its_hall_and_lines(people):
    lines = people.sign_in("citizen").get("/api/v1/halls/civic-centre/lines").raise_for_status().json()["items"]
    assert [line["letter"] for line in lines] == ["A", "B", "C"]


def test_access_log_passes_verification(platform):
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_work_goes_on_and_each_event_has_one_effect(people, platform):
    """The new broker's queues get the whole history again, and the unsent event for the first time."""
    people.act("officer", ACCEPTED, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"
    Ledger(platform, {}).require_one_effect_each([ASKED, ACCEPTED, QUEUED, UNSENT, number])
    inbox = people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]
    events = [message["event"] for message in inbox if message["number"] == APPROVED]
    assert [events.count(f"case.{step}") for step in ("submitted", "accepted", "approved")] == [1, 1, 1]


def test_the_company_is_announced(people, platform):
    officer = people.sign_in("officer2")

    def read_company():
        party = officer.get(f"/api/v1/cases/{OF_COMPANY}").raise_for_status().json()["parties"][0]
        return party["name"], party["state"]

    wait_until("the company is announced", lambda: read_company() == (COMPANY, "registered"))


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform):
    require_files_converted(platform)
    require_case_files(platform)
