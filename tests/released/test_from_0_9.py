"""Today's platform opens everything that release 0.9 has stored: the cases and external logins of `make demo`, a proof,
an officer's answer, notices, an application after a refusal, an erasure, encrypted texts, a paid invoice, a fetched
document, a rating of a care home, a session, and events that were queued or not sent yet.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator
from pathlib import Path

import httpx2
import pytest

from chassis.domain.text_placeholders import ERASED
from cli.local.platform import Platform
from tests.released.release_data import (
    POSTPONE_EXPIRY,
    PROCESSES,
    download_files,
    read,
    read_pdf,
    read_result,
    require_case_files,
    require_own_services,
    require_same_forms_and_files,
    upgraded,
)
from tests.support.browsers.page_client import browsing, text_of
from tests.support.checks.ledger import Ledger
from tests.support.e2e.records import records_api
from tests.support.factories.demo_users import APP, People
from tests.support.rating.nightly_jobs import let_night_come
from tests.support.repository import ROOT
from tests.support.servers.command_line import run_command
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

STORED = ROOT / "tests/released/0.9"
ANSWERED = "202701040000000091"
"""An enquiry of `owner` about his social insurance, which an officer has answered."""
REFUSED = "202701040000000109"
SECOND_ATTEMPT = "202701040000000117"
"""It was begun from `REFUSED`, with its answers and files."""
NOT_ACCEPTED = "202701040000000125"
ASKED = "202701040000000133"
WITH_ERASURES = "202701040000000141"
"""An accepted case in which two officers have erased one of two files, and one of two notes."""
PAID = "202701040000000158"
"""A refund of medical costs for `INVOICE`."""
FETCHED = "202701040000000166"
"""A birth registration. Its birth certificate has come from the hospital's register."""
APPROVED = "202701040000000174"
QUEUED = "202701040000000182"
"""`notify` and `rating` were stopped when this case was filed and accepted."""
UNSENT = "202701040000000190"
"""The relay was stopped when this case was filed."""
DRAFT = "e9f84f40-491d-47a7-975f-f38265b9c393"
COMPLAINT = "pu6c-equ8-tczc"
ERASED_FILE = "0815b9aa-f998-4e5e-9061-7c73f0a312d9"
INVOICE = "5116020270104"
PROOF = "e6436abf-f2d9-44c2-bf57-3e27c64e85e4"
"""Its content is in `record.json`."""
PROOF_CODE = "2szh-nkay-4nr8-ah9m"
PROOF_DIGEST = "c0d0e61f5eadfd4e97e6eeab3db4f4db6454ba7d03708e19187d21e907d6de0a"
CARE_HOME = "mqgn-ym5k-rn5m"
CARE_HOME_RATING_CODE = "ssp9-35cw-92wb"
"""The visitor's code. The rating is anonymous, so it still waits for the night."""
CARE_HOME_COMMENT = "房间很冷，饭也是凉的。"
SEALED_DIGEST = "59459eadfddee2fd137176c8f35884a058a9cb7adc4aed448a16c24c715050ec"
REFRESH_TOKEN = "8ZUF4ERXON5QasRd77RFs7cSQ5bhIvSlBsn7ineQEgA"


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    of_cases = (
        POSTPONE_EXPIRY["cases"],
        "UPDATE record_proofs SET valid_until = current_date + 30",
        "UPDATE evidence SET consented_until = now() + interval '1 month'",
    )
    with upgraded("0.9", POSTPONE_EXPIRY | {"cases": "; ".join(of_cases)}, only=PROCESSES) as started:
        yield started


@pytest.fixture
def base(platform: Platform) -> str:
    return platform.environment["ONEHALL_BASE_URL"]


def test_every_form_and_file_decrypts_to_the_same_content(platform: Platform) -> None:
    require_same_forms_and_files(platform, STORED)


