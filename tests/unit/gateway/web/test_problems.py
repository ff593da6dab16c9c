"""Error responses: the problem details (RFC 9457) that clients get if something goes wrong."""

from __future__ import annotations

import json

import pytest

from chassis.util.pagination import invalid_cursor
from gateway.rpc import InternalError
from gateway.web.problems import PROBLEM_OF_ERROR, pointer, problem_of
from onehall.contracts import errors
from onehall.contracts.errors import ERROR_OF_PATH
from tests.support.gateway.api import make_described_gateway
from tests.support.gateway.fakes import CASE, FakeRpc, bearer, make_gateway_client

FIELD_ERROR = {"pointer": "/form/id_number", "rule": "format", "value": "citizen-id"}
ARGUMENTS = {
    errors.InvalidInput: ([FIELD_ERROR],),
    errors.ItemNotOnline: ("dog-licence",),
    errors.ActionNotAllowed: ("approve", "closed"),
    errors.CaseChanged: ("202611240000012", 4),
    errors.AgreementNeeded: (["market-regulation"],),
    errors.TooManySubscriptions: (100,),
    errors.TooManyNewSubscriptions: (200,),
    errors.TooManyExternalCases: (50,),
    errors.TooManyStatusChanges: (10,),
    errors.ReplayTooSoon: (60,),
    errors.StepUpRequired: (2,),
    errors.TooManyWaiting: (100_000,),
    errors.TooManyDrafts: (20,),
    errors.UploadMoved: (1024,),
    errors.TooManyUploads: (20,),
    errors.ItemVersionOutdated: ("elderly-card", 2),
    errors.DraftChanged: ("1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71", 4),
    errors.TooManyAttempts: (30,),
}


def test_every_error_that_crosses_rpc_has_a_problem() -> None:
    assert set(ERROR_OF_PATH.values()) <= set(PROBLEM_OF_ERROR)


@pytest.mark.parametrize("error_class", list(ERROR_OF_PATH.values()), ids=lambda error: error.__name__)
def test_service_error_is_mapped_to_its_problem(error_class: type[Exception]) -> None:
    error = error_class(*ARGUMENTS.get(error_class, ("secret-internal-name",)))
    response = make_gateway_client(FakeRpc({"cases.get_case": error})).get("/api/v1/cases/OH-1", headers=bearer())
    body = response.json()
    assert response.status_code == body["status"] == PROBLEM_OF_ERROR[error_class].status
    assert response.headers["content-type"] == "application/problem+json"
    assert set(body) >= {"type", "title", "status", "detail"}
    assert "secret-internal-name" not in response.text


@pytest.mark.parametrize(
    ("extra_args", "expected"), [((), None), ((["accept", "claim"],), ["accept", "claim"]), (([],), [])]
)
def test_a_refused_action_comes_with_those_that_are_possible(
    extra_args: tuple[list[str], ...], expected: list[str] | None
) -> None:
    refusal = errors.ActionNotAllowed("approve", "submitted", *extra_args)
    response = make_gateway_client(FakeRpc({"cases.act_on_case": refusal})).post(
        "/api/v1/cases/OH-1/actions", json={"action": "approve"}, headers=bearer() | {"Accept-Language": "en"}
    )
    problem = response.json()
    assert (response.status_code, problem["case_status"], problem.get("actions")) == (409, "submitted", expected)
    assert ("accept, claim" in problem["detail"]) == bool(expected)


def test_rate_limit_returns_429_with_retry_after() -> None:
    response = make_gateway_client(FakeRpc({"cases.get_case": errors.TooManyAttempts(30)})).get(
        "/api/v1/cases/OH-1", headers=bearer()
    )
    assert (response.status_code, response.headers["retry-after"], response.json()["seconds"]) == (429, "30", 30)


def test_500_page_shows_the_request_id_and_no_internals() -> None:
    page = make_gateway_client(FakeRpc({"cases.list_items": ValueError("secret-internal-name")})).get(
        "/?q=permit", headers={"Accept": "text/html"}
    )
    assert page.status_code == 500
    assert page.headers["x-request-id"] in page.text
    assert "secret-internal-name" not in page.text


def test_error_subclass_gets_the_problem_of_its_base_class() -> None:
    class CaseMissing(errors.NotFound):
        pass

    assert problem_of(CaseMissing()).status == 404


def test_internal_error_is_logged_and_not_leaked(caplog: pytest.LogCaptureFixture) -> None:
    for error in (InternalError("psycopg2.Error: SELECT secret"), RuntimeError("secret")):
        response = make_gateway_client(FakeRpc({"cases.get_case": error})).get("/api/v1/cases/OH-1", headers=bearer())
        assert response.status_code == 500
        assert "secret" not in response.text
        assert response.headers["x-content-type-options"] == "nosniff"
    assert "secret" in caplog.text


