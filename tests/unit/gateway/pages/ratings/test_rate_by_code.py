"""Rating without signing in: with the code of a case, on a phone at the counter, and at a venue without cases."""

import re

import pytest

from chassis.util import clock
from gateway.pages.ratings.rate_by_code import url_of
from gateway.web.templates import static_url
from onehall.contracts.errors import CaseAlreadyRated, NotFound, TooManyAttempts
from tests.support.gateway.fakes import BASE, NAME, RATED, SHOWN, UNRATED, FakeRpc, listed, make_gateway_client
from tests.support.gateway.ratings import CODE, CODE_FORM, FORM, GIVEN
from tests.support.gateway.sessions import signed_in

VENUE = {"id": "kmnp-2345-abcd", "name": NAME, "region": "511602", "hall": None, "reasons": UNRATED["reasons"]}
ENGLISH = {"Accept-Language": "en", "Accept": "text/html"}


@pytest.fixture
def rpc():
    return FakeRpc(
        {
            "cases.get_encounters_by_code": SHOWN,
            "rating.list_encounters": listed(UNRATED),
            "rating.rate_encounter": GIVEN,
            "rating.get_place": VENUE,
            "rating.rate_visit": GIVEN,
        }
    )


@pytest.mark.attack("an email scanner opens a link to object or to rate")
def test_a_link_rates_nothing_and_its_code_reaches_no_server(rpc):
    link = url_of(BASE, "OH-1", CODE)
    url, _, fragment = link.partition("#")
    assert (url, fragment) == (f"{BASE}/rate?number=OH-1", CODE)
    page = make_gateway_client(rpc).get(f"{url}&score=5", headers=ENGLISH)
    assert 'name="score" value="5"' in page.text
    assert static_url("rate.js") in page.text
    assert rpc.calls == []


def test_the_code_opens_the_form_with_the_face_chosen(rpc):
    page = make_gateway_client(rpc).post("/rate", data=CODE_FORM, headers=ENGLISH)
    assert re.findall(r'id="score-(\d)" value="\d" checked', page.text) == ["2"]
    assert rpc.of("rating.rate_encounter") == []
    # the services get only the code, not the caller's identity
    assert {actor for _, _, actor in rpc.calls} == {None}


def test_an_invitation_is_used_up_when_the_closing_is_rated(rpc):
    earlier = UNRATED | {"sequence": 1, "event": "case.submitted"}
    rpc.answers["rating.list_encounters"] = listed(earlier, RATED)
    gateway = make_gateway_client(rpc)
    assert gateway.post("/rate", data=CODE_FORM, headers=ENGLISH).status_code == 409
    # a code that was scanned is for the next encounter that is not rated yet
    assert 'name="encounter" value="1"' in gateway.post("/rate", data=CODE_FORM | {"score": ""}, headers=ENGLISH).text


def test_the_form_rates_once(rpc):
    gateway = make_gateway_client(rpc)
    assert GIVEN["code"] in gateway.post("/rate", data=FORM, headers=ENGLISH).text
    ((_, encounter, content, _),) = rpc.of("rating.rate_encounter")
    assert (encounter, content["score"]) == (4, 2)
    rpc.answers["rating.rate_encounter"] = CaseAlreadyRated("OH-1")
    assert GIVEN["code"] in gateway.post("/rate", data=FORM, headers=ENGLISH).text, "a reload keeps the code"
    assert make_gateway_client(rpc).post("/rate", data=FORM, headers=ENGLISH).status_code == 409
    second = gateway.post("/rate", data=FORM | {"comment": "Three trips."}, headers=ENGLISH)
    assert second.status_code == 409
    assert "Three trips.</textarea>" in second.text
    assert GIVEN["code"] not in second.text
    rpc.answers["rating.list_encounters"] = listed(RATED)
    assert "already been rated" in gateway.post("/rate", data=CODE_FORM, headers=ENGLISH).text


