"""People see the progress of a case without signing in. The tests check the gateway's RPCs, its responses, and that no
log contains the code."""

import logging
import re

import pytest

from gateway import metrics
from gateway.web.templates import static_url
from onehall.contracts.errors import NotFound, TooManyAttempts
from tests.support.gateway.fakes import CASE, FILE, NAME, OFFICE, PLACE, FakeRpc, make_gateway_client
from tests.support.gateway.sessions import signed_in

CODE = "2345-6789-wxyz"
DUE = {"state": "running", "on": "2026-11-20", "statutory_on": None, "days_left": None, "is_tentative": False}
PROGRESS = {
    "number": "OH-1",
    "item": "residence-permit",
    "item_name": NAME,
    "department": "civil-affairs",
    "department_name": OFFICE["name"],
    "result_paper": None,
    "status": "accepted",
    "decision": None,
    "submitted_at": "2026-11-01T02:03:04Z",
    "updated_at": "2026-11-01T02:03:04Z",
    "due": DUE,
    "answer_by": None,
    "tasks": [],
    "awaited": "department",
    "missing": [],
    "history": [{"at": "2026-11-01T02:03:04Z", "event": "case.submitted"}],
}


@pytest.mark.attack("a code or a secret in a URL is read in a log")
def test_code_in_the_query_leaks_into_no_log_metric_header_or_error(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    for result, status in ((PROGRESS, 200), (NotFound("progress"), 404), (TooManyAttempts(10), 429)):
        response = make_gateway_client(FakeRpc({"cases.get_progress": result})).get(
            f"/api/v1/progress/OH-1?code={CODE}"
        )
        assert response.status_code == status
        assert CODE not in response.text + str(response.headers)
    assert response.headers["retry-after"] == "10"
    too_long = make_gateway_client(FakeRpc()).get(f"/api/v1/progress/OH-1?code={CODE * 20}")
    assert too_long.status_code == 422
    assert CODE not in too_long.text
    ours = " ".join(record.getMessage() for record in caplog.records if record.name != "httpx2")
    assert CODE not in ours
    assert "/api/v1/progress/{number:code}" in ours
    counted = str([sample.labels for family in metrics.requests.collect() for sample in family.samples])
    assert "/progress/{number:code}" in counted
    assert CODE not in counted


def test_api_needs_no_token_and_its_response_is_not_cached() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    response = make_gateway_client(rpc).get(f"/api/v1/progress/OH-1?code={CODE}")
    assert response.json() == PROGRESS
    assert response.headers["cache-control"] == "no-store"
    assert rpc.calls[-1] == ("cases.get_progress", ("OH-1", CODE), None)


def test_the_page_posts_the_code_and_shows_the_progress() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    gateway = make_gateway_client(rpc)
    page = gateway.get("/progress?number=2026 0302 0000 0000-18")
    assert 'value="202603020000000018"' in page.text
    assert 'method="post" action="/progress"' in page.text
    shown = gateway.post("/progress", data={"number": "２０２６0302 0000000018", "code": CODE})
    assert shown.status_code == 200
    assert rpc.of("cases.get_progress") == [("202603020000000018", CODE)]
    assert shown.text.count(CODE) == shown.text.count(f'<input type="hidden" name="code" value="{CODE}">') == 1
    assert shown.headers["cache-control"] == "no-store"


def test_the_code_alone_is_enough_and_an_older_one_asks_for_its_number() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    gateway = make_gateway_client(rpc)
    assert 'name="number"' not in gateway.get("/progress").text
    assert gateway.post("/progress", data={"code": "ABCDE FGHJK"}).status_code == 200
    assert rpc.of("cases.get_progress") == [("", "ABCDE FGHJK")]
    response = gateway.post("/progress", data={"code": CODE})
    assert response.status_code == 422
    assert f'name="code" type="text" value="{CODE}"' in response.text, (
        "the code stays in the field, so that nobody has to type it again"
    )
    assert 'id="number-fault"' in response.text
    assert len(rpc.of("cases.get_progress")) == 1


@pytest.mark.attack("a code or a secret in a URL is read in a log")
def test_link_secret_leaks_into_no_url_log_or_referrer(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    rpc = FakeRpc({"cases.get_progress_by_link": PROGRESS})
    gateway = make_gateway_client(rpc)
    page = gateway.get("/progress")
    assert f'<script src="{static_url("progress.js")}" defer></script>' in page.text
    assert page.headers["referrer-policy"] == "same-origin"
    secret = "q" * 56
    shown = gateway.post("/progress", data={"link": secret})
    assert rpc.of("cases.get_progress_by_link") == [(secret,)]
    assert shown.headers["cache-control"] == "no-store"
    assert shown.text.count(secret) == 1, "only the button for another language needs the secret"
    rpc.answers["cases.get_progress_by_link"] = NotFound("progress")
    expired = gateway.post("/progress", data={"link": secret}, headers={"Accept-Language": "en"})
    assert expired.status_code == 404
    assert "This link has expired" in expired.text
    assert secret not in expired.text
    assert secret not in " ".join(record.getMessage() for record in caplog.records if record.name != "httpx2")


def test_input_with_two_case_numbers_is_rejected() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    gateway, both = make_gateway_client(rpc), "202603020000000018, 202603020000000026"
    for path in ("/progress", "/rate"):
        shown = gateway.post(path, data={"number": both, "code": CODE}, headers={"Accept-Language": "en"})
        assert (shown.status_code, f'value="{both}"' in shown.text) == (422, True)
        assert "Enter only one" in shown.text
        assert gateway.get(path, params={"number": both}).status_code == 422
    assert rpc.calls == []


@pytest.mark.parametrize("punctuation", [".", "。", "”，", "）。"])
def test_trailing_punctuation_after_the_case_number_is_ignored(punctuation: str) -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    assert (
        make_gateway_client(rpc).get(f"/api/v1/progress/202603020000000018{punctuation}?code={CODE}").status_code == 200
    )
    assert rpc.of("cases.get_progress") == [("202603020000000018", CODE)]


def test_a_number_in_the_search_for_services_leads_to_the_case() -> None:
    found = make_gateway_client(FakeRpc()).get(
        "/", params={"q": "办件编号：202603020000000018。"}, follow_redirects=False
    )
    assert (found.status_code, found.headers["location"]) == (303, "/progress?number=202603020000000018")


@pytest.mark.parametrize(("answer", "status"), [(NotFound("progress"), 404), (TooManyAttempts(90), 429)])
def test_failed_lookup_keeps_the_input(answer: Exception, status: int) -> None:
    page = make_gateway_client(FakeRpc({"cases.get_progress": answer})).post(
        "/progress", data={"number": "7", "code": CODE}
    )
    assert page.status_code == status
    assert 'value="7"' in page.text
    assert f'value="{CODE}"' in page.text, "people find their mistake"


def test_the_progress_is_read_in_another_language_without_typing_the_code_again() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    gateway = make_gateway_client(rpc)
    shown = gateway.post("/progress", data={"number": "7", "code": CODE}, headers={"Accept-Language": "en"}).text
    buttons = re.findall(r'<button formaction="([^"]*)" lang="([^"]*)">', shown)
    assert buttons == [(f"?lang={language}", language) for language in ("zh-Hans", "zh-Hant")]
    fields = dict(re.findall(r'<input type="hidden" name="([^"]*)" value="([^"]*)">', shown))
    again = gateway.post("/progress?lang=zh-Hant", data=fields)
    assert (again.status_code, again.headers["content-language"]) == (200, "zh-Hant")
    # the code counts like one that was typed: a right one uses up no attempt, and with a wrong one there is no such
    # button
    assert rpc.of("cases.get_progress") == [("7", CODE)] * 2
    rpc.answers["cases.get_progress"] = NotFound("progress")
    assert "formaction" not in gateway.post("/progress", data=fields).text


def test_case_page_shows_the_code_and_can_renew_or_withdraw_it() -> None:
    file = FILE | {"case": CASE | {"progress_code": CODE}}
    rpc, gateway = signed_in(
        {"cases.get_case_file": file, "cases.renew_progress_code": {}, "cases.withdraw_progress_code": None}
    )
    page = gateway.get("/cases/OH-1").text
    assert CODE in page
    assert f"code={CODE}" not in page
    for wish in ("renew", "withdraw"):
        assert gateway.post("/cases/OH-1/progress-code", data={"wish": wish}).status_code == 303
        assert rpc.of(f"cases.{wish}_progress_code") == [("OH-1",)]
    gateway.post("/cases/OH-1/progress-code", data={"wish": "x"})
    assert len(rpc.of("cases.renew_progress_code")) == 1


def test_qr_codes_of_a_case_are_lazy_loaded_and_not_cached() -> None:
    case = CASE | {"progress_code": CODE}
    rpc, gateway = signed_in({"cases.get_case_file": FILE | {"case": case}, "cases.get_case": case})
    paths = re.findall(r'<img [^>]*src="(/cases/[^"]+)"[^>]* loading="lazy">', gateway.get("/cases/OH-1").text)
    assert paths == ["/cases/OH-1/progress.svg"], "on their own device people rate without scanning"
    paths.append("/cases/OH-1/rating.svg")
    pictures = [gateway.get(path) for path in paths]
    assert [picture.headers["content-type"] for picture in pictures] == ["image/svg+xml"] * 2
    assert pictures[0].content != pictures[1].content
    assert all(picture.headers["cache-control"] == "no-store" for picture in pictures), (
        "the code may change, so browsers must not keep the picture"
    )
    rpc.answers["cases.get_case"] = CASE
    assert [gateway.get(path).status_code for path in paths] == [404, 404], "nobody else is shown the code"


@pytest.mark.parametrize("path", ["/progress", "/kiosk/progress"])
@pytest.mark.parametrize(
    ("kind", "due_on", "heading"), [("supply", "2027-01-06", "Please answer by"), ("step", None, "next step is yours")]
)
def test_the_page_shows_a_question_beside_another_task(path: str, kind: str, due_on: str | None, heading: str) -> None:
    tasks = [{"kind": kind, "due_on": due_on}, {"kind": "question", "due_on": None}]
    client = make_gateway_client(FakeRpc({"cases.get_progress": PROGRESS | {"tasks": tasks}}))
    page = client.post(path, data={"number": "OH-1", "code": CODE}, headers={"Accept-Language": "en"}).text
    assert page.index(heading) < page.index("Please answer a question from staff")


@pytest.mark.parametrize("path", ["/progress", "/kiosk/progress"])
def test_the_progress_says_where_to_collect_only_while_the_paper_waits_there(path: str) -> None:
    def read(state: str, place: object) -> str:
        approved = {"status": "closed", "decision": "approved", "outcome": "approved"}
        progress = PROGRESS | approved | {"result_paper": {"state": state, "place": place}}
        client = make_gateway_client(FakeRpc({"cases.get_progress": progress}))
        return client.post(f"{path}?lang=en", data={"number": "7", "code": CODE}).raise_for_status().text

    ready = read("ready", PLACE)
    for words in ("can be collected now", "East hall", "1 Main Street", "Mondays only", "Bring your identity document"):
        assert words in ready
    assert "Do not go there yet" in read("under-way", PLACE)
    collected = read("collected", None)
    assert "has been collected" in collected
    assert "Bring your identity document" not in collected


@pytest.mark.parametrize(
    ("state", "words"),
    [
        ({"status": "submitted", "lacks_documents": True}, "but required documents are still missing"),
        ({"status": "closed", "decision": "approved", "outcome": "approved"}, "To see the decision, sign in or take"),
    ],
)
def test_the_progress_says_where_to_go_next(state: dict[str, object], words: str) -> None:
    gateway = make_gateway_client(FakeRpc({"cases.get_progress": PROGRESS | state}))
    page = gateway.post("/progress", data={"code": "abcde-fghjk"}, headers={"Accept-Language": "en"}).text
    assert words in page
    assert "is checking" not in page
