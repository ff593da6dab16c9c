"""Today's platform opens everything that release 0.7 has stored: the cases and external logins of `make demo`, cases
that wait for somebody, a sealed result, a licence, a form with rows, a draft, a message, a mandate, a session, and
events that were queued or not sent yet. It also has a form that was filled in online with its blank, the grounds of
decisions, a named list of guides, and a paused webhook.
"""

from __future__ import annotations

import hashlib
import io
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx2
import pytest
import trustme
from pypdf import PdfReader
from standardwebhooks import Webhook

from cli.local.platform import Platform
from onehall.contracts import topology
from tests.released.converted_files import require_files_converted
from tests.released.release_data import (
    POSTPONE_EXPIRY,
    require_case_files,
    require_own_services,
    upgraded,
)
from tests.support.checks.case_packages import open_package
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import APP, People, department
from tests.support.fakes.webhook_endpoint import listening
from tests.support.servers.command_line import call_command, run_command
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

ASKED = "202701010000000094"
APPROVED = "202701010000000102"
FILLED_ONLINE = "202701010000000110"
OF_OFFER = "202701010000000128"
WITH_ROWS = "202701010000000136"
LICENSED = "202701010000000144"
ACCEPTED = "202701010000000151"
"""This case and the next two were filed while the webhook was paused."""
QUEUED = "202701010000000169"
"""`notify` and `rating` were stopped when this case was filed and accepted."""
UNSENT = "202701010000000177"
"""The relay was stopped when this case was filed."""
SEALED_DIGEST = "8a202afd41261102c4b33820ee0676792cc799060c6c75900bb43c15a475abd9"
BLANK_DIGEST = "6780fc158a20806d1cf15f95199f5496f749a47a647f80153ab4d88ec37718b1"
ONLINE_FORM = "m-544443fd162a"
LICENCE_CHANGE = "g511602-cc69a79d12ec"
DRAFT = "dc5216e4-66d6-4634-915d-2d900471fecd"
MESSAGE = "db69-63z7-6vv4"
MANDATE = "da2cdd67-378e-408f-ad94-ea78127be396"
REFRESH_TOKEN = "B5XO6hpjo3tDdY9eljOcnS40xIOr7CPX-uNRewj-ewc"
WEBHOOK = "/api/v1/subscriptions/paused"
WEBHOOK_SECRET = "whsec_cXXDnw3ae32LDaXjuy93GR7rV3QuVLZ4bpa3fSzIT4Y="

PROCESSES = (*topology.SERVICES, *(f"relay-{name}" for name in topology.publishers()), "webhooks-cases", "gateway")


@pytest.fixture(scope="module")
def platform(webhook_ca_file: Path) -> Iterator[Platform]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ONEHALL_WEBHOOK_CA_FILE", str(webhook_ca_file))
        with upgraded("0.7", POSTPONE_EXPIRY, only=PROCESSES) as started:
            yield started


def read(people: People, username: str, path: str) -> Any:
    return people.sign_in(username).get(f"/api/v1/{path}").raise_for_status().json()


@pytest.mark.parametrize(
    ("number", "status", "events"),
    [
        (ASKED, "correction_requested", ["submitted", "correction-requested"]),
        (APPROVED, "closed", ["submitted", "accepted", "approved", "closed"]),
    ],
)
def test_cases_open_with_their_histories(people: People, number: str, status: str, events: list[str]) -> None:
    assert people.sign_in("citizen").get(f"/api/v1/cases/{number}").raise_for_status().json()["status"] == status
    # afterwards, a newer calendar may have moved a limit
    assert [entry["event"].removeprefix("case.") for entry in people.history(number)][: len(events)] == events


def test_a_draft_keeps_its_answers(people: People) -> None:
    assert read(people, "citizen", f"drafts/{DRAFT}")["form"] == {"full_name": "张晓兰"}


@pytest.mark.parametrize("path", [f"drafts/{DRAFT}", f"cases/{ASKED}", f"cases/{WITH_ROWS}", f"cases/{LICENSED}"])
def test_uploaded_files_keep_their_names_and_contents(people: People, path: str) -> None:
    files = []
    for document in read(people, "citizen", f"{path}/documents")["asked"]:
        files.extend(document["files"])
    assert files
    for file in files:
        content = people.sign_in("citizen").get(f"/api/v1/documents/{file['id']}").raise_for_status().content
        assert hashlib.sha256(content).hexdigest() == file["sha256"]
        assert file["name"] in ("me.jpg", "scan.jpg")


def test_a_blank_is_the_same_file(people: People) -> None:
    blank = people.sign_in("citizen").get(f"/items/community-meals/forms/{ONLINE_FORM}/blank").raise_for_status()
    assert hashlib.sha256(blank.content).hexdigest() == BLANK_DIGEST


def test_a_form_that_was_filled_in_online_prints_with_its_confirmation_and_is_approved(people: People) -> None:
    printed = people.sign_in("citizen2").get(f"/api/v1/cases/{FILLED_ONLINE}/forms/{ONLINE_FORM}/print")
    (sheet,) = PdfReader(io.BytesIO(printed.raise_for_status().content)).pages
    text = "".join(sheet.extract_text().split())
    assert "姓名李桂芳" in text
    assert "身份证号码11010519491231002X联系电话13912340987" in text
    assert "✓早餐□午餐□晚餐" in text
    assert "在线确认：提交人林雨桐（以其本人名义）·2027年1月1日11:39" in text
    assert "核对码049800" in text
    assert read(people, "officer", f"cases/{FILLED_ONLINE}/documents")["missing"] == []
    people.act("officer", FILLED_ONLINE, "accept").raise_for_status()
    assert people.act("officer", FILLED_ONLINE, "approve").raise_for_status().json()["status"] == "closed"