@pytest.mark.bad_input("a rating whose score is 0 or 6, whose text is too long, or whose reason does not fit the score")
@pytest.mark.parametrize(
    ("change", "status"),
    [
        ({"score": "0"}, 422),
        ({"score": "6"}, 422),
        ({"comment": "x" * 1_001}, 422),
        ({"comment": "x" * 1_000_000}, 413),
        ({"about": "window", "window": "3", "anonymous": "1"}, 422),
        ({"encounter": "x"}, 404),
        ({"encounter": "٤"}, 404),
    ],
    ids=["no face", "no such face", "long", "1 MB", "anonymous about somebody", "no number", "digits of others"],
)
def test_bad_input_rates_nothing(rpc, change, status):
    page = make_gateway_client(rpc).post("/rate", data=FORM | change, headers=ENGLISH)
    assert page.status_code == status
    assert rpc.of("rating.rate_encounter") == []


def test_comment_is_html_escaped(rpc):
    page = make_gateway_client(rpc).post(
        "/rate", data=FORM | {"score": "", "comment": "</textarea><script>"}, headers=ENGLISH
    )
    assert "&lt;/textarea&gt;&lt;script&gt;" in page.text


@pytest.mark.parametrize(("error", "status"), [(NotFound("progress"), 404), (TooManyAttempts(90), 429)])
def test_wrong_code_is_rejected_and_stays_in_the_field(rpc, error, status):
    rpc.answers["cases.get_encounters_by_code"] = error
    page = make_gateway_client(rpc).post("/rate", data=CODE_FORM, headers=ENGLISH)
    assert page.status_code == status
    assert f'value="{CODE}"' in page.text


def test_rating_from_a_clerks_browser_is_flagged(rpc):
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_hall", "s-1")
    gateway.post("/rate", data=FORM, headers=ENGLISH)
    ((*_, origin),) = rpc.of("rating.rate_encounter")
    assert origin["is_clerks"]


def test_browser_keeps_its_id_when_rating_a_venue(rpc):
    gateway = make_gateway_client(rpc)
    url = f"/rate/places/{VENUE['id']}"
    assert gateway.get(url, headers=ENGLISH).status_code == 200
    for _ in range(2):
        gateway.post(url, data={"score": "5"}, headers=ENGLISH)
    first, second = (origin for _, _, origin in rpc.of("rating.rate_visit"))
    assert first == second
    assert "is_new" not in first, "a browser that has opened the form has its cookie"
    rpc.answers["rating.rate_visit"] = CaseAlreadyRated(VENUE["id"])
    repeated = gateway.post(url, data={"score": "5", "comment": "Warm."}, headers=ENGLISH)
    assert (repeated.status_code, "Warm.</textarea>" in repeated.text) == (409, True)
    rpc.answers["rating.get_place"] = NotFound("place")
    assert gateway.get(url, headers=ENGLISH).status_code == 404


@pytest.mark.parametrize("end", ["done", "new form", "ten minutes"])
def test_a_venues_code_survives_a_reload_until_the_next_person_may_come(rpc, monkeypatch, end):
    gateway = make_gateway_client(rpc)
    url = f"/rate/places/{VENUE['id']}"
    form = gateway.get(url, headers=ENGLISH)
    assert form.headers["cache-control"] == "no-store"
    (form_id,) = re.findall('name="_form" value="([^"]+)"', form.text)
    rated = gateway.post(url, data={"score": "2", "_form": form_id}, headers=ENGLISH)
    assert GIVEN["code"] not in str(rated.headers)
    assert rpc.of("rating.rate_visit")[0][2]["form"] == form_id
    thanks = rated.headers["location"]
    for _ in range(2):
        page = gateway.get(thanks, headers=ENGLISH)
        assert GIVEN["code"] in page.text
        assert page.headers["refresh"].endswith(thanks)
    assert GIVEN["code"] not in gateway.get("/rate/places/another/thanks").text
    assert GIVEN["code"] not in make_gateway_client(rpc).get(thanks).text

    if end == "done":
        assert f'action="{thanks}"' in page.text
        assert gateway.post(thanks).headers["location"] == thanks
    elif end == "new form":
        assert form_id not in gateway.get(url).text
    else:
        later = clock.timestamp() + 600
        monkeypatch.setattr(clock, "timestamp", lambda: later)
    page = gateway.get(thanks, headers=ENGLISH)
    assert GIVEN["code"] not in page.text
    assert f'href="{url}"' in page.text


