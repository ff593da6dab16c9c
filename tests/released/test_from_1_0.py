"""Today's platform opens everything that release 1.0 has stored: the cases and external logins of `make demo`, two
guardianships from the counter, a clerk without a hall, a company's former member, an extended time limit, an objection,
a paid invoice, a draft, a session, and events that were queued or not sent yet.

This is the only platform that CI starts on old data, so it starts only the processes that it needs.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import closing

import httpx2
import pytest

from cli.demo.oidc_client import sign_in
from cli.demo.stories import PASSWORD
from cli.local.platform import Platform
from onehall.contracts.release import VERSION, commit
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
from tests.support.checks.ledger import Ledger
from tests.support.e2e.records import records_api
from tests.support.factories.demo_users import APP, People
from tests.support.repository import ROOT
from tests.support.servers.command_line import call_command, run_command

pytestmark = pytest.mark.slow

STORED = ROOT / "tests/released/1.0"
NOTED = "202701050000000090"
"""An accepted case with an internal note."""
OBJECTED = "202701050000000108"
"""A birth registration. The applicant has objected to the birth certificate from the hospital's register."""
PAID = "202701050000000116"
APPROVED = "202701050000000124"
ASKED = "202701050000000132"
EXTENDED = "202701050000000140"
OF_COMPANY = "202701050000000157"
"""`citizen2` has filed it for the company of `owner`, who has then ended her membership."""
QUEUED = "202701050000000165"
"""`notify` and `rating` were stopped when this case was filed and accepted."""
UNSENT = "202701050000000173"
"""The relay was stopped when this case was filed."""
DRAFT = "81ed2cfd-b9ed-4e0f-9ddb-e264d78c377e"
FOR_ADULT = "c58d2204-75c6-4064-9744-5564570a5eb0"
FOR_CHILD = "4420bbd9-5e7f-41b0-a7a4-7c2b775c2b41"
"""One clerk has made `citizen2` the guardian of both, without a proof."""
SEALED_DIGEST = "8ded5136c411fb820074639433e70d9edff820e1fbc42cd69348128d1b2e45be"
REFRESH_TOKEN = "x-pVhhZNL6DtuINXVgAiNh1EDdnBk4TEpVbA5SKfeL0"


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    of_cases = (POSTPONE_EXPIRY["cases"], "UPDATE evidence SET consented_until = now() + interval '1 month'")
    with upgraded("1.0", POSTPONE_EXPIRY | {"cases": "; ".join(of_cases)}, only=PROCESSES) as started:
        yield started


@pytest.fixture
def base(platform: Platform) -> str:
    return platform.environment["ONEHALL_BASE_URL"]


def test_every_form_and_file_decrypts_to_the_same_content(platform: Platform) -> None:
    require_same_forms_and_files(platform, STORED)


def test_only_the_guardianship_of_an_adult_waits_for_a_second_clerk(people: People, base: str) -> None:
    with records_api(base, "clerk2", "hall") as clerk:
        waiting = clerk.get("/api/v1/guardianships/waiting").raise_for_status().json()["items"]
    assert [guardianship["id"] for guardianship in waiting] == [FOR_ADULT]
    statuses = {mandate["id"]: mandate["status"] for mandate in read(people, "citizen2", "mandates")["received"]}
    assert statuses[FOR_CHILD] == "live"


def test_a_clerk_without_a_hall_still_signs_in(base: str) -> None:
    with closing(sign_in(base, APP, "clerk3", f"{PASSWORD}-of-clerk3")) as clerk:
        assert clerk.get("/api/v1/cases").raise_for_status().json()["items"] == []


def test_a_former_member_loses_the_companys_notifications(people: People) -> None:
    def list_numbers(username: str) -> set[str]:
        return {message["number"] for message in read(people, username, "inbox?limit=100")["items"]}

    assert OF_COMPANY in list_numbers("owner")
    assert OF_COMPANY not in list_numbers("citizen2")


def test_an_extended_limit_keeps_its_days_and_its_notice(people: People) -> None:
    due = read(people, "citizen", f"cases/{EXTENDED}")["due"]
    assert (due["is_extended"], due["on"], due["statutory_on"]) == (True, "2027-01-20", "2027-01-22")
    assert "需要补充现场核查。" in read_pdf(people.sign_in("citizen").get(f"/api/v1/cases/{EXTENDED}/notices/3"))


def test_an_objection_keeps_its_note_and_its_document(people: People) -> None:
    listed = read(people, "citizen", f"cases/{OBJECTED}/evidence")["items"]
    (evidence,) = (evidence for evidence in listed if evidence["document"] == "birth-certificate")
    assert evidence["fields"]["hospital"] == "广安市人民医院"
    assert evidence["objection"]["note"] == "孩子是在妇幼保健院出生的。"


def test_a_payment_keeps_its_invoice_sum_account_and_rating(people: People) -> None:
    text = read_result(people, PAID)
    for printed in ("0123456789", "100.00", "6228480000000000000"):
        assert printed in text
    rating = read(people, "citizen", f"cases/{PAID}/rating")
    assert (rating["score"], rating["comment"]) == (4, "办得很快。")


def test_a_note_is_found_by_its_words(people: People) -> None:
    assert [case["number"] for case in read(people, "officer", "cases?q=等待社区")["items"]] == [NOTED]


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


def test_customized_service_items_survive_the_upgrade(people: People, platform: Platform) -> None:
    require_own_services(people, platform)


def test_access_log_passes_verification(platform: Platform) -> None:
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_work_goes_on_and_each_event_has_one_effect(people: People, platform: Platform) -> None:
    """The new broker's queues get the whole history again, and the unsent event for the first time."""
    people.act("officer", NOTED, "approve").raise_for_status()
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"
    Ledger(platform, {}).require_one_effect_each([ASKED, QUEUED, UNSENT, number])
    inbox = read(people, "citizen", "inbox?limit=100")["items"]
    events = [message["event"] for message in inbox if message["number"] == APPROVED]
    assert [events.count(f"case.{step}") for step in ("submitted", "accepted", "approved")] == [1, 1, 1]


def test_the_operator_sees_which_release_runs(platform: Platform) -> None:
    lines = json.loads(call_command(platform.environment, "doctor", "--json")[1])["lines"]
    running = {line["what"]: (line["version"], line["commit"]) for line in lines if line["code"] == "process-runs"}
    assert running == dict.fromkeys(PROCESSES, (VERSION, commit()))


def test_ended_cases_have_their_case_files(platform: Platform) -> None:
    require_case_files(platform)
