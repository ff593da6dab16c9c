"""People see the progress of a case without signing in. The tests check the gateway's RPCs, its responses, and that no
log contains the code."""

import logging
import re

import pytest

from contracts.errors import NotFound, TooManyAttempts
from gateway import metrics
from gateway.web.templates import kept
from tests.support.gateway.fakes import CASE, FILE, NAME, FakeRpc, make_door
from tests.support.gateway.sessions import signed_in

CODE = "2345-6789-wxyz"
DUE = {"state": "running", "on": "2026-11-20", "statutory_on": None, "days_left": None, "is_tentative": False}
PROGRESS = {
    "number": "OH-1",
    "item": "residence-permit",
    "item_name": NAME,
    "department": "civil-affairs",
    "status": "accepted",
    "decision": None,
    "submitted_at": "2026-11-01T02:03:04Z",
    "updated_at": "2026-11-01T02:03:04Z",
    "due": DUE,
    "answer_by": None,
    "awaited": "department",
    "missing": [],
    "history": [{"at": "2026-11-01T02:03:04Z", "event": "case.submitted"}],
}


@pytest.mark.attack("a progress code is read in a log")
def test_the_code_in_the_query_stands_in_no_log_metric_header_or_error(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    for answer, status in ((PROGRESS, 200), (NotFound("progress"), 404), (TooManyAttempts(10), 429)):
        response = make_door(FakeRpc({"cases.get_progress": answer})).get(f"/api/v1/progress/OH-1?code={CODE}")
        assert response.status_code == status
        assert CODE not in response.text + str(response.headers)
    assert response.headers["retry-after"] == "10"
    too_long = make_door(FakeRpc()).get(f"/api/v1/progress/OH-1?code={CODE * 20}")
    assert too_long.status_code == 422
    assert CODE not in too_long.text
    ours = " ".join(record.getMessage() for record in caplog.records if record.name != "httpx2")
    assert CODE not in ours
    assert "/api/v1/progress/{number:code}" in ours
    counted = str([sample.labels for family in metrics.requests.collect() for sample in family.samples])
    assert "/progress/{number:code}" in counted
    assert CODE not in counted


def test_the_api_needs_no_token_and_its_answer_is_not_kept() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    response = make_door(rpc).get(f"/api/v1/progress/OH-1?code={CODE}")
    assert response.json() == PROGRESS
    assert response.headers["cache-control"] == "no-store"
    assert rpc.calls[-1] == ("cases.get_progress", ("OH-1", CODE), None)


def test_the_page_posts_the_code_and_shows_the_progress() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    door = make_door(rpc)
    page = door.get("/progress?number=2026 0302 0000 0000-18")
    assert 'value="202603020000000018"' in page.text
    assert 'method="post" action="/progress"' in page.text
    shown = door.post("/progress", data={"number": "２０２６0302 0000000018", "code": CODE})
    assert shown.status_code == 200
    assert rpc.of("cases.get_progress") == [("202603020000000018", CODE)]
    assert shown.text.count(CODE) == shown.text.count(f'<input type="hidden" name="code" value="{CODE}">') == 1
    assert shown.headers["cache-control"] == "no-store"


def test_the_code_alone_is_enough_and_an_older_one_asks_for_its_number() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    door = make_door(rpc)
    assert 'name="number"' not in door.get("/progress").text
    assert door.post("/progress", data={"code": "ABCDE FGHJK"}).status_code == 200
    assert rpc.of("cases.get_progress") == [("", "ABCDE FGHJK")]
    asked = door.post("/progress", data={"code": CODE})
    assert asked.status_code == 422
    assert f'name="code" type="text" value="{CODE}"' in asked.text, (
        "the code stays in the field, so that nobody has to type it again"
    )
    assert 'id="number-fault"' in asked.text
    assert len(rpc.of("cases.get_progress")) == 1


@pytest.mark.attack("the secret of such a link is read in a log, or by another site")
def test_the_secret_of_a_link_reaches_no_address_log_or_other_site(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    rpc = FakeRpc({"cases.get_progress_by_link": PROGRESS})
    door = make_door(rpc)
    page = door.get("/progress")
    assert f'<script src="{kept("progress.js")}" defer></script>' in page.text
    assert page.headers["referrer-policy"] == "same-origin"
    secret = "q" * 56
    shown = door.post("/progress", data={"link": secret})
    assert rpc.of("cases.get_progress_by_link") == [(secret,)]
    assert shown.headers["cache-control"] == "no-store"
    assert shown.text.count(secret) == 1, "only the button for another language needs the secret"
    rpc.answers["cases.get_progress_by_link"] = NotFound("progress")
    over = door.post("/progress", data={"link": secret}, headers={"Accept-Language": "en"})
    assert over.status_code == 404
    assert "This link has expired" in over.text
    assert secret not in over.text
    assert secret not in " ".join(record.getMessage() for record in caplog.records if record.name != "httpx2")


def test_of_two_numbers_nobody_guesses_one() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    door, both = make_door(rpc), "202603020000000018, 202603020000000026"
    for address in ("/progress", "/rate"):
        shown = door.post(address, data={"number": both, "code": CODE}, headers={"Accept-Language": "en"})
        assert (shown.status_code, f'value="{both}"' in shown.text) == (422, True)
        assert "Enter only one" in shown.text
        assert door.get(address, params={"number": both}).status_code == 422
    assert rpc.calls == []


@pytest.mark.parametrize("behind", [".", "。", "”，", "）。"])
def test_a_link_may_have_taken_the_end_of_its_sentence_with_it(behind: str) -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    assert make_door(rpc).get(f"/api/v1/progress/202603020000000018{behind}?code={CODE}").status_code == 200
    assert rpc.of("cases.get_progress") == [("202603020000000018", CODE)]


def test_a_number_in_the_search_for_services_leads_to_the_case() -> None:
    found = make_door(FakeRpc()).get("/", params={"q": "办件编号：202603020000000018。"}, follow_redirects=False)
    assert (found.status_code, found.headers["location"]) == (303, "/progress?number=202603020000000018")


@pytest.mark.parametrize(("answer", "status"), [(NotFound("progress"), 404), (TooManyAttempts(90), 429)])
def test_the_page_says_what_to_do_and_keeps_what_was_typed(answer: Exception, status: int) -> None:
    page = make_door(FakeRpc({"cases.get_progress": answer})).post("/progress", data={"number": "7", "code": CODE})
    assert page.status_code == status
    assert 'value="7"' in page.text
    assert f'value="{CODE}"' in page.text, "people find their mistake"


def test_the_progress_is_read_in_another_language_without_typing_the_code_again() -> None:
    rpc = FakeRpc({"cases.get_progress": PROGRESS})
    door = make_door(rpc)
    shown = door.post("/progress", data={"number": "7", "code": CODE}, headers={"Accept-Language": "en"}).text
    buttons = re.findall(r'<button formaction="([^"]*)" lang="([^"]*)">', shown)
    assert buttons == [(f"?lang={language}", language) for language in ("zh-Hans", "zh-Hant")]
    fields = dict(re.findall(r'<input type="hidden" name="([^"]*)" value="([^"]*)">', shown))
    again = door.post("/progress?lang=zh-Hant", data=fields)
    assert (again.status_code, again.headers["content-language"]) == (200, "zh-Hant")
    # the code counts like one that was typed: a right one uses up no attempt, and with a wrong one there is no such
    # button
    assert rpc.of("cases.get_progress") == [("7", CODE)] * 2
    rpc.answers["cases.get_progress"] = NotFound("progress")
    assert "formaction" not in door.post("/progress", data=fields).text


def test_the_case_shows_its_code_to_whom_it_is_told_and_lets_them_change_it() -> None:
    file = FILE | {"case": CASE | {"progress_code": CODE}}
    rpc, door = signed_in(
        {"cases.get_case_file": file, "cases.renew_progress_code": {}, "cases.withdraw_progress_code": None}
    )
    page = door.get("/cases/OH-1").text
    assert CODE in page
    assert f"code={CODE}" not in page
    for wish in ("renew", "withdraw"):
        assert door.post("/cases/OH-1/progress-code", data={"wish": wish}).status_code == 303
        assert rpc.of(f"cases.{wish}_progress_code") == [("OH-1",)]
    door.post("/cases/OH-1/progress-code", data={"wish": "x"})
    assert len(rpc.of("cases.renew_progress_code")) == 1


def test_the_qr_codes_of_a_case_are_drawn_when_they_are_looked_at() -> None:
    case = CASE | {"progress_code": CODE}
    rpc, door = signed_in({"cases.get_case_file": FILE | {"case": case}, "cases.get_case": case})
    addresses = re.findall(r'<img [^>]*src="(/cases/[^"]+)"[^>]* loading="lazy">', door.get("/cases/OH-1").text)
    assert addresses == ["/cases/OH-1/progress.svg"], "on their own device people rate without scanning"
    addresses.append("/cases/OH-1/rating.svg")
    pictures = [door.get(address) for address in addresses]
    assert [picture.headers["content-type"] for picture in pictures] == ["image/svg+xml"] * 2
    assert pictures[0].content != pictures[1].content
    assert all(picture.headers["cache-control"] == "no-store" for picture in pictures), (
        "the code may change, so browsers must not keep the picture"
    )
    rpc.answers["cases.get_case"] = CASE
    assert [door.get(address).status_code for address in addresses] == [404, 404], "nobody else is shown the code"