@pytest.mark.parametrize(
    ("now", "words"),
    [
        ({"actions": [], "status": "closed", "outcome": "satisfied"}, "the citizen is satisfied"),
        ({"actions": [], "status": "disputed"}, "You have said that you are not satisfied"),
        ({"actions": ["satisfied"], "answers": ["Sorry.", "Fixed again."]}, "Fixed again."),
    ],
)
def test_reloading_after_a_reply_shows_how_it_stands_and_does_not_reply_again(rpc, now, words):
    rating = {"department": "civil-affairs", "month": "2026-03", "score": 1, "comment": None, "answers": ["Sorry."]}
    rpc.answers["rating.get_rating_by_code"] = rating | now
    reply = {"code": CODE, "reply": "satisfied", "_answers": "1"}
    page = make_gateway_client(rpc).post("/rate/answer", data=reply, headers=ENGLISH)
    assert (page.status_code, words in page.text) == (200, True)
    assert rpc.of("rating.reply_to_answer") == []


def test_client_without_cookies_is_flagged_as_new_and_sees_that_its_rating_is_held(rpc):
    url = f"/rate/places/{VENUE['id']}"
    rpc.answers["rating.rate_visit"] = GIVEN | {"held": "waiting"}
    for _ in range(2):
        thanks = make_gateway_client(rpc).post(url, data={"score": "5"}, headers=ENGLISH)
        assert "An auditor checks them before they count" in thanks.text
    first, second = (origin for _, _, origin in rpc.of("rating.rate_visit"))
    assert first["is_new"]
    assert second["is_new"]
    assert first["browser"] != second["browser"]


def test_the_answer_is_for_whoever_has_the_code(rpc):
    rating = {"department": "civil-affairs", "month": "2026-03", "score": 1, "comment": "<i>", "answers": ["Sorry."]}
    rating["actions"] = ["satisfied"]
    rpc.answers["rating.get_rating_by_code"] = rating
    gateway = make_gateway_client(rpc)
    page = gateway.post("/rate/answer", data={"code": CODE}, headers=ENGLISH)
    assert "Sorry." in page.text
    assert "March 2026" in page.text
    assert "&lt;i&gt;" in page.text
    rpc.answers["rating.reply_to_answer"] = rating | {"actions": []}
    assert 'name="reply"' not in gateway.post("/rate/answer", data={"code": CODE, "reply": "satisfied"}).text
    assert rpc.of("rating.reply_to_answer") == [(CODE, "satisfied")]
    rpc.answers["rating.get_rating_by_code"] = NotFound("rating")
    assert gateway.post("/rate/answer", data={"code": "x"}, headers=ENGLISH).status_code == 404


def test_a_promised_answer_is_read_with_the_ratings_code(rpc):
    rpc.answers["rating.rate_encounter"] = {"score": 2, "answer_by": "2026-03-09", "code": GIVEN["code"]}
    thanks = make_gateway_client(rpc).post("/rate", data=FORM, headers=ENGLISH).text
    assert f"{BASE}/rate/answer" in thanks
    assert "page of your application" not in thanks


def test_the_answer_can_be_read_at_a_kiosk(rpc):
    rating = {"department": "civil-affairs", "month": "2026-03", "score": 1, "comment": None, "answers": ["Sorry."]}
    rpc.answers["rating.get_rating_by_code"] = rating | {"actions": ["satisfied"]}
    gateway = make_gateway_client(rpc)
    assert 'href="/kiosk/rate/answer"' in gateway.get("/kiosk/progress").text
    assert 'data-keypad="code"' in gateway.get("/kiosk/rate/answer").text
    page = gateway.post("/kiosk/rate/answer", data={"code": CODE}, headers=ENGLISH)
    assert "Sorry." in page.text
    assert 'action="/kiosk/rate/answer"' in page.text
    assert page.headers["refresh"].endswith("url=/kiosk/timeout")


