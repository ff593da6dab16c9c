"""The API's errors tell a programmer what to change. Pages and their scripts have texts for citizens."""

from __future__ import annotations

import re

import pytest

from gateway.i18n import API_CATALOGUES, CATALOGUES, LANGUAGES
from gateway.web import problems
from onehall.contracts import action_warnings, approval_warnings
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound
from tests.support.checks.warning_kinds import list_declared
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client, make_token

ENGLISH = {"Accept-Language": "en"}
PAGE_WORDS = re.compile(r"\b(pages?|reload|browser|click|press|tick|sign in|your account)\b", re.IGNORECASE)
WITH_DAY = ("late-renewal", "renewal-early", "renewal-expired", "renewal-gap", "extends-licence", "shortens-licence")
ONLY_ON_PAGES = (problems.CROSS_SITE, problems.OPENED_BY_ANOTHER, problems.EMPTY_FORM)


def test_no_problem_of_the_api_speaks_of_pages() -> None:
    keys = {key for key in CATALOGUES["en"].keys if re.fullmatch(r"problem\..+\.detail", key)}
    keys -= {f"problem.{problem.name}.detail" for problem in ONLY_ON_PAGES}
    assert len(keys) > 50
    assert [key for key in keys if PAGE_WORDS.search(API_CATALOGUES["en"](key))] == []


def test_every_api_text_replaces_one_that_exists() -> None:
    keys = CATALOGUES["en"].keys
    replaced = {key.removeprefix("api.") for key in keys if key.startswith(("api.problem.", "api.rule."))}
    assert replaced - keys == {"rule.type.array", "rule.type.object"}


@pytest.mark.parametrize("language", LANGUAGES)
def test_unknown_item_says_how_to_find_the_code(language: str) -> None:
    client = make_gateway_client(FakeRpc({"cases.submit_application": NotFound("item", "volunter")}))
    headers = bearer() | {"Accept-Language": language}
    problem = client.post("/api/v1/cases", json={"item": "volunter", "form": {}}, headers=headers).json()
    assert (problem["status"], problem["type"]) == (404, "urn:onehall:problem:not-found")
    assert "`item`" in problem["detail"]
    assert "/api/v1/items?q=" in problem["detail"]


def test_404_does_not_reveal_which_lookup_failed() -> None:
    bodies = set()
    for error in (NotFound("case", "1"), NotFound("result", "2"), NotFound("draft", "3", "case", "4"), NotFound()):
        response = make_gateway_client(FakeRpc({"cases.get_case": error})).get("/api/v1/cases/OH-1", headers=bearer())
        assert response.status_code == 404
        bodies.add(response.text)
    assert len(bodies) == 1


def test_409_says_what_to_request() -> None:
    client = make_gateway_client(FakeRpc({"cases.act_on_case": ActionNotAllowed("approve", "submitted", ["accept"])}))
    response = client.post("/api/v1/cases/OH-1/actions", json={"action": "approve"}, headers=bearer() | ENGLISH)
    assert response.json()["detail"].endswith("`GET` the resource to read its state. What you can do now: accept.")


def send_warnings(warnings: list[str], language: str = "en") -> list[dict[str, str]]:
    faults = [Fault(pointer="/confirmed", rule="confirm", value=warning) for warning in warnings]
    client = make_gateway_client(FakeRpc({"cases.act_on_case": InvalidInput(faults)}))
    headers = bearer() | {"Accept-Language": language, "If-Match": "*"}
    response = client.post("/api/v1/cases/OH-1/actions", json={"action": "approve"}, headers=headers)
    assert response.status_code == 422
    return list(response.json()["errors"])


