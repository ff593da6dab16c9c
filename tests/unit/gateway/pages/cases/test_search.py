"""Searching for cases by ID number at the gateway: the number is posted and never in a URL. The response is the same if
nobody has the number."""

import re

import pytest

from onehall.contracts.errors import OTHER_HALL, Fault, InvalidInput, NotPermitted, TooManyAttempts
from tests.support.gateway.fakes import CASE, OFFICE, FakeRpc, bearer, make_gateway_client
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.staff_admin import POSTED

NUMBER = "110101189001017116"
OFFICER = {"roles": ["officer"], "department": "civil-affairs"}


def answers(applicant="alice", **more):
    found = {"items": [CASE, CASE] if applicant else [], "is_whole": True}
    return {
        "identity.find_applicants_and_wards": [applicant] if applicant else [],
        "cases.list_cases_of": found,
        **more,
    }


def test_what_is_found_is_shown_and_the_number_is_not():
    rpc, gateway = signed_in(answers(), **OFFICER)
    assert 'method="post" action="/work/person"' in gateway.get("/work/person").text
    assert "at most 20 companies" in gateway.get("/work/person", headers={"Accept-Language": "en"}).text
    page = gateway.post("/work/person", data={"id_number": NUMBER}, headers=POSTED)
    assert page.status_code == 200
    assert page.headers["cache-control"] == "no-store"
    assert f'href="/cases/{CASE["number"]}"' in page.text
    assert NUMBER not in page.text
    assert rpc.of("identity.find_applicants_and_wards") == [(NUMBER,)]
    assert rpc.of("cases.list_cases_of") == [(["alice"], NUMBER)]


@pytest.mark.parametrize(
    ("typed", "asked"), [("202612020000000000", 0), ("Case 202612020000000000.", 0), ("138 0000 0000", 1)]
)
def test_single_match_redirects_to_the_case(typed, asked):
    number = "202612020000000000"
    rpc, gateway = signed_in(answers() | {"cases.list_cases_of": {"items": [CASE | {"number": number}]}}, **OFFICER)
    found = gateway.post("/work/person", data={"id_number": typed}, headers=POSTED)
    assert (found.status_code, found.headers["location"]) == (303, f"/cases/{number}")
    assert len(rpc.of("identity.find_applicants_and_wards")) == asked


def test_list_search_box_keeps_personal_numbers_out_of_the_url():
    rpc, gateway = signed_in(answers() | {"cases.list_cases": {"items": [CASE], "next": None}}, **OFFICER)
    assert 'method="post" action="/cases" role="search"' in gateway.get("/cases").text
    page = gateway.post("/cases", data={"q": "138 0000 0000", "status": "open"}, headers=POSTED)
    assert (page.status_code, rpc.of("identity.find_applicants_and_wards")) == (200, [("138 0000 0000",)])
    wrong = InvalidInput([Fault(pointer="/id_number", rule="format", value="id-number")])
    rpc, gateway = signed_in(
        {"identity.find_applicants_and_wards": wrong, "cases.list_cases_of": {"items": [], "is_whole": True}}, **OFFICER
    )
    for words in ("budget 2024", "permit"):
        led = gateway.post("/cases", data={"q": words, "status": "open", "due": ""}, headers=POSTED)
        assert led.headers["location"] == f"/cases?q={words.replace(' ', '+')}&status=open"
    assert len(rpc.of("identity.find_applicants_and_wards")) == 1


@pytest.mark.parametrize(
    "mistyped",
    [
        *(
            "110101189001017115",
            "11010118900101711",
            "1101011890010171166",
            "身份证 11010118900101711X",
            "110101890101711",
        ),
        *("138 0000 000", "+86 138 0000 00001", "138-0000-0000 王伟", "6222 0212 3456 7890 123"),
    ],
)
def test_mistyped_personal_number_stays_out_of_the_url(mistyped):
    wrong = InvalidInput([Fault(pointer="/id_number", rule="format", value="id-number")])
    nothing = {"identity.find_applicants_and_wards": wrong, "cases.list_cases_of": {"items": [], "is_whole": True}}
    _, gateway = signed_in(nothing, **OFFICER)
    page = gateway.post("/cases", data={"q": mistyped}, headers=POSTED)
    assert (page.status_code, page.headers.get("location")) == (422, None)
    assert 'id="id_number-fault"' in page.text


@pytest.mark.parametrize("words", ["20261224", "2026 1224 0000 0001", "发票 26512000000012345678", "GA-2026-17"])
def test_other_numbers_without_a_case_lead_to_the_list(words):
    wrong = InvalidInput([Fault(pointer="/id_number", rule="format", value="id-number")])
    nothing = {"identity.find_applicants_and_wards": wrong, "cases.list_cases_of": {"items": [], "is_whole": True}}
    _, gateway = signed_in(nothing, **OFFICER)
    assert gateway.post("/cases", data={"q": words}, headers=POSTED).headers["location"].startswith("/cases?q=")