def test_unavailable_service_returns_503_with_retry_after() -> None:
    rpc = FakeRpc({"cases.get_case": errors.ServiceUnavailable("database")})
    response = make_gateway_client(rpc).get("/api/v1/cases/OH-1", headers=bearer())
    assert (response.status_code, response.headers["retry-after"]) == (503, "5")
    assert "database" not in response.text


@pytest.mark.parametrize(
    ("accepted", "language", "detail"),
    [
        ("en", "en", "This ID number is not right. Check all 18 characters."),
        ("zh-TW,en;q=0.5", "zh-Hant", "公民身份號碼不正確。請逐位核對，一共18位。"),
        ("zh-CN", "zh-Hans", "公民身份号码不正确。请逐位核对，一共18位。"),
        ("fr", "zh-Hans", "公民身份号码不正确。请逐位核对，一共18位。"),
        ("en;q=0.1, zh-Hant;q=0.9", "zh-Hant", "公民身份號碼不正確。請逐位核對，一共18位。"),
    ],
)
def test_validation_errors_are_in_the_language_of_the_request(accepted: str, language: str, detail: str) -> None:
    rpc = FakeRpc({"cases.submit_application": errors.InvalidInput([FIELD_ERROR])})
    response = make_gateway_client(rpc).post(
        "/api/v1/cases",
        json={"item": "x", "form": {"id_number": "1"}},
        headers=bearer() | {"Accept-Language": accepted},
    )
    assert response.status_code == 422
    assert response.headers["content-language"] == language
    assert response.json()["errors"] == [{"pointer": "/form/id_number", "detail": detail}]


def test_every_invalid_field_of_a_body_has_a_pointer() -> None:
    response = make_gateway_client(FakeRpc()).post(
        "/api/v1/cases", json={"form": "text", "extra": 1}, headers=bearer() | {"Accept-Language": "en"}
    )
    assert response.status_code == 422
    assert {error["pointer"] for error in response.json()["errors"]} == {"/item", "/form", "/extra"}


@pytest.mark.parametrize(("levels", "pointer"), [(200, "/form"), (100_000, "")])
def test_too_deeply_nested_body_is_422(levels: int, pointer: str) -> None:
    form = '{"a":' * levels + "1" + "}" * levels
    response = make_gateway_client(FakeRpc()).post(
        "/api/v1/cases",
        content=f'{{"item": "x", "form": {form}}}',
        headers=bearer() | {"Accept-Language": "en", "Content-Type": "application/json"},
    )
    assert response.status_code == 422
    assert response.json()["errors"] == [
        {"pointer": pointer, "detail": "This has more than 8 levels inside each other. Use fewer levels."}
    ]


def test_validation_errors_are_capped_at_100() -> None:
    body = {f"x{n}": 1 for n in range(5_000)}
    response = make_gateway_client(FakeRpc()).post("/api/v1/cases", json=body, headers=bearer())
    assert response.status_code == 422
    assert len(response.json()["errors"]) == 100


def test_errors_in_a_union_body_point_to_the_fields() -> None:
    response = make_gateway_client(FakeRpc()).post("/api/v1/presence", json={}, headers=bearer(roles=["clerk"]))
    assert {error["pointer"] for error in response.json()["errors"]} >= {"/id_number", "/code"}


@pytest.mark.slow
def test_log_has_the_route_template_and_no_path_parameters(caplog: pytest.LogCaptureFixture) -> None:
    client = make_described_gateway(FakeRpc({"cases.get_case": errors.NotFound("case", "")}))
    with caplog.at_level("INFO"):
        for path in ("/api/v1/cases/11010519491231002X", "/api/v1/case/11010519491231002X", "/api/openapi.json"):
            client.get(path, headers=bearer())
    logged = [
        record.getMessage().split()[1] for record in caplog.records if record.name == "gateway.web.request_middleware"
    ]
    assert logged == ["/api/v1/cases/{number:code}", "-", "/api/openapi.json"]


def test_too_long_text_error_names_the_maximum_length() -> None:
    body = {"action": "request_correction", "missing": [{"text": "x" * 501}]}
    response = make_gateway_client(FakeRpc()).post(
        "/api/v1/cases/OH-1/actions", json=body, headers=bearer() | {"Accept-Language": "en"}
    )
    assert response.json()["errors"] == [{"pointer": "/missing/0/text", "detail": "Use 500 characters or fewer."}]


@pytest.mark.parametrize("score", [0, 6, "5", 4.5, None, True])
def test_a_score_is_a_whole_number_from_1_to_5(score: object) -> None:
    response = make_gateway_client(FakeRpc({"cases.get_case": CASE})).post(
        "/api/v1/cases/OH-1/rating", json={"score": score}, headers=bearer()
    )
    assert response.status_code == 422
    assert response.json()["errors"][0]["pointer"] == "/score"


