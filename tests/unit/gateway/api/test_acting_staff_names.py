"""At the API, departments' own systems act in the names of their officials, and officers are known by their names."""

from __future__ import annotations

from typing import Any

import pytest

from onehall.contracts.errors import ASSIGNMENT, CaseChanged, NotPermitted
from tests.support.gateway.fakes import ACCOUNT, CASE, FakeRpc, GatewayClient, bearer, make_gateway_client

OFFICIAL = {"id": "8017", "name": "欧阳明"}
SECOND = {"id": "8018", "name": "司马光"}
ACTS = "/api/v1/cases/OH-1/actions"


def by_system(**headers: str) -> dict[str, str]:
    authorization = bearer(sub="their-system", client_id="their-system", scope="cases:work", department="civil-affairs")
    return (
        authorization | {"Accept-Language": "en"} | {name.replace("_", "-"): value for name, value in headers.items()}
    )


def make_office(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc({f"cases.{name}": result for name, result in answers.items()})
    return rpc, make_gateway_client(rpc)


def test_an_act_is_passed_on_with_its_official() -> None:
    rpc, client = make_office(act_for_official=CASE)
    body = {"action": "reopen", "note": "A mistake.", "official": OFFICIAL, "confirmed_by": SECOND}
    response = client.post(ACTS, json=body, headers=by_system(If_Match='"3"', Idempotency_Key="17"))
    assert response.status_code == 200
    options = {"note": "A mistake.", "versions": [3], "confirmed_by": SECOND, "idempotency_key": "17"}
    assert rpc.of("cases.act_for_official") == [("OH-1", "reopen", OFFICIAL, options)]


def test_notes_and_revocations_name_the_official_too() -> None:
    rpc, client = make_office(add_note_for_official=None, revoke_result_for_official=None)
    note = {"text": "The son called.", "official": OFFICIAL}
    assert client.post("/api/v1/cases/OH-1/notes", json=note, headers=by_system()).status_code == 204
    revocation = {"reason": "misused", "note": "x", "official": OFFICIAL, "confirmed_by": SECOND}
    revoked = client.post(
        "/api/v1/cases/OH-1/result/revocation", json=revocation, headers=by_system(Idempotency_Key="1")
    )
    assert revoked.status_code == 204
    assert rpc.of("cases.add_note_for_official") == [("OH-1", "The son called.", OFFICIAL, None)]
    options = {"confirmed_by": SECOND, "idempotency_key": "1"}
    assert rpc.of("cases.revoke_result_for_official") == [("OH-1", "misused", "x", OFFICIAL, options)]


@pytest.mark.parametrize("path", ["actions", "notes", "result/revocation"])
def test_naming_an_official_requires_the_work_scope(path: str) -> None:
    body = {"actions": {"action": "accept"}, "notes": {"text": "x"}, "result/revocation": {"reason": "x", "note": "x"}}
    _, client = make_office()
    response = client.post(f"/api/v1/cases/OH-1/{path}", json=body[path] | {"official": OFFICIAL}, headers=bearer())
    assert response.status_code == 403
    assert 'scope="cases:work"' in response.headers["www-authenticate"]


def test_system_gets_403_for_a_case_that_is_not_assigned_to_it() -> None:
    _, client = make_office(act_for_official=NotPermitted("accept", ASSIGNMENT))
    response = client.post(ACTS, json={"action": "accept", "official": OFFICIAL}, headers=by_system())
    assert (response.status_code, response.json()["needs"]) == (403, ASSIGNMENT)
    assert response.json()["detail"].startswith("This case is not assigned to your system")


def test_stale_if_match_is_412_with_the_changes() -> None:
    change = {"sequence": 4, "at": "2026-03-02T02:00:00Z", "event": "case.corrected", "actor": "citizen"}
    _, client = make_office(act_for_official=CaseChanged("OH-1", 4, [change]))
    response = client.post(ACTS, json={"action": "accept", "official": OFFICIAL}, headers=by_system(If_Match='"3"'))
    assert (response.status_code, response.headers["etag"]) == (412, '"4"')
    assert (response.json()["version"], response.json()["changes"]) == (4, [change])


def test_officers_name_is_saved_only_once() -> None:
    rpc, client = make_office(act_on_case=CASE, save_own_name=None)
    rpc.answers["identity.get_known_facts"] = ACCOUNT
    for _ in range(2):
        officer = bearer(roles=["officer"], department="civil-affairs")
        assert client.post(ACTS, json={"action": "accept"}, headers=officer).status_code == 200
        assert client.post(ACTS, json={"action": "withdraw"}, headers=bearer(sub="citizen")).status_code == 200
    assert rpc.of("cases.save_own_name") == [("张三",)]


def test_action_succeeds_although_the_name_lookup_fails() -> None:
    rpc, client = make_office(act_on_case=CASE)
    rpc.answers["identity.get_known_facts"] = NotPermitted("get_known_facts")
    officer = bearer(roles=["officer"], department="civil-affairs")
    assert client.post(ACTS, json={"action": "accept"}, headers=officer).status_code == 200
