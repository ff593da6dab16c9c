"""A department's applications call the API of a whole platform with the client of their package."""

from __future__ import annotations

import uuid
from collections.abc import Callable

import pytest

from cli.demo.stories import PASSWORD, SECRET
from gateway.printing.specimens import draw_portrait
from onehall.departments import (
    AccessRefused,
    Api,
    ClientCredentials,
    Conflict,
    NotFound,
    NotPermitted,
    PersonToken,
    Problem,
)
from services.identity.demo import PARTICULARS
from tests.support.factories.demo_users import People
from tests.support.factories.sample_files import PDF
from tests.support.servers.command_line import standard_input
from tests.support.servers.processes import wait_until


@pytest.fixture(scope="module")
def department_api(issuer: str) -> Api:
    return Api(ClientCredentials(issuer, "dept-civil-affairs", SECRET))


@pytest.fixture
def api_of(people: People, issuer: str) -> Callable[[str], Api]:
    """A function that returns the client of the API for a person. The person has signed in to a department's
    application, which does not renew the token."""
    return lambda username: Api(PersonToken(issuer, people.sign_in(username).token["access_token"]))


def test_a_case_goes_from_its_filing_to_its_result(
    department_api: Api, people: People, api_of: Callable[[str], Api]
) -> None:
    citizen, officer = api_of("citizen"), api_of("officer")
    filing, key = {"item": "residence-permit", "form": people.example("residence-permit")}, str(uuid.uuid4())
    number = citizen.submit_case(filing, idempotency_key=key)["number"]
    assert citizen.submit_case(filing, idempotency_key=key)["number"] == number
    code = citizen.list_case_documents(number)["asked"][0]["code"]
    file = citizen.add_document(number, '李雷的 "scan".pdf', PDF, document=code)

    def is_checked() -> bool:
        return department_api.list_case_documents(number)["asked"][0]["files"][0]["status"] == "clean"

    wait_until("the file is checked", is_checked)
    assert file["name"] == '李雷的 "scan".pdf'
    assert department_api.read_document(file["id"]) == PDF

    citizen.add_document(number, "me.jpg", draw_portrait(), document="photo")
    case = api_of("clerk").act_on_case(number, {"action": "accept", "seen": ["ground-proof"]})
    with pytest.raises(Problem) as changed:
        officer.act_on_case(number, {"action": "approve"}, if_match=f'"{case["sequence"] - 1}"')
    assert isinstance(changed.value, Conflict)
    assert changed.value.members["version"] == case["sequence"]
    version = f'"{case["sequence"]}"'
    with pytest.raises(Problem) as warned:
        officer.act_on_case(number, {"action": "approve"}, if_match=version)
    assert "other-person:form" in warned.value.warnings
    officer.act_on_case(number, {"action": "approve", "confirmed": warned.value.warnings}, if_match=version)
    assert department_api.get_case(number)["decision"] == "approved"
    assert [entry["event"] for entry in department_api.get_history(number)][:2] == ["case.submitted", "case.accepted"]
    assert department_api.download_result(number).startswith(b"%PDF")


def test_lists_follow_pagination_to_the_end(department_api: Api, people: People) -> None:
    people.file_many(3)
    whole = [case["number"] for case in department_api.list_cases(status=["submitted", "accepted"], until="2999-01-01")]
    query = {"status": ["submitted", "accepted"], "limit": min(100, max(1, len(whole) // 3))}
    assert [case["number"] for case in department_api.pages("/cases", query=query)] == whole
    assert len(whole) >= 3
    assert all(item["online"] for item in department_api.list_items(online=True))


def test_a_subscription_is_created_replayed_and_ended(department_api: Api) -> None:
    name = f"s-{uuid.uuid4().hex[:12]}"
    made = department_api.create_subscription({"name": name, "filter": {"items": ["residence-permit"]}})
    assert made["queue"] == f"dept.civil-affairs.{name}"
    wait_until("it is active", lambda: department_api.get_subscription(name)["status"] == "active")
    replay = department_api.replay_subscription(name, {"from": "beginning"})
    assert replay["id"] in [each["id"] for each in department_api.list_replays(name)]
    department_api.end_subscription(name)
    assert name not in [each["name"] for each in department_api.list_subscriptions()]


def test_a_request_for_evidence_is_answered(department_api: Api, people: People) -> None:
    form = people.example("sole-trader") | {"id_number": PARTICULARS["citizen"].id_number}
    filed = people.file("citizen", "sole-trader", form=form, consents=["residence-permit"])
    number = filed.raise_for_status().json()["number"]

    def find() -> str | None:
        return next((each["id"] for each in department_api.list_evidence_requests() if each["number"] == number), None)

    request = department_api.get_evidence_request(wait_until("the department is asked", find))
    answer = department_api.answer_evidence_request(request["id"], {"number": request["number"], "result": "not-found"})
    assert answer["status"] == "not-found"


def test_a_body_that_is_too_large_is_refused_and_not_retried(department_api: Api, people: People) -> None:
    with pytest.raises(Problem, match="too-large"):
        department_api.submit_case({"item": "residence-permit", "form": {"text": "x" * 4_000_000}})
    with pytest.raises(Problem, match="too-large"):
        department_api.add_document(people.file().json()["number"], "scan.pdf", bytes(300_000_000))


def test_an_error_response_raises_an_exception_with_the_reason(department_api: Api, issuer: str) -> None:
    with pytest.raises(NotFound, match=r"\(not-found\)"):
        department_api.get_case("../subscriptions")
    with pytest.raises(NotPermitted) as refused:
        department_api.submit_case({"item": "residence-permit", "form": {}})
    assert (refused.value.status, refused.value.type) == (403, "urn:onehall:problem:not-permitted")
    with pytest.raises(Problem, match="/filter/types/0: ") as wrong:
        department_api.create_subscription({"name": "x", "filter": {"types": ["case.opened"]}})
    assert [each["pointer"] for each in wrong.value.errors] == ["/filter/types/0"]
    with pytest.raises(AccessRefused, match="check its name and secret"):
        Api(ClientCredentials(issuer, "dept-civil-affairs", "wrong")).get_case("1")
    with pytest.raises(NotPermitted, match="token-refused"):
        Api(PersonToken(issuer, "no-token")).get_case("1")


def test_colleagues_see_the_name_of_an_officer_who_acts_through_the_api(
    people: People, onehall: Callable[..., str], api_of: Callable[[str], Api], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The officer has never opened our pages, from which their name is known otherwise."""
    name = f"official-{uuid.uuid4().hex[:12]}"
    monkeypatch.setattr("sys.stdin", standard_input(PASSWORD))
    post = ("--role", "officer", "--department", "civil-affairs")
    onehall("user", "add", name, "--name", "欧阳明", *post, "--password-stdin")
    number = people.file().raise_for_status().json()["number"]
    officer = api_of(name)
    missing = [{"document": "photo", "text": "It is cut off."}]
    officer.act_on_case(number, {"action": "request_correction", "missing": missing}, if_match="*")
    [entry] = [each for each in api_of("officer").get_history(number) if each["event"] == "case.correction-requested"]
    assert entry["actor_name"] == "欧阳明"
    onehall("user", "disable", name)
