"""Rating one's own case: no words are lost by a change or in another tab, and the case leads to the answer."""

import pytest

from onehall.contracts.errors import CaseAlreadyRated, RatingStands
from tests.support.gateway.fakes import CASE, CLOSING, FILE, HISTORY, RATED, RATING, SHOWN, UNRATED, listed
from tests.support.gateway.ratings import GIVEN
from tests.support.gateway.sessions import acting_for_company, signed_in

URL = "/cases/OH-1/encounters/4/rating?lang=en"
NAMED = RATED | {"may_change": True}
ANONYMOUS = NAMED | {"rating": None}
COMPLAINT = {"score": "1", "comment": "Three trips."}


def sign_in(encounter):
    answers = {"cases.get_encounters": SHOWN, "rating.list_encounters": listed(encounter)}
    return signed_in(answers | {"rating.rate_encounter": CaseAlreadyRated("OH-1"), "rating.change_rating": RATING})


@pytest.mark.parametrize(
    ("typed", "sent"),
    [
        ({}, {}),
        ({"comment": "New."}, {"comment": "New."}),
        ({"no-words": "1"}, {"comment": None, "reasons": [], "about": "service"}),
    ],
)
def test_changing_an_anonymous_rating_sends_only_what_was_entered(typed, sent):
    rpc, gateway = sign_in(ANONYMOUS)
    form = gateway.get(URL).text
    for expected in ("We keep your comment", 'name="_of_anonymous"', 'name="no-words"'):
        assert expected in form
    assert gateway.post(URL, data={"score": "2", "change": "1", "_of_anonymous": "1"} | typed).status_code == 303
    ((_, _, given),) = rpc.of("rating.change_rating")
    assert {name: given[name] for name in ("comment", "reasons", "about") if name in given} == sent


@pytest.mark.parametrize("first", [NAMED, ANONYMOUS])
def test_the_case_confirms_a_change_also_of_a_rating_that_it_does_not_show(first):
    rpc, gateway = sign_in(first)
    rpc.answers["cases.get_case_file"] = FILE
    target = gateway.post(URL, data={"score": "2", "change": "1"}).headers["location"]
    english = {"Accept-Language": "en"}
    assert "We have changed your rating" in gateway.get(target, headers=english).text
    assert "We have changed your rating" not in gateway.get("/cases/OH-1", headers=english).text


@pytest.mark.parametrize("first", [NAMED, ANONYMOUS])
def test_a_second_rating_is_offered_as_a_change(first):
    rpc, gateway = sign_in(first)
    page = gateway.post(URL, data=COMPLAINT)
    assert page.status_code == 409
    for expected in ("Three trips.</textarea>", 'name="change"', "Replace the earlier rating"):
        assert expected in page.text
    assert rpc.of("rating.change_rating") == []


@pytest.mark.parametrize(
    ("first", "more"),
    [(RATED, {}), (NAMED, {"anonymous": "1"}), (NAMED, {"anonymous": "1", "score": ""}), (RATED, {"change": "1"})],
    ids=["too late", "would get a name", "would get a name after an error", "change too late"],
)
def test_a_rating_that_cannot_be_saved_gives_its_comment_back(first, more):
    rpc, gateway = sign_in(first)
    rpc.answers["rating.change_rating"] = RatingStands("OH-1")
    page = gateway.post(URL, data=COMPLAINT | more)
    assert page.status_code == 409
    assert "Three trips.</textarea>" in page.text
    assert 'name="change"' not in page.text


def test_a_reload_shows_the_code_of_an_anonymous_rating_again():
    rpc, gateway = sign_in(UNRATED)
    for response in (GIVEN, CaseAlreadyRated("OH-1")):
        rpc.answers["rating.rate_encounter"] = response
        assert GIVEN["code"] in gateway.post(URL, data=COMPLAINT | {"anonymous": "1"}).text


def test_a_companys_case_leads_to_the_answer_to_its_rating():
    answered = HISTORY[0] | {"sequence": 5, "event": "case.rectification-answered"}
    case = CASE | {"applicant": "company:1", "status": "closed"}
    file = FILE | {"case": case, "history": [*HISTORY, HISTORY[0] | CLOSING, answered]}
    rated = RATED | {"rating": RATING | {"id": "OH-1", "rectification": "r-1"}}
    _, gateway = acting_for_company({"cases.get_case_file": file, "rating.list_encounters": listed(rated)})
    page = gateway.get("/cases/OH-1").text
    assert 'href="/cases/OH-1/rectification?id=r-1"' in page
    assert 'href="/cases/OH-1/rectification"' in page


@pytest.mark.parametrize(
    ("first", "is_offered"),
    [(RATING | {"pictures": []}, False), (RATING | {"pictures": ["p-1"]}, True), (None, True)],
    ids=["none", "one", "the account does not know those of an anonymous rating"],
)
def test_a_change_offers_to_remove_pictures_only_if_there_may_be_any(first, is_offered):
    _, gateway = sign_in(NAMED | {"rating": first})
    assert ('name="no-pictures"' in gateway.get(URL).text) == is_offered
