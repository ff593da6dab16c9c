"""The API of encounters: what it passes on to `rating`, and what the gateway itself refuses."""

import pytest

from onehall.contracts.errors import NotFound
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client

SHOWN = {"number": "OH-1", "encounters": []}
RATING = {
    "number": "OH-1",
    "encounter": 3,
    "is_anonymous": False,
    "score": 4,
    "comment": None,
    "at": "2026-11-01T02:03:04Z",
}
PAYLOAD = {"score": 4, "comment": None, "reasons": ["quick"], "about": "service", "window": None, "pictures": None}


@pytest.fixture
def rpc():
    results = {"list_encounters": {"items": [], "next": None}, "rate_encounter": RATING, "change_rating": RATING}
    return FakeRpc({"cases.get_encounters": SHOWN} | {f"rating.{name}": response for name, response in results.items()})


@pytest.mark.parametrize(
    ("method", "path", "called", "arguments", "status"),
    [
        ("GET", "encounters", "list_encounters", (SHOWN,), 200),
        ("POST", "encounters/3/rating", "rate_encounter", (SHOWN, 3, PAYLOAD | {"is_anonymous": False}), 201),
        # what a change leaves out is not sent, because an anonymous rating keeps it
        ("PUT", "encounters/3/rating", "change_rating", (SHOWN, 3, {"score": 4, "reasons": ["quick"]}), 200),
    ],
)
def test_rating_service_gets_the_case_as_cases_returns_it(rpc, method, path, called, arguments, status):
    body = None if method == "GET" else {"score": 4, "reasons": ["quick"]}
    response = make_gateway_client(rpc).request(method, f"/api/v1/cases/OH-1/{path}", json=body, headers=bearer())
    assert response.status_code == status, response.text
    assert rpc.of(f"rating.{called}") == [arguments]


def test_the_rating_of_the_closing_is_changed_in_the_shape_in_which_it_is_read(rpc):
    response = make_gateway_client(rpc).request("PUT", "/api/v1/cases/OH-1/rating", json={"score": 4}, headers=bearer())
    assert response.json() == {name: RATING[name] for name in ("number", "score", "comment", "at")}
    assert rpc.of("rating.change_rating") == [(SHOWN, None, PAYLOAD | {"reasons": []})]


@pytest.mark.parametrize(
    "more",
    [{"is_anonymous": True}, {"reasons": ["quick"]}, {"about": "hall"}, {"window": "3"}, {"pictures": []}],
    ids=str,
)
def test_case_rating_accepts_all_fields_of_an_encounter_rating(rpc, more):
    response = make_gateway_client(rpc).post("/api/v1/cases/OH-1/rating", json={"score": 4} | more, headers=bearer())
    assert (response.status_code, response.json()) == (201, RATING)
    payload = PAYLOAD | {"reasons": [], "is_anonymous": False} | more
    assert rpc.of("rating.rate_encounter") == [(SHOWN, None, payload)]


def test_rating_an_open_case_is_409(rpc):
    rpc.answers["rating.rate_encounter"] = NotFound("encounter", "None")
    body = {"score": 4, "is_anonymous": True}
    response = make_gateway_client(rpc).post("/api/v1/cases/OH-1/rating", json=body, headers=bearer())
    assert (response.status_code, response.json()["type"]) == (409, "urn:onehall:problem:case-not-closed")


@pytest.mark.parametrize(
    "body",
    [{}, {"score": 0}, {"score": 6}, {"score": "5"}, {"score": 5, "comment": "x" * 1001}, {"score": 5, "stars": 5}],
    ids=str,
)
def test_invalid_rating_is_422_without_an_rpc(rpc, body):
    response = make_gateway_client(rpc).post("/api/v1/cases/OH-1/encounters/3/rating", json=body, headers=bearer())
    assert response.status_code == 422
    assert response.headers["content-type"] == "application/problem+json"
    assert rpc.of("rating.rate_encounter") == []


@pytest.mark.parametrize("sequence", ["0", "-1", "x", "99999999999"])
def test_invalid_sequence_is_422_without_an_rpc(rpc, sequence):
    response = make_gateway_client(rpc).post(
        f"/api/v1/cases/OH-1/encounters/{sequence}/rating", json={"score": 5}, headers=bearer()
    )
    assert response.status_code == 422
    assert rpc.of("rating.rate_encounter") == []
