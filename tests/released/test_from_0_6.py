"""Today's platform opens everything that release 0.6 has stored: the cases and external logins of `make demo`, cases
that wait for somebody, a sealed result, a draft, a message, a mandate, a session, a company, imported guides, a form
with rows, an editor's draft, a booking, and events that were queued or not sent yet. It also has document links, a
document that was stated absent, a changed licence, an automatic approval, an offer, a successor, a township, and a case
that is finished in person.
"""

from __future__ import annotations

import hashlib
import json

import httpx2
import pytest

from cli.demo.staff_actions import hand_in_photo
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
from tests.support.servers.command_line import call_command, run_command

pytestmark = [pytest.mark.slow, pytest.mark.long]

ASKED = "202612300000000097"
APPROVED = "202612300000000105"
ACCEPTED = "202612300000000113"
OF_COMPANY = "202612300000000162"
WITH_ROWS = "202612300000000139"
OF_GUIDE = "202612300000000147"
LICENSED = "202612300000000154"
CHANGED = "202612300000000188"
"""It has changed the address in the licence of `LICENSED`."""
AUTOMATIC = "202612300000000170"
OF_PREDECESSOR = "202612300000000196"
"""`ageing-office` had accepted it when that department was merged into `civil-affairs`."""
OF_TOWNSHIP = "202612300000000204"
IN_PERSON = "202612300000000212"
QUEUED = "202612300000000220"
"""`notify` and `rating` were stopped when this case was filed and accepted."""
UNSENT = "202612300000000238"
"""The relay was stopped when this case was filed."""
SEALED_DIGEST = "a20e1572072d95bdcaf115b9b159e85c6405cebb33a322656095c2f10861a64b"
DRAFT = "22b3786e-f059-4a60-842a-06994acdfb77"
MESSAGE = "6f68-5w9k-7nwb"
MANDATE = "52d7f7f2-052f-44e8-b70c-a0563be30b72"
REFRESH_TOKEN = "PR_ERIZ6zA_vJh6Puk7l1sv4OgVZVcsyKgllaGMgfnk"
COMPANY = "广安好味道餐饮有限公司"
GUIDE = "g511602-9af16b52c1fb"
ABSENT_DOCUMENT = "m-9ee2c5c05ea0"
BUSINESS_LICENCE = "m-24f8b0135eb7"
LICENCE_CHANGE = "g511602-cc69a79d12ec"
LICENCE_NUMBER = "JY25116020000017"
EDITED_ITEM = "sxcbgdej5"
BOOKING = "60d4f173-b753-4670-8fa9-d5714a7ec8cf"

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
            "UPDATE offer_lists SET last_day = current_date + 30",
            "UPDATE drafts SET expires_at = now() + interval '1 month'",
            "UPDATE cases SET answer_by = current_date + 10 WHERE answer_by IS NOT NULL",
        )
    ),
    "rating": LATER,
}
"""SQL statements that keep the data from expiring, however long after the release the tests run."""


@pytest.fixture(scope="module")
def platform():
    with upgraded("0.6", SINCE_THEN, only=PROCESSES) as started:
        yield started


def read(people, username, path):
    return people.sign_in(username).get(f"/api/v1/{path}").raise_for_status().json()


def file_with_documents(people, username, item, form):
    applicant = people.sign_in(username)
    draft = applicant.post("/api/v1/drafts", json={"item": item, "form": form}).raise_for_status()
    path = f"/api/v1/drafts/{draft.json()['id']}"
    for document in applicant.get(f"{path}/documents").raise_for_status().json()["asked"]:
        files = {"file": ("scan.jpg", picture("JPEG"), "image/jpeg")}
        applicant.post(f"{path}/documents", data={"document": document["code"]}, files=files).raise_for_status()
    filed = applicant.post(f"{path}/submission")
    assert filed.status_code == 201, filed.text
    return filed.json()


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
    assert file_with_documents(people, "citizen2", GUIDE, people.example(GUIDE))["status"] == "submitted"
    documents = read(people, "officer", f"cases/{OF_GUIDE}/documents")
    assert (documents["absent"], documents["missing"]) == ({ABSENT_DOCUMENT: "已丢失或损坏"}, [])
    people.act("officer", OF_GUIDE, "accept").raise_for_status()
    assert people.act("officer", OF_GUIDE, "approve").raise_for_status().json()["status"] == "closed"


def test_document_links_stay_confirmed_and_waive_a_companys_licence(people, platform):
    links = json.loads(run_command(platform.environment, "catalogue", "links", "--json"))
    confirmed = {name for link in links if link["is_confirmed"] for name in link["names"]}
    assert confirmed >= {"营业执照", "申请人身份证", "本人有效证件"}
    documents = read(people, "officer2", f"cases/{OF_COMPANY}/documents")
    assert (documents["waived"], documents["missing"]) == ([BUSINESS_LICENCE], [])