def test_422_names_each_warning_with_its_code_and_says_what_to_do() -> None:
    paid, deregistered = send_warnings(["granted-before:OH-0", "deregistered"])
    assert (paid["warning"], deregistered["warning"]) == ("granted-before:OH-0", "deregistered")
    assert paid["detail"].startswith("Case OH-0 has already approved this payment")
    assert paid["detail"].endswith("add this code to `confirmed`: granted-before:OH-0")
    assert "`confirmed_reason`" in deregistered["detail"]


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_warning_has_a_sentence_of_its_own(language: str) -> None:
    kinds = list_declared() - {approval_warnings.PHOTO_MISSING}
    kinds |= {value for name, value in vars(action_warnings).items() if name.isupper()}
    warnings = [f"{kind}:2027-03-01" if kind in WITH_DAY else kind for kind in kinds]
    errors = send_warnings(warnings, language)
    assert [error["warning"] for error in errors] == warnings
    assert len({error["detail"].removesuffix(error["warning"]) for error in errors}) == len(kinds)
    general = API_CATALOGUES[language]("rule.confirm", value="")
    assert [error["warning"] for error in errors if error["detail"].startswith(general)] == []


@pytest.mark.parametrize("accept", ["text/html", "application/json"])
def test_pages_and_their_scripts_get_the_text_for_citizens(accept: str) -> None:
    response = make_gateway_client(FakeRpc()).get("/nothing?lang=en", headers=ENGLISH | {"Accept": accept})
    assert "This page does not exist" in response.text


@pytest.mark.parametrize(("body", "line", "column"), [("{'item': 1}", 1, 2), ('{\n"name": "张伟" "age": 1}', 2, 14)])
@pytest.mark.bad_input("a body with a JSON syntax error")
def test_broken_json_has_its_position_and_is_not_quoted(body: str, line: int, column: int) -> None:
    headers = bearer() | ENGLISH | {"Content-Type": "application/json"}
    response = make_gateway_client(FakeRpc()).post("/api/v1/cases", content=body, headers=headers)
    problem = response.json()
    assert (problem["status"], problem["line"], problem["column"]) == (400, line, column)
    assert f"line {line}, column {column}" in problem["detail"]
    assert "张伟" not in response.text


@pytest.mark.parametrize(
    ("body", "detail"),
    [
        ([], "Send a JSON object."),
        ({"form": {}}, "This value is required."),
        ({"item": 1, "form": {}}, "Send a string, in double quotes."),
        ({"item": "x", "form": "{}"}, "Send a JSON object."),
    ],
)
def test_invalid_member_says_what_to_send(body: object, detail: str) -> None:
    response = make_gateway_client(FakeRpc()).post("/api/v1/cases", json=body, headers=bearer() | ENGLISH)
    assert [error["detail"] for error in response.json()["errors"]] == [detail]


def test_token_errors_name_their_cause() -> None:
    client = make_gateway_client(FakeRpc())
    for headers, status, cause in (
        ({}, 401, "Authorization: Bearer"),
        ({"Authorization": "Bearer null"}, 401, "not a token of this platform"),
        (bearer(scope="openid"), 403, "the scope `cases`"),
    ):
        problem = client.get("/api/v1/drafts", headers=headers | ENGLISH).json()
        assert problem["status"] == status
        assert cause in problem["detail"]


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_dpop_error_does_not_ask_for_a_new_token(language: str) -> None:
    headers = {"Authorization": f"DPoP {make_token()}", "Accept-Language": language}
    problem = make_gateway_client(FakeRpc()).get("/api/v1/drafts", headers=headers).json()
    assert problem["status"] == 401
    assert "send it with the scheme Bearer" in problem["detail"]
    assert "/oauth/token" not in problem["detail"]


@pytest.mark.parametrize("path", ["/api", "/api/v1", "/api/v1/", "/api/v1/case", "/api/v2/cases"])
@pytest.mark.bad_input("a path that the API does not have")
def test_unknown_path_names_the_reference(path: str) -> None:
    problem = make_gateway_client(FakeRpc()).get(path, headers={"Accept": "*/*"}).json()
    assert problem["status"] == 404
    assert re.search(r"http\S+/developers/api .* http\S+/api/openapi.json", problem["detail"])


@pytest.mark.parametrize(
    ("path", "target"),
    [("/docs", "/developers/api"), ("/redoc/", "/developers/api"), ("/openapi.json", "/api/openapi.json")],
)
def test_usual_paths_of_a_reference_redirect_to_it(path: str, target: str) -> None:
    response = make_gateway_client(FakeRpc()).get(path)
    assert (response.status_code, response.headers["location"]) == (302, target)
    assert response.text.endswith(f"{target}\n")