def test_a_proof_keeps_its_record_its_seal_and_its_code(base: str) -> None:
    record = json.loads((STORED / "record.json").read_text())
    with records_api(base) as api:
        proof = api.get(f"/api/v1/proofs/{PROOF}").raise_for_status().json()
        document = api.get(f"/api/v1/proofs/{PROOF}/document").raise_for_status().content
    assert (proof["status"], proof["seal"], proof["code"]) == ("valid", "sealed", PROOF_CODE)
    assert proof["record"].items() >= record.items()
    assert hashlib.sha256(document).hexdigest() == PROOF_DIGEST
    verified = httpx2.get(f"{base}/api/v1/verify/{PROOF_CODE}").raise_for_status().json()
    assert verified["documents"] == [{"language": "zh-Hans", "sha256": PROOF_DIGEST}]
    assert verified["proof"]["record"]["rows"] == record["rows"]


def test_an_officers_answer_is_printed(base: str) -> None:
    with records_api(base) as api:
        assert api.get(f"/api/v1/cases/{ANSWERED}").raise_for_status().json()["collection"] == "answer"
        text = read_pdf(api.get(f"/api/v1/cases/{ANSWERED}/result"))
    for printed in ("查询结果告知书", "唐建华", "养老保险累计缴费186个月。"):
        assert printed in text


@pytest.mark.parametrize(
    ("number", "content"),
    [
        (REFUSED, ["受理通知书", "承诺办结日期2027年1月14日", "法定办结日期2027年1月19日"]),
        (NOT_ACCEPTED, ["不予受理决定书", "居住地不在本区，请向居住地的派出所申请。", "广安市广安区人民政府"]),
        (ASKED, ["补正告知书", "证件照", "照片不清晰，请重新上传。", "2027年1月18日"]),
    ],
)
def test_a_notice_keeps_its_content_and_its_date(people: People, number: str, content: list[str]) -> None:
    text = read_pdf(people.sign_in("citizen").get(f"/api/v1/cases/{number}/notices/2"))
    for printed in (f"{number}-N2", "申请人陈晓明", "签发日期：2027年1月4日", *content):
        assert printed in text


def test_a_refusal_prints_its_reason_and_its_remedy(people: People) -> None:
    text = read_result(people, REFUSED)
    assert "在本区居住未满六个月。" in text
    assert "向广安市广安区人民政府申请行政复议" in text


def test_an_application_after_a_refusal_keeps_its_files_and_its_origin(people: People, base: str) -> None:
    files = download_files(people, f"cases/{SECOND_ATTEMPT}")
    assert files.keys() == {"photo", "identity-card"}
    assert files == download_files(people, f"cases/{REFUSED}")
    with browsing(base, "officer") as officer:
        assert f'href="/cases/{REFUSED}' in text_of(officer.get(f"/cases/{SECOND_ATTEMPT}"))


def test_what_was_erased_stays_erased_and_the_rest_stays(people: People, base: str) -> None:
    assert people.sign_in("citizen").get(f"/api/v1/documents/{ERASED_FILE}").status_code == 404
    assert download_files(people, f"cases/{WITH_ERASURES}").keys() == {"photo"}
    notes = read(people, "officer", f"cases/{WITH_ERASURES}/notes")["items"]
    assert [(note["name"], note["text"]) for note in notes] == [("李建国", ERASED), ("李建国", "等待社区回复。")]
    assert people.history(WITH_ERASURES)[-1]["event"] == "work.content-erased"
    with browsing(base, "officer") as officer:
        page = text_of(officer.get(f"/cases/{WITH_ERASURES}/erasures"))
    assert page.count("Requested by 李建国 · Confirmed by 黄慧") == 2


def test_a_payment_keeps_its_invoice_sum_and_account(people: People) -> None:
    assert download_files(people, f"cases/{PAID}").keys() == {"invoices"}
    text = read_result(people, PAID)
    for printed in (INVOICE, "8642.50", "5871.30", "YB2027-000001", "6228480000000000000"):
        assert printed in text


