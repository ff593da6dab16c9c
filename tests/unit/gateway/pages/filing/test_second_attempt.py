"""The pages from a request, a refusal or a withdrawal to the draft of a second attempt."""

import pytest

from onehall.contracts.errors import InvalidInput, ServiceUnavailable
from tests.support.gateway.fakes import BASE, CASE, FILE, HISTORY, NAME
from tests.support.gateway.sessions import signed_in

HEADERS = {"origin": BASE, "accept": "text/html", "accept-language": "en"}
SCAN = {"id": "f-1", "document": "lease", "name": "lease.pdf", "length": 9, "media_type": "application/pdf"}
START = {
    "item_name": NAME,
    "ending": {"outcome": "lapsed", "reason": "<b>blurred", "requested": [{"name": None, "text": "A photo"}]},
    "documents": [{"code": "lease", "name": NAME, "files": [SCAN]}],
    "is_preselected": False,
    "had_bank_account": False,
    "has_draft": False,
    "filed_as": None,
}


def open_case(path="", **file):
    _, client = signed_in({"cases.get_case_file": FILE | file})
    return client.get(f"/cases/OH-1{path}", headers=HEADERS).text


def press(upload):
    begun = {"draft": "d-1", "filed_as": None, "files": {"key": SCAN}}
    _, client = signed_in(
        {"cases.get_second_attempt": START, "cases.begin_second_attempt": begun, "cases.begin_attachment": upload}
    )
    return client.post("/cases/OH-1/again", data={"keep": "lease"}, headers=HEADERS)


def test_a_request_comes_first_with_its_last_day_and_its_button():
    entry = HISTORY[0] | {"event": "case.correction-requested", "details": {"missing": [{"text": "A photo"}]}}
    case = CASE | {"status": "correction_requested", "answer_by": "2027-01-15"}
    card = open_case(case=case, history=[entry], actions=["correct"]).partition("<h1")[2].partition("</section>")[0]
    for text in ("Please add this", "A photo", "15 January 2027", "/cases/OH-1/correct"):
        assert text in card


def test_an_ending_comes_first_with_its_reason_and_the_button_if_allowed():
    entry = HISTORY[0] | {"event": "case.not-accepted", "note": "The lease has ended"}
    for is_allowed in (True, False):
        page = open_case(
            case=CASE | {"status": "not_accepted", "outcome": "not_accepted"},
            history=[entry],
            actions=[],
            may_apply_again=is_allowed,
        )
        card = page.partition("<h1")[2].partition("</section>")[0]
        assert ("The lease has ended" in card, "/cases/OH-1/again" in card) == (True, is_allowed)
        assert page.count("/messages/new?case=") == 1


def test_withdrawing_a_timely_renewal_says_what_is_lost():
    renewal = {"last_day": "2027-01-15", "is_deemed_granted": False}
    page = open_case("/actions?action=withdraw", actions=["withdraw"], renewal=renewal, may_apply_again=True)
    assert "you lose this protection" in page
    assert "its time limit start again" in page


@pytest.mark.parametrize("had_account", [True, False])
def test_the_applicant_is_told_that_the_bank_account_is_not_copied(had_account):
    _, client = signed_in({"cases.get_second_attempt": START | {"had_bank_account": had_account}})
    page = client.get("/cases/OH-1/again", headers=HEADERS).text
    assert ("we do not copy the bank account" in page) == had_account


def test_a_file_that_is_there_already_is_not_copied_twice():
    assert press({"is_there": True}).headers["location"] == "/drafts/d-1/check"


@pytest.mark.parametrize(
    ("error", "message"),
    [(ServiceUnavailable("cases"), "were not copied"), (InvalidInput([]), "can no longer be used")],
)
def test_a_failed_copy_is_reported_and_the_ticks_stay(error, message):
    response = press(error)
    assert response.status_code == 409
    for text in (message, 'value="lease" checked', "&lt;b&gt;blurred", "A photo"):
        assert text in response.text
