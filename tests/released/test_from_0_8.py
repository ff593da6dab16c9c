"""Today's platform opens everything that release 0.8 has stored: the cases and external logins of `make demo`,
encrypted forms and files, payments for dead people with the officer's entries, a guardian, a refusal, a non-acceptance,
notes, a complaint, a session, and events that were queued or not sent yet.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator

import httpx2
import pytest

from cli.local.platform import Platform
from tests.released.release_data import (
    POSTPONE_EXPIRY,
    PROCESSES,
    read,
    read_result,
    require_case_files,
    require_own_services,
    require_same_forms_and_files,
    upgraded,
)
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import APP, People
from tests.support.factories.id_numbers import new_id_number
from tests.support.repository import ROOT
from tests.support.servers.command_line import run_command

pytestmark = [pytest.mark.slow, pytest.mark.long]

STORED = ROOT / "tests/released/0.8"
PAID = "202701020000000093"
"""A funeral benefit. The applicant has named her dead father with his ID number."""
NAMED = "202701020000000101"
"""The same for her mother, whose ID number only the officer has entered."""
REFUSED = "202701020000000119"
NOT_ACCEPTED = "202701020000000127"
ASKED = "202701020000000135"
APPROVED = "202701020000000143"
ACCEPTED = "202701020000000150"
QUEUED = "202701020000000168"
"""`notify` and `rating` were stopped when this case was filed and accepted."""
UNSENT = "202701020000000176"
"""The relay was stopped when this case was filed."""
DRAFT = "ba88cb33-852a-4f9c-80e0-1b7f65152248"
COMPLAINT = "6t4n-bn96-9nq5"
SEALED_DIGEST = "981a0b92cef51666ffc661ab16040261a070ed3047ca90e377f65075680b1aa3"
REFRESH_TOKEN = "2ngEL3JaLv0_OlK95qr75oYSXV2FtDnxsVw2JsNj1h8"
FATHER = {"name": "张有福", "id_number": "511602194103120019"}
MOTHER = {"name": "周秀英", "id_number": "511602194307080020"}
ACCOUNT = {"number": "6222020200112233446", "holder": "张晓兰", "bank": "工商银行"}


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    with upgraded("0.8", POSTPONE_EXPIRY, only=PROCESSES) as started:
        yield started


def test_every_form_and_file_decrypts_to_the_same_content(platform: Platform) -> None:
    require_same_forms_and_files(platform, STORED)


@pytest.mark.parametrize("path", [f"drafts/{DRAFT}", f"cases/{ASKED}", f"cases/{REFUSED}", f"cases/{APPROVED}"])
def test_uploaded_files_keep_their_names_and_contents(people: People, path: str) -> None:
    files = []
    for document in read(people, "citizen", f"{path}/documents")["asked"]:
        files.extend(document["files"])
    assert files
    for file in files:
        content = people.sign_in("citizen").get(f"/api/v1/documents/{file['id']}").raise_for_status().content
        assert hashlib.sha256(content).hexdigest() == file["sha256"]
        assert file["name"] == "me.jpg"


@pytest.mark.parametrize(("number", "person"), [(PAID, FATHER), (NAMED, MOTHER)])
def test_a_payment_keeps_its_person_account_and_entries(people: People, number: str, person: dict[str, str]) -> None:
    for_whom = read(people, "citizen", f"cases/{number}")["for_whom"]
    assert (for_whom["relation"], for_whom["person"]["name"]) == ("deceased", person["name"])
    assert for_whom["account"] == ACCOUNT
    text = read_result(people, number).replace(",", "")
    for printed in (person["name"], "7000", "一次性丧葬补助金", ACCOUNT["number"][-4:]):
        assert printed in text


@pytest.mark.parametrize(("earlier", "person"), [(PAID, FATHER), (NAMED, MOTHER)])
def test_a_second_claim_for_the_same_death_is_warned_of(people: People, earlier: str, person: dict[str, str]) -> None:
    form = {"full_name": "张晓军", "id_number": new_id_number(), "receipt": "20482000"}
    filed = people.file("citizen2", "funeral-benefit", form=form, for_whom={"relation": "deceased", "person": person})
    number = filed.raise_for_status().json()["number"]
    people.act("officer", number, "accept").raise_for_status()
    draft = read(people, "officer", f"cases/{number}/result/draft")
    result = {"digest": draft["digest"], "no_sum": True}
    response = people.send_action("officer", number, "approve", result=result)
    assert response.status_code == 422
    assert f"granted-before:{earlier}" in response.text


@pytest.mark.parametrize(
    ("number", "event", "reason"),
    [
        (REFUSED, "case.refused", "在本区居住未满六个月。"),
        (NOT_ACCEPTED, "case.not-accepted", "居住地不在本区，请向居住地的派出所申请。"),
        (ASKED, "case.correction-requested", "照片不清晰，请重新上传。"),
    ],
)
def test_a_history_keeps_the_officers_reason(people: People, number: str, event: str, reason: str) -> None:
    assert [entry["note"] for entry in people.history(number) if entry["event"] == event] == [reason]


def test_a_refusal_prints_its_reason(people: People) -> None:
    assert "在本区居住未满六个月。" in read_result(people, REFUSED)


@pytest.mark.parametrize(
    ("number", "text"), [(REFUSED, "已致电房东核实，租期只有三个月。"), (ACCEPTED, "等待社区回复。")]
)
def test_a_note_keeps_its_author_and_text(people: People, number: str, text: str) -> None:
    (note,) = read(people, "officer", f"cases/{number}/notes")["items"]
    assert (note["name"], note["text"]) == ("李建国", text)


def test_a_complaint_and_a_rating_keep_their_texts(people: People) -> None:
    history = read(people, "citizen", f"messages/{COMPLAINT}")["history"]
    assert [entry["text"] for entry in history] == ["三号窗口下午四点就没有人了。", "已调整排班，窗口值守到五点。"]
    rating = read(people, "citizen", f"cases/{APPROVED}/rating")
    assert (rating["score"], rating["comment"]) == (4, "办得很快。")


def test_a_guardian_keeps_her_ward(people: People) -> None:
    (mandate,) = read(people, "citizen", "mandates")["received"]
    assert (mandate["kind"], mandate["name"], mandate["status"]) == ("guardianship", "张小宝", "live")


def test_a_draft_keeps_its_answers(people: People) -> None:
    assert read(people, "citizen", f"drafts/{DRAFT}")["form"] == {"full_name": "张晓兰"}


def test_a_sealed_result_is_the_same_file(people: People) -> None:
    sealed = people.sign_in("citizen").get(f"/api/v1/cases/{APPROVED}/result/sealed").raise_for_status().content
    assert hashlib.sha256(sealed).hexdigest() == SEALED_DIGEST


def test_an_app_stays_signed_in(platform: Platform) -> None:
    base = platform.environment["ONEHALL_BASE_URL"]
    grant = {"grant_type": "refresh_token", "refresh_token": REFRESH_TOKEN, "client_id": APP.client_id}
    token = httpx2.post(f"{base}/oauth/token", data=grant).raise_for_status().json()["access_token"]
    case = httpx2.get(f"{base}/api/v1/cases/{APPROVED}", headers={"Authorization": f"Bearer {token}"})
    assert case.raise_for_status().json()["number"] == APPROVED


def test_external_logins_keep_their_people(platform: Platform) -> None:
    logins = map(json.loads, run_command(platform.environment, "upstream", "list").splitlines())
    assert {login["name"]: (login["is_open"], login["links"]) for login in logins} == {
        "zheliban": (True, 1),
        "wecom": (True, 1),
    }


def test_customized_service_items_survive_the_upgrade(people: People, platform: Platform) -> None:
    require_own_services(people, platform)


def test_access_log_passes_verification(platform: Platform) -> None:
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_work_goes_on_and_each_event_has_one_effect(people: People, platform: Platform) -> None:
    """The new broker's queues get the whole history again, and the unsent event for the first time."""
    people.act("officer", ACCEPTED, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"
    Ledger(platform, {}).require_one_effect_each([ASKED, ACCEPTED, QUEUED, UNSENT, number])
    inbox = people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]
    events = [message["event"] for message in inbox if message["number"] == APPROVED]
    assert [events.count(f"case.{step}") for step in ("submitted", "accepted", "approved")] == [1, 1, 1]


def test_ended_cases_have_their_case_files(platform: Platform) -> None:
    require_case_files(platform)