def test_unknown_number_is_indistinguishable_from_a_person_without_cases():
    pages = []
    for applicant in (None, "alice"):
        rpc, gateway = signed_in(
            answers(applicant) | {"cases.list_cases_of": {"items": [], "is_whole": True}}, **OFFICER
        )
        page = gateway.post("/work/person", data={"id_number": NUMBER}, headers=POSTED).text
        # the page contains the encrypted name of its reader, which looks different each time
        pages.append(re.sub('name="_opener" value="[^"]+"', "", page))
        assert len(rpc.of("cases.list_cases_of")) == 1
    assert pages[0] == pages[1]


@pytest.mark.parametrize(
    ("error", "status"),
    [(InvalidInput([Fault(pointer="/id_number", rule="format", value="id-number")]), 422), (TooManyAttempts(60), 429)],
)
def test_search_error_is_shown_at_the_field(error, status):
    _, gateway = signed_in(answers(None) | {"identity.find_applicants_and_wards": error}, **OFFICER)
    page = gateway.post("/work/person", data={"id_number": "x"}, headers=POSTED)
    assert page.status_code == status
    assert 'id="id_number-fault"' in page.text


@pytest.mark.parametrize(("role", "seen"), [("clerk", "cases at other halls"), ("officer", "your department")])
def test_staff_read_whose_cases_they_see(role, seen):
    _, gateway = signed_in(answers(), roles=[role], department="civil-affairs")
    assert seen in gateway.get("/work/person", headers={"Accept-Language": "en"}).text


def test_the_number_of_another_halls_case_shows_the_progress_and_how_to_open_it():
    progress = CASE | {
        "tasks": [{"kind": "question", "due_on": None}],
        "history": [],
        "department_name": OFFICE["name"],
    }
    refused = NotPermitted("get_case_file", OTHER_HALL)
    responses = {"cases.get_case_file": refused, "cases.get_progress_by_number": progress}
    _, gateway = signed_in(responses, roles=["clerk"])
    page = gateway.get(f"/cases/{CASE['number']}?lang=en")
    assert page.status_code == 200
    assert 'id="stands"' in page.text
    assert 'name="id_number"' in page.text
    assert "Sign in to" not in page.text
    assert "To see more, sign in" not in page.text


def test_a_clerks_empty_list_leads_to_the_search():
    _, gateway = signed_in({"cases.list_cases": {"items": [], "next": None}}, roles=["clerk"])
    page = gateway.get("/cases?lang=en")
    assert "You have not applied" not in page.text
    assert 'href="/work/person"' in page.text


def test_citizens_have_no_such_page():
    rpc, gateway = signed_in(answers())
    assert gateway.get("/work/person").status_code == 403
    assert gateway.post("/work/person", data={"id_number": NUMBER}, headers=POSTED).status_code == 403
    assert rpc.of("identity.find_applicants_and_wards") == []


def test_api_search_takes_the_number_in_the_body():
    rpc = FakeRpc(answers())
    gateway = make_gateway_client(rpc)
    found = gateway.post("/api/v1/cases/search", json={"id_number": NUMBER}, headers=bearer(roles=["officer"]))
    assert (found.status_code, len(found.json()["items"])) == (200, 2)
    assert found.headers["cache-control"] == "no-store"
    assert gateway.post("/api/v1/cases/search", json={"phone": "138 0000 0000"}, headers=bearer()).status_code == 200
    assert rpc.of("identity.find_applicants_and_wards") == [(NUMBER,), ("+8613800000000",)]
    for wrong in ({}, {"phone": "12"}, {"phone": "13800000000", "id_number": NUMBER}):
        assert gateway.post("/api/v1/cases/search", json=wrong, headers=bearer()).status_code == 422


def test_a_case_is_found_by_the_number_of_a_departments_system():
    no_person = InvalidInput([Fault(pointer="/id_number", rule="format", value="id-number")])
    found = {
        "cases.list_cases_of": {"items": [CASE], "is_whole": True},
        "identity.find_applicants_and_wards": no_person,
    }
    rpc, gateway = signed_in(answers() | found, **OFFICER)
    page = gateway.post("/work/person", data={"id_number": "MZ-2026/17"}, headers=POSTED)
    assert page.headers["location"] == f"/cases/{CASE['number']}"
    assert [reference for _, reference in rpc.of("cases.list_cases_of")] == ["MZ-2026/17"]
    # it may begin with the day, too
    gateway.post("/work/person", data={"id_number": "202612020000000017"}, headers=POSTED)
    assert rpc.of("cases.list_cases_of")[-1][1] == "202612020000000017"


def test_a_case_that_only_names_the_person_is_marked_and_not_opened() -> None:
    found = {"items": [CASE], "is_whole": True, "named_in": [CASE["number"]]}
    _, gateway = signed_in(answers() | {"cases.list_cases_of": found}, **OFFICER)
    page = gateway.post("/work/person", data={"id_number": NUMBER}, headers=POSTED).text
    assert CASE["number"] in page.partition("Named in another")[2]
