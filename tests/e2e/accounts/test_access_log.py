"""Somebody reads a citizen's data: from the event about this access to the page on which the citizen sees it. The entry
is added to the hash chain, and the command line verifies it."""

import pytest

from tests.support.rating.nightly_jobs import let_night_come
from tests.support.servers.processes import wait_until


@pytest.fixture
def log(people):
    def accesses_to(number):
        page = people.sign_in("citizen").get("/api/v1/access-log", params={"number": number}).raise_for_status().json()
        return [(entry["role"], entry["department"], entry["what"], entry["purpose"]) for entry in page["items"]]

    return accesses_to


def test_a_citizen_reads_who_opened_the_case_and_why(people, log):
    number = people.file().json()["number"]
    people.sign_in("citizen").get(f"/api/v1/cases/{number}").raise_for_status()
    for person, purpose in (("officer", {}), ("clerk", {"purpose": "telephone"})):
        people.sign_in(person).get(f"/api/v1/cases/{number}", params=purpose).raise_for_status()
    seen = [("clerk", None, "case", "telephone"), ("officer", "civil-affairs", "case", "handling")]
    wait_until("both looks are in the log", lambda: log(number) == seen)


@pytest.mark.no_retry
def test_a_citizen_reads_who_opened_their_rating_and_not_who_opened_an_anonymous_one(platform, people, log):
    named, anonymous = (people.file().json()["number"] for _ in range(2))
    citizen, officer = people.sign_in("citizen"), people.sign_in("officer")
    for number, is_anonymous in ((named, False), (anonymous, True)):
        people.close(number)
        rating = {"score": 1, "comment": number, "is_anonymous": is_anonymous}
        encounters = citizen.get(f"/api/v1/cases/{number}/encounters").json()["items"]
        closing = next(each["sequence"] for each in encounters if each["event"] == "case.closed")
        path = f"/api/v1/cases/{number}/encounters/{closing}/rating"
        citizen.post(path, json=rating).raise_for_status()
    let_night_come(platform)
    listed = officer.get("/api/v1/rectifications", params={"limit": 100}).raise_for_status().json()["items"]
    for each in listed:
        officer.get(f"/api/v1/rectifications/{each['id']}").raise_for_status()
    officer.get(f"/api/v1/cases/{named}/rating").raise_for_status()
    seen = {("officer", "civil-affairs", what, "handling") for what in ("rating", "rectification")}
    wait_until("both looks are in the log", lambda: seen <= set(log(named)))
    assert not seen & set(log(anonymous))


def test_an_unknown_purpose_is_refused_with_422(people):
    number = people.file().json()["number"]
    response = people.sign_in("officer").get(f"/api/v1/cases/{number}", params={"purpose": "curiosity"})
    assert (response.status_code, response.headers["content-type"]) == (422, "application/problem+json")
    assert response.json()["errors"][0]["pointer"] == "/purpose"


@pytest.mark.no_retry
def test_an_officer_does_not_read_a_citizens_log(people):
    subject = people.file().raise_for_status().json()["applicant"]
    for person, status in (("officer", 403), ("auditor", 200)):
        assert people.sign_in(person).get("/api/v1/access-log", params={"subject": subject}).status_code == status