def test_a_fetched_document_keeps_its_content(people: People) -> None:
    listed = read(people, "officer", f"cases/{FETCHED}/evidence")["items"]
    (evidence,) = (evidence for evidence in listed if evidence["document"] == "birth-certificate")
    assert (evidence["status"], evidence["source"]) == ("used", "city-hospital")
    assert evidence["fields"] == {
        "certificate_number": "Z510000001",
        "child_name": "陈安安",
        "child_sex": "female",
        "child_birth_date": "2026-10-20",
        "mother_name": "陈小梅",
        "mother_id_number": "11010519491231002X",
        "father_name": "陈晓明",
        "father_id_number": "110101189001010016",
        "hospital": "广安市人民医院",
    }


def test_a_complaint_and_a_rating_keep_their_texts(people: People) -> None:
    history = read(people, "citizen", f"messages/{COMPLAINT}")["history"]
    assert [entry["text"] for entry in history] == ["三号窗口下午四点就没有人了。", "已调整排班，窗口值守到五点。"]
    rating = read(people, "citizen", f"cases/{PAID}/rating")
    assert (rating["score"], rating["comment"]) == (4, "办得很快。")


def test_the_rating_of_a_care_home_reaches_its_department(people: People, platform: Platform, base: str) -> None:
    with browsing(base) as visitor:
        assert "East Care Home" in text_of(visitor.get(f"/rate/places/{CARE_HOME}"))
        assert CARE_HOME_COMMENT in text_of(visitor.post("/rate/answer", data={"code": CARE_HOME_RATING_CODE}))
    let_night_come(platform)
    (listed,) = read(people, "officer", "rectifications")["items"]
    rectification = read(people, "officer", f"rectifications/{listed['id']}")
    assert (rectification["score"], rectification["reasons"]) == (1, ["not-clean"])
    assert rectification["history"][0]["text"] == CARE_HOME_COMMENT


def test_a_draft_keeps_its_answers_and_its_file(people: People) -> None:
    assert read(people, "citizen", f"drafts/{DRAFT}")["form"] == {"full_name": "张晓兰"}
    assert download_files(people, f"drafts/{DRAFT}").keys() == {"photo"}


def test_a_sealed_result_is_the_same_file(people: People) -> None:
    sealed = people.sign_in("citizen").get(f"/api/v1/cases/{APPROVED}/result/sealed").raise_for_status().content
    assert hashlib.sha256(sealed).hexdigest() == SEALED_DIGEST


def test_an_app_stays_signed_in(base: str) -> None:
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
    people.act("officer", WITH_ERASURES, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"
    Ledger(platform, {}).require_one_effect_each([ASKED, SECOND_ATTEMPT, QUEUED, UNSENT, number])
    inbox = people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]
    events = [message["event"] for message in inbox if message["number"] == APPROVED]
    assert [events.count(f"case.{step}") for step in ("submitted", "accepted", "approved")] == [1, 1, 1]


def test_ended_cases_have_their_case_files(platform: Platform) -> None:
    require_case_files(platform)


def test_a_second_claim_for_the_paid_invoice_is_warned_of(people: People, platform: Platform, tmp_path: Path) -> None:
    """The city has closed this service, and the tests above check that it stays closed. Now it opens it again."""
    item = "medical-reimbursement"
    shipped = (ROOT / f"services/cases/catalogue/items/{item}.yaml").read_text()
    file = tmp_path / f"{item}.yaml"
    file.write_text(re.sub(r"(?m)^version: \d+$", "version: 1000", shipped))
    run_command(platform.environment, "catalogue", "publish", str(file))
    wait_until("the service is open", lambda: read(people, "citizen2", f"items/{item}")["online"])

    filed = people.file("citizen2", item, form=people.example(item) | {"invoice_number": INVOICE})
    number = filed.raise_for_status().json()["number"]
    people.act("officer2", number, "accept").raise_for_status()
    response = people.send_action("officer2", number, "approve", granted={"amount": "100.00"})
    assert response.status_code == 422
    assert f"repeat:{PAID}" in [error["warning"] for error in response.json()["errors"]]