@pytest.mark.parametrize("body", [b"{", b"[1,", b'{"item": }', b"\xff\xfe", b"[" * 100])
def test_broken_json_is_400(body: bytes) -> None:
    response = make_gateway_client(FakeRpc()).post(
        "/api/v1/cases", content=body, headers=bearer() | {"Content-Type": "application/json"}
    )
    assert response.status_code == 400
    assert response.headers["content-type"] == "application/problem+json"


@pytest.mark.parametrize("form", ['{"name": "a\\u0000b"}', '{"name": "\\ud800"}', '{"a": [{"b\\u0000": 1}]}'])
def test_nul_and_surrogates_are_rejected_by_the_gateway(form: str) -> None:
    rpc = FakeRpc()
    response = make_gateway_client(rpc).post(
        "/api/v1/cases",
        content=f'{{"item": "x", "form": {form}}}',
        headers=bearer() | {"Content-Type": "application/json"},
    )
    assert response.status_code == 422
    assert not rpc.of("cases.submit_application")


def test_unknown_paths_are_404() -> None:
    client = make_gateway_client(FakeRpc())
    for path in ("/api/v1/nothing", "/api/v1/cases/..%2f", "/api/v1/items/%00", "/nothing"):
        response = client.get(path, headers=bearer())
        assert (response.status_code, json.loads(response.text)["status"]) == (404, 404), path
    page = client.get("/nothing", headers={"Accept": "text/html"})
    assert "text/html" in page.headers["content-type"]
    assert "/login/start" not in page.text, "nobody checked whether the person is signed in"


def test_wrong_method_is_405_with_allow_header() -> None:
    response = make_gateway_client(FakeRpc()).request("PUT", "/api/v1/drafts/1", headers=bearer())
    assert response.status_code == 405
    assert response.headers["content-type"] == "application/problem+json"
    assert response.headers["allow"] == "DELETE, GET, PATCH"


@pytest.mark.parametrize("limit", ["0", "101", "-1", "many"])
def test_page_size_is_bounded(limit: str) -> None:
    response = make_gateway_client(FakeRpc()).get(f"/api/v1/cases?limit={limit}", headers=bearer())
    assert response.status_code == 422
    assert response.json()["errors"][0]["parameter"] == "limit"


def test_a_pointer_escapes_its_parts() -> None:
    assert pointer(["form", "a/b", "c~d", 0]) == "/form/a~1b/c~0d/0"


@pytest.mark.parametrize(
    ("error", "detail"),
    [
        (("/id_number", "unique", "account"), "This person already has an account. Read their ID card to continue."),
        (("/id_number", "not", "own"), "This is your own ID number. Ask a colleague to serve you."),
        (
            ("/id_number", "locked", None),
            "This person's account is disabled. Ask an operator to enable it, then continue.",
        ),
        (
            ("/name", "registered", None),
            "The population register has another name for this ID number. Compare name and number with the card.",
        ),
    ],
)
def test_a_clerk_reads_why_the_counter_opens_no_account(error: tuple[str, str, str | None], detail: str) -> None:
    pointer, rule, value = error
    refused = errors.InvalidInput([errors.Fault(pointer=pointer, rule=rule, value=value)])
    rpc = FakeRpc({"identity.register_at_counter": refused})
    person = {"document": {"kind": "passport", "number": "c01x00t47", "country": "deu"}, "name": "Anna Schmidt"}
    headers = bearer(roles=["clerk"]) | {"Accept-Language": "en"}
    response = make_gateway_client(rpc).post("/api/v1/presence/accounts", json=person, headers=headers)
    assert response.status_code == 422
    assert response.json()["errors"] == [{"pointer": pointer, "detail": detail}]
    assert rpc.of("identity.register_at_counter") == [("DEU C01X00T47", "Anna Schmidt", {})]


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant", "en"])
def test_the_error_for_an_invalid_cursor_says_what_to_send(language: str) -> None:
    client = make_gateway_client(FakeRpc({"identity.list_access_log": invalid_cursor()}))
    response = client.get("/api/v1/access-log?cursor=wrong", headers=bearer() | {"Accept-Language": language})
    [error] = response.json()["errors"]
    assert (response.status_code, error["pointer"]) == (422, "/cursor")
    assert "next" in error["detail"]


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant", "en"])
def test_a_warning_has_its_code_in_a_member(language: str) -> None:
    faults = [
        errors.Fault(pointer="/confirmed", rule="confirm", value="repeat:N-0"),
        errors.Fault(pointer="/confirmed", rule="type", value="array"),
    ]
    client = make_gateway_client(FakeRpc({"cases.get_case": errors.InvalidInput(faults)}))
    response = client.get("/api/v1/cases/OH-1", headers=bearer() | {"Accept-Language": language})
    warning, wrong_type = response.json()["errors"]
    assert warning["warning"] == "repeat:N-0"
    assert warning["detail"].endswith("repeat:N-0")
    assert "warning" not in wrong_type