def test_a_changed_licence_keeps_its_line_and_is_changed_again(people):
    def describe_licence(number):
        result = read(people, "citizen", f"cases/{number}/result/details")
        values = {field["name"]: field["value"] for field in result["fields"]}
        return result["status"], values["company_address"], result["granted"]["licence_number"]

    assert describe_licence(LICENSED) == ("superseded", "幸福路5号", LICENCE_NUMBER)
    assert describe_licence(CHANGED) == ("valid", "建设路99号", LICENCE_NUMBER)
    (held,) = read(people, "citizen", f"items/{LICENCE_CHANGE}/licences")["items"]
    assert held["number"] == f"{CHANGED}-1"
    form = read(people, "citizen", f"cases/{CHANGED}")["form"]
    answers = form | {"held_licence": held["number"], "company_address": "滨江路3号"}
    number = file_with_documents(people, "citizen", LICENCE_CHANGE, answers)["number"]
    people.act("officer2", number, "accept_and_approve").raise_for_status()
    assert describe_licence(CHANGED) == ("superseded", "建设路99号", LICENCE_NUMBER)
    assert describe_licence(number) == ("valid", "滨江路3号", LICENCE_NUMBER)


def test_an_automatic_approval_opens_and_its_service_goes_to_officers_until_its_effect_is_said(people, platform):
    stored = read(people, "citizen2", f"cases/{AUTOMATIC}")
    assert (stored["status"], stored["decision"], stored["is_automatic"]) == ("closed", "approved", True)
    assert read(people, "citizen2", f"cases/{AUTOMATIC}/result/details")["is_automatic"]
    owner = people.sign_in("owner")
    draft = owner.post("/api/v1/drafts", json={"item": "volunteer", "form": {}, "prefill": True}).raise_for_status()
    number = owner.post(f"/api/v1/drafts/{draft.json()['id']}/submission").raise_for_status().json()["number"]
    assert read(people, "owner", f"cases/{number}")["status"] == "submitted"
    lines = json.loads(call_command(platform.environment, "doctor", "--json")[1])["lines"]
    (blocked,) = (line for line in lines if line["code"] == "automatic-blocked")
    assert blocked["says"].endswith(": volunteer")


def test_an_offer_is_confirmed_and_grants_what_its_list_says(people, platform):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "owner") as browser:
        assert "2026年取暖补贴" in text_of(browser.get("/offers"))
        begun = browser.post("/offers", data={"item": "heating-subsidy"}).raise_for_status()
    path = f"/api/v1/drafts/{begun.url.path.split('/')[2]}"
    owner = people.sign_in("owner")
    changes = {"card": people.example("heating-subsidy")["card"]}
    owner.patch(
        path, json={"changes": changes}, headers={"If-Match": owner.get(path).headers["ETag"]}
    ).raise_for_status()
    number = owner.post(f"{path}/submission").raise_for_status().json()["number"]
    result = read(people, "owner", f"cases/{number}/result/details")
    assert (result["is_automatic"], result["granted"]) == (True, {"amount": "600.00"})


def test_a_successor_has_the_service_and_decides_the_case_of_its_predecessor(people):
    assert read(people, "citizen", "items/old-age-allowance")["department"] == "civil-affairs"
    assert read(people, "officer-ageing", f"cases/{OF_PREDECESSOR}")["status"] == "accepted"
    people.act("officer", OF_PREDECESSOR, "approve").raise_for_status()
    result = read(people, "citizen", f"cases/{OF_PREDECESSOR}/result/details")
    assert result["department_name"]["zh-Hans"] == "广安市广安区民政局"


def test_a_townships_case_stays_with_its_officers_and_those_of_the_county(people):
    assert read(people, "officer", f"cases/{OF_TOWNSHIP}")["status"] == "accepted"
    assert people.sign_in("officer-xiexing").get(f"/api/v1/cases/{OF_TOWNSHIP}").status_code == 404
    assert people.act("officer-zaoshan", OF_TOWNSHIP, "approve").raise_for_status().json()["status"] == "closed"


def test_a_case_that_is_finished_in_person_names_the_place_and_is_decided_after_the_visit(people, platform):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "citizen") as browser:
        assert "市民之家三楼" in text_of(browser.get(f"/cases/{IN_PERSON}"))
    officer = people.sign_in("officer")
    path = f"/api/v1/cases/{IN_PERSON}"
    version = {"If-Match": officer.get(path).headers["ETag"]}
    officer.post(f"{path}/actions", json={"action": "finish_step"}, headers=version).raise_for_status()
    assert people.act("officer", IN_PERSON, "approve").raise_for_status().json()["status"] == "closed"


def test_an_editors_draft_opens_and_is_not_published(people, platform):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "editor") as browser:
        assert "常去的食堂" in text_of(browser.get(f"/department/items/{EDITED_ITEM}/questions"))
    assert people.sign_in("citizen").get(f"/api/v1/items/{EDITED_ITEM}").status_code == 404


def test_a_booking_keeps_its_code(platform):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "citizen") as browser:
        assert "67565 11803" in text_of(browser.get(f"/bookings/{BOOKING}"))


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
    hand_in_photo(people.sign_in("citizen2"), ACCEPTED)
    people.act("officer", ACCEPTED, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"
    Ledger(platform, {}).require_one_effect_each([ASKED, ACCEPTED, QUEUED, UNSENT, number])
    inbox = people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]
    events = [message["event"] for message in inbox if message["number"] == APPROVED]
    assert [events.count(f"case.{step}") for step in ("submitted", "accepted", "approved")] == [1, 1, 1]


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform):
    require_files_converted(platform)
    require_case_files(platform)