def test_decisions_keep_their_grounds(people: People) -> None:
    def load_grounds(number: str) -> Any:
        (result,) = open_package(people.sign_in("officer").get(f"/api/v1/cases/{number}/package")).record["results"]
        return result["grounds"]

    assert load_grounds(APPROVED)["is_automatic"] is False
    grounds = load_grounds(OF_OFFER)
    assert grounds["is_automatic"] is True
    passed = [check["check"] for check in grounds["checks"] if check["outcome"] == "passed"]
    assert passed == ["service", "identity", "named-person", "answers", "earlier-cases", "list"]
    sources = {value["title"]["zh-Hans"]: value["source"] for value in grounds["values"]}
    assert sources == {"姓名": "account", "证件类型": "account", "证件号码": "account", "补贴金额": "list"}
    assert (grounds["list_row"]["title"], grounds["list_row"]["line"]) == ("2027年取暖补贴", 2)


def test_a_named_list_withdraws_only_the_service_that_has_left_it(platform: Platform, tmp_path: Path) -> None:
    """The list had a third service. The demo's guides of the same department and district belong to no named list."""
    file = tmp_path / "province.csv"
    file.write_text(
        "事项名称,区划代码,实施主体,事项类型,服务对象,承诺办结时限,法定办结时限\n"
        "养老机构信息查询,511602,民政局,公共服务,自然人,3个工作日,10个工作日\n"
        "慈善组织信息查询,511602,民政局,公共服务,自然人,3个工作日,10个工作日\n"
    )
    options = ("--list", "province", "--withdraw-missing")
    code, output, notes = call_command(platform.environment, "catalogue", "import", str(file), *options)
    assert code == 0, notes
    assert "0 new, 0 changed, 2 unchanged" in output
    assert re.search(r"^1 services? \w+ withdrawn", notes, re.MULTILINE), notes
    assert "门牌补发" in notes


def test_a_webhook_stays_paused_and_then_sends_what_has_waited(platform: Platform, webhook_ca: trustme.CA) -> None:
    with department(platform, "civil-affairs") as client, listening(webhook_ca) as endpoint:
        webhook = client.get(f"{WEBHOOK}/webhook").raise_for_status().json()
        assert (webhook["status"], webhook["paused_at"]) == ("disabled", "2027-01-01T03:40:11.265904Z")
        assert client.get(f"{WEBHOOK}/attempts").raise_for_status().json()["items"] == []
        client.patch(WEBHOOK, json={"url": endpoint.url}).raise_for_status()
        client.post(f"{WEBHOOK}/resume").raise_for_status()
        wait_until("outboxes, parking and queues are empty", Ledger(platform, {}).is_quiet)
        wait_until("all is delivered", lambda: client.get(f"{WEBHOOK}/webhook").json()["pending"] == 0)
        # the endpoint ends with this test
        client.post(f"{WEBHOOK}/pause").raise_for_status()
    events = [Webhook(WEBHOOK_SECRET).verify(request.body, request.headers) for request in endpoint.received]
    for number in (ACCEPTED, QUEUED):
        types = [event["type"] for event in events if event["subject"] == number]
        assert types[:2] == ["case.submitted", "case.accepted"]
    assert UNSENT in {event["subject"] for event in events}
    assert len(events) == len({event["id"] for event in events})


def test_rows_keep_their_computed_values(people: People) -> None:
    form = read(people, "citizen", f"cases/{WITH_ROWS}")["form"]
    assert [(row["name"], row["share"]) for row in form["holders"]] == [("王建国", "100")]
    assert form["capital"] == "100"


def test_a_licence_is_offered_for_a_change(people: People) -> None:
    (held,) = read(people, "citizen", f"items/{LICENCE_CHANGE}/licences")["items"]
    assert held["number"] == f"{LICENSED}-1"
    assert held["label"]["en"].startswith("幸福路5号 · 李桂芳")


def test_a_sealed_result_is_the_same_file(people: People) -> None:
    sealed = people.sign_in("citizen").get(f"/api/v1/cases/{APPROVED}/result/sealed").raise_for_status().content
    assert hashlib.sha256(sealed).hexdigest() == SEALED_DIGEST


def test_a_rating_the_answer_to_a_message_and_a_mandate_open(people: People) -> None:
    citizen = people.sign_in("citizen")
    assert citizen.get(f"/api/v1/cases/{APPROVED}/rating").raise_for_status().json()["score"] == 4
    message = citizen.get(f"/api/v1/messages/{MESSAGE}").raise_for_status().json()
    assert [entry["text"] for entry in message["history"]] == ["When is the counter open?", "From 9 to 17."]
    mandates = people.sign_in("citizen2").get("/api/v1/mandates").raise_for_status().json()["received"]
    assert (MANDATE, "live") in {(each["id"], each["status"]) for each in mandates}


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


def test_the_citys_directory_keeps_its_hall_and_lines(people: People) -> None:
    lines = people.sign_in("citizen").get("/api/v1/halls/civic-centre/lines").raise_for_status().json()["items"]
    assert [line["letter"] for line in lines] == ["A", "B", "C"]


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


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform: Platform) -> None:
    require_files_converted(platform)
    require_case_files(platform)