def test_officers_choose_region_and_hall_from_what_their_department_has():
    known = {"regions": {"511602": {"en": "Guang'an"}}, "halls": {"civic-centre": {"en": "Civic Centre"}}}
    venue = VENUE | {"hall": "civic-centre", "department": "civil-affairs"}
    listed = {"items": [venue | {"location": {"en": "Guang'an · Civic Centre"}}], "next": None}
    rpc, gateway = signed_in(
        {"cases.list_places": known, "rating.list_places": listed, "rating.propose_place": venue | {"similar": []}},
        roles=["officer"],
        department="civil-affairs",
    )
    page = gateway.get("/department/places", headers=ENGLISH).text
    assert "Guang&#39;an · Civic Centre" in page
    assert '<option value="civic-centre">Civic Centre</option>' in page
    typed = {"zh-Hans": "诊所", "zh-Hant": "診所", "en": "Clinic", "region": "511602", "hall": "civic-centre"}
    refused = gateway.post("/department/places", data=typed | {"region": "999999"}, headers=ENGLISH)
    assert (refused.status_code, "Choose one from the list" in refused.text) == (422, True)
    assert rpc.of("rating.propose_place") == []
    assert gateway.post("/department/places", data=typed, headers=ENGLISH).status_code == 303
    ((_, region, hall, _, _),) = rpc.of("rating.propose_place")
    assert (region, hall) == ("511602", "civic-centre")


BURST = {
    "place": VENUE["id"],
    "kind": "burst-without-cookie",
    "name": NAME,
    "department": "civil-affairs",
    "region": "511602",
    "ratings": 320,
    "from": "2026-11-01T02:00:00Z",
    "until": "2026-11-01T03:00:00Z",
    "scores": {"5": 300, "4": 20, "3": 0, "2": 0, "1": 0},
    "comments": 300,
    "different_comments": 1,
}
CHECKED = {
    "checked_at": "2026-11-01T04:00:00Z",
    "kind": BURST["kind"],
    "ratings": 12,
    "is_counted": False,
    "name": NAME,
}


def auditing(**answers):
    listed_marks = {"items": [], "next": None, "bursts": {"items": [BURST], "checked": [CHECKED]}}
    known = {"rating.list_rating_marks": listed_marks, "rating.check_burst": None, "cases.get_names": {"items": {}}}
    return signed_in(known | answers, roles=["auditor"])


def test_the_auditor_sees_a_burst_and_decides():
    rpc, gateway = auditing()
    page = gateway.get("/auditor/ratings", headers=ENGLISH).text
    for text in ("300", "Different comments: 1", "Not counted: 12"):
        assert text in page
    seen = {name: str(BURST[name]) for name in ("place", "kind", "ratings")}
    confirmation = gateway.post("/auditor/ratings", data=seen | {"decision": "refuse"}, headers=ENGLISH)
    assert "Leave out these 320 ratings?" in confirmation.text
    assert rpc.of("rating.check_burst") == []
    for decision, is_counted in (({"decision": "count"}, True), ({"decision": "refuse", "sure": "yes"}, False)):
        assert gateway.post("/auditor/ratings", data=seen | decision, headers=ENGLISH).status_code == 303
        assert rpc.of("rating.check_burst")[-1] == (VENUE["id"], BURST["kind"], 320, is_counted)
    for wrong in (
        {"decision": "x"},
        {"decision": "count", "ratings": "9" * 5_000},
        {"decision": "count", "ratings": "²"},
    ):
        assert gateway.post("/auditor/ratings", data=seen | wrong, headers=ENGLISH).status_code == 303
    assert len(rpc.of("rating.check_burst")) == 2, "what no page has sent changes nothing"


def test_second_decision_on_a_burst_returns_409():
    _, gateway = auditing(**{"rating.check_burst": NotFound("burst")})
    seen = {name: str(BURST[name]) for name in ("place", "kind", "ratings")}
    page = gateway.post("/auditor/ratings", data=seen | {"decision": "count"}, headers=ENGLISH)
    assert page.status_code == 409
    assert "Somebody else has already decided" in page.text
